#include "base/network/blockingsocket.h"
#include "base/plan/sampleplan.h"
#include "operate/ssh/sshtransport.h"
#include "operate/status/serviceobserver.h"
#include "setup/services/mysql/mysqlsession.h"
#include "support/mariadbserver.h"
#include "support/networksandbox.h"
#include "support/postgresprocess.h"
#include "support/sshserver.h"
#include "support/sshwrapper.h"
#include "support/standinhbase.h"
#include "support/standinservices.h"
#include "support/testmain.h"

#include <QTest>

#include <csignal>

namespace das::tst_serviceobserver {

namespace {

using namespace std::chrono_literals;

const ObservingNode kNodeWithoutNetwork{u"isolated"_s,
                                        {u"unshare"_s, u"--net"_s, u"bash"_s, u"-s"_s}};
const ObservingNode kNodeWithoutBash{u"small"_s, {u"false"_s}};

bool isNeverCancelled()
{
    return false;
}

QList<ServiceState> observeOnce(const ClusterPlan &plan, const QList<ObservingNode> &nodes)
{
    return ServiceObserver(plan, isNeverCancelled).observe(nodes);
}

/// Returns "KIND HEALTH" for each server that is not up.
QString serversThatAreNotUp(const QList<ServiceState> &services)
{
    QStringList texts;
    for (const ServiceState &service : services) {
        if (service.health != ServiceHealth::Up)
            texts.append(serviceKindName(service.kind) + u' ' + serviceHealthName(service.health));
    }
    return texts.join(u", "_s);
}

ClusterPlan planWithDatabaseAt(int port, const QString &host = u"127.0.0.1"_s)
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    plan.deploymentSync = {};
    plan.connection().host = host;
    plan.connection().port = port;
    return plan;
}

} // namespace

