#pragma once

/// \file
/// Lists all services, and creates the tasks of their connection tests for `das-setup test` and the
/// wizard.

#include "base/plan/issue.h"
#include "setup/prerequisites/service.h"
#include "setup/services/probe.h"

#include <span>

namespace das {

/// Returns the tasks of the test that signs in to the plan's database servers and checks their
/// databases, privileges and settings. The test changes nothing.
QList<ProbeTask> databaseTestTasks(const ProbeInput &input);
/// Returns the tasks of the test that opens a session with each ZooKeeper server and checks its
/// role.
QList<ProbeTask> zooKeeperTestTasks(const ProbeInput &input);
/// Returns the tasks of the test for the HBase master and region servers that are registered in
/// ZooKeeper.
QList<ProbeTask> hbaseTestTasks(const ProbeInput &input);
/// Returns the tasks of the test for the HDFS NameNode. The test matters only for DAS 3.0.0, the
/// one version that stores its index data in HDFS (facts: event store, hdfs).
QList<ProbeTask> hdfsTestTasks(const ProbeInput &input);
/// Returns the tasks of the test that checks read and commit access to the plan's Subversion
/// repository.
QList<ProbeTask> svnTestTasks(const ProbeInput &input);
/// Returns the tasks of the test that checks whether the ports of nodes on this computer are free.
QList<ProbeTask> hostsTestTasks(const ProbeInput &input);

/// Returns all services, in the order in which their reports are shown.
std::span<const Service> allServices();
const Service &serviceWithId(ServiceId id);

/// Returns the tasks of the connection tests of `services`. Selecting HBase also selects ZooKeeper,
/// because only the ZooKeeper test reports ZooKeeper failures.
QList<ProbeTask> probeTasks(const ProbeInput &input, ServiceIds services = kAllServices);

/// Returns the change to the plan that `report` suggests, or an empty Fix if it suggests none.
Fix fixSuggestedByTest(const ProbeReport &report);

} // namespace das
