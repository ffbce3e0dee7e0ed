#include "deploy/schedule.h"

#include "change/adminpassword.h"
#include "deploy/indexowners.h"
#include "profile/startline.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxParallelStarts = 20;

/// Collects the waves and announcements of a schedule, and tracks which servers will be running.
class ScheduleBuilder {
public:
    ScheduleBuilder(const ClusterPlan &plan, const ClusterState &state)
        : m_plan(plan),
          m_state(state),
          m_startGroups(startOrder(plan)),
          m_indexOwners(plan, state)
    {
        for (const QList<NodePlan> &group : std::as_const(m_startGroups)) {
            for (const NodePlan &node : group) {
                if (state.find(node.id) != nullptr)
                    m_order.append(node.id);
            }
        }
        m_running = m_order;
        m_running.removeIf([this](const QString &node) { return !stateOf(node).isRunning(); });
    }

    /// Returns the inspected nodes of the plan in their start order.
    const QStringList &order() const { return m_order; }
    const NodeState &stateOf(const QString &node) const { return *m_state.find(node); }
    bool isAnyRunning() const { return !m_running.isEmpty(); }
    IndexOwners &indexOwners() { return m_indexOwners; }

    /// Returns `nodes`, which are in start order, in the order of their restarts.
    QStringList restartOrder(QStringList nodes) const
    {
        std::ranges::reverse(nodes);
        std::stable_partition(nodes.begin(), nodes.end(), [this](const QString &node) {
            const Result<LogFacts> &log = stateOf(node).log;
            return !log || log->haRole.value != "Active"_L1;
        });
        return nodes;
    }

    void announce(const QStringList &nodes, const QString &text)
    {
        m_turn += nodes.isEmpty() ? 0 : 1;
        for (const QString &node : nodes)
            m_schedule.announcements.append({node, m_turn, text});
    }

    void announceWithoutTurn(const QString &node, const QString &text)
    {
        m_schedule.announcements.append({node, 0, text});
    }

    void replaceAnnouncement(const QString &node, const QString &text)
    {
        const auto found = std::ranges::find(m_schedule.announcements, node, &Announcement::node);
        if (found == m_schedule.announcements.end())
            announce({node}, text);
        else
            found->text = text;
    }

    void addWave(const QStringList &nodes, const std::function<NodeAction(const QString &)> &action)
    {
        Wave wave;
        for (const QString &node : nodes)
            wave.append({node, action(node)});
        if (!wave.isEmpty())
            m_schedule.waves.append(wave);
    }

    void start(const QStringList &nodes)
    {
        const auto startServer = [this](const QString &node) {
            return StartServer{.indexId = m_indexOwners.inheritedId(node)};
        };
        for (const QList<NodePlan> &group : std::as_const(m_startGroups)) {
            QStringList starting;
            for (const NodePlan &node : group) {
                if (nodes.contains(node.id))
                    starting.append(node.id);
            }
            if (!starting.isEmpty() && m_running.isEmpty() && nodes.size() > 1)
                m_schedule.waves.append(
                    {{starting.first(),
                      StartServer{true, m_indexOwners.inheritedId(starting.first())}}});
            for (qsizetype i = 0; i < starting.size(); i += kMaxParallelStarts)
                addWave(starting.mid(i, kMaxParallelStarts), startServer);
            m_running += starting;
        }
    }

    void stop(const QStringList &nodes)
    {
        addWave(nodes, [](const QString &) { return StopServer{}; });
        m_running.removeIf([&nodes](const QString &node) { return nodes.contains(node); });
        m_schedule.stopsServers = true;
    }

    void restart(const QString &node, const QString &reason, const QString &restoreTo = {})
    {
        QStringList takeoverNodes;
        bool isOnlyNodeWithRole = false;
        for (const Role role : rolesAsList(m_plan.node(node)->roles)) {
            const auto other = std::ranges::find_if(m_running, [&](const QString &running) {
                return running != node && m_plan.node(running)->roles.testFlag(role);
            });
            if (other == m_running.end())
                isOnlyNodeWithRole = true;
            else if (!takeoverNodes.contains(*other))
                takeoverNodes.append(*other);
        }
        announce({node}, isOnlyNodeWithRole
                             ? Text::tr("%1; no other node takes over meanwhile").arg(reason)
                             : reason);
        m_schedule.waves.append({{node, RestartServer{takeoverNodes, restoreTo}}});
        m_schedule.stopsServers = true;
    }

