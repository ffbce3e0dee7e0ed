#pragma once

#include "support/longwork.h"

#include <QString>

class QProcess;

namespace das {

/// The process of the server that wrote this wso2carbon.pid into its installation folder; 0 if it
/// does not run. The file outlives it, and another process may get its number (facts: launcher,
/// process id).
qint64 serverOf(const QString &pidFile);

/// Waits until the process has ended; kills it when it is cancelled.
void waitForEnd(QProcess &process, const CancelCheck &isCancelled);

} // namespace das
