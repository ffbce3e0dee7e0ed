#include "operate/rollout/schedulebuilder.h"

#include "base/profile/startline.h"
#include "base/support/text.h"
#include "operate/status/diagnosis.h"
#include "setup/output/nodebundles.h"

#include <algorithm>
#include <numeric>

namespace das {

namespace {

constexpr qsizetype kMaxParallelServerStarts = 20;

/// Returns how long each of `count` servers may wait for the previous one. The sum is limited,
/// because the queues of the publishers fill up meanwhile.
std::chrono::seconds launchInterval(qsizetype count)
{
    using namespace std::chrono_literals;
    return std::min<std::chrono::seconds>(60s, 210s / count);
}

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
    for (const QString &receiver : receiverPairOf(m_plan)) {
        if (nodes.removeOne(receiver))
            nodes.append(receiver);
    }
    return nodes;
}

bool ScheduleBuilder::needsFullStop(const QStringList &nodes) const
{
    return std::ranges::any_of(nodes, [this](const QString &node) {
        return isRunning(node) && !isOnlyDashboard(*m_plan.node(node));
    });
}

void ScheduleBuilder::describeNextStep(QStringList nodes, const QString &text)
{
    nodes.removeIf([this](const QString &node) { return m_failedNodes.contains(node); });
    // A node may have been described as one that keeps running.
    m_schedule.plannedActionMessages.removeIf([&nodes](const PlannedActionMessage &message) {
        return nodes.contains(message.node) && message.positionInDeploymentOrder == 0;
    });
    m_lastDeploymentPosition += nodes.isEmpty() ? 0 : 1;
    for (const QString &node : nodes)
        m_schedule.plannedActionMessages.append({node, m_lastDeploymentPosition, text});
}

void ScheduleBuilder::describeFullStop(const QStringList &nodes,
                                       const std::function<QString(const QString &)> &text)
{
    describeNextStep(nodes, {});
    for (const QString &node : nodes) {
        if (!m_failedNodes.contains(node))
            replaceActionDescription(node, text(node));
    }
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
    const auto hasRun = [this](const QString &node) { return nodeStateByName(node).hasRun; };
    QList<QStringList> groups = groupByRole(nodes);
    if (m_schedule.stopsAllServers || std::ranges::all_of(nodes, hasRun))
        groups = {std::accumulate(groups.cbegin(), groups.cend(), QStringList())};
    // The receiver that starts first becomes the active one.
    const QStringList pair = receiverPairOf(m_plan);
    const bool startsPair = !pair.isEmpty() && nodes.contains(pair.first()) &&
                            nodes.contains(pair.last()) && hasRun(pair.first());
    if (!waitForFirstCommit(nodes) && nodes.size() > 1 && (!isAnyServerRunning() || startsPair))
        startAheadOfOthers(groups.first().first(), false);
    for (const QStringList &group : std::as_const(groups)) {
        for (qsizetype i = 0; i < group.size(); i += kMaxParallelServerStarts) {
            const QStringList batch = group.mid(i, kMaxParallelServerStarts);
            // The step of a first start must not end early, because it guards the first checkout.
            addBatch(batch, [&](const QString &node) {
                const qsizetype position = batch.indexOf(node);
                return StartServer{.indexId = m_indexOwners.inheritedIndexNodeId(node),
                                   .partnerIds =
                                       hasRun(node) ? partnersAmong(batch, node) : QStringList(),
                                   .previousNodeId = batch.value(position - 1),
                                   .latestLaunch = position * launchInterval(batch.size())};
            });
        }
        m_runningNodes += group;
    }
}

void ScheduleBuilder::startOnly(const QStringList &nodes)
{
    if (nodes.size() == 1 && !isAnyServerRunning() && m_nodesInStartOrder.size() > 1)
        startAheadOfOthers(nodes.first(), false);
    else
        start(nodes);
}

QList<QStringList> ScheduleBuilder::stopOrder(const QStringList &nodes) const
{
    QList<QStringList> groups = groupByRole(nodes);
    if (groups.value(0).size() > 1)
        groups.prepend({groups.first().takeFirst()});
    std::ranges::reverse(groups);
    return groups;
}

void ScheduleBuilder::stop(const QStringList &nodes, StopServer action)
{
    addStops(nodes, [action](const QString &) { return action; });
    m_schedule.stopsServers = true;
}

void ScheduleBuilder::addStops(const QStringList &nodes,
                               const std::function<NodeAction(const QString &)> &action)
{
    addBatch(nodes, action);
    m_runningNodes.removeIf([&nodes](const QString &node) { return nodes.contains(node); });
}

QStringList ScheduleBuilder::stopAll()
{
    QStringList running = m_nodesInStartOrder;
    running.removeIf([this](const QString &node) { return !isRunning(node); });
    for (const QStringList &group : stopOrder(running))
        stop(group, {.isPartOfFullStop = true});
    m_schedule.stopsAllServers = !running.isEmpty();
    return running;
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
    describeNextStep({node}, isOnlyNodeWithRole
                                 ? Text::tr("%1; no other node takes over meanwhile").arg(reason)
                                 : reason);
    if (const QStringList pair = receiverPairOf(m_plan); node == pair.value(1)) {
        if (RestartServer *first = findRestart(pair.first()))
            first->awaitsTakeover = true;
    }
    m_schedule.batches.append({{node, action}});
    m_schedule.stopsServers = true;
}

void ScheduleBuilder::makeFirstReceiverActiveAgain()
{
    const QStringList pair = receiverPairOf(m_plan);
    if (pair.isEmpty() || !isRunning(pair.first()) || !isRunning(pair.last()) ||
        findRestart(pair.first()) == nullptr || findRestart(pair.last()) != nullptr)
        return;
    restart(pair.last(),
            Text::tr("restarts, so that %1 becomes the active receiver again").arg(pair.first()),
            {.keepsFiles = true});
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

QList<QStringList> ScheduleBuilder::groupByRole(const QStringList &nodes) const
{
    QList<QStringList> groups;
    for (const QList<NodePlan> &group : m_startGroups) {
        QStringList &ids = groups.emplaceBack();
        for (const NodePlan &node : group) {
            if (nodes.contains(node.id))
                ids.append(node.id);
        }
    }
    groups.removeAll(QStringList());
    return groups;
}

QStringList ScheduleBuilder::partnersAmong(const QStringList &nodes, const QString &node) const
{
    QStringList partners = nodes;
    partners.removeIf([&](const QString &other) {
        return other == node || !m_plan.node(other)->roles.testAnyFlags(m_plan.node(node)->roles);
    });
    return partners;
}

RestartServer *ScheduleBuilder::findRestart(const QString &node)
{
    for (StepBatch &batch : m_schedule.batches) {
        if (auto *action = std::get_if<RestartServer>(&batch.first().action);
            action != nullptr && batch.first().node == node)
            return action;
    }
    return nullptr;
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
