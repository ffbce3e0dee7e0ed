#include "setup/review/timezonechange.h"

#include "base/plan/timezones.h"
#include "base/support/text.h"
#include "operate/status/timezonechecks.h"
#include "setup/run/phases.h"

namespace das {

namespace {

/// Returns true if a process in `observedZone` gets another zone through `change`, or if that is
/// unknown.
bool movesClock(const TimeZoneChange &change, const QString &observedZone, const NodeState &state)
{
    const QString before = observedZone.isEmpty() ? change.before : observedZone;
    return !isSameTimeZone(before.isEmpty() ? state.hostTimeZone : before,
                           change.after.isEmpty() ? state.hostTimeZone : change.after);
}

/// Returns the state of `node` with the time zones that it has after the run.
NodeState withZonesAfterRun(const DeploymentRun &run, const QString &node)
{
    NodeState state = *run.state.find(node);
    const QList<FileChange> files = run.comparison.pending.value(node).changes.files;
    const auto update = [&](QString &zone, QLatin1StringView editId) {
        if (const auto change = findChangedTimeZoneSetting(*run.input.profile, files, editId))
            zone = change->after.isEmpty() ? state.hostTimeZone : change->after;
    };
    update(state.serverTimeZone, kServerTimeZoneEditId);
    update(state.executorTimeZone, kExecutorTimeZoneEditId);
    return state;
}

} // namespace

std::optional<TimeZoneChange> findTimeZoneChange(const ProductProfile &profile,
                                                 const QList<FileChange> &files,
                                                 const NodeState &state,
                                                 const std::optional<ClusterPlan> &nextPlan)
{
    std::optional<TimeZoneChange> change =
        findChangedTimeZoneSetting(profile, files, kServerTimeZoneEditId);
    if (change && movesClock(*change, state.serverTimeZone, state))
        return change;
    change = findChangedTimeZoneSetting(profile, files, kExecutorTimeZoneEditId);
    if (!change || !movesClock(*change, state.executorTimeZone, state))
        return std::nullopt;
    // The executors' setting also comes and goes with the role of an analyzer.
    const std::optional<ClusterPlan> stored = state.history.storedPlan();
    return stored && nextPlan && stored->cluster.timeZone == nextPlan->cluster.timeZone
               ? std::nullopt
               : change;
}

QString describeTimeZoneChange(const TimeZoneChange &change, bool isFilesOnly)
{
    QStringList sentences{
        change.after.isEmpty()
            ? Text::tr("The time zone changes from %1 to that of each host.").arg(change.before)
        : change.before.isEmpty()
            ? Text::tr("The time zone changes from that of each host to %1.").arg(change.after)
            : Text::tr("The time zone changes from %1 to %2.").arg(change.before, change.after),
        Text::tr("The days then begin at another hour, so Spark can overwrite the latest daily and "
                 "monthly sums with wrong ones. An undo does not repair them.")};
    if (isFilesOnly)
        sentences.append(Text::tr("Stop the servers of all nodes before you start any of them."));
    return sentences.join(u' ');
}

Result<> checkTimeZones(DeploymentRun &run)
{
    const auto changesZone = [&run](const QString &node) {
        return run.comparison.pending.value(node).timeZoneChange.has_value();
    };
    QList<NodeState> nodes;
    for (const QString &node : run.nodeIds()) {
        nodes.append(withZonesAfterRun(run, node));
        if (changesZone(node) && nodes.last().isRunning() && !run.request.skippedNodes.isEmpty())
            run.fail(node, {Text::tr("Its time zone cannot change while other nodes are skipped"),
                            Text::tr("Deploy to all nodes")});
    }
    if (!run.input.plan.cluster.timeZone.isEmpty())
        return {};
    for (const ClusterIssue &issue : findDifferingTimeZones(run.input.plan, nodes)) {
        // As with the other host checks, a server that runs already does not prevent a deployment.
        const bool isChecked = run.isCheckOnly() || !run.state.find(issue.node)->isRunning() ||
                               changesZone(issue.node);
        const QString text = issue.message + u". "_s + issue.fix.label;
        NodeProgress &progress = run.progressForNode(issue.node);
        if (issue.isError() && isChecked && !run.request.skipsHostChecks) {
            progress.checkMessages.append({.isError = true, .text = text});
            run.fail(issue.node, {issue.message, issue.fix.label});
        } else {
            progress.warnings.append(text);
        }
    }
    return {};
}

} // namespace das
