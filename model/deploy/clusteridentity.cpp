#include "deploy/clusteridentity.h"

#include "deploy/deploymenthistory.h"
#include "plan/storedplan.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the cluster domain with which the node was deployed last, or an empty string.
QString deployedDomain(const NodeState &node)
{
    const QList<NodeIdentity> &identities = node.history.previousNodeIdentities;
    return identities.isEmpty() ? QString() : identities.last().domain;
}

/// Returns true if the node has stored a plan with every deployment, and none contains `known`.
bool doStoredPlansLack(const NodeHistory &history, const KnownNode &known)
{
    const auto lacksNode = [&known](const Backup &backup) {
        const std::optional<ClusterPlan> plan = readStoredPlan(backup.plan);
        return plan && std::ranges::count(plan->nodes, known.address, &NodePlan::ip) == 0;
    };
    return !history.backups.isEmpty() && std::ranges::all_of(history.backups, lacksNode);
}

/// Returns true if the node's history lists exactly the hosts of `plan`.
bool listsHostsOfPlan(const NodeState &node, const ClusterPlan &plan)
{
    QSet<QString> listed;
    for (const KnownNode &known : node.history.nodes)
        listed.insert(known.address);
    QSet<QString> planned;
    for (const NodePlan &other : plan.nodes)
        planned.insert(other.ip);
    return listed == planned;
}

bool wasDeployedWithOtherPlan(const NodeHistory &history, const ClusterPlan &plan)
{
    if (history.backups.isEmpty())
        return false;
    const std::optional<ClusterPlan> stored = readStoredPlan(history.backups.last().plan);
    if (!stored) // Version 2.0 recorded only the node's own domain, address and folder.
        return history.backups.last().belongsToOtherCluster;
    const auto isSameNode = [](const NodePlan &a, const NodePlan &b) {
        return a.id == b.id && a.ip == b.ip;
    };
    return stored->cluster.domain != plan.cluster.domain &&
           !std::ranges::is_permutation(stored->nodes, plan.nodes, isSameNode);
}

bool isMemberOfCluster(const NodeState &former, const ClusterPlan &plan, const ClusterState &state)
{
    const QString id = former.history.clusterId();
    if (!id.isEmpty() && id != findClusterId(plan, state))
        return false;
    return std::ranges::any_of(plan.nodes, [&](const NodePlan &node) {
        const NodeState *member = state.find(node.id);
        if (member == nullptr)
            return false;
        const auto isThisMember = [&](const KnownNode &known) {
            return known.hasAddressAndFolder(node.ip, node.home) ||
                   known.hasAddressAndFolder(node.ip, member->currentHome);
        };
        return (!id.isEmpty() || deployedDomain(former) == deployedDomain(*member)) &&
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

QString findClusterId(const ClusterPlan &plan, const ClusterState &state)
{
    QStringList ids;
    QStringList idsWithPlannedDomain;
    for (const NodeState &node : state.nodes) {
        const QString id = node.history.clusterId();
        if (id.isEmpty() || plan.node(node.node) == nullptr)
            continue;
        if (deployedDomain(node) == plan.cluster.domain)
            idsWithPlannedDomain.append(id);
        // Another domain on the same hosts is a changed setting. On other hosts, it is a new
        // cluster that would take a node from an existing one.
        else if (listsHostsOfPlan(node, plan))
            ids.append(id);
    }
    const QStringList &votes = idsWithPlannedDomain.isEmpty() ? ids : idsWithPlannedDomain;
    const auto countVotes = [&votes](const QString &id) { return votes.count(id); };
    return votes.isEmpty() ? QString() : std::ranges::max(votes, {}, countVotes);
}

QStringList separateOtherClusters(ClusterState &state, const QString &clusterId)
{
    QStringList foreignNodes;
    for (NodeState &node : state.nodes) {
        const QString id = node.history.clusterId();
        if (!id.isEmpty() && id != clusterId) {
            foreignNodes.append(node.node);
            node.history = {.backups = node.history.backups};
        }
        // A backup without an ID belongs to the same cluster as the backup before it.
        bool isOfOtherCluster = foreignNodes.contains(node.node);
        for (Backup &backup : node.history.backups) {
            if (!backup.clusterId.isEmpty())
                isOfOtherCluster = backup.clusterId != clusterId;
            backup.belongsToOtherCluster |= isOfOtherCluster;
        }
    }
    return foreignNodes;
}

QStringList separateOtherClustersWithoutId(ClusterState &state, const ClusterPlan &plan)
{
    QStringList foreignNodes;
    for (NodeState &node : state.nodes) {
        if (!node.history.clusterId().isEmpty() || !wasDeployedWithOtherPlan(node.history, plan))
            continue;
        foreignNodes.append(node.node);
        node.history = {.backups = node.history.backups};
        for (Backup &backup : node.history.backups)
            backup.belongsToOtherCluster = true;
    }
    return foreignNodes;
}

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
        isContradicted = isContradicted && doStoredPlansLack(reporter->history, node);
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
        const NodePlan *planned = plan.node(known.id);
        const bool hasOnlyMoved = planned != nullptr && planned->ip == known.address;
        if (!hasOnlyMoved &&
            (!deployed || std::ranges::count(deployed->nodes, known.address, &NodePlan::ip) > 0))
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
    const bool hasOtherId = !installationId.isEmpty() && !former->installationId.isEmpty() &&
                            former->installationId != installationId;
    return {!hasOtherId && former->history.wasDeployedAt(known.address, known.home) &&
                    isMemberOfCluster(*former, plan, state)
                ? Member
                : Stranger};
}

} // namespace das
