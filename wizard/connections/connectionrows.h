#pragma once

#include "connections/connectiontests.h"

namespace das {

/// The contents of one row in the list of connection test results.
struct ConnectionResultRow {
    QString icon = {};       ///< The name of an icon in resources/icons.
    QString statusText = {}; ///< The meaning of the icon in words, such as "passed".
    QString title = {};
    QString text = {}; ///< The result of the test.
    QString hint = {}; ///< Advice for the user; may be empty.
    /// The tool tip of a row that summarizes a tested server. It lists the results of all checks.
    QString toolTip = {};
    QString fixButtonText = {}; ///< The text of the fix button; empty if the row has no button.
    QStringList databases = {}; ///< The databases that the fix button creates.
    /// The text that the "Copy setting" button puts on the clipboard. It is a recommended database
    /// server setting, such as "max_connections = 300".
    QString recommendedServerSetting = {};
    QString fixId = {};      ///< The fix that the button applies; see databasefixes.h.
    QString target = {};     ///< The tested server, to which that fix applies.
    bool isOutdated = false; ///< Whether the tested settings have changed since the test.

    bool operator==(const ConnectionResultRow &) const = default;
};

/// Returns one result row for each check (test step) of each server. Servers that have not been
/// tested get no rows.
QList<ConnectionResultRow> resultRowPerTestStep(const QList<ConnectionTest> &tests);

/// Returns the result rows grouped by tested server. A server without problems gets one row; any
/// other server gets one row for each warning and failure.
///
/// If there would be more than `maxRows` rows, the problems come first, and summary rows such as
/// "188 passed" replace the remaining rows.
QList<ConnectionResultRow> rowsGroupedByServer(const QList<ConnectionTest> &tests,
                                               qsizetype maxRows);

/// Returns the list of strings that a connection test has stored in `report` under `reportKey`. For
/// example, the key "missing" gives the names of the missing databases. The list is empty if the
/// key is absent.
QStringList stringListFromReport(const ProbeReport &report, const QString &reportKey);

/// Returns the display name of a kind of connection test: "HBase" for "hbase". Returns `probe`
/// itself if the name is unknown.
QString connectionTestTitle(const QString &probe);

} // namespace das
