#pragma once

#include "base/support/progresscallbacks.h"

#include <QString>

class QProcess;

namespace das {

/// Returns the process ID in `pidFile`, or 0 if the WSO2 server is not running. The file can be
/// stale, so the command line of the process is checked too (facts: launcher, process id).
qint64 readServerPid(const QString &pidFile);

/// Blocks until `process` has finished, and kills it if `isCancelled` returns true.
void waitForExitOrCancel(QProcess &process, const CancelCheck &isCancelled);

} // namespace das
