#include "operate/rollout/schedule.h"

#include "base/profile/startline.h"
#include "base/support/text.h"
#include "operate/rollout/formernodes.h"
#include "operate/rollout/schedulebuilder.h"

#include <algorithm>

namespace das {

namespace {

bool isRestartOverdue(const NodeState &state)
{
    return state.openRestart != RestartNeed::None;
}

/// Lists, for display, the names of the changed files that need the restart `need`.
/// Files with a new password are grouped, as in "password (master-datasources.xml), carbon.xml".
QString describeFilesThatNeed(RestartNeed need, const PendingChanges &pending)
{
    QStringList filesWithNewPassword;
    QStringList names;
    for (const PendingFileChange &file : pending.files) {
        if (file.restartNeed == need)
            (file.replacesPassword ? filesWithNewPassword : names)
                .append(file.path.section(u'/', -1));
    }
    if (!filesWithNewPassword.isEmpty())
        names.prepend(Text::tr("password (%1)").arg(filesWithNewPassword.join(u", "_s)));
    return names.join(u", "_s);
}

QString restartReason(const PendingChanges &pending)
{
    if (const QString files = describeFilesThatNeed(RestartNeed::ThisServer, pending);
        !files.isEmpty())
        return Text::tr("restarts: %1").arg(files);
    if (pending.changesIndexId())
        return Text::tr("restarts, because it gets its own index node ID");
    return pending.changesStartCommand()
               ? Text::tr("restarts, because its start command changes")
               : Text::tr("restarts, because its files have changed since it started");
}

/// The nodes of the plan, grouped by the action that they need. Each list is in start order.
struct NodesByAction {
    QHash<QString, PendingChanges> pending;
    QStringList nodesToStart = {};
    QStringList nodesToRestart = {};
    /// These nodes get files or host settings, and keep running.
    QStringList nodesToUpdateWithoutRestart = {};
    bool replacesPassword = false;
    bool splitsCluster = false; ///< True if a restarted server must not meet the running ones.

