#pragma once

#include "profile/productprofile.h"

namespace das {

/// The list of purged tables in an original analytics-config.xml. It matches every table.
inline const QStringList kAllTables{u".*"_s};

/// Returns the tables from which the plan's `keepDays` deletes old records, as regular expressions
/// (facts: event store, purged tables).
QStringList purgedTablesOf(const ProductProfile &profile);

/// Returns true if `tables` is a list of purged tables that somebody has chosen. A deployment keeps
/// such a list, because a longer one would delete records that are meant to stay.
bool isOwnTableList(const QStringList &tables);

} // namespace das
