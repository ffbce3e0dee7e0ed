#include "setup/drawing/nodecards.h"

#include "base/support/text.h"
#include "setup/drawing/markedtext.h"
#include "setup/drawing/numberedtext.h"

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxNodesWithoutFolding = 7;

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
    NodeCardFactory(const ClusterPlan &plan, const PlanComparison &comparison)
        : m_plan(plan),
          m_comparison(comparison),
          m_boxIds(nodeBoxIds(plan)),
          m_haveReceiversAllRoles(haveReceiversAllRoles(plan))
    {
    }

    Card card(qsizetype index, const TopologyState &state) const
    {
        const NodePlan &node = m_plan.nodes[index];
        const QString where = u"nodes/%1"_s.arg(index);
        const QString address = node.ip.trimmed();
        Card result{
            .boxId = m_boxIds[index],
            .where = where,
            .name = {node.id.isEmpty() ? Text::tr("(no name)") : node.id, ColourRole::Text, true},
            .lines = {{addressRuns(address.isEmpty() ? Text::tr("No address") : address,
                                   m_comparison.find(where + "/ip"_L1))}},
            .state = state.element(m_boxIds[index]),
            .isNode = true};
        addRoles(result, node);
        for (const ComparedSetting &setting : m_comparison.nodeSettings) {
            if (const ComparedValue &value = setting.values[index];
                value.isDrawn && (!state.showsChange || value.expectation))
                result.lines.append({titledValueRuns(setting, value)});
        }
        if (m_plan.deploymentSync.kind == DeploymentSyncKind::Svn && !node.id.isEmpty() &&
            !state.showsChange && m_plan.deploymentSync.autoCommitNodeId == node.id)
            result.lines.append(paragraph(Text::tr("Commits to SVN"), ColourRole::Secondary));
        for (const Deviation &deviation : m_comparison.deviations) {
            if (!deviation.where.startsWith(where + u'/'))
                continue;
            result.remarks += {deviation.summary, deviation.explanation};
            if (deviation.subject == Deviation::Subject::NodeName)
                result.name = markedRun(result.name.text, deviation.where);
        }
        return result;
    }

private:
    /// Adds the roles that the title of the card's group does not name.
    void addRoles(Card &card, const NodePlan &node) const
    {
        const QList<Role> roles = rolesAsList(node.roles);
        QString text = describeRoles(node.roles);
        const Deviation *deviation = m_comparison.find(card.where + "/roles"_L1);
        if (deviation == nullptr &&
            (roles.size() < 2 || (roles == allRoles() && m_haveReceiversAllRoles)))
            return card.remarks.append(text);
        if (roles.size() == 2) {
            const bool isFirstMain = roles.first() == mainRole(m_plan, node);
            card.remarks.append(roleTexts(roles[isFirstMain ? 0 : 1]).name);
            text = roleTexts(roles[isFirstMain ? 1 : 0]).asAdditionalRole;
        }
        card.lines.append(deviation == nullptr ? paragraph(text, ColourRole::Secondary)
                                               : Paragraph{{markedRun(text, deviation->where)}});
    }

    const ClusterPlan &m_plan;
    const PlanComparison &m_comparison;
    QStringList m_boxIds;
    bool m_haveReceiversAllRoles;
};

bool isMarked(const Card &card)
{
    const auto isMarkedRun = [](const TextRun &run) { return !run.markedSetting.isEmpty(); };
    return isMarkedRun(card.name) || std::ranges::any_of(card.lines, [&](const Paragraph &line) {
               return std::ranges::any_of(line.runs, isMarkedRun);
           });
}

/// Returns a text for each card. It is equal for cards that differ only in their state, and in the
/// last numbers of their names, their addresses, and the values that no other card has.
QStringList familyKeysOf(const QList<Card> &cards)
{
    QHash<QString, int> lineCounts;
    for (const Card &card : cards) {
        for (const Paragraph &line : card.lines.sliced(1))
            ++lineCounts[line.text()];
    }
    QStringList keys;
    for (const Card &card : cards) {
        const NumberedText name = splitAtLastNumber(card.name.text);
        QStringList parts{name.prefix, name.suffix};
        for (const Paragraph &line : card.lines) {
            const QString text = line.text();
            const NumberedText numbered = splitAtLastNumber(text);
            parts += lineCounts.value(text) > 1 ? text : numbered.prefix + u'\t' + numbered.suffix;
        }
        keys.append(name.number.isEmpty() || isMarked(card) ? card.boxId
                                                            : (parts + card.remarks).join(u'\n'));
    }
    return keys;
}

