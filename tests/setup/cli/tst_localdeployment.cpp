#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/foldercopy.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/standinserver.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_localdeployment {

using test::CliRun;
using test::runCliCommand;

const QString kAcceptRemoval = u"--accept=remove-cluster"_s;

class TestLocalDeployment : public QObject {
    Q_OBJECT

    /// Returns the installed files without the permissions of the group and of others. A file that
    /// has had a password stays private.
    test::FolderSnapshot installedContents() const
    {
        test::FolderSnapshot files = test::withoutScriptCopies(
            test::withoutModificationTimes(test::snapshotTree(installationsFolder())));
        for (test::TreeEntry &file : files)
            file.mode &= ~077U;
        return files;
    }

private slots:
    void initTestCase()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        // DAS Setup's own records are kept beside the nodes, so that both are restored together.
        qputenv("XDG_DATA_HOME", path(u"data"_s).toUtf8());
        m_plan = m_originalPlan =
            test::samplePlanWithHomes(m_folder.path(), {u"receiver1"_s, u"dashboard"_s});
        m_originalFolders.emplace(m_folder.path());
        QCOMPARE(runDeploy().exitCode, int(ExitDone));
        m_deployedFolders.emplace(m_folder.path());
    }

    void init()
    {
        m_plan = m_originalPlan;
        m_originalFolders->restore();
        m_filesAtTestStart = test::snapshotTree(installationsFolder());
    }

    void diff_reports_no_changes_after_a_deployment()
    {
        const CliRun run = runDeploy();
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(run.out.count("configured   "), m_plan.nodes.size());
        QVERIFY(run.out.contains(home(u"receiver1"_s).toUtf8() + "/repository/conf/carbon.xml\n"));
        QCOMPARE(runCliCommand({u"diff"_s, planFile()}).exitCode, int(ExitDone));
    }

    void local_deploy_uses_the_local_folder_of_each_node()
    {
        for (NodePlan &node : m_plan.nodes)
            node.localFolder = std::exchange(node.home, u"/opt/on-the-host/"_s + node.id);
        QVERIFY(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        QCOMPARE(runCliCommand({u"deploy"_s, planFile(), u"--local"_s}).exitCode, int(ExitDone));
        QVERIFY(test::snapshotTree(installationsFolder()) != m_filesAtTestStart);
        QCOMPARE(runCliCommand({u"diff"_s, planFile()}).exitCode, int(ExitDone));
        QCOMPARE(runCliCommand({u"undo"_s, planFile(), u"--local"_s, kAcceptRemoval}).exitCode,
                 int(ExitDone));
        QCOMPARE(runCliCommand({u"diff"_s, planFile()}).exitCode, int(ExitIssuesFound));
    }

    void server_that_has_run_keeps_its_local_registry_and_gets_a_warning()
    {
        const QString logs = home(u"dashboard"_s) + u"/repository/logs"_s;
        QVERIFY(QDir().mkpath(logs));
        QVERIFY_OK(writeFile(logs + u"/wso2carbon.log"_s, "started", kPublicFileMode));
        const CliRun run = runDeploy({u"--accept=data-left-behind"_s});
        QVERIFY2(run.exitCode == ExitDone && run.err.count("pack.local-registry") == 1 &&
                     run.err.contains("dashboard has run before"),
                 run.err.constData());
        QCOMPARE(readFile(home(u"dashboard"_s) + u"/repository/conf/registry.xml"_s)
                     .value()
                     .count("overwrite=\"virtual\""),
                 2);
        QVERIFY(!runDeploy().err.contains("pack.local-registry"));
    }

    void second_deployment_changes_nothing()
    {
        m_deployedFolders->restore();
        const test::FolderSnapshot filesAfterFirstDeployment =
            test::snapshotTree(installationsFolder());
        const CliRun secondRun = runDeploy();
        QCOMPARE(secondRun.exitCode, int(ExitDone));
        QCOMPARE(secondRun.out.count("is up to date"), m_plan.nodes.size());
        QCOMPARE(test::firstDifference(test::snapshotTree(installationsFolder()),
                                       filesAfterFirstDeployment),
                 QString());
        QCOMPARE(backupFolders(u"receiver1"_s).size(), 1);
    }

    void only_a_node_whose_files_change_is_told_to_restart()
    {
        m_deployedFolders->restore();
        m_plan.name = u"Renamed"_s;
        QVERIFY(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        const CliRun renaming = runDeploy();
        QVERIFY2(renaming.exitCode == ExitDone && !renaming.out.contains("What to do"),
                 renaming.out.constData());
        m_plan.nodes.last().heapSize = u"3g"_s;
        QVERIFY(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        const QByteArray output = runDeploy().out;
        const QByteArray steps = output.mid(output.indexOf("What to do"));
        QVERIFY2(steps.contains(m_plan.nodes.last().home.toUtf8()) &&
                     !steps.contains(m_plan.nodes.first().home.toUtf8()),
                 output.constData());
    }

    void node_option_leaves_the_other_nodes_unchanged()
    {
        QCOMPARE(runCliCommand({u"deploy"_s, u"--local"_s, planFile(), u"--node"_s, u"dashboard"_s})
                     .exitCode,
                 int(ExitDone));
        QVERIFY(test::snapshotTree(home(u"dashboard"_s)) != initialFilesOfNode(u"dashboard"_s));
        QCOMPARE(test::firstDifference(test::snapshotTree(home(u"receiver1"_s)),
                                       initialFilesOfNode(u"receiver1"_s)),
                 QString());
    }

    void undo_reverts_only_the_nodes_that_the_last_deployment_changed()
    {
        m_deployedFolders->restore();
        const test::FolderSnapshot receiverFiles = test::snapshotTree(home(u"receiver1"_s));
        const test::FolderSnapshot dashboardFiles =
            test::withoutScriptCopies(test::snapshotTree(home(u"dashboard"_s)));
        m_plan.nodes.last().hostName = u"renamed.example.com"_s;
        QVERIFY(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        QCOMPARE(runDeploy().exitCode, int(ExitDone));
        QVERIFY(test::withoutScriptCopies(test::snapshotTree(home(u"dashboard"_s))) !=
                dashboardFiles);
        QCOMPARE(runCliCommand({u"undo"_s, planFile(), u"--local"_s}).exitCode, int(ExitDone));
        QCOMPARE(test::firstDifference(
                     test::withoutScriptCopies(test::snapshotTree(home(u"dashboard"_s))),
                     dashboardFiles),
                 QString());
        QCOMPARE(test::firstDifference(test::snapshotTree(home(u"receiver1"_s)), receiverFiles),
                 QString());
    }

    void no_node_is_changed_if_one_installation_folder_is_missing()
    {
        QVERIFY(QDir(home(u"dashboard"_s)).removeRecursively());
        const CliRun run = runDeploy();
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains("wso2das-3.0.0.zip: does not exist"), run.err.constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(home(u"receiver1"_s)),
                                       initialFilesOfNode(u"receiver1"_s)),
                 QString());
    }

    void two_nodes_with_the_same_installation_folder_are_refused()
    {
        m_plan.nodes[1].home = m_plan.nodes[0].home;
        QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        const CliRun run = runDeploy();
        QVERIFY(run.exitCode == ExitUsage || run.exitCode == ExitFailure);
        QCOMPARE(
            test::firstDifference(test::snapshotTree(installationsFolder()), m_filesAtTestStart),
            QString());
    }

    void restore_recovers_file_contents_permissions_and_timestamps()
    {
        m_deployedFolders->restore();
        const CliRun run = runRestore({});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QVERIFY(run.out.contains(home(u"receiver1"_s).toUtf8() + "/repository/conf/carbon.xml\n"));
        QCOMPARE(
            test::firstDifference(test::snapshotTree(installationsFolder()), m_filesAtTestStart),
            QString());
        const CliRun secondRun = runRestore({});
        QCOMPARE(secondRun.exitCode, int(ExitDone));
        QVERIFY(secondRun.out.contains("Nothing to restore"));
    }

    void restore_refuses_edited_files_unless_forced()
    {
        m_deployedFolders->restore();
        const QString carbonXmlPath = home(u"receiver1"_s) + u"/repository/conf/carbon.xml"_s;
        const QByteArray editedContent = readFile(carbonXmlPath).value() + "<!-- by hand -->\n";
        QVERIFY_OK(writeFile(carbonXmlPath, editedContent, kPublicFileMode));
        const test::FolderSnapshot snapshotBefore = test::snapshotTree(installationsFolder());

        const CliRun refusedRun = runRestore({});
        QCOMPARE(refusedRun.exitCode, int(ExitIssuesFound));
        QVERIFY2(refusedRun.out.contains("-<!-- by hand -->"), refusedRun.out.constData());
        QVERIFY(!refusedRun.out.contains("secret"));
        QVERIFY2(refusedRun.err.contains("use --force"), refusedRun.err.constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(installationsFolder()), snapshotBefore),
                 QString());

        QCOMPARE(runRestore({u"--force"_s}).exitCode, int(ExitDone));
        QCOMPARE(
            test::firstDifference(test::snapshotTree(installationsFolder()), m_filesAtTestStart),
            QString());
        const QString editedFileBackupPath = backupFolders(u"receiver1"_s, u"undone-*"_s).value(0) +
                                             u"/repository/conf/carbon.xml"_s;
        QCOMPARE(readFile(editedFileBackupPath).value_or(QByteArray()), editedContent);
    }

    void applying_a_changed_plan_gives_the_same_files_as_a_first_deployment()
    {
        const QByteArray firstPlanJson = readFile(planFile()).value();
        m_plan.deploymentSync.kind = DeploymentSyncKind::None;
        m_plan.cluster.domain = u"another.domain"_s;
        const QByteArray secondPlanJson = planToJson(m_plan);
        const auto deployAndSnapshot = [this](const QByteArray &plan) {
            if (!writeFile(planFile(), plan, kPublicFileMode) || runDeploy().exitCode != ExitDone)
                return test::FolderSnapshot();
            return installedContents();
        };
        const test::FolderSnapshot secondPlanSnapshot = deployAndSnapshot(secondPlanJson);
        QCOMPARE(runRestore({}).exitCode, int(ExitDone));
        QVERIFY(!secondPlanSnapshot.isEmpty());
        const test::FolderSnapshot firstPlanSnapshot = deployAndSnapshot(firstPlanJson);
        QVERIFY(!test::firstDifference(firstPlanSnapshot, secondPlanSnapshot).isEmpty());
        QCOMPARE(test::firstDifference(deployAndSnapshot(secondPlanJson), secondPlanSnapshot),
                 QString());
        QCOMPARE(runCliCommand({u"diff"_s, planFile()}).exitCode, int(ExitDone));
        // Each restore undoes one deployment, and the last one restores the original files.
        QCOMPARE(runRestore({}).exitCode, int(ExitDone));
        QCOMPARE(test::firstDifference(installedContents(), firstPlanSnapshot), QString());
        QCOMPARE(runRestore({}).exitCode, int(ExitDone));
        QCOMPARE(
            test::firstDifference(test::snapshotTree(installationsFolder()), m_filesAtTestStart),
            QString());
    }

    void manual_edit_survives_later_deployments()
    {
        const QString file = home(u"receiver1"_s) + u"/repository/conf/axis2/axis2.xml"_s;
        m_deployedFolders->restore();
        QVERIFY_OK(writeFile(file, readFile(file).value() + "<!-- by hand -->", kPublicFileMode));
        for (const QString &domain : {u"second.domain"_s, u"third.domain"_s}) {
            m_plan.cluster.domain = domain;
            QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
            QCOMPARE(runDeploy().exitCode, int(ExitDone));
            QVERIFY(readFile(file).value().contains(domain.toUtf8()));
            QVERIFY(readFile(file).value().endsWith("<!-- by hand -->"));
        }
    }

    void edited_value_is_overwritten_only_after_a_confirmation_data()
    {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("replacement");
        QTest::addColumn<QString>("shownSetting");
        QTest::newRow("changed") << u"<username>"_s << u"<username>x"_s << u"<username>"_s;
        QTest::newRow("removed") << u" *<maxAge>.*\n"_s << QString() << u"<maxAge>"_s;
    }
    void edited_value_is_overwritten_only_after_a_confirmation()
    {
        QFETCH(const QString, pattern);
        QFETCH(const QString, replacement);
        QFETCH(const QString, shownSetting);
        const QString file =
            home(u"receiver1"_s) + u"/repository/conf/datasources/master-datasources.xml"_s;
        m_deployedFolders->restore();
        const QByteArray edited = QString::fromUtf8(readFile(file).value())
                                      .replace(QRegularExpression(pattern), replacement)
                                      .toUtf8();
        QVERIFY_OK(writeFile(file, edited, kPrivateFileMode));
        const CliRun refusedRun = runDeploy();
        QVERIFY2(refusedRun.exitCode == ExitUsage &&
                     refusedRun.err.contains("overwrites values that were edited on receiver1") &&
                     refusedRun.err.contains(shownSetting.toUtf8()) &&
                     !refusedRun.err.contains("db-secret"),
                 refusedRun.err.constData());
        QCOMPARE(readFile(file).value(), edited);
        QCOMPARE(runCliCommand({u"deploy"_s, planFile(), u"--local"_s, u"--yes"_s}).exitCode,
                 int(ExitDone));
        QVERIFY(readFile(file).value() != edited);
    }

    void changes_are_computed_from_each_nodes_own_files()
    {
        const QString axis2XmlPath = u"/repository/conf/axis2/axis2.xml"_s;
        const QString editedFile = home(u"dashboard"_s) + axis2XmlPath;
        QVERIFY_OK(writeFile(editedFile, readFile(editedFile).value() + "<!-- by hand -->",
                             kPublicFileMode));
        // Give receiver1 an additional datasource file. Its other files stay unchanged.
        const QString datasourcesFolder = home(u"receiver1"_s) + u"/repository/conf/datasources/"_s;
        QVERIFY(QFile::copy(datasourcesFolder + u"master-datasources.xml"_s,
                            datasourcesFolder + u"old-datasources.xml"_s));
        const CliRun run = runDeploy();
        QCOMPARE(run.exitCode, int(ExitDone));
        QCOMPARE(run.err.count("old-datasources.xml"), 1);
        for (const NodePlan &node : std::as_const(m_plan.nodes))
            QCOMPARE(readFile(node.home + axis2XmlPath).value().contains("by hand"),
                     node.id == u"dashboard"_s);
    }

    void undo_removes_a_product_whose_unpacking_was_killed()
    {
        const QString folder = home(u"dashboard"_s);
        QVERIFY(QDir(folder + u"/bin"_s).removeRecursively());
        QVERIFY(QDir().mkpath(folder + u"/das-setup-state/pack.ready/bin"_s));
        QVERIFY_OK(writeFile(folder + u"/das-setup-state/unpacked"_s,
                             "incomplete\n" + folder.toUtf8() + '\n', kPrivateFileMode));
        QVERIFY(QDir(home(u"receiver1"_s)).removeRecursively()); // A missing folder is no obstacle.
        const CliRun run = runCliCommand({u"undo"_s, planFile(), u"--local"_s});
        QVERIFY2(run.exitCode == ExitDone, (run.out + run.err).constData());
        QVERIFY(!QFileInfo::exists(folder));
    }

    void undo_refuses_options_that_it_would_ignore()
    {
        QCOMPARE(runRestore({u"--json"_s}).exitCode, int(ExitUsage));
        QCOMPARE(runRestore({u"--list"_s, u"--force"_s}).exitCode, int(ExitUsage));
        QCOMPARE(runRestore({u"--remove-restored"_s, u"--force"_s}).exitCode, int(ExitUsage));
    }

    void undo_rejects_a_file_among_its_folders()
    {
        QCOMPARE(runCliCommand({u"undo"_s, home(u"receiver1"_s), planFile()}).exitCode,
                 int(ExitUsage));
    }

    void no_node_is_restored_if_one_backup_is_damaged()
    {
        m_deployedFolders->restore();
        const test::FolderSnapshot snapshotBefore = test::snapshotTree(installationsFolder());
        const QString backupCopy =
            backupFolders(u"dashboard"_s).first() + u"/repository/conf/carbon.xml"_s;
        QVERIFY_OK(writeFile(backupCopy, {}, kPublicFileMode));
        const CliRun run = runRestore({});
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QVERIFY2(run.out.contains(backupCopy.toUtf8() + " is damaged"), run.out.constData());
        QCOMPARE(test::firstDifference(
                     test::withoutModificationTimes(test::snapshotTree(installationsFolder())),
                     test::withoutModificationTimes(snapshotBefore)),
                 QString());
        QCOMPARE(runCliCommand({u"undo"_s, home(u"receiver1"_s), kAcceptRemoval}).exitCode,
                 int(ExitDone));
    }

    void restore_list_option_prints_each_backup()
    {
        m_deployedFolders->restore();
        QCOMPARE(runRestore({}).exitCode, int(ExitDone));
        QCOMPARE(runDeploy().exitCode, int(ExitDone));
        const CliRun run =
            runCliCommand({u"undo"_s, home(u"receiver1"_s), u"--list"_s, u"--json"_s});
        QCOMPARE(run.exitCode, int(ExitDone));
        const QJsonArray backups = QJsonDocument::fromJson(run.out).array();
        QCOMPARE(backups.size(), 1);
        QCOMPARE(backups[0][u"backup"_s].toString(), backupFolders(u"receiver1"_s).first());
        QVERIFY(backups[0][u"files"_s].toArray().contains(u"repository/conf/carbon.xml"_s));
    }

    void backups_keep_restrictive_file_permissions()
    {
        const QString datasources =
            home(u"receiver1"_s) + u"/repository/conf/datasources/master-datasources.xml"_s;
        QVERIFY(QFile::setPermissions(datasources, kPrivateFileMode));
        QCOMPARE(runDeploy().exitCode, int(ExitDone));
        struct stat status{};
        const std::string name =
            QFile::encodeName(home(u"receiver1"_s) + u"/das-setup-backup"_s).toStdString();
        QCOMPARE(::stat(name.c_str(), &status), 0);
        QCOMPARE(status.st_mode & 0777U, 0700U);
        for (const QString &folder : {backupFolders(u"receiver1"_s).first(),
                                      QString(home(u"receiver1"_s) + u"/das-setup/originals"_s)}) {
            const QFileInfo backupCopy(folder +
                                       u"/repository/conf/datasources/master-datasources.xml"_s);
            QVERIFY(backupCopy.exists());
            QCOMPARE(backupCopy.permission(QFile::ReadGroup | QFile::ReadOther), false);
        }
    }

    void owner_and_group_are_preserved()
    {
        if (::geteuid() != 0)
            QSKIP("only root can give files away");
        const QString carbonXmlPath = home(u"receiver1"_s) + u"/repository/conf/carbon.xml"_s;
        const std::string name = QFile::encodeName(carbonXmlPath).toStdString();
        QCOMPARE(::chown(name.c_str(), 1234, 1235), 0);
        QCOMPARE(::chmod(name.c_str(), 0640), 0);
        QCOMPARE(runDeploy().exitCode, int(ExitDone));
        struct stat status{};
        QCOMPARE(::stat(name.c_str(), &status), 0);
        QCOMPARE(status.st_uid, 1234U);
        QCOMPARE(status.st_gid, 1235U);
    }

    void edits_that_an_undo_has_kept_are_removed_on_request()
    {
        m_deployedFolders->restore();
        const QString file = home(u"receiver1"_s) + u"/repository/conf/carbon.xml"_s;
        QVERIFY_OK(writeFile(file, readFile(file).value() + "<!-- by hand -->", kPublicFileMode));
        QCOMPARE(runRestore({u"--force"_s}).exitCode, int(ExitDone));
        QCOMPARE(runDeploy().exitCode, int(ExitDone));
        QCOMPARE(backupFolders(u"receiver1"_s, u"undone-*"_s).size(), 1);
        QCOMPARE(runRestore({u"--remove-restored"_s}).exitCode, int(ExitDone));
        QCOMPARE(backupFolders(u"receiver1"_s, u"undone-*"_s), QStringList());
        QCOMPARE(backupFolders(u"receiver1"_s).size(), 1);
    }

    void password_files_get_mode_0600_and_restore_reverts_it()
    {
        const auto fileMode = [this](const QString &path) {
            struct stat status{};
            const QString file = home(u"receiver1"_s) + u"/repository/conf/"_s + path;
            return ::stat(qPrintable(file), &status) == 0 ? status.st_mode & 07777U : 0;
        };
        const QString readOnlyFile = u"datasources/metrics-datasources.xml"_s;
        QVERIFY(QFile::setPermissions(home(u"receiver1"_s) + u"/repository/conf/"_s + readOnlyFile,
                                      QFile::ReadOwner));
        // Add a secret by hand to registry.xml, in a setting that the plan does not manage.
        const QString registry = home(u"receiver1"_s) + u"/repository/conf/registry.xml"_s;
        const QByteArray text = readFile(registry).value();
        QVERIFY_OK(writeFile(registry,
                             QByteArray(text).insert(text.lastIndexOf("</"),
                                                     "<parameter name=\"secretKey\">x</parameter>"),
                             kPublicFileMode));
        QCOMPARE(runDeploy().exitCode, int(ExitDone));
        QCOMPARE(fileMode(u"datasources/master-datasources.xml"_s), 0600U);
        QCOMPARE(fileMode(u"carbon.xml"_s), 0600U);
        QCOMPARE(fileMode(readOnlyFile), 0400U);
        QCOMPARE(fileMode(u"registry.xml"_s), 0600U);
        QCOMPARE(fileMode(u"axis2/axis2.xml"_s), 0644U);
        QCOMPARE(runCliCommand({u"undo"_s, home(u"receiver1"_s), kAcceptRemoval}).exitCode,
                 int(ExitDone));
        QCOMPARE(fileMode(u"datasources/master-datasources.xml"_s), 0644U);
        QCOMPARE(fileMode(readOnlyFile), 0400U);
    }

    void installation_folder_locked_by_another_process_is_refused()
    {
        // The name of the lock has the number and the start time of its process.
        const QByteArray state = readFile(u"/proc/self/stat"_s).value();
        const QString lock =
            u"%1/.das-setup-lock.%2:%3"_s.arg(home(u"dashboard"_s))
                .arg(::getpid())
                .arg(QString::fromLatin1(state).section(u") "_s, -1).section(u' ', 19, 19));
        QVERIFY_OK(writeFile(lock, {}, kPublicFileMode));
        m_filesAtTestStart = test::snapshotTree(installationsFolder());
        const CliRun run = runDeploy();
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        QVERIFY2(run.out.contains("is working in"), run.out.constData());
        QCOMPARE(
            test::firstDifference(test::snapshotTree(installationsFolder()), m_filesAtTestStart),
            QString());
    }

    void lock_of_another_deployment_is_respected()
    {
        const QString lock = home(u"dashboard"_s) + u"/das-setup-state/deployment-lock"_s;
        QVERIFY(QDir().mkpath(lock));
        QVERIFY_OK(writeFile(lock + u"/other"_s, "ann@laptop\n", kPublicFileMode));
        QStringList arguments{u"deploy"_s, u"--local"_s, planFile(), u"--yes"_s};
        const CliRun refusedRun = runCliCommand(arguments);
        QVERIFY2(refusedRun.exitCode == ExitUsage && refusedRun.err.contains("ann@laptop"),
                 refusedRun.err.constData());
        QCOMPARE(
            test::firstDifference(test::snapshotTree(installationsFolder()), m_filesAtTestStart),
            QString());
        QCOMPARE(runCliCommand(arguments << u"--take-over"_s).exitCode, int(ExitDone));
        QVERIFY(!QFileInfo::exists(lock));
    }

    void dry_run_lists_the_files_and_changes_nothing()
    {
        const CliRun run = runCliCommand({u"deploy"_s, u"--local"_s, planFile(), u"--dry-run"_s});
        QVERIFY2(run.exitCode == ExitDone && run.out.contains(home(u"receiver1"_s).toUtf8() +
                                                              "/repository/conf/carbon.xml\n"),
                 (run.out + run.err).constData());
        QCOMPARE(
            test::firstDifference(test::snapshotTree(installationsFolder()), m_filesAtTestStart),
            QString());
        QCOMPARE(QDir(home(u"receiver1"_s)).entryList({u"das-setup*"_s}), QStringList());
    }

    void written_folder_is_managed_by_its_own_script_after_it_was_moved()
    {
        m_plan.spark.symbolicLink = path(u"link"_s);
        QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        QCOMPARE(runCliCommand({u"deploy"_s, u"--local"_s, planFile(), u"--node"_s, u"receiver1"_s})
                     .exitCode,
                 int(ExitDone));
        QVERIFY(!QFileInfo(path(u"link"_s)).isSymLink());
        QVERIFY(QDir().rename(home(u"receiver1"_s), path(u"on its host"_s)));
        QCOMPARE(QProcess::execute(u"sh"_s, {path(u"on its host/das-setup/node.sh"_s), u"undo"_s,
                                             u"all"_s, u"--accept"_s, u"removal"_s}),
                 0);
        QCOMPARE(test::firstDifference(test::snapshotTree(path(u"on its host"_s)),
                                       initialFilesOfNode(u"receiver1"_s)),
                 QString());
    }

    void changing_a_running_server_requires_the_yes_option()
    {
        const test::StandInServer server(home(u"receiver1"_s));
        m_filesAtTestStart = test::snapshotTree(installationsFolder());
        const CliRun refusedRun = runDeploy({u"--accept=data-left-behind"_s});
        QCOMPARE(refusedRun.exitCode, int(ExitUsage));
        QVERIFY2(refusedRun.err.contains("server is running") && refusedRun.err.contains("--yes"),
                 refusedRun.err.constData());
        QCOMPARE(
            test::firstDifference(test::snapshotTree(installationsFolder()), m_filesAtTestStart),
            QString());
        QCOMPARE(runDeploy({u"--accept=data-left-behind"_s, u"--yes"_s}).exitCode, int(ExitDone));
        // The installation folder is up to date now, so there is nothing to confirm.
        QCOMPARE(runDeploy().exitCode, int(ExitDone));
    }

    void refused_deployment_admits_that_it_has_finished_an_interrupted_one()
    {
        m_deployedFolders->restore();
        QVERIFY(QDir(home(u"receiver1"_s)).mkdir(u"das-setup-work"_s));
        QVERIFY_OK(
            writeFile(home(u"receiver1"_s) + u"/das-setup-work/ready"_s, "- -\n", kPublicFileMode));
        m_plan.cluster.failoverSeconds = 45;
        QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        const test::StandInServer server(home(u"receiver1"_s));
        const CliRun run = runDeploy({u"--accept=data-left-behind"_s});
        const QByteArray output = run.out + run.err;
        QVERIFY2(output.contains("interrupted") &&
                     !output.toLower().contains("nothing was changed"),
                 output.constData());
    }

    void node_script_can_undo_the_deploy_command()
    {
        m_deployedFolders->restore();
        m_plan.source = home(u"dashboard"_s);
        QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        QCOMPARE(runCliCommand({u"bundle"_s, planFile(), u"--out"_s, path(u"out"_s)}).exitCode,
                 int(ExitDone));
        QProcess shell;
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.start(u"sh"_s,
                    {u"-c"_s,
                     u"cd \"$1\" && unzip -q receiver1.zip -d bundle && "
                     "sh bundle/das-setup/node.sh undo all --accept removal --home \"$2\""_s,
                     u"sh"_s, path(u"out"_s), home(u"receiver1"_s)});
        QVERIFY(shell.waitForFinished());
        QVERIFY2(shell.exitCode() == 0, shell.readAll().constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(home(u"receiver1"_s)),
                                       initialFilesOfNode(u"receiver1"_s)),
                 QString());
    }

