#include "deploy/schedule.h"

#include "change/adminpassword.h"
#include "deploy/indexowners.h"
#include "profile/startline.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxParallelServerStarts = 20;

/// Returns true if the Subversion repository may still lack the artifacts of the product pack.
bool isFirstCommitPending(const ClusterState &state)
{
    return std::ranges::none_of(state.nodes, &NodeState::hasSynchronizedArtifacts) &&
           (std::ranges::any_of(state.nodes, &NodeState::awaitsFirstCommit) ||
            std::ranges::none_of(state.nodes, &NodeState::isRunning));
}

/// Builds the schedule of a deployment step by step, together with the messages that describe it to
/// the user. Tracks which servers will be running after the steps added so far.
class ScheduleBuilder {
public:
    ScheduleBuilder(const ClusterPlan &plan, const ClusterState &state)
        : m_plan(plan),
          m_state(state),
          m_startGroups(startOrder(plan)),
          m_indexOwners(plan, state),
          m_pendingCommitter(isFirstCommitPending(state) ? firstCommitterId(plan) : QString())
    {
        for (const QList<NodePlan> &group : std::as_const(m_startGroups)) {
            for (const NodePlan &node : group) {
                if (state.find(node.id) != nullptr)
                    m_nodesInStartOrder.append(node.id);
            }
        }
        m_runningNodes = m_nodesInStartOrder;
        m_runningNodes.removeIf(
            [this](const QString &node) { return !nodeStateByName(node).isRunning(); });
    }

    /// Returns the inspected nodes of the plan in their start order.
    const QStringList &nodesInStartOrder() const { return m_nodesInStartOrder; }
    const NodeState &nodeStateByName(const QString &node) const { return *m_state.find(node); }
    bool isAnyServerRunning() const { return !m_runningNodes.isEmpty(); }
    IndexOwners &indexOwners() { return m_indexOwners; }
    /// Returns the node whose first commit to Subversion is not scheduled yet, or an empty string.
    const QString &pendingCommitter() const { return m_pendingCommitter; }

    /// Sorts `nodes` from start order into restart order: reversed, with the active receiver last.
    QStringList restartOrder(QStringList nodes) const
    {
        std::ranges::reverse(nodes);
        std::stable_partition(nodes.begin(), nodes.end(), [this](const QString &node) {
            const Result<LogFacts> &log = nodeStateByName(node).log;
            return !log || log->haRole.value != "Active"_L1;
        });
        return nodes;
    }

    void describeNextStep(const QStringList &nodes, const QString &text)
    {
        m_lastDeploymentPosition += nodes.isEmpty() ? 0 : 1;
        for (const QString &node : nodes)
            m_schedule.plannedActionMessages.append({node, m_lastDeploymentPosition, text});
    }

    void describeUntouchedServer(const QString &node, const QString &text)
    {
        m_schedule.plannedActionMessages.append({node, 0, text});
    }

    void replaceActionDescription(const QString &node, const QString &text)
    {
        const auto found =
            std::ranges::find(m_schedule.plannedActionMessages, node, &PlannedActionMessage::node);
        if (found == m_schedule.plannedActionMessages.end())
            describeNextStep({node}, text);
        else
            found->text = text;
    }

    void addBatch(const QStringList &nodes,
                  const std::function<NodeAction(const QString &)> &action)
    {
        StepBatch batch;
        for (const QString &node : nodes)
            batch.append({node, action(node)});
        if (!batch.isEmpty())
            m_schedule.batches.append(batch);
    }

    void start(const QStringList &nodes)
    {
        const auto startServer = [this](const QString &node) {
            return StartServer{.indexId = m_indexOwners.inheritedIndexNodeId(node)};
        };
        bool hasFirstMember = waitForFirstCommit(nodes) || isAnyServerRunning();
        for (const QList<NodePlan> &group : std::as_const(m_startGroups)) {
            QStringList nodesToStart;
            for (const NodePlan &node : group) {
                if (nodes.contains(node.id))
                    nodesToStart.append(node.id);
            }
            if (!nodesToStart.isEmpty() && nodes.size() > 1 && !std::exchange(hasFirstMember, true))
                startAheadOfOthers(nodesToStart.first(), false);
            for (qsizetype i = 0; i < nodesToStart.size(); i += kMaxParallelServerStarts)
                addBatch(nodesToStart.mid(i, kMaxParallelServerStarts), startServer);
            m_runningNodes += nodesToStart;
        }
    }

