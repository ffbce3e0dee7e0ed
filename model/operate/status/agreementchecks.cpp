#include "operate/status/agreementchecks.h"

#include "base/support/text.h"
#include "setup/change/secretchoice.h"

#include <algorithm>

namespace das {

namespace {

/// Returns a warning for each node that a deployment could not remove. The plan that is in effect
/// on the node `reference` no longer has it.
QList<ClusterIssue> findUnremovedNodes(const ClusterPlan &plan, const ClusterState &state,
                                       const NodeState &reference)
{
    const QList<KnownNode> formerNodes = nodesMissingFromPlan(plan, state);
    const std::optional<ClusterPlan> deployed =
        formerNodes.isEmpty() ? std::nullopt : reference.history.storedPlan();
    QList<ClusterIssue> issues;
    for (const KnownNode &node : formerNodes) {
        if (deployed && std::ranges::count(deployed->nodes, node.address, &NodePlan::ip) == 0)
            issues.append(
                {{.id = u"cluster.former-node"_s,
                  .severity = Severity::Warning,
                  .message = Text::tr("%1 has left the plan, but was not removed from its host")
                                 .arg(node.displayName()),
                  .fix = {Text::tr("Deploy the plan when that host responds. If it is gone "
                                   "for good, give the node up in that deployment")}},
                 {}});
    }
    return issues;
}

} // namespace

QList<ClusterIssue> findAgreementIssues(const ClusterPlan &plan, ClusterState state)
{
    if (std::ranges::any_of(state.nodes,
                            [](const NodeState &node) { return node.lock.has_value(); }))
        return {};
    const NodeAgreement agreement = findAgreement(plan, state);
    if (!agreement.rivalClusters.isEmpty())
        return {{{.id = u"cluster.several"_s,
                  .message = agreement.rivalsText(),
                  .fix = {NodeAgreement::rivalsRemedy()}},
                 {}}};
    QList<ClusterIssue> issues;
    for (const QString &node : agreement.foreignNodes)
        issues.append({{.id = u"node.other-cluster"_s,
                        .message = Text::tr("It belongs to another cluster"),
                        .fix = {Text::tr("Remove it from the plan")}},
                       node});
    for (const auto &[node, missed] : agreement.missedDeployments.asKeyValueRange())
        issues.append({{.id = u"node.missed-deployment"_s,
                        .severity = Severity::Warning,
                        .message = missed.text(),
                        .detail = Text::tr("Its settings and its passwords may be out of date.") +
                                  u' ' + differingPasswordsAdvice(),
                        .fix = {Text::tr("Deploy the plan")}},
                       node});
    state.nodes.removeIf([&agreement](const NodeState &node) {
        return !agreement.referenceNodes.contains(node.node);
    });
    return state.nodes.isEmpty() ? issues
                                 : issues + findUnremovedNodes(plan, state, state.nodes.first());
}

} // namespace das
