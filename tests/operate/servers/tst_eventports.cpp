#include "support/hostscriptfixture.h"
#include "support/networksandbox.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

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

    void closePorts()
    {
        startNodeCommand(u"close"_s);
        verifyExit(0, "closed_at=");
        QVERIFY(!isPortOpen());
    }

    /// Begins a restart, and returns when the server has started but stores no events yet.
    void beginRestart()
    {
        closePorts();
        startNodeCommand(u"restart"_s, {u"--keep-ports-closed"_s});
        QTRY_COMPARE_WITH_TIMEOUT(serverStartCount(), 1, kTimeoutMs);
    }

    void appendEventStoreLogLines() const
    {
        appendToServerLog("Deploying analytics event store: ORDERS.xml");
        appendToServerLog("Deployed successfully analytics event store: ORDERS.xml");
    }

    void verifyExit(int exitCode, const QByteArray &message = {})
    {
        QVERIFY(m_nodeScriptProcess.state() == QProcess::NotRunning ||
                m_nodeScriptProcess.waitForFinished(kTimeoutMs));
        const QByteArray output = m_nodeScriptProcess.readAll();
        QVERIFY2(m_nodeScriptProcess.exitCode() == exitCode && output.contains(message),
                 output.constData());
    }

    void verifyExitWithOpenPorts(int exitCode, const QByteArray &message = {})
    {
        verifyExit(exitCode, message);
        QCOMPARE(firewallRules(), QByteArray());
        QVERIFY(isPortOpen());
    }

    void openPorts()
    {
        startNodeCommand(u"open"_s);
        verifyExitWithOpenPorts(0, "opened=yes");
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

    void ports_stay_closed_after_a_restart_until_the_run_opens_them()
    {
        beginRestart();
        appendEventStoreLogLines();
        verifyExit(0);
        QVERIFY(!isPortOpen());
        openPorts();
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
        startNodeCommand(u"restart"_s);
        verifyExitWithOpenPorts(3, "does not show that it stores events");
        appendToServerLog(
            "Starting WSO2 Carbon...\nThrift port : 7611\nWSO2 Carbon started in 1 sec\n"
            "Thrift receiver started on 0.0.0.0:7611");
        startNodeCommand(u"start"_s);
        verifyExitWithOpenPorts(0);
    }

    void job_renews_the_rule_which_expires_if_the_run_is_killed()
    {
        m_fixture->editScript = [](QByteArray script) {
            return script.replace("rule_seconds=300", "rule_seconds=10")
                .replace("ticks % 15", "ticks % 1");
        };
        beginRestart();
        m_nodeScriptProcess.kill();
        QVERIFY(m_nodeScriptProcess.waitForFinished());
        runShellCommand(u"nft flush ruleset; iptables -F"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!isPortOpen(), kTimeoutMs);
        appendEventStoreLogLines();
        QTRY_VERIFY_WITH_TIMEOUT(isPortOpen(), kTimeoutMs);
        openPorts();
    }

    void renewal_closes_expired_ports_but_never_opened_ones()
    {
        m_fixture->editScript = [](QByteArray script) {
            return script.replace("rule_seconds=300", "rule_seconds=1");
        };
        startNodeCommand(u"close"_s);
        verifyExit(0);
        QTRY_VERIFY_WITH_TIMEOUT(isPortOpen(), kTimeoutMs);
        m_fixture->editScript = [](const QByteArray &script) { return script; };
        startNodeCommand(u"renew"_s);
        verifyExit(0);
        QVERIFY(!isPortOpen());
        openPorts();
        startNodeCommand(u"renew"_s);
        verifyExitWithOpenPorts(2, "is missing");
    }

    void standby_opens_its_ports_only_when_it_has_taken_over()
    {
        appendToServerLog("Became CEP HA Passive Member");
        closePorts();
        const QStringList options =
            u"--closed-at 0 --until active --partners 192.0.2.1:4000"_s.split(u' ');
        appendToServerLog("Member left [1]: /192.0.2.1:4000");
        m_fixture->plan.ssh.timeoutSeconds = 5;
        m_fixture->regenerateBundle();
        startNodeCommand(u"open"_s, options);
        verifyExit(0);
        QVERIFY(!isPortOpen());
        appendToServerLog("Became CEP HA Active Member");
        startNodeCommand(u"open"_s, options);
        verifyExitWithOpenPorts(0, "copied_state=no");
    }

    void start_waits_until_the_earlier_analyzer_responds()
    {
        // The script's first attempt finds the port closed, and creates this file.
        const QString attempt = m_fixture->folder.filePath(u"attempt"_s);
        m_fixture->editScript = [attempt](QByteArray script) {
            const QByteArray probe = "${earlier_member##*:}\")\" = open ] ||";
            return script.replace(probe, probe + " ! true >" + attempt.toUtf8() + " ||");
        };
        startNodeCommand(u"start"_s, {u"--after"_s, u"127.0.0.1:4100"_s, u"--latest"_s, u"3600"_s});
        QTRY_VERIFY_WITH_TIMEOUT(QFileInfo::exists(attempt), kTimeoutMs);
        QCOMPARE(serverStartCount(), 0);
        QTcpServer previousServer;
        QVERIFY(previousServer.listen(QHostAddress::LocalHost, 4100));
        QTRY_COMPARE_WITH_TIMEOUT(serverStartCount(), 1, kTimeoutMs);
        appendEventStoreLogLines();
        verifyExit(0);
    }

    void start_does_not_wait_forever_for_the_earlier_server()
    {
        startNodeCommand(u"start"_s, {u"--after"_s, u"127.0.0.1:4100"_s, u"--latest"_s, u"1"_s});
        QTRY_COMPARE_WITH_TIMEOUT(serverStartCount(), 1, kTimeoutMs);
        appendEventStoreLogLines();
        verifyExit(0);
    }

    void check_fails_if_no_firewall_works()
    {
        for (const QString &program : {u"bin/nft"_s, u"bin/iptables"_s})
            BundleScriptFixture::createFile(m_fixture->folder.filePath(program),
                                            "#!/bin/sh\nexit 1\n", 0755);
        startNodeCommand(u"close"_s, {u"--check"_s});
        verifyExitWithOpenPorts(2, "neither nft nor iptables works");
    }

    void ports_of_a_server_that_is_still_starting_stay_closed_after_the_run()
    {
        m_fixture->editScript = [](QByteArray script) {
            return script.replace("$(date +%s) + 15", "0");
        };
        closePorts();
        startNodeCommand(u"start"_s, {u"--until"_s, u"cluster"_s, u"--keep-ports-closed"_s});
        verifyExit(0);
        startNodeCommand(u"open"_s);
        verifyExit(0);
        QVERIFY(!isPortOpen());
        appendEventStoreLogLines();
        QTRY_COMPARE_WITH_TIMEOUT(firewallRules(), QByteArray(), kTimeoutMs);
    }
};

const test::Registration<TestEventPorts> registration;

} // namespace das::tst_eventports

#include "tst_eventports.moc"
