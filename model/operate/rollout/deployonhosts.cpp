#include "operate/rollout/deployonhosts.h"

#include "base/support/text.h"
#include "operate/rollout/fullstop.h"
#include "operate/rollout/passwordpause.h"
#include "operate/rollout/rolloutphases.h"
#include "setup/change/vaultnotes.h"
#include "setup/run/stepcommands.h"

namespace das {

namespace {

using RolloutPhases = QList<Phase<Rollout>>;

constexpr const char *kCheckingHosts = QT_TRANSLATE_NOOP("das", "Checking the hosts");
constexpr const char *kTestingServices = QT_TRANSLATE_NOOP("das", "Testing the services");
constexpr const char *kCheckingCluster = QT_TRANSLATE_NOOP("das", "Checking the cluster");
constexpr const char *kRecording = QT_TRANSLATE_NOOP("das", "Recording the deployment");

RolloutPhases comparisonPhases()
{
    return {{kInspecting, inspectFormerNodes}, {kComparing, readBaselinesFromNodes},
            {kComparing, compareFiles},        {kComparing, addFilesOfPeers},
            {kComparing, completeComparison},  {kComparing, scheduleChanges}};
}

RolloutPhases dryRunPhases()
{
    return RolloutPhases{{kInspecting, inspectNodes}, {kInspecting, finishInterruptedChanges}} +
           comparisonPhases() +
           RolloutPhases{
               {kCheckingHosts, preparePackForHosts},    {kCheckingHosts, checkHosts},
               {kCheckingHosts, checkTimeZones},         {kCheckingHosts, signInToDatabases},
               {kCheckingHosts, checkFirewalls},         {kReviewing, reviewRollout},
               {kTestingServices, findAwaitedPasswords}, {kTestingServices, testServices}};
}

RolloutPhases deploymentPhases()
{
    return dryRunPhases() +
           RolloutPhases{{QT_TRANSLATE_NOOP("das", "Checking the running servers"),
                          checkRunningNodesFormOneCluster},
                         {QT_TRANSLATE_NOOP("das", "Preparing the databases"), createDatabases},
                         {kConfiguring, changeNodes},
                         {kCheckingCluster, repairIndex},
                         {kCheckingCluster, diagnoseCluster},
                         {kCheckingCluster, checkClusterAfterDeployment},
                         {kComparing, compareHostsAgain},
                         {kRecording, recordDeploymentAndUnlockNodes},
                         {kCheckingCluster, judgeDiagnosis}};
}

RolloutPhases undoPhases()
{
    return {{kInspecting, inspectNodes},
            {kInspecting, finishInterruptedChanges},
            {kInspecting, requireIntactHistory},
            {kComparing, scheduleUndoOfLastDeployment},
            {kComparing, requireBackups},
            {kCheckingHosts, checkRestores},
            {kComparing, readFilesToRestore},
            {kCheckingHosts, checkFirewalls},
            {kReviewing, reviewRollout},
            {kTestingServices, findAwaitedPasswords},
            {kTestingServices, testServices},
            {kConfiguring, changeNodes},
            {kCheckingCluster, repairIndex},
            {kCheckingCluster, diagnoseRestoredServers},
            {kRecording, finishUndo}};
}

RolloutPhases serverPhases()
{
    return {{kInspecting, inspectServers},    {kReviewing, scheduleServers},
            {kCheckingHosts, checkFirewalls}, {kReviewing, reviewRollout},
            {kTestingServices, testServices}, {kConfiguring, changeNodes},
            {kCheckingCluster, repairIndex},  {kCheckingCluster, judgeServers}};
}

/// Checks every host that can be inspected. This is one phase, so that a host that cannot be
/// reached does not hide the issues of the others.
Result<> checkReachableHosts(Rollout &run)
{
    return inspectNodes(run).and_then([&run]() -> Result<> {
        for (const NodeProgress &node : std::as_const(run.result.nodes)) {
            if (node.hasFailed || node.step == DeploymentStep::Waiting)
                run.skippedNodes.append(node.node);
        }
        if (run.stopRequest() != StopRequest::None)
            return {};
        return preparePackForHosts(run)
            .and_then([&run] { return checkHosts(run); })
            .and_then([&run] { return checkTimeZones(run); })
            .and_then([&run] { return signInToDatabases(run); });
    });
}

RolloutPhases rolloutPhasesOf(DeploymentKind kind)
{
    switch (kind) {
    case DeploymentKind::Compare:
        return RolloutPhases{{kInspecting, inspectNodes}} + comparisonPhases() +
               RolloutPhases{{kCheckingHosts, checkFirewalls}, {kReviewing, reviewRollout}};
    case DeploymentKind::History:
        return {{kInspecting, readHistory}};
    case DeploymentKind::DryRun:
        return dryRunPhases();
    case DeploymentKind::Undo:
        return undoPhases();
    case DeploymentKind::Deploy:
        break;
    }
    return deploymentPhases();
}

RolloutPhases rolloutPhasesOf(HostOperation operation)
{
    switch (operation) {
    case HostOperation::Check:
        return {{kCheckingHosts, checkReachableHosts}};
    case HostOperation::Reindex:
        return {{kInspecting, inspectServers}, {kInspecting, reindexOnRequest}};
    case HostOperation::Start:
    case HostOperation::Stop:
    case HostOperation::Restart:
        break;
    }
    return serverPhases();
}

/// Returns true for a restart that was not interrupted. After a failure, the user corrects
/// something, and the next restart must include all servers again.
bool hasRestartEnded(const Rollout &run)
{
    return run.operation == HostOperation::Restart && run.unreachableNodes.isEmpty() &&
           run.result.status != DeploymentResult::Status::Stopped;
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

Outcome outcomeOfFinishedOperation(const Rollout &run, HostOperation operation)
{
    switch (operation) {
    case HostOperation::Check:
        if (run.options.skipsHostChecks)
            return {.headline = Text::tr("Only Java and the installation folders were checked")};
        return {.headline = Text::tr("%n nodes are ready", nullptr,
                                     countNodesAt(run.result, DeploymentStep::Reached))};
    case HostOperation::Stop:
        return {.headline = Text::tr("%n servers were stopped", nullptr,
                                     countNodesAt(run.result, DeploymentStep::Stopped))};
    case HostOperation::Reindex:
        if (run.hasIndexGap)
            return {Outcome::Severity::Error,
                    Text::tr("The gap in the search index is still open")};
        return {.headline = Text::tr("No gap in the search index is known")};
    case HostOperation::Start:
    case HostOperation::Restart:
        break;
    }
    return outcomeOfRunningServers(run);
}

Outcome outcomeOfFinishedRun(const Rollout &run)
{
    if (run.result.status == DeploymentResult::Status::NotWorking)
        return outcomeOfBrokenCluster(run.diagnosis, run.request.kind);
    if (run.operation)
        return outcomeOfFinishedOperation(run, *run.operation);
    switch (run.request.kind) {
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
    case DeploymentKind::Deploy:
        break;
    }
    return outcomeOfRunningServers(run);
}

/// Returns the outcome of a run that has ended.
Outcome outcomeOfRollout(const Rollout &run)
{
    Outcome outcome =
        outcomeOfRun(run.result, run.request.kind, outcomeOfFinishedRun(run), run.indexReport);
    const QList<ClusterIssue> faults = findFaultsThatNeedFullStop(run.diagnosis);
    for (const ClusterIssue &fault : faults) {
        if (fault.messageWithNode() != outcome.cause)
            outcome.details.append(fault.messageWithNode() + u'.');
    }
    if (!faults.isEmpty())
        outcome.details.append(fullStopAdvice() + u'.');
    if (run.hasIndexGap || !faults.isEmpty())
        outcome.severity = std::max(outcome.severity, Outcome::Severity::Warning);
    return outcome;
}

/// Runs `phases`, unlocks the nodes, and collects the result.
Result<RolloutResult> performRollout(Rollout &run, const RolloutPhases &phases)
{
    const Result<> finished = runPhases(run, phases);
    // A failure to release the locks can be ignored, because the next run from this computer takes
    // over any lock that remains.
    if (hasRestartEnded(run))
        finishRun(run, std::nullopt);
    else if (!run.hasReleasedLocks)
        unlockNodes(run);
    if (!run.options.selectedNode.isEmpty()) // The other nodes were only locked and observed.
        run.result.nodes.removeIf([&run](const NodeProgress &node) {
            return node.node != run.options.selectedNode && !node.hasFailed &&
                   node.message.isEmpty();
        });
    for (NodeProgress &node : run.result.nodes) {
        for (const HostCheckMessage &message : run.hostChecks.value(node.node).messages) {
            if (message.isError)
                node.checkErrors.append(message.text);
        }
    }
    run.showActivity({}, {});
    run.result.outcome = outcomeOfRollout(run);
    return finished.transform([&run] {
        return RolloutResult{run.result,    run.indexReport, run.hasIndexGap,
                             run.diagnosis, run.hostChecks,  run.databaseRefusals};
    });
}

} // namespace

Result<> checkSshDeploymentSupport(const ClusterPlan &plan)
{
    // A standalone server has the address 127.0.0.1, so SSH would connect to this computer.
    if (isStandalone(plan))
        return fail(Text::tr("%1 is a standalone server without an address; create a bundle, or "
                             "deploy into its folder on its host (`das-setup deploy --local`)")
                        .arg(plan.nodes.first().id));
    if (!plan.cluster.usesSecureVault)
        return {};
    return fail(
        Text::tr("A deployment over SSH does not support Secure Vault, which asks for the keystore "
                 "password on each host. If the nodes have a vault, create bundles, or deploy into "
                 "the folder on each host (`das-setup deploy --local`).") +
        u' ' + vaultSetupAdvice());
}

Result<RolloutResult> deployOnHosts(const DeploymentInput &input, const RunRequest &request,
                                    const RolloutOptions &options, const RunCallbacks &callbacks)
{
    Rollout run(input, request, options, callbacks);
    return performRollout(run, rolloutPhasesOf(request.kind));
}

Result<RolloutResult> operateHosts(const DeploymentInput &input, HostOperation operation,
                                   const RolloutOptions &options, const RunCallbacks &callbacks)
{
    // As far as the files are concerned, an operation only reads what is deployed.
    const RunRequest request{.kind = DeploymentKind::History};
    Rollout run(input, request, options, callbacks, operation);
    return performRollout(run, rolloutPhasesOf(operation));
}

} // namespace das
