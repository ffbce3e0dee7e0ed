#pragma once

#include "operate/status/restclient.h"
#include "operate/status/tablemeasurement.h"

namespace das {

/// Asks the server of `client` how recent the records of each table are. A table without traffic
/// needs one request for a single record, and so does a busy one that `previous` has. After ten
/// seconds, the remaining tables are skipped. Fails at the first request that fails.
NodeResult<TableMeasurement> measureTables(const RestClient &client,
                                           const TableMeasurement &previous);

} // namespace das
