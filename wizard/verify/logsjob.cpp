#include "verify/logsjob.h"

#include <QFileInfo>
#include <QtConcurrentRun>

namespace das {

namespace {

constexpr int kStepsPerLog = 1000;

using Promise = QPromise<LogsAnswer>;

/// True if any log tells something else than before.
bool readAll(QList<LogFollower> &logs, const ClusterPlan &plan, Promise &promise)
{
    bool isNew = false;
    promise.setProgressRange(0, static_cast<int>(logs.size()) * kStepsPerLog);
    for (qsizetype i = 0; i < logs.size() && !promise.isCanceled(); ++i) {
        const auto begin = static_cast<int>(i) * kStepsPerLog;
        promise.setProgressValueAndText(begin, plan.nodes[i].id);
        const auto readProgress = [&](qint64 done, qint64 size) {
            promise.setProgressValueAndText(begin + static_cast<int>(done * kStepsPerLog / size),
                                            plan.nodes[i].id);
            return !promise.isCanceled();
        };
        isNew = logs[i].read(readProgress) || isNew;
    }
    return isNew;
}

QStringList watchableOf(const QList<LogFollower> &logs)
{
    QStringList paths;
    for (const LogFollower &log : logs) {
        if (log.file().isEmpty())
            continue;
        const QFileInfo file(log.file());
        if (file.exists())
            paths.append(log.file());
        if (QFileInfo::exists(file.path()))
            paths.append(file.path());
    }
    paths.removeDuplicates();
    return paths;
}

LogsAnswer answerOf(const LogsInput &input, Promise &promise)
{
    LogsAnswer answer;
    answer.logs = input.logs;
    answer.isNew = readAll(answer.logs, input.plan, promise) || !input.hasVerdicts;
    if (promise.isCanceled())
        return answer;
    answer.watchable = watchableOf(answer.logs);
    if (!answer.isNew)
        return answer;
    QList<Result<LogFacts>> nodes;
    for (const LogFollower &log : std::as_const(answer.logs))
        nodes.append(log.facts());
    answer.plan = input.plan;
    answer.verdicts = judgeCluster(*input.profile, input.plan, nodes);
    answer.summary = summaryOf(answer.verdicts);
    answer.causes = causesOf(answer.verdicts, answer.summary);
    return answer;
}

} // namespace

QFuture<LogsAnswer> readLogsLater(const LogsInput &input, QThreadPool &pool)
{
    return QtConcurrent::run(
        &pool, [input](Promise &promise) { promise.addResult(answerOf(input, promise)); });
}

} // namespace das
