#pragma once

/// \file
/// Reads the ZooKeeper quorum of a plan (facts: event store, hbase).

#include "base/plan/clusterplan.h"

namespace das {

/// Returns the servers of the quorum without duplicates. A host without a port of its own has
/// EventStorePlan::zookeeperPort. The list is empty if the events are not stored in HBase.
QList<HostAndPort> zooKeeperServers(const EventStorePlan &store);
/// Returns those servers as "zk1:2181,zk2:2181".
QString zooKeeperConnectString(const EventStorePlan &store);

/// Moves a znode from the end of the quorum to EventStorePlan::znodeParent. If only the last host
/// has a port, as in HBase's cluster key "zk1,zk2,zk3:2181:/hbase", that is the port of all.
void separateZnodeFromQuorum(EventStorePlan &store);

/// Moves a port that every host of the quorum has to EventStorePlan::zookeeperPort.
void separatePortFromQuorum(EventStorePlan &store);

} // namespace das
