#include "drawing/cards.h"

#include "drawing/primitives.h"
#include "drawing/textmeasure.h"
#include "support/text.h"

#include <algorithm>
#include <cmath>

namespace das {

namespace {

struct CardMetrics {
    qreal iconSize;
    qreal textIndent;
    qreal minimumWidth;
    qreal maximumWidth;
    qreal height;
    TextStyle name;
};
constexpr CardMetrics kFullCardMetrics{18, 35, 172, 290, 62, {13, true}};
constexpr CardMetrics kCompactCardMetrics{15, 26, 84, 190, 27, {12}};
constexpr qreal kCardRightMargin = 7;
constexpr qreal kCardLineHeight = 16;
constexpr TextStyle kCardDetailStyle{12, false, ColourRole::Secondary};

const CardMetrics &cardMetrics(CardStyle style)
{
    return style == CardStyle::Full ? kFullCardMetrics : kCompactCardMetrics;
}

QString cardStatusText(const DiagramElementState &state)
{
    if (!state.status.isEmpty())
        return state.status;
    switch (state.mark) {
    case StatusMark::None:
    case StatusMark::Busy:
        break;
    case StatusMark::Unknown:
        return Text::tr("Not tested");
    case StatusMark::Passed:
        return Text::tr("Test passed");
    case StatusMark::Warning:
        return Text::tr("Warning");
    case StatusMark::Error:
        return state.reachable ? Text::tr("Error") : Text::tr("No response");
    }
    return {};
}

DiagramBox cardBox(const Card &card, const QRectF &rect)
{
    DiagramBox box{.id = card.boxId,
                   .rect = rect,
                   .radius = 6,
                   .edge = ColourRole::Edge,
                   .where = card.where,
                   .label = cardLabel(card)};
    for (const QString &detail : {card.address, card.roles, card.state.issue}) {
        if (!detail.isEmpty())
            box.details.append(toDrawableText(detail));
    }
    if (card.state.mark >= StatusMark::Warning) {
        box.fill =
            card.state.mark == StatusMark::Error ? ColourRole::ErrorTint : ColourRole::WarningTint;
        box.edge = statusMarkColour(card.state.mark);
        box.edgeWidth = 1.5;
    }
    return box;
}

/// Draws the card's badges (short labels such as "Active") along its top edge, from right to left.
/// Badges for which there is no room are omitted.
void addBadges(TopologyDiagram &diagram, const Card &card, const QRectF &cardRect)
{
    constexpr qreal kBadgeHeight = 16;
    constexpr qreal kBadgePadding = 5;
    constexpr qreal kBadgeFontSize = 11;
    qreal badgeRightX = cardRect.right() - kCardRightMargin;
    for (const Badge &badge : card.state.badges) {
        const qreal availableWidth = badgeRightX - cardRect.left() - 3 * kBadgePadding;
        const qreal width =
            std::min(textWidth(toDrawableText(badge.text), kBadgeFontSize), availableWidth);
        if (availableWidth < 3 * kBadgeFontSize)
            return;
        const QRectF rect(badgeRightX - width - 2 * kBadgePadding,
                          cardRect.top() - kBadgeHeight / 2 - 3, width + 2 * kBadgePadding,
                          kBadgeHeight);
        const QString id = u"badge:%1"_s.arg(diagram.boxes.size());
        diagram.boxes.append({id, BoxKind::Badge, rect, kBadgeHeight / 2,
                              badge.isEmphasised ? ColourRole::Secondary : ColourRole::Canvas,
                              badge.isEmphasised ? ColourRole::Secondary : ColourRole::Edge});
        addText(diagram, id, badge.text, {rect.center(), width, TextAnchor::Middle},
                {kBadgeFontSize, false,
                 badge.isEmphasised ? ColourRole::Canvas : ColourRole::Secondary});
        badgeRightX = rect.left() - 4;
    }
}

struct CardTextLine {
    QString text;
    TextStyle style;
};

QList<CardTextLine> cardTextLines(const Card &card, CardStyle style)
{
    QList<CardTextLine> lines{{card.name, cardMetrics(style).name}};
    if (style == CardStyle::Compact)
        return lines;
    lines.append({card.address, kCardDetailStyle});
    if (card.showsRoles)
        lines.append({card.roles, kCardDetailStyle});
    if (const QString status = cardStatusText(card.state); !status.isEmpty())
        lines.append(
            {status, {kCardDetailStyle.pixelSize, false, statusMarkColour(card.state.mark)}});
    return lines;
}

} // namespace

QSizeF cardSize(const QList<Card> &cards, CardStyle style)
{
    const CardMetrics &metrics = cardMetrics(style);
    qreal maxTextWidth = 0;
    bool anyCardShowsRoles = false;
    for (Card card : cards) {
        card.state = {};
        anyCardShowsRoles = anyCardShowsRoles || (card.showsRoles && style == CardStyle::Full);
        for (const CardTextLine &line : cardTextLines(card, style))
            maxTextWidth = std::max(maxTextWidth, textWidth(toDrawableText(line.text),
                                                            line.style.pixelSize, line.style.bold));
    }
    return {std::clamp(std::ceil(metrics.textIndent + maxTextWidth + kCardRightMargin + 1),
                       metrics.minimumWidth, metrics.maximumWidth),
            metrics.height + (anyCardShowsRoles ? kCardLineHeight : 0)};
}

void addCard(TopologyDiagram &diagram, const Card &card, CardStyle style, const QRectF &rect)
{
    const CardMetrics &metrics = cardMetrics(style);
    diagram.boxes.append(cardBox(card, rect));
    const StatusMark mark = card.state.mark;
    addIcon(diagram, card.boxId, mark == StatusMark::None ? card.icon : statusMarkIconName(mark),
            {rect.left() + metrics.textIndent / 2 + 1, rect.center().y()}, metrics.iconSize,
            statusMarkColour(mark));

    const QList<CardTextLine> lines = cardTextLines(card, style);
    TextPlacement place{{rect.left() + metrics.textIndent,
                         rect.center().y() - kCardLineHeight * qreal(lines.size() - 1) / 2},
                        rect.width() - metrics.textIndent - kCardRightMargin};
    for (const CardTextLine &line : lines) {
        addText(diagram, card.boxId, line.text, place, line.style);
        place.anchorPoint.ry() += kCardLineHeight;
    }
    if (style == CardStyle::Full)
        addBadges(diagram, card, rect);
}

QString cardLabel(const Card &card)
{
    QStringList parts{card.name, cardStatusText(card.state)};
    for (const Badge &badge : card.state.badges)
        parts.append(badge.text);
    parts.removeAll(QString());
    return toDrawableText(parts.join(", "_L1));
}

} // namespace das
