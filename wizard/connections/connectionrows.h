#pragma once

#include "connections/connectiontests.h"

namespace das {

/// The contents of one row in the list of connection test results.
struct ConnectionRow {
    QString icon = {};       ///< The name of an icon in resources/icons.
    QString statusText = {}; ///< The meaning of the icon in words, such as "passed".
    QString title = {};
    QString text = {};          ///< The result of the test.
    QString hint = {};          ///< Advice for the user; may be empty.
    QString duration = {};      ///< The formatted duration of the test; empty if unknown.
    QString toolTip = {};       ///< The results of all checks, if the row summarizes a target.
    QString fixLabel = {};      ///< The text of the fix button; empty if the row has no button.
    QStringList databases = {}; ///< The databases that the fix button creates.
    QString setting = {};       ///< The server setting that the fix button copies to the clipboard.
    bool isOutdated = false;    ///< Whether the tested settings have changed since the test.

    bool operator==(const ConnectionRow &) const = default;
};

/// Returns one row for each check of each target. Untested targets have no rows.
QList<ConnectionRow> rowsPerCheck(const QList<ConnectionTest> &tests);

/// Returns one row for each tested target, or one row for each of its warnings and failures.
///
/// If there would be more than `maxRows` rows, the problems come first, and summary rows such as
/// "188 passed" replace the remaining rows.
QList<ConnectionRow> rowsPerTarget(const QList<ConnectionTest> &tests, qsizetype maxRows);

/// Formats a duration for display, such as "38 ms" or "3.0 s".
QString durationText(std::chrono::milliseconds time);

/// Returns the string list that `report` stores under the key `fact`, or an empty list.
QStringList stringListFact(const ProbeReport &report, const QString &fact);

/// Returns the display name of a probe, such as "ZooKeeper". Returns `probe` if it is unknown.
QString probeTitle(const QString &probe);

} // namespace das
