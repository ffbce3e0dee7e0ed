#include "setup/run/phases.h"

#include "base/support/text.h"
#include "operate/rollout/formernodes.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the nodes whose servers the user wants to start, stop or restart.
QStringList selectedNodes(const DeploymentRun &run)
{
    return run.request.selectedNode.isEmpty() ? run.nodeIds()
                                              : QStringList(run.request.selectedNode);
}

/// Returns true for a stopped node that was removed from a deployed cluster, or not yet added. Its
/// server would start with the passwords of the product pack, or with the address of the node that
/// it was copied from. An imported node needs no deployment.
bool lacksClusterSettings(const DeploymentRun &run, const QString &node)
{
    const auto isDeployed = [](const NodeState &state) { return state.history.isDeployed(); };
    const NodeState *state = run.state.find(node);
    if (state == nullptr || state->isRunning())
        return false;
    if (!state->otherNode.isEmpty())
        return true;
    return !isDeployed(*state) && !run.nodeClient.node(node).wasImported() &&
           std::ranges::any_of(run.state.nodes, isDeployed);
}

} // namespace

Result<> inspectServers(DeploymentRun &run)
{
    const QStringList selected = selectedNodes(run);
    run.showActivity(selected, Text::tr("Checking..."));
    for (const NodeState &state : run.nodeClient.inspect(run.nodeIds())) {
        NodeProgress &progress = run.progressForNode(state.node);
        if (!state.failure && state.isInstalled) {
            run.state.update(state);
            if (selected.contains(state.node))
                progress.step = DeploymentStep::Reached;
            continue;
        }
        // A host that is down must not keep the user from starting or stopping the other servers.
        run.skippedNodes.append(state.node);
        if (selected.contains(state.node))
            progress.fail(
                state.failure.value_or(NodeFailure{Text::tr("%1 does not contain the product")
                                                       .arg(run.nodeClient.node(state.node).home),
                                                   Text::tr("Deploy the plan first")}));
    }
    run.identifyCluster();
    if (!run.canContinue())
        return {};
    // Such a node was deployed with another domain and another address.
    for (const NodeState &node : std::as_const(run.state.nodes)) {
        if (!node.history.bundles.isEmpty() && !node.history.isDeployed())
            run.agreement.foreignNodes.append(node.node);
    }
    run.skipForeignNodes();
    for (const QString &node : std::as_const(run.agreement.foreignNodes)) {
        if (selected.contains(node))
            run.progressForNode(node).fail(
                {Text::tr("It belongs to another cluster"), Text::tr("Remove it from the plan")});
    }
    return checkPlanIsConfirmed(run.input.plan, run.state);
}

Result<> scheduleServers(DeploymentRun &run)
{
    if (const QStringList missing = deployedNodesMissingFromPlan(run.input.plan, run.state);
        !missing.isEmpty() && run.request.selectedNode.isEmpty())
        run.notes.append(
            Text::tr("These nodes of the cluster are not in the plan, and stay as they are: %1.")
                .arg(missing.join(u", "_s)));
    QStringList nodes = selectedNodes(run);
    for (const QString &node : selectedNodes(run)) {
        if (run.request.kind == DeploymentKind::Stop || !lacksClusterSettings(run, node))
            continue;
        nodes.removeOne(node);
        run.progressForNode(node).fail({Text::tr("It does not have the settings of the cluster"),
                                        Text::tr("Deploy the plan first")});
    }
    if (run.request.kind == DeploymentKind::Restart)
        return scheduleRestart(run.input.plan, run.state, nodes,
                               findInterruptedOperation(run.state, DeploymentKind::Restart))
            .map([&run](const Schedule &scheduled) { run.schedule = scheduled; });
    run.schedule = run.request.kind == DeploymentKind::Start
                       ? scheduleStart(run.input.plan, run.state, nodes)
                       : scheduleStop(run.input.plan, run.state, nodes);
    return {};
}

Result<> judgeServers(DeploymentRun &run)
{
    if (std::ranges::any_of(run.result.nodes, &NodeProgress::hasFailed)) {
        run.result.status = DeploymentResult::Status::Failed;
        return {};
    }
    if (run.request.kind == DeploymentKind::Stop ||
        (!run.request.selectedNode.isEmpty() && !run.hasLostSparkApplication))
        return {};
    return diagnoseCluster(run).and_then([&run] { return judgeDiagnosis(run); });
}

} // namespace das
