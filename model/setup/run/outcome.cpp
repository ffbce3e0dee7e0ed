#include "setup/run/outcome.h"

#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/run/deployment.h"

#include <algorithm>

namespace das {

namespace {

QStringList nodesWhere(const DeploymentResult &result, const auto &condition)
{
    QStringList names;
    for (const NodeProgress &node : result.nodes) {
        if (std::invoke(condition, node))
            names.append(node.node);
    }
    return names;
}

int countNodesAt(const DeploymentResult &result, DeploymentStep step)
{
    return int(std::ranges::count(result.nodes, step, &NodeProgress::step));
}

Outcome outcomeOfFailure(const DeploymentResult &result, DeploymentKind kind)
{
    constexpr qsizetype kMaxNamedNodes = 3;
    const QStringList failedNodes = nodesWhere(result, &NodeProgress::hasFailed);
    Outcome outcome{Outcome::Severity::Error,
                    Text::tr("Failed on %1").arg(joinNamesUpTo(failedNodes, kMaxNamedNodes)),
                    result.firstFailureText()};
    if (const QStringList changedNodes = nodesWhere(result, &NodeProgress::hasChangedFiles);
        !changedNodes.isEmpty())
        outcome.details.append(
            Text::tr("These nodes have their new files: %1. Deploy again to resume, or undo the "
                     "deployment.")
                .arg(joinNamesUpTo(changedNodes, kMaxNamedNodes)));
    if (result.hasInterruptedUndo && kind == DeploymentKind::Undo)
        outcome.details.append(Text::tr("The next undo only finishes this one. If the previous "
                                        "settings cannot work, deploy a plan that does."));
    return outcome;
}

Outcome outcomeOfBrokenCluster(const ClusterDiagnosis &diagnosis, DeploymentKind kind)
{
    Outcome outcome{Outcome::Severity::Error, diagnosis.summary()};
    if (kind == DeploymentKind::Deploy || kind == DeploymentKind::Undo)
        outcome.details.append(Text::tr("All changes were made, but the cluster is not working."));
    if (diagnosis.count(Severity::Error) > 0)
        outcome.cause = diagnosis.causes().first().messageWithNode();
    return outcome;
}

Outcome outcomeOfUndo(const DeploymentResult &result)
{
    const int restoredCount = countNodesAt(result, DeploymentStep::Restored);
    const bool wasResumed = result.review && result.review->resumesOperation;
    if (restoredCount == 0 && !wasResumed)
        return {.headline = Text::tr("Nothing to restore")};
    Outcome outcome{.headline = wasResumed ? Text::tr("The interrupted undo is finished")
                                           : Text::tr("%n nodes restored", nullptr, restoredCount)};
    if (!result.diagnosis.nodes.isEmpty())
        outcome.details.append(
            Text::tr("The servers that ran before the undone deployment are running."));
    if (result.review && result.review->isFilesOnly &&
        !result.review->risks.contains(Risk::RemoveCluster))
        outcome.details.append(
            Text::tr("To restart a running node, follow the first steps of its START-HERE.txt."));
    if (result.review && !result.review->settings.isEmpty())
        outcome.details.append(Text::tr("The plan was not changed. If it has the undone settings, "
                                        "deploying it brings them back."));
    return outcome;
}

Outcome outcomeInFolders(const DeploymentResult &result)
{
    const int changedCount = countNodesAt(result, DeploymentStep::Configured);
    if (changedCount == 0)
        return {.headline = Text::tr("The folders are up to date")};
    Outcome outcome{
        .headline = Text::tr("%n nodes configured", nullptr, changedCount),
        .details = {Text::tr("A backup is kept in each folder. No server was started.")}};
    const RemainingWork &work = result.handover.work;
    if (std::ranges::count(work.readiness.rows, ReadinessRow::State::Failing,
                           &ReadinessRow::state) > 0)
        outcome.severity = Outcome::Severity::Warning;
    const bool changesTimeZone = result.review && !result.review->timeZoneWarning.isEmpty();
    if (changesTimeZone)
        outcome.details.append(
            Text::tr("The time zone has changed, so first stop the servers of all nodes: %1")
                .arg(u"sh das-setup/node.sh stop"_s));
    if (!work.existingNodes.isEmpty())
        outcome.details.append(
            changesTimeZone
                ? Text::tr("To start a node with its roles, run this in its folder on its host: %1")
                      .arg(u"sh das-setup/node.sh start"_s)
                : Text::tr(
                      "To restart a running node, follow the first steps of its START-HERE.txt."));
    if (!work.startGroups.isEmpty())
        outcome.details.append(Text::tr("To prepare the host of a new node and start it, follow "
                                        "\"%1\" in its START-HERE.txt.")
                                   .arg(u"The first installation"_s));
    return outcome;
}

/// Returns the outcome of a run that leaves servers running. A server that is not known to have
/// joined the cluster does not count as a success.
Outcome outcomeOfRunningServers(const DeploymentResult &result, DeploymentKind kind)
{
    Outcome outcome{.headline = result.diagnosis.nodes.isEmpty() ? Text::tr("The server is running")
                                                                 : result.diagnosis.summary()};
    if (result.diagnosis.count(Severity::Warning) > 0)
        outcome.severity = Outcome::Severity::Warning;
    if (const int count = countNodesAt(result, DeploymentStep::Started);
        count > 0 && kind == DeploymentKind::Deploy) {
        outcome.severity = Outcome::Severity::Warning;
        outcome.details.append(
            Text::tr("The logs do not show whether %n nodes have joined.", nullptr, count));
    }
    return outcome;
}

Outcome outcomeOfFinishedRun(const DeploymentResult &result, const RunRequest &request)
{
    switch (request.kind) {
    case DeploymentKind::Check:
        if (request.skipsHostChecks)
            return {.headline = Text::tr("Only Java and the installation folders were checked")};
        return {.headline = Text::tr("%n nodes are ready", nullptr,
                                     countNodesAt(result, DeploymentStep::Reached))};
    case DeploymentKind::Compare:
    case DeploymentKind::History:
    case DeploymentKind::DryRun:
        return {.headline = Text::tr("Nothing was changed")};
    case DeploymentKind::Undo:
        return outcomeOfUndo(result);
    case DeploymentKind::Stop:
        return {.headline = Text::tr("%n servers were stopped", nullptr,
                                     countNodesAt(result, DeploymentStep::Stopped))};
    case DeploymentKind::Reindex:
        if (result.hasIndexGap)
            return {Outcome::Severity::Error,
                    Text::tr("The gap in the search index is still open")};
        return {.headline = Text::tr("No gap in the search index is known")};
    case DeploymentKind::Deploy:
    case DeploymentKind::Start:
    case DeploymentKind::Restart:
        break;
    }
    return changesOnlyFiles(request) ? outcomeInFolders(result)
                                     : outcomeOfRunningServers(result, request.kind);
}

Outcome outcomeWithoutWarning(const DeploymentResult &result, const RunRequest &request)
{
    switch (result.status) {
    case DeploymentResult::Status::Declined:
        return {Outcome::Severity::Incomplete,
                result.hasFinishedInterruptedChange
                    ? Text::tr("Only the interrupted change was finished")
                    : Text::tr("Nothing was changed"),
                result.failedTests.join(u'\n')};
    case DeploymentResult::Status::Stopped:
        return {.severity = Outcome::Severity::Incomplete,
                .headline = Text::tr("Stopped before the end"),
                .details = {Text::tr("Running servers keep running. To resume, start the same "
                                     "operation again.")}};
    case DeploymentResult::Status::Failed:
        return outcomeOfFailure(result, request.kind);
    case DeploymentResult::Status::NotWorking:
        return outcomeOfBrokenCluster(result.diagnosis, request.kind);
    case DeploymentResult::Status::Done:
        break;
    }
    return outcomeOfFinishedRun(result, request);
}

} // namespace

Outcome outcomeOf(const DeploymentResult &result, const RunRequest &request)
{
    Outcome outcome = outcomeWithoutWarning(result, request);
    if (!result.warning.isEmpty() || result.hasIndexGap)
        outcome.severity = std::max(outcome.severity, Outcome::Severity::Warning);
    outcome.details << result.indexReport << result.warning;
    outcome.details.removeAll(QString());
    return outcome;
}

} // namespace das
