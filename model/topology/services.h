#pragma once

#include "profile/productprofile.h"
#include "topology/topologystate.h"

namespace das {

/// A server outside the cluster that the nodes use, as the drawing and the report show it.
struct TopologyService {
    QString boxId;
    QString where; ///< The path of the service in the plan, such as "eventStore".
    QString icon;
    QString title; ///< The name, and the version if a connection test has reported it.
    QString host;
    QString detail; ///< A short text for the card's badge, such as "11 databases". It may be empty.
    QString link;   ///< The protocol and the port, such as "JDBC 3306".
};

/// Returns the services of `plan` in the order databases, HBase, HDFS, Subversion. Every node uses
/// all of them, because it initialises each configured store when it starts (facts: event store,
/// stores), opens each datasource, and checks out the synchronizer's repository.
QList<TopologyService> topologyServices(const ClusterPlan &plan, const ProductProfile *profile,
                                        const TopologyState &state);

} // namespace das
