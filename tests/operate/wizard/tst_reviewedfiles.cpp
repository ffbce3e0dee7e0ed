#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "operate/import/importhomes.h"
#include "setup/changes/plannedchanges.h"
#include "setup/output/samplepackzip.h"
#include "support/clirun.h"
#include "support/configurationcopy.h"
#include "support/resultmacros.h"
#include "support/rundialogs.h"
#include "support/samplehomes.h"
#include "support/samplekeystores.h"
#include "support/scriptedprobes.h"
#include "support/simulateduser.h"
#include "support/testmain.h"
#include "support/windowtexts.h"

#include <QApplication>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLabel>
#include <QProcess>
#include <QRadioButton>

using namespace Qt::StringLiterals;

namespace das::tst_reviewedfiles {

namespace {

using test::kBackgroundWorkTimeoutMs;
using Files = QMap<QString, QByteArray>;

const Secrets kValidPasswords{{kDatabasePasswordName, u"db-works"_s},
                              {kSvnPasswordName, u"svn-works"_s}};
const QString kAxis2File = u"/repository/conf/axis2/axis2.xml"_s;

/// A window with the sample plan, whose three installation folders are on this computer.
class LocalClusterFixture {
public:
    LocalClusterFixture()
        : plan(test::samplePlanWithHomes(m_folder.path(),
                                         {u"receiver1"_s, u"indexer1"_s, u"dashboard"_s}))
    {
        plan.source = writeSamplePack(m_folder.path()).value();
        plan.spark = {};
        driver.session().start(plan, true);
        driver.session().passwords().setAll(kValidPasswords);
        driver.wizard().resize(1024, 700);
    }

    QString path(const QString &name) const { return m_folder.filePath(name); }
    QString labelText(const QString &name) { return driver.find<QLabel>(name)->text(); }
    const PlannedChanges &changes() { return driver.plannedChanges(); }

    /// Returns the contents of the files in all nodes' installation folders, keyed by "NODE/PATH".
    /// DAS Setup's own files, such as backups, are left out.
    Files productFiles() const
    {
        Files files = test::readFilesBelow(path(u"homes"_s));
        files.removeIf([](Files::iterator file) {
            return file.key().contains("/das-setup"_L1) ||
                   file.key().endsWith("/START-HERE.txt"_L1) ||
                   file.key().endsWith("/UPDATE.txt"_L1);
        });
        return files;
    }

    /// Opens the Review page, and stores the planned content of each file that it lists in
    /// reviewedFiles, keyed by "NODE/PATH".
    void collectReviewedFiles()
    {
        QVERIFY(driver.wizard().goToStep(u"nodes"_s)); // Entering the page compares again.
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        QTRY_VERIFY2_WITH_TIMEOUT(changes().state() == PlannedChanges::State::Ready,
                                  qPrintable(changes().error().text()), kBackgroundWorkTimeoutMs);
        reviewedFiles.clear();
        for (const NodeDiffs &node : changes().diffs().nodes) {
            for (const FilePreview &file : node.files)
                reviewedFiles.insert(node.nodeId + u'/' + file.change.path, file.change.after);
        }
    }

    void startDeployment()
    {
        QTRY_VERIFY2_WITH_TIMEOUT(driver.isNextEnabled(),
                                  qPrintable(driver.reason() + driver.detail()),
                                  kBackgroundWorkTimeoutMs);
        driver.next();
        QTRY_VERIFY_WITH_TIMEOUT(!driver.wizard().isNavigationBlocked(), kBackgroundWorkTimeoutMs);
    }

    /// Reviews and deploys the plan, and verifies that exactly the reviewed files were written.
    void deployAndVerifyReviewedFiles(const QString &targetName)
    {
        const Files filesBefore = productFiles();
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        driver.click(targetName + u"TargetRadio"_s);
        if (targetName == "bundles"_L1)
            driver.fill(u"writeFolderEdit"_s, path(u"bundles"_s));
        collectReviewedFiles();
        QVERIFY(!reviewedFiles.isEmpty());
        startDeployment();
        if (targetName == "bundles"_L1)
            installBundles();
        Files writtenFiles = productFiles();
        writtenFiles.removeIf(
            [&filesBefore](Files::iterator file) { return filesBefore[file.key()] == *file; });
        QCOMPARE(writtenFiles.keys(), reviewedFiles.keys());
        for (const auto &[name, content] : writtenFiles.asKeyValueRange())
            QVERIFY2(content == reviewedFiles[name], qPrintable(name));
    }

