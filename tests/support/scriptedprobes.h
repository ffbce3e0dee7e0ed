#pragma once

#include "probe/probe.h"

#include <QSemaphore>

#include <memory>

namespace das::test {

/// The predefined result of one check in a fake connection test (see scriptedTask()). The check ID
/// is the title in lower case.
struct ScriptedCheck {
    QString title;
    ProbeStatus status = ProbeStatus::Passed;
    QString summary = {};
    QString hint = {};
    QJsonObject facts = {};
};

/// A semaphore with which a test controls the pace of a fake connection test: each permit releases
/// the result of one check. The fake test can still be cancelled while it waits.
using ResultSemaphore = std::shared_ptr<QSemaphore>;

/// Returns a fake connection test that reports the results in `script` without opening a
/// connection. Each result waits for a permit of the semaphore `resultSemaphore`, unless
/// `resultSemaphore` is null.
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
