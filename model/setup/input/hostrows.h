#pragma once

#include "base/plan/clusterplan.h"
#include "setup/input/table.h"

namespace das {

struct HostRows {
    QList<HostEntry> hosts = {};
    QStringList notes = {}; ///< Sentences that say what was not taken.
};

/// Reads the names and addresses of hosts in `table`. A line of a hosts file may have several of
/// each. Fails if no row has both a name and an address, or if the table is ambiguous.
Result<HostRows> readHostRows(const Table &table);

} // namespace das
