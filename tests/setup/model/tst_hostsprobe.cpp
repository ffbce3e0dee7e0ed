#include "setup/services/probecatalog.h"

#include "base/profile/profilecatalog.h"
#include "setup/services/hosts/localports.h"
#include "setup/services/proberunner.h"
#include "support/networksandbox.h"
#include "support/proberun.h"
#include "support/serverprocess.h"
#include "support/standinserver.h"
#include "support/testmain.h"
#include "support/threadsanitizer.h"

#include <QFile>
#include <QJsonArray>
#include <QTcpServer>
#include <QTest>
#include <QUdpSocket>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_hostsprobe {

namespace {

const ProductProfile &profile()
{
    return *profileById(u"wso2das-3.1.0");
}

NodePlan makeNodeWithAddress(const QString &ip, const QString &hostName)
{
    NodePlan node;
    node.id = u"node1"_s;
    node.roles = Role::Receiver;
    node.ip = ip;
    node.hostName = hostName;
    return node;
}

QList<ProbeTask> probeTasksForPlan(const ClusterPlan &plan, const ProductProfile *product = nullptr)
{
    return hostsTestTasks({plan, product, {}});
}

ProbeTask makePortProbeTask(const NodePlan &node)
{
    ClusterPlan plan;
    plan.nodes = {node};
    return probeTasksForPlan(plan, &profile()).last();
}

} // namespace

class TestHostsProbe : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        if (m_network.enterNamespaces())
            return;
        DAS_SKIP_UNPRIVILEGED("no right to make namespaces");
    }

    void free_ports_pass()
    {
        const QList<ProbeReport> reports =
            test::runProbeTask(makePortProbeTask(makeNodeWithAddress(u"127.0.0.1"_s, {})));
        QVERIFY2(reports.first().status == State::Passed, qPrintable(test::formatReports(reports)));
    }

    void port_in_use_is_reported_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<int>("port");
        QTest::addColumn<int>("offset");
        QTest::addColumn<State>("status");
        QTest::addColumn<QString>("words");
        QTest::newRow("listener on all addresses") << u"0.0.0.0"_s << 9443 << 0 << State::Error
                                                   << u"9443 (Web console and services (HTTPS))"_s;
        QTest::newRow("listener on one address")
            << u"127.0.0.1"_s << 9443 << 0 << State::Error << u"9443 (Web console"_s;
        QTest::newRow("IPv6") << u"::"_s << 9443 << 0 << State::Error << u"9443 ("_s;
        QTest::newRow("with the offset")
            << u"0.0.0.0"_s << 9445 << 2 << State::Error << u"9445 ("_s;
        QTest::newRow("without the offset")
            << u"0.0.0.0"_s << 9443 << 2 << State::Passed << u"are free"_s;
        QTest::newRow("cluster port") << u"127.0.0.1"_s << 4000 << 0 << State::Error
                                      << u"4000 (Cluster membership (Hazelcast))"_s;
        QTest::newRow("cluster port at another address")
            << u"127.0.0.2"_s << 4000 << 0 << State::Passed << u"are free"_s;
        QTest::newRow("port of a feature that is not used")
            << u"0.0.0.0"_s << 8000 << 0 << State::Warning << u"8000 (Embedded Kerberos"_s;
    }
    void port_in_use_is_reported()
    {
        QFETCH(const QString, address);
        QFETCH(const int, port);
        QFETCH(const int, offset);
        QFETCH(const State, status);
        QFETCH(const QString, words);
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress(address), quint16(port)));
        NodePlan node = makeNodeWithAddress(u"127.0.0.1"_s, {});
        node.portOffset = offset;
        const QList<ProbeReport> reports = test::runProbeTask(makePortProbeTask(node));
        QCOMPARE(reports.size(), 1);
        QVERIFY2(reports.first().status == status, qPrintable(test::formatReports(reports)));
        QVERIFY2(reports.first().summary.contains(words), qPrintable(reports.first().summary));
        QVERIFY(!server.hasPendingConnections());
    }

    void closed_connections_do_not_count_as_ports_in_use()
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost, 9443));
        QTcpSocket client;
        client.connectToHost(QHostAddress::LocalHost, 9443);
        QVERIFY(server.waitForNewConnection(test::kBackgroundWorkTimeoutMs));
        // The side that closes first keeps the port in the state TIME_WAIT.
        QTcpSocket *accepted = server.nextPendingConnection();
        accepted->disconnectFromHost();
        QVERIFY(client.state() == QAbstractSocket::UnconnectedState ||
                client.waitForDisconnected(test::kBackgroundWorkTimeoutMs));
        delete accepted;
        server.close();
        QVERIFY(!isPortTaken({}, 9443));
    }

    void ports_of_the_running_server_of_the_node_give_only_a_warning()
    {
        DAS_SKIP_UNDER_TSAN();
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::Any, 9443));
        const QTemporaryDir home;
        NodePlan node = makeNodeWithAddress(u"127.0.0.1"_s, {});
        node.home = home.path();
        std::optional<test::StandInServer> nodeServer(home.path());
        QList<ProbeReport> reports = test::runProbeTask(makePortProbeTask(node));
        QVERIFY2(reports.first().status == State::Warning,
                 qPrintable(test::formatReports(reports)));
        QVERIFY2(reports.first().summary.contains(u"node1 is already running"_s),
                 qPrintable(test::formatReports(reports)));
        nodeServer.reset(); // The stopped server leaves its PID file behind.
        reports = test::runProbeTask(makePortProbeTask(node));
        QCOMPARE(reports.first().status, State::Error);
        const test::StandInServer executor(home.path(), -1, {},
                                           test::StandInServer::kExecutorClass);
        reports = test::runProbeTask(makePortProbeTask(node));
        QCOMPARE(reports.first().status, State::Error);
    }

    void ports_are_tested_only_for_nodes_on_this_computer()
    {
        ClusterPlan plan;
        plan.nodes = {makeNodeWithAddress(u"192.0.2.1"_s, {}),
                      makeNodeWithAddress(u"127.0.0.1"_s, {}), makeNodeWithAddress({}, {})};
        const QList<ProbeTask> tasks = probeTasksForPlan(plan, &profile());
        QCOMPARE(tasks.size(), 1);
        QCOMPARE(tasks.first().where, u"nodes/1/ip"_s);
    }

private:
    test::NetworkSandbox m_network;
};

const test::Registration<TestHostsProbe> registration;

} // namespace das::tst_hostsprobe

#include "tst_hostsprobe.moc"
