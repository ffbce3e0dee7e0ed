#include "operate/rollout/rulerenewal.h"

#include "operate/rollout/logging.h"

#include <condition_variable>
#include <mutex>

namespace das {

namespace {

constexpr std::chrono::minutes kRuleLifetime{5}; ///< resources/node/guard/events.sh sets it.
constexpr std::chrono::seconds kRenewalInterval{30};
constexpr std::chrono::seconds kRenewalTimeout{60};

/// Returns false as soon as the thread is asked to stop.
bool waitForNextRenewal(const std::stop_token &stop)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    return !std::condition_variable_any().wait_for(lock, stop, kRenewalInterval,
                                                   [&stop] { return stop.stop_requested(); });
}

} // namespace

RuleRenewal::RuleRenewal(HostClient &hosts, const QString &node)
    : m_node(node),
      m_renew(hosts.prepare(node, u"renew"_s, kRenewalTimeout)),
      m_thread([this](const std::stop_token &stop) { renewUntil(stop); })
{
}

bool RuleRenewal::hasLapsed() const
{
    return m_hasLapsed || Clock::now() - m_renewedAt.load() > kRuleLifetime;
}

void RuleRenewal::renewUntil(const std::stop_token &stop)
{
    while (waitForNextRenewal(stop)) {
        const NodeOutput output = m_renew([&stop] { return stop.stop_requested(); });
        m_hasLapsed = hasLapsed() || output.exitCode == kExitCodeRefused;
        if (!output.failure) {
            m_renewedAt = Clock::now();
            continue;
        }
        qCInfo(lcRollout).noquote() << "renew on" << m_node + u':' << output.failure->cause;
        if (output.failure->dependsOnSshUser)
            return; // Repeated attempts could lock the user out.
    }
}

} // namespace das
