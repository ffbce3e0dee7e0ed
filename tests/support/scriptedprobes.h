#pragma once

#include "probe/probe.h"

#include <QSemaphore>

#include <memory>

namespace das::test {

/// The result that one check of a scripted task reports. The check ID is the title in lower case.
struct ScriptedCheck {
    QString title;
    ProbeStatus status = ProbeStatus::Passed;
    QString summary = {};
    QString hint = {};
    QJsonObject facts = {};
};

/// A semaphore that lets a scripted task report one check for each permit. Like a real probe, a
/// waiting task notices a cancellation quickly.
using Gate = std::shared_ptr<QSemaphore>;

/// Returns a task that reports the results in `script` without opening a connection. If `gate` is
/// null, the task reports all results immediately.
inline ProbeTask scriptedTask(const QString &probe, const QString &target, const QString &where,
                              const QList<ScriptedCheck> &script, const Gate &gate = {})
{
    ProbeTask task;
    task.probe = probe;
    task.target = target;
    task.where = where;
    for (const ScriptedCheck &check : script)
        task.checks.append({check.title.toLower(), check.title});
    task.run = [script, gate](ProbeRun &run) {
        for (const ScriptedCheck &check : script) {
            constexpr int kPollIntervalMs = 10;
            while (gate && !gate->tryAcquire(1, kPollIntervalMs)) {
                if (run.remainingMs() == 0)
                    return;
            }
            run.report(check.title.toLower(), check.status, check.summary, check.hint, check.facts);
        }
    };
    return task;
}

/// Returns a task that reports nothing until it times out or is cancelled.
inline ProbeTask hangingTask(const QString &probe, const QString &target, const QString &where)
{
    return scriptedTask(probe, target, where, {{QStringLiteral("Answer"), ProbeStatus::Failed}},
                        std::make_shared<QSemaphore>());
}

} // namespace das::test
