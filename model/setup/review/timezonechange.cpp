#include "setup/review/timezonechange.h"

#include "base/plan/timezones.h"
#include "base/support/text.h"

namespace das {

namespace {

/// Returns true if a process in `observedZone` gets another zone through `change`, or if that is
/// unknown.
bool movesClock(const TimeZoneChange &change, const QString &observedZone,
                const NodeInstallation &state)
{
    const QString before = observedZone.isEmpty() ? change.before : observedZone;
    return !isSameTimeZone(before.isEmpty() ? state.hostTimeZone : before,
                           change.after.isEmpty() ? state.hostTimeZone : change.after);
}

} // namespace

std::optional<TimeZoneChange> findTimeZoneChange(const ProductProfile &profile,
                                                 const QList<FileChange> &files,
                                                 const NodeInstallation &state,
                                                 const std::optional<ClusterPlan> &nextPlan)
{
    std::optional<TimeZoneChange> change =
        findChangedTimeZoneSetting(profile, files, kServerTimeZoneEditId);
    if (change && movesClock(*change, state.serverTimeZone, state))
        return change;
    change = findChangedTimeZoneSetting(profile, files, kExecutorTimeZoneEditId);
    if (!change || !movesClock(*change, state.executorTimeZone, state))
        return std::nullopt;
    // The executors' setting also comes and goes with the role of an analyzer.
    const std::optional<ClusterPlan> stored = state.history.storedPlan();
    return stored && nextPlan && stored->cluster.timeZone == nextPlan->cluster.timeZone
               ? std::nullopt
               : change;
}

QString describeTimeZoneChange(const TimeZoneChange &change, bool isFilesOnly)
{
    QStringList sentences{
        change.after.isEmpty()
            ? Text::tr("The time zone changes from %1 to that of each host.").arg(change.before)
        : change.before.isEmpty()
            ? Text::tr("The time zone changes from that of each host to %1.").arg(change.after)
            : Text::tr("The time zone changes from %1 to %2.").arg(change.before, change.after),
        Text::tr("The days then begin at another hour, so Spark can overwrite the latest daily and "
                 "monthly sums with wrong ones. An undo does not repair them.")};
    if (isFilesOnly)
        sentences.append(Text::tr("Stop the servers of all nodes before you start any of them."));
    return sentences.join(u' ');
}

} // namespace das
