#include "support/hostscriptfixture.h"
#include "support/networksandbox.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#include <csignal>

using namespace Qt::StringLiterals;

namespace das::tst_eventports {

using test::BundleScriptFixture;

namespace {

constexpr quint16 kThriftPort = 7611;
constexpr int kTimeoutMs = 120'000;

QByteArray runShellCommand(const QString &command)
{
    QProcess shell;
    shell.start(u"sh"_s, {u"-c"_s, u"PATH=$PATH:/usr/sbin; "_s + command});
    shell.waitForFinished(-1);
    return shell.readAllStandardOutput();
}

} // namespace

/// Tests how the script of a run keeps clients away from a restarting receiver, with the real
/// firewall of a private network. The test itself listens on the event port and writes the server's
/// log.
class TestEventPorts : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    std::unique_ptr<BundleScriptFixture> m_fixture;
    std::unique_ptr<QTcpServer> m_eventPortListener;
    QProcess m_nodeScriptProcess;

    void appendToServerLog(const QByteArray &line) const
    {
        QFile file(m_fixture->home + u"/repository/logs/wso2carbon.log"_s);
        QVERIFY(file.open(QIODevice::Append) && file.write(line + '\n') > 0);
    }

    qsizetype serverStartCount() const
    {
        return readFile(m_fixture->home + u"/repository/logs/wso2carbon.log"_s)
            .value_or(QByteArray())
            .count("WSO2 Carbon started");
    }

    static bool isPortOpen()
    {
        QTcpSocket client;
        client.connectToHost(QHostAddress::LocalHost, kThriftPort);
        return client.waitForConnected();
    }

    static QByteArray firewallRules()
    {
        QFETCH_GLOBAL(const QString, firewall);
        return runShellCommand(firewall == "nft"_L1 ? u"nft list ruleset | grep -A 9 das_setup"_s
                                                    : u"iptables -S | grep das_setup"_s);
    }

    /// Starts a command of the script. Every firewall program except the one under test is made to
    /// fail.
    void startNodeCommand(const QString &command, const QStringList &options = {})
    {
        QFETCH_GLOBAL(const QString, firewall);
        BundleScriptFixture::createFile(
            m_fixture->folder.filePath(firewall == "nft"_L1 ? u"bin/iptables"_s : u"bin/nft"_s),
            "#!/bin/sh\nexit 1\n", 0755);
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"PATH"_s,
                           m_fixture->folder.filePath(u"bin:"_s) + environment.value(u"PATH"_s));
        m_nodeScriptProcess.setProcessEnvironment(environment);
        m_nodeScriptProcess.setProcessChannelMode(QProcess::MergedChannels);
        m_nodeScriptProcess.start(u"sh"_s, m_fixture->arguments(command, options));
    }

    /// Begins a restart, and returns when the server has started but stores no events yet.
    void beginRestart(const QStringList &options = {})
    {
        startNodeCommand(u"restart"_s, options + QStringList{u"--close-event-ports"_s});
        QTRY_COMPARE_WITH_TIMEOUT(serverStartCount(), 1, kTimeoutMs);
        QVERIFY(!isPortOpen());
    }

    void appendEventStoreLogLines() const
    {
        appendToServerLog("Deploying analytics event store: ORDERS.xml");
        appendToServerLog("Deployed successfully analytics event store: ORDERS.xml");
    }

    void verifyExitWithOpenPorts(int exitCode, const QByteArray &message = {})
    {
        QVERIFY(m_nodeScriptProcess.state() == QProcess::NotRunning ||
                m_nodeScriptProcess.waitForFinished(kTimeoutMs));
        const QByteArray output = m_nodeScriptProcess.readAll();
        QVERIFY2(m_nodeScriptProcess.exitCode() == exitCode && output.contains(message),
                 output.constData());
        QCOMPARE(firewallRules(), QByteArray());
        QVERIFY(isPortOpen());
    }

    /// Returns the process ID of the script's background job, which is also the ID of its process
    /// group.
    pid_t backgroundJobProcessId() const
    {
        return readFile(m_fixture->home + u"/das-setup-state/job/process"_s)
            .value()
            .trimmed()
            .toInt();
    }

