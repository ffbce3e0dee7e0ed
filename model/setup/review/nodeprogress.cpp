#include "setup/review/nodeprogress.h"

#include "base/profile/startline.h"

#include <algorithm>

namespace das {

void NodeProgress::fail(const NodeFailure &failure)
{
    hasFailed = true;
    message = failure.cause;
    remedy = failure.remedy;
    dependsOnSshUser = failure.dependsOnSshUser;
}

QList<NodeProgress> initialProgress(const ClusterPlan &plan)
{
    QList<NodeProgress> nodes;
    int group = 0;
    for (const QList<NodePlan> &startGroup : startOrder(plan)) {
        ++group;
        for (const NodePlan &node : startGroup)
            nodes.append({.node = node.id, .group = group});
    }
    for (const NodePlan &node : plan.nodes) {
        if (!node.roles)
            nodes.append({.node = node.id, .group = group + 1});
    }
    return nodes;
}

void applyPlannedActions(QList<NodeProgress> &nodes,
                         const QList<PlannedActionMessage> &plannedActionMessages)
{
    QList<NodeProgress> nodesInDeploymentOrder;
    for (const auto &[name, turn, text] : plannedActionMessages) {
        const qsizetype index = std::ranges::find(nodes, name, &NodeProgress::node) - nodes.begin();
        nodesInDeploymentOrder.append(index < nodes.size() ? nodes.takeAt(index)
                                                           : NodeProgress{.node = name});
        nodesInDeploymentOrder.last().group = turn;
        nodesInDeploymentOrder.last().plannedAction = text;
    }
    nodes = nodesInDeploymentOrder + nodes;
}

} // namespace das
