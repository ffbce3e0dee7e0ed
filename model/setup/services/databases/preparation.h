#pragma once

/// \file
/// Creates the databases and tables of a plan on MySQL, MariaDB and PostgreSQL servers.
/// prepareDatabases() calls these functions.

#include "base/support/progresscallbacks.h"
#include "base/support/result.h"
#include "setup/services/proberunner.h"

namespace das {

/// The contents of the product pack's SQL scripts that create tables, keyed by a relative path such
/// as "dbscripts/mysql.sql".
using TableScriptsByPath = QHash<QString, QByteArray>;

/// Returns whether DAS Setup can create databases on this type of server. On other servers, an
/// administrator must create them.
bool canCreateDatabases(const DatabaseType &type);

/// Creates the databases of the plan that do not exist yet, and returns their names. Skips servers
/// on which an administrator must create them (see canCreateDatabases()). Fails if a JDBC URL is
/// malformed, if a connection, sign-in or statement fails, or if one server takes longer than
/// `timeBudget`. `isCancelled` may be called from other threads.
Result<QStringList>
createMissingDatabases(const ProbeInput &input,
                       std::chrono::milliseconds timeBudget = kDefaultProbeTimeout,
                       const CancelCheck &isCancelled = {});

/// Runs the table scripts of the product pack in each planned database that has no tables. Returns
/// the names of the databases in which tables were created.
///
/// Skips server types whose tables an administrator must create. Fails if a database or script is
/// missing, a statement fails or the call is cancelled. The tables of a failed script are removed.
/// `onDatabaseStarted` receives the name of each database before its tables are created. Each
/// script has `timeBudget`, but at least two minutes.
Result<QStringList>
createMissingTables(const ProbeInput &input, const TableScriptsByPath &scripts,
                    const CancelCheck &isCancelled = {},
                    const std::function<void(const QString &)> &onDatabaseStarted = {},
                    std::chrono::milliseconds timeBudget = kDefaultProbeTimeout);

} // namespace das
