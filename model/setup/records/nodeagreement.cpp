#include "setup/records/nodeagreement.h"

#include "base/plan/storedplan.h"
#include "base/support/log.h"
#include "base/support/oneline.h"
#include "base/support/text.h"

#include <QDateTime>
#include <QSet>

#include <algorithm>

namespace das {

DAS_LOGGING_CATEGORY(lcRecords, "records")

namespace {

using Histories = QMap<QString, NodeHistory>;

/// A respect in which the last deployment of a node agrees with the plan.
enum class Trait : quint8 {
    Domain = 0x01,
    Name = 0x02,
    NoOtherHosts = 0x04, ///< The plan has all hosts of the deployment.
    SameHosts = 0x08,
    SameNodes = 0x10, ///< The nodes have the same IDs and addresses.
    SameSettings = 0x20,
};
using Traits = QFlags<Trait>;

/// Finds the traits of nodes. Most nodes have stored the same plan, which is parsed only once.
class PlanMatcher {
public:
    explicit PlanMatcher(const ClusterPlan &plan) : m_plan(plan) {}

    Traits traitsOf(const NodeHistory &history)
    {
        const QByteArray json = history.bundles.last().plan;
        if (!m_traitsByJson.contains(json))
            m_traitsByJson[json] = traitsOfStoredPlan(json);
        const std::optional<Traits> traits = m_traitsByJson[json];
        return traits ? *traits : traitsWithoutPlan(history);
    }

private:
    Traits traitsOfHosts(const QSet<QString> &hosts) const
    {
        QSet<QString> planned;
        for (const NodePlan &node : m_plan.nodes)
            planned.insert(node.ip);
        return Traits()
            .setFlag(Trait::NoOtherHosts, planned.contains(hosts))
            .setFlag(Trait::SameHosts, planned == hosts);
    }

    std::optional<Traits> traitsOfStoredPlan(const QByteArray &json) const
    {
        const std::optional<ClusterPlan> stored = readStoredPlan(json);
        if (!stored)
            return std::nullopt;
        QSet<QString> hosts;
        for (const NodePlan &node : stored->nodes)
            hosts.insert(node.ip);
        const auto isSameNode = [](const NodePlan &a, const NodePlan &b) {
            return a.id == b.id && a.ip == b.ip;
        };
        return traitsOfHosts(hosts)
            .setFlag(Trait::Domain, stored->cluster.domain == m_plan.cluster.domain)
            .setFlag(Trait::Name, stored->name == m_plan.name)
            .setFlag(Trait::SameNodes,
                     std::ranges::is_permutation(stored->nodes, m_plan.nodes, isSameNode))
            .setFlag(Trait::SameSettings, changedSettings(*stored, m_plan).isEmpty());
    }

    /// Without a stored plan, the name of the cluster contradicts nothing.
    Traits traitsWithoutPlan(const NodeHistory &history) const
    {
        QSet<QString> hosts;
        for (const KnownNode &node : history.nodes)
            hosts.insert(node.address);
        return traitsOfHosts(hosts)
            .setFlag(Trait::Domain, history.deployedDomain() == m_plan.cluster.domain)
            .setFlag(Trait::Name);
    }

