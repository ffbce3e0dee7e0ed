#pragma once

#include "support/longwork.h"

#include <QString>

class QProcess;

namespace das {

/// Returns the process ID in the wso2carbon.pid file `pidFile`, or 0 if that server is not running.
/// The command line of the process is checked too, because the file outlives the server and the ID
/// may be reused (facts: launcher, process id).
qint64 readServerPid(const QString &pidFile);

/// Blocks until `process` has finished, and kills it if `isCancelled` returns true.
void waitForExitOrCancel(QProcess &process, const CancelCheck &isCancelled);

} // namespace das
