#pragma once

#include "setup/drawing/deviations.h"
#include "setup/drawing/primitives.h"

namespace das {

/// A titled line of text below the groups of the drawing.
struct LegendRow {
    QString title;
    Paragraph text;
};

/// Returns the rows with the values that no card has: the databases' names, the hosts' addresses,
/// and the values that most nodes share. A row without values is left out.
QList<LegendRow> legendRows(const ClusterPlan &plan, const PlanComparison &comparison);

/// Returns the row with the `lines` of a change that belong to no card, if there are any.
QList<LegendRow> legendOfChange(const QStringList &lines);

} // namespace das
