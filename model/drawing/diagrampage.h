#pragma once

#include "drawing/topologydiagram.h"
#include "drawing/topologystate.h"
#include "profile/productprofile.h"

#include <QSizeF>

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

/// The size of A4 in landscape orientation, at 96 dots per inch.
inline constexpr QSizeF kDiagramPageSize{1123, 794};

/// The positions of the title and the drawing on an exported page.
struct DiagramPage {
    QList<DiagramText> title; ///< The lines of the heading, positioned in page coordinates.
    QPointF origin;           ///< The position of the drawing's point (0, 0) on the page.
    qreal scale = 1;
};

/// Centres the drawing below the title on a page of kDiagramPageSize.
DiagramPage diagramPage(const TopologyDiagram &diagram, const DiagramHeading &title);

} // namespace das
