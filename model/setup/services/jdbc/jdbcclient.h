#pragma once

/// \file
/// Tests database connections with the nodes' JDBC driver, by running DasSetupJdbc.java. The
/// connection tests for PostgreSQL, SQL Server and Oracle run it on this computer, and the host
/// check runs it on the nodes.

#include "setup/services/databases/databasecheck.h"

#include <optional>

namespace das {

/// Returns false if DasSetupJdbc.class is missing, as it is after a build without a JDK.
bool hasJdbcHelper();

/// Tests the database connections to one server with the same JDBC driver that the nodes will use.
/// Returns std::nullopt if there is nothing to test, or if Java, the driver jar or
/// DasSetupJdbc.class is missing.
///
/// If `relayPort` is not 0, the driver connects to that port on 127.0.0.1. The caller must forward
/// the port to the database server.
std::optional<CheckResult> testWithJdbcDriver(const ProbeRun &run, const ProbeInput &input,
                                              const QStringList &databasesToSkip = {},
                                              int relayPort = 0);

/// Returns the standard input with which `node.sh signin` signs in to one database server. That
/// server is a result of splitInputByServer(). `driver` is the path of a jar on this computer, or
/// with `isOnNode` in the node's installation folder. The returned text contains the password.
/// Returns an empty array if the password, the jar or DasSetupJdbc.class is not at hand.
QByteArray nodeSignInInput(const ProbeInput &server, const QString &driver, bool isOnNode);

/// Returns the result of `node.sh signin` with this `output`. Its status is Skipped if the node
/// could not run the driver, and Warned if a failure may have a cause that a deployment removes.
CheckResult nodeSignInResult(const ProbeInput &server, const QByteArray &output);

} // namespace das
