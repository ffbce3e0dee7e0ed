#include "connections/connectionstatus.h"

#include "connections/connectionrows.h"
#include "plan/databases.h"
#include "support/text.h"

#include <QLocale>

namespace das {

QString serviceTitlesForPasswords(const ClusterPlan &plan, const QStringList &passwordNames)
{
    QStringList titles;
    for (const QString &name : passwordNames) {
        const auto usesPassword = [&](const DatabaseConnection &connection) {
            return passwordName(plan, connection) == name;
        };
        const auto connection = std::ranges::find_if(plan.connections, usesPassword);
        titles.append(name == kSvnPasswordName               ? u"Subversion"_s
                      : connection == plan.connections.end() ? name
                                                             : QString(connection->type->title));
    }
    titles.removeDuplicates();
    return titles.join(u", "_s);
}

QString failedTestsText(int count)
{
    return Text::tr("%n connections failed", nullptr, count);
}

StepStatus statusWithFailedTests(const StepStatus &pageStatus, const ConnectionTestCounts &counts)
{
    if (pageStatus.state != StepState::Complete && pageStatus.state != StepState::NotVisited)
        return pageStatus;
    StepStatus status = pageStatus;
    status.warnings += counts.warnedCount;
    if (counts.failedCount > 0) {
        status.summary = failedTestsText(counts.failedCount);
        status.state = StepState::Warning;
    }
    return status;
}

StepStatus statusWithPendingTests(const StepStatus &pageStatus, const ConnectionTestCounts &counts)
{
    const StepStatus untestedStatus{
        Text::tr("%n connections not tested", nullptr, counts.notPassedCount),
        StepState::NotVisited};
    return statusWithFailedTests(counts.notPassedCount > 0 ? untestedStatus : pageStatus, counts);
}

QString progressText(const ConnectionTestCounts &counts, qsizetype finishedCount,
                     qsizetype totalCount, const QString &nothingChangedMessage)
{
    if (counts.runningCount > 0)
        return Text::tr("Testing %1 of %2. You can keep working.")
            .arg(finishedCount)
            .arg(totalCount);
    if (!counts.lastTestEndedAt.isValid())
        return {};
    const QString endTimeText = QLocale().toString(counts.lastTestEndedAt.time(), u"HH:mm"_s);
    if (counts.isStale)
        return Text::tr("Changed since the test at %1").arg(endTimeText);
    if (counts.stoppedCount > 0)
        return Text::tr("Stopped at %1. %2").arg(endTimeText, nothingChangedMessage);
    return Text::tr("Tested at %1 in %2. %3")
        .arg(endTimeText, durationText(counts.duration), nothingChangedMessage);
}

} // namespace das
