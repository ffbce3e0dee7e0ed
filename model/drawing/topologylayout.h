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

#include "drawing/topologydiagram.h"
#include "drawing/topologystate.h"

namespace das {

struct ProductProfile;

/// Lays out the cluster diagram for `plan`, with the statuses in `state`. The layout is independent
/// of fonts and screens. If `profile` is nullptr (an unsupported product), the diagram shows no
/// ports.
TopologyDiagram layoutTopology(const ClusterPlan &plan, const ProductProfile *profile,
                               const TopologyState &state);

} // namespace das
