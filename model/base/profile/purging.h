#pragma once

#include "base/profile/productprofile.h"

namespace das {

/// The default list of tables to purge in analytics-config.xml. Its one regular expression matches
/// every table.
inline const QStringList kPurgeAllTablesPatterns{u".*"_s};

/// Returns regular expressions for the tables from which old records are deleted if the plan sets
/// EventStorePlan::eventRetentionDays (facts: event store, purged tables).
QStringList plannedPurgedTables(const ProductProfile &profile);

/// Returns true if `tables`, the list of tables to purge, is neither empty nor WSO2's default. A
/// deployment leaves such a list unchanged, because a longer list would delete records that the
/// user wants to keep.
bool isCustomPurgedTableList(const QStringList &tables);

} // namespace das
