#pragma once

#include "topology/groups.h"

namespace das {

/// Arranges the cards of one group in rows, and draws the group. The group must outlive the grid.
class GroupGrid {
public:
    /// Places the title above the cards, which have at most `maxColumns` columns.
    GroupGrid(const CardGroup &group, qsizetype maxColumns);
    /// Returns a grid with the title to the left of the cards, which begin at `titleWidth`. It has
    /// as many columns as fit in `width`.
    static GroupGrid withSideTitle(const CardGroup &group, qreal titleWidth, qreal width);

    bool isEmpty() const { return m_group->cards.isEmpty(); }
    /// Returns the smallest size of the group, which is 0 by 0 if it has no cards.
    QSizeF size() const;
    /// Draws the group in `rect`. If the title is above the cards, they grow to fill the width.
    void draw(TopologyDiagram &diagram, const QRectF &rect) const;

private:
    QSizeF gap() const;
    QMarginsF margins() const;
    void drawTitle(TopologyDiagram &diagram, const QRectF &rect) const;

    const CardGroup *m_group;
    QSizeF m_cardSize;
    qsizetype m_columns;
    qreal m_sideTitleWidth = 0;
};

} // namespace das
