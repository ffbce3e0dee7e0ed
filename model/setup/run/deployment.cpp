#include "setup/run/deployment.h"

#include "setup/run/folderrun.h"
#include "setup/run/stepcommands.h"

namespace das {

namespace {

using FolderPhases = QList<Phase<FolderRun>>;

FolderPhases folderDryRunPhases()
{
    return {{kInspecting, inspectFolders},       {kInspecting, finishInterruptedChanges},
            {kComparing, compareFolders},        {kComparing, completeComparison},
            {kComparing, scheduleFolderChanges}, {kComparing, checkFolders},
            {kReviewing, reviewFolders}};
}

FolderPhases folderPhasesOf(DeploymentKind kind)
{
    switch (kind) {
    case DeploymentKind::Compare:
        return {{kInspecting, inspectFolders},
                {kComparing, compareFolders},
                {kComparing, completeComparison},
                {kComparing, scheduleFolderChanges},
                {kReviewing, reviewFolders}};
    case DeploymentKind::History:
        return {{kInspecting, readHistory}};
    case DeploymentKind::DryRun:
        return folderDryRunPhases();
    case DeploymentKind::Deploy:
        return folderDryRunPhases() +
               FolderPhases{{kReviewing, confirmFailedTests}, {kConfiguring, installInFolders}};
    case DeploymentKind::Undo:
        return {{kInspecting, inspectFolders},       {kInspecting, finishInterruptedChanges},
                {kInspecting, requireIntactHistory}, {kComparing, scheduleFolderUndo},
                {kComparing, requireBackups},        {kComparing, checkRestores},
                {kComparing, readFilesToRestore},    {kReviewing, reviewFolders},
                {kConfiguring, restoreFolders}};
    default:
        qFatal("This kind of run needs the hosts of the nodes");
    }
}

Outcome outcomeOfFinishedFolderRun(const DeploymentResult &result, DeploymentKind kind)
{
    if (kind == DeploymentKind::Deploy)
        return outcomeInFolders(result);
    if (kind != DeploymentKind::Undo)
        return {.headline = Text::tr("Nothing was changed")};
    const bool keepsNodes = result.review && !result.review->risks.contains(Risk::RemoveCluster);
    return outcomeOfUndo(
        result,
        keepsNodes
            ? Text::tr("To restart a running node, follow the first steps of its START-HERE.txt.")
            : QString());
}

} // namespace

Result<DeploymentResult> deployInFolders(const DeploymentInput &input, const RunRequest &request,
                                         const RunCallbacks &callbacks)
{
    FolderRun run(input, request, callbacks);
    const Result<> finished = runPhases(run, folderPhasesOf(request.kind));
    // A failure to release the locks can be ignored, because the next run from this computer takes
    // over any lock that remains.
    if (!run.hasReleasedLocks)
        unlockNodes(run);
    run.showActivity({}, {});
    run.result.outcome = outcomeOfRun(run.result, request.kind,
                                      outcomeOfFinishedFolderRun(run.result, request.kind));
    return finished.map([&run] { return run.result; });
}

} // namespace das