    void stop(const QStringList &nodes)
    {
        addBatch(nodes, [](const QString &) { return StopServer{}; });
        m_runningNodes.removeIf([&nodes](const QString &node) { return nodes.contains(node); });
        m_schedule.stopsServers = true;
    }

    void restart(const QString &node, const QString &reason, const QString &restoreTo = {})
    {
        waitForFirstCommit({node});
        QStringList nodesTakingOverRoles;
        bool isOnlyNodeWithRole = false;
        for (const Role role : rolesAsList(m_plan.node(node)->roles)) {
            const auto nodeWithSameRole =
                std::ranges::find_if(m_runningNodes, [&](const QString &running) {
                    return running != node && m_plan.node(running)->roles.testFlag(role);
                });
            if (nodeWithSameRole == m_runningNodes.end())
                isOnlyNodeWithRole = true;
            else if (!nodesTakingOverRoles.contains(*nodeWithSameRole))
                nodesTakingOverRoles.append(*nodeWithSameRole);
        }
        describeNextStep({node},
                         isOnlyNodeWithRole
                             ? Text::tr("%1; no other node takes over meanwhile").arg(reason)
                             : reason);
        m_schedule.batches.append({{node, RestartServer{nodesTakingOverRoles, restoreTo}}});
        m_schedule.stopsServers = true;
    }

    /// Adds the steps that remove `nodes` from the cluster. Some nodes must first be started once
    /// more to hand over their part of the search index. These are removed one at a time.
    void remove(const QList<KnownNode> &nodes, const QString &reason, bool canStart = true)
    {
        QStringList names;
        for (const KnownNode &node : nodes) {
            const QString name = node.displayName();
            if (!canStart || !m_indexOwners.mustReleaseShards(name)) {
                names.append(name);
                continue;
            }
            describeNextStep({name},
                             Text::tr("%1: it hands its index shards to the other indexers and "
                                      "stops, and its original files are restored")
                                 .arg(reason));
            m_schedule.batches.append({{name, RemoveNode{u"-"_s, true, true}}});
        }
        describeNextStep(
            names,
            Text::tr("%1: its server stops, and its original files are restored").arg(reason));
        addBatch(names, [](const QString &) { return RemoveNode{u"-"_s, true}; });
        m_schedule.stopsServers = m_schedule.stopsServers || !nodes.isEmpty();
    }

    /// Returns the finished schedule, with a first step added that locks all nodes against other
    /// deployments.
    ///
    /// Installing files also locks a node, so the step is omitted if the schedule begins by
    /// installing files on all nodes. An empty schedule stays empty unless `shouldLockIfEmpty` is
    /// true.
    Schedule takeSchedule(bool shouldLockIfEmpty = false)
    {
        const auto isPlannedNode = [this](const NodeStep &step) {
            return m_nodesInStartOrder.contains(step.node);
        };
        const StepBatch first = m_schedule.batches.value(0);
        const bool firstBatchLocksAllNodes =
            std::ranges::count_if(first, isPlannedNode) == m_nodesInStartOrder.size() &&
            std::holds_alternative<InstallFiles>(first.value(0).action);
        if (!firstBatchLocksAllNodes && (!first.isEmpty() || shouldLockIfEmpty)) {
            const QList<StepBatch> changes = std::exchange(m_schedule.batches, {});
            addBatch(m_nodesInStartOrder, [](const QString &) { return LockNode{}; });
            m_schedule.batches += changes;
        }
        std::ranges::stable_sort(m_schedule.plannedActionMessages, {},
                                 &PlannedActionMessage::positionInDeploymentOrder);
        return std::move(m_schedule);
    }

private:
    void startAheadOfOthers(const QString &node, bool makesFirstCommit)
    {
        m_schedule.batches.append(
            {{node,
              StartServer{true, m_indexOwners.inheritedIndexNodeId(node), makesFirstCommit}}});
    }

    /// Keeps `nodes` from starting before the first commit to Subversion has ended. Every start of
    /// the committing node waits for that commit, even if its server is already running. Returns
    /// true if such a start had to be added as a step of its own.
    bool waitForFirstCommit(const QStringList &nodes)
    {
        if (nodes.isEmpty() ||
            !(nodes.contains(m_pendingCommitter) || m_runningNodes.contains(m_pendingCommitter)))
            return false;
        const QString committer = std::exchange(m_pendingCommitter, {});
        if (nodes == QStringList{committer})
            return false;
        startAheadOfOthers(committer, true);
        return true;
    }

