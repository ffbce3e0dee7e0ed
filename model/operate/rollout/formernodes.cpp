#include "operate/rollout/formernodes.h"

#include "base/plan/storedplan.h"
#include "base/support/text.h"
#include "setup/review/deploymenthistory.h"

#include <algorithm>

namespace das {

namespace {

/// Returns true if the node still has the plan of every deployment, and none contains `known`.
bool doStoredPlansLack(const NodeHistory &history, const KnownNode &known)
{
    const auto lacksNode = [&known](const InstalledBundle &bundle) {
        const std::optional<ClusterPlan> plan = readStoredPlan(bundle.plan);
        return plan && bundle.hasBackup &&
               std::ranges::count(plan->nodes, known.address, &NodePlan::ip) == 0;
    };
    return !history.bundles.isEmpty() && std::ranges::all_of(history.bundles, lacksNode);
}

/// Returns true if the history `peer` contradicts the history `reporter`, which lists `known` as a
/// node of the cluster. That is the case if `peer` lacks the node, although it has finished either
/// all deployments of `reporter` or one whose stored plan has the node. A peer that joined the
/// cluster after those deployments never knew the node, so it contradicts nothing.
bool contradicts(const NodeHistory &peer, const NodeHistory &reporter, const KnownNode &known)
{
    const auto hasPeerFinished = [&peer](const QString &id) {
        return peer.finishedDeployments.contains(id);
    };
    const auto wasSharedWithNode = [&](const InstalledBundle &bundle) {
        const ClusterPlan plan = readStoredPlan(bundle.plan).value_or(ClusterPlan());
        return hasPeerFinished(bundle.deployment) &&
               std::ranges::count(plan.nodes, known.address, &NodePlan::ip) > 0;
    };
    return !peer.nodes.contains(known) && !peer.finishedDeployments.isEmpty() &&
           (std::ranges::all_of(reporter.finishedDeployments, hasPeerFinished) ||
            std::ranges::any_of(reporter.bundles, wasSharedWithNode));
}

bool isMemberOfCluster(const NodeState &former, const ClusterPlan &plan, const ClusterState &state)
{
    const QString id = former.history.clusterId();
    if (!id.isEmpty() && id != findAgreement(plan, state).clusterId)
        return false;
    return std::ranges::any_of(plan.nodes, [&](const NodePlan &node) {
        const NodeState *member = state.find(node.id);
        if (member == nullptr)
            return false;
        const auto isThisMember = [&](const KnownNode &known) {
            return known.hasAddressAndFolder(node.ip, node.home);
        };
        return (!id.isEmpty() ||
                former.history.deployedDomain() == member->history.deployedDomain()) &&
               std::ranges::any_of(former.history.nodes, isThisMember);
    });
}

/// Returns the installation ID that the nodes of the plan have recorded for `known`. Returns an
/// empty string if none has, or if they disagree.
QString recordedInstallationId(const KnownNode &known, const ClusterPlan &plan,
                               const ClusterState &state)
{
    QSet<QString> ids;
    for (const NodeState &node : state.nodes) {
        const qsizetype index = node.history.nodes.indexOf(known);
        if (index >= 0 && plan.node(node.node) != nullptr)
            ids.insert(node.history.nodes[index].installationId);
    }
    ids.remove({});
    return ids.size() == 1 ? *ids.cbegin() : QString();
}

/// Returns true if the node `known` is the node `planned`. `former` is its state, or nullptr.
bool isSameInstallation(const KnownNode &known, const QString &recordedId, const NodeState *former,
                        const NodeState &planned)
{
    const bool isFound = former != nullptr && former->isInstalled;
    // The original of a copied node has the same ID. It must not keep running beside its copy.
    if (isFound && !former->folderId.isEmpty() && !planned.folderId.isEmpty())
        return former->folderId == planned.folderId;
    if (const QString id = isFound ? former->installationId : recordedId;
        !id.isEmpty() && !planned.installationId.isEmpty())
        return id == planned.installationId;
    return known.id == planned.node && planned.history.wasDeployedAt(known.address, known.home);
}

} // namespace

FormerNodeEvidence evidenceForFormerNode(const KnownNode &node, const ClusterPlan &plan,
                                         const ClusterState &state)
{
    if (std::ranges::count(plan.nodes, node.address, &NodePlan::ip) > 0)
        return FormerNodeEvidence::Sufficient;
    QSet<QString> reportingHosts;
    bool isContradicted = true;
    for (const NodePlan &planned : plan.nodes) {
        const NodeState *reporter = state.find(planned.id);
        if (reporter == nullptr || !reporter->history.nodes.contains(node))
            continue;
        reportingHosts.insert(planned.ip);
        const auto disagrees = [&](const NodeState &peer) {
            return plan.node(peer.node) != nullptr &&
                   contradicts(peer.history, reporter->history, node);
        };
        isContradicted = isContradicted && (doStoredPlansLack(reporter->history, node) ||
                                            std::ranges::any_of(state.nodes, disagrees));
    }
    if (reportingHosts.size() > 1)
        return FormerNodeEvidence::Sufficient;
    return isContradicted ? FormerNodeEvidence::Contradicted : FormerNodeEvidence::OneHost;
}

QStringList deployedNodesMissingFromPlan(const ClusterPlan &plan, const ClusterState &state)
{
    const QList<PastDeployment> history = deploymentHistory(state);
    const std::optional<ClusterPlan> deployed =
        history.isEmpty() ? std::nullopt : history.last().plan;
    QStringList names;
    for (const KnownNode &known : nodesMissingFromPlan(plan, state)) {
        if (!deployed || std::ranges::count(deployed->nodes, known.address, &NodePlan::ip) > 0)
            names.append(known.displayName());
    }
    return names;
}

QString formerNodesText(const QStringList &nodes)
{
    return Text::tr("According to one host, the cluster has nodes that are not in the plan: %1.")
        .arg(nodes.join(u", "_s));
}

FormerNodeIdentity examineFormerNode(const KnownNode &known, const ClusterPlan &plan,
                                     const ClusterState &state)
{
    using enum FormerNodeIdentity::Kind;
    const NodeState *former = state.find(known.displayName());
    const QString installationId = recordedInstallationId(known, plan, state);
    for (const NodePlan &node : plan.nodes) {
        const NodeState *planned = state.find(node.id);
        if (planned == nullptr && node.id == known.id)
            return {SkippedNode, node.id};
        if (planned != nullptr && isSameInstallation(known, installationId, former, *planned))
            return {PlannedNode, node.id};
    }
    if (former == nullptr || former->failure)
        return {former == nullptr ? NotContacted : Unreachable};
    return {former->history.wasDeployedAt(known.address, known.home) &&
                    isMemberOfCluster(*former, plan, state)
                ? Member
                : Stranger};
}

} // namespace das
