#include "change/computechanges.h"
#include "export/ansiblevars.h"
#include "plan/planjson.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/sshcluster.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTest>

#include <sched.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_ansible {

namespace {

// The passwords contain characters that are special in XML, Jinja or YAML, or not in ISO-8859-1.
const QString kMySqlPassword = u"mysql-&<\"{{ ö€ ]]>'-secret"_s;
const QString kSvnPassword = u"svn-$x €{% \\ &amp;-secret"_s;

const QString kThreeSelectedHosts = u"receiver1,receiver2,analyzer1"_s;

struct PlaybookRun {
    int exitCode = -1;
    QByteArray output;
    QMap<QString, int> changedTaskCountByHost;
};

} // namespace

/// Deploys the sample cluster with the exported playbooks. Each node has its own SSH server.
class TestAnsible : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    const ClusterPlan &m_plan = m_cluster.plan;

    QString path(const QString &name) const { return m_cluster.path(name); }

    /// Fills in the playbooks' settings files and password vault, as a user would.
    void writeSettingsAndVault()
    {
        m_cluster.createFile(u"out/group_vars/all/settings.yml"_s,
                             m_cluster.settings() +
                                 "ansible_ssh_common_args: -o StrictHostKeyChecking=accept-new "
                                 "-o UserKnownHostsFile=" +
                                 path(u"known"_s).toUtf8() + '\n');
        auto server = m_cluster.servers.begin();
        for (const QString &host : inventoryHostNames(m_plan))
            writeHostVariables(host, *server++);
        const auto toYamlString = [](QString text) {
            return (u'\'' + text.replace(u'\'', u"''"_s) + u"'\n"_s).toUtf8();
        };
        m_cluster.createFile(u"out/group_vars/all/vault.yml"_s,
                             "vault_mysql_password: !unsafe " + toYamlString(kMySqlPassword) +
                                 "vault_svn_password: !unsafe " + toYamlString(kSvnPassword));
        m_cluster.createFile(u"vault-password"_s, "of the vault\n");
        QCOMPARE(
            runAnsibleProgram(u"ansible-vault"_s, {u"encrypt"_s, u"group_vars/all/vault.yml"_s})
                .exitCode,
            0);
    }

    void writeHostVariables(const QString &host, const test::SshServer &server,
                            const QString &shell = u"/bin/sh"_s) const
    {
        m_cluster.createFile(
            u"out/host_vars/"_s + host + u"/settings.yml"_s,
            "ansible_host: 127.0.0.1\nansible_port: " + QByteArray::number(server.port()) +
                "\nansible_python_interpreter: /missing\nansible_shell_executable: " +
                shell.toUtf8() + '\n');
    }

    PlaybookRun runAnsibleProgram(const QString &program, const QStringList &arguments) const
    {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"HOME"_s, path({}));
        environment.insert(u"ANSIBLE_NOCOLOR"_s, u"1"_s);
        environment.insert(u"ANSIBLE_VAULT_PASSWORD_FILE"_s, path(u"vault-password"_s));
        process.setProcessEnvironment(environment);
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.setWorkingDirectory(path(u"out"_s));
        process.start(test::findProgram(program), arguments);
        PlaybookRun result;
        if (process.waitForFinished(280'000))
            result.exitCode = process.exitCode();
        result.output = process.readAll();
        static const QRegularExpression playRecapPattern(u"^(\\S+) +: ok=\\d+ +changed=(\\d+) "_s,
                                                         QRegularExpression::MultilineOption);
        for (const auto &match : playRecapPattern.globalMatch(QString::fromUtf8(result.output)))
            result.changedTaskCountByHost.insert(match.captured(1), match.captured(2).toInt());
        return result;
    }

    /// Returns true if `text` contains none of the test's passwords, whether escaped or not.
    static bool showsNoPassword(const QByteArray &text)
    {
        return !text.contains("mysql-&") && !text.contains("svn-$x") && !text.contains("-secret");
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("ansible-playbook");
        DAS_NEEDS_PROGRAM("sshd");
        if (::geteuid() != 0 && !qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"))
            QSKIP("only root can start the SSH hosts");
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        m_network.writeHostsFile("127.0.0.1 localhost\n");
        // Give the simulated hosts a host name that does not resolve, so that the deployment has to
        // add the name to their hosts files.
        const QByteArrayView name = "own.invalid";
        QVERIFY(::unshare(CLONE_NEWUTS) == 0 && ::sethostname(name.data(), name.size()) == 0);
        m_cluster.start();
        const test::CliRun exportRun = test::runCliCommand(
            {u"ansible"_s, path(u"cluster.dasplan"_s), u"--out"_s, path(u"out"_s)});
        QVERIFY2(exportRun.exitCode == 0, exportRun.err.constData());
        writeSettingsAndVault();
    }

    void playbooks_deploy_change_and_restore_the_cluster()
    {
        DAS_RUN_STEP(playbooks_pass_ansible_lint());
        DAS_RUN_STEP(check_run_shows_the_changes_and_makes_none());
        DAS_RUN_STEP(hand_edited_file_on_one_host_leaves_every_host_unchanged());
        DAS_RUN_STEP(unwritable_host_leaves_every_host_unchanged());
        DAS_RUN_STEP(lost_host_is_reported_and_the_others_are_restored());
        DAS_RUN_STEP(first_run_configures_and_starts_every_node());
        DAS_RUN_STEP(second_run_changes_nothing());
        DAS_RUN_STEP(lock_of_another_deployment_is_respected_until_it_is_taken_over());
        DAS_RUN_STEP(edited_file_blocks_the_rollback_on_every_host());
        DAS_RUN_STEP(rollback_restores_every_byte());
        DAS_RUN_STEP(missing_folder_is_unpacked_and_changed_files_restart_the_servers());
    }

private:
    // The steps of the scenario, in order.

    void playbooks_pass_ansible_lint()
    {
        DAS_NEEDS_PROGRAM("ansible-lint");
        const PlaybookRun lintRun =
            runAnsibleProgram(u"ansible-lint"_s, {u"--offline"_s, u"--nocolor"_s});
        QVERIFY2(lintRun.exitCode == 0, lintRun.output.constData());
    }

    void check_run_shows_the_changes_and_makes_none()
    {
        const PlaybookRun checkRun = runAnsibleProgram(
            u"ansible-playbook"_s, {u"--check"_s, u"--diff"_s, u"--limit"_s,
                                    u"receiver1,analyzer1,dashboard"_s, u"site.yml"_s});
        QVERIFY2(checkRun.exitCode == 0, checkRun.output.constData());
        QVERIFY(checkRun.output.contains("+++ b/receiver1/repository/conf/carbon.xml"));
        QVERIFY(showsNoPassword(checkRun.output));
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
    }

    void hand_edited_file_on_one_host_leaves_every_host_unchanged()
    {
        const QString editedFile = m_plan.nodes[1].home + u"/repository/conf/carbon.xml"_s;
        const QByteArray originalContent = readFile(editedFile).value();
        QVERIFY_OK(writeFile(editedFile, originalContent + "\n", kPublicFileMode));
        m_cluster.chownToServerUser(editedFile);
        const PlaybookRun refusedRun = runAnsibleProgram(
            u"ansible-playbook"_s, {u"--limit"_s, u"receiver1,receiver2"_s, u"site.yml"_s});
        QVERIFY(refusedRun.exitCode != 0);
        QVERIFY2(refusedRun.output.contains("fatal: [receiver2]: FAILED!") &&
                     refusedRun.output.contains("carbon.xml is neither the original file"),
                 refusedRun.output.constData());
        QCOMPARE(test::firstDifference(m_cluster.snapshotHome(m_plan.nodes[0]),
                                       m_cluster.homeSnapshots[m_plan.nodes[0].id]),
                 QString());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
        QVERIFY(QFile::remove(editedFile));
        m_cluster.homeSnapshots.insert(m_plan.nodes[1].id, {});
        QVERIFY_OK(writeFile(editedFile, originalContent, kPublicFileMode));
        m_cluster.chownToServerUser(editedFile);
        m_cluster.homeSnapshots.insert(m_plan.nodes[1].id, m_cluster.snapshotHome(m_plan.nodes[1]));
    }

    void unwritable_host_leaves_every_host_unchanged()
    {
        const QString immutableFile = m_plan.nodes[1].home + u"/repository/conf/carbon.xml"_s;
        QCOMPARE(QProcess::execute(u"chattr"_s, {u"+i"_s, immutableFile}), 0);
        const PlaybookRun refusedRun = runAnsibleProgram(
            u"ansible-playbook"_s, {u"--limit"_s, kThreeSelectedHosts, u"site.yml"_s});
        QCOMPARE(QProcess::execute(u"chattr"_s, {u"-i"_s, immutableFile}), 0);
        QVERIFY(refusedRun.exitCode != 0);
        QVERIFY2(refusedRun.output.contains("Nothing was changed on the others"),
                 refusedRun.output.constData());
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
    }

    /// One host loses its SSH connection after its files are installed, but before Ansible learns
    /// the result. The playbook must report that host and undo the changes on the others.
    void lost_host_is_reported_and_the_others_are_restored()
    {
        const auto failingServer = std::next(m_cluster.servers.begin());
        const QByteArray processId = QByteArray::number(failingServer->processId());
        const QString axis2Path = u"/repository/conf/axis2/axis2.xml"_s;
        m_cluster.createFile(u"shell"_s, "#!/bin/sh\n/bin/sh \"$@\"\nstatus=$?\ncmp -s " +
                                             (m_plan.nodes[1].home + axis2Path + u' ' +
                                              m_plan.nodes[3].home + axis2Path)
                                                 .toUtf8() +
                                             " || { pkill -KILL -P " + processId + "; kill -KILL " +
                                             processId + "; }\nexit $status\n");
        QCOMPARE(::chmod(qPrintable(path(u"shell"_s)), 0755), 0);
        writeHostVariables(u"receiver2"_s, *failingServer, path(u"shell"_s));
        const PlaybookRun interruptedRun = runAnsibleProgram(
            u"ansible-playbook"_s, {u"--limit"_s, kThreeSelectedHosts, u"site.yml"_s});
        QVERIFY(interruptedRun.exitCode != 0);
        QVERIFY2(interruptedRun.output.contains(
                     "receiver2 cannot be reached: its files are all old or all new"),
                 interruptedRun.output.constData());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
        for (const NodePlan &node : m_plan.nodes) {
            if (node.id != u"receiver2"_s)
                QCOMPARE(test::firstDifference(m_cluster.snapshotHome(node),
                                               m_cluster.homeSnapshots[node.id]),
                         QString());
        }
        // The lost host is reachable again, but still holds the deployment lock. The next step
        // therefore has to resume this unfinished deployment.
        QVERIFY(QFileInfo::exists(path(u"out/unfinished-run.json"_s)));
        const auto restartedServer =
            m_cluster.servers.emplace(m_cluster.servers.erase(failingServer));
        QVERIFY2(restartedServer->start(path(u"key.pub"_s)), restartedServer->output().constData());
        writeHostVariables(u"receiver2"_s, *restartedServer);
    }

    void first_run_configures_and_starts_every_node()
    {
        const PlaybookRun firstRun = runAnsibleProgram(u"ansible-playbook"_s, {u"site.yml"_s});
        // QTest shows only the first thousand bytes of a message.
        QVERIFY2(firstRun.exitCode == 0,
                 firstRun.output.mid(firstRun.output.indexOf("fatal:")).constData());
        QVERIFY(showsNoPassword(firstRun.output));
        QCOMPARE(firstRun.changedTaskCountByHost.size(), m_plan.nodes.size());
        QVERIFY(!QFileInfo::exists(path(u"out/unfinished-run.json"_s)));
        const ProductProfile &profile = *profileById(m_plan.product);
        const auto pack = samplePack();
        for (const NodePlan &node : m_plan.nodes) {
            const auto changes = computeChanges(
                profile, m_plan, node,
                {{kDatabasePasswordName, kMySqlPassword}, {kSvnPasswordName, kSvnPassword}}, *pack);
            QVERIFY_OK(changes);
            for (const FileChange &file : changes->files) {
                const QFileInfo info(node.home + u'/' + file.path);
                QCOMPARE(readFile(info.filePath()).value(), file.after);
                QCOMPARE(info.owner().toLatin1(), QByteArray(test::kServerUserName));
                const bool isPrivate = file.path.contains(u"-datasources"_s);
                QVERIFY(!isPrivate || (info.permissions() & QFile::ReadOther) == 0);
            }
            QVERIFY(readFile(path(u"hosts/"_s + node.id))->contains("receiver1.example.com"));
            QVERIFY(
                readFile(path(u"hosts/"_s + node.id))->contains(node.ip.toUtf8() + " own.invalid"));
        }
        QCOMPARE(QFileInfo(m_plan.spark.symbolicLink).symLinkTarget(), m_plan.nodes[2].home);
        const QStringList startedFolders = m_cluster.java.startedServerFolders();
        QCOMPARE(startedFolders.size(), m_plan.nodes.size());
        QCOMPARE(startedFolders.first(), m_plan.nodes.first().home);
        QCOMPARE(startedFolders.last(), m_plan.node(u"dashboard"_s)->home);
    }

    void second_run_changes_nothing()
    {
        const PlaybookRun secondRun = runAnsibleProgram(u"ansible-playbook"_s, {u"site.yml"_s});
        QVERIFY2(secondRun.exitCode == 0, secondRun.output.constData());
        QCOMPARE(secondRun.changedTaskCountByHost.size(), m_plan.nodes.size());
        for (const auto &[host, changedTaskCount] :
             secondRun.changedTaskCountByHost.asKeyValueRange())
            QVERIFY2(changedTaskCount == 0, secondRun.output.constData());
    }

    void lock_of_another_deployment_is_respected_until_it_is_taken_over()
    {
        const QString lockFolder = m_plan.nodes[1].home + u"/das-setup-backup/deployment-lock"_s;
        QVERIFY(QDir().mkpath(lockFolder));
        QVERIFY_OK(writeFile(lockFolder + u"/other"_s, "ann@laptop\n", kPublicFileMode));
        m_cluster.chownToServerUser(lockFolder);
        QStringList arguments{u"--limit"_s, u"receiver2"_s, u"site.yml"_s};
        const PlaybookRun refusedRun = runAnsibleProgram(u"ansible-playbook"_s, arguments);
        QVERIFY2(refusedRun.exitCode != 0 &&
                     refusedRun.output.contains("ann@laptop has not finished"),
                 refusedRun.output.constData());
        arguments += {u"-e"_s, u"das_take_over=true"_s};
        const PlaybookRun lockTakeoverRun = runAnsibleProgram(u"ansible-playbook"_s, arguments);
        QVERIFY2(lockTakeoverRun.exitCode == 0, lockTakeoverRun.output.right(900).constData());
        QVERIFY(!QFileInfo::exists(lockFolder));
    }

    void edited_file_blocks_the_rollback_on_every_host()
    {
        const QString editedFile = m_plan.nodes[1].home + u"/repository/conf/registry.xml"_s;
        const QByteArray deployedFileContent = readFile(editedFile).value();
        QVERIFY_OK(writeFile(editedFile, deployedFileContent + "\n", kPublicFileMode));
        const PlaybookRun refusedRun = runAnsibleProgram(
            u"ansible-playbook"_s, {u"--limit"_s, u"receiver1,receiver2"_s, u"rollback.yml"_s});
        QVERIFY(refusedRun.exitCode != 0);
        QVERIFY2(refusedRun.output.contains("registry.xml was edited since"),
                 refusedRun.output.constData());
        QVERIFY(m_cluster.snapshotHome(m_plan.nodes[0]) !=
                m_cluster.homeSnapshots[m_plan.nodes[0].id]);
        QCOMPARE(m_cluster.java.runningServerCount(), m_plan.nodes.size());
        QVERIFY_OK(writeFile(editedFile, deployedFileContent, kPublicFileMode));
    }

    void rollback_restores_every_byte()
    {
        const PlaybookRun rollbackRun =
            runAnsibleProgram(u"ansible-playbook"_s, {u"rollback.yml"_s});
        QVERIFY2(rollbackRun.exitCode == 0, rollbackRun.output.constData());
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
    }

    void missing_folder_is_unpacked_and_changed_files_restart_the_servers()
    {
        const QString home = m_plan.nodes[1].home;
        QVERIFY(QDir(home).removeRecursively());
        QStringList arguments{u"--limit"_s, u"receiver1,receiver2"_s, u"site.yml"_s, u"-e"_s,
                              u"das_pack_zip="_s + path(m_plan.source)};
        const PlaybookRun firstRun = runAnsibleProgram(u"ansible-playbook"_s, arguments);
        QVERIFY2(firstRun.exitCode == 0,
                 firstRun.output.mid(firstRun.output.indexOf("fatal:")).constData());
        const QByteArray processId = readFile(home + u"/wso2carbon.pid"_s).value();

        arguments += {u"-e"_s, u"vault_mysql_password=another-password"_s};
        const PlaybookRun passwordChangeRun = runAnsibleProgram(u"ansible-playbook"_s, arguments);
        QVERIFY2(
            passwordChangeRun.exitCode == 0,
            passwordChangeRun.output.mid(passwordChangeRun.output.indexOf("fatal:")).constData());
        QVERIFY(readFile(home + u"/wso2carbon.pid"_s).value() != processId);
        QVERIFY(readFile(home + u"/repository/conf/datasources/master-datasources.xml"_s)
                    ->contains("another-password"));
        QCOMPARE(m_cluster.java.runningServerCount(), 2);
    }
};

const test::Registration<TestAnsible> registration;

} // namespace das::tst_ansible

#include "tst_ansible.moc"
