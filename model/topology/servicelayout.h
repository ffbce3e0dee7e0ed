#pragma once

#include "topology/services.h"
#include "topology/topologydiagram.h"

#include <QSizeF>

namespace das {

inline constexpr QSizeF kServiceSize{208, 86};
inline constexpr qreal kServiceDistance = 122; ///< from the frame

/// The least height that so many services need.
qreal leastServicesHeight(qsizetype services);

/// Puts them in a column at `x`, spread over `height` and centred in it, and draws them there,
/// each with one line from the frame: all nodes use all of them.
void addServices(TopologyDiagram &diagram, QList<TopologyService> &services, qreal x, qreal height);

} // namespace das
