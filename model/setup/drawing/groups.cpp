#include "setup/drawing/groups.h"

#include "base/profile/ports.h"
#include "base/support/text.h"
#include "setup/drawing/markedtext.h"
#include "setup/drawing/nodecards.h"
#include "setup/drawing/services.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the number of the group's nodes if no card gives it, and the nodes in other groups that
/// have its role too.
QStringList nodeGroupRemarks(const CardGroup &group, Role role, const ClusterPlan &plan)
{
    constexpr qsizetype kMaxNamedNodes = 2;
    int ownNodeCount = 0;
    QStringList otherNames;
    for (const NodePlan &node : plan.nodesWith(role)) {
        if (mainRole(plan, node) == role)
            ++ownNodeCount;
        else
            otherNames.append(node.id);
    }
    QStringList remarks;
    if (ownNodeCount > group.cards.size() && group.cards.size() > 1)
        remarks.append(Text::tr("%n nodes", nullptr, ownNodeCount));
    if (otherNames.size() > kMaxNamedNodes)
        remarks.append(Text::tr("and %n other nodes", nullptr, int(otherNames.size())));
    else if (!otherNames.isEmpty())
        //: Other nodes that have the role of a group, as in "Dashboard and analyzer2".
        remarks.append(Text::tr("and %1").arg(otherNames.join(", "_L1)));
    return remarks;
}

/// Returns a card that stands for the dashboards if they are drawn among the analyzers or indexers.
/// The arrow to the users needs a place to start from.
QList<Card> dashboardReference(const ClusterPlan &plan)
{
    const QList<NodePlan> dashboards = plan.nodesWith(Role::Dashboard);
    if (dashboards.isEmpty() || std::ranges::any_of(dashboards, [&plan](const NodePlan &node) {
            return mainRole(plan, node) == Role::Receiver;
        }))
        return {};
    return {
        {.boxId = u"role:dashboard"_s,
         .where = u"nodes/%1/roles"_s.arg(plan.nodes.indexOf(dashboards.first())),
         .name = {dashboards.size() == 1 ? dashboards.first().id
                                         : Text::tr("%n nodes", nullptr, int(dashboards.size()))},
         .lines = {paragraph(Text::tr("As a second role"), ColourRole::Secondary)}}};
}

/// Returns the caption of two receivers. The plan cannot tell which of them will be active (facts:
/// event processing, two receivers). If their cards show a status, only that may say what they do.
QString pairCaption(const CardGroup &receivers, bool hasAllRoles)
{
    if (std::ranges::any_of(receivers.cards, [](const Card &card) {
            return !card.state.status.isEmpty() || !card.state.failoverStates.isEmpty();
        }))
        return hasAllRoles ? Text::tr("Both nodes have all roles") : QString();
    return hasAllRoles
               ? Text::tr("Both nodes have all roles. One is active, and the other its standby.")
               : Text::tr("Active and standby");
}

void addNodeGroups(ClusterGroups &groups, const ClusterPlan &plan,
                   const QMap<std::optional<Role>, QList<Card>> &cardsByRole)
{
    const QMap<Role, CardGroup *> groupsByRole{{Role::Receiver, &groups.receivers},
                                               {Role::Analyzer, &groups.analyzers},
                                               {Role::Indexer, &groups.indexers},
                                               {Role::Dashboard, &groups.dashboards}};
    for (const auto &[role, group] : groupsByRole.asKeyValueRange()) {
        group->cards = cardsByRole.value(role);
        QStringList remarks = nodeGroupRemarks(*group, role, plan);
        if (role == Role::Analyzer)
            remarks.append(isExternalSparkUrl(plan.spark.master)
                               ? plan.spark.master
                               : Text::tr("%n Spark masters", nullptr, plan.spark.masterCount));
        group->caption = paragraph(remarks.join(", "_L1), ColourRole::Secondary);
    }
    if (groups.dashboards.cards.isEmpty()) {
        groups.dashboards.cards = dashboardReference(plan);
        groups.dashboards.caption = {};
    }
    groups.nodesWithoutRole.cards = cardsByRole.value(std::nullopt);
    const bool hasAllRoles = haveReceiversAllRoles(plan);
    const QList<NodePlan> receivers = plan.nodesWith(Role::Receiver);
    const bool isPair = receivers.size() == 2;
    if (hasAllRoles)
        groups.receivers.title =
            isPair ? Text::tr("High-availability pair") : Text::tr("All roles");
    if (isPair && isHaWorker(plan, receivers[0]) && isHaWorker(plan, receivers[1]) &&
        groups.receivers.caption.text().isEmpty())
        groups.receivers.caption =
            paragraph(pairCaption(groups.receivers, hasAllRoles), ColourRole::Secondary);
}