    bool forcesFullStop() const { return splitsCluster || replacesPassword; }
};

NodesByAction groupNodesByAction(ScheduleBuilder &builder,
                                 const QList<PendingChanges> &pendingChangesPerNode)
{
    NodesByAction nodes;
    for (const PendingChanges &pending : pendingChangesPerNode)
        nodes.pending.insert(pending.changes.nodeId, pending);
    for (const QString &node : builder.nodesInStartOrder()) {
        const NodeState &state = builder.nodeStateByName(node);
        const PendingChanges &pending = nodes.pending[node];
        const RestartNeed need = std::max(pending.restartNeed(), state.openRestart);
        if (!builder.isRunning(node)) {
            nodes.nodesToStart.append(node);
        } else if (need == RestartNeed::AllServersTogether) {
            nodes.nodesToRestart.append(node);
            nodes.splitsCluster = true;
        } else if (need == RestartNeed::ThisServer) {
            nodes.nodesToRestart.append(node);
            nodes.replacesPassword =
                nodes.replacesPassword ||
                std::ranges::any_of(pending.files, &PendingFileChange::replacesPassword) ||
                (isRestartOverdue(state) && state.history.lastDeploymentChangedPassword);
        } else if (!pending.files.isEmpty() || pending.installsBundle || !state.isHostPrepared) {
            nodes.nodesToUpdateWithoutRestart.append(node);
        }
    }
    return nodes;
}

void scheduleInstallation(ScheduleBuilder &builder, const QStringList &targets,
                          const NodesByAction &nodes)
{
    builder.addBatch(targets, [&nodes](const QString &node) {
        if (nodes.splitsCluster)
            return InstallFiles{RestartNeed::AllServersTogether};
        return InstallFiles{nodes.nodesToUpdateWithoutRestart.contains(node)
                                ? RestartNeed::None
                                : RestartNeed::ThisServer};
    });
}

void scheduleChangeByFullStop(ScheduleBuilder &builder, const NodesByAction &nodes,
                              const QList<KnownNode> &nodesToRemove)
{
    const QStringList all = builder.nodesInStartOrder();
    scheduleInstallation(builder, all, nodes);
    // With the old password or membership settings, a removed node could not start again to hand
    // over its part of the search index.
    builder.remove(nodesToRemove, Text::tr("is no longer in the plan"), !nodes.forcesFullStop());
    builder.stopAll();
    builder.describeFullStop(all, [&nodes](const QString &node) {
        if (nodes.nodesToStart.contains(node))
            return Text::tr("starts");
        if (nodes.splitsCluster)
            return Text::tr("restarts together with all others, because the time zone, the cluster "
                            "domain or the membership settings change");
        if (nodes.replacesPassword)
            return Text::tr(
                "restarts together with all others, because the database password changes");
        return nodes.nodesToRestart.contains(node) ? restartReason(nodes.pending[node])
                                                   : Text::tr("restarts together with all others");
    });
    builder.start(all);
}

/// If Subversion is turned on in a running cluster, starts or restarts the committing node ahead of
/// all others, and removes it from `nodes`.
void scheduleFirstCommit(ScheduleBuilder &builder, NodesByAction &nodes)
{
    const QString committer = builder.pendingCommitter();
    if (nodes.nodesToRestart.removeOne(committer)) {
        builder.restart(committer, restartReason(nodes.pending[committer]));
    } else if (!nodes.nodesToRestart.isEmpty() && nodes.nodesToStart.removeOne(committer)) {
        builder.describeNextStep({committer}, Text::tr("starts"));
        scheduleInstallation(builder, {committer}, nodes);
        builder.start({committer});
    }
}

/// Schedules a deployment that keeps the cluster running.
///
/// New nodes start first, so that they can do the work of those that stop. There are two
/// exceptions:
/// - A replacement node starts after the old node has stopped, because it reuses the old node's ID
///   in the search index.
/// - A new node that commits to Subversion starts after all restarts, so that two nodes never
///   commit at the same time. This does not apply to the very first commit.
void scheduleRollingChange(ScheduleBuilder &builder, NodesByAction nodes,
                           QList<KnownNode> nodesToRemove, const ClusterPlan &plan)
{
    const bool stopsAnyNode = !nodesToRemove.isEmpty() || !nodes.nodesToRestart.isEmpty();
    scheduleFirstCommit(builder, nodes);
    QStringList nodesToStartLast;
    for (const QString &node : std::as_const(nodes.nodesToStart)) {
        const QString indexId = builder.indexOwners().inheritedIndexNodeId(node);
        for (const KnownNode &former : QList(nodesToRemove)) {
            if (former.id != node &&
                (indexId.isEmpty() ||
                 builder.nodeStateByName(former.displayName()).indexId != indexId))
                continue;
            builder.remove({former}, Text::tr("is replaced"));
            nodesToRemove.removeAll(former);
        }
        if (!stopsAnyNode || !builder.isAnyServerRunning() ||
            (node == plan.deploymentSync.autoCommitNodeId && !nodes.nodesToRestart.isEmpty())) {
            nodesToStartLast.append(node);
            continue;
        }
        builder.describeNextStep(
            {node}, indexId.isEmpty() || !plan.node(node)->roles.testFlag(Role::Indexer)
                        ? Text::tr("starts")
                        : Text::tr("starts, and rebuilds the index shards of its "
                                   "predecessor"));
        scheduleInstallation(builder, {node}, nodes);
        builder.start({node});
    }
    builder.remove(nodesToRemove, Text::tr("is no longer in the plan"));
    for (const QString &node : builder.restartOrder(nodes.nodesToRestart))
        builder.restart(node, restartReason(nodes.pending[node]));
    builder.makeFirstReceiverActiveAgain();
    if (stopsAnyNode || builder.isAnyServerRunning())
        builder.describeNextStep(nodesToStartLast, Text::tr("starts"));
    scheduleInstallation(builder, nodes.nodesToUpdateWithoutRestart + nodesToStartLast, nodes);
    builder.start(nodesToStartLast);
}

/// Restarts an indexer that gives up the shards of former indexers, if no node would own some.
void scheduleReleaseOfShards(ScheduleBuilder &builder, const ClusterPlan &plan,
                             const QList<KnownNode> &leaving)
{
    const QStringList ids = builder.indexOwners().abandonedIndexNodeIds(leaving);
    QStringList indexers = builder.nodesInStartOrder();
    indexers.removeIf(
        [&plan](const QString &node) { return !plan.node(node)->roles.testFlag(Role::Indexer); });
    if (ids.isEmpty() || indexers.isEmpty())
        return;
    builder.restart(indexers.last(),
                    Text::tr("restarts, and takes over the index shards of former indexers"),
                    {.keepsFiles = true, .releasedIndexIds = ids});
}

void describeNodesThatKeepRunning(ScheduleBuilder &builder, const NodesByAction &nodes)
{
    for (const QString &node : builder.nodesInStartOrder()) {
        if (nodes.nodesToStart.contains(node) || nodes.nodesToRestart.contains(node))
            continue;
        const QString files = describeFilesThatNeed(RestartNeed::None, nodes.pending[node]);
        builder.describeUntouchedServer(
            node, files.isEmpty()
                      ? Text::tr("keeps running unchanged")
                      : Text::tr("keeps running, and reads %1 at its next start").arg(files));
    }
}

/// Returns the planned action of a former node that the deployment does not remove.
QString describeUnremovedNode(const FormerNodeIdentity &identity, bool isGivenUp)
{
    using enum FormerNodeIdentity::Kind;
    switch (identity.kind) {
    case PlannedNode:
        return Text::tr("is the same installation as %1, and is not removed")
            .arg(identity.plannedNode);
    case SkippedNode:
        return Text::tr("stays as it is, because %1 is skipped").arg(identity.plannedNode);
    case NotContacted:
        return Text::tr("is not in the plan, and was not contacted, because only one host lists "
                        "it. If its server still runs, it must be stopped");
    case Unreachable:
        return isGivenUp ? Text::tr("cannot be reached, and is given up. If its host returns, stop "
                                    "its server and delete its folder, which has the passwords")
                         : Text::tr("is no longer in the plan, but cannot be reached. It stays on "
                                    "record, and a deployment removes it once it responds");
    case Member:
    case Stranger:
        break;
    }
    return Text::tr("is not part of this cluster, and stays as it is");
}

/// The nodes that the plan no longer has, grouped by what the deployment does with them.
struct FormerNodes {
    QList<KnownNode> toRemove = {};
    QList<KnownNode> toForget = {}; ///< These nodes leave the records, and include `toRemove`.
    QList<KnownNode> unreachable = {};
};

/// Adds an explanation for the user for each former node that is not removed.
FormerNodes groupFormerNodes(ScheduleBuilder &builder, const ScheduleInput &input,
                             const ClusterPlan &plan, const ClusterState &state)
{
    using enum FormerNodeIdentity::Kind;
    FormerNodes nodes;
    for (const KnownNode &node : input.formerNodes) {
        const FormerNodeIdentity identity = examineFormerNode(node, plan, state);
        if (identity.kind == Member)
            nodes.toRemove.append(node);
        else
            builder.describeUntouchedServer(
                node.displayName(), describeUnremovedNode(identity, input.givesUpFormerNodes));
        if (identity.kind == Unreachable)
            nodes.unreachable.append(node);
        if (identity.kind != SkippedNode &&
            (identity.kind != Unreachable || input.givesUpFormerNodes))
            nodes.toForget.append(node);
    }
    return nodes;
}

/// Returns true if the deployment records on any node are out of date: the node is still locked by
/// an earlier deployment, has no installation ID, or is missing from its own list of nodes.
bool needsHistoryUpdate(const ClusterPlan &plan, const ClusterState &state)
{
    return std::ranges::any_of(plan.nodes, [&state](const NodePlan &node) {
        const NodeState *nodeState = state.find(node.id);
        return nodeState != nullptr &&
               (nodeState->lock || nodeState->installationId.isEmpty() ||
                !nodeState->history.nodes.contains(KnownNode{node.id, node.ip, node.home}));
    });
}

} // namespace

bool startsOrStopsServer(const NodeAction &action)
{
    return std::holds_alternative<StartServer>(action) || stopsServer(action);
}

bool stopsServer(const NodeAction &action)
{
    return std::holds_alternative<StopServer>(action) ||
           std::holds_alternative<RestartServer>(action) ||
           std::holds_alternative<RejoinIndexGroup>(action) ||
           std::holds_alternative<RemoveNode>(action);
}

bool isPartOfFullStop(const StepBatch &batch)
{
    const auto *stop = std::get_if<StopServer>(&batch.first().action);
    return stop != nullptr && stop->isPartOfFullStop;
}

QStringList receiverPairOf(const ClusterPlan &plan)
{
    QStringList pair;
    for (const NodePlan &node : receiversInPreferredOrder(plan)) {
        if (isHaWorker(plan, node))
            pair.append(node.id);
    }
    return pair.size() == 2 ? pair : QStringList();
}

QString backupNameToRestoreTo(const NodeAction &action)
{
    return std::visit(
        [](const auto &typedAction) {
            if constexpr (requires { typedAction.restoreTo; })
                return typedAction.restoreTo;
            else
                return QString();
        },
        action);
}

OperationRecord::ServerGoal serverGoalOf(const Schedule &schedule, const QString &node)
{
    using enum OperationRecord::ServerGoal;
    OperationRecord::ServerGoal goal = Unchanged;
    for (const StepBatch &batch : schedule.batches) {
        const auto step = std::ranges::find(batch, node, &NodeStep::node);
        if (step == batch.end())
            continue;
        if (std::holds_alternative<StartServer>(step->action) ||
            std::holds_alternative<RestartServer>(step->action))
            goal = Running;
        else if (std::holds_alternative<StopServer>(step->action) ||
                 std::holds_alternative<RemoveNode>(step->action))
            goal = Stopped;
    }
    return goal;
}

Schedule schedule(const ClusterPlan &plan, const ClusterState &state, const ScheduleInput &input)
{
    ScheduleBuilder builder(plan, state);
    builder.stopFailedServers(builder.nodesInStartOrder());
    const NodesByAction nodes = groupNodesByAction(builder, input.pending);
    const FormerNodes formerNodes = groupFormerNodes(builder, input, plan, state);
    const QList<KnownNode> &nodesToRemove = formerNodes.toRemove;
    QStringList nodesWithoutIndexId = nodes.nodesToStart;
    nodesWithoutIndexId.removeIf([&](const QString &node) {
        return !state.find(node)->indexId.isEmpty() && !nodes.pending[node].changesIndexId();
    });
    builder.indexOwners().assignIndexNodeIds(nodesWithoutIndexId, nodesToRemove);
    if (nodes.forcesFullStop() ||
        (!input.isRolling && builder.needsFullStop(nodes.nodesToRestart))) {
        scheduleChangeByFullStop(builder, nodes, nodesToRemove);
    } else {
        describeNodesThatKeepRunning(builder, nodes);
        scheduleRollingChange(builder, nodes, nodesToRemove, plan);
    }
    scheduleReleaseOfShards(builder, plan, nodesToRemove);

    Schedule result =
        builder.takeSchedule(!unfinishedDeployment(state).isEmpty() ||
                             !formerNodes.toForget.isEmpty() || needsHistoryUpdate(plan, state));
    result.assignDeploymentId(state);
    result.removedNodes = formerNodes.toForget;
    result.unreachableFormerNodes = formerNodes.unreachable;
    return result;
}

} // namespace das