    /// Makes the installation folders look like a cluster that was configured by hand, and imports
    /// that cluster. The node indexer1 gets a different cluster domain than the others.
    void importCluster(bool usesCopies)
    {
        deployAndVerifyReviewedFiles(u"homes"_s);
        const QString axis2 = plan.node(u"indexer1")->home + kAxis2File;
        QVERIFY_OK(writeFile(axis2, readFile(axis2)->replace(plan.cluster.domain.toUtf8(), "odd"),
                             kPublicFileMode));
        QStringList paths;
        for (const NodePlan &node : std::as_const(plan.nodes)) {
            for (const QString &folder :
                 {u"/das-setup"_s, u"/das-setup-backup"_s, u"/das-setup-state"_s})
                QVERIFY(QDir(node.home + folder).removeRecursively());
            paths.append(usesCopies ? path(u"copies/"_s + node.id) : node.home);
            if (usesCopies)
                test::copyConfiguration(node.home, paths.last());
        }
        const auto openedInstallations = openInstallations(paths);
        QVERIFY(openedInstallations);
        const ImportedCluster cluster = importHomes(*openedInstallations).value();
        ClusterPlan importedPlan = cluster.plan;
        for (NodePlan &node : importedPlan.nodes) // The import has to guess some of the roles.
            node.roles = plan.node(node.id)->roles;
        importedPlan.pattern = plan.pattern;
        driver.session().start(importedPlan, true);
        driver.session().issues().setOfImport(cluster.issues);
    }

    void changeDatabaseHost()
    {
        driver.session().update({},
                                [](ClusterPlan &edited) { edited.connection().host = u"db2"_s; });
    }

    void setDatabaseSignInResult(State status)
    {
        driver.session().connectionTests().setTaskFactory([status](const ProbeInput &) {
            return QList{test::fakeConnectionTest(ServiceId::Databases, u"192.0.2.53:3306"_s,
                                                  u"connections/main/host"_s,
                                                  {{CheckId::SignIn, status, u"Access denied"_s}})};
        });
    }

    void installBundles(const QString &options = {})
    {
        QVERIFY2(driver.detail().contains(u"They contain passwords"_s),
                 qPrintable(driver.headline()));
        for (const NodePlan &node : std::as_const(plan.nodes))
            runShell(u"rm -rf bundle; unzip -q bundles/%1.zip -d bundle; "
                     "sh bundle/das-setup/node.sh install --home \"$PWD/homes/%1\" %2"_s.arg(
                         node.id, options));
    }

private:
    void runShell(const QString &command) const
    {
        QProcess shell;
        shell.setWorkingDirectory(m_folder.path());
        shell.start(u"sh"_s, {u"-ec"_s, command});
        QVERIFY(shell.waitForFinished(kBackgroundWorkTimeoutMs));
        QVERIFY2(shell.exitCode() == 0,
                 (shell.readAllStandardOutput() + shell.readAllStandardError()).constData());
    }

    QTemporaryDir m_folder;

public:
    ClusterPlan plan;
    Files reviewedFiles;
    test::WizardDriver driver;
};

} // namespace

/// Verifies that a deployment to local folders or node bundles writes exactly the files that the
/// Review page has shown. The test tst_windowdeployment covers deployments over SSH.
class TestReviewedFiles : public QObject {
    Q_OBJECT

