#include "setup/drawing/hostcards.h"

#include "base/support/text.h"
#include "setup/drawing/nodecards.h"
#include "setup/drawing/numberedtext.h"

#include <algorithm>

namespace das {

namespace {

/// Fewer equal hosts than this keep their own cards.
constexpr qsizetype kMinFoldedHostCount = 4;

QString nameOfNetwork(const QString &address, int numberCount)
{
    if (!isDottedAddress(address))
        return Text::tr("Other addresses");
    return address.section(u'.', 0, numberCount - 1) + u".x"_s.repeated(4 - numberCount);
}

int lengthOfNetworks(const QList<PlanHost> &hosts)
{
    constexpr qsizetype kMaxSmallNetworks = 3;
    QSet<QString> networks;
    for (const PlanHost &host : hosts)
        networks.insert(nameOfNetwork(host.identity, 3));
    return networks.size() > std::max(kMaxSmallNetworks, hosts.size() / 2) ? 2 : 3;
}

ColourRole colourOfRoles(Roles roles)
{
    static const QMap<Role, ColourRole> colours{{Role::Receiver, ColourRole::Receiver},
                                                {Role::Indexer, ColourRole::Indexer},
                                                {Role::Analyzer, ColourRole::Analyzer},
                                                {Role::Dashboard, ColourRole::Dashboard}};
    const QList<Role> list = rolesAsList(roles);
    return list.size() == 1 ? colours[list.first()] : ColourRole::Text;
}

/// Creates the cards of the hosts of one plan.
class HostCards {
public:
    HostCards(const ClusterPlan &plan, const TopologyState &state, const QSet<QString> &unfoldedIds)
        : m_plan(plan),
          m_state(state),
          m_unfoldedIds(unfoldedIds),
          m_boxIds(nodeBoxIds(plan))
    {
    }

    QList<Card> cardsOf(const QList<PlanHost> &hosts) const
    {
        QHash<QString, QList<PlanHost>> hostsByKey;
        for (const PlanHost &host : hosts)
            hostsByKey[foldingKey(host)].append(host);
        QList<Card> cards;
        for (const PlanHost &host : hosts) {
            const QString key = foldingKey(host);
            const QList<PlanHost> &equalHosts = hostsByKey[key];
            if (key.isEmpty() || equalHosts.size() < kMinFoldedHostCount)
                cards.append(cardOfHost(host));
            else if (equalHosts.first().identity == host.identity)
                cards.append(cardOfRange(equalHosts));
        }
        return cards;
    }

private:
    State markOf(qsizetype nodeIndex) const { return m_state.element(m_boxIds[nodeIndex]).mark; }

    /// Returns a text that is equal for hosts that may share a card, or else an empty string.
    QString foldingKey(const PlanHost &host) const
    {
        const qsizetype index = host.nodeIndexes.first();
        const NodePlan &node = m_plan.nodes[index];
        if (host.nodeIndexes.size() > 1 || !host.servers.isEmpty() ||
            markOf(index) >= State::Warning || m_unfoldedIds.contains(m_boxIds[index]))
            return {};
        const NumberedText name = splitAtLastNumber(node.id);
        const NumberedText address = splitAtLastNumber(host.identity);
        return (roleNames(node.roles) << name.prefix << name.suffix << address.prefix
                                      << address.suffix << QString::number(node.portOffset))
            .join(u'\n');
    }

    static QList<Paragraph> linesOfNode(const QString &name, const NodePlan &node)
    {
        QList<Paragraph> lines{paragraph(name, colourOfRoles(node.roles))};
        const QStringList roles = roleNames(node.roles);
        if (roles.size() != 1 || !name.contains(roles.first(), Qt::CaseInsensitive))
            lines.append(paragraph(describeRoles(node.roles), ColourRole::Secondary));
        return lines;
    }

    Card cardOfHost(const PlanHost &host) const
    {
        const qsizetype worst =
            std::ranges::max(host.nodeIndexes, {}, [this](qsizetype i) { return markOf(i); });
        Card card{.boxId = m_boxIds[worst],
                  .where = u"nodes/%1/ip"_s.arg(worst),
                  .name = {.text = m_plan.nodes[worst].ip, .bold = true},
                  .isNode = true};
        for (const qsizetype i : host.nodeIndexes)
            card.lines += linesOfNode(m_plan.nodes[i].id, m_plan.nodes[i]);
        QStringList services;
        std::ranges::transform(host.servers, std::back_inserter(services),
                               &ExternalServer::purpose);
        services.removeDuplicates();
        for (const QString &service : std::as_const(services))
            card.lines.append(paragraph(service));
        if (const DiagramElementState state = m_state.element(card.boxId);
            state.mark >= State::Warning)
            card.state = {.mark = state.mark, .status = state.issue};
        return card;
    }

    Card cardOfRange(const QList<PlanHost> &hosts) const
    {
        Card card = cardOfHost(hosts.first());
        QStringList addresses;
        QStringList names;
        for (const PlanHost &host : hosts) {
            addresses.append(host.identity);
            names.append(m_plan.nodes[host.nodeIndexes.first()].id);
            card.foldedIds.append(m_boxIds[host.nodeIndexes.first()]);
        }
        card.boxId.prepend(u"hosts:"_s);
        card.name.text = bracketedRange(addresses);
        card.lines = linesOfNode(nameRange(names), m_plan.nodes[hosts.first().nodeIndexes.first()]);
        return card;
    }

    const ClusterPlan &m_plan;
    const TopologyState &m_state;
    const QSet<QString> &m_unfoldedIds;
    QStringList m_boxIds;
};

} // namespace

QList<CardGroup> hostsByNetwork(const ClusterPlan &plan, QList<PlanHost> hosts,
                                const TopologyState &state, const QSet<QString> &unfoldedIds)
{
    hosts.removeIf([](const PlanHost &host) { return host.nodeIndexes.isEmpty(); });
    const int numberCount = lengthOfNetworks(hosts);
    QMap<QString, QList<PlanHost>> hostsByName;
    for (const PlanHost &host : std::as_const(hosts))
        hostsByName[nameOfNetwork(host.identity, numberCount)].append(host);
    const HostCards cards(plan, state, unfoldedIds);
    QList<CardGroup> networks;
    for (const auto &[name, members] : hostsByName.asKeyValueRange())
        networks.append(
            {.boxId = u"network:"_s + name,
             .title = name,
             .caption = paragraph(Text::tr("Hosts: %1").arg(members.size()), ColourRole::Secondary),
             .cards = cards.cardsOf(members)});
    return networks;
}

} // namespace das
