#include "setup/run/phases.h"

#include "operate/status/servicechecks.h"
#include "setup/services/preparedatabases.h"
#include "setup/services/trypasswords.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the plan with which the server of `node` will start. A restart and an undo do not
/// install the user's plan, which may name other services.
ClusterPlan planAtNextStart(const DeploymentRun &run, const QString &node)
{
    if (!run.isUndo() && !run.isControllingServers())
        return run.input.plan;
    return run.state.find(node)
        ->history.storedPlan(restoreTargetOf(run.schedule, node))
        .value_or(run.input.plan);
}

/// Returns the names of the passwords that get another value on a deployed node.
QStringList replacedPasswordNames(const DeploymentRun &run)
{
    QStringList names;
    for (const PendingChanges &pending : run.comparison.pending) {
        if (!pending.changes.isNew)
            names += pending.changes.effects.changedPasswordNames;
    }
    return names;
}

QStringList refusalsOfNewPasswords(const DeploymentRun &run, const QStringList &names)
{
    return tryUntestedPasswords(names, {run.input.plan, run.input.profile, run.input.secrets},
                                run.request.readiness,
                                [&run] { return run.stopRequest() != StopRequest::None; });
}

/// Signs in to the database servers if this computer has the password that the nodes keep, and
/// returns the refusals. createDatabases() tests a new password. One that is known to be refused
/// is not tried again, because a server may lock the user.
QStringList refusalsOfKeptPassword(const DeploymentRun &run)
{
    const ProbeInput input{run.input.plan, run.input.profile, run.input.secrets};
    const bool wasRefused =
        std::ranges::count(run.request.readiness.rows, ReadinessRow::Observation::SignInRefused,
                           &ReadinessRow::observation) > 0;
    if (wasRefused || !run.comparison.passwords.differingNames.isEmpty() ||
        replacedPasswordNames(run).contains(kDatabasePasswordName))
        return {};
    return refusedDatabaseSignIns(input, [&run] { return run.stopRequest() != StopRequest::None; });
}

void declineUnlessFailuresAreAccepted(DeploymentRun &run)
{
    const QStringList &failures = run.result.failedTests;
    const auto isAccepted = [&run](const QString &failure) {
        return run.request.acceptedFailures.contains(failure);
    };
    if (run.request.kind == DeploymentKind::DryRun || std::ranges::all_of(failures, isAccepted) ||
        !run.canContinue())
        return;
    if (!run.callbacks.acceptFailedTests || !run.callbacks.acceptFailedTests(failures))
        run.result.status = DeploymentResult::Status::Declined;
}

} // namespace

Result<> testServices(DeploymentRun &run)
{
    const QStringList nodes = run.nodeIds();
    const auto startingNode = std::ranges::find_if(nodes, [&run](const QString &node) {
        return serverGoalOf(run.schedule, node) == OperationRecord::ServerGoal::Running;
    });
    if (!run.schedule.stopsServers || startingNode == nodes.end() || run.request.skipsHostChecks)
        return {};
    ServiceObserver observer(planAtNextStart(run, *startingNode),
                             [&run] { return run.stopRequest() != StopRequest::None; });
    for (const ClusterIssue &issue :
         findServiceIssues(observer.observe(run.nodeClient.observingNodes(run.state)))) {
        if (issue.isError())
            run.result.failedTests.append(issue.messageWithNode());
    }
    // A run that creates databases signs in anyway, and the user may have ruled out both.
    if (run.request.kind == DeploymentKind::Deploy && run.request.createsDatabases &&
        !run.createsDatabases)
        run.result.failedTests += refusalsOfKeptPassword(run);
    if (run.request.kind == DeploymentKind::Deploy &&
        replacedPasswordNames(run).contains(kSvnPasswordName))
        run.result.failedTests += refusalsOfNewPasswords(run, {kSvnPasswordName});
    declineUnlessFailuresAreAccepted(run);
    return {};
}

Result<> confirmFailedTests(DeploymentRun &run)
{
    if (std::ranges::any_of(run.comparison.pending, [](const PendingChanges &pending) {
            return !pending.changes.isNew && !pending.changes.files.isEmpty();
        }))
        run.result.failedTests = run.request.readiness.describeFailedTests() +
                                 refusalsOfNewPasswords(run, replacedPasswordNames(run));
    declineUnlessFailuresAreAccepted(run);
    return {};
}

} // namespace das