    /// Schedules the removal of `nodes`. Indexers release their shards one at a time, because each
    /// of them must start once more to do so.
    void remove(const QList<KnownNode> &nodes, const QString &reason, bool canStart = true)
    {
        QStringList names;
        for (const KnownNode &node : nodes) {
            const QString name = node.displayName();
            if (!canStart || !m_indexOwners.mustReleaseShards(name)) {
                names.append(name);
                continue;
            }
            announce({name}, Text::tr("%1: it hands its index shards to the other indexers and "
                                      "stops, and its original files are restored")
                                 .arg(reason));
            m_schedule.waves.append({{name, RemoveNode{u"-"_s, true, true}}});
        }
        announce(names,
                 Text::tr("%1: its server stops, and its original files are restored").arg(reason));
        addWave(names, [](const QString &) { return RemoveNode{u"-"_s, true}; });
        m_schedule.stopsServers = m_schedule.stopsServers || !nodes.isEmpty();
    }

    /// Returns the schedule. All nodes are locked before the first one changes, so that two runs
    /// cannot each change a part of the cluster. A first wave on all nodes does that by itself.
    Schedule take(bool locksWithoutChanges = false)
    {
        const auto isPlannedNode = [this](const NodeStep &step) {
            return m_order.contains(step.node);
        };
        const Wave first = m_schedule.waves.value(0);
        const bool coversAll = std::ranges::count_if(first, isPlannedNode) == m_order.size() &&
                               std::holds_alternative<InstallFiles>(first.value(0).action);
        if (!coversAll && (!first.isEmpty() || locksWithoutChanges)) {
            const QList<Wave> changes = std::exchange(m_schedule.waves, {});
            addWave(m_order, [](const QString &) { return LockNode{}; });
            m_schedule.waves += changes;
        }
        std::ranges::stable_sort(m_schedule.announcements, {}, &Announcement::turn);
        return std::move(m_schedule);
    }

private:
    const ClusterPlan &m_plan;
    const ClusterState &m_state;
    QList<QList<NodePlan>> m_startGroups;
    IndexOwners m_indexOwners;
    QStringList m_order;
    QStringList m_running;
    Schedule m_schedule;
    int m_turn = 0;
};

/// Returns the ID of the last deployment whose files are still installed on any node.
QString lastAppliedDeployment(const ClusterState &state)
{
    QString last;
    for (const NodeState &node : state.nodes) {
        for (const AppliedBackup &backup : node.history.backups) {
            if (!backup.isForeign)
                last = std::max(last, backup.deployment);
        }
    }
    return last;
}

/// Sets the deployment ID of `schedule`. An unfinished deployment keeps its ID, so that one undo
/// covers all of it. A new ID sorts after all earlier ones, even if the clock was set back.
void assignDeploymentId(Schedule &schedule, const ClusterState &state)
{
    QString lastFinished;
    for (const NodeState &node : state.nodes)
        lastFinished = std::max(lastFinished, node.history.lastFinished);
    const QString lastApplied = lastAppliedDeployment(state);
    const QString now = QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmsszzz'Z'"_s);
    schedule.resumesDeployment = lastApplied > lastFinished;
    schedule.deployment =
        schedule.resumesDeployment ? lastApplied : std::max(now, lastFinished + u'+');
}

/// Returns true if the running server has not read files that were installed after its start.
bool isRestartOverdue(const NodeState &state)
{
    return std::ranges::any_of(state.history.backups, [&state](const AppliedBackup &backup) {
        return backup.needsRestart && backup.previousServer == state.server;
    });
}

