#include "frame/page/planpage.h"
#include "setup/change/nodefiles.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"
#include "support/testmain.h"

#include <QApplication>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace das::tst_bothguides {

/// Completes the clusters of both of WSO2's guides in a window that has nothing of operate/.
class TestBothGuides : public QObject {
    Q_OBJECT

private slots:
    void guide_is_completed_data()
    {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<bool>("writesFolders");
        for (const char *pattern : {"minimum-ha", "fully-distributed"}) {
            QTest::addRow("%s, zips", pattern) << QString::fromLatin1(pattern) << false;
            QTest::addRow("%s, folders", pattern) << QString::fromLatin1(pattern) << true;
        }
    }

    void guide_is_completed()
    {
        QFETCH(const QString, pattern);
        QFETCH(const bool, writesFolders);
        test::WizardDriver driver;
        PlanSession &session = driver.session();
        const QString out = driver.files().path(u"out"_s);
        const QString sample = driver.files().path(u"sample"_s);
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--pattern"_s, pattern, u"--out"_s, sample})
                     .exitCode,
                 0);
        QVERIFY_OK(session.open(sample + u"/sample.dasplan"_s));
        session.passwords().set(kDatabasePasswordName, u"mysql-pass"_s);
        session.passwords().set(kSvnPasswordName, u"svn-pass"_s);
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        QVERIFY(driver.wizard().findChild<QWidget *>(u"rolloutTargetRadio"_s) == nullptr);
        if (writesFolders) {
            driver.click(u"homesTargetRadio"_s);
            session.update({}, [&out](ClusterPlan &plan) {
                for (NodePlan &node : plan.nodes)
                    node.localFolder = out + u'/' + node.id;
            });
        } else {
            driver.fill(u"writeFolderEdit"_s, out);
        }
        const PlanPage *page = driver.wizard().currentPage();
        QTRY_VERIFY2_WITH_TIMEOUT(page->isComplete(), qPrintable(page->reasonNotReady()),
                                  test::kBackgroundWorkTimeoutMs);
        driver.wizard().next();
        QTRY_COMPARE_WITH_TIMEOUT(page->nextButtonText(), u"&Open folder"_s,
                                  test::kBackgroundWorkTimeoutMs);
        for (const NodePlan &node : session.plan().nodes) {
            const QString path =
                out + u'/' + node.id + (writesFolders ? QString(u'/' + kRecordPath) : u".zip"_s);
            QVERIFY2(QFileInfo::exists(path), qPrintable(path));
        }
    }
};

const test::Registration<TestBothGuides, QApplication> registration;

} // namespace das::tst_bothguides

#include "tst_bothguides.moc"
