#include "topology/cards.h"

#include "support/text.h"
#include "topology/primitives.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

constexpr int kMaxFullCards = 16;
constexpr int kMaxCompactCards = 60;
constexpr qreal kCardTextX = 14;
constexpr qreal kTextRight = 8;
constexpr qreal kCardBadge = 15;
constexpr qreal kArrow = 14;
constexpr qreal kTileBadge = 13;
constexpr qreal kTileArrow = 9;
constexpr int kTileDigits = 4;

/// In the order of the bands of a stripe.
constexpr std::array kRoleLooks{
    RoleLook{Role::Receiver, QT_TRANSLATE_NOOP("das", "Receiver"),
             QT_TRANSLATE_NOOP("das", "Receivers"), ColourRole::ReceiverStripe,
             ColourRole::ReceiverTile, ColourRole::ReceiverLane},
    RoleLook{Role::Indexer, QT_TRANSLATE_NOOP("das", "Indexer"),
             QT_TRANSLATE_NOOP("das", "Indexers"), ColourRole::IndexerStripe,
             ColourRole::IndexerTile, ColourRole::IndexerLane},
    RoleLook{Role::Analyzer, QT_TRANSLATE_NOOP("das", "Analyzer"),
             QT_TRANSLATE_NOOP("das", "Analyzers"), ColourRole::AnalyzerStripe,
             ColourRole::AnalyzerTile, ColourRole::AnalyzerLane},
    RoleLook{Role::Dashboard, QT_TRANSLATE_NOOP("das", "Dashboard"),
             QT_TRANSLATE_NOOP("das", "Dashboards"), ColourRole::DashboardStripe,
             ColourRole::DashboardTile, ColourRole::DashboardLane},
};

QString shownId(const NodePlan &node)
{
    return node.id.isEmpty() ? Text::tr("(no id)") : node.id;
}

QString shownIp(const NodePlan &node)
{
    return node.ip.isEmpty() ? Text::tr("no address") : node.ip;
}

/// "HTTPS 9444, offset 1"
QString portLine(const NodeCard &card)
{
    QStringList parts;
    if (const int https = card.port("https"_L1); https > 0)
        parts.append(u"HTTPS %1"_s.arg(https));
    if (card.node.portOffset != 0)
        parts.append(Text::tr("offset %1").arg(card.node.portOffset));
    return parts.join(", "_L1);
}

/// What tells the tile from its neighbours: the number that the id ends with, else the id.
QString tileText(const NodePlan &node)
{
    qsizetype digits = 0;
    while (digits < node.id.size() && node.id[node.id.size() - 1 - digits].isDigit())
        ++digits;
    if (digits == 0)
        return shownId(node);
    return digits > kTileDigits ? u'…' + node.id.right(kTileDigits - 1) : node.id.right(digits);
}

QString toolTip(const NodeCard &card)
{
    QStringList lines{shownId(card.node), clusterAddress(card.node), portLine(card)};
    if (card.commits)
        lines.append(Text::tr("commits to Subversion"));
    lines.append(card.state.issue);
    lines.removeAll(QString());
    return lines.join(u'\n');
}

bool hasBadge(const NodeCard &card)
{
    return card.state.mark != Mark::None;
}

/// Id, badge and arrow, all in one row. The id takes what the others leave.
void addHeadRow(TopologyDiagram &diagram, const NodeCard &card, const QRectF &rect, qreal y,
                const TextStyle &style)
{
    qreal right = rect.right() - kTextRight;
    if (hasBadge(card)) {
        addMark(diagram, card.boxId, card.state.mark,
                {right - kCardBadge, y - kCardBadge / 2, kCardBadge, kCardBadge});
        right -= kCardBadge + 4;
    }
    if (card.commits) {
        addIcon(diagram, card.boxId, u"commit"_s, {right - kArrow, y - kArrow / 2, kArrow, kArrow});
        right -= kArrow + 4;
    }
    const qreal x = rect.left() + kCardTextX;
    addText(diagram, card.boxId, shownId(card.node), {{x, y}, right - x}, style);
}