/// Returns a text such as "password (master-datasources.xml, metrics-datasources.xml), carbon.xml".
QString describeFiles(const PendingChanges &pending, EditEffect effect)
{
    QStringList withPassword;
    QStringList names;
    for (const PendingFileChange &file : pending.files) {
        if (file.effect == effect)
            (file.replacesPassword ? withPassword : names).append(file.path.section(u'/', -1));
    }
    if (!withPassword.isEmpty())
        names.prepend(Text::tr("password (%1)").arg(withPassword.join(u", "_s)));
    return names.join(u", "_s);
}

QString restartReason(const PendingChanges &pending)
{
    if (pending.move && pending.hasEffect(EditEffect::NeedsRestart))
        return Text::tr("%1; these files also change: %2")
            .arg(pending.move->description(), describeFiles(pending, EditEffect::NeedsRestart));
    if (pending.move)
        return pending.move->description();
    if (pending.hasEffect(EditEffect::NeedsRestart))
        return Text::tr("restarts: %1").arg(describeFiles(pending, EditEffect::NeedsRestart));
    return pending.changesStartCommand
               ? Text::tr("restarts, because its start command changes")
               : Text::tr("restarts, because its files have changed since it started");
}

/// The nodes of the plan, grouped by the action that they need. Each list is in start order.
struct NodesByAction {
    QHash<QString, PendingChanges> pending;
    QStringList starting = {};
    QStringList restarting = {};
    QStringList updating = {}; ///< These nodes get files or host settings, and keep running.
    bool replacesPassword = false;
};

Result<NodesByAction> groupNodesByAction(ScheduleBuilder &builder,
                                         const QList<PendingChanges> &allPending)
{
    NodesByAction nodes;
    for (const PendingChanges &pending : allPending)
        nodes.pending.insert(pending.bundle.nodeId, pending);
    for (const QString &node : builder.order()) {
        const NodeState &state = builder.stateOf(node);
        const PendingChanges &pending = nodes.pending[node];
        if (!state.isRunning()) {
            nodes.starting.append(node);
        } else if (pending.hasEffect(EditEffect::SplitsCluster)) {
            return fail(Text::tr("%1 would leave the cluster, because its domain or membership "
                                 "settings change. Stop all servers, then deploy again")
                            .arg(node));
        } else if (pending.hasEffect(EditEffect::NeedsRestart) || pending.changesStartCommand ||
                   pending.move || isRestartOverdue(state)) {
            nodes.restarting.append(node);
            nodes.replacesPassword =
                nodes.replacesPassword ||
                std::ranges::any_of(pending.files, &PendingFileChange::replacesPassword) ||
                (isRestartOverdue(state) && state.history.lastBackupChangesPassword);
        } else if (!pending.files.isEmpty() || !state.isHostPrepared ||
                   std::ranges::any_of(state.history.backups, &AppliedBackup::isInterrupted)) {
            nodes.updating.append(node);
        }
    }
    return nodes;
}

void scheduleInstallation(ScheduleBuilder &builder, const QStringList &targets,
                          const NodesByAction &nodes)
{
    builder.addWave(targets, [&nodes](const QString &node) {
        return InstallFiles{!nodes.updating.contains(node)};
    });
}

void scheduleFullRestart(ScheduleBuilder &builder, const NodesByAction &nodes,
                         const QList<KnownNode> &leaving)
{
    QStringList running = builder.order();
    running.removeIf([&nodes](const QString &node) { return nodes.starting.contains(node); });
    builder.announce(running, Text::tr("restarts together with all others, because the database "
                                       "password changes"));
    scheduleInstallation(builder, builder.order(), nodes);
    // A former node has the previous password, so it cannot start to hand its shards back.
    builder.remove(leaving, Text::tr("is no longer in the plan"), false);
    builder.stop(running);
    builder.announce(nodes.starting, Text::tr("starts"));
    builder.start(builder.order());
}

