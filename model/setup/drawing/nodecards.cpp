#include "setup/drawing/nodecards.h"

#include "base/support/text.h"
#include "setup/drawing/numberedtext.h"

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxNodesWithoutFolding = 7;
constexpr std::array kPropertiesSaidOnce{NodeProperty::Folder, NodeProperty::ClusterPort,
                                         NodeProperty::PortOffset, NodeProperty::Heap};

/// Returns a value of kPropertiesSaidOnce with its label.
QString labelledValue(NodeProperty property, const QString &value)
{
    if (property == NodeProperty::ClusterPort)
        return Text::tr("Cluster port %1").arg(value);
    if (property == NodeProperty::PortOffset)
        return Text::tr("Port offset %1").arg(value);
    if (property == NodeProperty::Heap)
        return value.isEmpty() ? Text::tr("Default heap") : Text::tr("Heap %1").arg(value);
    return value.isEmpty() ? Text::tr("No folder") : value;
}

struct RoleTexts {
    QString name;
    QString asAdditionalRole;
};

RoleTexts roleTexts(Role role)
{
    switch (role) {
    case Role::Receiver:
        return {Text::tr("Receiver"), Text::tr("Also a receiver")};
    case Role::Indexer:
        return {Text::tr("Indexer"), Text::tr("Also an indexer")};
    case Role::Analyzer:
        return {Text::tr("Analyzer"), Text::tr("Also an analyzer")};
    case Role::Dashboard:
        break;
    }
    return {Text::tr("Dashboard"), Text::tr("Also a dashboard")};
}

/// Creates the card of each single node.
class NodeCardFactory {
public:
    NodeCardFactory(const ClusterPlan &plan, const QList<Deviation> &deviations)
        : m_plan(plan),
          m_deviations(deviations),
          m_boxIds(nodeBoxIds(plan)),
          m_usualNetwork(usualValue(comparableValues(plan, NodeProperty::Network))),
          m_haveReceiversAllRoles(haveReceiversAllRoles(plan))
    {
        for (const NodeProperty property : kPropertiesSaidOnce) {
            const QStringList values = comparableValues(plan, property);
            m_properties.append({property, values, usualValue(values)});
        }
    }

    Card card(qsizetype index, const TopologyState &state) const
    {
        const NodePlan &node = m_plan.nodes[index];
        Card result{.boxId = m_boxIds[index],
                    .where = u"nodes/%1"_s.arg(index),
                    .name = run(node.id.isEmpty() ? Text::tr("(no name)") : node.id, index,
                                NodeProperty::Name),
                    .lines = {address(index)},
                    .state = state.element(m_boxIds[index]),
                    .isNode = true};
        result.name.bold = true;
        addRoles(result, index);
        for (const auto &[property, values, usual] : m_properties) {
            if (values[index] != usual || findDeviation(m_deviations, index, property) != nullptr)
                result.lines.append({{run(labelledValue(property, values[index]), index, property,
                                          ColourRole::Secondary)}});
        }
        if (m_plan.deploymentSync.kind == DeploymentSyncKind::Svn && !node.id.isEmpty() &&
            m_plan.deploymentSync.autoCommitNodeId == node.id)
            result.lines.append(paragraph(Text::tr("Commits to SVN"), ColourRole::Secondary));
        for (const Deviation &deviation : m_deviations) {
            if (deviation.nodeIndexes.contains(index))
                result.remarks += {deviation.summary, deviation.explanation};
        }
        return result;
    }

private:
    /// Returns `text` as a run that is marked if the node deviates in `property`.
    TextRun run(const QString &text, qsizetype index, NodeProperty property,
                ColourRole colour = ColourRole::Text) const
    {
        if (findDeviation(m_deviations, index, property) == nullptr)
            return {text, colour};
        return {text, ColourRole::MarkText, true, settingPath(index, property)};
    }

    /// Returns the node's address. If only one of its parts differs from the usual network, only
    /// that part is marked.
    Paragraph address(qsizetype index) const
    {
        const QString ip = m_plan.nodes[index].ip.trimmed();
        if (ip.isEmpty())
            return paragraph(Text::tr("No address"));
        const Deviation *deviation = findDeviation(m_deviations, index, NodeProperty::Network);
        if (deviation == nullptr)
            return paragraph(ip);
        const QList<qsizetype> &pair = deviation->nodeIndexes;
        const QString usual = pair.size() == 2 ? m_plan.nodes[pair[pair[0] == index ? 1 : 0]].ip
                                               : m_usualNetwork.value_or(QString());
        const QStringList parts = ip.split(u'.');
        const QStringList usualParts = usual.split(u'.');
        QList<qsizetype> differing;
        for (qsizetype i = 0; parts.size() == usualParts.size() && i < parts.size() - 1; ++i) {
            if (parts[i] != usualParts[i])
                differing.append(i);
        }
        if (differing.size() != 1)
            return {{run(ip, index, NodeProperty::Network)}};
        const qsizetype part = differing.first();
        return {{{(parts.first(part) + QStringList{QString()}).join(u'.')},
                 run(parts[part], index, NodeProperty::Network),
                 {u'.' + parts.sliced(part + 1).join(u'.')}}};
    }

