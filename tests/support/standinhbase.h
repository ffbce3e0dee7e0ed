#pragma once

#include "base/plan/clusterplan.h"
#include "base/support/literals.h"
#include "support/fakenamenode.h"
#include "support/faultserver.h"
#include "support/hbasedata.h"
#include "support/zookeeperserver.h"

#include <optional>

namespace das::test {

/// Simulates a working HBase on 127.0.0.1, whose servers are registered in a real ZooKeeper.
struct StandInHBase {
    /// Starts ZooKeeper, and points `plan` to it and to the NameNode. Returns false on failure.
    bool start(ClusterPlan &plan)
    {
        const int port = findFreePort();
        plan.eventStore.zookeeperQuorum = {zooKeeper.host()};
        plan.eventStore.zookeeperPort = port;
        plan.eventStore.hdfs = u"hdfs://127.0.0.1:%1"_s.arg(nameNode.port());
        const QString entry =
            znode + u"/rs/127.0.0.1,%1,%2"_s.arg(regionServer->port()).arg(kServerStartTimeMs);
        return zooKeeper.start({1, port, {}, 0}) &&
               writeZnode(port, znode + u"/master"_s,
                          masterZnodeData("127.0.0.1", master.port())) &&
               writeZnode(port, entry, regionServerZnodeData("1.2.6")) &&
               writeZnode(port, znode + u"/meta-region-server"_s,
                          masterZnodeData("127.0.0.1", regionServer->port()));
    }

    QString znode = kDefaultZnodeParent; ///< Set it before start().
    ZooKeeperServer zooKeeper;
    FakeNameNode nameNode{{}};
    FaultServer master{Fault::None, hbaseRpcResponse()};
    /// Reset it to simulate a crash.
    std::optional<FaultServer> regionServer{std::in_place, Fault::None, hbaseRpcResponse()};
};

} // namespace das::test
