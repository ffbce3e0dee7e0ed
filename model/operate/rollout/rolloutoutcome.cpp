#include "operate/rollout/rollout.h"

namespace das {

namespace {

Outcome outcomeOfBrokenCluster(const ClusterDiagnosis &diagnosis, DeploymentKind kind)
{
    Outcome outcome{Outcome::Severity::Error, diagnosis.summary()};
    if (kind == DeploymentKind::Deploy || kind == DeploymentKind::Undo)
        outcome.details.append(Text::tr("All changes were made, but the cluster is not working."));
    if (diagnosis.count(Severity::Error) > 0)
        outcome.cause = diagnosis.causes().first().messageWithNode();
    return outcome;
}

/// Returns the outcome of a run that leaves servers running. A server that is not known to have
/// joined the cluster does not count as a success.
Outcome outcomeOfRunningServers(const Rollout &run)
{
    Outcome outcome{.headline = run.diagnosis.nodes.isEmpty() ? Text::tr("The server is running")
                                                              : run.diagnosis.summary()};
    if (run.diagnosis.count(Severity::Warning) > 0)
        outcome.severity = Outcome::Severity::Warning;
    if (const int count = countNodesAt(run.result, DeploymentStep::Started);
        count > 0 && run.request.kind == DeploymentKind::Deploy) {
        outcome.severity = Outcome::Severity::Warning;
        outcome.details.append(
            Text::tr("The logs do not show whether %n nodes have joined.", nullptr, count));
    }
    return outcome;
}

Outcome outcomeOfFinishedRun(const Rollout &run)
{
    if (run.result.status == DeploymentResult::Status::NotWorking)
        return outcomeOfBrokenCluster(run.diagnosis, run.request.kind);
    switch (run.request.kind) {
    case DeploymentKind::Check:
        if (run.options.skipsHostChecks)
            return {.headline = Text::tr("Only Java and the installation folders were checked")};
        return {.headline = Text::tr("%n nodes are ready", nullptr,
                                     countNodesAt(run.result, DeploymentStep::Reached))};
    case DeploymentKind::Compare:
    case DeploymentKind::History:
    case DeploymentKind::DryRun:
        return {.headline = Text::tr("Nothing was changed")};
    case DeploymentKind::Undo:
        return outcomeOfUndo(
            run.result,
            run.diagnosis.nodes.isEmpty()
                ? QString()
                : Text::tr("The servers that ran before the undone deployment are running."));
    case DeploymentKind::Stop:
        return {.headline = Text::tr("%n servers were stopped", nullptr,
                                     countNodesAt(run.result, DeploymentStep::Stopped))};
    case DeploymentKind::Reindex:
        if (run.hasIndexGap)
            return {Outcome::Severity::Error,
                    Text::tr("The gap in the search index is still open")};
        return {.headline = Text::tr("No gap in the search index is known")};
    case DeploymentKind::Deploy:
    case DeploymentKind::Start:
    case DeploymentKind::Restart:
        break;
    }
    return outcomeOfRunningServers(run);
}

} // namespace

Outcome outcomeOfRollout(const Rollout &run)
{
    Outcome outcome =
        outcomeOfRun(run.result, run.request.kind, outcomeOfFinishedRun(run), run.indexReport);
    if (run.hasIndexGap)
        outcome.severity = std::max(outcome.severity, Outcome::Severity::Warning);
    return outcome;
}

} // namespace das
