#include "base/support/text.h"
#include "operate/rollout/schedulebuilder.h"
#include "setup/output/nodebundles.h"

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

bool hasRestarted(const NodeState &node, const OperationRecords &records)
{
    return node.isRunning() && node.server != records[node.node].server;
}

/// Returns true if `records` belong to a restart of exactly `nodes`, of which something is left.
/// If nothing is left, the user wants a new one.
bool resumesRestart(const ClusterState &state, const QStringList &nodes,
                    const OperationRecords &records)
{
    QStringList restarted = records.keys();
    restarted.removeIf([&records](const QString &node) {
        return records[node].serverGoal != OperationRecord::ServerGoal::Running;
    });
    return !restarted.isEmpty() && std::ranges::is_permutation(restarted, nodes) &&
           !std::ranges::all_of(nodes, [&](const QString &node) {
               return hasRestarted(*state.find(node), records);
           });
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
    const bool isFullStop =
        std::ranges::all_of(nodesInState(builder, builder.nodesInStartOrder(), true),
                            [&nodes](const QString &node) { return nodes.contains(node); });
    for (const QStringList &group : builder.stopOrder(nodesToStop)) {
        builder.describeNextStep(group, Text::tr("stops"));
        builder.stop(group, {isFullStop});
    }
    return builder.takeSchedule();
}

Result<Schedule> scheduleFullStop(const ClusterPlan &plan, const ClusterState &state,
                                  const QStringList &nodes, const OperationRecords &interrupted)
{
    for (const NodePlan &node : plan.nodes) {
        if (state.find(node.id) == nullptr && !isOnlyDashboard(node))
            return fail(Text::tr("No server was restarted, because the state of %1 is unknown, and "
                                 "the others may be unable to start without it. Check that node on "
                                 "the Cluster page, or run `das-setup status`")
                            .arg(node.id));
    }
    ScheduleBuilder builder(plan, state);
    builder.stopFailedServers(nodes);
    const QStringList running = nodesInState(builder, nodes, true);
    const bool isResumed = resumesRestart(state, nodes, interrupted) &&
                           std::ranges::all_of(running, [&](const QString &node) {
                               return hasRestarted(*state.find(node), interrupted);
                           });
    if (isResumed || running.isEmpty()) {
        for (const QString &node : running)
            builder.describeUntouchedServer(node, Text::tr("has already been restarted"));
        startStoppedServers(builder, nodes);
    } else {
        builder.stopAll();
        const QStringList all = nodesInState(builder, nodes, false);
        builder.describeFullStop(all, [&running](const QString &node) {
            return running.contains(node) ? Text::tr("restarts together with all others")
                                          : Text::tr("starts");
        });
        builder.start(all);
    }
    Schedule result = builder.takeSchedule(isResumed);
    result.resumesOperation = isResumed;
    return result;
}

Result<Schedule> scheduleRollingRestart(const ClusterPlan &plan, const ClusterState &state,
                                        const QStringList &nodes,
                                        const OperationRecords &interrupted)
{
    ScheduleBuilder builder(plan, state);
    builder.stopFailedServers(nodes);
    const bool isResumed = resumesRestart(state, nodes, interrupted);
    const QStringList running = nodesInState(builder, nodes, true);
    for (const QString &node : running) {
        if (builder.nodeStateByName(node).openRestart == RestartNeed::AllServersTogether &&
            std::ranges::count_if(state.nodes, &NodeState::isRunning) > 1)
            return fail(
                Text::tr("No server was restarted, because the files of %1 have a new time "
                         "zone, cluster domain or membership settings, which must not be "
                         "mixed with the old ones. Click Restart all on the Cluster page, or "
                         "run `das-setup restart` without further options")
                    .arg(node));
    }
    startStoppedServers(builder, nodes);
    for (const QString &node : builder.restartOrder(running)) {
        if (isResumed && hasRestarted(*state.find(node), interrupted)) {
            builder.describeUntouchedServer(node, Text::tr("has already been restarted"));
            continue;
        }
        if (const QString partner = stoppedPartnerOf(*plan.node(node), plan, builder);
            !partner.isEmpty())
            return fail(
                Text::tr("%1 was not restarted, because %2 has to take over in the meantime and is "
                         "not known to be running. Start that node first, or restart all "
                         "servers together (`das-setup restart`)")
                    .arg(node, partner));
        builder.restart(node, Text::tr("restarts"), {.keepsFiles = true});
    }
    Schedule result = builder.takeSchedule(isResumed);
    result.resumesOperation = isResumed;
    return result;
}

} // namespace das
