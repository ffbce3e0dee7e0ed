#include "topology/groupgrid.h"

#include "support/text.h"
#include "topology/primitives.h"
#include "topology/textmeasure.h"

#include <algorithm>

namespace das {

namespace {

constexpr qreal kGroupPadding = 10;
constexpr qreal kGroupTitleHeight = 32;
constexpr qreal kFailoverNoteHeight = 22;
constexpr qreal kGroupTitleSize = 13;
constexpr TextStyle kGroupCaptionStyle{11, false, ColourRole::Secondary};

/// Draws arrows in both directions between the two node cards of a high-availability pair, and a
/// note that explains the failover. `firstCard` is the left card.
void addFailoverArrows(TopologyDiagram &diagram, const QString &groupId, const QRectF &firstCard,
                       qreal gap)
{
    const qreal y = firstCard.center().y();
    const qreal right = firstCard.right() + gap;
    addArrow(diagram, u"pair:forth"_s, {firstCard.right(), y - 7, right, y - 7});
    addArrow(diagram, u"pair:back"_s, {right, y + 7, firstCard.right(), y + 7});
    addText(diagram, groupId, Text::tr("If the active node fails, the standby node takes over."),
            {{firstCard.right() + gap / 2,
              firstCard.bottom() + (kFailoverNoteHeight + kGroupPadding) / 2},
             2 * firstCard.width() + gap,
             TextAnchor::Middle},
            kGroupCaptionStyle);
}

} // namespace

GroupGrid::GroupGrid(const CardGroup &group, qsizetype maxColumns)
    : m_group(&group),
      m_cardSize(cardSize(group.cards, group.style)),
      m_columns(group.isHighAvailabilityPair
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
    const qreal gap = singleColumnGrid.gap().width();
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
    const qsizetype rows = (m_group->cards.size() + m_columns - 1) / m_columns;
    const QSizeF step = m_cardSize + gap();
    const QSizeF cards =
        QSizeF(step.width() * qreal(m_columns), step.height() * qreal(rows)) - gap();
    const qreal titleWidth = textWidth(m_group->title, kGroupTitleSize, true) +
                             textWidth(m_group->caption, kGroupCaptionStyle.pixelSize) +
                             kGroupPadding;
    return cards.expandedTo({m_sideTitleWidth > 0 ? 0 : titleWidth, 0}).grownBy(margins());
}

void GroupGrid::draw(TopologyDiagram &diagram, const QRectF &rect) const
{
    if (isEmpty())
        return;
    diagram.boxes.append({m_group->boxId, BoxKind::Group, rect, 10, m_group->fill});
    drawTitle(diagram, rect);
    const QRectF area = rect.marginsRemoved(margins());
    QRectF firstCard(area.topLeft(), m_cardSize);
    if (m_sideTitleWidth == 0)
        firstCard.setWidth((area.width() + gap().width()) / qreal(m_columns) - gap().width());
    const QSizeF step = firstCard.size() + gap();
    for (qsizetype i = 0; i < m_group->cards.size(); ++i) {
        const qsizetype row = i / m_columns;
        addCard(
            diagram, m_group->cards[i], m_group->style,
            firstCard.translated(step.width() * qreal(i % m_columns), step.height() * qreal(row)));
    }
    if (m_group->isHighAvailabilityPair)
        addFailoverArrows(diagram, m_group->boxId, firstCard, gap().width());
}

QSizeF GroupGrid::gap() const
{
    if (m_group->style == CardStyle::Compact)
        return {5, 5};
    return {m_group->isHighAvailabilityPair ? 44.0 : 8.0, 14};
}

QMarginsF GroupGrid::margins() const
{
    if (m_sideTitleWidth > 0)
        return {m_sideTitleWidth + kGroupPadding, kGroupPadding + 5, kGroupPadding, kGroupPadding};
    // A high-availability pair needs more room: above, so that its caption does not touch the
    // cards' badges, and below, for the failover note.
    return {kGroupPadding, kGroupTitleHeight + (m_group->isHighAvailabilityPair ? 6 : 0),
            kGroupPadding,
            kGroupPadding + (m_group->isHighAvailabilityPair ? kFailoverNoteHeight : 0)};
}

void GroupGrid::drawTitle(TopologyDiagram &diagram, const QRectF &rect) const
{
    const bool hasSideTitle = m_sideTitleWidth > 0;
    const qreal y = hasSideTitle ? rect.center().y() : rect.top() + kGroupTitleHeight / 2;
    const qreal width = (hasSideTitle ? m_sideTitleWidth : rect.width()) - 2 * kGroupPadding;
    addText(diagram, m_group->boxId, m_group->title, {{rect.left() + kGroupPadding + 2, y}, width},
            {kGroupTitleSize, true, m_group->titleColour});
    addText(diagram, m_group->boxId, m_group->caption,
            {{rect.right() - kGroupPadding - 2, y}, width, TextAnchor::Right}, kGroupCaptionStyle);
}

} // namespace das
