#pragma once

#include "setup/drawing/groups.h"

namespace das {

/// The distance between the edge of a group and its cards, and between two cards.
inline constexpr qreal kGroupPadding = 8;

/// Returns the width that `group` needs for `columnCount` columns of cards, or for fewer if it has
/// fewer cards. A group without cards has the width 0.
qreal groupWidth(const CardGroup &group, qsizetype columnCount, const TextMeasure &measure);

/// Returns the shapes of `group`, with the title above as many columns of cards as fit in `width`.
TopologyDiagram layOutGroup(const CardGroup &group, qreal width, const TextMeasure &measure);

/// Returns the shapes of `group` as a row of at least `width`, with the title in a column of
/// `titleWidth` to the left of the cards.
TopologyDiagram layOutGroupAsRow(const CardGroup &group, qreal titleWidth, qreal width,
                                 const TextMeasure &measure);

} // namespace das
