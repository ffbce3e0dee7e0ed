#include "operate/status/timezonechecks.h"

#include "base/plan/sparklinks.h"
#include "base/plan/timezones.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

QString timeZoneRemedy(const ClusterPlan &plan)
{
    if (!plan.cluster.timeZone.isEmpty())
        return Text::tr("Deploy the plan. If the nodes have it already, remove any other "
                        "-Duser.timezone from the servers' environment and start command. Then "
                        "stop all servers, and start them again");
    return Text::tr("Enter a time zone on the Nodes page (cluster/timeZone in the plan file), or "
                    "give all hosts one time zone");
}

} // namespace

QList<ClusterIssue> findDifferingTimeZones(const ClusterPlan &plan, QList<NodeState> nodes)
{
    nodes.removeIf([&plan](const NodeState &node) {
        return node.serverTimeZone.isEmpty() || plan.node(node.node) == nullptr;
    });
    const auto affectsSums = [&plan](const NodeState &node) {
        return plan.node(node.node)->roles.testAnyFlags(Role::Receiver | Role::Analyzer);
    };
    const auto reference = std::ranges::max_element(nodes, {}, [&](const NodeState &node) {
        return std::pair(affectsSums(node), node.isRunning());
    });
    QList<ClusterIssue> issues;
    for (const NodeState &node : std::as_const(nodes)) {
        const QString &zone = reference->serverTimeZone;
        QString message;
        if (!isSameTimeZone(node.serverTimeZone, zone))
            message = Text::tr("The time zone is %1 on %2, but %3 on %4")
                          .arg(node.serverTimeZone, node.node, zone, reference->node);
        else if (runsSparkWorker(plan, *plan.node(node.node)) && !node.executorTimeZone.isEmpty() &&
                 !isSameTimeZone(node.executorTimeZone, zone))
            message = Text::tr("The time zone is %1 for Spark's executors on %2, but %3 for the "
                               "server")
                          .arg(node.executorTimeZone, node.node, zone);
        else
            continue;
        issues.append({{.id = u"cluster.time-zone"_s,
                        .severity = affectsSums(node) ? Severity::Error : Severity::Warning,
                        .message = message,
                        .detail = Text::tr("If receivers or analyzers differ in their time zones, "
                                           "Spark overwrites daily sums with a part of the day."),
                        .fix = {timeZoneRemedy(plan)}},
                       node.node});
    }
    return issues;
}

QList<ClusterIssue> findTimeZoneIssues(const ClusterPlan &plan, const ClusterState &state)
{
    QList<NodeState> running = state.nodes;
    running.removeIf(
        [](const NodeState &node) { return !node.isRunning() || node.serverTimeZone.isEmpty(); });
    QList<ClusterIssue> issues = findDifferingTimeZones(plan, running);
    for (ClusterIssue &issue : issues) {
        issue.node.clear(); // Each server works, and no restart of that one alone would help.
        issue.doubtfulFunctions.setFlag(ClusterFunction::Summaries, issue.isError());
    }
    const QString &planned = plan.cluster.timeZone;
    if (issues.isEmpty() && !running.isEmpty() && !planned.isEmpty() &&
        !isSameTimeZone(running.first().serverTimeZone, planned))
        issues.append(
            {{.id = u"cluster.time-zone"_s,
              .severity = Severity::Warning,
              .message = Text::tr("The time zone is %1 on the servers, but %2 in the plan")
                             .arg(running.first().serverTimeZone, planned),
              .fix = {timeZoneRemedy(plan)}},
             {}});
    return issues;
}

} // namespace das
