#pragma once

#include "base/profile/ports.h"

namespace das {

/// Returns a summary of a node's ports, such as "Cluster 4000. HTTPS 9443, HTTP 9763. Thrift 7611,
/// 7711." Unused ports are omitted. If no port remains, the summary shows only the node's Hazelcast
/// port.
QString portSummary(const QList<EffectivePort> &ports, const NodePlan &node);

} // namespace das
