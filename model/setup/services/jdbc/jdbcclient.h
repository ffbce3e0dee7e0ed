#pragma once

/// \file
/// Runs the nodes' JDBC driver on this computer as a node does: with the node's URLs, keystore and
/// truststore. The connection tests of all types of database report the result as "Driver".

#include "setup/services/databases/databasecheck.h"
#include "setup/services/jdbc/jdbchelper.h"

#include <optional>

namespace das {

/// The input of a test with the JDBC driver. DAS Setup first connects with its own client, and
/// passes on what that has found on the server.
struct DriverTestOptions {
    QStringList missingDatabases = {};
    /// A database that the driver opens if the server has none of the plan. It may be empty.
    QString standardDatabase = {};
    TlsMode tlsMode = {};
    /// A query whose second column is the TLS version of the session. It may be empty.
    QString tlsQuery = {};
    /// If it is not 0, the driver connects to this port on 127.0.0.1, which the caller forwards.
    int relayPort = 0;
};

struct DriverTest {
    /// The result of the check "Driver". It is Passed only if the driver has connected, and
    /// otherwise gives the reason and the remedy.
    CheckResult result;
    /// The reply behind `result`, if the driver was run and has replied.
    std::optional<JdbcReply> reply = {};
    /// The databases that the driver could not open, although the server has accepted the password.
    QStringList missingDatabases = {};
};

/// Opens the datasources of `server`, a result of splitInputByServer(), with the jar of its
/// connection. The driver gets the passwords through a pipe. Call this function only after the
/// native test, if the database type has one, has sent the password itself.
///
/// The function blocks for the time budget of `run`, plus some seconds for the start of Java.
DriverTest testWithJdbcDriver(const ProbeRun &run, const ProbeInput &server,
                              const DriverTestOptions &options = {});

} // namespace das
