#pragma once

#include "base/plan/clusterplan.h"
#include "base/support/literals.h"
#include "support/faultserver.h"

#include <optional>

namespace das::test {

/// Simulates the services of a plan on 127.0.0.1, for tests in which DAS Setup observes a cluster.
/// MySQL and Subversion respond as they do to a client without a password. ZooKeeper and HDFS close
/// each connection, so their state is unknown; StandInHBase replaces them with working ones.
struct StandInServices {
    StandInServices()
    {
        const QByteArray greeting = "\x17\0\0\0\x0a"
                                    "5.7.20\0\x01\0\0\0"
                                    "12345678\0\xff\xf7"_ba;
        const QByteArray refusal = "\x16\0\0\x02\xff\x15\x04#28000Access denied"_ba;
        database.emplace(Fault::None, greeting + refusal);
    }

    /// Points the services of `plan` to these servers.
    void configurePlan(ClusterPlan &plan) const
    {
        const QString host = u"127.0.0.1"_s;
        plan.connection().host = host;
        plan.connection().port = database->port();
        if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
            plan.deploymentSync.url = u"svn://%1:%2/das"_s.arg(host).arg(subversion.port());
        if (plan.eventStore.kind != EventStoreKind::HBase)
            return;
        plan.eventStore.zookeeperQuorum = {host};
        plan.eventStore.zookeeperPort = hadoop.port();
        plan.eventStore.hdfs = u"hdfs://%1:%2"_s.arg(host).arg(hadoop.port());
    }

    std::optional<FaultServer> database; ///< Reset it to simulate an outage.
    FaultServer subversion{Fault::None, "( success ( 2 2 ( ) ( edit-pipeline ) ) ) "};
    FaultServer hadoop{Fault::ClosesAtOnce};
};

} // namespace das::test
