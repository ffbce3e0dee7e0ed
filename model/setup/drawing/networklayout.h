#pragma once

/// \file
/// Lays out the drawing of a cluster's network: the hosts of the nodes in a frame, the clients and
/// the services beside it, and an arrow for their connections.

#include "setup/drawing/topologylayout.h"

namespace das {

/// Does for the network what layoutTopology() does for the flow of events. The drawing is empty if
/// `profile` is nullptr.
TopologyDiagram layoutNetwork(const ClusterPlan &plan, const ProductProfile *profile,
                              const TopologyState &state, const LayoutOptions &options = {});

/// Either layoutTopology() or layoutNetwork().
using DiagramLayout = decltype(&layoutNetwork);

} // namespace das
