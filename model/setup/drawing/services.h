#pragma once

#include "base/profile/productprofile.h"
#include "setup/drawing/topologystate.h"

namespace das {

/// A server outside the cluster that the nodes use, as the drawing and the runbook show it.
struct TopologyService {
    QString boxId;
    QString where; ///< The path of the service in the plan, such as "eventStore".
    QString title; ///< The server's product name, and its version if that is known.
    /// The address of each server with its port, such as "das@192.0.2.53:3306", or a URL.
    QStringList addresses;
    QString detail; ///< A remark such as "11 databases". It may be empty.
};

/// Returns the external servers that the cluster uses, in the order databases, ZooKeeper, HBase,
/// HDFS, Subversion. Every node connects to all of them when it starts, whatever its roles
/// (facts: event store, stores).
QList<TopologyService> topologyServices(const ClusterPlan &plan, const ProductProfile *profile,
                                        const TopologyState &state);

} // namespace das