/// Schedules a rolling deployment. New nodes start first, so that they can do the work of those
/// that stop. A replaced node stops before its successor starts, because both have the same index
/// node ID. The node that commits to Subversion starts last, because another node may commit until
/// it has restarted.
void scheduleRollingChange(ScheduleBuilder &builder, const NodesByAction &nodes,
                           QList<KnownNode> leaving, const ClusterPlan &plan)
{
    const bool stopsAnyNode = !leaving.isEmpty() || !nodes.restarting.isEmpty();
    QStringList startingLast;
    for (const QString &node : nodes.starting) {
        const QString indexId = builder.indexOwners().inheritedId(node);
        for (const KnownNode &former : QList(leaving)) {
            if (former.id != node &&
                (indexId.isEmpty() || builder.stateOf(former.displayName()).indexId != indexId))
                continue;
            builder.remove({former}, Text::tr("is replaced"));
            leaving.removeAll(former);
        }
        if (!stopsAnyNode || !builder.isAnyRunning() ||
            (node == plan.deploymentSync.autoCommitNode && !nodes.restarting.isEmpty())) {
            startingLast.append(node);
            continue;
        }
        builder.announce({node},
                         indexId.isEmpty() || !plan.node(node)->roles.testFlag(Role::Indexer)
                             ? Text::tr("starts")
                             : Text::tr("starts, and rebuilds the index shards of its "
                                        "predecessor"));
        scheduleInstallation(builder, {node}, nodes);
        builder.start({node});
    }
    builder.remove(leaving, Text::tr("is no longer in the plan"));
    for (const QString &node : builder.restartOrder(nodes.restarting))
        builder.restart(node, restartReason(nodes.pending[node]));
    if (stopsAnyNode || builder.isAnyRunning())
        builder.announce(startingLast, Text::tr("starts"));
    scheduleInstallation(builder, nodes.updating + startingLast, nodes);
    builder.start(startingLast);
}

void announceRunningNodes(ScheduleBuilder &builder, const NodesByAction &nodes)
{
    for (const QString &node : builder.order()) {
        if (nodes.starting.contains(node) || nodes.restarting.contains(node))
            continue;
        const QString files = describeFiles(nodes.pending[node], EditEffect::NextStart);
        builder.announceWithoutTurn(
            node, files.isEmpty()
                      ? Text::tr("keeps running unchanged")
                      : Text::tr("keeps running, and reads %1 at its next start").arg(files));
    }
}

/// Says which stopped nodes move before they start. Fails if a running node would have to move
/// while all servers restart together, because its folder would then not be prepared beforehand.
Result<> announceMoves(ScheduleBuilder &builder, const NodesByAction &nodes, bool restartsTogether)
{
    for (const QString &node : builder.order()) {
        const std::optional<FolderMove> move = nodes.pending[node].move;
        if (move && nodes.starting.contains(node))
            builder.replaceAnnouncement(node, move->description());
        else if (move && restartsTogether)
            return fail(Text::tr("%1 cannot move to %2 while the database password changes. Deploy "
                                 "the new password first, with the previous installation folders")
                            .arg(node, move->to));
    }
    return {};
}

/// Adds advice to the announcement of each node whose administrator's password changes.
void announceAdminPasswordChange(Schedule &schedule, const QList<PendingChanges> &allPending)
{
    for (const PendingChanges &pending : allPending) {
        if (!pending.replacesAdminPassword)
            continue;
        const auto announcement =
            std::ranges::find(schedule.announcements, pending.bundle.nodeId, &Announcement::node);
        if (announcement == schedule.announcements.end())
            schedule.announcements.append({pending.bundle.nodeId, 0, adminPasswordChangeAdvice()});
        else
            announcement->text += u". "_s + adminPasswordChangeAdvice();
    }
}

/// Returns the former nodes that must stop, and announces why the other former nodes are not
/// touched.
QList<KnownNode> findLeavingNodes(ScheduleBuilder &builder, const QList<KnownNode> &formerNodes,
                                  const ClusterState &state)
{
    QList<KnownNode> leaving;
    for (const KnownNode &node : formerNodes) {
        const NodeState *nodeState = state.find(node.displayName());
        if (nodeState == nullptr || nodeState->failure)
            builder.announceWithoutTurn(
                node.displayName(),
                Text::tr("is no longer in the plan, but cannot be reached. If its server still "
                         "runs, stop it there"));
        else if (nodeState->history.identities.isEmpty())
            builder.announceWithoutTurn(
                node.displayName(), Text::tr("is not part of this cluster, and stays as it is"));
        else
            leaving.append(node);
    }
    return leaving;
}

