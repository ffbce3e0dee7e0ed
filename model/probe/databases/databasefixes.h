#pragma once

/// \file
/// Declares the fixes that a database test can offer. The test names a fix in the details of its
/// report, so that `das-setup test --json` prints it. The wizard shows it as a button.

#include "plan/issue.h"

namespace das {

/// The key in ProbeReport::facts whose value is one of the following IDs.
inline constexpr QLatin1StringView kFixReportKey{"fix"};
/// Sets eventStore/innoDb in the plan.
inline constexpr QLatin1StringView kUseInnoDbFixId{"use-innodb"};
/// Adds prepareThreshold=0 to the JDBC URLs of the tested server.
inline constexpr QLatin1StringView kPrepareThresholdFixId{"prepare-threshold"};
/// Creates the tables with prepareDatabases(). The plan stays unchanged.
inline constexpr QLatin1StringView kCreateTablesFixId{"create-tables"};

/// Returns the plan fix with the ID `fixId`, or an empty Fix if that ID does not change the plan.
/// `target` is the tested server as "host:port".
Fix planFixForDatabaseTest(const QString &fixId, const QString &target);

} // namespace das
