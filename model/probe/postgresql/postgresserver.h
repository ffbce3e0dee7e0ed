#pragma once

#include "export/databasesql.h"
#include "probe/databases/databasecheck.h"
#include "probe/databases/databaseplaces.h"

#include <optional>

namespace das {

/// Where the tables of a purpose lie, as its account sees it.
struct PostgresSchema {
    QString name; ///< empty: the account has none
    bool isThere = false;
    bool takesTables = false; ///< from this account
    int tables = 0;
    int closedTables = 0; ///< of these, those that the account may not read and write
};

/// The same as its account sees it.
struct PostgresPlace : DatabasePlace {
    std::optional<PostgresSchema> found = {}; ///< nothing where the database did not open
    ProbeFault fault = {};                    ///< why it did not, unless the sign-in tells that
};

struct PostgresDatabase {
    QString owner;
    QString encoding;
    int connections = -1; ///< that it takes; -1: no limit
};

struct PostgresAccount {
    int connections = -1;
    bool mayCreateDatabases = false;
};

/// What a server tells to those who signed in.
struct PostgresServer {
    QString version; ///< as it says it
    int versionNumber = 0;
    bool takesChanges = true;
    int maxConnections = 0; ///< without those that are kept for administrators
    int others = 0;         ///< connected now, besides this test
    QMap<QString, PostgresAccount> accounts;
    QMap<QString, PostgresDatabase> databases; ///< those of the plan, and names that differ by case
    QList<PostgresPlace> places;
};

/// Each database of the plan is there, or the plan's account may create it.
CheckResult databasesVerdict(const ProbeInput &input, const PostgresServer &server);
/// Each account may make and use the tables of its purposes: from PostgreSQL 15 on not everybody
/// may in `public` (PostgreSQL 15, release notes).
CheckResult rightsVerdict(const PostgresServer &server);
/// The encodings keep the names of users.
CheckResult encodingVerdict(const PostgresServer &server);
/// Standby servers, and versions that lack what the products use.
CheckResult settingsVerdict(const ProbeInput &input, const PostgresServer &server);
/// Server, accounts and databases take what the nodes' pools may open.
CheckResult connectionsVerdict(const ProbeInput &input, const PostgresServer &server);
/// The driver of the plan knows how the accounts sign in.
CheckResult driverVerdict(const ProbeInput &input, bool needsScram);

} // namespace das
