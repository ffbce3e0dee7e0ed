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

} // namespace

int countNodesAt(const DeploymentResult &result, DeploymentStep step)
{
    return int(std::ranges::count(result.nodes, step, &NodeProgress::step));
}

Outcome outcomeOfUndo(const DeploymentResult &result, const QString &stateOfServers)
{
    const int restoredCount = countNodesAt(result, DeploymentStep::Restored);
    const bool wasResumed = result.review && result.review->resumesOperation;
    if (restoredCount == 0 && !wasResumed)
        return {.headline = Text::tr("Nothing to restore")};
    Outcome outcome{.headline = wasResumed ? Text::tr("The interrupted undo is finished")
                                           : Text::tr("%n nodes restored", nullptr, restoredCount)};
    outcome.details.append(stateOfServers);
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
    if (std::ranges::count(work.readiness.rows, State::Error, &ReadinessRow::state) > 0)
        outcome.severity = Outcome::Severity::Warning;
    if (work.readiness.lacksDriver())
        outcome.headline = Text::tr("%n nodes configured, but the database driver is missing",
                                    nullptr, changedCount);
    return outcome;
}

Outcome outcomeOfRun(const DeploymentResult &result, DeploymentKind kind, Outcome outcome,
                     const QString &report)
{
    using enum DeploymentResult::Status;
    if (result.status == Declined)
        outcome = {Outcome::Severity::Incomplete,
                   result.hasFinishedInterruptedChange
                       ? Text::tr("Only the interrupted change was finished")
                       : Text::tr("Nothing was changed"),
                   result.failedTests.join(u'\n')};
    else if (result.status == Stopped)
        outcome = {.severity = Outcome::Severity::Incomplete,
                   .headline = Text::tr("Stopped before the end"),
                   .details = {Text::tr("Running servers keep running. To resume, start the same "
                                        "operation again.")}};
    else if (result.status == Failed)
        outcome = outcomeOfFailure(result, kind);
    if (!result.warning.isEmpty())
        outcome.severity = std::max(outcome.severity, Outcome::Severity::Warning);
    outcome.details << report << result.warning;
    outcome.details.removeAll(QString());
    return outcome;
}

} // namespace das