    static void addDeploymentMethodRows()
    {
        QTest::addColumn<QString>("way");
        QTest::newRow("folders") << u"homes"_s;
        QTest::newRow("bundles") << u"bundles"_s;
    }

private slots:
    void first_and_second_deployment_write_the_reviewed_files_data() { addDeploymentMethodRows(); }
    void first_and_second_deployment_write_the_reviewed_files()
    {
        QFETCH(QString, way);
        LocalClusterFixture window;
        window.deployAndVerifyReviewedFiles(way);
        const qsizetype firstDeploymentFileCount = window.reviewedFiles.size();
        window.collectReviewedFiles();
        QVERIFY(!window.changes().review().hasChanges());
        window.driver.saveScreenshot(u"review-nothing"_s);

        // Forget the passwords, as after a restart of the program.
        window.driver.session().passwords().setAll({});
        window.changeDatabaseHost();
        window.collectReviewedFiles();
        QCOMPARE(window.driver.find(u"reviewChanges"_s)->accessibleDescription(),
                 u"Database host: %1 → db2."_s.arg(window.plan.connection().host));
        window.driver.saveScreenshot(u"review-second"_s);
        // The nodes' password is not given to another server unasked. That of Subversion stays.
        QCOMPARE(namesOf(window.changes().review().passwords, Password::State::Missing),
                 QStringList(kDatabasePasswordName));
        window.driver.session().passwords().set(kDatabasePasswordName, u"db-works"_s);
        window.deployAndVerifyReviewedFiles(way);
        QCOMPARE_LT(window.reviewedFiles.size(), firstDeploymentFileCount);
        QVERIFY(window.productFiles().values().join().contains("db-works"));
    }

    void imported_nodes_keep_their_passwords_data() { addDeploymentMethodRows(); }
    void imported_nodes_keep_their_passwords()
    {
        QFETCH(QString, way);
        LocalClusterFixture window;
        window.importCluster(way == "bundles"_L1);
        window.driver.session().passwords().set(kDatabasePasswordName, u"db-mistyped"_s);
        window.collectReviewedFiles();
        window.driver.saveScreenshot(u"review-imported"_s);
        const Issue clusterDomainIssue = window.driver.session().issues().all().value(0);
        QCOMPARE(clusterDomainIssue.id, u"import.domain"_s);
        QCOMPARE(clusterDomainIssue.where, u"nodes/1/id"_s);
        window.deployAndVerifyReviewedFiles(way);
        QCOMPARE(window.driver.session().issues().ofImport().isEmpty(), way == "homes"_L1);
        QCOMPARE(window.reviewedFiles.keys(), QStringList(u"indexer1"_s + kAxis2File));
        QVERIFY(!window.productFiles().values().join().contains("db-mistyped"));
    }

