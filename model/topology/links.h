#pragma once

#include "topology/lanes.h"
#include "topology/services.h"

namespace das {

/// The width between frame and services: one bus has room in it, each further one widens it.
qreal linkGap(const QList<TopologyService> &services, const QList<TopologyLane> &lanes);

/// Draws one straight line from the frame to each service, and a bus beside the frame to a service
/// that only some of the lanes use. Never a line per node.
void addLinks(TopologyDiagram &diagram, const QRectF &frame, const QList<TopologyLane> &lanes,
              const QList<TopologyService> &services);

} // namespace das