    const ClusterPlan &m_plan;
    const ClusterState &m_state;
    QList<QList<NodePlan>> m_startGroups;
    IndexOwners m_indexOwners;
    QString m_pendingCommitter;
    QStringList m_nodesInStartOrder;
    QStringList m_runningNodes;
    Schedule m_schedule;
    int m_lastDeploymentPosition = 0;
};

/// Returns the ID of the last deployment whose files are still installed on any node.
QString lastAppliedDeployment(const ClusterState &state)
{
    QString last;
    for (const NodeState &node : state.nodes) {
        for (const AppliedBackup &backup : node.history.backups) {
            if (!backup.belongsToOtherCluster)
                last = std::max(last, backup.deployment);
        }
    }
    return last;
}

/// Sets the deployment ID of `schedule`. A resumed deployment reuses its ID, so that a single undo
/// reverts both attempts. A new ID is a timestamp that sorts after all earlier IDs, even if the
/// clock was set back.
void assignDeploymentId(Schedule &schedule, const ClusterState &state)
{
    QString lastFinishedDeploymentId;
    for (const NodeState &node : state.nodes)
        lastFinishedDeploymentId =
            std::max(lastFinishedDeploymentId, node.history.lastFinishedDeploymentId);
    const QString lastAppliedDeploymentId = lastAppliedDeployment(state);
    const QString now = QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmsszzz'Z'"_s);
    schedule.resumesDeployment = lastAppliedDeploymentId > lastFinishedDeploymentId;
    schedule.deployment = schedule.resumesDeployment
                              ? lastAppliedDeploymentId
                              : std::max(now, lastFinishedDeploymentId + u'+');
}

/// Returns true if an earlier deployment changed files that require a restart, but the server has
/// not been restarted since.
bool isRestartOverdue(const NodeState &state)
{
    return std::ranges::any_of(state.history.backups, [&state](const AppliedBackup &backup) {
        return backup.needsRestart && backup.previousServerProcessId == state.server;
    });
}

/// Lists, for display, the names of the changed files that have the given `effect` on the server.
/// Files with a new password are grouped, as in "password (master-datasources.xml), carbon.xml".
QString describeFilesWithEffect(const PendingChanges &pending, EditEffect effect)
{
    QStringList filesWithNewPassword;
    QStringList names;
    for (const PendingFileChange &file : pending.files) {
        if (file.effect == effect)
            (file.replacesPassword ? filesWithNewPassword : names)
                .append(file.path.section(u'/', -1));
    }
    if (!filesWithNewPassword.isEmpty())
        names.prepend(Text::tr("password (%1)").arg(filesWithNewPassword.join(u", "_s)));
    return names.join(u", "_s);
}

QString restartReason(const PendingChanges &pending)
{
    if (pending.move && pending.hasEffect(EditEffect::NeedsRestart))
        return Text::tr("%1; these files also change: %2")
            .arg(pending.move->description(),
                 describeFilesWithEffect(pending, EditEffect::NeedsRestart));
    if (pending.move)
        return pending.move->description();
    if (pending.hasEffect(EditEffect::NeedsRestart))
        return Text::tr("restarts: %1")
            .arg(describeFilesWithEffect(pending, EditEffect::NeedsRestart));
    return pending.changesStartCommand
               ? Text::tr("restarts, because its start command changes")
               : Text::tr("restarts, because its files have changed since it started");
}

/// The nodes of the plan, grouped by the action that they need. Each list is in start order.
struct NodesByAction {
    QHash<QString, PendingChanges> pending;
    QStringList nodesToStart = {};
    QStringList nodesToRestart = {};
    QStringList nodesToUpdateWithoutRestart =
        {}; ///< These nodes get files or host settings, and keep running.
    bool replacesPassword = false;
};

Result<NodesByAction> groupNodesByAction(ScheduleBuilder &builder,
                                         const QList<PendingChanges> &pendingChangesPerNode)
{
    NodesByAction nodes;
    for (const PendingChanges &pending : pendingChangesPerNode)
        nodes.pending.insert(pending.bundle.nodeId, pending);
    for (const QString &node : builder.nodesInStartOrder()) {
        const NodeState &state = builder.nodeStateByName(node);
        const PendingChanges &pending = nodes.pending[node];
        if (!state.isRunning()) {
            nodes.nodesToStart.append(node);
        } else if (pending.hasEffect(EditEffect::SplitsCluster)) {
            return fail(Text::tr("%1 would leave the cluster, because its domain or membership "
                                 "settings change. Stop all servers, then deploy again")
                            .arg(node));
        } else if (pending.hasEffect(EditEffect::NeedsRestart) || pending.changesStartCommand ||
                   pending.move || isRestartOverdue(state)) {
            nodes.nodesToRestart.append(node);
            nodes.replacesPassword =
                nodes.replacesPassword ||
                std::ranges::any_of(pending.files, &PendingFileChange::replacesPassword) ||
                (isRestartOverdue(state) && state.history.lastDeploymentChangedPassword);
        } else if (!pending.files.isEmpty() || !state.isHostPrepared ||
                   std::ranges::any_of(state.history.backups, &AppliedBackup::isInterrupted)) {
            nodes.nodesToUpdateWithoutRestart.append(node);
        }
    }
    return nodes;
}

