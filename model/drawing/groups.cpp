#include "drawing/groups.h"

#include "drawing/services.h"
#include "profile/ports.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxNodesWithFullCards = 12;
constexpr Roles kAllRoles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;

QString rolesText(Roles roles)
{
    if (roles == kAllRoles)
        return Text::tr("All roles");
    QStringList names;
    if (roles.testFlag(Role::Receiver))
        names.append(Text::tr("Receiver"));
    if (roles.testFlag(Role::Indexer))
        names.append(Text::tr("Indexer"));
    if (roles.testFlag(Role::Analyzer))
        names.append(Text::tr("Analyzer"));
    if (roles.testFlag(Role::Dashboard))
        names.append(Text::tr("Dashboard"));
    return names.join(", "_L1);
}

CardGroup &groupForRoles(ClusterGroups &groups, Roles roles)
{
    if (roles.testFlag(Role::Receiver))
        return groups.receivers;
    if (roles.testFlag(Role::Analyzer))
        return groups.analyzers;
    if (roles.testFlag(Role::Indexer))
        return groups.indexers;
    return roles.testFlag(Role::Dashboard) ? groups.dashboards : groups.nodesWithoutRole;
}

int portNumberById(const QList<EffectivePort> &ports, QLatin1StringView id)
{
    const auto port = std::ranges::find(ports, id, &EffectivePort::id);
    return port == ports.end() ? 0 : port->number;
}

/// Returns the address text to show for `node` in the cluster diagram: its IP address, followed by
/// ":PORT" unless `httpsPort` is 0.
QString cardAddress(const NodePlan &node, int httpsPort)
{
    if (node.ip.isEmpty())
        return Text::tr("No address");
    if (httpsPort == 0)
        return node.ip;
    const QString host = node.ip.contains(u':') ? u'[' + node.ip + u']' : node.ip;
    return host + u':' + QString::number(httpsPort);
}

void addNodeCards(ClusterGroups &groups, const ClusterPlan &plan, const ProductProfile *profile,
                  const TopologyState &state)
{
    const QList<QList<EffectivePort>> ports = effectivePortsPerNode(plan, profile);
    const QStringList boxIds = nodeBoxIds(plan);
    const bool hasDifferentPortOffsets =
        std::ranges::any_of(plan.nodes, [&plan](const NodePlan &node) {
            return node.portOffset != plan.nodes.first().portOffset;
        });
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        CardGroup &group = groupForRoles(groups, node.roles);
        const int thriftPortNumber = portNumberById(ports[i], "thrift"_L1);
        const int httpsPortNumber = portNumberById(ports[i], "https"_L1);
        group.thriftPort =
            group.cards.isEmpty() || group.thriftPort == thriftPortNumber ? thriftPortNumber : 0;
        group.httpsPort =
            group.cards.isEmpty() || group.httpsPort == httpsPortNumber ? httpsPortNumber : 0;
        group.roles |= node.roles;
        if (plan.nodes.size() > kMaxNodesWithFullCards)
            group.style = CardStyle::Compact;
        group.cards.append(
            {.boxId = boxIds[i],
             .where = u"nodes/%1"_s.arg(i),
             .icon = u"server"_s,
             .name = node.id.isEmpty() ? Text::tr("(no name)") : node.id,
             .address = cardAddress(node, hasDifferentPortOffsets ? httpsPortNumber : 0),
             .roles = rolesText(node.roles),
             .showsRoles = rolesAsList(node.roles).size() > 1,
             .state = state.element(boxIds[i])});
    }
}

/// Changes the title of the diagram's "Receivers" group to "High-availability pair" or "All roles"
/// if every receiver also has all other roles.
void updateTitleIfNodesHaveAllRoles(CardGroup &group, const ClusterPlan &plan)
{
    const auto hasAllRoles = [](const NodePlan &node) { return node.roles == kAllRoles; };
    if (!std::ranges::all_of(plan.nodesWith(Role::Receiver), hasAllRoles))
        return;
    group.isHighAvailabilityPair = group.cards.size() == 2 && group.style == CardStyle::Full;
    group.title =
        group.isHighAvailabilityPair ? Text::tr("High-availability pair") : Text::tr("All roles");
    if (group.isHighAvailabilityPair)
        group.caption = Text::tr("Both nodes have all roles");
    for (Card &card : group.cards)
        card.showsRoles = false;
}

/// Returns the result of the ZooKeeper tests, or an empty string if no server was tested.
QString zooKeeperStatusCaption(const ClusterPlan &plan, const TopologyState &state)
{
    int testedServerCount = 0;
    int respondingServerCount = 0;
    for (const QString &host : plan.eventStore.zookeeperQuorum) {
        const DiagramElementState server = state.element(zooKeeperServerKey(host));
        testedServerCount += server.mark >= StatusMark::Passed ? 1 : 0;
        respondingServerCount += server.mark >= StatusMark::Passed && server.reachable ? 1 : 0;
    }
    if (testedServerCount == 0)
        return {};
    return Text::tr("ZooKeeper: %1 of %2 responded")
        .arg(QString::number(respondingServerCount),
             QString::number(plan.eventStore.zookeeperQuorum.size()));
}

void addServiceCards(ClusterGroups &groups, const ClusterPlan &plan, const ProductProfile *profile,
                     const TopologyState &state)
{
    const QString eventStoreCardId = eventStoreBoxId(plan);
    for (const TopologyService &service : topologyServices(plan, profile, state)) {
        Card card{.boxId = service.boxId,
                  .where = service.where,
                  .icon = service.icon,
                  .name = service.title,
                  .address = service.host.isEmpty() ? Text::tr("No address") : service.host,
                  .state = state.element(service.boxId)};
        if (!service.detail.isEmpty())
            card.state.badges.append({service.detail});
        const bool storesEvents = service.boxId == eventStoreCardId || service.boxId == kHdfsCardId;
        (storesEvents ? groups.eventStore : groups.sharedServices).cards.append(card);
    }
    if (plan.eventStore.kind == EventStoreKind::HBase)
        groups.eventStore.caption = zooKeeperStatusCaption(plan, state);
}

} // namespace

ClusterGroups clusterGroups(const ClusterPlan &plan, const ProductProfile *profile,
                            const TopologyState &state)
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
        .eventStore = {.boxId = u"group:event-store"_s, .title = Text::tr("Event store")},
        .sharedServices = {.boxId = u"group:shared"_s, .title = Text::tr("Used by all nodes")}};
    addNodeCards(groups, plan, profile, state);
    updateTitleIfNodesHaveAllRoles(groups.receivers, plan);
    addServiceCards(groups, plan, profile, state);
    if (!plan.cluster.loadBalancerHostName.isEmpty())
        groups.loadBalancer = Card{.boxId = kLoadBalancerCardId,
                                   .where = u"cluster/publicName"_s,
                                   .icon = u"balancer"_s,
                                   .name = Text::tr("Load balancer"),
                                   .address = plan.cluster.loadBalancerHostName,
                                   .state = state.element(kLoadBalancerCardId)};
    return groups;
}

} // namespace das