    /// Adds the roles that the title of the card's group does not name.
    void addRoles(Card &card, qsizetype index) const
    {
        const NodePlan &node = m_plan.nodes[index];
        const QList<Role> roles = rolesAsList(node.roles);
        QStringList names;
        for (const Role role : roles)
            names.append(roleTexts(role).name);
        QString text = roles == allRoles() ? Text::tr("All roles") : names.join(", "_L1);
        const bool isMarked =
            findDeviation(m_deviations, index, NodeProperty::RoleCount) != nullptr;
        if (!isMarked && (roles.size() < 2 || (roles == allRoles() && m_haveReceiversAllRoles)))
            return card.remarks.append(text);
        if (roles.size() == 2) {
            const bool isFirstMain = roles.first() == mainRole(m_plan, node);
            card.remarks.append(names[isFirstMain ? 0 : 1]);
            text = roleTexts(roles[isFirstMain ? 1 : 0]).asAdditionalRole;
        }
        card.lines.append({{run(text, index, NodeProperty::RoleCount, ColourRole::Secondary)}});
    }

    struct PropertyValues {
        NodeProperty property;
        QStringList values; ///< In plan order.
        std::optional<QString> usual;
    };

    const ClusterPlan &m_plan;
    const QList<Deviation> &m_deviations;
    QStringList m_boxIds;
    std::optional<QString> m_usualNetwork;
    bool m_haveReceiversAllRoles;
    QList<PropertyValues> m_properties;
};

bool isMarked(const Card &card)
{
    const auto isMarkedRun = [](const TextRun &run) { return !run.markedSetting.isEmpty(); };
    return isMarkedRun(card.name) || std::ranges::any_of(card.lines, [&](const Paragraph &line) {
               return std::ranges::any_of(line.runs, isMarkedRun);
           });
}

/// Returns a text that is equal for cards that differ only in the last numbers of their names and
/// addresses, and in their state.
QString familyKey(const Card &card)
{
    const NumberedText name = splitAtLastNumber(card.name.text);
    const NumberedText address = splitAtLastNumber(card.lines.first().text());
    if (name.number.isEmpty() || isMarked(card))
        return card.boxId;
    QStringList parts{name.prefix, name.suffix, address.prefix, address.suffix};
    for (const Paragraph &line : card.lines.sliced(1))
        parts.append(line.text());
    return (parts + card.remarks).join(u'\n');
}

QString stateKey(const DiagramElementState &state)
{
    return (QStringList{QString::number(int(state.mark)), state.status} + state.failoverStates)
        .join(u'\n');
}

Card rangeCard(const QList<Card> &cards)
{
    Card range = cards.first();
    QStringList names;
    QStringList addresses;
    for (const Card &card : cards) {
        names.append(card.name.text);
        addresses.append(card.lines.first().text());
        range.foldedIds.append(card.boxId);
    }
    range.boxId.prepend("range:"_L1);
    range.name.text = nameRange(names);
    range.lines.first() = paragraph(bracketedRange(addresses));
    range.lines.append(
        paragraph(Text::tr("%n nodes", nullptr, int(cards.size())), ColourRole::Busy));
    return range;
}

QList<Card> foldEqualCards(const QList<Card> &cards, const QSet<QString> &unfoldedIds)
{
    QStringList familyKeys;
    QHash<QString, QSet<QString>> statesByFamily;
    for (const Card &card : cards) {
        familyKeys.append(familyKey(card));
        statesByFamily[familyKeys.last()].insert(stateKey(card.state));
    }
    QStringList keys;
    QHash<QString, QList<Card>> cardsByKey;
    for (qsizetype i = 0; i < cards.size(); ++i) {
        const Card &card = cards[i];
        const bool needsAttention =
            card.state.mark == StatusMark::Busy || card.state.mark >= StatusMark::Warning;
        const bool hasOwnCard = unfoldedIds.contains(card.boxId) ||
                                (needsAttention && statesByFamily[familyKeys[i]].size() > 1);
        const QString key = hasOwnCard ? card.boxId : familyKeys[i] + stateKey(card.state);
        if (!cardsByKey.contains(key))
            keys.append(key);
        cardsByKey[key].append(card);
    }
    QList<Card> folded;
    for (const QString &key : std::as_const(keys)) {
        const QList<Card> &equalCards = cardsByKey[key];
        folded.append(equalCards.size() == 1 ? equalCards.first() : rangeCard(equalCards));
    }
    return folded;
}

} // namespace

QMap<std::optional<Role>, QList<Card>> nodeCardsByRole(const ClusterPlan &plan,
                                                       const TopologyState &state,
                                                       const QList<Deviation> &deviations,
                                                       const QSet<QString> &unfoldedIds)
{
    const NodeCardFactory factory(plan, deviations);
    QMap<std::optional<Role>, QList<Card>> cardsByRole;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i)
        cardsByRole[mainRole(plan, plan.nodes[i])].append(factory.card(i, state));
    if (plan.nodes.size() > kMaxNodesWithoutFolding) {
        for (QList<Card> &cards : cardsByRole)
            cards = foldEqualCards(cards, unfoldedIds);
    }
    return cardsByRole;
}

QStringList sharedNodeValues(const ClusterPlan &plan)
{
    QStringList texts;
    for (const NodeProperty property : kPropertiesSaidOnce) {
        const std::optional<QString> usual = usualValue(comparableValues(plan, property));
        if (usual && !usual->isEmpty())
            texts.append(labelledValue(property, *usual));
    }
    return texts;
}

bool haveReceiversAllRoles(const ClusterPlan &plan)
{
    return std::ranges::all_of(plan.nodesWith(Role::Receiver), [](const NodePlan &node) {
        return rolesAsList(node.roles) == allRoles();
    });
}

const Deviation *findDeviation(const QList<Deviation> &deviations, qsizetype nodeIndex,
                               NodeProperty property)
{
    const auto found = std::ranges::find_if(deviations, [=](const Deviation &deviation) {
        return deviation.property == property && deviation.nodeIndexes.contains(nodeIndex);
    });
    return found == deviations.end() ? nullptr : &*found;
}

} // namespace das
