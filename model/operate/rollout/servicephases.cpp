#include "operate/rollout/rolloutphases.h"

#include "operate/status/servicechecks.h"
#include "setup/services/preparedatabases.h"
#include "setup/services/trypasswords.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the plan with which the server of `node` will start. A restart and an undo do not
/// install the user's plan, which may name other services.
ClusterPlan planAtNextStart(const Rollout &run, const QString &node)
{
    if (!run.isUndo() && !run.isControllingServers())
        return run.input.plan;
    return run.installed.find(node)
        ->history.storedPlan(run.schedule.restoreTargetOf(node))
        .value_or(run.input.plan);
}

/// Signs in to the database servers if this computer has the password that the nodes keep, and
/// returns the refusals. createDatabases() tests a new password. One that is known to be refused
/// is not tried again, because a server may lock the user.
QStringList refusalsOfKeptPassword(const Rollout &run)
{
    const ProbeInput input{run.input.plan, run.input.profile, run.input.secrets};
    const bool wasRefused =
        std::ranges::count(run.request.readiness.rows, ReadinessRow::Observation::SignInRefused,
                           &ReadinessRow::observation) > 0;
    if (wasRefused || !namesOf(run.comparison.passwords, Password::State::Differing).isEmpty() ||
        replacedPasswordNames(run).contains(kDatabasePasswordName))
        return {};
    return refusedDatabaseSignIns(input, [&run] { return run.stopRequest() != StopRequest::None; });
}

} // namespace

Result<> testServices(Rollout &run)
{
    const QStringList nodes = run.nodeIds();
    const auto startingNode = std::ranges::find_if(nodes, [&run](const QString &node) {
        return serverGoalOf(run.schedule, node) == OperationRecord::ServerGoal::Running;
    });
    if (!run.schedule.stopsServers || startingNode == nodes.end() || run.options.skipsHostChecks)
        return {};
    ServiceObserver observer(planAtNextStart(run, *startingNode),
                             [&run] { return run.stopRequest() != StopRequest::None; });
    for (const ClusterIssue &issue :
         findServiceIssues(observer.observe(run.hosts.observingNodes(run.state())))) {
        if (issue.isError())
            run.result.failedTests.append(issue.messageWithNode());
    }
    // A run that creates databases signs in anyway, and the user may have ruled out both.
    if (run.request.kind == DeploymentKind::Deploy && run.options.createsDatabases &&
        !run.createsDatabases)
        run.result.failedTests += refusalsOfKeptPassword(run);
    if (run.request.kind == DeploymentKind::Deploy &&
        replacedPasswordNames(run).contains(kSvnPasswordName))
        run.result.failedTests += refusalsOfNewPasswords(run, {kSvnPasswordName});
    declineUnlessFailuresAreAccepted(run);
    return {};
}

} // namespace das
