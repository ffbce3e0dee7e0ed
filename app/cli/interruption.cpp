#include "cli/interruption.h"

#include <atomic>

namespace das {

namespace {

std::atomic_bool wasSignalReceived = false;
static_assert(std::atomic_bool::is_always_lock_free); // Required for use in a signal handler.

} // namespace

Interruption::Interruption()
{
    wasSignalReceived = false;
    struct sigaction action {};
    action.sa_handler = [](int) { wasSignalReceived = true; };
    action.sa_flags = SA_RESTART;
    ::sigaction(SIGINT, &action, &m_previousSigint);
    ::sigaction(SIGTERM, &action, &m_previousSigterm);
    ::sigaction(SIGHUP, &action, &m_previousSighup);
    if (m_previousSighup.sa_handler == SIG_IGN) // Under nohup, keep ignoring SIGHUP.
        ::sigaction(SIGHUP, &m_previousSighup, nullptr);
}

Interruption::~Interruption()
{
    ::sigaction(SIGINT, &m_previousSigint, nullptr);
    ::sigaction(SIGTERM, &m_previousSigterm, nullptr);
    ::sigaction(SIGHUP, &m_previousSighup, nullptr);
}

bool Interruption::isRequested() const
{
    return wasSignalReceived;
}

} // namespace das
