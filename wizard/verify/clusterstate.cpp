#include "verify/clusterstate.h"

#include "support/oneline.h"
#include "support/text.h"
#include "verify/clusterlogs.h"

#include <algorithm>

namespace das {

namespace {

/// Two clusters, with a node that stands alone only if it runs.
QString clustersText(const ClusterLogs &logs)
{
    QStringList clusters;
    for (const QStringList &cluster : logs.summary().clusters) {
        if (cluster.size() > 1 || logs.factsOf(cluster.first()) != nullptr)
            clusters.append(namesText(cluster));
    }
    return clusters.join(Text::tr("  |  ", "between two clusters"));
}

ClusterHeadline stateWithoutLogs(const ClusterPlan &plan, const ClusterLogs &logs)
{
    if (!logs.fetchProblem().isEmpty())
        return {StepState::Error, Text::tr("Cannot copy the logs from the nodes"),
                logs.fetchProblem(), Text::tr("Cannot read the logs")};
    for (const NodePlan &node : plan.nodes) {
        const LogFollower *log = logs.logOf(node.id);
        if (log != nullptr && !log->files().isEmpty())
            return {StepState::Error, Text::tr("Cannot read the logs"),
                    log->facts() ? Text::tr("%1 is not a server log.").arg(log->file())
                                 : log->facts().error().text(),
                    Text::tr("Cannot read the logs")};
    }
    const bool isAnyKnown = std::ranges::any_of(
        plan.nodes, [&logs](const NodePlan &node) { return !logs.fileOf(node).isEmpty(); });
    if (!isAnyKnown)
        return {StepState::NotVisited, Text::tr("No logs found"),
                Text::tr("Choose each node's wso2carbon.log, or drop the files here."),
                Text::tr("No log chosen")};
    return {StepState::NotVisited, Text::tr("No node has started"),
            Text::tr("Start the nodes. If they run on other hosts, choose copies of "
                     "their logs, or drop them here."),
            Text::tr("Not started")};
}

int causesOfSeverity(const ClusterLogs &logs, Severity severity)
{
    return static_cast<int>(std::ranges::count_if(logs.causes(), [severity](const Cause &cause) {
        return cause.issue.severity == severity;
    }));
}

/// All nodes have joined, or the only one has started.
ClusterHeadline stateOfJoined(qsizetype nodes, const ClusterLogs &logs)
{
    const int errors = causesOfSeverity(logs, Severity::Error);
    const int warnings = causesOfSeverity(logs, Severity::Warning);
    const QString together = nodes == 1
                                 ? Text::tr("The node has started")
                                 : Text::tr("All %1 nodes have joined the cluster").arg(nodes);
    if (errors > 0)
        return {StepState::Error, Text::tr("%n errors in the cluster", nullptr, errors),
                together + u". "_s + Text::tr("Errors are listed first."),
                Text::tr("%n errors", nullptr, errors)};
    const QString summary =
        nodes == 1 ? Text::tr("Started") : Text::tr("%1 of %2 joined").arg(nodes).arg(nodes);
    if (warnings > 0)
        return {StepState::Warning, Text::tr("%1, %n warnings", nullptr, warnings).arg(together),
                Text::tr("The logs are updated while this page is open."), summary};
    return {StepState::Complete, together,
            Text::tr("No issues in the logs. They are updated while this page is open."), summary};
}

ClusterHeadline stateOfOthers(const ClusterPlan &plan, const ClusterLogs &logs)
{
    const ClusterSummary &summary = logs.summary();
    const auto joined = static_cast<int>(summary.joined());
    const auto nodes = static_cast<int>(plan.nodes.size());
    QStringList missing;
    for (const QStringList &cluster : summary.clusters.mid(joined > 0 ? 1 : 0))
        missing += cluster;
    const QString names = Text::tr("Missing: %1.").arg(namesText(missing));
    if (summary.errors > 0 && nodes == 1)
        return {StepState::Error, Text::tr("The node failed to start"),
                Text::tr("Errors are listed first."), Text::tr("Failed to start")};
    if (summary.errors > 0)
        return {StepState::Error,
                Text::tr("%n of %1 nodes have not joined the cluster", nullptr, nodes - joined)
                    .arg(nodes),
                names + u' ' + Text::tr("Errors are listed first."),
                Text::tr("%n of %1 missing", nullptr, nodes - joined).arg(nodes)};
    const StepState waiting = logs.isFollowing() ? StepState::Running : StepState::Warning;
    if (nodes == 1)
        return {waiting, Text::tr("The node has not started"),
                Text::tr("The logs are updated while this page is open."), Text::tr("Not started")};
    return {waiting,
            joined == 0 ? Text::tr("No nodes have joined yet")
                        : Text::tr("%1 of %2 have joined so far").arg(joined).arg(nodes),
            names + u' ' + Text::tr("The logs are updated while this page is open."),
            Text::tr("%1 of %2 joined").arg(joined).arg(nodes)};
}

} // namespace

ClusterHeadline clusterStateOf(const ClusterPlan &plan, const ClusterLogs &logs)
{
    const QString unread = Text::tr("Not verified");
    if (plan.nodes.isEmpty())
        return {StepState::NotVisited, Text::tr("Nothing to verify"),
                Text::tr("The plan has no nodes."), unread};
    if (logs.isReading()) {
        const QString node = logs.nodeBeingRead();
        return {StepState::Running,
                node.isEmpty() ? Text::tr("Reading the logs")
                               : Text::tr("Reading the log of %1").arg(node),
                Text::tr("You can keep working. Leaving this page stops reading."),
                Text::tr("Reading the logs")};
    }
    if (logs.isUnread())
        return {StepState::NotVisited, Text::tr("Logs not read"), {}, unread};
    if (startedNodes(plan, logs) == 0)
        return stateWithoutLogs(plan, logs);
    if (logs.summary().isSplit)
        return {StepState::Error, Text::tr("The nodes form more than one cluster"),
                clustersText(logs), Text::tr("More than one cluster")};
    const qsizetype nodes = plan.nodes.size();
    const bool isTogether =
        nodes == 1 ? logs.summary().open == 0 : logs.summary().joined() == nodes;
    return isTogether ? stateOfJoined(nodes, logs) : stateOfOthers(plan, logs);
}

qsizetype startedNodes(const ClusterPlan &plan, const ClusterLogs &logs)
{
    return std::ranges::count_if(
        plan.nodes, [&logs](const NodePlan &node) { return logs.factsOf(node.id) != nullptr; });
}

QString namesText(const QStringList &names)
{
    return joinNamesUpTo(names, 8);
}

} // namespace das
