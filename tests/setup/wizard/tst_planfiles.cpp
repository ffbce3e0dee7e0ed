#include "frame/window/planfiles.h"

#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/window/setupwizard.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QDropEvent>
#include <QLabel>
#include <QMimeData>
#include <QTest>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace das::tst_planfiles {

namespace {

ClusterPlan validPlan()
{
    return samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
}

void setDomain(test::WizardDriver &driver, const QString &domain)
{
    driver.session().update(u"domain"_s,
                            [&domain](ClusterPlan &plan) { plan.cluster.domain = domain; });
}

} // namespace

/// Tests how the window opens and saves plans.
class TestPlanFiles : public QObject {
    Q_OBJECT

private slots:
    void closing_with_unsaved_changes_asks_for_confirmation_data()
    {
        QTest::addColumn<bool>("isModified");
        QTest::addColumn<SaveAnswer>("answer");
        QTest::addColumn<bool>("closes");
        QTest::addColumn<bool>("isSaved");
        QTest::newRow("no unsaved changes") << false << SaveAnswer::KeepEditing << true << false;
        QTest::newRow("user keeps editing") << true << SaveAnswer::KeepEditing << false << false;
        QTest::newRow("user closes without saving")
            << true << SaveAnswer::CloseWithoutSaving << true << false;
        QTest::newRow("user saves") << true << SaveAnswer::Save << true << true;
    }
    void closing_with_unsaved_changes_asks_for_confirmation()
    {
        QFETCH(const bool, isModified);
        QFETCH(const SaveAnswer, answer);
        QFETCH(const bool, closes);
        QFETCH(const bool, isSaved);
        test::WizardDriver driver(validPlan());
        const QString path = driver.files().path(u"a.dasplan"_s);
        driver.dialogs().path = path;
        driver.dialogs().savePromptAnswer = answer;
        if (isModified)
            setDomain(driver, u"typed"_s);
        const QString step = driver.step();
        driver.wizard().close();
        QApplication::processEvents();
        QCOMPARE(driver.wizard().isVisible(), !closes);
        QCOMPARE(!driver.dialogs().shownDialogTexts.isEmpty(), isModified);
        QCOMPARE(QFile::exists(path), isSaved);
        QCOMPARE(driver.step(), step);
    }

    void plan_changed_on_disk_is_not_overwritten_without_asking()
    {
        test::WizardDriver driver(validPlan());
        const QString path = driver.files().path(u"a.dasplan"_s);
        driver.dialogs().path = path;
        driver.wizard().files().save();
        setDomain(driver, u"typed"_s);
        driver.wizard().files().save();
        QCOMPARE(driver.dialogs().shownDialogTexts.filter(u"changed on disk"_s), QStringList());

        const QByteArray externallyEditedContent = *readFile(path) + "\n";
        QVERIFY_OK(writeFile(path, externallyEditedContent, kPublicFileMode));
        setDomain(driver, u"more"_s);
        driver.dialogs().shouldAcceptQuestions = false;
        driver.wizard().files().save();
        QCOMPARE(driver.dialogs().shownDialogTexts.filter(u"a has changed on disk"_s).size(), 1);
        QCOMPARE(*readFile(path), externallyEditedContent);
        QVERIFY(driver.session().isModified());

        driver.dialogs().shouldAcceptQuestions = true;
        driver.wizard().files().save();
        QVERIFY(readFile(path)->contains("more"));
        QVERIFY(!driver.session().isModified());
    }

    void plan_dropped_on_the_window_is_opened()
    {
        test::WizardDriver driver(validPlan());
        const QString path = driver.files().path(u"dropped.dasplan"_s);
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        QVERIFY_OK(writeFile(path, planToJson(plan), kPublicFileMode));
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(path)});
        QDragEnterEvent dragEnterEvent(QPoint(10, 10), Qt::CopyAction, &data, Qt::LeftButton,
                                       Qt::NoModifier);
        QApplication::sendEvent(&driver.wizard(), &dragEnterEvent);
        QVERIFY(dragEnterEvent.isAccepted());
        QDropEvent event(QPointF(10, 10), Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(&driver.wizard(), &event);
        QCOMPARE(driver.session().plan(), plan);
    }

    void unreadable_plan_shows_an_error()
    {
        test::WizardDriver driver(validPlan());
        const QString path = driver.files().path(u"broken.dasplan"_s);
        QVERIFY_OK(writeFile(path, "{", kPublicFileMode));
        driver.wizard().files().open(path);
        QCOMPARE(driver.dialogs().shownDialogTexts.size(), 1);
        QVERIFY(driver.dialogs().shownDialogTexts.first().contains(u"broken.dasplan"_s));
        QCOMPARE(driver.session().plan(), validPlan());
    }

    void plan_saves_itself_unless_its_file_has_changed()
    {
        test::WizardDriver driver(validPlan());
        const QString path = driver.files().path(u"a.dasplan"_s);
        QVERIFY_OK(driver.session().save(path));
        setDomain(driver, u"typed"_s);
        QTRY_VERIFY(readFile(path)->contains("typed"));

        driver.dialogs().shouldAcceptQuestions = false; // The file is not reloaded.
        const QByteArray editedElsewhere = *readFile(path) + "\n";
        QVERIFY_OK(writeFile(path, editedElsewhere, kPublicFileMode));
        setDomain(driver, u"more"_s);
        QTRY_COMPARE(driver.find<QLabel>(u"planState"_s)->text(), u"Not saved"_s);
        QCOMPARE(*readFile(path), editedElsewhere);
    }

    void title_shows_the_plan_name_and_no_secret()
    {
        test::WizardDriver driver(validPlan());
        driver.session().passwords().setAll({{kDatabasePasswordName, u"sesame"_s}});
        QCOMPARE(driver.wizard().windowTitle(), u"New cluster - DAS Setup"_s);
        driver.dialogs().path = driver.files().path(u"orders.dasplan"_s);
        driver.wizard().files().save();
        QCOMPARE(driver.wizard().windowTitle(), u"orders - DAS Setup"_s);
        QVERIFY(!driver.session().isModified());
    }
};

const test::Registration<TestPlanFiles, QApplication> registration;

} // namespace das::tst_planfiles

#include "tst_planfiles.moc"
