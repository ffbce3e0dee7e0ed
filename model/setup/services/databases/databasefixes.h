#pragma once

/// \file
/// Declares the automatic fixes that a database test can offer. The test puts the ID of a fix into
/// its report. For that ID, the command line prints advice, and the wizard shows a button.

#include "base/plan/issue.h"

namespace das {

/// If a database test can offer an automatic fix, its report (ProbeReport::facts) has this JSON
/// key. The value is the ID of the fix, such as "use-innodb".
inline constexpr QLatin1StringView kSuggestedFixJsonKey{"fix"};
/// The ID of the automatic fix that changes the plan so that events are stored in MySQL's InnoDB
/// tables instead of MyISAM tables.
inline constexpr QLatin1StringView kUseInnoDbFixId{"use-innodb"};
/// The ID of the automatic fix that adds prepareThreshold=0 to the JDBC URLs of a PostgreSQL
/// server. The parameter turns off server-side prepared statements, which fail behind a connection
/// pooler such as PgBouncer.
inline constexpr QLatin1StringView kPrepareThresholdFixId{"prepare-threshold"};
/// The ID of the automatic fix that creates the product's missing tables on the database server.
inline constexpr QLatin1StringView kCreateTablesFixId{"create-tables"};
/// The ID of the fix that creates the missing databases, for which the user has the privileges.
inline constexpr QLatin1StringView kCreateDatabasesFixId{"create-databases"};
/// The ID of the fix for missing databases that an administrator must create with SQL statements.
inline constexpr QLatin1StringView kRunSqlFixId{"run-sql"};

/// Returns the change to the plan for a fix that a database test has suggested. `fixId` is an ID
/// such as "use-innodb", and `target` is the tested server as "host:port". Returns an empty Fix for
/// an unknown ID and for the fixes that change the server instead of the plan.
Fix fixSuggestedByDatabaseTest(const QString &fixId, const QString &target);

} // namespace das
