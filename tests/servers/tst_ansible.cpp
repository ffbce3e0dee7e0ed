#include "change/computechanges.h"
#include "export/ansiblevars.h"
#include "plan/planjson.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/sshcluster.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTest>

#include <sched.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das {

namespace {

// The passwords contain characters that are special in XML, Jinja or YAML, or not in ISO-8859-1.
const QString kMySqlPassword = u"mysql-&<\"{{ ö€ ]]>'-secret"_s;
const QString kSvnPassword = u"svn-$x €{% \\ &amp;-secret"_s;

const QString kThreeHosts = u"receiver1,receiver2,analyzer1"_s;

struct PlaybookRun {
    int exitCode = -1;
    QByteArray output;
    QMap<QString, int> changed; ///< The number of changed tasks, by host.
};

} // namespace

/// Deploys the sample cluster with the exported playbooks. Each node has its own SSH server.
class TestAnsible : public QObject {
    Q_OBJECT

    test::SshCluster m_cluster;
    const ClusterPlan &m_plan = m_cluster.plan;

    QString path(const QString &name) const { return m_cluster.path(name); }

    /// Enters the settings and the passwords, as a user would.
    void fillIn()
    {
        m_cluster.createFile(u"out/group_vars/all/settings.yml"_s,
                             m_cluster.settings() +
                                 "ansible_ssh_common_args: -o StrictHostKeyChecking=accept-new "
                                 "-o UserKnownHostsFile=" +
                                 path(u"known"_s).toUtf8() + '\n');
        auto server = m_cluster.servers.begin();
        for (const QString &host : ansibleHosts(m_plan))
            nameHost(host, *server++);
        const auto quoted = [](QString text) {
            return (u'\'' + text.replace(u'\'', u"''"_s) + u"'\n"_s).toUtf8();
        };
        m_cluster.createFile(u"out/group_vars/all/vault.yml"_s,
                             "vault_mysql_password: !unsafe " + quoted(kMySqlPassword) +
                                 "vault_svn_password: !unsafe " + quoted(kSvnPassword));
        m_cluster.createFile(u"vault-password"_s, "of the vault\n");
        QCOMPARE(run(u"ansible-vault"_s, {u"encrypt"_s, u"group_vars/all/vault.yml"_s}).exitCode,
                 0);
    }

    void nameHost(const QString &host, const test::SshServer &server,
                  const QString &shell = u"/bin/sh"_s) const
    {
        m_cluster.createFile(
            u"out/host_vars/"_s + host + u"/settings.yml"_s,
            "ansible_host: 127.0.0.1\nansible_port: " + QByteArray::number(server.port()) +
                "\nansible_python_interpreter: /missing\nansible_shell_executable: " +
                shell.toUtf8() + '\n');
    }

