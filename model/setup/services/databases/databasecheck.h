#pragma once

/// \file
/// Declares the checks, error messages and report helpers that the connection tests for MySQL,
/// PostgreSQL, SQL Server and Oracle share.

#include "base/plan/tlspolicy.h"
#include "base/support/result.h"
#include "setup/services/probe.h"
#include "setup/services/probesocket.h"

#include <functional>

namespace das {

/// The user and the server of a sign-in attempt, for use in error messages.
struct SignInContext {
    QString user;
    /// The server as host:port, such as "192.0.2.53:3306".
    QString target;
    /// False if the sign-in was attempted with an empty password.
    bool wasPasswordGiven = true;
};

/// Translates `messageTemplate` and replaces %1 with the user, %2 with the server and %3 with the
/// server's message.
QString formatDatabaseErrorText(const char *messageTemplate, const QString &serverMessage,
                                const SignInContext &signInContext);
/// Maps a known database error to the message and the hint that are shown to the user.
template <typename Identifier>
struct KnownDatabaseError {
    /// The error codes, SQL states or message fragments by which the error is recognised.
    QList<Identifier> codesOrMessageFragments;
    const char *summaryTemplate;
    const char *hintTemplate;

    ProbeError fault(const QString &serverMessage, const SignInContext &signInContext) const
    {
        return {formatDatabaseErrorText(summaryTemplate, serverMessage, signInContext),
                formatDatabaseErrorText(hintTemplate, serverMessage, signInContext)};
    }
};

/// Returns the "server is too slow" error for a connection test that has reached its time limit.
/// `target` is the server as host:port.
ProbeError serverTooSlowError(const QString &target, const ProbeRun &run);
/// Returns the given connection failure as an Error, so that it can be returned in a Result.
std::unexpected<Error> failWithConnectionError(const ProbeError &fault);

/// Describes whether the JDBC driver encrypts the connection, as set by JDBC URL parameters such as
/// useSSL.
struct TlsMode {
    using Policy = TlsPolicy;

    Policy policy = Policy::EncryptIfOffered;
    /// True if the JDBC URL explicitly turns TLS on or off, false if the driver's default applies.
    bool isSetInUrl = false;
    /// True if the driver verifies the server's certificate.
    bool checksCertificate = false;
    /// True if the driver also requires that the certificate was issued for the server's host name.
    bool checksHostName = false;
    /// The file of trusted certificates that the JDBC URL names, or an empty string.
    QString trustFile = {};
};

/// Returns the server as host:port, such as "192.0.2.53:3306".
QString databaseHostAndPort(const DatabaseConnection &server);

/// Adds the result of one check to the report of the running connection test `run`. Passwords in
/// the result's details are masked first, because the details may quote the database server.
void reportResult(ProbeRun &run, CheckId check, CheckResult result);

/// Merges several warnings and failures into one result, which has the most severe status and the
/// first suggested fix. Returns a passed result if `issues` is empty.
CheckResult combineIssues(const QList<CheckResult> &issues, const QString &successSummary,
                          const QString &successHint, const QVariantMap &details);

/// Formats a number in the user's locale.
QString localizedNumber(qsizetype value);
/// Joins up to five names with commas and adds how many more there are, as in "... and 4 more".
QString abbreviatedList(const QStringList &names);

/// The databases that a connection test found on a server.
struct DatabasesFoundOnServer {
    /// The names of the databases that exist on the server.
    QStringList names;
    TableCounts tableCounts;
    /// The database user that would create missing databases.
    QString account;
    /// A callback that returns whether the database user has the privilege to create the given
    /// database.
    std::function<bool(const QString &database)> mayCreate = {};
    /// The hint to show if the user may not create a missing database.
    QString fixHint = {};
    /// True if the server hides the databases on which the user has no privileges.
    bool hidesInaccessibleDatabases = false;
    /// True if the geolocation database has the table LOCATION or IP_LOCATION.
    bool hasTablesOfPlaces = false;
};
/// Returns the databases of `plan` that need the tables of a script before the first start, and
/// have none according to `tableCounts`. The servers fill the record stores and the statistics
/// themselves (facts: databases, tables).
QStringList databasesLackingScriptTables(const ClusterPlan &plan, const TableCounts &tableCounts);
/// Checks that each database of the plan exists. Missing databases cause a warning if the user may
/// create all of them, and a failure if not. Databases that lack their tables cause a warning.
CheckResult checkDatabasesExist(const ProbeInput &input,
                                const DatabasesFoundOnServer &serverDatabases);

/// Returns the warning for a `database` that has tables, but lacks those that `script` creates.
CheckResult otherTablesWarning(const QString &database, const QString &script);

/// The maximum number of simultaneous connections for one database user or one database.
struct UserOrDatabaseConnectionLimit {
    QString name;
    /// The maximum number of connections. 0 means no limit.
    qsizetype limit = 0;
    /// The number of connection pools that each node opens for this user or database.
    int connectionPoolsPerNode = 0;
    /// A callback that returns instructions for the administrator on raising this connection limit.
    /// Its argument is the recommended new limit.
    std::function<QString(qsizetype)> fixHint;
};
/// The connection limits of a database server, with its current and planned connection usage.
struct ConnectionLimits {
    qsizetype maxConnections = 0;
    /// The number of connections that other clients currently hold.
    qsizetype otherClientConnectionCount = 0;
    /// The number of connection pools that each node opens to this database server.
    int connectionPoolsPerNode = 0;
    QList<UserOrDatabaseConnectionLimit> userAndDatabaseLimits = {};
    /// The hint that explains how to set max_connections, with %1 for the new value.
    QString fixHint;
};

/// Warns if the connection pools of all nodes may open more connections than a limit allows
/// (facts: databases, connections).
CheckResult checkConnectionLimits(const ProbeInput &input, const ConnectionLimits &limits);

/// Returns the problems of the URL parameters for the whole list of hosts to which the host of
/// `input` belongs.
QList<CheckResult> findUrlParameterIssues(const ProbeInput &input);

} // namespace das
