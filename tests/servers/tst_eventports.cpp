#include "support/bundlescriptfixture.h"
#include "support/networksandbox.h"
#include "support/serverprocess.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#include <csignal>

using namespace Qt::StringLiterals;

namespace das {

using test::BundleScriptFixture;

namespace {

constexpr quint16 kThriftPort = 7611;
constexpr int kWaitLimit = 120'000;

QByteArray outputOf(const QString &command)
{
    QProcess shell;
    shell.start(u"sh"_s, {u"-c"_s, u"PATH=$PATH:/usr/sbin; "_s + command});
    shell.waitForFinished(-1);
    return shell.readAllStandardOutput();
}

} // namespace

/// Tests how node.sh keeps clients away from a restarting receiver, with the real firewall of a
/// private network. The test itself listens on the event port and writes the server's log.
class TestEventPorts : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    std::unique_ptr<BundleScriptFixture> m;
    std::unique_ptr<QTcpServer> m_receiver;
    QProcess m_script;

    void log(const QByteArray &line) const
    {
        QFile file(m->home + u"/repository/logs/wso2carbon.log"_s);
        QVERIFY(file.open(QIODevice::Append) && file.write(line + '\n') > 0);
    }

    qsizetype startCount() const
    {
        return readFile(m->home + u"/repository/logs/wso2carbon.log"_s)
            .value_or(QByteArray())
            .count("WSO2 Carbon started");
    }

    static bool isPortOpen()
    {
        QTcpSocket client;
        client.connectToHost(QHostAddress::LocalHost, kThriftPort);
        return client.waitForConnected();
    }

    static QByteArray rules()
    {
        QFETCH_GLOBAL(const QString, firewall);
        return outputOf(firewall == "nft"_L1 ? u"nft list ruleset | grep -A 9 das_setup"_s
                                             : u"iptables -S | grep das_setup"_s);
    }

