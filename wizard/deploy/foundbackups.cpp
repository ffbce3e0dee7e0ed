#include "deploy/foundbackups.h"

#include "apply/restorehomes.h"
#include "plan/planjson.h"
#include "rollout/rolloutrecords.h"
#include "steps/stepnames.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>

#include <algorithm>

namespace das {

namespace {

/// `today` and `yesterday` get the time of day.
QString dateText(const QDateTime &when, const QString &today, const QString &yesterday)
{
    const qint64 days = when.date().daysTo(QDate::currentDate());
    if (days != 0 && days != 1)
        return QLocale().toString(when, QLocale::ShortFormat);
    return (days == 0 ? today : yesterday)
        .arg(QLocale().toString(when.time(), QLocale::ShortFormat));
}

/// "today, 14:21": inside a sentence.
QString momentText(const QDateTime &when)
{
    return dateText(when, Text::tr("today, %1"), Text::tr("yesterday, %1"));
}

BackupRow backupRow(const QString &name, const QDateTime &time, const QString &what,
                    qsizetype homes)
{
    const QString when = dateText(time, Text::tr("Today, %1"), Text::tr("Yesterday, %1"));
    return {name, time, when, momentText(time), what, static_cast<int>(homes)};
}

QJsonObject planOf(const BackupTime &time)
{
    const Result<QByteArray> bytes =
        readRegularFile(time.sets.first().folder() + u"/plan.dasplan"_s);
    return QJsonDocument::fromJson(bytes.value_or(QByteArray())).object();
}

QJsonObject planOf(const RolloutRecord &record)
{
    return QJsonDocument::fromJson(planToJson(record.plan)).object();
}

/// The steps on which two plans differ: "Databases, Nodes and roles".
QString differenceOf(const QJsonObject &older, const QJsonObject &newer)
{
    QStringList titles;
    if (older.isEmpty() || newer.isEmpty())
        return {};
    for (const QString &step : stepIds()) {
        for (const QString &key : (older.keys() + newer.keys())) {
            if (stepOfKey(key) == step && older[key] != newer[key] &&
                !titles.contains(stepTitle(step)))
                titles.append(stepTitle(step));
        }
    }
    return titles.join(u", "_s);
}

/// `times`: newest first.
QString whatWasWritten(qsizetype index, const QList<BackupTime> &times)
{
    const BackupSet &set = times[index].sets.first();
    if (!set.backTo.isEmpty()) {
        const auto to = std::ranges::find(times, set.backTo, &BackupTime::name);
        return to == times.cend()
                   ? Text::tr("Restored")
                   : Text::tr("Restored to the files before %1").arg(momentText(to->time));
    }
    if (index + 1 == times.size())
        return Text::tr("First deployment");
    if (set.homes.isEmpty())
        return Text::tr("Deployed with node bundles");
    const auto older =
        std::find_if(times.begin() + index + 1, times.end(),
                     [](const BackupTime &time) { return time.sets.first().backTo.isEmpty(); });
    const QString difference =
        older == times.end() ? QString() : differenceOf(planOf(*older), planOf(times[index]));
    return difference.isEmpty() ? Text::tr("Deployed on this computer")
                                : Text::tr("Deployed on this computer: %1").arg(difference);
}

BackupHome homeOf(const NodePlan &node, const QList<RestoredFile> &files)
{
    BackupHome home{.node = node.id, .home = node.home, .files = files};
    QDateTime editedAt;
    for (const RestoredFile &file : editedFiles(home)) {
        const QFileInfo info(node.home + u'/' + file.file.path);
        const QDateTime time = info.exists() ? info.lastModified() : QDateTime::currentDateTime();
        editedAt = editedAt.isValid() ? std::min(editedAt, time) : time;
    }
    home.editedAt = editedAt.isValid() ? momentText(editedAt) : QString();
    return home;
}

/// What apply.sh wrote into homes of this machine during a deployment is told with that.
bool isOfRollout(const BackupTime &time, const QList<RolloutRecord> &records)
{
    constexpr qint64 kMaxRolloutLength = 3600; // seconds
    return time.sets.first().homes.isEmpty() &&
           std::ranges::any_of(records, [&time](const RolloutRecord &record) {
               const qint64 before = time.time.secsTo(record.time);
               return before >= 0 && before < kMaxRolloutLength;
           });
}

QList<BackupRow> rowsOf(const QList<BackupTime> &times, const QList<RolloutRecord> &records)
{
    QList<BackupRow> rows;
    for (qsizetype i = 0; i < times.size(); ++i) {
        const BackupTime &time = times[i];
        if (isOfRollout(time, records))
            continue;
        BackupRow row = backupRow(time.name, time.time, whatWasWritten(i, times), time.sets.size());
        for (const BackupSet &set : time.sets)
            row.files += static_cast<int>(set.files.size());
        rows.append(row);
    }
    return rows;
}

QList<BackupRow> rowsOf(const QList<RolloutRecord> &records)
{
    QList<BackupRow> rows;
    for (qsizetype i = 0; i < records.size(); ++i) {
        const RolloutRecord &record = records[i];
        const auto count = static_cast<int>(record.nodes.size());
        const QString difference = i + 1 == records.size()
                                       ? QString()
                                       : differenceOf(planOf(records[i + 1]), planOf(record));
        const QString what = Text::tr("Deployed to %n nodes over SSH", nullptr, count);
        BackupRow row =
            backupRow(record.file, record.time.toLocalTime(),
                      difference.isEmpty() ? what : u"%1: %2"_s.arg(what, difference), count);
        row.rolledOut = record.plan;
        row.rolledOut->nodes.removeIf(
            [&record](const NodePlan &node) { return !record.nodes.contains(node.id); });
        rows.append(row);
    }
    return rows;
}

/// Fills in what going back to the chosen time would change.
void findHomes(FoundBackups &found, const ClusterPlan &plan, const QStringList &here)
{
    const BackupRow &time = found.times[found.chosen];
    for (const NodePlan &node : time.rolledOut ? time.rolledOut->nodes : QList<NodePlan>())
        found.homes.append({.node = node.id, .home = node.home});
    if (time.rolledOut)
        return;
    QStringList homes = here;
    for (const NodePlan &node : plan.nodes) {
        if (!homes.removeOne(node.home))
            continue;
        const Result<QList<RestoredFile>> files = filesToRestore(time.name, node.home);
        if (!files)
            found.problem = files.error();
        else if (!files->isEmpty())
            found.homes.append(homeOf(node, *files));
    }
}

} // namespace

FoundBackups findBackups(const ClusterPlan &plan, const QString &name)
{
    FoundBackups found;
    QStringList homes;
    for (const NodePlan &node : plan.nodes) {
        if (!node.home.isEmpty() && QFileInfo(node.home).isDir() && !homes.contains(node.home))
            homes.append(node.home);
    }
    const Result<QStringList> interrupted = interruptedHomes(homes);
    if (interrupted && !interrupted->isEmpty()) {
        found.problem = {Text::tr("An earlier deployment was interrupted. Restore it first: choose "
                                  "\"On this computer\" on the other tab"),
                         interrupted->first()};
        return found;
    }
    const Result<QList<BackupTime>> times = backupTimes(homes);
    if (!times) {
        found.problem = times.error();
        return found;
    }
    const QList<RolloutRecord> records = rolloutRecords(plan);
    found.times = rowsOf(*times, records) + rowsOf(records);
    std::ranges::stable_sort(found.times, std::greater{}, &BackupRow::time);
    const auto chosen = std::ranges::find(found.times, name, &BackupRow::name);
    if (chosen != found.times.end())
        found.chosen = static_cast<int>(chosen - found.times.begin());
    else if (name == kNewestTime && !found.times.isEmpty())
        found.chosen = 0;
    if (found.chosen >= 0)
        findHomes(found, plan, homes);
    return found;
}

} // namespace das
