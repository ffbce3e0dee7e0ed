#pragma once

#include "drawing/topologystate.h"
#include "profile/productprofile.h"

namespace das {

/// A server outside the cluster that the nodes use, as the drawing and the report show it.
struct TopologyService {
    QString boxId;
    QString where; ///< The path of the service in the plan, such as "eventStore".
    QString icon;
    QString title; ///< The server's product name, and its version if that is known.
    QString host;
    QString detail; ///< A short text for the card's badge, such as "11 databases". It may be empty.
    QString link;   ///< The protocol and the port, such as "JDBC 3306".
};

/// Returns the external servers that the cluster uses, in the order databases, HBase, HDFS,
/// Subversion. Every node connects to all of them when it starts, whatever its roles
/// (facts: event store, stores).
QList<TopologyService> topologyServices(const ClusterPlan &plan, const ProductProfile *profile,
                                        const TopologyState &state);

} // namespace das
