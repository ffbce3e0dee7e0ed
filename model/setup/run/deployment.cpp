#include "setup/run/deployment.h"

#include "base/pack/vaultinspection.h"
#include "base/support/remedy.h"
#include "base/support/text.h"
#include "setup/run/phases.h"

#include <algorithm>

namespace das {

namespace {

/// One stage of a run: the title that the user sees meanwhile, and the function that performs it.
struct Phase {
    const char *title;
    Result<> (*run)(DeploymentRun &run);
};

constexpr const char *kInspecting = QT_TRANSLATE_NOOP("das", "Inspecting the nodes");
constexpr const char *kComparing = QT_TRANSLATE_NOOP("das", "Comparing the files");
constexpr const char *kCheckingHosts = QT_TRANSLATE_NOOP("das", "Checking the hosts");
constexpr const char *kReviewing = QT_TRANSLATE_NOOP("das", "Reviewing the changes");
constexpr const char *kTestingServices = QT_TRANSLATE_NOOP("das", "Testing the services");
constexpr const char *kConfiguring = QT_TRANSLATE_NOOP("das", "Configuring the nodes");
constexpr const char *kCheckingCluster = QT_TRANSLATE_NOOP("das", "Checking the cluster");
constexpr const char *kRecording = QT_TRANSLATE_NOOP("das", "Recording the deployment");

QList<Phase> dryRunPhases()
{
    return {{kInspecting, inspectNodes},         {kInspecting, finishInterruptedChanges},
            {kInspecting, inspectFormerNodes},   {kComparing, compareFiles},
            {kComparing, scheduleChanges},       {kCheckingHosts, preparePack},
            {kCheckingHosts, checkHosts},        {kCheckingHosts, checkTimeZones},
            {kCheckingHosts, signInToDatabases}, {kCheckingHosts, checkFirewalls},
            {kReviewing, reviewChanges},         {kTestingServices, testServices}};
}

QList<Phase> deploymentPhases()
{
    return dryRunPhases() +
           QList<Phase>{{QT_TRANSLATE_NOOP("das", "Checking the running servers"),
                         checkRunningNodesFormOneCluster},
                        {QT_TRANSLATE_NOOP("das", "Preparing the databases"), createDatabases},
                        {kConfiguring, changeNodes},
                        {kCheckingCluster, repairSpark},
                        {kCheckingCluster, repairIndex},
                        {kCheckingCluster, diagnoseCluster},
                        {kCheckingCluster, checkClusterAfterDeployment},
                        {kComparing, compareFilesAgain},
                        {kRecording, recordDeploymentAndUnlockNodes},
                        {kCheckingCluster, judgeDiagnosis}};
}

QList<Phase> undoPhases()
{
    return {{kInspecting, inspectNodes},
            {kInspecting, finishInterruptedChanges},
            {kInspecting, requireIntactHistory},
            {kComparing, scheduleUndoOfLastDeployment},
            {kComparing, requireBackups},
            {kCheckingHosts, checkHosts},
            {kComparing, readFilesToRestore},
            {kCheckingHosts, checkFirewalls},
            {kReviewing, reviewChanges},
            {kTestingServices, testServices},
            {kConfiguring, changeNodes},
            {kCheckingCluster, repairSpark},
            {kCheckingCluster, repairIndex},
            {kCheckingCluster, diagnoseRestoredServers},
            {kRecording, finishUndo}};
}

QList<Phase> folderDryRunPhases()
{
    return {{kInspecting, inspectFolders}, {kInspecting, finishInterruptedChanges},
            {kComparing, compareFiles},    {kComparing, scheduleFolderChanges},
            {kComparing, preparePack},     {kComparing, checkFolders},
            {kReviewing, reviewChanges}};
}

QList<Phase> folderDeploymentPhases()
{
    return folderDryRunPhases() << Phase{kReviewing, confirmFailedTests}
                                << Phase{kConfiguring, installInFolders};
}

QList<Phase> folderUndoPhases()
{
    return {{kInspecting, inspectFolders},       {kInspecting, finishInterruptedChanges},
            {kInspecting, requireIntactHistory}, {kComparing, scheduleFolderUndo},
            {kComparing, requireBackups},        {kComparing, checkHosts},
            {kComparing, readFilesToRestore},    {kReviewing, reviewChanges},
            {kConfiguring, changeNodes},         {kRecording, finishUndo}};
}

QList<Phase> serverPhases()
{
    return {{kInspecting, inspectServers},    {kReviewing, scheduleServers},
            {kCheckingHosts, checkFirewalls}, {kReviewing, reviewChanges},
            {kTestingServices, testServices}, {kConfiguring, changeNodes},
            {kCheckingCluster, repairSpark},  {kCheckingCluster, repairIndex},
            {kCheckingCluster, judgeServers}};
}

/// Checks every host that can be inspected. This is one phase, so that a host that cannot be
/// reached does not hide the issues of the others.
Result<> checkReachableHosts(DeploymentRun &run)
{
    return inspectNodes(run).and_then([&run]() -> Result<> {
        for (const NodeProgress &node : std::as_const(run.result.nodes)) {
            if (node.hasFailed || node.step == DeploymentStep::Waiting)
                run.skippedNodes.append(node.node);
        }
        if (run.stopRequest() != StopRequest::None)
            return {};
        return preparePack(run)
            .and_then([&run] { return checkHosts(run); })
            .and_then([&run] { return checkTimeZones(run); })
            .and_then([&run] { return signInToDatabases(run); });
    });
}

QList<Phase> phasesOf(const RunRequest &request)
{
    switch (request.kind) {
    case DeploymentKind::Check:
        return {{kCheckingHosts, checkReachableHosts}};
    case DeploymentKind::Compare:
        if (request.isLocal)
            return {{kInspecting, inspectFolders},
                    {kComparing, compareFiles},
                    {kComparing, scheduleFolderChanges},
                    {kReviewing, reviewChanges}};
        return {{kInspecting, inspectNodes},      {kInspecting, inspectFormerNodes},
                {kComparing, compareFiles},       {kComparing, scheduleChanges},
                {kCheckingHosts, checkFirewalls}, {kReviewing, reviewChanges}};
    case DeploymentKind::History:
        return {{kInspecting, readHistory}};
    case DeploymentKind::DryRun:
        return request.isLocal ? folderDryRunPhases() : dryRunPhases();
    case DeploymentKind::Undo:
        return request.isLocal ? folderUndoPhases() : undoPhases();
    case DeploymentKind::Start:
    case DeploymentKind::Stop:
    case DeploymentKind::Restart:
        return serverPhases();
    case DeploymentKind::Reindex:
        return {{kInspecting, inspectServers}, {kInspecting, reindexOnRequest}};
    case DeploymentKind::Deploy:
        break;
    }
    return request.isLocal ? folderDeploymentPhases() : deploymentPhases();
}

/// Returns true for a restart that was not interrupted. After a failure, the user corrects
/// something, and the next restart must include all servers again.
bool hasRestartEnded(const DeploymentRun &run)
{
    return run.request.kind == DeploymentKind::Restart && run.unreachableNodes.isEmpty() &&
           run.result.status != DeploymentResult::Status::Stopped;
}

Result<> runPhases(DeploymentRun &run)
{
    for (const Phase &phase : phasesOf(run.request)) {
        if (!run.canContinue())
            break;
        if (run.callbacks.reportPhase)
            run.callbacks.reportPhase(Text::tr(phase.title));
        if (Result<> finished = phase.run(run); !finished)
            return finished;
    }
    return {};
}

} // namespace

bool changesOnlyFiles(const RunRequest &request)
{
    using enum DeploymentKind;
    return request.isLocal &&
           (request.kind == Compare || request.kind == DryRun || request.kind == Deploy ||
            request.kind == Undo || request.kind == History);
}

QString DeploymentResult::firstFailureText() const
{
    const auto node = std::ranges::find_if(nodes, &NodeProgress::hasFailed);
    if (node == nodes.end())
        return {};
    const QString text = Text::tr("%1: %2").arg(node->node, node->message);
    return node->remedy.isEmpty() ? text : text + u". "_s + node->remedy;
}

Result<> checkSshDeploymentSupport(const ClusterPlan &plan)
{
    // A standalone server has the address 127.0.0.1, so SSH would connect to this computer.
    if (isStandalone(plan))
        return fail(remedyText(Remedy::DeployStandaloneWithoutSsh, plan.nodes.first().id));
    if (!plan.cluster.usesSecureVault)
        return {};
    return fail(remedyText(Remedy::DeployVaultWithoutSsh) + u' ' + remedyText(Remedy::SetUpVault));
}

Result<DeploymentResult> deploy(const DeploymentInput &input, const RunRequest &request,
                                const RunCallbacks &callbacks)
{
    DeploymentRun run(input, request, callbacks);
    run.input.isPreview = request.kind != DeploymentKind::Deploy;
    const Result<> finished = runPhases(run);
    // A failure to release the locks can be ignored, because the next run from this computer takes
    // over any lock that remains.
    if (!run.hasReleasedLocks)
        unlockNodes(run, hasRestartEnded(run));
    if (!request.selectedNode.isEmpty()) // The other nodes were only locked and observed.
        run.result.nodes.removeIf([&request](const NodeProgress &node) {
            return node.node != request.selectedNode && !node.hasFailed && node.message.isEmpty();
        });
    run.showActivity({}, {});
    run.result.outcome = outcomeOf(run.result, request);
    return finished.map([&run] { return run.result; });
}

} // namespace das
