#include "frame/session/connectionproblems.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns whether two servers have the same issue. A report with a button keeps its own row,
/// because the button applies to one server.
bool isSameProblem(const ProbeReport &a, const ProbeReport &b)
{
    return a.service == b.service && a.check == b.check && a.status == b.status &&
           a.where == b.where && a.hint == b.hint && a.facts.fix == SuggestedFix::None &&
           a.facts.foundValues.isEmpty() && b.facts.foundValues.isEmpty() &&
           advisedMaxConnections(a) == 0;
}

/// Returns one report for the servers in `group`. Its summary is that of the first, and its hint
/// lists what the others have reported.
ProbeReport mergedReport(const QList<ProbeReport> &group)
{
    ProbeReport merged = group.first();
    merged.summary = Text::tr("%1 (likewise for %n more servers)", nullptr, int(group.size() - 1))
                         .arg(summaryWithServer(merged));
    QStringList lines;
    for (const ProbeReport &report : group.mid(1, kMaxNamedServers - 1))
        lines.append(summaryWithServer(report));
    merged.hint = (lines << merged.hint).join(u'\n').trimmed();
    return merged;
}

} // namespace

bool offersToCreateDatabases(const ProbeReport &report)
{
    return report.facts.fix == SuggestedFix::CreateDatabases;
}

bool isProblemReport(const ProbeReport &report)
{
    // The table of databases shows missing databases and tables. Their report has advice only if
    // something else is wrong, such as the case of a name.
    const bool isShownInTable =
        offersToCreateDatabases(report) || report.facts.fix == SuggestedFix::CreateTables;
    if (report.status == State::Warning)
        return !isShownInTable || !report.hint.isEmpty();
    return report.status == State::Error;
}

QString summaryWithServer(const ProbeReport &report)
{
    const bool namesServer = report.summary.contains(report.target) ||
                             report.summary.endsWith(u' ' + readHost(report.target).name);
    return namesServer ? report.summary : report.target + u": "_s + report.summary;
}

QList<ProbeReport> mergedProblems(const QList<ProbeReport> &reports)
{
    QList<QList<ProbeReport>> groups;
    for (const ProbeReport &report : reports) {
        if (!isProblemReport(report))
            continue;
        const auto group = std::ranges::find_if(groups, [&](const QList<ProbeReport> &candidate) {
            return isSameProblem(candidate.first(), report);
        });
        (group == groups.end() ? groups.emplaceBack() : *group).append(report);
    }
    const bool hasSeveralServers = std::ranges::any_of(
        reports, [&](const ProbeReport &report) { return report.target != reports[0].target; });
    QList<ProbeReport> problems;
    for (const QList<ProbeReport> &group : std::as_const(groups)) {
        problems.append(group.size() == 1 ? group.first() : mergedReport(group));
        if (group.size() == 1 && hasSeveralServers)
            problems.last().summary = summaryWithServer(group.first());
    }
    std::ranges::stable_sort(problems, std::ranges::greater(), &ProbeReport::status);
    return problems;
}

int advisedMaxConnections(const ProbeReport &report)
{
    return report.facts.connections ? report.facts.connections->advised : 0;
}

} // namespace das
