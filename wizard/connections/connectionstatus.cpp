#include "connections/connectionstatus.h"

#include "connections/connectionrows.h"
#include "plan/databases.h"
#include "support/text.h"

#include <QLocale>

namespace das {

QString passwordTitles(const ClusterPlan &plan, const QStringList &names)
{
    QStringList titles;
    for (const QString &name : names) {
        const auto isItsOwn = [&](const DatabaseConnection &connection) {
            return passwordName(plan, connection) == name;
        };
        const auto connection = std::ranges::find_if(plan.connections, isItsOwn);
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

StepStatus withFailedTests(const StepStatus &own, const ConnectionCounts &counts)
{
    if (own.state != StepState::Complete && own.state != StepState::NotVisited)
        return own;
    StepStatus status = own;
    status.warnings += counts.warned;
    if (counts.failed > 0) {
        status.summary = failedTestsText(counts.failed);
        status.state = StepState::Warning;
    }
    return status;
}

StepStatus withOpenTests(const StepStatus &own, const ConnectionCounts &counts)
{
    const StepStatus untested{Text::tr("%n connections not tested", nullptr, counts.notProved),
                              StepState::NotVisited};
    return withFailedTests(counts.notProved > 0 ? untested : own, counts);
}

QString progressText(const ConnectionCounts &counts, qsizetype done, qsizetype all,
                     const QString &untouched)
{
    if (counts.running > 0)
        return Text::tr("Testing %1 of %2. You can keep working.").arg(done).arg(all);
    if (!counts.testedAt.isValid())
        return {};
    const QString time = QLocale().toString(counts.testedAt.time(), u"HH:mm"_s);
    if (counts.isStale)
        return Text::tr("Changed since the test at %1").arg(time);
    if (counts.stopped > 0)
        return Text::tr("Stopped at %1. %2").arg(time, untouched);
    return Text::tr("Tested at %1 in %2. %3").arg(time, durationText(counts.took), untouched);
}

} // namespace das
