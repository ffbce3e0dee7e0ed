#include "operate/status/reindex.h"

#include <QDeadlineTimer>
#include <QThread>

#include <limits>

namespace das {

namespace {

struct TablePeriod {
    QString table;
    TimeSpan period;
};

/// Returns the timestamps of the summaries that a script may have overwritten during `period`. Such
/// a summary has the beginning of its hour, day or month, in the server's time zone.
QList<TimeSpan> periodsOfSummaries(const TimeSpan &period)
{
    const TimeSpan days{period.from.addDays(-1), period.to};
    const QDate firstDay = days.from.toUTC().date();
    const QDateTime month = firstDay.addDays(1 - firstDay.day()).startOfDay(Qt::UTC);
    return {days, {month.addDays(-1), std::min(month.addDays(1), days.from)}};
}

/// Returns the periods of `table` that must be indexed again. A table without an index has none.
NodeResult<QList<TimeSpan>> periodsToReindex(const RestClient &client, const QString &table,
                                             const QList<TimeSpan> &periods)
{
    return client.isIndexed(table).and_then([&](bool isIndexed) -> NodeResult<QList<TimeSpan>> {
        if (!isIndexed)
            return QList<TimeSpan>();
        return client.hasSummaries(table).transform([&periods](bool hasSummaries) {
            QList<TimeSpan> parts;
            for (const TimeSpan &period : periods)
                parts += hasSummaries ? periodsOfSummaries(period) : QList{period};
            return parts;
        });
    });
}

NodeResult<QList<TablePeriod>> requestReindexing(const RestClient &client,
                                                 const QList<TimeSpan> &gaps)
{
    const NodeResult<QStringList> tables = client.tableNames();
    if (!tables)
        return std::unexpected(tables.error());
    QList<TablePeriod> requested;
    for (const QString &table : *tables) {
        const NodeResult<QList<TimeSpan>> periods = periodsToReindex(client, table, gaps);
        if (!periods)
            return std::unexpected(periods.error());
        for (const TimeSpan &part : *periods) {
            if (const NodeResult<> accepted = client.requestReindexing(table, part); !accepted)
                return std::unexpected(accepted.error());
            requested.append({table, part});
        }
    }
    return requested;
}

/// Returns true if the store has no more records than the search that has counted the fewest. Each
/// search asks a random copy of each shard, so one alone proves little.
bool isFullyIndexed(const RestClient &client, const TablePeriod &part)
{
    constexpr int kSearchCount = 10;
    qint64 checkedCount = std::numeric_limits<qint64>::max();
    for (int i = 0; i < kSearchCount; ++i) {
        const NodeResult<qint64> count = client.countIndexedRecords(part.table, part.period);
        if (!count)
            return false;
        if (*count >= checkedCount)
            continue;
        const NodeResult<QDateTime> further = client.findRecord(part.table, part.period, *count);
        if (!further || further->isValid())
            return false;
        if (*count == 0)
            break;
        checkedCount = *count;
    }
    return true;
}

ReindexResult waitUntilIndexed(const RestClient &client, QList<TablePeriod> parts,
                               const ReindexOptions &options)
{
    constexpr int kPauseMilliseconds = 1000;
    const QDeadlineTimer deadline(options.timeLimit);
    while (!parts.isEmpty()) {
        if (isFullyIndexed(client, parts.first()))
            parts.removeFirst();
        else
            QThread::msleep(kPauseMilliseconds);
        if (!parts.isEmpty() && (deadline.hasExpired() || options.isCancelled()))
            return ReindexResult::Unfinished;
    }
    return ReindexResult::Complete;
}

} // namespace

NodeResult<ReindexResult> reindex(const RestClient &client, const QList<TimeSpan> &periods,
                                  const ReindexOptions &options)
{
    return requestReindexing(client, periods).transform([&](const QList<TablePeriod> &parts) {
        return options.canCheck || parts.isEmpty() ? waitUntilIndexed(client, parts, options)
                                                   : ReindexResult::NotCheckable;
    });
}

} // namespace das
