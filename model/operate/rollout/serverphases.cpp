#include "operate/rollout/rolloutphases.h"

#include "operate/rollout/formernodes.h"
#include "operate/rollout/fullstop.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the nodes whose servers the user wants to start, stop or restart.
QStringList selectedNodes(const Rollout &run)
{
    return run.options.selectedNode.isEmpty() ? run.nodeIds()
                                              : QStringList(run.options.selectedNode);
}

/// Returns true for a stopped node that was removed from a deployed cluster, or not yet added. Its
/// server would start with the passwords of the product pack, or with the address of the node that
/// it was copied from. An imported node needs no deployment.
bool lacksClusterSettings(const Rollout &run, const QString &node)
{
    const auto isDeployed = [](const NodeInstallation &state) {
        return state.history.isDeployed();
    };
    const NodeInstallation *state = run.installed.find(node);
    if (state == nullptr || state->isRunning())
        return false;
    if (!state->otherNode.isEmpty())
        return true;
    return !isDeployed(*state) && !run.hosts.node(node).wasImported() &&
           std::ranges::any_of(run.installed.nodes, isDeployed);
}

} // namespace

Result<> inspectServers(Rollout &run)
{
    const QStringList selected = selectedNodes(run);
    run.showActivity(selected, Text::tr("Checking..."));
    for (const NodeState &state : run.hosts.inspect(run.nodeIds())) {
        NodeProgress &progress = run.progressForNode(state.node);
        if (!state.failure && state.isInstalled) {
            run.record(state);
            if (selected.contains(state.node))
                progress.step = DeploymentStep::Reached;
            continue;
        }
        // A host that is down must not keep the user from starting or stopping the other servers.
        run.skippedNodes.append(state.node);
        if (selected.contains(state.node))
            progress.fail(state.failure.value_or(NodeFailure{
                Text::tr("%1 does not contain the product").arg(run.hosts.node(state.node).home),
                Text::tr("Deploy the plan first")}));
    }
    run.identifyOrCreateCluster();
    if (!run.canContinue())
        return {};
    // Such a node was deployed with another domain and another address.
    for (const NodeInstallation &node : std::as_const(run.installed.nodes)) {
        if (!node.history.bundles.isEmpty() && !node.history.isDeployed())
            run.agreement.foreignNodes.append(node.node);
    }
    run.skipForeignNodes();
    for (const QString &node : std::as_const(run.agreement.foreignNodes)) {
        if (selected.contains(node))
            run.progressForNode(node).fail(
                {Text::tr("It belongs to another cluster"), Text::tr("Remove it from the plan")});
    }
    return checkPlanIsConfirmed(run.input.plan, run.state());
}

Result<> scheduleServers(Rollout &run)
{
    if (const QStringList missing = deployedNodesMissingFromPlan(run.input.plan, run.state());
        !missing.isEmpty() && run.options.selectedNode.isEmpty())
        run.notes.append(
            Text::tr("These nodes of the cluster are not in the plan, and stay as they are: %1.")
                .arg(missing.join(u", "_s)));
    QStringList nodes = selectedNodes(run);
    for (const QString &node : selectedNodes(run)) {
        if (run.operation == HostOperation::Stop || !lacksClusterSettings(run, node))
            continue;
        nodes.removeOne(node);
        run.progressForNode(node).fail({Text::tr("It does not have the settings of the cluster"),
                                        Text::tr("Deploy the plan first")});
    }
    if (run.operation == HostOperation::Restart) {
        const bool isFullStop = !run.options.isRolling && run.options.selectedNode.isEmpty();
        const auto scheduleRestart = isFullStop ? scheduleFullStop : scheduleRollingRestart;
        return scheduleRestart(run.input.plan, run.state(), nodes,
                               findInterruptedOperation(run.installed, run.operationName()))
            .transform([&run](const Schedule &scheduled) { run.setSchedule(scheduled); });
    }
    run.setSchedule(run.operation == HostOperation::Start
                        ? scheduleStart(run.input.plan, run.state(), nodes)
                        : scheduleStop(run.input.plan, run.state(), nodes));
    return {};
}

Result<> judgeServers(Rollout &run)
{
    if (std::ranges::any_of(run.result.nodes, &NodeProgress::hasFailed)) {
        run.result.status = DeploymentResult::Status::Failed;
        return {};
    }
    const bool concernsOneNode = !run.options.selectedNode.isEmpty();
    if (run.operation == HostOperation::Stop ||
        (concernsOneNode && run.operation == HostOperation::Start))
        return {};
    return diagnoseCluster(run).and_then([&] {
        // Other servers may be stopped on purpose.
        if (concernsOneNode && findFaultsThatNeedFullStop(run.diagnosis).isEmpty())
            run.diagnosis = {};
        return judgeDiagnosis(run);
    });
}

} // namespace das
