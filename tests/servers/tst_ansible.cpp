#include "bundle/ansiblevars.h"
#include "change/computechanges.h"
#include "pack/unpack.h"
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
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_ansible {

namespace {

// The passwords contain characters that are special in XML, Jinja or YAML, or not in ISO-8859-1.
const QString kMySqlPassword = u"mysql-&<\"{{ ö€ ]]>'-secret"_s;
const QString kSvnPassword = u"svn-$x €{% \\ &amp;-secret"_s;

struct PlaybookRun {
    int exitCode = -1;
    QByteArray output;
    QMap<QString, int> changedTaskCountByHost;

    /// Returns the output from the first failure on. QTest shows only a thousand bytes of a
    /// message.
    QByteArray failure() const
    {
        return output.mid(std::max<qsizetype>(output.indexOf("fatal:"), 0));
    }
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
                             readFile(path(u"out/group_vars/all/settings.yml"_s))
                                     .value()
                                     .replace("das_check_hosts: true", "das_check_hosts: false") +
                                 "ansible_ssh_common_args: -o StrictHostKeyChecking=accept-new -o "
                                 "UserKnownHostsFile=" +
                                 path(u"known"_s).toUtf8() +
                                 "\nansible_remote_tmp: " + path(u"remote"_s).toUtf8() + '\n');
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

    void writeHostVariables(const QString &host, const test::SshServer &server) const
    {
        m_cluster.createFile(
            u"out/host_vars/"_s + host + u"/settings.yml"_s,
            "ansible_host: 127.0.0.1\nansible_port: " + QByteArray::number(server.port()) +
                "\nansible_python_interpreter: /usr/bin/python3\n");
    }

    PlaybookRun runPlaybook(const QStringList &options = {}) const
    {
        return runAnsibleProgram(u"ansible-playbook"_s, QStringList(u"site.yml"_s) + options);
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
        m_cluster.start(
            {u"receiver1"_s, u"receiver2"_s, u"analyzer1"_s, u"dashboard"_s, u"indexer1"_s});
        const test::CliRun exportRun = test::runCliCommand(
            {u"ansible"_s, path(u"cluster.dasplan"_s), u"--out"_s, path(u"out"_s)});
        QVERIFY2(exportRun.exitCode == 0, exportRun.err.constData());
        writeSettingsAndVault();
    }

    void playbook_starts_a_cluster_but_never_changes_a_running_one()
    {
        DAS_RUN_STEP(playbooks_pass_ansible_lint());
        DAS_RUN_STEP(check_mode_changes_nothing());
        DAS_RUN_STEP(hand_edited_file_on_one_host_leaves_every_host_unchanged());
        DAS_RUN_STEP(first_run_configures_and_starts_every_node());
        DAS_RUN_STEP(second_run_changes_nothing());
        DAS_RUN_STEP(files_of_a_running_server_are_not_changed());
        DAS_RUN_STEP(lock_of_a_deployment_is_respected());
        DAS_RUN_STEP(das_setup_undoes_the_playbook());
        DAS_RUN_STEP(unpacked_pack_fills_a_missing_folder_unless_it_was_started());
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

    void check_mode_changes_nothing()
    {
        const PlaybookRun checkRun = runPlaybook({u"--check"_s, u"--limit=analyzer1"_s, u"-vvv"_s});
        QVERIFY2(checkRun.exitCode == 0, checkRun.failure().constData());
        QCOMPARE(checkRun.changedTaskCountByHost.value(u"analyzer1"_s), 1);
        QVERIFY(showsNoPassword(checkRun.output));
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
    }

    void hand_edited_file_on_one_host_leaves_every_host_unchanged()
    {
        const QString editedFile = m_plan.nodes[1].home + u"/repository/conf/carbon.xml"_s;
        const QByteArray originalContent = readFile(editedFile).value();
        QVERIFY_OK(writeFile(editedFile, originalContent + "\n", kPublicFileMode));
        m_cluster.chownToServerUser(editedFile);
        const PlaybookRun refusedRun = runPlaybook({u"--limit=receiver1,receiver2"_s});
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

    void first_run_configures_and_starts_every_node()
    {
        const PlaybookRun firstRun = runPlaybook();
        QVERIFY2(firstRun.exitCode == 0, firstRun.failure().constData());
        QVERIFY(showsNoPassword(firstRun.output));
        QCOMPARE(firstRun.changedTaskCountByHost.size(), m_plan.nodes.size());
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
        const PlaybookRun secondRun = runPlaybook();
        QVERIFY2(secondRun.exitCode == 0, secondRun.output.constData());
        QCOMPARE(secondRun.changedTaskCountByHost.size(), m_plan.nodes.size());
        for (const auto &[host, changedTaskCount] :
             secondRun.changedTaskCountByHost.asKeyValueRange())
            QVERIFY2(changedTaskCount == 0, secondRun.output.constData());
    }

    void files_of_a_running_server_are_not_changed()
    {
        const QString file =
            m_plan.nodes[1].home + u"/repository/conf/datasources/master-datasources.xml"_s;
        const QByteArray contentBefore = readFile(file).value();
        const QStringList startsAndStops = m_cluster.java.startStopHistory();
        const PlaybookRun refusedRun =
            runPlaybook({u"--limit=receiver2"_s, u"-e"_s, u"vault_mysql_password=another"_s});
        QVERIFY2(refusedRun.exitCode != 0 && refusedRun.output.contains("das-setup deploy"),
                 refusedRun.failure().constData());
        QCOMPARE(readFile(file).value(), contentBefore);
        QCOMPARE(m_cluster.java.startStopHistory(), startsAndStops);
    }

    void lock_of_a_deployment_is_respected()
    {
        const QString lockFolder = m_plan.nodes[1].home + u"/das-setup-backup/deployment-lock"_s;
        QVERIFY(QDir().mkpath(lockFolder));
        QVERIFY_OK(writeFile(lockFolder + u"/other"_s, "ann@laptop\n", kPublicFileMode));
        m_cluster.chownToServerUser(lockFolder);
        const PlaybookRun refusedRun = runPlaybook({u"--limit=receiver2"_s});
        QVERIFY2(refusedRun.exitCode != 0 &&
                     refusedRun.output.contains("has not finished (ann@laptop)"),
                 refusedRun.failure().constData());
        QVERIFY(QDir(lockFolder).removeRecursively());
    }

    void das_setup_undoes_the_playbook()
    {
        m_cluster.useSshConfiguration();
        const test::CliRun undoRun =
            test::runCliCommand({u"undo"_s, path(u"cluster.dasplan"_s), u"--yes"_s,
                                 u"--no-databases"_s, u"--accept"_s, u"remove-cluster"_s});
        QVERIFY2(undoRun.exitCode == 0, (undoRun.out + undoRun.err).constData());
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
    }

    void unpacked_pack_fills_a_missing_folder_unless_it_was_started()
    {
        const QString pack = path(u"unpacked"_s);
        const QString home = m_plan.nodes.first().home;
        QVERIFY_OK(unpackPack(path(m_plan.source), pack));
        QVERIFY(QDir(home).removeRecursively());
        const QStringList options{u"--limit=receiver1"_s, u"-e"_s, u"das_pack_zip="_s + pack};
        m_cluster.createFile(u"unpacked/wso2carbon.pid"_s, "1");
        const PlaybookRun refusedRun = runPlaybook(options);
        QVERIFY2(refusedRun.output.contains("was started or deployed"),
                 refusedRun.failure().constData());
        QVERIFY(!QFileInfo::exists(home));

        QVERIFY(QFile::remove(pack + u"/wso2carbon.pid"_s));
        const PlaybookRun run = runPlaybook(options);
        QVERIFY2(run.exitCode == 0, run.failure().constData());
        QVERIFY(
            readFile(home + u"/repository/conf/carbon.xml"_s)->contains("receiver1.example.com"));
        QCOMPARE(QDir(path(u"out/bundles"_s)).entryList({u"*.tar"_s}), QStringList());
    }
};

const test::Registration<TestAnsible> registration;

} // namespace das::tst_ansible

#include "tst_ansible.moc"
