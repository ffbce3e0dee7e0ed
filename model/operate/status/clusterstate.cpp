#include "operate/status/clusterstate.h"

#include "base/pack/homeinmemory.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/rules/validate.h"

#include <algorithm>

#include <QUuid>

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

void readFileHashes(const QList<KeyValueLine> &lines, NodeState &state)
{
    constexpr qsizetype kHashLength = 64;
    constexpr qsizetype kPathOffsetInHashLine = kHashLength + 2;
    for (const QString &line : valuesForKey(lines, "file"_L1))
        state.fileHashes.insert(line.mid(kPathOffsetInHashLine), line.left(kHashLength));
    for (const QString &path : valuesForKey(lines, "missing_file"_L1))
        state.fileHashes.insert(path, {});
}

/// Returns the files of the node's memory that the command "inspect" has printed.
HomeInMemory readMemory(const QList<KeyValueLine> &lines)
{
    HomeInMemory memory;
    QString path;
    for (const auto &[key, value] : lines) {
        if (key == "memory"_L1)
            memory.files.insert(path = value, {});
        else if (key == "line"_L1)
            memory.files[path].bytes += value.toUtf8() + '\n';
    }
    return memory;
}

/// The file has the server that must restart, the bundle with which it has started, and "all" if
/// all servers must restart together.
RestartNeed findOpenRestart(const HomeInMemory &memory, const QString &server)
{
    const QStringList fields =
        QString::fromUtf8(bytesOrEmpty(memory, u"das-setup/open-restart"_s)).trimmed().split(u' ');
    if (server.isEmpty() || fields.first() != server)
        return RestartNeed::None;
    return fields.last() == restartNeedWord(RestartNeed::AllServersTogether)
               ? RestartNeed::AllServersTogether
               : RestartNeed::ThisServer;
}

/// Copies the additional values that `node.sh inspect --observe` prints into `state`.
void parseMonitoringValues(const QList<KeyValueLine> &lines, NodeState &state)
{
    constexpr int kHexadecimalBase = 16;
    const auto value = [&lines](QLatin1StringView key) {
        return valuesForKey(lines, key).value(0);
    };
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
}

} // namespace

qint64 NodeState::secondsSince(const LoggedError &error) const
{
    return logAgeSeconds + logTimeToSeconds(log->last.time) - logTimeToSeconds(error.last.time);
}

QStringList NodeState::editedPaths() const
{
    const InstalledBundle installed = history.installed();
    QStringList paths;
    for (const RecordedFile &file : installed.files) {
        const QString hash = fileHashes.value(file.path, file.installed);
        // A node that has a driver of its own does not take the spare one of a zip.
        const bool isSpareJar = file.isJar() && hash.isEmpty() && installed.runId.isEmpty();
        if (hash != file.installed && !isSpareJar && !isChangeInterrupted)
            paths.append(file.path);
    }
    return paths;
}

const NodeState *ClusterState::find(const QString &node) const
{
    const auto found = std::ranges::find(nodes, node, &NodeState::node);
    return found == nodes.end() ? nullptr : &*found;
}

void ClusterState::update(const NodeState &state)
{
    const auto found = std::ranges::find(nodes, state.node, &NodeState::node);
    if (found == nodes.end())
        nodes.append(state);
    else
        *found = state;
}

NodeState readNodeState(const QString &node, const QList<KeyValueLine> &lines,
                        const NodeIdentity &identity)
{
    const auto value = [&lines](QLatin1StringView key) {
        return valuesForKey(lines, key).value(0);
    };
    NodeState state{.node = node, .observedAt = QDateTime::currentDateTimeUtc()};
    // node.sh prints the key "installed" last. If that key is missing, the output was cut off.
    if (value("installed"_L1).isEmpty()) {
        state.failure = {Text::tr("The status of the node is incomplete"), Text::tr("Try again")};
        return state;
    }
    state.isInstalled = value("installed"_L1) == "yes"_L1;
    state.otherHome = oneLine(value("other_home"_L1));
    const HomeInMemory memory = readMemory(lines);
    if (const QUuid id(
            QString::fromUtf8(bytesOrEmpty(memory, kStateFolderName + u"/installation-id"_s))
                .trimmed());
        !id.isNull())
        state.installationId = id.toString(QUuid::WithoutBraces);
    state.folderId = value("folder_id"_L1);
    state.isHalfUnpacked = value("half_unpacked"_L1) == "yes"_L1;
    state.isHalfDeleted = value("half_deleted"_L1) == "yes"_L1;
    state.server = value("server"_L1);
    state.unit = value("unit"_L1);
    state.runsOutsideUnit = value("outside_unit"_L1) == "yes"_L1;
    state.isUnitBusy = value("unit_is_busy"_L1) == "yes"_L1;
    for (const QString &line : valuesForKey(lines, "replaced_database"_L1)) {
        const QStringList fields = line.split(u'\t');
        state.replacedDatabases.append({oneLine(fields.value(0)), oneLine(fields.value(1)),
                                        oneLine(fields.value(2)), fields.value(3).toLongLong()});
    }
    state.otherNode = oneLine(value("other_node"_L1));
    state.hasRun = value("has_run"_L1) == "yes"_L1;
    state.hostTimeZone = oneLine(value("host_time_zone"_L1));
    state.serverTimeZone = oneLine(value("server_time_zone"_L1));
    state.executorTimeZone = oneLine(value("executor_time_zone"_L1));
    state.isHostPrepared = value("prepared"_L1) == "yes"_L1;
    state.hasSynchronizedArtifacts = value("artifacts"_L1) == "synchronized"_L1;
    state.awaitsFirstCommit = value("artifacts"_L1) == "local"_L1;
    if (const QString lock = value("lock"_L1); !lock.isEmpty())
        state.lock = {lock.section(u' ', 0, 0), lock.section(u' ', 1)};
    if (state.isInstalled)
        state.recordStamp = value("record_stamp"_L1);
    state.isChangeInterrupted = value("interrupted"_L1) == "yes"_L1;
    state.openRestart = findOpenRestart(memory, state.server);
    state.history = readHistoryOfFiles(memory, identity);
    state.history.lastDeploymentChangedPassword = value("backup_changes_password"_L1) == "yes"_L1;
    readFileHashes(lines, state);
    state.jarPaths = valuesForKey(lines, "jar"_L1);
    state.indexId = value("index_id"_L1);
    if (state.isRunning())
        state.members = valuesForKey(lines, "member"_L1);
    parseMonitoringValues(lines, state);
    state.logContainsServerStart = value("log_has_start"_L1) == "yes"_L1;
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

NodeAgreement findAgreement(const ClusterPlan &plan, const ClusterState &state, NodePlace place)
{
    QMap<QString, NodeHistory> histories;
    for (const NodeState &node : state.nodes) {
        if (node.isInstalled && plan.node(node.node) != nullptr)
            histories.insert(node.node, node.history);
    }
    return compareNodeHistories(plan, histories, place);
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

void separateOtherClusters(ClusterState &state, const NodeAgreement &agreement)
{
    for (NodeState &node : state.nodes) {
        const bool isForeign = agreement.foreignNodes.contains(node.node);
        if (isForeign)
            node.history = {.bundles = node.history.bundles};
        // A bundle without an ID belongs to the same cluster as the bundle before it.
        bool isOfOtherCluster = isForeign;
        for (InstalledBundle &bundle : node.history.bundles) {
            if (!bundle.clusterId.isEmpty())
                isOfOtherCluster = bundle.clusterId != agreement.clusterId;
            bundle.belongsToOtherCluster |= isOfOtherCluster;
        }
    }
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