Paragraph retentionCaption(const ClusterPlan &plan)
{
    if (const int days = plan.eventStore.eventRetentionDays; days > 0)
        return paragraph(Text::tr("Events are deleted after %n days", nullptr, days),
                         ColourRole::Text, true);
    // An imported node can have a purging task of its own, which the plan leaves alone.
    return paragraph(std::ranges::any_of(plan.nodes, &NodePlan::wasImported)
                         ? Text::tr("The plan deletes no events")
                         : Text::tr("Events are never deleted"),
                     ColourRole::Secondary);
}

/// Returns the line of one server of a service. A ZooKeeper server has a state of its own.
Paragraph serverLine(const QString &address, const DiagramElementState &state,
                     const QList<Deviation> &deviations)
{
    const QString host = readHost(address).name;
    const auto deviation = std::ranges::find_if(deviations, [&host](const Deviation &candidate) {
        return !candidate.where.startsWith("nodes/"_L1) && HostName(host) == candidate.address;
    });
    const State icon = state.mark < State::Warning ? State::None : state.mark;
    if (!host.isEmpty() && deviation != deviations.end())
        return {addressRuns(host, &*deviation) << TextRun{address.sliced(host.size())}, icon};
    if (icon == State::None)
        return paragraph(address.isEmpty() ? Text::tr("No address") : address);
    return {{{address, stateColour(icon)}}, icon};
}

/// Returns the card of `service` without its detail.
Card serviceCard(const TopologyService &service, const TopologyState &state,
                 const QList<Deviation> &deviations)
{
    Card card{.boxId = service.boxId,
              .where = service.where,
              .name = {service.title, ColourRole::Text, true},
              .state = state.element(service.boxId)};
    for (qsizetype i = 0; i < std::max<qsizetype>(1, service.addresses.size()); ++i) {
        const DiagramElementState server =
            service.boxId == kZooKeeperCardId
                ? state.element(zooKeeperServerKey(service.addresses.value(i)))
                : DiagramElementState();
        card.lines.append(serverLine(service.addresses.value(i), server, deviations));
        if (server.mark >= State::Warning && server.issue != card.state.issue)
            card.remarks.append(server.issue);
    }
    return card;
}

/// Returns the card of a service as the drawing of a change has it: without its test result, and
/// without its address unless it is new.
Card quietCard(Card card)
{
    card.state = {.change = card.state.change, .changeLines = card.state.changeLines};
    if (card.state.change != CardChange::New)
        card.lines.clear();
    return card;
}

void addServiceGroups(ClusterGroups &groups, const ClusterPlan &plan, const ProductProfile *profile,
                      const TopologyState &state)
{
    const QStringList eventStoreIds{eventStoreBoxId(plan), kZooKeeperCardId, kHdfsCardId};
    for (const TopologyService &service : topologyServices(plan, profile, state)) {
        Card card = serviceCard(service, state, groups.deviations);
        const bool isOfEventStore = eventStoreIds.contains(service.boxId);
        // The row of the shared services has width to spare, and the drawing has no height to
        // spare.
        if (state.showsChange && card.state.mark < State::Warning)
            card = quietCard(card);
        else if (isOfEventStore || service.addresses.size() > 1)
            card.lines.append(paragraph(service.detail, ColourRole::Secondary));
        else if (!service.detail.isEmpty())
            card.lines.last().runs += {{u" "_s}, {service.detail, ColourRole::Secondary}};
        (isOfEventStore ? groups.eventStore : groups.sharedServices).cards.append(card);
    }
    if (state.element(kEventStoreGroupId).mark != State::NotChecked && !state.showsChange)
        groups.eventStore.caption = retentionCaption(plan);
    if (!plan.cluster.loadBalancerHostName.isEmpty())
        groups.loadBalancer = Card{.boxId = kLoadBalancerCardId,
                                   .where = u"cluster/publicName"_s,
                                   .name = {Text::tr("Load balancer"), ColourRole::Text, true},
                                   .lines = {paragraph(plan.cluster.loadBalancerHostName)},
                                   .state = state.element(kLoadBalancerCardId)};
}

