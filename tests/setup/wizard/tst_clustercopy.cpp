#include "base/plan/planjson.h"
#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/look/desktoplook.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/recentplans.h"
#include "frame/window/planfiles.h"
#include "setup/rules/initialplan.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/testmain.h"
#include "support/timeouts.h"
#include "support/treesnapshot.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QDir>
#include <QTest>

namespace das::tst_clustercopy {

namespace {

using test::kBackgroundWorkTimeoutMs;

/// A window with the plan of a pair that has had its first bundles.
struct StagingWindow {
    StagingWindow()
    {
        ClusterPlan plan = createExamplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        nameNewCluster(plan, u"Orders staging"_s);
        plan.source = path(u"pack"_s);
        QVERIFY_OK(test::StandInPack(plan.product).writeTo(plan.source));
        QVERIFY_OK(writeFile(file, planToJson(plan), kPublicFileMode));
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        QCOMPARE(test::runCliCommand({u"bundle"_s, file, u"--out"_s, path(u"bundles"_s)}).exitCode,
                 0);
        rememberBundleFolder(file, path(u"bundles"_s));
        driver.wizard().resize(1024, 700);
        driver.wizard().files().open(file);
    }

    QString path(const QString &name) const { return folder.filePath(name); }
    void enterOtherAddresses()
    {
        session.update({}, [](ClusterPlan &plan) {
            for (int number = 1; NodePlan &node : plan.nodes)
                node.ip = u"198.51.100.%1"_s.arg(number++);
        });
    }
    void editOutside(const QByteArray &before, const QByteArray &after) const
    {
        QVERIFY_OK(writeFile(file, readFile(file).value().replace(before, after), kPublicFileMode));
    }
    qsizetype sharingErrorCount() const
    {
        return std::ranges::count(session.issues().ofRules(), u"other-cluster.shared"_s,
                                  &Issue::id);
    }

    QTemporaryDir folder;
    QString file = path(u"staging.dasplan"_s);
    test::WizardDriver driver;
    PlanSession &session = driver.session();
};

} // namespace

/// Tests how the window copies, moves and reloads a plan.
class TestClusterCopy : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { applyStyleAndPalette(); }

