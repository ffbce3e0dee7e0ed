#pragma once

#include "setup/services/probe.h"

#include <QSemaphore>

#include <memory>

namespace das::test {

/// The predefined result of one check of a fake connection test.
struct FakeCheckResult {
    CheckId id = CheckId::Server;
    State status = State::Passed;
    QString summary = {};
    QString hint = {};
    ProbeFacts facts = {};
};

/// Lets a test control when a fake connection test reports its results. Each release() of the
/// semaphore allows one more result.
using ResultSemaphore = std::shared_ptr<QSemaphore>;

/// Returns a fake connection test that reports `predefinedResults` without using the network.
/// If `resultPermits` is set, the fake test waits for a permit before it reports each result. It
/// ignores its timeout, so that the result does not depend on the speed of the computer.
inline ProbeTask fakeConnectionTest(ServiceId service, const QString &target,
                                    const QString &planFieldKey,
                                    const QList<FakeCheckResult> &predefinedResults,
                                    const ResultSemaphore &resultPermits = {})
{
    ProbeTask task;
    task.service = service;
    task.target = target;
    task.where = planFieldKey;
    for (const FakeCheckResult &check : predefinedResults)
        task.checks.append(check.id);
    task.run = [predefinedResults, resultPermits](ProbeRun &run) {
        for (const FakeCheckResult &check : predefinedResults) {
            constexpr int kPollIntervalMs = 10;
            while (resultPermits && !resultPermits->tryAcquire(1, kPollIntervalMs)) {
                if (run.isCancelled())
                    return;
            }
            run.report(check.id, {check.status, check.summary, check.hint, {}, check.facts});
        }
    };
    task.runWithoutSignIn = [predefinedResults](ProbeRun &run) {
        for (const FakeCheckResult &check : predefinedResults) {
            if (check.id == CheckId::Server)
                run.report(check.id, {check.status, check.summary, check.hint, {}, check.facts});
        }
    };
    return task;
}

/// Returns a fake connection test that reports nothing until it is cancelled.
inline ProbeTask hangingConnectionTest(ServiceId service, const QString &target,
                                       const QString &planFieldKey)
{
    return fakeConnectionTest(service, target, planFieldKey, {{CheckId::Server, State::Error}},
                              std::make_shared<QSemaphore>());
}

} // namespace das::test
