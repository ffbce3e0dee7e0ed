#include "frame/session/sessioninput.h"
#include "setup/run/findfolders.h"
#include "support/localdeploymentfixture.h"
#include "support/testmain.h"
#include "support/windowtexts.h"

#include <QApplication>
#include <QLineEdit>
#include <QProgressBar>
#include <QSignalSpy>

using namespace Qt::StringLiterals;

namespace das::tst_folders {

using test::kBackgroundWorkTimeoutMs;

/// Three nodes that run in /opt on other hosts. Their unpacked packs are still to be chosen.
class UnchosenFolders : public test::LocalDeploymentFixture {
public:
    UnchosenFolders()
    {
        driver.session().update({}, [](ClusterPlan &edited) {
            for (NodePlan &node : edited.nodes)
                node.home = u"/opt/on-the-host"_s;
        });
    }

    /// Moves the packs to `places` in the folder "srv", and returns the path of that folder.
    QString movePacksTo(const QStringList &places)
    {
        const QDir parent(m_folder.filePath(u"srv"_s));
        for (qsizetype i = 0; i < places.size(); ++i) {
            parent.mkpath(QFileInfo(parent.filePath(places[i])).path());
            QDir().rename(plan.nodes[i].home, parent.filePath(places[i]));
        }
        return parent.path();
    }

    QStringList foundIn(const QString &parent)
    {
        const QHash<QString, QString> folders =
            findNodeFolders(deploymentInputFromSession(driver.session()), parent);
        QStringList paths;
        for (const NodePlan &node : std::as_const(plan.nodes))
            paths.append(QDir(parent).relativeFilePath(folders[node.id]));
        return paths;
    }
};

/// Tests how the user chooses the folders on the Review page, and what stays in sight there.
class TestFolders : public QObject {
    Q_OBJECT

private slots:
    void packs_are_found_whatever_their_names_data()
    {
        QTest::addColumn<QString>("places");
        QTest::addColumn<QString>("expected");
        QTest::newRow("nested") << u"c b/x/das a/das"_s << u"a/das b/x/das c"_s;
        QTest::newRow("numbered") << u"das10 das9 das11"_s << u"das9 das10 das11"_s;
        QTest::newRow("named") << u"a-dashboard indexer1/das z"_s
                               << u"z indexer1/das a-dashboard"_s;
        QTest::newRow("too few") << u"indexer10"_s << u"indexer10 indexer1 dashboard"_s;
    }
    void packs_are_found_whatever_their_names()
    {
        QFETCH(const QString, places);
        QFETCH(const QString, expected);
        UnchosenFolders fixture;
        QCOMPARE(fixture.foundIn(fixture.movePacksTo(places.split(u' '))), expected.split(u' '));
    }

    void other_product_and_the_pack_of_the_plan_are_left_alone()
    {
        UnchosenFolders fixture;
        const QString parent = fixture.movePacksTo({u"a"_s, u"b"_s, u"c"_s});
        QVERIFY_OK(writeFile(parent + u"/a/bin/version.txt"_s, "WSO2 Data Analytics Server v3.1.0",
                             kPublicFileMode));
        fixture.driver.session().update({},
                                        [&](ClusterPlan &plan) { plan.source = parent + u"/b"_s; });
        QCOMPARE(fixture.foundIn(parent), u"c indexer1 dashboard"_s.split(u' '));
    }

    void typed_folders_are_written_with_progress_and_found_again()
    {
        UnchosenFolders fixture;
        test::WizardDriver &driver = fixture.driver;
        const QStringList places{u"c"_s, u"a"_s, u"b"_s};
        const QString parent = fixture.movePacksTo(places);
        QTRY_VERIFY(test::isWhollyInSight(driver.find(u"nodeFolderEdit2"_s)));
        driver.find(u"nodeFolderEdit0"_s)->setFocus();
        for (qsizetype i = 0; i < places.size(); ++i) {
            QTest::keyClicks(QApplication::focusWidget(), parent + u'/' + places[i]);
            QCOMPARE(driver.session().plan().nodes[i].localFolder, parent + u'/' + places[i]);
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        }
        fixture.enterPasswords();
        QVERIFY(fixture.nodeStateText(2).endsWith(u" files change"_s));
        driver.saveScreenshot(u"folders-typed"_s);
        const QSignalSpy progress(driver.find<QProgressBar>(u"writeProgressBar"_s),
                                  &QProgressBar::valueChanged);
        fixture.deployAndWait();
        QVERIFY(progress.contains(QVariantList{1}) && progress.contains(QVariantList{2}));
        driver.saveScreenshot(u"folders-result"_s);
        for (const QString &place : places)
            QVERIFY2(fixture.detail().contains(parent + u'/' + place),
                     qPrintable(fixture.detail()));
        QCOMPARE(fixture.foundIn(parent), places);

        driver.session().update({},
                                [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 30; });
        driver.waitForDetail(u"Days to keep events: forever → 30"_s);
        for (const QSize &size : {QSize(1366, 768), QSize(1024, 700)}) {
            driver.wizard().resize(size);
            for (const QString &name : {u"reviewChanges"_s, u"lossText"_s, u"nodeFolderEdit0"_s})
                QTRY_VERIFY2(test::isWhollyInSight(driver.find(name)), qPrintable(name));
            driver.saveScreenshot(u"folders-change-%1"_s.arg(size.width()));
        }
        QVERIFY(fixture.detail().contains(u"runs in a copy, create node bundles"_s));
        driver.click(u"discardChangeButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(fixture.nodeStateText(0), u"Up to date"_s,
                                  kBackgroundWorkTimeoutMs);
        driver.click(u"runInFoldersButton"_s);
        QCOMPARE(driver.session().plan().nodes[0].home, parent + u"/c"_s);
    }