    void imported_node_without_its_files_gets_no_bundle_data()
    {
        QTest::addColumn<int>("remoteCount");
        QTest::newRow("one node") << 1;
        QTest::newRow("all nodes") << 3;
    }
    void imported_node_without_its_files_gets_no_bundle()
    {
        QFETCH(const int, remoteCount);
        LocalClusterFixture window;
        window.importCluster(true);
        window.driver.session().update({}, [&](ClusterPlan &plan) {
            plan.source = window.plan.source;
            for (int i = 0; i < remoteCount; ++i) {
                plan.nodes[i].localFolder.clear();
                QVERIFY(QDir(plan.nodes[i].home).removeRecursively());
            }
        });
        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        window.driver.click(u"bundlesTargetRadio"_s);
        window.driver.fill(u"writeFolderEdit"_s, window.path(u"bundles"_s));
        const auto asksForFiles = [](const test::WindowText &shown) {
            return shown.text.contains("receiver1 are not on this computer"_L1);
        };
        QTRY_VERIFY_WITH_TIMEOUT(
            std::ranges::any_of(test::visibleTextsInWindow(window.driver.wizard()), asksForFiles),
            kBackgroundWorkTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(window.changes().state() != PlannedChanges::State::Running,
                                 kBackgroundWorkTimeoutMs);
        QVERIFY(!window.driver.isNextEnabled());
        window.driver.saveScreenshot(u"review-imported-without-files"_s);
    }

    void review_page_lists_the_same_files_as_the_diff_command()
    {
        LocalClusterFixture window;
        window.importCluster(false);
        QVERIFY_OK(window.driver.session().save(window.path(u"imported.dasplan"_s)));
        window.collectReviewedFiles();
        const test::CliRun run =
            test::runCliCommand({u"diff"_s, window.path(u"imported.dasplan"_s), u"--json"_s});
        QStringList files;
        for (const QJsonValueRef file : QJsonDocument::fromJson(run.out).array())
            files.append(file.toObject()[u"node"].toString() + u'/' +
                         file.toObject()[u"path"].toString());
        QCOMPARE(files, QStringList(u"indexer1"_s + kAxis2File));
        QCOMPARE(window.reviewedFiles.keys(), files);

        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        QVERIFY(window.driver.find<QRadioButton>(u"homesTargetRadio"_s)->isChecked());
    }

    void new_password_is_taken_while_its_server_has_the_old_one()
    {
        LocalClusterFixture window;
        window.deployAndVerifyReviewedFiles(u"homes"_s);
        window.collectReviewedFiles();
        window.setDatabaseSignInResult(State::Error);
        const Secrets passwords = window.driver.session().passwords().all();
        window.driver.click(u"changePasswordButton"_s);
        window.driver.fill(u"newPasswordEdit"_s, u"db-mistyped"_s);
        QVERIFY(window.labelText(u"newPasswordAdvice"_s).startsWith(u"Do not change it"_s));
        window.driver.click(u"cancelNewPasswordButton"_s);
        QCOMPARE(window.driver.session().passwords().all(), passwords);

        window.driver.session().passwords().set(kDatabasePasswordName, u"db-refused"_s);
        window.collectReviewedFiles();
        QVERIFY(window.reviewedFiles.isEmpty());
        QVERIFY(window.driver.detail().contains(u"The nodes keep another MySQL"_s));
        QCOMPARE(window.driver.wizard().findChild<QWidget *>(u"deployPasswordButton"_s), nullptr);
        window.driver.saveScreenshot(u"review-password-refused"_s);

        window.driver.click(u"changePasswordButton"_s);
        window.driver.fill(u"newPasswordEdit"_s, u"db-new"_s);
        window.driver.click(u"useNewPasswordButton"_s);
        QTRY_VERIFY(!window.driver.find(u"passwordChange"_s)->isVisible());
        QCOMPARE(window.driver.session().passwords().newNames(),
                 QStringList(kDatabasePasswordName));
        window.setDatabaseSignInResult(State::Passed);
        window.deployAndVerifyReviewedFiles(u"homes"_s);
        const QByteArray contents = window.productFiles().values().join();
        QVERIFY(contents.contains("db-new") && !contents.contains("db-works"));
        QVERIFY(contents.contains("svn-works"));
    }

    void accepted_password_that_the_nodes_lack_is_a_warning_with_a_button()
    {
        LocalClusterFixture window;
        window.deployAndVerifyReviewedFiles(u"homes"_s);
        window.setDatabaseSignInResult(State::Passed);
        window.driver.session().passwords().set(kDatabasePasswordName, u"db-corrected"_s);
        window.collectReviewedFiles();
        window.driver.waitForDetail(u"Warning: The nodes keep another MySQL"_s);
        QCOMPARE(window.driver.wizard().currentPage()->status().state, State::Warning);
        window.driver.saveScreenshot(u"review-other-password"_s);
        window.driver.click(u"bundlesTargetRadio"_s);
        window.driver.waitForDetail(u"another database or Subversion password than the folders"_s);
        QVERIFY(!window.driver.detail().contains(u"The nodes keep"_s));
        QCOMPARE(window.changes().review().filesByNode.first().baseline, BaselineKind::Pack);
        window.driver.click(u"homesTargetRadio"_s);
        window.driver.waitForDetail(u"The nodes keep another MySQL"_s);
        window.driver.click(u"deployPasswordButton"_s);
        window.deployAndVerifyReviewedFiles(u"homes"_s);
        const QByteArray contents = window.productFiles().values().join();
        QVERIFY(contents.contains("db-corrected") && !contents.contains("db-works"));
    }

    void bundles_replace_the_administrator_password_only_on_request()
    {
        LocalClusterFixture window;
        PlanSession &session = window.driver.session();
        session.update({}, [](ClusterPlan &plan) { plan.security.hasCustomAdminPassword = true; });
        session.passwords().set(kAdminPasswordName, u"admin-first"_s);
        QVERIFY_OK(session.save(window.path(u"plan.dasplan"_s)));
        window.deployAndVerifyReviewedFiles(u"bundles"_s);
        const auto hasPassword = [&window](const char *password) {
            return window.productFiles().values().join().contains(password);
        };
        session.passwords().set(kAdminPasswordName, u"admin-second"_s);
        window.startDeployment();
        window.driver.waitForDetail(u"install with --accept password-change"_s);
        window.driver.saveScreenshot(u"bundles-replace-password"_s);
        window.installBundles(u"&& exit 1; test $? = 2"_s);
        QVERIFY(hasPassword("admin-first") && !hasPassword("admin-second"));
        window.installBundles(u"--accept password-change"_s);
        QVERIFY(!hasPassword("admin-first") && hasPassword("admin-second"));
    }

    void colleague_gets_no_bundles_without_the_keystore_and_the_password()
    {
        LocalClusterFixture window;
        PlanSession &session = window.driver.session();
        const QString planFile = window.path(u"plan.dasplan"_s);
        session.update({}, [&](ClusterPlan &plan) {
            plan.security.hasCustomAdminPassword = true;
            test::addSampleKeystore(plan, window.path({}));
        });
        session.passwords().set(kAdminPasswordName, u"admin-first"_s);
        session.passwords().set(kKeystorePasswordName,
                                QString::fromLatin1(test::kSampleKeystorePassword));
        QVERIFY_OK(session.save(planFile));
        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        window.driver.click(u"homesTargetRadio"_s);
        window.startDeployment();

        QVERIFY(QFile::remove(secretsFilePathForPlan(planFile)));
        QVERIFY(QFile::remove(window.path(u"cluster.jks"_s)));
        QVERIFY_OK(session.open(planFile));
        session.passwords().setAll(kValidPasswords);
        for (const bool isOwn : {false, true})
            session.update(
                {}, [isOwn](ClusterPlan &plan) { plan.security.hasCustomAdminPassword = isOwn; });
        QVERIFY(!session.passwords().all().contains(kAdminPasswordName));
        window.collectReviewedFiles();
        window.driver.click(u"bundlesTargetRadio"_s);
        window.driver.waitForDetail(u"for cluster.jks"_s);
        window.driver.saveScreenshot(u"bundles-without-keystore"_s);
        QVERIFY(!window.driver.isNextEnabled());

        session.update({}, [&](ClusterPlan &plan) {
            test::addSampleKeystore(plan, window.path({}));
            for (NodePlan &node : plan.nodes)
                node.home += "-elsewhere"_L1;
        });
        window.driver.waitForDetail(u"for plan.secrets.json"_s);
        QVERIFY(!window.driver.isNextEnabled());
    }

    void folders_lose_their_key_only_after_a_confirmation()
    {
        LocalClusterFixture window;
        PlanSession &session = window.driver.session();
        session.update(
            {}, [](ClusterPlan &plan) { plan.security.keystore = kNewKeystorePathPlaceholder; });
        QVERIFY_OK(session.save(window.path(u"plan.dasplan"_s)));
        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        window.driver.click(u"homesTargetRadio"_s);
        QTRY_VERIFY_WITH_TIMEOUT(hasKeystoreFile(session.plan()), kBackgroundWorkTimeoutMs);
        window.startDeployment();
        const Files filesWithOwnKey = window.productFiles();

        // A copy of the plan gets a key pair of its own.
        ClusterPlan copy = session.plan();
        copy.security.keystore = kNewKeystorePathPlaceholder;
        session.start(copy, true);
        QVERIFY_OK(session.save(window.path(u"copy.dasplan"_s)));
        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        QTRY_VERIFY_WITH_TIMEOUT(hasKeystoreFile(session.plan()), kBackgroundWorkTimeoutMs);
        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        window.driver.click(u"homesTargetRadio"_s);
        QTRY_COMPARE_WITH_TIMEOUT(window.driver.reason(),
                                  u"Select \"Replace the key of the nodes\" to continue"_s,
                                  kBackgroundWorkTimeoutMs);
        window.driver.next();
        QVERIFY(!window.driver.wizard().isNavigationBlocked());
        QVERIFY(window.productFiles() == filesWithOwnKey);
    }

    void folder_in_or_around_an_installation_stands_for_it_data()
    {
        QTest::addColumn<QString>("chosen");
        QTest::addColumn<QString>("used");
        QTest::newRow("the installation") << "one/ei"
                                          << "one/ei";
        QTest::newRow("its analytics profile") << "one/ei/wso2/analytics"
                                               << "one/ei";
        QTest::newRow("a copy in it") << "one/ei/copy"
                                      << "one/ei/copy";
        QTest::newRow("its parent") << "one"
                                    << "one/ei";
        QTest::newRow("the parent of several") << "homes"
                                               << "homes";
    }

    void folder_in_or_around_an_installation_stands_for_it()
    {
        QFETCH(const QString, chosen);
        QFETCH(const QString, used);
        LocalClusterFixture window;
        for (const QString &bin :
             {u"one/ei/bin"_s, u"one/ei/copy/bin"_s, u"one/ei/wso2/analytics/bin"_s}) {
            QVERIFY(QDir().mkpath(window.path(bin)));
            QVERIFY(writeFile(window.path(bin) + u"/version.txt"_s, "WSO2", kPublicFileMode));
        }
        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        window.driver.click(u"homesTargetRadio"_s);
        QTRY_VERIFY_WITH_TIMEOUT(
            window.driver.wizard().findChild<QWidget *>(u"chooseNodeFolderButton0"_s),
            kBackgroundWorkTimeoutMs);
        window.driver.dialogs().path = window.path(chosen);
        window.driver.click(u"chooseNodeFolderButton0"_s);
        QCOMPARE(window.driver.session().plan().nodes.first().localFolder, window.path(used));
    }

    void missing_folders_are_unpacked_below_the_chosen_parent()
    {
        LocalClusterFixture window;
        window.driver.session().update({}, [](ClusterPlan &plan) {
            for (NodePlan &node : plan.nodes)
                node.home = u"/opt/on-the-host"_s;
        });
        QVERIFY(QDir(window.path(u"homes/indexer1"_s)).removeRecursively());
        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        window.driver.click(u"homesTargetRadio"_s);
        QTRY_COMPARE_WITH_TIMEOUT(window.driver.reason(), u"Choose the folders"_s,
                                  kBackgroundWorkTimeoutMs);
        window.driver.saveScreenshot(u"folders-none"_s);
        window.driver.dialogs().path = window.path(u"homes"_s);
        window.driver.click(u"chooseParentFolderButton"_s);
        QTRY_VERIFY(!window.driver.session().plan().nodes.first().localFolder.isEmpty());
        window.driver.dialogs().path = window.path(u"empty"_s);
        QVERIFY(QDir().mkpath(window.driver.dialogs().path));
        window.driver.click(u"chooseNodeFolderButton2"_s);
        QTRY_VERIFY_WITH_TIMEOUT(window.driver.isNextEnabled(), kBackgroundWorkTimeoutMs);
        window.driver.saveScreenshot(u"folders-chosen"_s);
        window.startDeployment();
        QVERIFY(window.driver.detail().contains(u"A backup is kept in each folder"_s));
        window.driver.saveScreenshot(u"folders-done"_s);
        for (const QString &folder : {u"homes/receiver1"_s, u"homes/indexer1"_s, u"empty"_s})
            QVERIFY(readFile(window.path(folder) + kAxis2File)
                        .value()
                        .contains(window.plan.cluster.domain.toUtf8()));
        QCOMPARE(window.driver.session().plan().nodes.last().home, u"/opt/on-the-host"_s);
        window.collectReviewedFiles();
        QVERIFY(window.reviewedFiles.isEmpty());
    }
};

const test::Registration<TestReviewedFiles, QApplication> registration;

} // namespace das::tst_reviewedfiles

#include "tst_reviewedfiles.moc"
