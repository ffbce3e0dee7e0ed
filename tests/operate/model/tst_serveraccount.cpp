#include "support/hostscriptfixture.h"
#include "support/standinserver.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_serveraccount {

using test::BundleScriptFixture;
using test::ScriptRun;

namespace {

constexpr unsigned kRootUid = 0;
constexpr unsigned kDaemonUid = 1; ///< A user that every Debian has.
constexpr int kRefusedExitCode = 2;

} // namespace

/// Tests which user the server runs as when root runs the script of a deployment.
class TestServerAccount : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m_node;

    ScriptRun run(const QString &command, const QStringList &options = {}) const
    {
        return m_node->run({u"dash"_s}, command, options);
    }

    bool isServerRunning() const
    {
        const int process =
            readFile(m_node->home + u"/wso2carbon.pid"_s)->split('\n').first().toInt();
        return !readFile(u"/proc/%1/cmdline"_s.arg(process)).value_or(QByteArray()).isEmpty();
    }

    /// Returns the ID of the user that ran the launcher, or an empty text if it did not run.
    QByteArray uidThatRanStartScript() const
    {
        return readFile(m_node->home + u"/started-as"_s).value_or(QByteArray()).trimmed();
    }

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void init()
    {
        m_node = std::make_unique<BundleScriptFixture>();
        test::useHostScript(*m_node);
        m_node->addFakeStartScript();
    }

    void server_is_started_as_the_owner_of_its_installation_folder_data()
    {
        QTest::addColumn<unsigned>("owner");
        QTest::newRow("daemon") << kDaemonUid;
        QTest::newRow("root") << kRootUid;
    }

    void server_is_started_as_the_owner_of_its_installation_folder()
    {
        QFETCH(const unsigned, owner);
        m_node->chownInstallationFolder(owner);
        const ScriptRun job = run(u"start"_s);
        QVERIFY2(job.exitCode == 0, qPrintable(job.output));
        QCOMPARE(uidThatRanStartScript(), QByteArray::number(owner));
        QVERIFY(isServerRunning());
        QCOMPARE(run(u"stop"_s).exitCode, 0);
        QVERIFY(!isServerRunning());
    }

    void server_is_not_started_as_root_from_another_users_files_data()
    {
        QTest::addColumn<QString>("command");
        QTest::newRow("start") << u"start"_s;
        QTest::newRow("restart") << u"restart"_s;
    }

    void server_is_not_started_as_root_from_another_users_files()
    {
        QFETCH(const QString, command);
        m_node->chownInstallationFolder(kDaemonUid);
        QCOMPARE(::chown(qPrintable(m_node->home), kRootUid, kRootUid), 0);
        const ScriptRun refusedRun = run(command);
        QCOMPARE(uidThatRanStartScript(), QByteArray());
        QCOMPARE(refusedRun.exitCode, kRefusedExitCode);
        QVERIFY2(refusedRun.output.contains("belongs to another user"_L1),
                 qPrintable(refusedRun.output));
    }

    /// If "stop --undo" fails, it tries to start the server again. Here, the start script
    /// belongs to another user, so the script must refuse to run it as root.
    void failed_job_does_not_restart_as_root_from_files_of_another_user()
    {
        m_node->chownInstallationFolder(kRootUid);
        QCOMPARE(run(u"install"_s).exitCode, 0);
        QCOMPARE(
            ::chown(qPrintable(m_node->home + u"/bin/wso2server.sh"_s), kDaemonUid, kDaemonUid), 0);
        // Only the undo itself, and not its check, needs this folder.
        QVERIFY(QFile::link(u".."_s, m_node->home + u"/das-setup-work"_s));
        const test::StandInServer server(m_node->home);
        const ScriptRun job = run(u"stop"_s, {u"--undo"_s, u"--to"_s, u"-"_s});
        QVERIFY2(job.output.contains("belongs to another user"_L1), qPrintable(job.output));
        QCOMPARE(job.exitCode, 3);
        QCOMPARE(uidThatRanStartScript(), QByteArray());
    }

    /// A server that runs as root leaves files that the folder's owner cannot write. A restart as
    /// the owner would fail, so the script must refuse before it stops the server.
    void server_that_runs_as_another_user_is_not_stopped_for_a_restart()
    {
        m_node->chownInstallationFolder(kDaemonUid);
        const test::StandInServer server(m_node->home);
        const ScriptRun job = run(u"restart"_s);
        QCOMPARE(job.exitCode, kRefusedExitCode);
        QVERIFY2(job.output.contains("chown -R daemon: "_L1), qPrintable(job.output));
        QVERIFY(isServerRunning());
    }
};

const test::Registration<TestServerAccount> registration;

} // namespace das::tst_serveraccount

#include "tst_serveraccount.moc"