/// Returns true if a history lacks its own node, or if a run has left its lock behind.
bool needsRecording(const ClusterPlan &plan, const ClusterState &state)
{
    return std::ranges::any_of(plan.nodes, [&state](const NodePlan &node) {
        const NodeState *nodeState = state.find(node.id);
        return nodeState != nullptr &&
               (nodeState->lock ||
                !nodeState->history.nodes.contains(KnownNode{node.id, node.ip, node.home}));
    });
}

/// Returns the backups of each node that the next undo restores, oldest first. A backup that an
/// administrator made by hand after the last deployment is undone on its own.
QHash<QString, QList<AppliedBackup>> backupsToRestore(const ClusterState &state)
{
    const QString deployment = lastAppliedDeployment(state);
    QHash<QString, QList<AppliedBackup>> deploymentBackups;
    QHash<QString, QList<AppliedBackup>> madeByHand;
    for (const NodeState &node : state.nodes) {
        const QList<AppliedBackup> &backups = node.history.backups;
        if (backups.isEmpty() || backups.last().isForeign)
            continue;
        const auto first = std::ranges::find(backups, deployment, &AppliedBackup::deployment);
        const bool hasDeployment = !deployment.isEmpty() && first != backups.end();
        if (backups.last().deployment.isEmpty() &&
            (hasDeployment || backups.last().name > deployment))
            madeByHand.insert(node.node, {backups.last()});
        else if (hasDeployment)
            deploymentBackups.insert(node.node, {first, backups.end()});
    }
    return madeByHand.isEmpty() ? deploymentBackups : madeByHand;
}

void announceRemovedNodes(ScheduleBuilder &builder, const ClusterState &state)
{
    const QString deployment = lastAppliedDeployment(state);
    QStringList names;
    for (const NodeState &node : state.nodes) {
        for (const KnownNode &removed : node.history.removedNodes.value(deployment))
            names.append(removed.displayName());
    }
    names.removeDuplicates();
    for (const QString &name : deployment.isEmpty() ? QStringList() : names)
        builder.announceWithoutTurn(
            name, Text::tr("was removed by the last deployment and stays stopped: deploy a plan "
                           "that contains it to add it again"));
}

/// The nodes of the plan, sorted by what an undo does to them. Each list is in start order.
struct UndoneNodes {
    QHash<QString, QString> restoreTo;
    QStringList stopping = {};
    /// The stopping nodes that the deployment has added to the indexers of a running cluster.
    QStringList stoppingIndexers = {};
    QStringList restarting = {};
    QStringList restoring = {}; ///< These nodes get their previous files, and keep running.
    bool restoresPassword = false;
    QMap<QString, QString> previousHomes = {}; ///< The folders to which moved nodes return.
};

UndoneNodes sortForUndo(ScheduleBuilder &builder, const ClusterState &state)
{
    const QHash<QString, QList<AppliedBackup>> restored = backupsToRestore(state);
    UndoneNodes nodes;
    for (const QString &node : builder.order()) {
        const QList<AppliedBackup> backups = restored.value(node);
        if (backups.isEmpty()) {
            builder.announceWithoutTurn(node, Text::tr("does not change"));
            continue;
        }
        const NodeState &nodeState = builder.stateOf(node);
        const QList<AppliedBackup> &allBackups = nodeState.history.backups;
        nodes.restoreTo[node] = allBackups.size() > backups.size()
                                    ? allBackups[allBackups.size() - backups.size() - 1].name
                                    : u"-"_s;
        if (const auto moved =
                std::ranges::find_if_not(backups, &QString::isEmpty, &AppliedBackup::previousHome);
            moved != backups.end())
            nodes.previousHomes[node] = moved->previousHome;
        if (backups.first().previousServer.isEmpty()) {
            nodes.stopping.append(node);
            if (nodes.restoreTo[node] == "-"_L1 && !nodes.previousHomes.contains(node) &&
                builder.indexOwners().mustReleaseShards(node))
                nodes.stoppingIndexers.append(node);
        } else if (!nodeState.isRunning() ||
                   std::ranges::any_of(backups, &AppliedBackup::needsRestart)) {
            nodes.restarting.append(node);
            nodes.restoresPassword =
                nodes.restoresPassword || nodeState.history.lastBackupChangesPassword;
        } else {
            nodes.restoring.append(node);
            builder.announceWithoutTurn(node, Text::tr("keeps running with its previous files"));
        }
    }
    if (nodes.stopping.size() == builder.order().size())
        nodes.stoppingIndexers.clear();
    return nodes;
}

} // namespace

