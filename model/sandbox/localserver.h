#pragma once

#include "base/support/processcalls.h"
#include "base/support/progresscallbacks.h"
#include "base/support/result.h"

#include <QProcess>

namespace das {

/// Returns the path of a program, or an empty string if it is missing. Besides PATH, it searches
/// the sbin folders and /usr/libexec, where Red Hat installs the MariaDB server.
QString findProgram(const QString &name);

/// Runs a program and waits for it to end. Its output includes its errors. A cancellation kills it.
/// Fails only if the program cannot be started.
Result<ProcessCallResult> runLocalProgram(const QString &program, const QStringList &arguments,
                                          const CancelCheck &isCancelled);

/// Runs a program and waits for it to end. Fails if the program cannot be started, exits with an
/// error or is cancelled. If the program ran, the error contains the last lines of its output.
Result<> runToCompletion(const QString &program, const QStringList &arguments,
                         const CancelCheck &isCancelled = {});

struct LocalServerCommand {
    QString program; ///< The server's executable. It must stay in the foreground.
    QStringList arguments;
    int port = 0; ///< The port on 127.0.0.1 at which the server will accept connections.
    /// The file for the server's output. The server runs in the folder of this file.
    QString logFile;
    /// True if the server sends a greeting to each new client, as MariaDB does. The server then
    /// counts as ready only once that greeting arrives.
    bool sendsGreetingOnConnect = false;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
};

/// Runs a server as a child process of the current user. The destructor stops the server.
///
/// The kernel also stops the server when the thread that called start() ends, even after a crash.
/// That thread must therefore live as long as the server. The server must not switch to another
/// user, because that disables this automatic stop.
class LocalServer {
public:
    LocalServer() = default;
    ~LocalServer() { stop(); }
    Q_DISABLE_COPY_MOVE(LocalServer)

    /// Starts the server and waits until it is ready. Fails if the server cannot be started, exits
    /// or is not ready within two minutes, or if the call is cancelled.
    Result<> start(const LocalServerCommand &command, const CancelCheck &isCancelled = {});
    /// Asks the server to shut down, and kills it if it has not ended after 30 seconds.
    void stop();
    /// Kills the server without an orderly shutdown.
    void kill();

    /// Fails if the server is not running. The error contains the last lines of the server's log.
    Result<> checkIsRunning();
    const QString &logFile() const { return m_logFile; }
    qint64 processId() const { return m_process.processId(); }

private:
    QProcess m_process;
    QString m_logFile;
};

} // namespace das
