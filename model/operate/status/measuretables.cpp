#include "operate/status/measuretables.h"

#include <QDeadlineTimer>

#include <algorithm>

namespace das {

namespace {

using namespace std::chrono_literals;

constexpr std::chrono::seconds kMeasurementTimeLimit = 10s;
/// A publisher's clock, which stamps its events, may be this far ahead.
constexpr std::chrono::seconds kClockTolerance = 1min;
/// A record of this age is recent enough to disprove an error that has just stopped recurring.
constexpr std::chrono::seconds kAgeOfFreshRecord = 10s;

/// Looks for a record of `table` in ever shorter periods before `now`, until one has none.
NodeResult<MeasuredTable> withNewestRecord(MeasuredTable table, const RestClient &client,
                                           const QDateTime &now)
{
    QList<std::chrono::seconds> ages(kRecordAgeLimits.rbegin(), kRecordAgeLimits.rend());
    for (const std::chrono::seconds age : ages << kAgeOfFreshRecord) {
        const TimeSpan period{now.addSecs(-age.count()), now.addSecs(kClockTolerance.count())};
        if (table.newestRecordTime >= period.from)
            continue;
        const NodeResult<QDateTime> timestamp = client.findRecord(table.name, period);
        if (!timestamp)
            return tl::unexpected(timestamp.error());
        if (!timestamp->isValid())
            break;
        table.newestRecordTime = *timestamp;
    }
    return table;
}

NodeResult<MeasuredTable> knownOrNewTable(const QString &name, const RestClient &client,
                                          const TableMeasurement &previous)
{
    const auto known = std::ranges::find(previous.tables, name, &MeasuredTable::name);
    if (known != previous.tables.end())
        return *known;
    return client.hasSummaries(name).map([&name](bool hasSummaries) {
        return MeasuredTable{name, hasSummaries ? TableKind::Summaries : TableKind::Events};
    });
}

} // namespace

NodeResult<TableMeasurement> measureTables(const RestClient &client,
                                           const TableMeasurement &previous)
{
    const QDeadlineTimer deadline(kMeasurementTimeLimit);
    TableMeasurement measurement{.time = QDateTime::currentDateTimeUtc()};
    const NodeResult<QStringList> names = client.tableNames();
    if (!names)
        return tl::unexpected(names.error());
    for (const QString &name : *names) {
        if (deadline.hasExpired())
            break;
        const NodeResult<MeasuredTable> table =
            knownOrNewTable(name, client, previous).and_then([&](const MeasuredTable &known) {
                return withNewestRecord(known, client, measurement.time);
            });
        if (!table)
            return tl::unexpected(table.error());
        measurement.tables.append(*table);
    }
    measurement.skippedTableCount = int(names->size() - measurement.tables.size());
    return measurement;
}

} // namespace das
