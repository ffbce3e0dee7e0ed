#include "base/support/text.h"
#include "operate/rollout/schedulebuilder.h"
#include "operate/status/diagnosis.h"

#include <algorithm>

namespace das {

namespace {

void describeRemovedNodes(ScheduleBuilder &builder, const ClusterState &state)
{
    const QString deployment = lastAppliedDeployment(state);
    QStringList names;
    for (const NodeState &node : state.nodes) {
        for (const KnownNode &removed : node.history.removedNodes.value(deployment))
            names.append(removed.displayName());
    }
    names.removeDuplicates();
    for (const QString &name : deployment.isEmpty() ? QStringList() : names)
        builder.describeUntouchedServer(
            name, Text::tr("was removed by the last deployment and stays stopped: deploy a plan "
                           "that contains it to add it again"));
}

/// The nodes of the plan, sorted by what an undo does to them. Each list is in start order.
struct NodesByUndoAction {
    QHash<QString, QString> restoreTo;
    QStringList nodesToStop = {};
    /// The indexer nodes that were added by the deployment being undone. Before they stop, they
    /// must hand their part of the search index back to the other indexers.
    QStringList indexersToStop = {};
    QStringList nodesToRestart = {};
    /// The nodes whose files an interrupted undo has restored, and whose start is not complete.
    QStringList nodesToStart = {};
    /// These nodes get their previous files, and keep running.
    QStringList nodesToRestoreWithoutRestart = {};
    bool restoresDatabasePassword = false;
    bool splitsCluster = false; ///< True if a restarted server must not meet the running ones.

