#pragma once

#include "topology/topologydiagram.h"
#include "topology/topologystate.h"

namespace das {

struct ProductProfile;

/// The way of the events on a slide of 16:9, from publishers to dashboard users. Of `state` it
/// shows only what the servers are. `profile` is nullptr where the product is not supported.
TopologyDiagram layoutSlide(const QString &title, const ClusterPlan &plan,
                            const ProductProfile *profile, const TopologyState &state);

} // namespace das
