#pragma once

/// \file
/// Declares the parts of the connection tests that ServiceObserver repeats while a cluster runs.
///
/// A ping writes nothing, and uses neither a password nor a user of the plan, so it cannot lock an
/// account. It returns an error whose summary is empty if the server works. Each ping is defined
/// beside the connection test of its service.

#include "setup/services/probe.h"

namespace das {

/// Completes the handshake as an anonymous user. MySQL would count an incomplete handshake against
/// the client's host, but it does not count a refused user (facts: databases, blocked hosts).
ProbeError pingMySql(ProbeRun &run, const QString &host, int port);
/// Asks whether the server accepts sessions, as pg_isready does.
ProbeError pingPostgres(ProbeRun &run, const QString &host, int port);
ProbeError pingZooKeeper(ProbeRun &run, const QString &host, int port);
ProbeError pingHBaseMaster(ProbeRun &run, const QString &host, int port);
ProbeError pingRegionServer(ProbeRun &run, const QString &host, int port);
/// Also returns an error if HDFS is in safe mode or has no DataNode.
ProbeError pingNameNode(ProbeRun &run, const QString &host, int port);

} // namespace das
