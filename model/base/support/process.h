#pragma once

#include <QString>

namespace das {

/// Returns the process ID in `pidFile`, or 0 if the WSO2 server is not running. The file can be
/// stale, so the command line of the process is checked too (facts: launcher, process id).
qint64 readServerPid(const QString &pidFile);

} // namespace das
