#pragma once

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

namespace das {
class LocalServer;
} // namespace das

namespace das::test {

/// Returns the path of a program in PATH or an sbin folder, or an empty string if it is missing.
QString findProgram(const QString &name);

/// Runs a server program in a temporary folder. The destructor stops the server.
class ServerProcess {
public:
    ServerProcess();
    ~ServerProcess();

    /// Returns the server's working folder, which is deleted with this object.
    QString folder() const { return m_folder.path(); }
    QString path(const QString &name) const { return m_folder.filePath(name); }
    void writeFile(const QString &name, const QByteArray &bytes) const;
    void setEnvironment(const QString &name, const QString &value);

    /// Starts `program`, which must not daemonize, and waits until 127.0.0.1:`port` accepts
    /// connections. Returns false if the program exits or is not ready in time.
    bool start(const QString &program, const QStringList &arguments, int port);
    /// Kills the server without an orderly shutdown, to simulate a crash.
    void kill();
    void stop();
    qint64 processId() const;
    /// Returns the server's output so far, for use in failure messages.
    QByteArray output() const;

private:
    QTemporaryDir m_folder;
    QProcessEnvironment m_environment = QProcessEnvironment::systemEnvironment();
    std::unique_ptr<LocalServer> m_server;
};

/// Runs a program and returns its standard output. Logs a warning and returns an empty array if the
/// program fails or takes longer than 60 seconds.
QByteArray runProgram(const QString &program, const QStringList &arguments,
                      const QByteArray &input = {});

} // namespace das::test

/// Skips the test because a dependency is missing. Fails the test instead if DAS_REQUIRE_SERVERS is
/// set, as it is in CI.
#define DAS_SKIP_MISSING_DEPENDENCY(reason)                                                        \
    do {                                                                                           \
        if (qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"))                                      \
            QFAIL(reason);                                                                         \
        QSKIP(reason);                                                                             \
    } while (false)

/// Skips the test because the process lacks privileges, for example in a container. Fails the test
/// instead if DAS_REQUIRE_PRIVILEGES is set, as it is in CI.
#define DAS_SKIP_UNPRIVILEGED(reason)                                                              \
    do {                                                                                           \
        if (qEnvironmentVariableIsSet("DAS_REQUIRE_PRIVILEGES"))                                   \
            QFAIL(reason);                                                                         \
        QSKIP(reason);                                                                             \
    } while (false)

/// Skips the test if the program `name` is not installed; see DAS_SKIP_MISSING_DEPENDENCY.
#define DAS_NEEDS_PROGRAM(name)                                                                    \
    do {                                                                                           \
        if (das::test::findProgram(QStringLiteral(name)).isEmpty())                                \
            DAS_SKIP_MISSING_DEPENDENCY(name " is not installed");                                 \
    } while (false)
