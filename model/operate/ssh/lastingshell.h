#pragma once

#include <QDeadlineTimer>
#include <QProcess>

namespace das {

/// A shell that stays open to run short, repeated checks. A new SSH session for each check would
/// cost the host many times more than the check itself. Use an object from one thread only.
class LastingShell {
public:
    /// Starts the shell. `commandLine` is a result of SshTransport::bashCommandLine(). If it is
    /// empty, every check fails.
    explicit LastingShell(const QStringList &commandLine);
    ~LastingShell();
    Q_DISABLE_COPY_MOVE(LastingShell)

    /// Sends the shell command `command`, and returns without waiting for its result.
    void startCheck(const QString &command);
    /// Returns true if the oldest check whose result is outstanding exits with 0 before `deadline`.
    /// After one failure, all further checks fail too.
    bool waitForSuccess(QDeadlineTimer deadline);

private:
    QProcess m_process;
};

} // namespace das
