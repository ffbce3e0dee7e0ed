#pragma once

#include "setup/services/probe.h"
#include "setup/services/probecatalog.h"

namespace das::test {

/// Runs the connection test `task` synchronously and returns one report per check. A check that did
/// not run has a report with the status "skipped".
inline QList<ProbeReport> runProbeTask(const ProbeTask &task,
                                       std::chrono::milliseconds timeout = std::chrono::seconds(10))
{
    QList<ProbeReport> reports;
    ProbeRun run(task, timeout, [&reports](const ProbeReport &report) { reports.append(report); });
    task.run(run);
    run.skipRemainingChecks(QStringLiteral("Not tested"));
    return reports;
}

/// Returns the report for the check named `name`, or an empty report if none exists.
inline ProbeReport reportForCheck(const QList<ProbeReport> &reports, const QString &name)
{
    for (const ProbeReport &report : reports) {
        if (checkName(report.check) == name)
            return report;
    }
    return {};
}

/// Returns the facts that `das-setup test --json` prints for the check named `name`.
inline QJsonObject printedFacts(const QList<ProbeReport> &reports, const QString &name)
{
    return factsAndDetailsToJson(reportForCheck(reports, name));
}

/// Formats `reports` as text, one line each, for substring checks and failure messages.
inline QString formatReports(const QList<ProbeReport> &reports)
{
    QString text;
    for (const ProbeReport &report : reports)
        text += probeStatusName(report.status) + QStringLiteral(" ") +
                serviceWithId(report.service).name + QStringLiteral(" ") + checkName(report.check) +
                QStringLiteral(" ") + report.target + QStringLiteral(": ") + report.summary +
                QStringLiteral(". ") + report.hint + QStringLiteral("\n");
    return text;
}

} // namespace das::test
