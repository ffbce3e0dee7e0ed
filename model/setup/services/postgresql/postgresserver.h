#pragma once

/// \file
/// Describes the configuration of a PostgreSQL server, and declares the checks that the PostgreSQL
/// connection test runs on it. The checks do not use the network.

#include "setup/prerequisites/databasesql.h"
#include "setup/services/databases/databasecheck.h"
#include "setup/services/databases/databasehosts.h"

#include <optional>

namespace das {

/// The schema that holds the tables of a datasource, as the datasource's user sees it.
struct PostgresSchema {
    /// The schema name. Empty if the user has no current schema.
    QString name;
    bool exists = false;
    /// True if the user has the USAGE and CREATE privileges on the schema.
    bool canCreateTables = false;
    int tableCount = 0;
    /// The number of tables in the schema on which the user lacks SELECT, INSERT, UPDATE or DELETE.
    int inaccessibleTableCount = 0;
    /// The names of a few WSO2 tables in the schema, which are used to test write access. Tables
    /// without a primary key are listed first.
    QStringList tablesForWriteTest = {};
    bool hasTablesOfPlaces = false; ///< True if the table LOCATION or IP_LOCATION exists.
};

/// A datasource of the plan, together with what the test found in its PostgreSQL database.
struct PostgresDatasource : PlannedDatasource {
    /// The state of the datasource's schema, or std::nullopt if the database was not opened.
    std::optional<PostgresSchema> inspectedSchema = {};
    /// The error from opening the database. Empty if opening succeeded or was not attempted.
    ProbeError fault = {};
};

struct PostgresDatabase {
    QString encoding;
    /// The maximum number of connections to the database. -1 means no limit.
    int connectionLimit = -1;
};

struct PostgresUser {
    /// The maximum number of connections of the user. -1 means no limit.
    int connectionLimit = -1;
    bool mayCreateDatabases = false;
};

/// The configuration and contents of a PostgreSQL server, as far as the signed-in users can see
/// them.
struct PostgresServer {
    /// The server version for display, such as "15.4".
    QString version;
    /// The value of server_version_num, such as 150004.
    int serverVersionNum = 0;
    bool isWritable = true;
    /// The value of max_connections minus the connections reserved for superusers.
    int maxConnections = 0;
    /// The number of connections that other clients have open on the server.
    int otherClientConnectionCount = 0;
    /// The users that signed in successfully, keyed by user name.
    QMap<QString, PostgresUser> users;
    /// The planned databases that exist on the server, keyed by name. Includes databases whose
    /// names differ from the plan only in letter case.
    QMap<QString, PostgresDatabase> databases;
    QList<PostgresDatasource> datasources;
    /// The problems that were found by testing a write and a prepared statement on this server.
    QList<CheckResult> writeTestIssues;
    bool hasPassedWriteTest = false;
};

/// Checks that each database of the plan exists, or that the connection's user may create it.
CheckResult checkDatabasesExist(const ProbeInput &input, const PostgresServer &server);
/// Checks that each user may create and use the tables of its datasources. Since PostgreSQL 15,
/// users may not create tables in the schema `public` by default (PostgreSQL 15, release notes).
CheckResult checkPrivileges(const PostgresServer &server);
/// Checks that the databases for users, registries, statistics and places are encoded in UTF8, so
/// that they can store any name.
CheckResult checkCharacterSets(const PostgresServer &server);
/// Checks that the server accepts writes and prepared statements, and that its version supports the
/// SQL that the WSO2 product uses.
CheckResult checkServerSettings(const ProbeInput &input, const PostgresServer &server);
/// Checks that the connection limits of the server, the users and the databases are high enough for
/// the connection pools of all nodes.
CheckResult checkConnectionLimits(const ProbeInput &input, const PostgresServer &server);
/// Returns the failure for a driver that is known to lack SCRAM authentication, if a user needs it.
std::optional<CheckResult> findDriverWithoutScram(const ProbeInput &input, bool needsScram);

} // namespace das