void addFull(TopologyDiagram &diagram, const NodeCard &card, const QRectF &rect)
{
    const qreal x = rect.left() + kCardTextX;
    const qreal width = rect.width() - kCardTextX - kTextRight;
    const qreal top = rect.top() + (card.hasPortsOfAll ? 7 : 0);
    addHeadRow(diagram, card, rect, top + 15, {13, true, ColourRole::Text});
    addText(diagram, card.boxId, clusterAddress(card.node), {{x, top + 33}, width},
            {12, false, ColourRole::Text});
    if (!card.hasPortsOfAll)
        addText(diagram, card.boxId, portLine(card), {{x, top + 49.5}, width},
                {11, false, ColourRole::Secondary});
}

void addCompact(TopologyDiagram &diagram, const NodeCard &card, const QRectF &rect)
{
    const qreal x = rect.left() + kCardTextX;
    addHeadRow(diagram, card, rect, rect.top() + 12, {12, true, ColourRole::Text});
    addText(diagram, card.boxId, shownIp(card.node),
            {{x, rect.top() + 27}, rect.width() - kCardTextX - kTextRight},
            {11, false, ColourRole::Secondary});
}

void addTile(TopologyDiagram &diagram, const NodeCard &card, const QRectF &rect)
{
    qreal right = rect.right();
    if (card.commits) {
        right -= kTileArrow;
        addIcon(diagram, card.boxId, u"commit"_s,
                {right - 1, rect.top() + 3, kTileArrow, kTileArrow});
    }
    addText(diagram, card.boxId, tileText(card.node),
            {{(rect.left() + right) / 2, rect.center().y()},
             right - rect.left() - 1,
             TextAnchor::Middle},
            {11, hasBadge(card), ColourRole::Text});
    addMark(diagram, card.boxId, card.state.mark,
            {rect.right() - kTileBadge / 2 - 1, rect.top() - kTileBadge / 2 + 1, kTileBadge,
             kTileBadge});
}

} // namespace

Density densityFor(qsizetype nodes)
{
    if (nodes <= kMaxFullCards)
        return Density::Full;
    return nodes <= kMaxCompactCards ? Density::Compact : Density::Tile;
}

CardSize cardSize(Density density)
{
    switch (density) {
    case Density::Full:
        return {{176, 62}, 8};
    case Density::Compact:
        return {{116, 38}, 6};
    case Density::Tile:
        break;
    }
    return {{31, 21}, 4};
}

void addCard(TopologyDiagram &diagram, const NodeCard &card, Density density, QPointF at)
{
    DiagramBox box{.id = card.boxId,
                   .kind = BoxKind::Node,
                   .where = card.where,
                   .rect = QRectF(at, cardSize(density).size),
                   .radius = density == Density::Tile ? 3.0 : 4.0,
                   .toolTip = toolTip(card)};
    if (density == Density::Tile) {
        colourBox(box, card.state.mark, lookOf(card.node.roles).tile);
        box.edgeWidth = box.fill == ColourRole::Canvas ? 1 : 1.6;
    } else {
        colourBox(box, card.state.mark, ColourRole::Edge);
        for (const RoleLook &look : kRoleLooks) {
            if (card.node.roles.testFlag(look.role))
                box.stripe.append(look.stripe);
        }
    }
    diagram.boxes.append(box);
    switch (density) {
    case Density::Full:
        return addFull(diagram, card, box.rect);
    case Density::Compact:
        return addCompact(diagram, card, box.rect);
    case Density::Tile:
        return addTile(diagram, card, box.rect);
    }
}

int NodeCard::port(QLatin1StringView id) const
{
    const auto found = std::ranges::find(ports, id, &EffectivePort::id);
    return found == ports.end() ? 0 : found->number;
}

RoleLook lookOf(Roles roles)
{
    for (const RoleLook &look : kRoleLooks) {
        if (roles == look.role)
            return look;
    }
    return {Role::Receiver, "", "", ColourRole::None, ColourRole::MixedTile, ColourRole::MixedLane};
}

QString clusterAddress(const NodePlan &node)
{
    const QString ip = node.ip.contains(u':') ? u'[' + node.ip + u']' : shownIp(node);
    return ip + u':' + QString::number(node.port);
}

} // namespace das
