#include "operate/rollout/progressmarks.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

QString completedStepText(DeploymentStep step)
{
    switch (step) {
    case DeploymentStep::Waiting:
        break;
    case DeploymentStep::Reached:
        return Text::tr("Reached");
    case DeploymentStep::Configured:
        return Text::tr("Configured");
    case DeploymentStep::Starting:
        return Text::tr("Starting");
    case DeploymentStep::Started:
        return Text::tr("Started");
    case DeploymentStep::Joined:
        return Text::tr("Joined");
    case DeploymentStep::Restored:
        return Text::tr("Restored");
    case DeploymentStep::Removed:
        return Text::tr("Removed");
    case DeploymentStep::Stopped:
        return Text::tr("Stopped");
    }
    return Text::tr("Waiting");
}

DiagramElementState diagramStateForNode(const NodeProgress &node)
{
    if (node.hasFailed)
        return {State::Error, Text::tr("Failed"), node.message};
    if (node.isBusy())
        return {State::Running, Text::tr("In progress"), node.activity};
    return {node.step == DeploymentStep::Joined ? State::Passed : State::NotChecked,
            completedStepText(node.step), node.message};
}

} // namespace

TopologyState topologyStateForProgress(const ClusterPlan &plan, const QList<NodeProgress> &nodes)
{
    TopologyState state;
    const QStringList boxIds = nodeBoxIds(plan);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const auto node = std::ranges::find(nodes, plan.nodes[i].id, &NodeProgress::node);
        state.elements[boxIds[i]] =
            diagramStateForNode(node == nodes.end() ? NodeProgress() : *node);
    }
    return state;
}

} // namespace das