    void start_page_makes_the_same_copy_as_the_command_line()
    {
        StagingWindow window;
        test::WizardDriver &driver = window.driver;
        const Secrets stagingSecrets = window.session.passwords().all();
        const test::FolderSnapshot before = test::snapshotTree(window.folder.path());
        driver.wizard().showStartPage();
        driver.saveScreenshot(u"copy-start"_s);
        driver.click(u"copyPlanButton"_s);
        QCOMPARE(driver.reason(), u"Enter a name for the cluster"_s);
        driver.fill(u"clusterNameEdit"_s, u"Orders production"_s);
        driver.saveScreenshot(u"copy-product"_s);
        const test::CliRun sample = test::runCliCommand(
            {u"sample"_s, u"--like"_s, window.file, u"--name"_s, u"Orders production"_s});
        QCOMPARE(planToJson(window.session.plan()), sample.out);

        window.enterOtherAddresses();
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        QTRY_COMPARE_WITH_TIMEOUT(window.session.passwords().all().keys(), stagingSecrets.keys(),
                                  kBackgroundWorkTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(hasKeystoreFile(window.session.plan()), kBackgroundWorkTimeoutMs);
        for (const QString &password : window.session.passwords().all())
            QVERIFY(!stagingSecrets.values().contains(password));
        QCOMPARE(test::firstDifference(test::snapshotTree(window.folder.path()), before),
                 QString());
    }

    void copy_with_the_same_name_is_told_what_it_shares()
    {
        StagingWindow window;
        window.driver.dialogs().moveAnswer = MoveAnswer::NewCluster;
        window.driver.wizard().files().saveAs();
        window.driver.fill(u"clusterNameEdit"_s, u"orders-staging"_s);
        window.enterOtherAddresses();
        QTRY_COMPARE_WITH_TIMEOUT(window.sharingErrorCount(), 5, kBackgroundWorkTimeoutMs);
        QVERIFY(window.driver.wizard().goToStep(u"databases"_s));
        window.driver.saveScreenshot(u"copy-shared"_s);
        window.session.rename(u"Production"_s);
        QCOMPARE(window.sharingErrorCount(), 0);
    }

    void security_page_creates_a_new_key_and_keeps_the_old_keystore()
    {
        StagingWindow window;
        const QByteArray keystore = readFile(window.path(u"staging.jks"_s)).value();
        QVERIFY(window.driver.wizard().goToStep(u"security"_s));
        QTRY_VERIFY_WITH_TIMEOUT(window.driver.find(u"renewCertificateButton"_s)->isVisible(),
                                 kBackgroundWorkTimeoutMs);
        window.driver.saveScreenshot(u"copy-security"_s);
        window.driver.click(u"newKeyPairButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(window.session.plan().security.keystore,
                                  window.path(u"staging-2.jks"_s), kBackgroundWorkTimeoutMs);
        QCOMPARE(readFile(window.path(u"staging.jks"_s)).value(), keystore);
    }

    void save_as_moves_the_plan_with_its_passwords_and_its_sets()
    {
        StagingWindow window;
        QVERIFY_OK(keepReplacedSecretForPlan(window.file, kAdminPasswordName, u"earlier"_s));
        const QByteArray secrets = readFile(secretsFilePathForPlan(window.file)).value();
        QVERIFY(QDir(window.folder.path()).mkdir(u"moved"_s));
        const QString newFile = window.driver.dialogs().path =
            window.path(u"moved/orders.dasplan"_s);
        window.driver.wizard().files().saveAs();
        QVERIFY(!QFile::exists(window.file) && !QFile::exists(secretsFilePathForPlan(window.file)));
        QCOMPARE(readFile(secretsFilePathForPlan(newFile)).value(), secrets);
        QCOMPARE(recentPlanPaths(), QStringList{newFile});
        QCOMPARE(rememberedBundleFolder(window.session), window.path(u"bundles"_s));
        QVERIFY(test::runCliCommand({u"bundle"_s, newFile, u"--out"_s, window.path(u"bundles"_s)})
                    .err.contains("Nothing differs"));
    }

    void plan_stays_if_it_cannot_be_moved_or_has_changed_on_disk()
    {
        StagingWindow window;
        window.driver.dialogs().path = window.path(u"missing/orders.dasplan"_s);
        window.driver.wizard().files().saveAs();
        QCOMPARE(window.session.filePath(), window.file);
        window.editOutside("UTC", "Asia/Tokyo");
        window.driver.dialogs().path = window.path(u"orders.dasplan"_s);
        window.driver.wizard().files().saveAs();
        QVERIFY(readFile(window.file).value().contains("Asia/Tokyo") &&
                QFile::exists(secretsFilePathForPlan(window.file)));
    }

    void edited_file_is_reloaded_and_asks_only_about_unsaved_changes()
    {
        StagingWindow window;
        test::FakeDialogs &dialogs = window.driver.dialogs();
        window.session.passwords().set(kDatabasePasswordName, u"typed"_s);
        const Secrets passwords = window.session.passwords().all();
        window.editOutside("UTC", "Asia/Tokyo");
        QTRY_COMPARE(window.session.plan().cluster.timeZone, u"Asia/Tokyo"_s);
        QCOMPARE(window.session.passwords().all(), passwords);
        QCOMPARE(dialogs.shownDialogTexts, QStringList());

        dialogs.shouldAcceptQuestions = false;
        window.session.update({}, [](ClusterPlan &plan) { plan.nodes[0].heapSize = u"5g"_s; });
        window.editOutside("Asia/Tokyo", "Europe/Berlin");
        QTRY_COMPARE(dialogs.confirmationQuestions.size(), 1);
        QCOMPARE(window.session.plan().nodes[0].heapSize, u"5g"_s);

        dialogs.shouldAcceptQuestions = true;
        window.editOutside("\"version\"", "version");
        QTRY_COMPARE(dialogs.shownDialogTexts.filter(u"Cannot reload the plan"_s).size(), 1);
        window.editOutside("version", "\"version\"");
        QTRY_COMPARE(window.session.plan().cluster.timeZone, u"Europe/Berlin"_s);
        QVERIFY(!window.session.isModified());
    }
};

const test::Registration<TestClusterCopy, QApplication> registration;

} // namespace das::tst_clustercopy

#include "tst_clustercopy.moc"
