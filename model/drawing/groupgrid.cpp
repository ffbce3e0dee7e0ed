#include "drawing/groupgrid.h"

#include "drawing/primitives.h"
#include "drawing/textmeasure.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

constexpr qreal kGroupPadding = 10;
constexpr qreal kGroupTitleHeight = 32;
constexpr qreal kFailoverNoteHeight = 22;
constexpr qreal kGroupTitleFontSize = 13;
constexpr TextStyle kGroupCaptionStyle{11, false, ColourRole::Secondary};

/// Draws arrows in both directions between the two node cards of a high-availability pair, and a
/// note that explains the failover. `firstCardRect` is the left card.
void addFailoverArrows(TopologyDiagram &diagram, const QString &groupId,
                       const QRectF &firstCardRect, qreal gap)
{
    const qreal y = firstCardRect.center().y();
    const qreal right = firstCardRect.right() + gap;
    addArrow(diagram, u"pair:forth"_s, {firstCardRect.right(), y - 7, right, y - 7});
    addArrow(diagram, u"pair:back"_s, {right, y + 7, firstCardRect.right(), y + 7});
    addText(diagram, groupId, Text::tr("If the active node fails, the standby node takes over."),
            {{firstCardRect.right() + gap / 2,
              firstCardRect.bottom() + (kFailoverNoteHeight + kGroupPadding) / 2},
             2 * firstCardRect.width() + gap,
             TextAnchor::Middle},
            kGroupCaptionStyle);
}

} // namespace

GroupGrid::GroupGrid(const CardGroup &group, qsizetype maxColumns)
    : m_cardGroup(&group),
      m_cardSize(cardSize(group.cards, group.style)),
      m_columnCount(group.isHighAvailabilityPair
                        ? 2
                        : std::max<qsizetype>(1, std::min(maxColumns, group.cards.size())))
{
    // Make the node cards of a high-availability pair wide enough for two badges.
    if (group.isHighAvailabilityPair)
        m_cardSize.setWidth(std::max<qreal>(m_cardSize.width(), 208));
}

GroupGrid GroupGrid::withSideTitle(const CardGroup &group, qreal titleWidth, qreal width)
{
    const GroupGrid singleColumnGrid(group, 1);
    const qreal gap = singleColumnGrid.cardSpacing().width();
    const qreal availableWidth = width - titleWidth - 2 * kGroupPadding + gap;
    GroupGrid grid(group, static_cast<qsizetype>(availableWidth /
                                                 (singleColumnGrid.m_cardSize.width() + gap)));
    grid.m_sideTitleWidth = titleWidth;
    return grid;
}

QSizeF GroupGrid::size() const
{
    if (isEmpty())
        return {0, 0};
    const qsizetype rows = (m_cardGroup->cards.size() + m_columnCount - 1) / m_columnCount;
    const QSizeF step = m_cardSize + cardSpacing();
    const QSizeF cards =
        QSizeF(step.width() * qreal(m_columnCount), step.height() * qreal(rows)) - cardSpacing();
    const qreal titleWidth = textWidth(m_cardGroup->title, kGroupTitleFontSize, true) +
                             textWidth(m_cardGroup->caption, kGroupCaptionStyle.pixelSize) +
                             kGroupPadding;
    return cards.expandedTo({m_sideTitleWidth > 0 ? 0 : titleWidth, 0}).grownBy(margins());
}

void GroupGrid::draw(TopologyDiagram &diagram, const QRectF &rect) const
{
    if (isEmpty())
        return;
    diagram.boxes.append({m_cardGroup->boxId, BoxKind::Group, rect, 10, m_cardGroup->fill});
    drawTitle(diagram, rect);
    const QRectF cardArea = rect.marginsRemoved(margins());
    QRectF firstCardRect(cardArea.topLeft(), m_cardSize);
    if (m_sideTitleWidth == 0)
        firstCardRect.setWidth((cardArea.width() + cardSpacing().width()) / qreal(m_columnCount) -
                               cardSpacing().width());
    const QSizeF step = firstCardRect.size() + cardSpacing();
    for (qsizetype i = 0; i < m_cardGroup->cards.size(); ++i) {
        const qsizetype row = i / m_columnCount;
        addCard(diagram, m_cardGroup->cards[i], m_cardGroup->style,
                firstCardRect.translated(step.width() * qreal(i % m_columnCount),
                                         step.height() * qreal(row)));
    }
    if (m_cardGroup->isHighAvailabilityPair)
        addFailoverArrows(diagram, m_cardGroup->boxId, firstCardRect, cardSpacing().width());
}

QSizeF GroupGrid::cardSpacing() const
{
    if (m_cardGroup->style == CardStyle::Compact)
        return {5, 5};
    return {m_cardGroup->isHighAvailabilityPair ? 44.0 : 8.0, 14};
}

QMarginsF GroupGrid::margins() const
{
    if (m_sideTitleWidth > 0)
        return {m_sideTitleWidth + kGroupPadding, kGroupPadding + 5, kGroupPadding, kGroupPadding};
    // A high-availability pair needs larger margins. The top margin keeps the group's caption away
    // from the cards' badges. The bottom margin holds the failover note.
    return {kGroupPadding, kGroupTitleHeight + (m_cardGroup->isHighAvailabilityPair ? 6 : 0),
            kGroupPadding,
            kGroupPadding + (m_cardGroup->isHighAvailabilityPair ? kFailoverNoteHeight : 0)};
}

void GroupGrid::drawTitle(TopologyDiagram &diagram, const QRectF &rect) const
{
    const bool hasSideTitle = m_sideTitleWidth > 0;
    const qreal y = hasSideTitle ? rect.center().y() : rect.top() + kGroupTitleHeight / 2;
    const qreal width = (hasSideTitle ? m_sideTitleWidth : rect.width()) - 2 * kGroupPadding;
    addText(diagram, m_cardGroup->boxId, m_cardGroup->title,
            {{rect.left() + kGroupPadding + 2, y}, width},
            {kGroupTitleFontSize, true, m_cardGroup->titleColour});
    addText(diagram, m_cardGroup->boxId, m_cardGroup->caption,
            {{rect.right() - kGroupPadding - 2, y}, width, TextAnchor::Right}, kGroupCaptionStyle);
}

} // namespace das
