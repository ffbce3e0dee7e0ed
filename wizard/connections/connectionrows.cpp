#include "connections/connectionrows.h"

#include "services/databases/databasefixes.h"
#include "services/probecatalog.h"
#include "services/probestate.h"
#include "support/text.h"

#include <QJsonArray>

#include <algorithm>

namespace das {

namespace {

/// Sets the icon and status text of a row in the test results. An outdated row, whose settings were
/// edited after the test, always gets the status "test outdated". If it was a failure or a warning,
/// it gets the icon of a warning.
void setStatusIcon(ConnectionResultRow &row, const QString &icon, const QString &statusText)
{
    const bool isProblem = icon == "error"_L1 || icon == "warning"_L1;
    const QString outdatedIcon = isProblem ? u"warning"_s : u"todo"_s;
    row.icon = row.isOutdated ? outdatedIcon : icon;
    row.statusText = row.isOutdated ? Text::tr("test outdated") : statusText;
}

void setStatus(ConnectionResultRow &row, ProbeStatus status)
{
    switch (status) {
    case ProbeStatus::Passed:
        return setStatusIcon(row, u"ok"_s, Text::tr("passed", "a test"));
    case ProbeStatus::Warned:
        return setStatusIcon(row, u"warning"_s, Text::tr("warning"));
    case ProbeStatus::Failed:
        return setStatusIcon(row, u"error"_s, Text::tr("failed"));
    case ProbeStatus::Skipped:
        break;
    }
    setStatusIcon(row, u"skipped"_s, Text::tr("skipped"));
}

/// Sets the icon and text of a row whose test step has no result yet. The text is "testing",
/// "waiting" or "not tested: stopped".
void markRowAsNotYetTested(ConnectionResultRow &row, ConnectionTestState state,
                           bool isCheckInProgress)
{
    if (state != ConnectionTestState::Running) {
        row.text = Text::tr("not tested: stopped");
        return setStatus(row, ProbeStatus::Skipped);
    }
    row.icon = isCheckInProgress ? u"running"_s : u"todo"_s;
    row.text = isCheckInProgress ? Text::tr("testing") : Text::tr("waiting");
    row.statusText = row.text;
}

void setFixButtonFromReport(ConnectionResultRow &row, const ProbeReport &report)
{
    if (row.isOutdated || report.status == ProbeStatus::Passed)
        return;
    if (report.probe == kDatabaseProbeName && report.check == "databases"_L1) {
        row.databases = stringListFromReport(report, u"missing"_s);
        const QStringList uncreatableDatabases = stringListFromReport(report, u"notCreatable"_s);
        row.databases.removeIf([&uncreatableDatabases](const QString &name) {
            return uncreatableDatabases.contains(name);
        });
    }
    const int advisedMaxConnections =
        report.check == "connections"_L1 ? report.facts.value(u"advised"_s).toInt() : 0;
    if (!row.databases.isEmpty()) {
        row.fixButtonText =
            Text::tr("Create %n databases...", nullptr, static_cast<int>(row.databases.size()));
    } else if (advisedMaxConnections > 0) {
        row.fixButtonText = Text::tr("Copy setting");
        row.recommendedServerSetting = u"max_connections = %1"_s.arg(advisedMaxConnections);
    } else if (report.facts.contains(kSuggestedFixJsonKey)) {
        row.fixId = report.facts.value(kSuggestedFixJsonKey).toString();
        row.target = report.target;
        row.fixButtonText = row.fixId == kCreateTablesFixId
                                ? Text::tr("Create tables...")
                                : fixSuggestedByDatabaseTest(row.fixId, row.target).label;
    }
}

ConnectionResultRow rowForReport(const ProbeReport &report, bool isOutdated)
{
    ConnectionResultRow row{.title = report.title,
                            .text = report.summary,
                            .hint = report.hint,
                            .isOutdated = isOutdated};
    setStatus(row, report.status);
    setFixButtonFromReport(row, report);
    return row;
}

QString toolTipWithStepResults(const ConnectionTest &test)
{
    QStringList lines;
    for (const ProbeReport &report : test.reports)
        lines.append(report.title + u": "_s + report.summary);
    return lines.join(u'\n');
}

/// Prefixes `summary` with the name of the tested server, unless `summary` already contains it.
QString prefixWithServerName(const ConnectionTest &test, const QString &summary)
{
    if (summary.isEmpty() || summary.contains(test.task.target))
        return summary.isEmpty() ? test.task.target : summary;
    return test.task.target + u": "_s + summary;
}

/// Returns a single row that summarizes all checks of one server. It is used for servers whose
/// checks have reported no warning or failure.
ConnectionResultRow overviewRowForServer(const ConnectionTest &test)
{
    ConnectionResultRow row{.title = connectionTestTitle(test.task.probe),
                            .toolTip = toolTipWithStepResults(test),
                            .isOutdated = test.isStale};
    QStringList summaries;
    for (const ProbeReport &report : test.reports) {
        if (report.status == ProbeStatus::Passed && !summaries.contains(report.summary))
            summaries.append(report.summary);
    }
    if (test.state != ConnectionTestState::Done) {
        markRowAsNotYetTested(row, test.state, true);
        row.text = test.task.target + u", "_s + row.text;
        return row;
    }
    setStatus(row, worstStatus(test.reports));
    if (summaries.isEmpty() && !test.reports.isEmpty())
        summaries.append(test.reports.first().summary);
    row.text = prefixWithServerName(test, summaries.join("; "_L1));
    return row;
}

QList<ConnectionResultRow> rowsForServer(const ConnectionTest &test)
{
    QList<ConnectionResultRow> rows;
    for (const ProbeReport &report : test.reports) {
        if (report.status != ProbeStatus::Failed && report.status != ProbeStatus::Warned)
            continue;
        ConnectionResultRow row = rowForReport(report, test.isStale);
        row.title = connectionTestTitle(report.probe);
        row.text = prefixWithServerName(test, report.summary);
        row.toolTip = toolTipWithStepResults(test);
        rows.append(row);
    }
    return rows.isEmpty() ? QList<ConnectionResultRow>{overviewRowForServer(test)} : rows;
}

/// Returns a row with a summary text such as "188 passed". The icon, status and title are copied
/// from `templateRow`.
ConnectionResultRow summaryRow(const ConnectionResultRow &templateRow, const QString &text)
{
    return {.icon = templateRow.icon,
            .statusText = templateRow.statusText,
            .title = templateRow.title,
            .text = text,
            .isOutdated = templateRow.isOutdated};
}

bool hasNoProblem(const ConnectionResultRow &row)
{
    return row.icon == "ok"_L1 || row.icon == "todo"_L1 || row.icon == "running"_L1;
}

/// Returns one summary row for each status among `rows`, such as "188 passed".
QList<ConnectionResultRow> summarizeRowsByStatus(const QList<ConnectionResultRow> &rows)
{
    QList<ConnectionResultRow> summaries;
    for (const ConnectionResultRow &row : rows) {
        if (std::ranges::find(summaries, row.icon, &ConnectionResultRow::icon) != summaries.end())
            continue;
        const auto count = std::ranges::count(rows, row.icon, &ConnectionResultRow::icon);
        summaries.append(
            summaryRow(row, Text::tr("%1 %2").arg(QString::number(count), row.statusText)));
    }
    return summaries;
}

/// Shortens a list of test results that has more than `maxRows` rows. Warnings and failures move to
/// the top, and the other results are collapsed into rows such as "188 passed".
QList<ConnectionResultRow> collapseExcessRows(QList<ConnectionResultRow> rows, qsizetype maxRows)
{
    if (rows.size() <= maxRows)
        return rows;
    std::stable_partition(rows.begin(), rows.end(),
                          [](const ConnectionResultRow &row) { return !hasNoProblem(row); });
    const qsizetype problemCount =
        std::distance(rows.begin(), std::ranges::find_if(rows, hasNoProblem));
    const QList<ConnectionResultRow> summaries = summarizeRowsByStatus(rows.sliced(problemCount));
    const qsizetype maxProblemRows = maxRows - summaries.size();
    const qsizetype shownProblemCount =
        problemCount <= maxProblemRows ? problemCount : std::max<qsizetype>(1, maxProblemRows - 1);
    QList<ConnectionResultRow> shownRows = rows.first(shownProblemCount);
    if (shownProblemCount < problemCount)
        shownRows.append(summaryRow(rows[shownProblemCount],
                                    Text::tr("%1 similar").arg(problemCount - shownProblemCount)));
    return shownRows + summaries;
}

} // namespace

QList<ConnectionResultRow> resultRowPerTestStep(const QList<ConnectionTest> &tests)
{
    QList<ConnectionResultRow> rows;
    for (const ConnectionTest &test : tests) {
        if (test.state == ConnectionTestState::Untested)
            continue;
        bool isCheckInProgress = true;
        for (const ProbeCheck &check : test.task.checks) {
            const auto report = std::ranges::find(test.reports, check.id, &ProbeReport::check);
            if (report != test.reports.end()) {
                rows.append(rowForReport(*report, test.isStale));
                continue;
            }
            ConnectionResultRow row{.title = check.title,
                                    .isOutdated =
                                        test.isStale && test.state != ConnectionTestState::Running};
            markRowAsNotYetTested(row, test.state, std::exchange(isCheckInProgress, false));
            rows.append(row);
        }
    }
    return rows;
}

QList<ConnectionResultRow> rowsGroupedByServer(const QList<ConnectionTest> &tests,
                                               qsizetype maxRows)
{
    QList<ConnectionResultRow> rows;
    for (const ConnectionTest &test : tests) {
        if (test.state != ConnectionTestState::Untested)
            rows.append(rowsForServer(test));
    }
    return collapseExcessRows(rows, maxRows);
}

QString connectionTestTitle(const QString &probe)
{
    const QList<Probe> &allTestKinds = probeCatalog();
    const auto matchingTestKind = std::ranges::find(allTestKinds, probe, &Probe::name);
    return matchingTestKind == allTestKinds.end() ? probe : matchingTestKind->title;
}

QStringList stringListFromReport(const ProbeReport &report, const QString &reportKey)
{
    return report.facts.value(reportKey).toVariant().toStringList();
}

} // namespace das