    PlaybookRun run(const QString &program, const QStringList &arguments) const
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
        static const QRegularExpression recap(u"^(\\S+) +: ok=\\d+ +changed=(\\d+) "_s,
                                              QRegularExpression::MultilineOption);
        for (const auto &match : recap.globalMatch(QString::fromUtf8(result.output)))
            result.changed.insert(match.captured(1), match.captured(2).toInt());
        return result;
    }

    /// Returns true if `text` contains no password, whether escaped or not.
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
        // All hosts get a name that does not resolve, so the deployment has to add it.
        const QByteArrayView name = "own.invalid";
        QVERIFY(::unshare(CLONE_NEWUTS) == 0 && ::sethostname(name.data(), name.size()) == 0);
        m_cluster.start();
        const test::CliRun written = test::runCliCommand(
            {u"ansible"_s, path(u"cluster.dasplan"_s), u"--out"_s, path(u"out"_s)});
        QVERIFY2(written.exitCode == 0, written.err.constData());
        fillIn();
    }

    void playbooks_pass_ansible_lint()
    {
        DAS_NEEDS_PROGRAM("ansible-lint");
        const PlaybookRun lint = run(u"ansible-lint"_s, {u"--offline"_s, u"--nocolor"_s});
        QVERIFY2(lint.exitCode == 0, lint.output.constData());
    }

    void check_run_shows_the_changes_and_makes_none()
    {
        const PlaybookRun checked =
            run(u"ansible-playbook"_s, {u"--check"_s, u"--diff"_s, u"--limit"_s,
                                        u"receiver1,analyzer1,dashboard"_s, u"site.yml"_s});
        QVERIFY2(checked.exitCode == 0, checked.output.constData());
        QVERIFY(checked.output.contains("+++ b/receiver1/repository/conf/carbon.xml"));
        QVERIFY(showsNoPassword(checked.output));
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
    }

    void refused_pack_leaves_every_host_unchanged()
    {
        const QString edited = m_plan.nodes[1].home + u"/repository/conf/carbon.xml"_s;
        const QByteArray stock = readFile(edited).value();
        QVERIFY_OK(writeFile(edited, stock + "\n", kPublicFileMode));
        m_cluster.chownToServerUser(edited);
        const PlaybookRun refused =
            run(u"ansible-playbook"_s, {u"--limit"_s, u"receiver1,receiver2"_s, u"site.yml"_s});
        QVERIFY(refused.exitCode != 0);
        QVERIFY2(refused.output.contains("fatal: [receiver2]: FAILED!") &&
                     refused.output.contains("carbon.xml is neither the original file"),
                 refused.output.constData());
        QCOMPARE(test::firstDifference(m_cluster.snapshotHome(m_plan.nodes[0]),
                                       m_cluster.homeSnapshots[m_plan.nodes[0].id]),
                 QString());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
        QVERIFY(QFile::remove(edited));
        m_cluster.homeSnapshots.insert(m_plan.nodes[1].id, {});
        QVERIFY_OK(writeFile(edited, stock, kPublicFileMode));
        m_cluster.chownToServerUser(edited);
        m_cluster.homeSnapshots.insert(m_plan.nodes[1].id, m_cluster.snapshotHome(m_plan.nodes[1]));
    }

    void unwritable_host_leaves_every_host_unchanged()
    {
        const QString fixed = m_plan.nodes[1].home + u"/repository/conf/carbon.xml"_s;
        QCOMPARE(QProcess::execute(u"chattr"_s, {u"+i"_s, fixed}), 0);
        const PlaybookRun refused =
            run(u"ansible-playbook"_s, {u"--limit"_s, kThreeHosts, u"site.yml"_s});
        QCOMPARE(QProcess::execute(u"chattr"_s, {u"-i"_s, fixed}), 0);
        QVERIFY(refused.exitCode != 0);
        QVERIFY2(refused.output.contains("Nothing was changed on the others"),
                 refused.output.constData());
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
    }

    /// The host loses its connection as soon as its files are installed, before the step has ended.
    void lost_host_is_reported_and_the_others_are_restored()
    {
        const auto dying = std::next(m_cluster.servers.begin());
        const QByteArray process = QByteArray::number(dying->processId());
        const QString axis2 = u"/repository/conf/axis2/axis2.xml"_s;
        m_cluster.createFile(
            u"shell"_s,
            "#!/bin/sh\n/bin/sh \"$@\"\nstatus=$?\ncmp -s " +
                (m_plan.nodes[1].home + axis2 + u' ' + m_plan.nodes[3].home + axis2).toUtf8() +
                " || { pkill -KILL -P " + process + "; kill -KILL " + process +
                "; }\nexit $status\n");
        QCOMPARE(::chmod(qPrintable(path(u"shell"_s)), 0755), 0);
        nameHost(u"receiver2"_s, *dying, path(u"shell"_s));
        const PlaybookRun lost =
            run(u"ansible-playbook"_s, {u"--limit"_s, kThreeHosts, u"site.yml"_s});
        QVERIFY(lost.exitCode != 0);
        QVERIFY2(
            lost.output.contains("receiver2 cannot be reached: its files are all old or all new"),
            lost.output.constData());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
        for (const NodePlan &node : m_plan.nodes) {
            if (node.id != u"receiver2"_s)
                QCOMPARE(test::firstDifference(m_cluster.snapshotHome(node),
                                               m_cluster.homeSnapshots[node.id]),
                         QString());
        }
        // The host responds again. It still has the lock, so the next test has to resume this run.
        QVERIFY(QFileInfo::exists(path(u"out/unfinished-run.json"_s)));
        const auto again = m_cluster.servers.emplace(m_cluster.servers.erase(dying));
        QVERIFY2(again->start(path(u"key.pub"_s)), again->output().constData());
        nameHost(u"receiver2"_s, *again);
    }

    void first_run_configures_and_starts_every_node()
    {
        const PlaybookRun first = run(u"ansible-playbook"_s, {u"site.yml"_s});
        // QTest shows only the first thousand bytes of a message.
        QVERIFY2(first.exitCode == 0, first.output.mid(first.output.indexOf("fatal:")).constData());
        QVERIFY(showsNoPassword(first.output));
        QCOMPARE(first.changed.size(), m_plan.nodes.size());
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
        const QStringList started = m_cluster.java.startedServerFolders();
        QCOMPARE(started.size(), m_plan.nodes.size());
        QCOMPARE(started.first(), m_plan.nodes.first().home);
        QCOMPARE(started.last(), m_plan.node(u"dashboard"_s)->home);
    }

    void second_run_changes_nothing()
    {
        const PlaybookRun second = run(u"ansible-playbook"_s, {u"site.yml"_s});
        QVERIFY2(second.exitCode == 0, second.output.constData());
        QCOMPARE(second.changed.size(), m_plan.nodes.size());
        for (const auto &[host, changed] : second.changed.asKeyValueRange())
            QVERIFY2(changed == 0, second.output.constData());
    }

    void lock_of_another_deployment_is_respected_until_it_is_taken_over()
    {
        const QString lock = m_plan.nodes[1].home + u"/das-setup-backup/deployment-lock"_s;
        QVERIFY(QDir().mkpath(lock));
        QVERIFY_OK(writeFile(lock + u"/other"_s, "ann@laptop\n", kPublicFileMode));
        m_cluster.chownToServerUser(lock);
        QStringList arguments{u"--limit"_s, u"receiver2"_s, u"site.yml"_s};
        const PlaybookRun refused = run(u"ansible-playbook"_s, arguments);
        QVERIFY2(refused.exitCode != 0 && refused.output.contains("ann@laptop has not finished"),
                 refused.output.constData());
        arguments += {u"-e"_s, u"das_take_over=true"_s};
        const PlaybookRun taken = run(u"ansible-playbook"_s, arguments);
        QVERIFY2(taken.exitCode == 0, taken.output.right(900).constData());
        QVERIFY(!QFileInfo::exists(lock));
    }

    void edited_file_blocks_the_rollback_on_every_host()
    {
        const QString edited = m_plan.nodes[1].home + u"/repository/conf/registry.xml"_s;
        const QByteArray configured = readFile(edited).value();
        QVERIFY_OK(writeFile(edited, configured + "\n", kPublicFileMode));
        const PlaybookRun refused =
            run(u"ansible-playbook"_s, {u"--limit"_s, u"receiver1,receiver2"_s, u"rollback.yml"_s});
        QVERIFY(refused.exitCode != 0);
        QVERIFY2(refused.output.contains("registry.xml was edited since"),
                 refused.output.constData());
        QVERIFY(m_cluster.snapshotHome(m_plan.nodes[0]) !=
                m_cluster.homeSnapshots[m_plan.nodes[0].id]);
        QCOMPARE(m_cluster.java.runningServerCount(), m_plan.nodes.size());
        QVERIFY_OK(writeFile(edited, configured, kPublicFileMode));
    }

    void rollback_restores_every_byte()
    {
        const PlaybookRun back = run(u"ansible-playbook"_s, {u"rollback.yml"_s});
        QVERIFY2(back.exitCode == 0, back.output.constData());
        QCOMPARE(m_cluster.changesSinceSnapshot(), QString());
        QCOMPARE(m_cluster.java.runningServerCount(), 0);
    }

    void missing_folder_is_unpacked_and_changed_files_restart_the_servers()
    {
        const QString home = m_plan.nodes[1].home;
        QVERIFY(QDir(home).removeRecursively());
        QStringList arguments{u"--limit"_s, u"receiver1,receiver2"_s, u"site.yml"_s, u"-e"_s,
                              u"das_pack_zip="_s + path(m_plan.source)};
        const PlaybookRun first = run(u"ansible-playbook"_s, arguments);
        QVERIFY2(first.exitCode == 0, first.output.mid(first.output.indexOf("fatal:")).constData());
        const QByteArray process = readFile(home + u"/wso2carbon.pid"_s).value();

        arguments += {u"-e"_s, u"vault_mysql_password=another-password"_s};
        const PlaybookRun next = run(u"ansible-playbook"_s, arguments);
        QVERIFY2(next.exitCode == 0, next.output.mid(next.output.indexOf("fatal:")).constData());
        QVERIFY(readFile(home + u"/wso2carbon.pid"_s).value() != process);
        QVERIFY(readFile(home + u"/repository/conf/datasources/master-datasources.xml"_s)
                    ->contains("another-password"));
        QCOMPARE(m_cluster.java.runningServerCount(), 2);
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestAnsible)
#include "tst_ansible.moc"
