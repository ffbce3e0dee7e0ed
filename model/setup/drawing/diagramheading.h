#pragma once

#include "base/profile/productprofile.h"
#include "setup/drawing/textmeasure.h"
#include "setup/drawing/topologydiagram.h"
#include "setup/drawing/topologystate.h"

namespace das {

/// The heading above the cluster diagram in an exported file.
struct DiagramHeading {
    QString name;    ///< The name of the plan.
    QString summary; ///< The product, the deployment pattern, and the node and issue counts.
    /// The program name and the date of the export. It is empty in exports that must be
    /// reproducible.
    QString origin = {};
};

/// Returns the heading for an exported drawing of `plan`. The program name and date
/// (DiagramHeading::origin) are left empty.
DiagramHeading diagramHeading(const QString &planName, const ClusterPlan &plan,
                              const ProductProfile *profile, const TopologyState &state);

/// Returns `diagram` below `heading` and above its notes, as the page of an exported file. The page
/// begins at (0, 0), and is as large as the drawing needs.
TopologyDiagram withHeading(const TopologyDiagram &diagram, const DiagramHeading &heading,
                            const TextMeasure &measure = estimateTextWidth);

} // namespace das
