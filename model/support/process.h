#pragma once

#include <QString>

#include <functional>

class QProcess;

namespace das {

/// The process of the server that wrote this wso2carbon.pid into its installation folder; 0 if it
/// does not run. The file outlives it, and another process may get its number (facts: launcher,
/// process id).
qint64 serverOf(const QString &pidFile);

/// Waits until the process has ended; kills it once `shouldContinue`, which is asked now and then,
/// says no.
void waitForEnd(QProcess &process, const std::function<bool()> &shouldContinue);

} // namespace das
