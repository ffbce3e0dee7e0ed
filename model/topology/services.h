#pragma once

#include "profile/productprofile.h"
#include "topology/topologystate.h"

#include <QRectF>

namespace das {

/// A member of the ZooKeeper quorum as a chip of the HBase box.
struct ServiceChip {
    QString label; ///< without what all members have in common
    Mark mark = Mark::Untested;
};

/// A service outside the cluster, as the drawing and the table show it.
struct TopologyService {
    QString boxId;
    QString where; ///< key of the plan file
    QString icon;
    QString title;  ///< name and, where known, version
    QString host;   ///< "192.0.2.53"
    QString detail; ///< "11 databases"; not used beside chips
    QString link;   ///< protocol and port: "JDBC 3306"
    QList<ServiceChip> chips;
    ElementState state;
    QRectF rect; ///< where the layout puts it
};

/// The services of the plan in the order databases, HBase, HDFS, Subversion. Every node uses all of
/// them: each listed store is initialised at its start (facts: event store, stores), the pools of
/// the databases are in its configuration, and each checks out the deployment synchronizer's
/// repository.
QList<TopologyService> topologyServices(const ClusterPlan &plan, const ProductProfile *profile,
                                        const TopologyState &state);

} // namespace das
