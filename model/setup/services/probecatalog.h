#pragma once

/// \file
/// Lists all connection tests, and creates their tasks for `das-setup test` and the wizard.

#include "setup/services/probe.h"

namespace das {

/// Returns the connection test that signs in to the plan's database servers and checks their
/// databases, privileges and settings. The test changes nothing.
Probe databaseProbe();
/// Returns the connection test that opens a session with each ZooKeeper server and checks its role.
Probe zooKeeperProbe();
/// Returns the connection test for the HBase master and region servers that are registered in
/// ZooKeeper.
Probe hbaseProbe();
/// Returns the connection test for the HDFS NameNode. The test matters only for DAS 3.0.0, the one
/// version that stores its index data in HDFS (facts: event store, hdfs).
Probe hdfsProbe();
/// Returns the connection test that checks read and commit access to the plan's Subversion
/// repository.
Probe svnProbe();
/// Returns the test that checks whether the ports of nodes on this computer are free.
Probe hostsProbe();

/// Returns all connection tests, in the order in which their reports are shown.
const QList<Probe> &probeCatalog();

/// Returns the tasks of the connection tests named in `selectedProbeNames`, or of all tests if
/// `selectedProbeNames` is empty. Selecting the HBase test also selects the ZooKeeper test, because
/// only the ZooKeeper test reports ZooKeeper failures.
QList<ProbeTask> probeTasks(const ProbeInput &input, const QStringList &selectedProbeNames = {});

} // namespace das