void scheduleInstallation(ScheduleBuilder &builder, const QStringList &targets,
                          const NodesByAction &nodes)
{
    builder.addBatch(targets, [&nodes](const QString &node) {
        return InstallFiles{!nodes.nodesToUpdateWithoutRestart.contains(node)};
    });
}

void scheduleFullRestart(ScheduleBuilder &builder, const NodesByAction &nodes,
                         const QList<KnownNode> &nodesToRemove)
{
    QStringList running = builder.nodesInStartOrder();
    running.removeIf([&nodes](const QString &node) { return nodes.nodesToStart.contains(node); });
    builder.describeNextStep(running,
                             Text::tr("restarts together with all others, because the database "
                                      "password changes"));
    scheduleInstallation(builder, builder.nodesInStartOrder(), nodes);
    // Do not start the removed nodes again to hand over their part of the search index. They still
    // have the old database password, so they could not connect.
    builder.remove(nodesToRemove, Text::tr("is no longer in the plan"), false);
    builder.stop(running);
    builder.describeNextStep(nodes.nodesToStart, Text::tr("starts"));
    builder.start(builder.nodesInStartOrder());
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

/// Schedules a rolling deployment, which keeps the cluster running.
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
    if (stopsAnyNode || builder.isAnyServerRunning())
        builder.describeNextStep(nodesToStartLast, Text::tr("starts"));
    scheduleInstallation(builder, nodes.nodesToUpdateWithoutRestart + nodesToStartLast, nodes);
    builder.start(nodesToStartLast);
}

void describeNodesThatKeepRunning(ScheduleBuilder &builder, const NodesByAction &nodes)
{
    for (const QString &node : builder.nodesInStartOrder()) {
        if (nodes.nodesToStart.contains(node) || nodes.nodesToRestart.contains(node))
            continue;
        const QString files = describeFilesWithEffect(nodes.pending[node], EditEffect::NextStart);
        builder.describeUntouchedServer(
            node, files.isEmpty()
                      ? Text::tr("keeps running unchanged")
                      : Text::tr("keeps running, and reads %1 at its next start").arg(files));
    }
}

/// Adds a message for each stopped node that gets a new installation folder. Fails if a running
/// node needs a new folder and the database password changes too, because the two changes must be
/// deployed separately.
Result<> describePlannedFolderMoves(ScheduleBuilder &builder, const NodesByAction &nodes,
                                    bool restartsAllServersAtOnce)
{
    for (const QString &node : builder.nodesInStartOrder()) {
        const std::optional<FolderMove> move = nodes.pending[node].move;
        if (move && nodes.nodesToStart.contains(node))
            builder.replaceActionDescription(node, move->description());
        else if (move && restartsAllServersAtOnce)
            return fail(Text::tr("%1 cannot move to %2 while the database password changes. Deploy "
                                 "the new password first, with the previous installation folders")
                            .arg(node, move->to));
    }
    return {};
}

/// Adds advice about the new admin password to the user's message for each node on which that
/// password changes.
void describeAdminPasswordChange(Schedule &schedule,
                                 const QList<PendingChanges> &pendingChangesPerNode)
{
    for (const PendingChanges &pending : pendingChangesPerNode) {
        if (!pending.replacesAdminPassword)
            continue;
        const auto existingMessage = std::ranges::find(
            schedule.plannedActionMessages, pending.bundle.nodeId, &PlannedActionMessage::node);
        if (existingMessage == schedule.plannedActionMessages.end())
            schedule.plannedActionMessages.append(
                {pending.bundle.nodeId, 0, adminPasswordChangeAdvice()});
        else
            existingMessage->text += u". "_s + adminPasswordChangeAdvice();
    }
}