/// Observes services through a real SSH connection.
class TestServiceObserver : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    QTemporaryDir m_folder;
    test::SshServer m_sshServer;
    const test::SshWrapper m_sshOptions{
        {u"-Fnone"_s, u"-oUserKnownHostsFile=/dev/null"_s, u"-oStrictHostKeyChecking=no"_s}};
    std::optional<SshTransport> m_transport;

    /// Returns a node with an open SSH connection. An idle connection ends after a minute, and a
    /// busy computer can need longer to start a server, so call this for each observation.
    ObservingNode connectedNode()
    {
        if (const HostResult result = m_transport->run({{u"127.0.0.1"_s, "true"}}, {}).first();
            !result)
            QTest::qFail(qPrintable(result.error().text()), __FILE__, __LINE__);
        return {u"node1"_s, m_transport->bashCommandLine(u"127.0.0.1"_s)};
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("this user may not create a network namespace");
        const QString key = m_folder.filePath(u"key"_s);
        test::SshServer::makeKey(key);
        QVERIFY(m_sshServer.start(key + u".pub"_s));
        m_transport.emplace(SshAccess{.port = m_sshServer.port(), .keyFile = key},
                            SignInCallbacks());
    }

    void only_a_node_can_tell_that_a_server_is_down_data()
    {
        QTest::addColumn<test::Fault>("fault");
        QTest::addColumn<QString>("reason");
        QTest::newRow("refused") << test::Fault::Refused << u"Connection refused"_s;
        QTest::newRow("filtered") << test::Fault::Filtered << u"The connection has timed out"_s;
    }
    void only_a_node_can_tell_that_a_server_is_down()
    {
        QFETCH(const test::Fault, fault);
        QFETCH(const QString, reason);
        const test::FaultServer server(fault);
        const ClusterPlan plan = planWithDatabaseAt(server.port());
        const ServiceState state = observeOnce(plan, {kNodeWithoutBash, connectedNode()}).first();
        QCOMPARE(state.message, u"Asked from node1: "_s + reason);
        QCOMPARE(state.health, ServiceHealth::Down);
        QCOMPARE(observeOnce(plan, {kNodeWithoutBash}).first().health, ServiceHealth::Unknown);
    }

    void open_port_is_not_a_working_database()
    {
        for (const test::Fault fault :
             {test::Fault::ClosesAtOnce, test::Fault::WrongProtocol, test::Fault::Garbage}) {
            const test::FaultServer server(fault);
            QCOMPARE(
                observeOnce(planWithDatabaseAt(server.port()), {connectedNode()}).first().health,
                ServiceHealth::Unknown);
        }
    }

    void this_computer_asks_if_no_node_can()
    {
        const test::StandInServices services;
        QCOMPARE(observeOnce(planWithDatabaseAt(services.database->port()), {kNodeWithoutBash})
                     .first()
                     .health,
                 ServiceHealth::Up);
    }

    void server_that_one_node_cannot_reach_is_up()
    {
        const test::StandInServices services;
        const ClusterPlan plan = planWithDatabaseAt(services.database->port());
        ObservingNode suspect = kNodeWithoutNetwork;
        suspect.isSuspect = true;
        for (const QList<ObservingNode> &nodes :
             {QList{kNodeWithoutNetwork, connectedNode()}, QList{connectedNode(), suspect}}) {
            const ServiceState state = observeOnce(plan, nodes).first();
            QCOMPARE(state.health, ServiceHealth::Up);
            QCOMPARE(state.disconnectedNodes, QStringList{suspect.id});
        }
    }

    void silent_database_gets_only_one_connection()
    {
        const test::FaultServer server(test::Fault::Silent);
        ServiceObserver observer(planWithDatabaseAt(server.port()), isNeverCancelled);
        for (int i = 0; i < 2; ++i)
            QCOMPARE(observer.observe({connectedNode()}).first().health, ServiceHealth::Down);
        QCOMPARE(server.acceptedConnectionCount(), 1);
    }

    void observation_neither_blocks_a_host_nor_locks_an_account()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        const QString address = u"192.0.2.53"_s; // The server never blocks 127.0.0.1.
        QVERIFY(test::NetworkSandbox::addLoopbackAddress(address.toLatin1()));
        m_network.writeHostsFile("127.0.0.1 localhost\n192.0.2.53 node1.example\n");
        test::MariaDbServer server;
        QVERIFY(server.start());
        QVERIFY(server.execute({u"CREATE USER das IDENTIFIED BY 'secret'"_s}));
        server.stop();
        QVERIFY(server.start({u"--skip-name-resolve=0"_s, u"--bind-address=0.0.0.0"_s,
                              u"--max-connect-errors=1"_s, u"--max-password-errors=1"_s}));
        ClusterPlan plan = planWithDatabaseAt(server.port(), address);
        plan.connection().user = u"das"_s;
        for (int i = 0; i < 20; ++i)
            QCOMPARE(observeOnce(plan, {connectedNode()}).first().message, QString());

        QCOMPARE(::kill(pid_t(server.processId()), SIGSTOP), 0);
        const ServiceHealth whileFrozen = observeOnce(plan, {connectedNode()}).first().health;
        QCOMPARE(::kill(pid_t(server.processId()), SIGCONT), 0);
        QCOMPARE(whileFrozen, ServiceHealth::Down);
        QCOMPARE(observeOnce(plan, {connectedNode()}).first().message, QString());
        const ProbeRun run({}, 60s, {});
        QVERIFY(MySqlSession(run).open({address, server.port(), u"das"_s, u"secret"_s}));

        // This server does block the host of a bare connection.
        const auto isBlockedByBareConnection = [&] {
            BlockingSocket socket(60s, isNeverCancelled, false);
            return socket.connectToAddress(address, server.port()) &&
                   socket.readSome(1000).contains("is blocked");
        };
        QTRY_VERIFY_WITH_TIMEOUT(isBlockedByBareConnection(), 60'000);
        QVERIFY(observeOnce(plan, {connectedNode()}).first().remedy.contains("FLUSH HOSTS"_L1));
    }

    void postgresql_is_asked_without_a_password()
    {
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("postgresql is not installed");
        ClusterPlan plan = planWithDatabaseAt(0);
        {
            test::PostgresProcess server;
            QVERIFY(server.start({}));
            server.configurePlan(plan, u"das"_s);
            QCOMPARE(observeOnce(plan, {connectedNode()}).first().health, ServiceHealth::Up);
        }
        QCOMPARE(serversThatAreNotUp(observeOnce(plan, {connectedNode()})), u"database down"_s);
    }

    void database_without_a_known_protocol_is_asked_for_its_port()
    {
        ClusterPlan plan = planWithDatabaseAt(0);
        changeDatabaseType(plan.connection(), *databaseTypeOfUrl(u"jdbc:sqlserver:"_s));
        {
            const test::FaultServer server(test::Fault::Silent);
            plan.connection().port = server.port();
            QCOMPARE(serversThatAreNotUp(observeOnce(plan, {connectedNode()})), QString());
        }
        QCOMPARE(serversThatAreNotUp(observeOnce(plan, {connectedNode()})), u"database down"_s);
    }

    void standby_name_node_is_up_only_beside_an_active_one()
    {
        const test::FakeNameNode active({});
        const test::FakeNameNode standby({.state = test::FakeNameNode::ServerMode::Standby});
        const test::FaultServer stopped(test::Fault::Refused);
        const auto observeStandbyBeside = [&](int otherPort) {
            ClusterPlan plan = planWithDatabaseAt(stopped.port());
            plan.eventStore.kind = EventStoreKind::HBase;
            plan.eventStore.nameNodes = {u"127.0.0.1:%1"_s.arg(standby.port()),
                                         u"127.0.0.1:%1"_s.arg(otherPort)};
            QList<ServiceState> services = observeOnce(plan, {connectedNode()});
            services.removeIf(
                [&](const ServiceState &state) { return state.port != standby.port(); });
            return serviceHealthName(services.value(0).health);
        };
        QCOMPARE(observeStandbyBeside(active.port()), u"up"_s);
        QCOMPARE(observeStandbyBeside(stopped.port()), u"down"_s);
    }

    void each_server_of_hbase_is_asked()
    {
        DAS_NEEDS_ZOOKEEPER();
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        const test::StandInServices services;
        services.configurePlan(plan);
        test::StandInHBase hbase;
        QVERIFY(hbase.start(plan));
        const auto observe = [&] {
            return serversThatAreNotUp(observeOnce(plan, {connectedNode()}));
        };
        QCOMPARE(observeOnce(plan, {connectedNode()}).size(), 6);
        QCOMPARE(observe(), QString());

        hbase.regionServer.reset(); // ZooKeeper still lists it.
        QCOMPARE(observe(), u"hbase-region-server down"_s);
        QVERIFY(test::removeZnode(plan.eventStore.zookeeperPort, u"/hbase/rs"_s));
        QVERIFY(test::removeZnode(plan.eventStore.zookeeperPort, u"/hbase/master"_s));
        QCOMPARE(observe(), u"hbase-master down, hbase-region-server down"_s);

        const test::FakeNameNode nameNode({.isInSafeMode = true});
        plan.eventStore.hdfs = u"hdfs://127.0.0.1:%1"_s.arg(nameNode.port());
        hbase.zooKeeper.kill();
        QCOMPARE(observe(),
                 u"zookeeper down, hbase-master unknown, hbase-region-server unknown, hdfs down"_s);
    }
};

const test::Registration<TestServiceObserver> registration;

} // namespace das::tst_serviceobserver

#include "tst_serviceobserver.moc"
