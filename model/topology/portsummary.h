#pragma once

#include "profile/ports.h"

namespace das {

/// Returns the ports of a node in short sentences, such as "Cluster 4000. HTTPS 9443, HTTP 9763.
/// Thrift 7611, 7711." Ports to which no peer connects are omitted. If `ports` has no other port,
/// the result contains only the node's cluster port.
QString portSummary(const QList<EffectivePort> &ports, const NodePlan &node);

} // namespace das