/// Returns the nodes that were removed from the plan and must now be stopped. Adds an explanation
/// for the user for each removed node that is skipped, such as an unreachable one.
QList<KnownNode> findNodesToRemove(ScheduleBuilder &builder, const QList<KnownNode> &formerNodes,
                                   const ClusterState &state)
{
    QList<KnownNode> nodesToRemove;
    for (const KnownNode &node : formerNodes) {
        const NodeState *nodeState = state.find(node.displayName());
        if (nodeState == nullptr || nodeState->failure)
            builder.describeUntouchedServer(
                node.displayName(),
                Text::tr("is no longer in the plan, but cannot be reached. If its server still "
                         "runs, stop it there"));
        else if (nodeState->history.previousNodeIdentities.isEmpty())
            builder.describeUntouchedServer(
                node.displayName(), Text::tr("is not part of this cluster, and stays as it is"));
        else
            nodesToRemove.append(node);
    }
    return nodesToRemove;
}

/// Returns true if the deployment records on any node are out of date. This is the case if the node
/// is still locked by an earlier deployment, or if the node is missing from its own list of
/// deployed nodes.
bool needsHistoryUpdate(const ClusterPlan &plan, const ClusterState &state)
{
    return std::ranges::any_of(plan.nodes, [&state](const NodePlan &node) {
        const NodeState *nodeState = state.find(node.id);
        return nodeState != nullptr &&
               (nodeState->lock ||
                !nodeState->history.nodes.contains(KnownNode{node.id, node.ip, node.home}));
    });
}

/// Returns, for each node, the backups that the next undo restores, oldest first. These are
/// normally the backups made by the last deployment. If an administrator has installed a bundle by
/// hand since then, the result has only the newest backup of each such node.
QHash<QString, QList<AppliedBackup>> backupsToRestore(const ClusterState &state)
{
    const QString deployment = lastAppliedDeployment(state);
    QHash<QString, QList<AppliedBackup>> deploymentBackups;
    QHash<QString, QList<AppliedBackup>> manualBackupsByNode;
    for (const NodeState &node : state.nodes) {
        const QList<AppliedBackup> &backups = node.history.backups;
        if (backups.isEmpty() || backups.last().belongsToOtherCluster)
            continue;
        const auto first = std::ranges::find(backups, deployment, &AppliedBackup::deployment);
        const bool hasBackupOfLastDeployment = !deployment.isEmpty() && first != backups.end();
        if (backups.last().deployment.isEmpty() &&
            (hasBackupOfLastDeployment || backups.last().name > deployment))
            manualBackupsByNode.insert(node.node, {backups.last()});
        else if (hasBackupOfLastDeployment)
            deploymentBackups.insert(node.node, {first, backups.end()});
    }
    return manualBackupsByNode.isEmpty() ? deploymentBackups : manualBackupsByNode;
}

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
    QStringList nodesToRestoreWithoutRestart =
        {}; ///< These nodes get their previous files, and keep running.
    bool restoresDatabasePassword = false;
    QMap<QString, QString> previousHomes = {}; ///< The folders to which moved nodes return.
};

NodesByUndoAction groupNodesForUndo(ScheduleBuilder &builder, const ClusterState &state)
{
    const QHash<QString, QList<AppliedBackup>> backupsToRestoreByNode = backupsToRestore(state);
    NodesByUndoAction nodes;
    for (const QString &node : builder.nodesInStartOrder()) {
        const QList<AppliedBackup> backups = backupsToRestoreByNode.value(node);
        if (backups.isEmpty()) {
            builder.describeUntouchedServer(node, Text::tr("does not change"));
            continue;
        }
        const NodeState &nodeState = builder.nodeStateByName(node);
        const QList<AppliedBackup> &allBackups = nodeState.history.backups;
        nodes.restoreTo[node] = allBackups.size() > backups.size()
                                    ? allBackups[allBackups.size() - backups.size() - 1].name
                                    : u"-"_s;
        if (const auto moved =
                std::ranges::find_if_not(backups, &QString::isEmpty, &AppliedBackup::previousHome);
            moved != backups.end())
            nodes.previousHomes[node] = moved->previousHome;
        if (backups.first().previousServerProcessId.isEmpty()) {
            nodes.nodesToStop.append(node);
            if (nodes.restoreTo[node] == "-"_L1 && !nodes.previousHomes.contains(node) &&
                builder.indexOwners().mustReleaseShards(node))
                nodes.indexersToStop.append(node);
        } else if (!nodeState.isRunning() ||
                   std::ranges::any_of(backups, &AppliedBackup::needsRestart)) {
            nodes.nodesToRestart.append(node);
            nodes.restoresDatabasePassword =
                nodes.restoresDatabasePassword || nodeState.history.lastDeploymentChangedPassword;
        } else {
            nodes.nodesToRestoreWithoutRestart.append(node);
            builder.describeUntouchedServer(node,
                                            Text::tr("keeps running with its previous files"));
        }
    }
    if (nodes.nodesToStop.size() == builder.nodesInStartOrder().size())
        nodes.indexersToStop.clear();
    return nodes;
}

} // namespace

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

