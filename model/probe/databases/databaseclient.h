#pragma once

#include "probe/databases/databasecheck.h"
#include "probe/databases/databaseplaces.h"

#include <optional>

namespace das {

/// The statements that make the tables of one database; `isStrict`: for StrictModeWorkaround.
using TableStatements = std::function<Result<QStringList>(bool isStrict)>;

/// What can be done on a server of one kind, on which all of the input's plan lies.
struct DatabaseClient {
    QStringList checks = {}; ///< those of databaseChecks() that the test makes; none: all
    void (*test)(ProbeRun &run, const ProbeInput &input) = nullptr;
    /// Creates the missing databases, and adds their names to `created` one by one; nullptr where
    /// that is left to people.
    Result<> (*create)(ProbeRun &run, const ProbeInput &input, QStringList &created) = nullptr;
    /// Makes the tables where the database has none, all or none of them; true where it did. The
    /// same nullptr.
    Result<bool> (*fill)(ProbeRun &run, const ProbeInput &input, const DatabasePlace &place,
                         const TableStatements &statements) = nullptr;
};

DatabaseClient mySqlClient();
DatabaseClient postgresClient();
DatabaseClient sqlServerClient();
DatabaseClient clientOf(const DatabaseType &type);

/// Reports whether the server takes connections, and gives its address; without one all other
/// checks are reported as skipped.
std::optional<QString> reachServer(ProbeRun &run, const DatabaseConnection &server);

} // namespace das
