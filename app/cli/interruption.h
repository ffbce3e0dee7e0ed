#pragma once

#include <QtGlobal>

#include <csignal>

namespace das {

/// Catches SIGINT, SIGTERM and SIGHUP during its lifetime. A long operation polls isRequested() and
/// stops at a safe point, so that it leaves nothing half written.
class Interruption {
public:
    Interruption();
    ~Interruption();
    Q_DISABLE_COPY_MOVE(Interruption)

    bool isRequested() const;

private:
    struct sigaction m_previousSigint {};
    struct sigaction m_previousSigterm {};
    struct sigaction m_previousSighup {};
};

} // namespace das
