#include "operate/status/serviceobserver.h"

#include "base/plan/databaseservers.h"
#include "base/plan/hdfs.h"
#include "base/plan/zookeeper.h"
#include "base/profile/ports.h"
#include "base/support/text.h"
#include "operate/status/servicerequest.h"
#include "setup/services/blocking.h"
#include "setup/services/databases/databasehosts.h"
#include "setup/services/hadoop/hbaseregistry.h"
#include "setup/services/hadoop/namenode.h"
#include "setup/services/hadoop/zookeeperhandshake.h"
#include "setup/services/pings.h"
#include "setup/services/svn/svnhandshake.h"

#include <QUrl>

#include <algorithm>

namespace das {

namespace {

/// OpenSSH allows ten sessions on one connection by default, and hardened hosts often four. A
/// monitor keeps one of them open.
constexpr qsizetype kMaxParallelPings = 3;
/// A server is down if this many nodes get no connection, and none gets one.
constexpr qsizetype kNodesToConfirmOutage = 2;

ProbeError pingPort(ProbeRun &run, const QString &host, int port)
{
    ProbeSocket socket(run, host, port);
    return socket.connectToHost() ? ProbeError() : socket.fault(u"TCP"_s);
}

Ping databasePing(const DatabaseType &type)
{
    if (isMySql(type))
        return pingMySql;
    return type.name == "postgresql"_L1 ? pingPostgres : pingPort;
}

Ping subversionPing(const SvnTarget &repository)
{
    return [repository](ProbeRun &run, const QString &host, int port) -> ProbeError {
        constexpr int kFirstServerErrorStatus = 500;
        const auto handshake =
            performSvnHandshake({repository.scheme, host, port, repository.url}, run);
        if (!handshake)
            return handshake.error();
        if (handshake->http.status < kFirstServerErrorStatus)
            return {};
        return {Text::tr("The server responds with the HTTP status %1").arg(handshake->http.status),
                Text::tr("Read the server's log"), ProbeError::Kind::NotServing};
    };
}

QString adviceToStart(ServiceKind kind)
{
    switch (kind) {
    case ServiceKind::ZooKeeper:
        return Text::tr("Start ZooKeeper. Then check HBase, whose servers stop after a long outage "
                        "of the quorum");
    case ServiceKind::HBaseMaster:
        return Text::tr("If it runs, check its load and its log. Otherwise start it: "
                        "bin/hbase-daemon.sh start master");
    case ServiceKind::RegionServer:
        return Text::tr("If it runs, check its load and its log. Otherwise start it: "
                        "bin/hbase-daemon.sh start regionserver");
    case ServiceKind::DataNode:
        return Text::tr("Start that DataNode. Then restart HBase's region servers, which can keep "
                        "refusing events, and its master if that has stopped");
    case ServiceKind::Database:
    case ServiceKind::Hdfs:
    case ServiceKind::Subversion:
        break;
    }
    return Text::tr("Start that server. If it runs, check its load, its address and the firewall");
}

ServiceState withResult(ServiceState server, ServiceHealth health, const QString &message,
                        const QString &remedy = {})
{
    server.health = health;
    server.message = message;
    server.remedy = remedy;
    return server;
}

/// Returns the state of a server that was reached. `error` is the result of its ping.
ServiceState withResponse(ServiceState server, const ProbeError &error)
{
    server.isStandby = error.kind == ProbeError::Kind::Standby;
    if (error.summary.isEmpty())
        return withResult(server, ServiceHealth::Up, {});
    const bool isDown = error.kind == ProbeError::Kind::NotServing;
    return withResult(server, isDown ? ServiceHealth::Down : ServiceHealth::Unknown, error.summary,
                      error.hint);
}

/// A standby NameNode is up beside an active one, and down if no other one can be active.
void judgeStandbyNameNodes(QList<ServiceState> &services)
{
    const auto hasOtherNameNode = [&services](ServiceHealth health) {
        return std::ranges::any_of(std::as_const(services), [health](const ServiceState &other) {
            return other.kind == ServiceKind::Hdfs && !other.isStandby && other.health == health;
        });
    };
    for (ServiceState &server : services) {
        if (server.isStandby && hasOtherNameNode(ServiceHealth::Up))
            server = withResult(server, ServiceHealth::Up, {});
        else if (server.isStandby && !hasOtherNameNode(ServiceHealth::Unknown))
            server.health = ServiceHealth::Down;
    }
}

ServiceState hbaseMasterAt(const HBaseServer &server)
{
    return {ServiceKind::HBaseMaster, Text::tr("HBase master"), server.host, server.port};
}

ServiceState regionServerAt(const HBaseServer &server)
{
    return {ServiceKind::RegionServer, Text::tr("HBase region server"), server.host, server.port};
}

/// Returns the region server without which HBase serves no table, if ZooKeeper does not list it as
/// running. The entry of the catalog table outlives its server, and so still tells the address.
std::optional<ServiceState> findMissingRegionServer(const HBaseRegistry &registry)
{
    const ServiceState server = regionServerAt(registry.metaTableServer.value_or(HBaseServer()));
    if (registry.regionServers.isEmpty())
        return withResult(server, ServiceHealth::Down, Text::tr("HBase has no region server"),
                          adviceToStart(server.kind));
    if (registry.isMetaTableServerRunning())
        return std::nullopt;
    return withResult(
        server, ServiceHealth::Down, Text::tr("No running region server has the catalog of HBase"),
        Text::tr(
            "Wait until the master has assigned it. If that takes minutes, read the master's log"));
}

} // namespace

/// A server to ask. Without a `ping`, `server` already has its final state.
struct ServiceObserver::Target {
    ServiceState server;
    Ping ping = {};
};

ServiceObserver::ServiceObserver(ClusterPlan plan, CancelCheck isCancelled)
    : m_plan(std::move(plan)),
      m_isCancelled(std::move(isCancelled))
{
}

QList<ServiceState> ServiceObserver::observe(const QList<ObservingNode> &nodes)
{
    m_nodes = nodes;
    QList<ServiceState> services = askAll(databaseTargets() + otherTargetsOfPlan());
    if (m_plan.eventStore.nameNodes.size() > 1)
        judgeStandbyNameNodes(services);
    if (m_plan.eventStore.kind == EventStoreKind::HBase)
        services += observeHBase(services);
    if (m_nextDataNodeObservation.hasExpired())
        observeDataNodes(services);
    services += m_dataNodes;
    std::ranges::stable_sort(services, {}, &ServiceState::kind);
    return services;
}

QList<ServiceObserver::Target> ServiceObserver::databaseTargets() const
{
    QList<Target> targets;
    for (const DatabaseServer &database : databaseServers(m_plan)) {
        const DatabaseConnection &connection = database.plan.connection();
        ServiceState server{.title = databaseServerDisplayName(database.plan, connection),
                            .connection = connection.name};
        for (const PlannedDatasource &datasource : plannedDatasources({database.plan, nullptr, {}}))
            server.purposes.append(datasource.purpose);
        const bool isSupported = unsupportedJdbcScheme(database.plan, connection).isEmpty();
        for (const HostAndPort &host : hostsInFailoverOrder(connection)) {
            server.host = host.name.trimmed();
            server.port = host.port;
            if (isSupported && !server.host.isEmpty() && isValidPortNumber(server.port))
                targets.append({server, databasePing(*connection.type)});
            else
                targets.append(
                    {withResult(server, ServiceHealth::Unknown,
                                Text::tr("DAS Setup cannot ask the server of this JDBC URL"))});
        }
    }
    return targets;
}

QList<ServiceObserver::Target> ServiceObserver::otherTargetsOfPlan() const
{
    QList<Target> targets;
    const EventStorePlan &store = m_plan.eventStore;
    for (const auto &[host, port] : zooKeeperServers(store))
        targets.append({{ServiceKind::ZooKeeper, u"ZooKeeper"_s, host, port}, pingZooKeeper});
    for (const QUrl &url :
         store.kind == EventStoreKind::HBase ? nameNodeUrls(store) : QList<QUrl>()) {
        const ServiceState hdfs{ServiceKind::Hdfs, u"HDFS"_s, url.host(), url.port()};
        // A URL without a port may name a group of NameNodes, which is not a host.
        if (hdfs.host.isEmpty() || hdfs.port < 0)
            targets.append({withResult({hdfs.kind, hdfs.title}, ServiceHealth::Unknown,
                                       Text::tr("The plan does not have the host and port of the "
                                                "NameNode (eventStore/hdfs)"))});
        else
            targets.append({hdfs, pingNameNode});
    }
    if (m_plan.deploymentSync.kind == DeploymentSyncKind::Svn) {
        const ServiceState subversion{ServiceKind::Subversion, u"Subversion"_s};
        if (const ProbeResult<SvnTarget> url = parseSvnUrl(m_plan.deploymentSync.url))
            targets.append(
                {{subversion.kind, subversion.title, url->host, url->port}, subversionPing(*url)});
        else
            targets.append({withResponse(subversion, url.error())});
    }
    return targets;
}

/// Reads the servers of HBase from a ZooKeeper server that is up in `services`, and asks each one.
/// ZooKeeper alone would list a dead server until its session has expired.
QList<ServiceState> ServiceObserver::observeHBase(const QList<ServiceState> &services)
{
    const auto unknownServers = [](const QString &reason, const QString &remedy) {
        return QList{withResult(hbaseMasterAt({}), ServiceHealth::Unknown, reason, remedy),
                     withResult(regionServerAt({}), ServiceHealth::Unknown, reason)};
    };
    const auto zooKeeper = std::ranges::find_if(services, [](const ServiceState &service) {
        return service.kind == ServiceKind::ZooKeeper && service.health == ServiceHealth::Up;
    });
    if (zooKeeper == services.end())
        return unknownServers(Text::tr("It cannot be found without ZooKeeper"), {});
    HBaseRegistry registry;
    const auto readRegistry = [this, &registry](ProbeRun &run, const QString &host, int port) {
        const auto result =
            readHBaseRegistryAt(run, {.name = host, .port = port}, m_plan.eventStore);
        registry = result.value_or(registry);
        return result ? ProbeError() : ProbeError{result.error().summary, result.error().hint};
    };
    if (const ServiceState read = ask({*zooKeeper, readRegistry}); read.health != ServiceHealth::Up)
        return unknownServers(read.message, read.remedy);

    QList<Target> targets;
    if (registry.master)
        targets.append({hbaseMasterAt(*registry.master), pingHBaseMaster});
    else
        targets.append({withResult(hbaseMasterAt({}), ServiceHealth::Down,
                                   Text::tr("HBase has no active master"),
                                   adviceToStart(ServiceKind::HBaseMaster))});
    if (const std::optional<ServiceState> missing = findMissingRegionServer(registry))
        targets.append({*missing});
    for (const HBaseServer &registered : std::as_const(registry.regionServers)) {
        // A restarted server is listed twice, until the session of its former process has expired.
        const ServiceState server = regionServerAt(registered);
        if (std::ranges::none_of(targets, [&server](const Target &target) {
                return target.server.kind == server.kind &&
                       target.server.address() == server.address();
            }))
            targets.append({server, pingRegionServer});
    }
    return askAll(targets);
}

/// Reads the DataNodes from the web server of the active NameNode in `services`. If that server is
/// not on a default port, they remain unknown and are not listed.
void ServiceObserver::observeDataNodes(const QList<ServiceState> &services)
{
    constexpr std::chrono::seconds kInterval{30};
    m_dataNodes.clear();
    const auto nameNode = std::ranges::find_if(services, [](const ServiceState &service) {
        return service.kind == ServiceKind::Hdfs && service.health == ServiceHealth::Up &&
               !service.isStandby;
    });
    if (nameNode == services.end())
        return;
    m_nextDataNodeObservation.setRemainingTime(kInterval);
    QList<DataNode> dataNodes;
    const auto fetch = [&dataNodes](ProbeRun &run, const QString &host, int port) {
        dataNodes = fetchDataNodes(run, host, port);
        return ProbeError();
    };
    for (const int port : kNameNodeWebPorts) {
        if (dataNodes.isEmpty())
            ping({{ServiceKind::Hdfs, {}, nameNode->host, port}, fetch}, m_nodes.value(0));
    }
    for (const auto &[host, port, isSilent] : std::as_const(dataNodes)) {
        const ServiceState server{ServiceKind::DataNode, u"HDFS DataNode"_s, host, port};
        m_dataNodes.append(isSilent ? withResult(server, ServiceHealth::Down,
                                                 Text::tr("It no longer reports to the NameNode"),
                                                 adviceToStart(server.kind))
                                    : withResult(server, ServiceHealth::Up, {}));
    }
}

QList<ServiceState> ServiceObserver::askAll(const QList<Target> &targets)
{
    QList<ServiceState> states(targets.size());
    runInParallel(
        targets.size(),
        [&](qsizetype i) { states[i] = targets[i].ping ? ask(targets[i]) : targets[i].server; },
        kMaxParallelPings);
    return states;
}

ServiceState ServiceObserver::ask(const Target &target)
{
    std::optional<ProbeError> response;
    ProbeError failure;
    QStringList disconnectedNodes;
    for (const ObservingNode &node : std::as_const(m_nodes)) {
        if (response ? !node.isSuspect : disconnectedNodes.size() >= kNodesToConfirmOutage)
            continue;
        const std::optional<ProbeError> result = ping(target, node);
        if (result && result->kind == ProbeError::Kind::Unreachable) {
            failure = *result;
            disconnectedNodes.append(node.id);
        } else if (!response) {
            response = result;
        }
    }
    if (!response && disconnectedNodes.isEmpty())
        return askFromThisComputer(target);
    if (target.server.kind !=
        ServiceKind::Database) // Only a database explains why it refuses a host.
        failure.hint.clear();
    const QString observation =
        Text::tr("Asked from %1: %2").arg(disconnectedNodes.join(u", "_s), failure.summary);
    ServiceState server =
        response
            ? withResponse(target.server, *response)
            : withResult(target.server, ServiceHealth::Down, observation,
                         failure.hint.isEmpty() ? adviceToStart(target.server.kind) : failure.hint);
    if (server.health == ServiceHealth::Up && !disconnectedNodes.isEmpty())
        server = withResult(
            server, server.health, observation,
            failure.hint.isEmpty()
                ? Text::tr(
                      "Check the firewall, and whether that host can resolve the server's name")
                : failure.hint);
    server.disconnectedNodes = disconnectedNodes;
    return server;
}

ServiceState ServiceObserver::askFromThisComputer(const Target &target)
{
    const std::optional<ProbeError> result = ping(target, {});
    if (result && result->kind != ProbeError::Kind::Unreachable)
        return withResponse(target.server, *result);
    return withResult(
        target.server, ServiceHealth::Unknown,
        Text::tr("Asked only from this computer: %1")
            .arg(result ? result->summary : Text::tr("Stopped")),
        Text::tr("To ask it from a node, DAS Setup needs SSH access to a host that has Bash"));
}

std::optional<ProbeError> ServiceObserver::ping(const Target &target, const ObservingNode &node)
{
    const ServiceState &server = target.server;
    const QStringList key{node.id, server.connection, server.address()};
    QMutexLocker lock(&m_waitingRequestsMutex);
    std::shared_ptr<ServiceRequest> request = m_waitingRequests.take(key);
    lock.unlock();
    if (m_isCancelled())
        return std::nullopt;
    // A host resolves the name as its server does. This computer lacks the nodes' hosts file.
    const QString host = node.bashCommandLine.isEmpty()
                             ? plannedHostAddresses(m_plan).value(server.host, server.host)
                             : server.host;
    if (!request || !request->isWaiting())
        request =
            std::make_shared<ServiceRequest>(target.ping, host, server.port, node.bashCommandLine);
    std::optional<ProbeError> result = request->waitForResult(m_isCancelled);
    if (server.kind == ServiceKind::Database && request->isWaiting()) {
        lock.relock();
        m_waitingRequests.insert(key, request);
    }
    return result;
}

} // namespace das