    const ClusterPlan &m_plan;
    QHash<QByteArray, std::optional<Traits>> m_traitsByJson;
};

/// Returns true if the plan can be a later or an earlier one of a cluster with these `traits`.
/// Another domain on the same hosts is a changed setting. On other hosts, it is a new cluster that
/// would take a node from an existing one. So is a plan with another name that lacks a host.
bool mayBeSameCluster(Traits traits)
{
    return traits.testFlag(Trait::SameHosts) ||
           (traits.testFlag(Trait::Domain) &&
            (traits.testFlag(Trait::Name) || traits.testFlag(Trait::NoOtherHosts)));
}

bool isForeignWithoutId(const NodeHistory &history, Traits traits, NodePlace place)
{
    const InstalledBundle &last = history.bundles.last();
    if (place == NodePlace::Hosts)
        return history.isDeployed() && !last.plan.isEmpty() && !mayBeSameCluster(traits);
    return last.plan.isEmpty()
               ? last.belongsToOtherCluster
               : !traits.testFlag(Trait::Domain) && !traits.testFlag(Trait::SameNodes);
}

/// Returns the IDs of the clusters that the plan fits best. A cluster is left out only if another
/// one has all of its traits, and more.
QStringList bestMatchingClusters(const QMap<QString, Traits> &traitsByCluster)
{
    QStringList ids = traitsByCluster.keys();
    ids.removeIf([&traitsByCluster](const QString &id) {
        const Traits own = traitsByCluster[id];
        return std::ranges::any_of(
            traitsByCluster, [own](Traits other) { return other != own && other.testFlags(own); });
    });
    return ids;
}

/// Returns an agreement that has only the cluster's ID and the nodes of other clusters.
NodeAgreement identifyCluster(const ClusterPlan &plan, const Histories &histories, NodePlace place)
{
    NodeAgreement agreement;
    PlanMatcher matcher(plan);
    QMap<QString, QStringList> nodesByCluster;
    QMap<QString, Traits> traitsByCluster;
    for (const auto &[node, history] : histories.asKeyValueRange()) {
        if (history.bundles.isEmpty())
            continue;
        const Traits traits = matcher.traitsOf(history);
        const QString id = history.clusterId();
        if (id.isEmpty()) {
            if (isForeignWithoutId(history, traits, place))
                agreement.foreignNodes.append(node);
            continue;
        }
        nodesByCluster[id].append(node);
        if (mayBeSameCluster(traits))
            traitsByCluster[id] |= traits;
    }
    const QStringList best = bestMatchingClusters(traitsByCluster);
    if (best.size() > 1) {
        agreement = {};
        for (const QString &id : best)
            agreement.rivalClusters.append(nodesByCluster[id]);
        std::ranges::sort(agreement.rivalClusters);
        return agreement;
    }
    agreement.clusterId = best.value(0);
    nodesByCluster.remove(agreement.clusterId);
    for (const QStringList &nodes : std::as_const(nodesByCluster))
        agreement.foreignNodes += nodes;
    return agreement;
}

/// Returns the ID of the deployment that is installed on the node, or an empty string.
QString lastChangeOf(const NodeHistory &history)
{
    return history.isDeployed() ? history.bundles.last().deployment : QString();
}

/// Returns the newest deployment that has finished and that is still in effect on a node.
MissedDeployment newestFinishedDeployment(const Histories &histories)
{
    QSet<QString> inEffect;
    for (const NodeHistory &history : histories) {
        for (const InstalledBundle &bundle : history.bundles) {
            if (!bundle.belongsToOtherCluster)
                inEffect.insert(bundle.deployment);
        }
    }
    for (const NodeHistory &history : histories)
        inEffect -= QSet(history.undoneDeployments.begin(), history.undoneDeployments.end());
    MissedDeployment newest;
    for (const auto &[node, history] : histories.asKeyValueRange()) {
        for (const QString &id : history.finishedDeployments) {
            if (id > newest.id && inEffect.contains(id))
                newest = {id};
        }
        if (history.finishedDeployments.contains(newest.id))
            newest.witnesses.append(node);
    }
    return newest;
}

bool hasMissed(const QString &node, const Histories &histories, const MissedDeployment &deployment)
{
    const NodeHistory &history = *histories.constFind(node);
    const auto isAsNew = [&deployment](const QString &id) { return id >= deployment.id; };
    if (isAsNew(lastChangeOf(history)) || std::ranges::any_of(history.finishedDeployments, isAsNew))
        return false;
    bool wasMember = history.isDeployed();
    for (const QString &name : deployment.witnesses) {
        const NodeHistory &witness = *histories.constFind(name);
        wasMember = wasMember || std::ranges::count(witness.nodes, node, &KnownNode::id) > 0;
    }
    return wasMember;
}

/// Returns the undo that `node` has missed. It has no witnesses if there is none.
MissedDeployment findMissedUndo(const QString &node, const Histories &histories)
{
    MissedDeployment undo{lastChangeOf(*histories.constFind(node)), true};
    for (const auto &[other, history] : histories.asKeyValueRange()) {
        if (other != node && history.undoneDeployments.contains(undo.id))
            undo.witnesses.append(other);
    }
    return undo;
}

} // namespace

QString MissedDeployment::text() const
{
    constexpr qsizetype kMaxNamedWitnesses = 3;
    const QDateTime time = timeOfDeploymentId(id);
    return (isUndo ? Text::tr("It has missed the undo of the deployment of %1, according to %2")
                   : Text::tr("It has missed the deployment of %1, according to %2"))
        .arg(time.isValid() ? time.toLocalTime().toString(u"yyyy-MM-dd HH:mm"_s) : oneLine(id),
             joinNamesUpTo(witnesses, kMaxNamedWitnesses));
}

QString NodeAgreement::rivalsText() const
{
    QStringList groups;
    for (const QStringList &nodes : rivalClusters)
        groups.append(nodes.join(u", "_s));
    return Text::tr("The nodes belong to different clusters (%1), and their stored plans do not "
                    "show which one is meant")
        .arg(groups.join(u" | "_s));
}

QString NodeAgreement::rivalsRemedy()
{
    return Text::tr("Remove the nodes of the other cluster from the plan. To set one up anew "
                    "instead, stop its server and move its installation folder away");
}

NodeAgreement compareNodeHistories(const ClusterPlan &plan, const Histories &histories,
                                   NodePlace place)
{
    NodeAgreement agreement = identifyCluster(plan, histories, place);
    if (!agreement.rivalClusters.isEmpty())
        return agreement;
    Histories members = histories;
    for (const QString &node : std::as_const(agreement.foreignNodes))
        members.remove(node);
    const MissedDeployment newest = newestFinishedDeployment(members);
    for (const auto &[node, history] : std::as_const(members).asKeyValueRange()) {
        if (const MissedDeployment undo = findMissedUndo(node, members); !undo.witnesses.isEmpty())
            agreement.missedDeployments.insert(node, undo);
        else if (hasMissed(node, members, newest))
            agreement.missedDeployments.insert(node, newest);
        else if (history.isDeployed())
            agreement.referenceNodes.append(node);
    }
    qCDebug(lcRecords) << "up to date:" << agreement.referenceNodes
                       << "behind:" << agreement.missedDeployments.keys()
                       << "of another cluster:" << agreement.foreignNodes;
    return agreement;
}

} // namespace das
