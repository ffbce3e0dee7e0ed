#include "sandbox/sandboxplan.h"

#include "base/network/directsocket.h"
#include "base/pack/jardownloads.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "setup/services/hosts/localports.h"

#include <QFileInfo>
#include <QTcpServer>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

/// The IP address of the sandbox's nodes. A cluster member cannot use 127.0.0.1, so this is another
/// loopback address (facts: clustering, addresses).
const QString kSandboxNodeAddress = u"127.0.0.2"_s;
const QString kSandboxDatabaseAndSvnAddress = u"127.0.0.1"_s;

/// Returns `port` if it is free, and otherwise any free port. `reservation` listens on the returned
/// port, so that a later call cannot choose the same one.
int reservePreferredOrFreePort(int port, QTcpServer &reservation)
{
    if (port <= 0 || !reservation.listen(QHostAddress::LocalHost, quint16(port)))
        reservation.listen(QHostAddress::LocalHost);
    return reservation.serverPort();
}

/// Increments the node's Hazelcast port and port offset until none of its ports is in use on this
/// computer or listed in `planned`, then adds its ports to `planned`. Gives up after 100 attempts;
/// the connection test then reports the conflict.
void moveNodeToFreePorts(const ClusterPlan &plan, const ProductProfile &profile, NodePlan &node,
                         QSet<int> &planned)
{
    constexpr int kMaxAttempts = 100;
    const auto isPortAvailable = [&planned](const EffectivePort &port) {
        return !planned.contains(port.number) && !isPortTaken({}, port.number);
    };
    for (int attempt = 0; attempt < kMaxAttempts; ++attempt) {
        if (std::ranges::all_of(effectivePorts(profile, plan, node), isPortAvailable))
            break;
        ++node.port;
        ++node.portOffset;
    }
    for (const EffectivePort &port : effectivePorts(profile, plan, node))
        planned.insert(port.number);
}

/// Gives the two nodes different roles. A host can run only one analyzer (facts: spark, symbolic
/// link), and in DAS 3.0.x only one receiver (facts: ports, port offset).
void useTwoNodesOnOneHost(ClusterPlan &plan)
{
    plan.pattern = Pattern::Custom;
    plan.nodes[0].roles = Role::Receiver | Role::Indexer;
    plan.nodes[1].roles = Role::Analyzer | Role::Dashboard;
    plan.spark = {};
    for (NodePlan &node : plan.nodes)
        node.ip = kSandboxNodeAddress;
}

/// Uses the nodes of WSO2's guide, each with a loopback address of its own. They never start, so
/// the limits of one host do not matter.
void useSevenSampleNodes(ClusterPlan &plan)
{
    const ClusterPlan guide = samplePlan(Pattern::FullyDistributed, plan.product);
    plan.pattern = guide.pattern;
    plan.nodes = guide.nodes;
    plan.spark.symbolicLink.clear();
    plan.deploymentSync.autoCommitNodeId = guide.deploymentSync.autoCommitNodeId;
    for (quint32 address = QHostAddress(kSandboxNodeAddress).toIPv4Address();
         NodePlan &node : plan.nodes)
        node.ip = QHostAddress(address++).toString();
}

} // namespace

ClusterPlan sandboxPlan(const ProductProfile &profile, const QString &pack, const QString &folder)
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, profile.id);
    plan.source = pack;
    plan.name = u"Sandbox"_s;
    plan.cluster.domain = u"sandbox.domain"_s;
    plan.connection().host = kSandboxDatabaseAndSvnAddress;
    plan.connection().port = 0;
    plan.connection().user = u"das"_s;
    plan.deploymentSync.url = u"svn://%1/artifacts"_s.arg(kSandboxDatabaseAndSvnAddress);
    if (usesSamplePack(plan))
        useSevenSampleNodes(plan);
    else
        useTwoNodesOnOneHost(plan);
    for (NodePlan &node : plan.nodes) {
        node.hostName = node.managementHostName = node.ip;
        node.home = folder + u'/' + node.id;
    }
    useDefaultSettings(plan);
    useFreePorts(plan, profile);
    return plan;
}

bool isSandboxPlan(const ClusterPlan &plan, const QString &folder)
{
    const auto isInSandboxFolder = [&folder](const NodePlan &node) {
        return QFileInfo(QFileInfo(node.home).path()) == QFileInfo(folder);
    };
    const QString svnHost = QUrl(plan.deploymentSync.url).host();
    return plan.connections.size() == 1 &&
           plan.connection().host == kSandboxDatabaseAndSvnAddress &&
           plan.connection().url.isEmpty() && svnHost == kSandboxDatabaseAndSvnAddress &&
           std::ranges::all_of(plan.nodes, isInSandboxFolder);
}

void useFreePorts(ClusterPlan &plan, const ProductProfile &profile)
{
    Direct<QTcpServer> databasePortReservation;
    plan.connection().port =
        reservePreferredOrFreePort(plan.connection().port, databasePortReservation);
    Direct<QTcpServer> svnPortReservation;
    QUrl svnUrl(plan.deploymentSync.url);
    svnUrl.setPort(reservePreferredOrFreePort(svnUrl.port(), svnPortReservation));
    plan.deploymentSync.url = svnUrl.toString();
    QHash<QString, QSet<int>> plannedByAddress;
    for (NodePlan &node : plan.nodes)
        moveNodeToFreePorts(plan, profile, node, plannedByAddress[node.ip]);
}

} // namespace das