Result<Schedule> schedule(const ClusterPlan &plan, const ClusterState &state,
                          const ScheduleInput &input)
{
    ScheduleBuilder builder(plan, state);
    const Result<NodesByAction> nodes = groupNodesByAction(builder, input.pending);
    if (!nodes)
        return tl::unexpected(nodes.error());
    const QList<KnownNode> nodesToRemove = findNodesToRemove(builder, input.formerNodes, state);
    if (const Result<> assigned =
            builder.indexOwners().assignIndexNodeIds(nodes->nodesToStart, nodesToRemove);
        !assigned)
        return tl::unexpected(assigned.error());
    if (input.areDatabasePasswordsTested && nodes->replacesPassword) {
        scheduleFullRestart(builder, *nodes, nodesToRemove);
    } else {
        describeNodesThatKeepRunning(builder, *nodes);
        scheduleRollingChange(builder, *nodes, nodesToRemove, plan);
    }
    if (const Result<> announced = describePlannedFolderMoves(
            builder, *nodes, input.areDatabasePasswordsTested && nodes->replacesPassword);
        !announced)
        return tl::unexpected(announced.error());
    Schedule scheduleWithDeploymentId;
    assignDeploymentId(scheduleWithDeploymentId, state);
    Schedule result =
        builder.takeSchedule(scheduleWithDeploymentId.resumesDeployment ||
                             !input.formerNodes.isEmpty() || needsHistoryUpdate(plan, state));
    describeAdminPasswordChange(result, input.pending);
    result.deployment = scheduleWithDeploymentId.deployment;
    result.resumesDeployment = scheduleWithDeploymentId.resumesDeployment;
    result.removedNodes = input.formerNodes;
    return result;
}

Schedule scheduleUndo(const ClusterPlan &plan, const ClusterState &state, bool mayRestartTogether)
{
    ScheduleBuilder builder(plan, state);
    const NodesByUndoAction nodes = groupNodesForUndo(builder, state);
    describeRemovedNodes(builder, state);
    const auto restoreFiles = [&nodes](const QString &node) {
        return RestoreFiles{nodes.restoreTo[node]};
    };
    const bool restartsAllServersAtOnce = mayRestartTogether && nodes.restoresDatabasePassword;
    if (restartsAllServersAtOnce) {
        builder.describeNextStep(
            nodes.nodesToRestart,
            Text::tr("restarts together with all others; the database must accept the "
                     "previous password"));
        builder.stop(nodes.nodesToRestart);
        builder.addBatch(nodes.nodesToRestart, restoreFiles);
    }
    for (const QString &node :
         restartsAllServersAtOnce ? QStringList() : builder.restartOrder(nodes.nodesToRestart))
        builder.restart(node, Text::tr("restarts with its previous files"), nodes.restoreTo[node]);
    builder.addBatch(nodes.nodesToRestoreWithoutRestart, restoreFiles);
    builder.describeNextStep(nodes.nodesToStop,
                             Text::tr("stops, and its previous files are restored"));
    builder.addBatch(nodes.nodesToStop, [&](const QString &node) {
        return RemoveNode{.restoreTo = nodes.restoreTo[node],
                          .handsOverIndexShards =
                              !restartsAllServersAtOnce && nodes.indexersToStop.contains(node)};
    });
    if (restartsAllServersAtOnce)
        builder.start(nodes.nodesToRestart);
    for (const auto &[node, home] : nodes.previousHomes.asKeyValueRange())
        builder.replaceActionDescription(
            node, Text::tr("returns to %1 with its previous settings and its current index and "
                           "applications; enter that folder in the plan afterwards")
                      .arg(home));
    Schedule result = builder.takeSchedule();
    for (const QString &id : nodes.nodesToStop) {
        if (nodes.restoreTo[id] == "-"_L1 && !nodes.previousHomes.contains(id))
            result.removedNodes.append({id, plan.node(id)->ip, plan.node(id)->home});
    }
    return result;
}

} // namespace das
