#pragma once

/// \file
/// Declares how recent the records of the user's own tables are. ClusterMonitor measures that, and
/// the verdicts Storing and Summaries rest on it.

#include <QDateTime>
#include <QList>

#include <array>
#include <chrono>
#include <optional>

namespace das {

/// The REST API cannot sort, so the age of a table's newest record is only known to be below one of
/// the limits in kRecordAgeLimits.
enum class RecordAge : quint8 { UnderMinute, UnderTenMinutes, UnderHour, UnderDay, NoneInLastDay };

/// The upper limit of each RecordAge, except for the last one.
inline constexpr std::array<std::chrono::seconds, 4> kRecordAgeLimits{
    std::chrono::minutes(1), std::chrono::minutes(10), std::chrono::hours(1),
    std::chrono::hours(24)};

enum class TableKind : quint8 {
    Events,
    Summaries, ///< The table has the results of Spark scripts.
};

struct MeasuredTable {
    QString name;
    TableKind kind = TableKind::Events;
    /// The timestamp of the newest record that was seen. It is invalid if none was.
    QDateTime newestRecordTime = {};
};

struct TableMeasurement {
    QDateTime time = {}; ///< The moment of the measurement. It is invalid if nothing was measured.
    QString obstacle = {}; ///< A translated sentence that says why nothing was measured.
    QList<MeasuredTable> tables = {};
    int skippedTableCount = 0; ///< The number of further tables, for which there was no time.

    RecordAge ageOf(const MeasuredTable &table) const;
    /// Returns the age of the newest record in all tables of `kind`, or std::nullopt if that is
    /// unknown or there is no such table.
    std::optional<RecordAge> newestAge(TableKind kind) const;
    /// Returns the timestamp of the newest event that was seen, or an invalid time.
    QDateTime newestEventTime() const;

    /// Returns a translated sentence such as "The newest event is less than a minute old".
    QString describeNewest(TableKind kind) const;
    /// Returns such a sentence about one table.
    QString describeTable(const MeasuredTable &table) const;
    /// Returns one translated line about all tables, or about the obstacle.
    QString summary() const;
};

} // namespace das
