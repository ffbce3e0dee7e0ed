#pragma once

/// \file
/// Lays out the drawing of a cluster along the flow of its events. The window, `das-setup diagram`
/// and the report all use this layout.
///
///     Publishers      Analyzers
///         v              ^ v
///     Receivers  ->  Event store  ->  Dashboard
///                         v               v
///                     Indexers     Dashboard users
///     Used by all nodes: databases, Subversion

#include "topology/topologydiagram.h"
#include "topology/topologystate.h"

namespace das {

struct ProductProfile;

/// Returns the drawing of `plan` in `state`. The result depends on no font and no screen. `profile`
/// is nullptr if the product is not supported; the ports are then left out.
TopologyDiagram layoutTopology(const ClusterPlan &plan, const ProductProfile *profile,
                               const TopologyState &state);

} // namespace das