    /// Starts a command of node.sh. All firewall programs but the one under test fail.
    void begin(const QString &command, const QStringList &options = {})
    {
        QFETCH_GLOBAL(const QString, firewall);
        BundleScriptFixture::createFile(
            m->folder.filePath(firewall == "nft"_L1 ? u"bin/iptables"_s : u"bin/nft"_s),
            "#!/bin/sh\nexit 1\n", 0755);
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"PATH"_s, m->folder.filePath(u"bin:"_s) + environment.value(u"PATH"_s));
        m_script.setProcessEnvironment(environment);
        m_script.setProcessChannelMode(QProcess::MergedChannels);
        m_script.start(u"sh"_s, m->arguments(command, options));
    }

    /// Begins a restart, and returns when the server has started but stores no events yet.
    void beginRestart(const QStringList &options = {})
    {
        begin(u"restart"_s, options + QStringList{u"--close-event-ports"_s});
        QTRY_COMPARE_WITH_TIMEOUT(startCount(), 1, kWaitLimit);
        QVERIFY(!isPortOpen());
    }

    void deployEventStore() const
    {
        log("Deploying analytics event store: ORDERS.xml");
        log("Deployed successfully analytics event store: ORDERS.xml");
    }

    void verifyEnd(int exitCode, const QByteArray &message = {})
    {
        QVERIFY(m_script.state() == QProcess::NotRunning || m_script.waitForFinished(kWaitLimit));
        const QByteArray output = m_script.readAll();
        QVERIFY2(m_script.exitCode() == exitCode && output.contains(message), output.constData());
        QCOMPARE(rules(), QByteArray());
        QVERIFY(isPortOpen());
    }

    /// Returns the ID of the detached job, which is also that of its process group.
    pid_t jobProcess() const
    {
        return readFile(m->home + u"/das-setup-backup/job/process"_s).value().trimmed().toInt();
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
        if (!m_network.enter())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
    }

    void init()
    {
        m = std::make_unique<BundleScriptFixture>(QDir::tempPath(), 1);
        m->node.roles = Role::Receiver;
        m->regenerateBundle();
        m->addServerLauncher();
        BundleScriptFixture::createFile(m->home + u"/repository/logs/wso2carbon.log"_s, {});
        BundleScriptFixture::createFile(
            m->home + u"/repository/deployment/server/eventsink/ORDERS.xml"_s, {});
        m->chownInstallationFolder(1);
        m_receiver.reset();
        m_receiver = std::make_unique<QTcpServer>();
        QVERIFY(m_receiver->listen(QHostAddress::AnyIPv4, kThriftPort));
    }

    void ports_open_when_the_receiver_stores_events()
    {
        beginRestart();
        deployEventStore();
        verifyEnd(0);
    }

    void ports_open_after_a_lost_connection()
    {
        beginRestart();
        m_script.kill();
        QVERIFY(m_script.waitForFinished());
        QVERIFY(!isPortOpen());
        deployEventStore();
        QTRY_COMPARE_WITH_TIMEOUT(rules(), QByteArray(), kWaitLimit);
    }

    void ports_open_after_a_failed_start()
    {
        BundleScriptFixture::createFile(m->home + u"/bin/wso2server.sh"_s, "exit 1\n");
        begin(u"restart"_s, {u"--close-event-ports"_s});
        verifyEnd(3);
    }

    void restart_fails_until_the_start_delay_is_over()
    {
        BundleScriptFixture::createFile(
            m->home + u"/repository/conf/data-bridge/data-bridge-config.xml"_s,
            "<config name=\"waitingTimeInMilliSeconds\">60000</config>\n");
        const QString launcher = m->home + u"/bin/wso2server.sh"_s;
        BundleScriptFixture::createFile(
            launcher, "echo 'Thrift port : 7611' >>repository/logs/wso2carbon.log\n" +
                          readFile(launcher).value());
        QVERIFY(QFile::remove(m->home + u"/repository/deployment/server/eventsink/ORDERS.xml"_s));
        begin(u"restart"_s, {u"--close-event-ports"_s, u"--timeout"_s, u"5"_s});
        verifyEnd(3, "does not show that it stores events");
        log("Starting WSO2 Carbon...\nThrift port : 7611\nWSO2 Carbon started in 1 sec\n"
            "Thrift receiver started on 0.0.0.0:7611");
        begin(u"start"_s);
        verifyEnd(0);
    }

    void guard_removes_the_rule_of_a_killed_job()
    {
        beginRestart();
        // A child of the job runs the steps, and is the parent of the guard.
        outputOf(
            uR"(kill -9 $(grep -l -s -x 'PPid:.%1' /proc/[0-9]*/status | cut -d / -f 3))"_s.arg(
                jobProcess()));
        QTRY_COMPARE_WITH_TIMEOUT(rules(), QByteArray(), kWaitLimit);
        verifyEnd(3);
    }

    void rule_expires_if_its_guard_is_killed_too_and_the_next_restart_removes_it()
    {
        QByteArray script = readFile(m->script()).value();
        BundleScriptFixture::createFile(m->script(),
                                        script.replace("rule_seconds=60", "rule_seconds=20"));
        beginRestart();
        QVERIFY(jobProcess() > 1 && ::kill(-jobProcess(), SIGKILL) == 0);
        QVERIFY(m_script.waitForFinished(kWaitLimit));
        QTRY_VERIFY_WITH_TIMEOUT(isPortOpen(), kWaitLimit);
        QVERIFY(QFile::remove(m->home + u"/repository/deployment/server/eventsink/ORDERS.xml"_s));
        begin(u"restart"_s, {u"--close-event-ports"_s});
        verifyEnd(0);
    }

    void standby_holds_its_clients_until_it_is_active()
    {
        log("Became CEP HA Passive Member");
        begin(u"standby"_s);
        QTRY_VERIFY_WITH_TIMEOUT(rules().toLower().contains("drop"), kWaitLimit);
        log("Became CEP HA Active Member");
        verifyEnd(0);
    }

    void restart_is_refused_if_no_firewall_works()
    {
        for (const QString &program : {u"bin/nft"_s, u"bin/iptables"_s})
            BundleScriptFixture::createFile(m->folder.filePath(program), "#!/bin/sh\nexit 1\n",
                                            0755);
        begin(u"restart"_s, {u"--close-event-ports"_s});
        verifyEnd(2);
        QCOMPARE(startCount(), 0);
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestEventPorts)
#include "tst_eventports.moc"
