#include "operate/status/clusterstate.h"

#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/rules/validate.h"

#include <algorithm>

namespace das {

namespace {

/// Returns true if `known`, a node from the deployment history, is a node of the plan whose
/// installation folder has since been renamed. Such a node must not be treated as removed.
bool wasFolderRenamed(const KnownNode &known, const ClusterPlan &plan, const ClusterState &state)
{
    return std::ranges::any_of(plan.nodes, [&](const NodePlan &node) {
        const NodeState *nodeState = state.find(node.id);
        return node.ip == known.address && nodeState != nullptr &&
               std::ranges::any_of(nodeState->history.previousNodeIdentities,
                                   [&](const NodeIdentity &place) {
                                       return known.hasAddressAndFolder(place.address, place.home);
                                   });
    });
}

bool hasValidIdAddressAndFolder(const KnownNode &known)
{
    ClusterPlan plan;
    // Check the node's ID, address and folder by validating a temporary plan that contains it. Give
    // that plan two nodes, because the address rules are more lenient for a single node.
    plan.nodes.resize(2);
    NodePlan &node = plan.nodes.first();
    node.id = known.id;
    node.ip = known.address;
    node.home = known.home;
    const QStringList keys{u"nodes/0/id"_s, u"nodes/0/ip"_s, u"nodes/0/home"_s};
    return known.home.startsWith(u'/') &&
           std::ranges::none_of(validate(plan, nullptr), [&keys](const Issue &issue) {
               return issue.severity == Severity::Error && keys.contains(issue.where);
           });
}

} // namespace

qint64 NodeObservation::secondsSince(const LoggedError &error) const
{
    return logAgeSeconds + logTimeToSeconds(log->last.time) - logTimeToSeconds(error.last.time);
}

NodeObservation readObservation(const QList<KeyValueLine> &lines)
{
    constexpr int kHexadecimalBase = 16;
    const auto value = [&lines](QLatin1StringView key) {
        return valuesForKey(lines, key).value(0);
    };
    NodeObservation state;
    state.unit = value("unit"_L1);
    state.runsOutsideUnit = value("outside_unit"_L1) == "yes"_L1;
    state.isUnitBusy = value("unit_is_busy"_L1) == "yes"_L1;
    state.isHostPrepared = value("prepared"_L1) == "yes"_L1;
    state.hasSynchronizedArtifacts = value("artifacts"_L1) == "synchronized"_L1;
    state.awaitsFirstCommit = value("artifacts"_L1) == "local"_L1;
    if (!value("server"_L1).isEmpty())
        state.members = valuesForKey(lines, "member"_L1);
    state.logContainsServerStart = value("log_has_start"_L1) == "yes"_L1;
    state.logAgeSeconds = std::max<qint64>(value("log_age"_L1).toLongLong(), 0);
    state.serverUptimeSeconds = value("server_age"_L1).toLongLong();
    state.serverProcessIds = value("server_processes"_L1).split(u' ', Qt::SkipEmptyParts);
    state.adminName = oneLine(value("admin_name"_L1));
    state.logPath = value("log_path"_L1);
    state.heapDump = value("heap_dump"_L1);
    state.isLogDeleted = value("log_is_deleted"_L1) == "yes"_L1;
    for (const QString &crash : valuesForKey(lines, "crash"_L1))
        state.lastCrash = {crash.section(u' ', 1), crash.section(u' ', 0, 0).toLongLong()};
    for (const QString &size : valuesForKey(lines, "folder_size"_L1))
        state.megabytesByFolder[size.section(u'\t', 1)] = size.section(u'\t', 0, 0).toLongLong();
    state.hasPortal = value("portal"_L1) == "yes"_L1;
    state.isServerSuspended = value("suspended"_L1) == "yes"_L1;
    if (const QString freeSpace = value("free_megabytes"_L1); !freeSpace.isEmpty())
        state.freeMegabytes = freeSpace.toLongLong();
    for (const QString &ports : valuesForKey(lines, "ports"_L1)) {
        state.openPorts.emplace();
        for (const QString &port : ports.split(u' ', Qt::SkipEmptyParts))
            state.openPorts->append(port.toInt(nullptr, kHexadecimalBase));
    }
    state.certificate = serverCertificate(QByteArray::fromHex(value("certificates"_L1).toLatin1()),
                                          value("key_alias"_L1));
    for (const QString &executor : valuesForKey(lines, "ended_executor"_L1))
        state.exitedSparkExecutors.append(
            {executor.section(u'\t', 0, 0), executor.section(u'\t', 1)});
    return state;
}

QSet<QString> nodesInClusterWith(const QString &memberId, const ClusterPlan &plan,
                                 const ClusterState &state)
{
    QHash<QString, QString> runningNodeByEndpoint;
    for (const NodeState &nodeState : state.nodes) {
        if (const NodePlan *node = plan.node(nodeState.node);
            node != nullptr && nodeState.isRunning())
            runningNodeByEndpoint.insert(node->endpoint(), node->id);
    }
    QHash<QString, QStringList> clusterPeersByNodeId;
    for (const NodeState &nodeState : state.nodes) {
        for (const QString &endpoint : nodeState.members) {
            if (const QString other = runningNodeByEndpoint.value(endpoint); !other.isEmpty()) {
                clusterPeersByNodeId[nodeState.node].append(other);
                clusterPeersByNodeId[other].append(nodeState.node);
            }
        }
    }
    QSet<QString> members;
    for (QStringList unvisited{memberId}; !unvisited.isEmpty();) {
        const QString node = unvisited.takeLast();
        members.insert(node);
        unvisited += clusterPeersByNodeId.take(node);
    }
    return members;
}

SparkMasterState stateOfSparkMasters(const ClusterPlan &plan, const ClusterState &state)
{
    QList<SparkMasterState> masters;
    for (const NodePlan &analyzer : plan.nodesWith(Role::Analyzer)) {
        const NodeState *node = state.find(analyzer.id);
        if (node == nullptr || !node->wasInspected())
            masters.append(SparkMasterState::Unknown);
        else if (node->sparkMaster)
            masters.append(*node->sparkMaster);
    }
    return masters.isEmpty() ? SparkMasterState::Unknown : std::ranges::max(masters);
}

Result<> checkPlanIsConfirmed(const ClusterPlan &plan, const ClusterState &state)
{
    const auto isUnknown = [&state](const NodePlan &node) {
        const auto listsHost = [&node](const NodeState &other) {
            return std::ranges::count(other.history.nodes, node.ip, &KnownNode::address) > 0;
        };
        const NodeState *own = state.find(node.id);
        return (own == nullptr || !own->isInstalled) &&
               std::ranges::none_of(state.nodes, listsHost);
    };
    const auto unknown = std::ranges::find_if(plan.nodes, isUnknown);
    for (const NodeState &node : unknown == plan.nodes.end() ? QList<NodeState>() : state.nodes) {
        const ClusterPlan stored = node.history.storedPlan().value_or(ClusterPlan());
        for (const NodePlan &deployed : stored.nodes) {
            if (std::ranges::count(plan.nodes, deployed.ip, &NodePlan::ip) == 0)
                return fail(Text::tr("Nothing was changed, because the nodes may belong to another "
                                     "cluster: theirs has %1, but not %2. Use the plan that was "
                                     "deployed, or import it from the nodes")
                                .arg(oneLine(KnownNode{deployed.id, deployed.ip, {}}.displayName()),
                                     unknown->id));
        }
    }
    return {};
}

QList<KnownNode> nodesMissingFromPlan(const ClusterPlan &plan, const ClusterState &state)
{
    QSet<QString> seenAddressesAndFolders;
    for (const NodePlan &node : plan.nodes)
        seenAddressesAndFolders.insert(node.ip + u'\t' + node.home);
    QList<KnownNode> missing;
    for (const NodeState &nodeState : state.nodes) {
        for (const KnownNode &known : nodeState.history.nodes) {
            const QString place = known.address + u'\t' + known.home;
            if (seenAddressesAndFolders.contains(place))
                continue;
            seenAddressesAndFolders.insert(place);
            if (hasValidIdAddressAndFolder(known) && !wasFolderRenamed(known, plan, state))
                missing.append(known);
        }
    }
    return missing;
}

} // namespace das