/// Describes a port that clients connect to.
struct ClientPort {
    QLatin1StringView id; ///< The ID in the product profile.
    QLatin1StringView protocol;
    Role role;
};

/// Returns a label such as "Thrift 7611, 7612". A number is marked if it results from a port offset
/// that deviates.
Paragraph portLabel(const ClientPort &port, const ClusterPlan &plan,
                    const QList<QList<EffectivePort>> &portsByNode,
                    const PlanComparison &comparison)
{
    QMap<int, TextRun> runsByNumber;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const auto found = std::ranges::find(portsByNode[i], port.id, &EffectivePort::id);
        if (!plan.nodes[i].roles.testFlag(port.role) || found == portsByNode[i].end())
            continue;
        const QString number = QString::number(found->number);
        const Deviation *deviation = comparison.find(u"nodes/%1/portOffset"_s.arg(i));
        runsByNumber[found->number] = deviation == nullptr ? TextRun{number, ColourRole::Secondary}
                                                           : markedRun(number, deviation->where);
    }
    Paragraph label;
    for (const TextRun &run : std::as_const(runsByNumber))
        label.runs +=
            {{label.runs.isEmpty() ? port.protocol + u' ' : u", "_s, ColourRole::Secondary}, run};
    return label;
}

} // namespace

ClusterGroups clusterGroups(const ClusterPlan &plan, const ProductProfile *profile,
                            const TopologyState &state, const QSet<QString> &unfoldedIds)
{
    ClusterGroups groups{
        .receivers = {u"group:receivers"_s, ColourRole::ReceiverGroup, ColourRole::Receiver,
                      Text::tr("Receivers")},
        .analyzers = {u"group:analyzers"_s, ColourRole::AnalyzerGroup, ColourRole::Analyzer,
                      Text::tr("Analyzers")},
        .indexers = {u"group:indexers"_s, ColourRole::IndexerGroup, ColourRole::Indexer,
                     Text::tr("Indexers")},
        .dashboards = {u"group:dashboards"_s, ColourRole::DashboardGroup, ColourRole::Dashboard,
                       Text::tr("Dashboard")},
        .nodesWithoutRole = {.boxId = u"group:no-role"_s, .title = Text::tr("No role")},
        .eventStore = {.boxId = kEventStoreGroupId, .title = Text::tr("Event store")},
        .sharedServices = {.boxId = u"group:shared"_s, .title = Text::tr("Used by all nodes")}};
    const PlanComparison comparison = comparePeersOfPlan(plan);
    groups.deviations = comparison.deviations;
    addNodeGroups(groups, plan, nodeCardsByRole(plan, state, comparison, unfoldedIds));
    addServiceGroups(groups, plan, profile, state);
    const QList<QList<EffectivePort>> ports = effectivePortsPerNode(plan, profile);
    groups.eventPorts =
        portLabel({"thrift"_L1, "Thrift"_L1, Role::Receiver}, plan, ports, comparison);
    groups.dashboardPorts =
        portLabel({"https"_L1, "HTTPS"_L1, Role::Dashboard}, plan, ports, comparison);
    groups.legend =
        state.showsChange ? legendOfChange(state.clusterChangeLines) : legendRows(plan, comparison);
    return groups;
}

} // namespace das
