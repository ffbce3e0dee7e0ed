#pragma once

#include "topology/lanes.h"

namespace das {

/// The title in lines that fit in the head of the lane.
QStringList brokenTitle(const TopologyLane &lane);

/// Whether the last row would hold a single card.
bool hasOrphan(const TopologyLane &lane, qsizetype columns);

qreal laneHeight(const TopologyLane &lane, qsizetype columns);

/// The width of a lane with so many columns.
qreal laneWidth(Density density, qsizetype columns);

void addLane(TopologyDiagram &diagram, const TopologyLane &lane, qsizetype columns);

} // namespace das
