#include "export/nodescripts.h"
#include "support/bundlescriptfixture.h"
#include "support/standinserver.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

using test::BundleScriptFixture;
using test::ScriptRun;

namespace {

constexpr unsigned kRoot = 0;
constexpr unsigned kDaemon = 1; ///< A user that every Debian has.
constexpr int kRefused = 2;

/// A launcher that records the ID of its user and logs a successful start.
const QByteArray kLauncher =
    "id -u >started-as\n"
    "mkdir -p repository/logs\n"
    "echo 'WSO2 Carbon started in 1 sec' >>repository/logs/wso2carbon.log\n"
    "exit 0\n";

} // namespace

/// Tests which user the server runs as when root calls job.sh or start.sh.
class TestServerAccount : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m_node;

    ScriptRun run(const QString &script, const QStringList &steps = {}) const
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(
            u"sh"_s, QStringList{m_node->bundle + u"/das-setup/"_s + script, m_node->home} + steps);
        process.waitForFinished(-1);
        return {process.exitCode(), QString::fromUtf8(process.readAll())};
    }

    /// Returns the ID of the user that ran the launcher, or an empty text if it did not run.
    QByteArray startedAs() const
    {
        return readFile(m_node->home + u"/started-as"_s).value_or(QByteArray()).trimmed();
    }

private slots:
    void init()
    {
        m_node = std::make_unique<BundleScriptFixture>();
        BundleScriptFixture::createFile(m_node->bundle + u"/das-setup/job.sh"_s,
                                        jobScript(*profileById(u"wso2das-3.0.0"_s), m_node->node));
        BundleScriptFixture::createFile(m_node->home + u"/bin/wso2server.sh"_s, kLauncher);
        qputenv("das_start", "sh bin/wso2server.sh");
        qputenv("das_started_as", "sh bin/wso2server.sh");
        qputenv("das_timeout", "1");
        qunsetenv("das_account");
    }

    void job_starts_the_server_as_the_owner_of_its_folder_data()
    {
        QTest::addColumn<unsigned>("owner");
        QTest::newRow("daemon") << kDaemon;
        QTest::newRow("root") << kRoot;
    }

    void job_starts_the_server_as_the_owner_of_its_folder()
    {
        QFETCH(const unsigned, owner);
        m_node->chownInstallationFolder(owner);
        const ScriptRun job = run(u"job.sh"_s, {u"start"_s});
        QVERIFY2(startedAs() == QByteArray::number(owner), qPrintable(job.output));
    }

    void root_starts_nothing_from_files_of_another_user_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<unsigned>("folderOwner");
        QTest::newRow("job.sh, folder") << u"job.sh"_s << kDaemon;
        QTest::newRow("job.sh, content") << u"job.sh"_s << kRoot;
        QTest::newRow("start.sh, folder") << u"start.sh"_s << kDaemon;
        QTest::newRow("start.sh, content") << u"start.sh"_s << kRoot;
    }

    void root_starts_nothing_from_files_of_another_user()
    {
        QFETCH(const QString, script);
        QFETCH(const unsigned, folderOwner);
        m_node->chownInstallationFolder(kDaemon);
        QCOMPARE(::chown(qPrintable(m_node->home), folderOwner, folderOwner), 0);
        qputenv("das_account", "root");
        const ScriptRun refused = run(script, {u"start"_s});
        QCOMPARE(startedAs(), QByteArray());
        QCOMPARE(refused.exitCode, kRefused);
        QVERIFY2(refused.output.contains("belongs to another user"_L1), qPrintable(refused.output));
    }

    /// A job that only stops and restores starts the server again if a step fails.
    void failed_job_does_not_restart_as_root_from_files_of_another_user()
    {
        m_node->chownInstallationFolder(kDaemon);
        BundleScriptFixture::createFile(m_node->bundle + u"/das-setup/rollback.sh"_s, "exit 2\n");
        qputenv("das_account", "root");
        const ScriptRun job = run(u"job.sh"_s, {u"stop"_s, u"rollback"_s});
        QVERIFY2(job.output.endsWith("ended 3\n"_L1), qPrintable(job.output));
        QCOMPARE(startedAs(), QByteArray());
    }

    /// The owner could not write the files of that server, so it would not start again.
    void server_that_runs_as_another_user_is_not_stopped_for_a_restart()
    {
        m_node->chownInstallationFolder(kDaemon);
        const test::StandInServer server(m_node->home);
        const ScriptRun job = run(u"job.sh"_s, {u"stop"_s, u"start"_s});
        QCOMPARE(job.exitCode, kRefused);
        QVERIFY2(job.output.contains("chown -R daemon: "_L1), qPrintable(job.output));
        QVERIFY(run(u"start.sh"_s).output.contains("runs already"_L1));
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestServerAccount)
#include "tst_serveraccount.moc"
