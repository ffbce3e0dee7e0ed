#pragma once

#include "probe/probe.h"

#include <QSemaphore>

#include <memory>

namespace das::test {

/// The predefined result of one check of a fake connection test. The check's ID is its title in
/// lower case.
struct ScriptedCheck {
    QString title;
    ProbeStatus status = ProbeStatus::Passed;
    QString summary = {};
    QString hint = {};
    QJsonObject facts = {};
};

/// Lets a test control when a fake connection test reports its results. Each release() of the
/// semaphore allows one more result.
using ResultSemaphore = std::shared_ptr<QSemaphore>;

/// Returns a fake connection test that reports `predefinedResults` without using the network.
/// If `resultPermits` is set, the fake test waits for a permit before it reports each result.
inline ProbeTask scriptedTask(const QString &probe, const QString &target,
                              const QString &planFieldKey, const QList<ScriptedCheck> &script,
                              const ResultSemaphore &resultSemaphore = {})
{
    ProbeTask task;
    task.probe = probe;
    task.target = target;
    task.where = planFieldKey;
    for (const ScriptedCheck &check : script)
        task.checks.append({check.title.toLower(), check.title});
    task.run = [script, resultSemaphore](ProbeRun &run) {
        for (const ScriptedCheck &check : script) {
            constexpr int kPollIntervalMs = 10;
            while (resultSemaphore && !resultSemaphore->tryAcquire(1, kPollIntervalMs)) {
                if (run.remainingMs() == 0)
                    return;
            }
            run.report(check.title.toLower(), check.status, check.summary, check.hint, check.facts);
        }
    };
    return task;
}

/// Returns a fake connection test that reports nothing until it times out or is cancelled.
inline ProbeTask hangingTask(const QString &probe, const QString &target,
                             const QString &planFieldKey)
{
    return scriptedTask(probe, target, planFieldKey,
                        {{QStringLiteral("Answer"), ProbeStatus::Failed}},
                        std::make_shared<QSemaphore>());
}

} // namespace das::test