private slots:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("firewall");
        QTest::newRow("nft") << u"nft"_s;
        QTest::newRow("iptables") << u"iptables"_s;
    }

    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("nft");
        DAS_NEEDS_PROGRAM("iptables");
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
    }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>(QDir::tempPath(), 1);
        test::useHostScript(*m_fixture);
        m_fixture->node.roles = Role::Receiver;
        m_fixture->regenerateBundle();
        m_fixture->addFakeStartScript();
        BundleScriptFixture::createFile(m_fixture->home + u"/repository/logs/wso2carbon.log"_s, {});
        BundleScriptFixture::createFile(
            m_fixture->home + u"/repository/deployment/server/eventsink/ORDERS.xml"_s, {});
        m_fixture->chownInstallationFolder(1);
        m_eventPortListener.reset();
        m_eventPortListener = std::make_unique<QTcpServer>();
        QVERIFY(m_eventPortListener->listen(QHostAddress::AnyIPv4, kThriftPort));
    }

    void ports_open_when_the_receiver_stores_events()
    {
        beginRestart();
        appendEventStoreLogLines();
        verifyExitWithOpenPorts(0);
    }

    void ports_open_after_a_lost_connection()
    {
        beginRestart();
        m_nodeScriptProcess.kill();
        QVERIFY(m_nodeScriptProcess.waitForFinished());
        QVERIFY(!isPortOpen());
        appendEventStoreLogLines();
        QTRY_COMPARE_WITH_TIMEOUT(firewallRules(), QByteArray(), kTimeoutMs);
    }

    void ports_open_after_a_failed_start()
    {
        BundleScriptFixture::createFile(m_fixture->home + u"/bin/wso2server.sh"_s, "exit 1\n");
        startNodeCommand(u"restart"_s, {u"--close-event-ports"_s});
        verifyExitWithOpenPorts(3);
    }

    void restart_fails_until_the_start_delay_is_over()
    {
        m_fixture->plan.ssh.timeoutSeconds = 5;
        m_fixture->regenerateBundle();
        BundleScriptFixture::createFile(
            m_fixture->home + u"/repository/conf/data-bridge/data-bridge-config.xml"_s,
            "<config name=\"waitingTimeInMilliSeconds\">60000</config>\n");
        const QString launcher = m_fixture->home + u"/bin/wso2server.sh"_s;
        BundleScriptFixture::createFile(
            launcher, "echo 'Thrift port : 7611' >>repository/logs/wso2carbon.log\n" +
                          readFile(launcher).value());
        QVERIFY(QFile::remove(m_fixture->home +
                              u"/repository/deployment/server/eventsink/ORDERS.xml"_s));
        startNodeCommand(u"restart"_s, {u"--close-event-ports"_s});
        verifyExitWithOpenPorts(3, "does not show that it stores events");
        appendToServerLog(
            "Starting WSO2 Carbon...\nThrift port : 7611\nWSO2 Carbon started in 1 sec\n"
            "Thrift receiver started on 0.0.0.0:7611");
        startNodeCommand(u"start"_s);
        verifyExitWithOpenPorts(0);
    }

    void watchdog_removes_the_firewall_rule_of_a_killed_restart()
    {
        beginRestart();
        // Kill the process that performs the restart while the event ports are blocked. The
        // watchdog process that it started must survive and remove the firewall rule.
        runShellCommand(
            uR"(kill -9 $(grep -l -s -x 'PPid:.%1' /proc/[0-9]*/status | cut -d / -f 3))"_s.arg(
                backgroundJobProcessId()));
        QTRY_COMPARE_WITH_TIMEOUT(firewallRules(), QByteArray(), kTimeoutMs);
        verifyExitWithOpenPorts(3);
    }

    void firewall_rule_expires_without_its_watchdog_and_is_removed_later()
    {
        m_fixture->editScript = [](QByteArray script) {
            return script.replace("rule_seconds=60", "rule_seconds=20");
        };
        beginRestart();
        QVERIFY(backgroundJobProcessId() > 1 && ::kill(-backgroundJobProcessId(), SIGKILL) == 0);
        QVERIFY(m_nodeScriptProcess.waitForFinished(kTimeoutMs));
        QTRY_VERIFY_WITH_TIMEOUT(isPortOpen(), kTimeoutMs);
        QVERIFY(QFile::remove(m_fixture->home +
                              u"/repository/deployment/server/eventsink/ORDERS.xml"_s));
        startNodeCommand(u"restart"_s, {u"--close-event-ports"_s});
        verifyExitWithOpenPorts(0);
    }

    void standby_receiver_blocks_its_clients_until_it_becomes_active()
    {
        appendToServerLog("Became CEP HA Passive Member");
        startNodeCommand(u"standby"_s);
        QTRY_VERIFY_WITH_TIMEOUT(firewallRules().toLower().contains("drop"), kTimeoutMs);
        appendToServerLog("Became CEP HA Active Member");
        verifyExitWithOpenPorts(0);
    }

    void server_starts_with_a_warning_if_no_firewall_works()
    {
        for (const QString &program : {u"bin/nft"_s, u"bin/iptables"_s})
            BundleScriptFixture::createFile(m_fixture->folder.filePath(program),
                                            "#!/bin/sh\nexit 1\n", 0755);
        startNodeCommand(u"restart"_s, {u"--close-event-ports"_s});
        QTRY_COMPARE_WITH_TIMEOUT(serverStartCount(), 1, kTimeoutMs);
        appendEventStoreLogLines();
        verifyExitWithOpenPorts(0, "Events can be lost");
    }

    void start_sets_no_rule_without_consent()
    {
        startNodeCommand(u"start"_s);
        QTRY_COMPARE_WITH_TIMEOUT(serverStartCount(), 1, kTimeoutMs);
        QVERIFY(isPortOpen());
        appendEventStoreLogLines();
        verifyExitWithOpenPorts(0);
    }

    void ports_of_the_first_node_stay_closed_after_its_job_has_ended()
    {
        m_fixture->plan.cluster.closesEventPorts = true;
        m_fixture->regenerateBundle();
        startNodeCommand(u"start"_s, {u"--until"_s, u"cluster"_s});
        QVERIFY(m_nodeScriptProcess.waitForFinished(kTimeoutMs));
        QCOMPARE(m_nodeScriptProcess.exitCode(), 0);
        QVERIFY(!isPortOpen());
        appendEventStoreLogLines();
        QTRY_COMPARE_WITH_TIMEOUT(firewallRules(), QByteArray(), kTimeoutMs);
    }
};

const test::Registration<TestEventPorts> registration;

} // namespace das::tst_eventports

#include "tst_eventports.moc"
