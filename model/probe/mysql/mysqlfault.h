#pragma once

#include "probe/databases/databasecheck.h"

namespace das {

/// The words for an error code of the server or of the client library. `said` is its own text, fit
/// for a report.
ProbeFault mySqlFault(unsigned code, const QString &said, const DatabaseCaller &caller);

} // namespace das
