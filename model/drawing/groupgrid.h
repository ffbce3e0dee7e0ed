#pragma once

#include "drawing/groups.h"

namespace das {

/// Arranges the cards (boxes for nodes or services) of one group of the cluster diagram in a grid,
/// and draws them. The group must outlive this object.
class GroupGrid {
public:
    /// Creates a grid of at most `maxColumns` columns, with the group's title above it.
    GroupGrid(const CardGroup &group, qsizetype maxColumns);
    /// Returns a grid whose title is to the left of the cards, in a column of width `titleWidth`.
    /// The grid has as many columns of cards as fit in the total `width`.
    static GroupGrid withSideTitle(const CardGroup &group, qreal titleWidth, qreal width);

    bool isEmpty() const { return m_cardGroup->cards.isEmpty(); }
    /// Returns the smallest size of the group, which is 0 by 0 if it has no cards.
    QSizeF size() const;
    /// Draws the group's title and cards in `rect`. Unless the title is beside the cards, the cards
    /// are stretched to fill the width.
    void draw(TopologyDiagram &diagram, const QRectF &rect) const;

private:
    QSizeF cardSpacing() const;
    QMarginsF margins() const;
    void drawTitle(TopologyDiagram &diagram, const QRectF &rect) const;

    const CardGroup *m_cardGroup;
    QSizeF m_cardSize;
    qsizetype m_columnCount;
    qreal m_sideTitleWidth = 0;
};

} // namespace das