    bool forcesFullStop() const { return splitsCluster || restoresDatabasePassword; }
};

/// Adds what is left to do for a node whose files an interrupted undo has restored. The removal of
/// a node is repeated, because it continues after the files.
void addRemainingWork(ScheduleBuilder &builder, const NodeState &node,
                      const OperationRecord &record, NodesByUndoAction &nodes)
{
    using enum OperationRecord::ServerGoal;
    if (record.serverGoal == Stopped) {
        nodes.restoreTo[node.node] = node.history.lastBackupName();
        nodes.nodesToStop.append(node.node);
    } else if (record.serverGoal == Running && serverStateOf(node) != ServerState::Running) {
        nodes.nodesToStart.append(node.node);
    } else {
        builder.describeUntouchedServer(node.node, Text::tr("already has its previous files"));
    }
}

void addUndoOfBundles(ScheduleBuilder &builder, const QString &node,
                      const QList<InstalledBundle> &bundles, NodesByUndoAction &nodes)
{
    const NodeState &nodeState = builder.nodeStateByName(node);
    nodes.restoreTo[node] = bundleBefore(bundles, nodeState);
    // Only a deployment over SSH starts a server. Whoever has started it after a later zip, or
    // after a change in its folder, wants it to go on running.
    const InstalledBundle &first = bundles.first();
    const bool hasStartedServer = nodes.restoreTo[node] == "-"_L1 || !first.clusterId.isEmpty();
    if (!first.wasServerRunning && (hasStartedServer || !nodeState.isRunning())) {
        nodes.nodesToStop.append(node);
        if (nodes.restoreTo[node] == "-"_L1 && builder.indexOwners().mustReleaseShards(node))
            nodes.indexersToStop.append(node);
    } else if (!nodeState.isRunning() ||
               std::ranges::any_of(bundles, &InstalledBundle::needsRestart)) {
        nodes.nodesToRestart.append(node);
        nodes.splitsCluster |= std::ranges::any_of(bundles, &InstalledBundle::splitsCluster);
        nodes.restoresDatabasePassword =
            nodes.restoresDatabasePassword || nodeState.history.lastDeploymentChangedPassword;
    } else {
        nodes.nodesToRestoreWithoutRestart.append(node);
        builder.describeUntouchedServer(node, Text::tr("keeps running with its previous files"));
    }
}

NodesByUndoAction groupNodesForUndo(ScheduleBuilder &builder, const ClusterState &state,
                                    const OperationRecords &interrupted)
{
    const QHash<QString, QList<InstalledBundle>> bundlesByNode =
        bundlesToTakeBack(state, interrupted);
    // An undo that was killed while it deleted a folder is finished first, even if its records were
    // in that folder. Nothing else is undone.
    const bool finishesDeletion =
        interrupted.isEmpty() && std::ranges::any_of(state.nodes, &NodeState::isHalfDeleted);
    NodesByUndoAction nodes;
    for (const QString &node : builder.nodesInStartOrder()) {
        const QList<InstalledBundle> bundles = bundlesByNode.value(node);
        if (builder.nodeStateByName(node).isHalfDeleted) {
            nodes.restoreTo[node] = u"-"_s;
            nodes.nodesToStop.append(node);
            continue;
        }
        if (bundles.isEmpty() && !interrupted[node].restoreTo.isEmpty()) {
            addRemainingWork(builder, builder.nodeStateByName(node), interrupted[node], nodes);
            continue;
        }
        if (bundles.isEmpty() && !builder.isRunning(node) &&
            interrupted[node].serverGoal == OperationRecord::ServerGoal::Running) {
            nodes.nodesToStart.append(node); // The interrupted undo has stopped it with all others.
            continue;
        }
        if (bundles.isEmpty() || finishesDeletion) {
            builder.describeUntouchedServer(node, Text::tr("does not change"));
            continue;
        }
        addUndoOfBundles(builder, node, bundles, nodes);
    }
    if (nodes.nodesToStop.size() >= std::ranges::count_if(state.nodes, &NodeState::isInstalled))
        nodes.indexersToStop.clear();
    return nodes;
}

void restoreFiles(ScheduleBuilder &builder, const QStringList &targets,
                  const NodesByUndoAction &nodes)
{
    builder.addBatch(targets,
                     [&nodes](const QString &node) { return RestoreFiles{nodes.restoreTo[node]}; });
}

void stopAddedServers(ScheduleBuilder &builder, const NodesByUndoAction &nodes)
{
    builder.describeNextStep(nodes.nodesToStop,
                             Text::tr("the server stops, and the previous files are restored"));
    builder.addStops(nodes.nodesToStop, [&nodes](const QString &node) {
        return RemoveNode{.restoreTo = nodes.restoreTo[node],
                          .handsOverIndexShards =
                              !nodes.forcesFullStop() && nodes.indexersToStop.contains(node)};
    });
}

void undoByFullStop(ScheduleBuilder &builder, const NodesByUndoAction &nodes)
{
    stopAddedServers(builder, nodes);
    const QStringList needed = builder.stopAll() + nodes.nodesToRestart + nodes.nodesToStart;
    restoreFiles(builder, nodes.nodesToRestart + nodes.nodesToRestoreWithoutRestart, nodes);
    QStringList all = builder.nodesInStartOrder();
    all.removeIf([&needed](const QString &node) { return !needed.contains(node); });
    builder.describeFullStop(all, [&nodes](const QString &node) {
        if (nodes.nodesToStart.contains(node))
            return Text::tr("starts with its previous files");
        if (nodes.splitsCluster)
            return Text::tr("restarts together with all others, because the time zone, the cluster "
                            "domain or the membership settings change");
        if (nodes.restoresDatabasePassword)
            return Text::tr("restarts together with all others; the database must accept the "
                            "previous password");
        return nodes.restoreTo.contains(node) ? Text::tr("restarts with its previous files")
                                              : Text::tr("restarts together with all others");
    });
    builder.start(all);
}

/// Restarts the nodes one after another. Stopped servers come first, and start together, because a
/// server may be unable to finish its start until the others join.
void restartWithPreviousFiles(ScheduleBuilder &builder, const NodesByUndoAction &nodes)
{
    QStringList remaining = builder.restartOrder(nodes.nodesToRestart);
    const auto isStopped = [&builder](const QString &node) { return !builder.isRunning(node); };
    const auto firstRunning = std::stable_partition(remaining.begin(), remaining.end(), isStopped);
    const QStringList stopped(remaining.begin(), firstRunning);
    if (stopped.size() > 1 || (stopped.size() == 1 && !builder.isAnyServerRunning()) ||
        !nodes.nodesToStart.isEmpty()) {
        builder.describeNextStep(stopped + nodes.nodesToStart,
                                 Text::tr("starts with its previous files"));
        restoreFiles(builder, stopped, nodes);
        builder.startOnly(stopped + nodes.nodesToStart);
        remaining.remove(0, stopped.size());
    }
    for (const QString &node : std::as_const(remaining))
        builder.restart(node, Text::tr("restarts with its previous files"),
                        {.restoreTo = nodes.restoreTo[node]});
    builder.makeFirstReceiverActiveAgain();
}

} // namespace

Schedule scheduleUndo(const ClusterPlan &plan, const ClusterState &state, bool isRolling,
                      const OperationRecords &interrupted)
{
    ScheduleBuilder builder(plan, state);
    const NodesByUndoAction nodes = groupNodesForUndo(builder, state, interrupted);
    if (interrupted.isEmpty())
        describeRemovedNodes(builder, state);
    builder.stopFailedServers(nodes.nodesToStart);
    if (nodes.forcesFullStop() || (!isRolling && builder.needsFullStop(nodes.nodesToRestart))) {
        undoByFullStop(builder, nodes);
    } else {
        restartWithPreviousFiles(builder, nodes);
        restoreFiles(builder, nodes.nodesToRestoreWithoutRestart, nodes);
        stopAddedServers(builder, nodes);
    }
    QList<KnownNode> removedNodes;
    for (const QString &id : nodes.nodesToStop) {
        if (nodes.restoreTo[id] != "-"_L1)
            continue;
        removedNodes.append({id, plan.node(id)->ip, plan.node(id)->home});
        builder.replaceActionDescription(
            id, Text::tr("stops and leaves the cluster; the passwords and the key that DAS Setup "
                         "wrote are deleted"));
    }
    for (const NodePlan &node : interrupted.isEmpty() ? QList<NodePlan>() : plan.nodes) {
        // The interrupted undo has removed such a node together with its record.
        if (const NodeState *nodeState = state.find(node.id);
            nodeState != nullptr && !nodeState->isInstalled && !nodeState->isHalfDeleted)
            removedNodes.append({node.id, node.ip, node.home});
    }
    Schedule result = builder.takeSchedule(!interrupted.isEmpty());
    result.resumesOperation = !interrupted.isEmpty();
    result.removedNodes = removedNodes;
    return result;
}

} // namespace das