/// Returns the box IDs of the nodes whose addresses lie outside the runs of consecutive addresses
/// in which most nodes of their network lie.
QSet<QString> nodesOutsideAddressRuns(const ClusterPlan &plan)
{
    const QStringList boxIds = nodeBoxIds(plan);
    QHash<QString, QMultiMap<int, QString>> idsByNetwork;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NumberedText address = splitAtLastNumber(plan.nodes[i].ip);
        idsByNetwork[address.prefix + address.suffix].insert(address.number.toInt(), boxIds[i]);
    }
    QSet<QString> outsiders;
    for (const QMultiMap<int, QString> &ids : std::as_const(idsByNetwork)) {
        QSet<QString> isolated;
        for (const auto &[number, id] : ids.asKeyValueRange()) {
            if (!ids.contains(number - 1) && !ids.contains(number + 1))
                isolated.insert(id);
        }
        if (4 * isolated.size() <= ids.size())
            outsiders += isolated;
    }
    return outsiders;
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
    for (const Card &card : cards) {
        names.append(card.name.text);
        range.foldedIds.append(card.boxId);
    }
    range.boxId.prepend("range:"_L1);
    range.name.text = nameRange(names);
    for (qsizetype i = 0; i < range.lines.size(); ++i) {
        QStringList texts;
        for (const Card &card : cards)
            texts.append(card.lines[i].text());
        if (texts.count(texts.first()) < texts.size())
            range.lines[i] = paragraph(bracketedRange(texts), range.lines[i].runs.first().colour);
    }
    return range;
}

QList<Card> foldEqualCards(const QList<Card> &cards, const QSet<QString> &unfoldedIds)
{
    const QStringList familyKeys = familyKeysOf(cards);
    QHash<QString, QSet<QString>> statesByFamily;
    for (qsizetype i = 0; i < cards.size(); ++i)
        statesByFamily[familyKeys[i]].insert(stateKey(cards[i].state));
    QStringList keys;
    QHash<QString, QList<Card>> cardsByKey;
    for (qsizetype i = 0; i < cards.size(); ++i) {
        const Card &card = cards[i];
        const bool needsAttention =
            card.state.mark == State::Running || card.state.mark >= State::Warning;
        const bool hasOwnCard = unfoldedIds.contains(card.boxId) ||
                                card.state.change != CardChange::None ||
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
                                                       const PlanComparison &comparison,
                                                       const QSet<QString> &unfoldedIds)
{
    const NodeCardFactory factory(plan, comparison);
    QMap<std::optional<Role>, QList<Card>> cardsByRole;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i)
        cardsByRole[mainRole(plan, plan.nodes[i])].append(factory.card(i, state));
    if (plan.nodes.size() > kMaxNodesWithoutFolding || state.showsChange) {
        const QSet<QString> ownCardIds = unfoldedIds + nodesOutsideAddressRuns(plan);
        for (QList<Card> &cards : cardsByRole)
            cards = foldEqualCards(cards, ownCardIds);
    }
    for (const NodePlan &node : state.removedNodes)
        cardsByRole[mainRole(plan, node)].append(
            {.boxId = u"removed:"_s + node.id,
             .where = u"nodes"_s,
             .name = {.text = node.id, .colour = ColourRole::Secondary, .bold = true},
             .lines = {paragraph(node.ip, ColourRole::Secondary)},
             .state = {.change = CardChange::Removed},
             .isNode = true});
    return cardsByRole;
}

QString describeRoles(Roles roles)
{
    QStringList names;
    for (const Role role : rolesAsList(roles))
        names.append(roleTexts(role).name);
    return rolesAsList(roles) == allRoles() ? Text::tr("All roles") : names.join(", "_L1);
}

bool haveReceiversAllRoles(const ClusterPlan &plan)
{
    return std::ranges::all_of(plan.nodesWith(Role::Receiver), [](const NodePlan &node) {
        return rolesAsList(node.roles) == allRoles();
    });
}

} // namespace das
