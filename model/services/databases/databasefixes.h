#pragma once

/// \file
/// Declares the automatic fixes that a database test can offer. The test puts the ID of a fix into
/// its report. `das-setup test --json` prints that ID, and the wizard shows a button for the fix.

#include "plan/issue.h"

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
/// Unlike the other fixes, it does not change the plan.
inline constexpr QLatin1StringView kCreateTablesFixId{"create-tables"};

/// Returns the change to the plan for a fix that a database test has suggested. `fixId` is an ID
/// such as "use-innodb", and `target` is the tested server as "host:port". Returns an empty Fix for
/// an unknown ID and for "create-tables", which does not change the plan.
Fix fixSuggestedByDatabaseTest(const QString &fixId, const QString &target);

} // namespace das
