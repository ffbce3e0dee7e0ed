#include "cli/frame/interruption.h"

#include <atomic>

namespace das {

namespace {

std::atomic_int signalCount = 0;
static_assert(std::atomic_int::is_always_lock_free); // Required for use in a signal handler.

void countSignal(int /*number*/)
{
    ++signalCount;
}

} // namespace

Interruption::Interruption()
{
    struct sigaction recordSignalAction{};
    recordSignalAction.sa_handler = countSignal;
    recordSignalAction.sa_flags = SA_RESTART;
    ::sigaction(SIGINT, &recordSignalAction, &m_previousSigint);
    ::sigaction(SIGTERM, &recordSignalAction, &m_previousSigterm);
    ::sigaction(SIGHUP, &recordSignalAction, &m_previousSighup);
    if (m_previousSighup.sa_handler == SIG_IGN) // Under nohup, keep ignoring SIGHUP.
        ::sigaction(SIGHUP, &m_previousSighup, nullptr);
}

Interruption::~Interruption()
{
    ::sigaction(SIGINT, &m_previousSigint, nullptr);
    ::sigaction(SIGTERM, &m_previousSigterm, nullptr);
    ::sigaction(SIGHUP, &m_previousSighup, nullptr);
    if (m_previousSigint.sa_handler != countSignal) // No outer object still needs the count.
        signalCount = 0;
}

bool Interruption::isStopRequested() const
{
    return signalCount > 0;
}

bool Interruption::wasSecondSignalReceived() const
{
    return signalCount > 1;
}

} // namespace das
