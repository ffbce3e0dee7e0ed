#include "operate/rollout/schedulebuilder.h"

#include "base/profile/startline.h"
#include "base/support/text.h"
#include "operate/status/diagnosis.h"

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

} // namespace

ScheduleBuilder::ScheduleBuilder(const ClusterPlan &plan, const ClusterState &state)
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

QStringList ScheduleBuilder::restartOrder(QStringList nodes) const
{
    std::ranges::reverse(nodes);
    std::stable_partition(nodes.begin(), nodes.end(), [this](const QString &node) {
        const Result<LogFacts> &log = nodeStateByName(node).log;
        return !log || log->haRole.value != "Active"_L1;
    });
    return nodes;
}

void ScheduleBuilder::describeNextStep(QStringList nodes, const QString &text)
{
    nodes.removeIf([this](const QString &node) { return m_failedNodes.contains(node); });
    m_lastDeploymentPosition += nodes.isEmpty() ? 0 : 1;
    for (const QString &node : nodes)
        m_schedule.plannedActionMessages.append({node, m_lastDeploymentPosition, text});
}

void ScheduleBuilder::describeUntouchedServer(const QString &node, const QString &text)
{
    m_schedule.plannedActionMessages.append({node, 0, text});
}

void ScheduleBuilder::replaceActionDescription(const QString &node, const QString &text)
{
    const auto found =
        std::ranges::find(m_schedule.plannedActionMessages, node, &PlannedActionMessage::node);
    if (found == m_schedule.plannedActionMessages.end())
        describeNextStep({node}, text);
    else
        found->text = text;
}

void ScheduleBuilder::addBatch(const QStringList &nodes,
                               const std::function<NodeAction(const QString &)> &action)
{
    StepBatch batch;
    for (const QString &node : nodes)
        batch.append({node, action(node)});
    if (!batch.isEmpty())
        m_schedule.batches.append(batch);
}

void ScheduleBuilder::start(const QStringList &nodes)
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

void ScheduleBuilder::startOnly(const QStringList &nodes)
{
    if (nodes.size() == 1 && !isAnyServerRunning() && m_nodesInStartOrder.size() > 1)
        startAheadOfOthers(nodes.first(), false);
    else
        start(nodes);
}

void ScheduleBuilder::stop(const QStringList &nodes)
{
    addBatch(nodes, [](const QString &) { return StopServer{}; });
    m_runningNodes.removeIf([&nodes](const QString &node) { return nodes.contains(node); });
    m_schedule.stopsServers = true;
}

void ScheduleBuilder::stopFailedServers(QStringList nodes)
{
    nodes.removeIf([this](const QString &node) { return !isRunning(node); });
    QStringList failed;
    QStringList shuttingDown;
    for (const QString &node : std::as_const(nodes)) {
        if (serverStateOf(nodeStateByName(node)) == ServerState::Failed)
            failed.append(node);
        else if (isShuttingDown(nodeStateByName(node)))
            shuttingDown.append(node);
    }
    nodes = failed + shuttingDown;
    if (nodes.isEmpty())
        return;
    describeNextStep(failed, Text::tr("restarts, because its start has failed"));
    describeNextStep(shuttingDown, Text::tr("restarts, because it is shutting down"));
    stop(nodes);
    m_failedNodes = nodes;
}

void ScheduleBuilder::restart(const QString &node, const QString &reason, RestartServer action)
{
    waitForFirstCommit({node});
    bool isOnlyNodeWithRole = false;
    for (const Role role : rolesAsList(m_plan.node(node)->roles)) {
        const auto nodeWithSameRole =
            std::ranges::find_if(m_runningNodes, [&](const QString &running) {
                return running != node && m_plan.node(running)->roles.testFlag(role);
            });
        if (nodeWithSameRole == m_runningNodes.end())
            isOnlyNodeWithRole = true;
        else if (!action.failoverNodeIds.contains(*nodeWithSameRole))
            action.failoverNodeIds.append(*nodeWithSameRole);
    }
    // The node may have been described as one that keeps running.
    m_schedule.plannedActionMessages.removeIf([&node](const PlannedActionMessage &message) {
        return message.node == node && message.positionInDeploymentOrder == 0;
    });
    describeNextStep({node}, isOnlyNodeWithRole
                                 ? Text::tr("%1; no other node takes over meanwhile").arg(reason)
                                 : reason);
    m_schedule.batches.append({{node, action}});
    m_schedule.stopsServers = true;
}

void ScheduleBuilder::remove(const QList<KnownNode> &nodes, const QString &reason, bool canStart)
{
    QStringList names;
    for (const KnownNode &node : nodes) {
        const QString name = node.displayName();
        if (!canStart || !m_indexOwners.mustReleaseShards(name)) {
            names.append(name);
            continue;
        }
        describeNextStep({name}, Text::tr("%1: it hands its index shards to the other indexers and "
                                          "stops, and its original files are restored")
                                     .arg(reason));
        m_schedule.batches.append({{name, RemoveNode{u"-"_s, true, true}}});
    }
    describeNextStep(
        names, Text::tr("%1: its server stops, and its original files are restored").arg(reason));
    addBatch(names, [](const QString &) { return RemoveNode{u"-"_s, true}; });
    m_schedule.stopsServers = m_schedule.stopsServers || !nodes.isEmpty();
}

Schedule ScheduleBuilder::takeSchedule(bool shouldLockIfEmpty)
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
    m_schedule.hasSteps = !m_schedule.batches.isEmpty();
    for (const StepBatch &batch : std::as_const(m_schedule.batches)) {
        for (const auto &[node, action] : batch) {
            if (const QString restoreTo = backupNameToRestoreTo(action); !restoreTo.isEmpty())
                m_schedule.restores.append(
                    {node, restoreTo, std::holds_alternative<RemoveNode>(action)});
        }
    }
    return std::move(m_schedule);
}

void ScheduleBuilder::startAheadOfOthers(const QString &node, bool makesFirstCommit)
{
    m_schedule.batches.append(
        {{node, StartServer{true, m_indexOwners.inheritedIndexNodeId(node), makesFirstCommit}}});
}

bool ScheduleBuilder::waitForFirstCommit(const QStringList &nodes)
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

} // namespace das