    void click_right_after_typing_writes_unless_a_loss_appears()
    {
        UnchosenFolders fixture;
        const auto typeAndClick = [&fixture](const QString &name, const QString &path) {
            auto *field = fixture.driver.find<QLineEdit>(name);
            field->setFocus();
            field->selectAll();
            QTest::keyClicks(field, path);
            fixture.driver.next();
        };
        fixture.driver.fill(u"nodeFolderEdit0"_s, fixture.home(u"receiver1"_s));
        fixture.enterPasswords();
        typeAndClick(u"nodeFolderEdit1"_s, fixture.home(u"indexer1"_s));
        QTRY_COMPARE(fixture.headline(), u"2 nodes configured"_s);

        fixture.driver.click(u"returnToReviewButton"_s);
        fixture.driver.session().update(
            {}, [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 3; });
        typeAndClick(u"nodeFolderEdit2"_s, fixture.home(u"dashboard"_s));
        fixture.driver.waitForDetail(u"Events older than 3 days"_s);
        QCoreApplication::processEvents();
        QCOMPARE(fixture.headline(), u"Write 1 change into the folders of cluster?"_s);
    }

    void enter_in_a_password_field_writes_nothing()
    {
        test::LocalDeploymentFixture fixture;
        fixture.enterPasswords();
        const QSignalSpy clicks(fixture.driver.find<QAbstractButton>(u"nextButton"_s),
                                &QAbstractButton::clicked);
        QWidget *field = fixture.driver.find(u"writeSvnPasswordEdit"_s);
        field->setFocus();
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(clicks.isEmpty());
    }

    void field_shows_the_folder_that_an_undo_has_brought_back()
    {
        test::LocalDeploymentFixture fixture;
        auto *field = fixture.driver.find<QLineEdit>(u"nodeFolderEdit0"_s);
        QTRY_VERIFY(field->isVisible());
        field->setFocus();
        QTest::keyClicks(field, u"-other"_s);
        fixture.driver.session().undoStack().undo();
        QCOMPARE(field->text(), fixture.home(u"receiver1"_s));
    }

    void folder_is_inspected_again_when_review_opens_or_tests_again()
    {
        UnchosenFolders fixture;
        test::WizardDriver &driver = fixture.driver;
        const QString versionFile = fixture.home(u"indexer1"_s) + u"/bin/version.txt"_s;
        const QByteArray version = readFile(versionFile).value();
        const auto hasWarning = [&driver] {
            return !driver.session().issuesForSettings({u"nodes/1/localFolder"_s}).isEmpty();
        };
        QVERIFY_OK(writeFile(versionFile, "WSO2 Data Analytics Server v3.1.0", kPublicFileMode));
        driver.dialogs().path = fixture.homesFolder();
        driver.click(u"chooseParentFolderButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(hasWarning(), kBackgroundWorkTimeoutMs);
        QTRY_VERIFY(fixture.nodeStateText(1).endsWith(u"It contains WSO2 DAS 3.1.0."_s));
        QVERIFY(!driver.isNextEnabled());
        driver.saveScreenshot(u"folders-refused"_s);

        QVERIFY_OK(writeFile(versionFile, version, kPublicFileMode));
        driver.click(u"testAllButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!hasWarning(), kBackgroundWorkTimeoutMs);

        QVERIFY(driver.wizard().goToStep(u"nodes"_s));
        QVERIFY_OK(writeFile(versionFile, "WSO2 Data Analytics Server v3.1.0", kPublicFileMode));
        driver.wizard().goToField(u"nodes/1/localFolder"_s);
        QVERIFY(driver.find(u"nodeFolderEdit1"_s)->hasFocus());
        QTRY_VERIFY_WITH_TIMEOUT(hasWarning(), kBackgroundWorkTimeoutMs);

        // An empty folder gets the product pack, so it deserves no warning.
        QVERIFY(QDir(fixture.home(u"indexer1"_s)).removeRecursively());
        QVERIFY(QDir().mkdir(fixture.home(u"indexer1"_s)));
        driver.click(u"testAllButton"_s);
        QTRY_VERIFY(!hasWarning());
    }
};

const test::Registration<TestFolders, QApplication> registration;

} // namespace das::tst_folders

#include "tst_folders.moc"
