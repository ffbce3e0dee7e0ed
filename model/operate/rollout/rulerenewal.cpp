#include "operate/rollout/rulerenewal.h"

#include "operate/rollout/logging.h"

#include <condition_variable>
#include <mutex>

namespace das {

namespace {

/// The rule lasts five minutes, so several renewals in a row may fail.
constexpr std::chrono::seconds kRenewalInterval{30};

/// Returns false as soon as the thread is asked to stop.
bool waitForNextRenewal(const std::stop_token &stop)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    return !std::condition_variable_any().wait_for(lock, stop, kRenewalInterval,
                                                   [&stop] { return stop.stop_requested(); });
}

} // namespace

std::jthread startRuleRenewal(HostClient &hosts, const QString &node)
{
    return std::jthread(
        [node, renew = hosts.prepare(node, u"renew"_s)](const std::stop_token &stop) {
            while (waitForNextRenewal(stop)) {
                const std::optional<NodeFailure> failure =
                    renew([&stop] { return stop.stop_requested(); }).failure;
                if (!failure)
                    continue;
                qCInfo(lcRollout).noquote() << "renew on" << node + u':' << failure->cause;
                if (failure->dependsOnSshUser)
                    return; // Repeated attempts could lock the user out.
            }
        });
}

} // namespace das
