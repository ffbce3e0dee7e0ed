#include "rollout/leftnodes.h"

#include "validate/validate.h"

#include <algorithm>

namespace das {

namespace {

bool isAt(const KnownNode &node, const QString &address, const QString &home)
{
    return node.address == address && node.home == home;
}

/// Whether the folder was renamed on that machine, and is the home of a node of the plan.
bool isMoved(const KnownNode &known, const ClusterPlan &plan, const QList<NodeSurvey> &found)
{
    return std::ranges::any_of(found, [&](const NodeSurvey &one) {
        const NodePlan *node = plan.node(one.id);
        return node != nullptr && node->ip == known.address &&
               isAt(known, one.wrote.address, one.wrote.home);
    });
}

bool isSound(const KnownNode &known)
{
    ClusterPlan plan;
    plan.nodes.resize(2); // one alone may have this computer's address
    NodePlan &node = plan.nodes.first();
    node.id = known.id;
    node.ip = known.address;
    node.home = known.home;
    const QStringList keys{u"nodes/0/id"_s, u"nodes/0/ip"_s, u"nodes/0/home"_s};
    return std::ranges::none_of(validate(plan, nullptr), [&keys](const Issue &issue) {
        return issue.severity == Severity::Error && keys.contains(issue.where);
    });
}

} // namespace

QList<KnownNode> leftNodes(const ClusterPlan &plan, const QList<NodeSurvey> &found)
{
    QList<KnownNode> left;
    for (const NodeSurvey &node : found) {
        for (const KnownNode &known : node.known) {
            const bool isThere = std::ranges::any_of(plan.nodes, [&known](const NodePlan &one) {
                return isAt(known, one.ip, one.home);
            });
            const bool isListed = std::ranges::any_of(left, [&known](const KnownNode &one) {
                return one.id == known.id && isAt(known, one.address, one.home);
            });
            if (!isThere && !isListed && isSound(known) && !isMoved(known, plan, found))
                left.append(known);
        }
    }
    return left;
}

} // namespace das
