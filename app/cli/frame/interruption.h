#pragma once

#include <QtGlobal>

#include <csignal>

namespace das {

/// Catches SIGINT, SIGTERM and SIGHUP while the object exists, so that they do not end the program.
/// A long operation polls isStopRequested() and stops when no file is half written.
///
/// Objects can be nested, as when one command runs another. All of them then see each signal that
/// has arrived since the outermost one was created.
class Interruption {
public:
    Interruption();
    ~Interruption();
    Q_DISABLE_COPY_MOVE(Interruption)

    bool isStopRequested() const;
    /// Returns true if a second signal has arrived, which means that the user does not want to
    /// wait.
    bool wasSecondSignalReceived() const;

private:
    struct sigaction m_previousSigint{};
    struct sigaction m_previousSigterm{};
    struct sigaction m_previousSighup{};
};

} // namespace das
