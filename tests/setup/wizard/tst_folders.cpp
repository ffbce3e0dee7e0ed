#include "frame/session/sessioninput.h"
#include "setup/run/findfolders.h"
#include "support/localdeploymentfixture.h"
#include "support/pagewalker.h"
#include "support/testmain.h"
#include "support/windowtexts.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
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

    /// Returns the folder of each node below `parent`. A guess ends with a question mark.
    QStringList foundIn(const QString &parent)
    {
        const FoundFolders found =
            findNodeFolders(deploymentInputFromSession(driver.session()), parent);
        QStringList paths;
        for (const NodePlan &node : std::as_const(plan.nodes))
            paths.append(QDir(parent).relativeFilePath(
                found.matches.value(node.id, found.guesses.value(node.id) + u'?')));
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
        QTest::newRow("nested") << u"c b/x/das a/das"_s << u"a/das? b/x/das? c?"_s;
        QTest::newRow("numbered") << u"das10 das9 das11"_s << u"das9? das10? das11?"_s;
        QTest::newRow("named") << u"a-dashboard indexer1/das z"_s
                               << u"z? indexer1/das a-dashboard?"_s;
        QTest::newRow("too few") << u"indexer10"_s << u"indexer10? indexer1 dashboard"_s;
        QTest::newRow("punctuation")
            << u"dash.board Indexer_01 receiver-1"_s << u"receiver-1 Indexer_01 dash.board"_s;
        QTest::newRow("product and number")
            << u"dashboard-1 x/indexer1 wso2das-3.0.0-receiver-1"_s
            << u"wso2das-3.0.0-receiver-1 x/indexer1? dashboard-1"_s;
        QTest::newRow("backups") << u"backup-receiver-1 receiver-1 indexer1-20240517"_s
                                 << u"receiver-1 indexer1-20240517? backup-receiver-1?"_s;
        QTest::newRow("ambiguous")
            << u"receiver1/a receiver1/b"_s << u"receiver1/a? receiver1/b? dashboard"_s;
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
        QCOMPARE(fixture.foundIn(parent), u"c? indexer1 dashboard"_s.split(u' '));
    }

    void guessed_pack_stays_out_of_the_plan_until_it_is_confirmed()
    {
        UnchosenFolders fixture;
        test::WizardDriver &driver = fixture.driver;
        PlanSession &session = driver.session();
        const QString parent = fixture.movePacksTo({u"receiver-1"_s, u"spare"_s, u"unused"_s});
        driver.fill(u"parentFolderEdit"_s, parent);
        QTRY_COMPARE_WITH_TIMEOUT(driver.reason(), u"Confirm or change the 2 marked folders"_s,
                                  kBackgroundWorkTimeoutMs);
        QVERIFY(!driver.isNextEnabled());
        QCOMPARE(fixture.nodeStateText(1), u"Is \"spare\" meant for indexer1?"_s);
        driver.waitForDetail(fixture.nodeStateText(1));
        QVERIFY(driver.find<QLabel>(u"readinessHeading"_s)->text().endsWith(u"2 questions"_s));
        for (const QSize &size : {QSize(1366, 768), QSize(1024, 700)}) {
            driver.wizard().resize(size);
            test::settleLayouts();
            driver.wizard().goToField(u"nodes/2/localFolder"_s);
            QVERIFY(driver.find(u"confirmNodeFolderButton1"_s)->isVisible());
            driver.saveScreenshot(u"folders-guessed-%1"_s.arg(size.width()));
        }
        QVERIFY_OK(session.save(fixture.planFile()));
        QVERIFY(readFile(fixture.planFile())->contains("receiver-1"));
        QVERIFY(!readFile(fixture.planFile())->contains("spare"));

        driver.click(u"confirmNodeFolderButton1"_s);
        QCOMPARE(session.plan().nodes[1].localFolder, parent + u"/spare"_s);
        QCOMPARE(session.plan().nodes[2].localFolder, QString());
        session.undoStack().undo();
        driver.click(u"confirmFoldersButton"_s);
        fixture.enterPasswords();
        QCOMPARE(fixture.foundIn(parent), u"receiver-1 spare unused"_s.split(u' '));
        fixture.deployAndWait();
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
        QVERIFY2(fixture.detail().contains(u"In %1."_s.arg(parent)), qPrintable(fixture.detail()));
        QCOMPARE(fixture.foundIn(parent), places);
        // A copy of a node's folder has its contents too.
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-r"_s, parent + u"/c"_s, parent + u"/0"_s}), 0);
        QCOMPARE(fixture.foundIn(parent), places);

        driver.session().update({},
                                [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 30; });
        driver.waitForDetail(u"Days to keep events: forever → 30"_s);
        for (const QSize &size : {QSize(1366, 768), QSize(1024, 700)}) {
            driver.wizard().resize(size);
            for (const QString &name : {u"reviewChanges"_s, u"lossText"_s})
                QTRY_VERIFY2(test::isWhollyInSight(driver.find(name)), qPrintable(name));
            driver.saveScreenshot(u"folders-change-%1"_s.arg(size.width()));
        }
        QVERIFY(fixture.detail().contains(u"runs in a copy, create node bundles"_s));
        driver.click(u"discardChangeButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(fixture.nodeStateText(0), u"Up to date"_s,
                                  kBackgroundWorkTimeoutMs);
        driver.click(u"runInFoldersButton"_s);
        QCOMPARE(driver.session().plan().nodes[0].home, parent + u"/c"_s);
        driver.click(u"runInCopiesRadio"_s);
        QCOMPARE(driver.session().plan().nodes[0].home, u"/opt/on-the-host"_s);
    }

    void click_right_after_typing_writes_unless_a_loss_appears()
    {
        UnchosenFolders fixture;
        const auto typeAndClick = [&fixture](const QString &name, const QString &path) {
            auto *field = fixture.driver.find<QLineEdit>(name);
            fixture.driver.showTabOf(*field);
            field->setFocus();
            field->selectAll();
            QTest::keyClicks(field, path);
            fixture.driver.next();
        };
        fixture.driver.fill(u"nodeFolderEdit0"_s, fixture.home(u"receiver1"_s));
        fixture.enterPasswords();
        typeAndClick(u"nodeFolderEdit1"_s, fixture.home(u"indexer1"_s));
        QTRY_COMPARE(fixture.headline(), u"2 folders are written"_s);

        fixture.driver.click(u"returnToReviewButton"_s);
        fixture.driver.session().update(
            {}, [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 3; });
        typeAndClick(u"nodeFolderEdit2"_s, fixture.home(u"dashboard"_s));
        fixture.driver.waitForDetail(u"Events older than 3 days"_s);
        fixture.driver.waitForDetail(u"Nothing was started, because the review has changed"_s);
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
            return !driver.session().issues().ofSettings({u"nodes/1/localFolder"_s}).isEmpty();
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