private:
    QString path(const QString &name) const { return m_folder.filePath(name); }
    QString installationsFolder() const { return path(u"homes"_s); }
    QString home(const QString &node) const { return installationsFolder() + u'/' + node; }
    QString planFile() const { return test::samplePlanPath(m_folder.path()); }
    CliRun runDeploy(const QStringList &options = {}) const
    {
        return runCliCommand(QStringList{u"deploy"_s, u"--local"_s, planFile()} + options);
    }

    CliRun runRestore(const QStringList &options) const
    {
        QStringList arguments{u"undo"_s};
        for (const NodePlan &node : m_plan.nodes)
            arguments.append(node.home);
        if (!options.contains("--list"_L1) && !options.contains("--remove-restored"_L1))
            arguments.append(kAcceptRemoval);
        return runCliCommand(arguments + options);
    }

    QStringList backupFolders(const QString &node, const QString &pattern = u"1*"_s) const
    {
        const QDir folder(home(node) + u"/das-setup-backup"_s);
        QStringList paths;
        for (const QString &name : folder.entryList({pattern}, QDir::Dirs))
            paths.append(folder.filePath(name));
        return paths;
    }

    /// Returns the files that the installation folder of `node` contained at the start of the test.
    test::FolderSnapshot initialFilesOfNode(const QString &node) const
    {
        test::FolderSnapshot tree;
        for (auto entry = m_filesAtTestStart.cbegin(); entry != m_filesAtTestStart.cend();
             ++entry) {
            if (entry.key().startsWith(node + u'/'))
                tree.insert(entry.key().mid(node.size() + 1), *entry);
        }
        return tree;
    }

    QTemporaryDir m_folder;
    std::optional<test::FolderCopy> m_originalFolders;
    std::optional<test::FolderCopy> m_deployedFolders;
    ClusterPlan m_originalPlan;
    ClusterPlan m_plan;
    test::FolderSnapshot m_filesAtTestStart;
};

const test::Registration<TestLocalDeployment> registration;

} // namespace das::tst_localdeployment

#include "tst_localdeployment.moc"
