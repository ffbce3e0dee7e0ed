#include "base/profile/startline.h"
#include "base/support/text.h"
#include "operate/rollout/schedulebuilder.h"

#include <algorithm>
#include <ranges>

namespace das {

namespace {

/// Returns those of `nodes` whose server runs, or is stopped, in the start order.
QStringList nodesInState(const ScheduleBuilder &builder, const QStringList &nodes, bool isRunning)
{
    QStringList selected = builder.nodesInStartOrder();
    selected.removeIf([&](const QString &node) {
        return !nodes.contains(node) || builder.isRunning(node) != isRunning;
    });
    return selected;
}

void startStoppedServers(ScheduleBuilder &builder, const QStringList &nodes)
{
    const QStringList stopped = nodesInState(builder, nodes, false);
    builder.describeNextStep(stopped, Text::tr("starts"));
    builder.startOnly(stopped);
}

/// Returns a node that should take over a role of `node`, if no node with that role is running.
/// Otherwise returns an empty string.
QString stoppedPartnerOf(const NodePlan &node, const ClusterPlan &plan,
                         const ScheduleBuilder &builder)
{
    for (const Role role : rolesAsList(node.roles)) {
        QList<NodePlan> partners = plan.nodesWith(role);
        partners.removeAll(node);
        const auto isRunning = [&builder](const NodePlan &partner) {
            return builder.isRunning(partner.id);
        };
        if (!partners.isEmpty() && std::ranges::none_of(partners, isRunning))
            return partners.first().id;
    }
    return {};
}

/// Returns true if `records` belong to a restart of exactly `nodes`.
bool isRestartOf(const OperationRecords &records, const QStringList &nodes)
{
    QStringList restarted = records.keys();
    restarted.removeIf([&records](const QString &node) {
        return records[node].serverGoal != OperationRecord::ServerGoal::Running;
    });
    return !restarted.isEmpty() && std::ranges::is_permutation(restarted, nodes);
}

} // namespace

Schedule scheduleStart(const ClusterPlan &plan, const ClusterState &state, const QStringList &nodes)
{
    ScheduleBuilder builder(plan, state);
    builder.stopFailedServers(nodes);
    for (const QString &node : nodesInState(builder, nodes, true))
        builder.describeUntouchedServer(node, Text::tr("is already running"));
    startStoppedServers(builder, nodes);
    return builder.takeSchedule();
}

Schedule scheduleStop(const ClusterPlan &plan, const ClusterState &state, const QStringList &nodes)
{
    ScheduleBuilder builder(plan, state);
    QStringList nodesToStop = nodesInState(builder, nodes, true);
    for (const QString &node : nodesInState(builder, nodes, false)) {
        // After a crash, systemd starts the server again unless its unit is stopped.
        if (const NodeState *nodeState = state.find(node);
            nodeState != nullptr && nodeState->isUnitBusy)
            nodesToStop.append(node);
        else
            builder.describeUntouchedServer(node, Text::tr("is already stopped"));
    }
    QList<QList<NodePlan>> groups = startOrder(plan);
    std::ranges::reverse(groups);
    for (const QList<NodePlan> &group : std::as_const(groups)) {
        QStringList running = nodesToStop;
        running.removeIf([&group](const QString &node) {
            return std::ranges::find(group, node, &NodePlan::id) == group.end();
        });
        builder.describeNextStep(running, Text::tr("stops"));
        if (!running.isEmpty())
            builder.stop(running);
    }
    return builder.takeSchedule();
}

Result<Schedule> scheduleRestart(const ClusterPlan &plan, const ClusterState &state,
                                 const QStringList &nodes, const OperationRecords &interrupted)
{
    ScheduleBuilder builder(plan, state);
    builder.stopFailedServers(nodes);
    const auto hasRestarted = [&](const QString &node) {
        const NodeState &nodeState = builder.nodeStateByName(node);
        return nodeState.isRunning() && nodeState.server != interrupted[node].server;
    };
    // If nothing is left of the interrupted restart, the user wants a new one.
    const bool isResumed =
        isRestartOf(interrupted, nodes) && !std::ranges::all_of(nodes, hasRestarted);
    const QStringList running = nodesInState(builder, nodes, true);
    for (const QString &node : running) {
        if (builder.nodeStateByName(node).openRestart == RestartNeed::AllServersTogether &&
            std::ranges::count_if(state.nodes, &NodeState::isRunning) > 1)
            return fail(Text::tr("No server was restarted, because the files of %1 have a new time "
                                 "zone, cluster domain or membership settings, which must not be "
                                 "mixed with the old ones. Stop all servers, and then start them")
                            .arg(node));
    }
    startStoppedServers(builder, nodes);
    for (const QString &node : builder.restartOrder(running)) {
        if (isResumed && hasRestarted(node)) {
            builder.describeUntouchedServer(node, Text::tr("has already been restarted"));
            continue;
        }
        if (const QString partner = stoppedPartnerOf(*plan.node(node), plan, builder);
            !partner.isEmpty())
            return fail(
                Text::tr("%1 was not restarted, because %2 has to take over in the meantime and is "
                         "not known to be running. Start that node first, or stop and start all "
                         "servers (`das-setup stop`, `das-setup start`)")
                    .arg(node, partner));
        builder.restart(node, Text::tr("restarts"), {.keepsFiles = true});
    }
    Schedule result = builder.takeSchedule(isResumed);
    result.resumesOperation = isResumed;
    return result;
}

} // namespace das