QString restoreTargetBackup(const NodeAction &action)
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
    const QList<KnownNode> leaving = findLeavingNodes(builder, input.formerNodes, state);
    if (const Result<> assigned = builder.indexOwners().assignIds(nodes->starting, leaving);
        !assigned)
        return tl::unexpected(assigned.error());
    if (input.testsPasswords && nodes->replacesPassword) {
        scheduleFullRestart(builder, *nodes, leaving);
    } else {
        announceRunningNodes(builder, *nodes);
        scheduleRollingChange(builder, *nodes, leaving, plan);
    }
    if (const Result<> announced =
            announceMoves(builder, *nodes, input.testsPasswords && nodes->replacesPassword);
        !announced)
        return tl::unexpected(announced.error());
    Schedule scheduleIdentity;
    assignDeploymentId(scheduleIdentity, state);
    Schedule result = builder.take(scheduleIdentity.resumesDeployment ||
                                   !input.formerNodes.isEmpty() || needsRecording(plan, state));
    announceAdminPasswordChange(result, input.pending);
    result.deployment = scheduleIdentity.deployment;
    result.resumesDeployment = scheduleIdentity.resumesDeployment;
    result.removedNodes = input.formerNodes;
    return result;
}

Schedule scheduleUndo(const ClusterPlan &plan, const ClusterState &state, bool mayRestartTogether)
{
    ScheduleBuilder builder(plan, state);
    const UndoneNodes nodes = sortForUndo(builder, state);
    announceRemovedNodes(builder, state);
    const auto restoreFiles = [&nodes](const QString &node) {
        return RestoreFiles{nodes.restoreTo[node]};
    };
    const bool restartsTogether = mayRestartTogether && nodes.restoresPassword;
    if (restartsTogether) {
        builder.announce(nodes.restarting,
                         Text::tr("restarts together with all others; the database must accept the "
                                  "previous password"));
        builder.stop(nodes.restarting);
        builder.addWave(nodes.restarting, restoreFiles);
    }
    for (const QString &node :
         restartsTogether ? QStringList() : builder.restartOrder(nodes.restarting))
        builder.restart(node, Text::tr("restarts with its previous files"), nodes.restoreTo[node]);
    builder.addWave(nodes.restoring, restoreFiles);
    builder.announce(nodes.stopping, Text::tr("stops, and its previous files are restored"));
    builder.addWave(nodes.stopping, [&](const QString &node) {
        return RemoveNode{.restoreTo = nodes.restoreTo[node],
                          .releasesShards =
                              !restartsTogether && nodes.stoppingIndexers.contains(node)};
    });
    if (restartsTogether)
        builder.start(nodes.restarting);
    for (const auto &[node, home] : nodes.previousHomes.asKeyValueRange())
        builder.replaceAnnouncement(
            node, Text::tr("returns to %1 with its previous settings and its current index and "
                           "applications; enter that folder in the plan afterwards")
                      .arg(home));
    Schedule result = builder.take();
    for (const QString &id : nodes.stopping) {
        if (nodes.restoreTo[id] == "-"_L1 && !nodes.previousHomes.contains(id))
            result.removedNodes.append({id, plan.node(id)->ip, plan.node(id)->home});
    }
    return result;
}

} // namespace das
