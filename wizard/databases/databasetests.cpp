#include "databases/databasetests.h"

#include "connections/connectionrows.h"
#include "databases/databaseedits.h"
#include "plan/databaseservers.h"
#include "support/text.h"

#include <QJsonArray>

#include <algorithm>

namespace das {

namespace {

const QString kMissingDatabasesReportKey = u"missing"_s;
const QString kDatabasesCheckId = u"databases"_s;

/// Returns the report that lists the missing databases, or nullptr if the test did not get that
/// far.
const ProbeReport *databasesReport(const ConnectionTest &test)
{
    const auto found = std::ranges::find_if(test.reports, [](const ProbeReport &report) {
        return report.check == kDatabasesCheckId &&
               report.facts.contains(kMissingDatabasesReportKey);
    });
    return found == test.reports.end() ? nullptr : &*found;
}

StateText existingDatabaseState(const ProbeReport &report, const QString &name)
{
    const QJsonValue count = report.facts.value(u"tableCounts"_s).toObject().value(name);
    if (!count.isDouble())
        return {u"ok"_s, Text::tr("exists")};
    return {u"ok"_s,
            count.toInt() == 0 ? Text::tr("empty") : Text::tr("%n tables", nullptr, count.toInt())};
}

/// Returns whether the test panel hides `check`. Minor checks are hidden unless they found a
/// problem, and warnings about missing databases appear in the table instead.
bool isHiddenCheck(const QString &check, const ProbeReport *report)
{
    static const QStringList minorChecks{kDatabasesCheckId, u"tls"_s,      u"rights"_s,
                                         u"encoding"_s,     u"settings"_s, u"driver"_s};
    if (!minorChecks.contains(check))
        return false;
    if (report == nullptr || report->status == ProbeStatus::Passed ||
        report->status == ProbeStatus::Skipped)
        return true;
    return report->status == ProbeStatus::Warned && check == kDatabasesCheckId;
}

/// Returns `test` without the checks and reports that the test panel hides.
ConnectionTest withoutHiddenChecks(ConnectionTest test)
{
    const QList<ProbeReport> reports = test.reports;
    const auto reportOf = [&reports](const QString &check) {
        const auto found = std::ranges::find(reports, check, &ProbeReport::check);
        return found == reports.end() ? nullptr : &*found;
    };
    test.reports.removeIf(
        [](const ProbeReport &report) { return isHiddenCheck(report.check, &report); });
    test.task.checks.removeIf(
        [&](const ProbeCheck &check) { return isHiddenCheck(check.id, reportOf(check.id)); });
    return test;
}

} // namespace

StateText databaseState(const QList<ConnectionTest> &tests, const DatabaseConnection &connection,
                        const QStringList &names)
{
    const QString where = connectionKey(connection, "host"_L1);
    for (const ConnectionTest &test : tests) {
        if (test.task.where != where || test.state == TestState::Untested)
            continue;
        if (test.isStale)
            return {u"todo"_s, Text::tr("test outdated")};
        const ProbeReport *report = databasesReport(test);
        if (report == nullptr && test.state == TestState::Running)
            return {u"running"_s, Text::tr("testing")};
        if (report == nullptr)
            continue; // Another host of the same connection may have a report.
        const QStringList missing = stringListFromReport(*report, kMissingDatabasesReportKey);
        const QStringList notCreatable = stringListFromReport(*report, u"notCreatable"_s);
        const auto count = static_cast<int>(std::ranges::count_if(
            names, [&missing](const QString &name) { return missing.contains(name); }));
        const bool isNotCreatable = std::ranges::any_of(
            names, [&notCreatable](const QString &name) { return notCreatable.contains(name); });
        const QString icon = isNotCreatable ? u"warning"_s : u"todo"_s;
        if (count == names.size())
            return {icon, Text::tr("missing")};
        if (count > 0)
            return {icon, Text::tr("%1 of %2 missing").arg(count).arg(names.size())};
        return names.size() == 1 ? existingDatabaseState(*report, names.first())
                                 : StateText{u"ok"_s, Text::tr("all exist")};
    }
    return {u"todo"_s, Text::tr("not tested")};
}

QStringList databasesToCreate(const QList<ConnectionTest> &tests)
{
    QStringList names;
    for (const ConnectionTest &test : tests) {
        const ProbeReport *report = test.isStale ? nullptr : databasesReport(test);
        if (report == nullptr)
            continue;
        const QStringList notCreatable = stringListFromReport(*report, u"notCreatable"_s);
        for (const QString &name : stringListFromReport(*report, kMissingDatabasesReportKey)) {
            if (!notCreatable.contains(name) && !names.contains(name))
                names.append(name);
        }
    }
    return names;
}

QList<ConnectionRow> databaseRows(const QList<ConnectionTest> &tests, const ClusterPlan &plan)
{
    if (tests.size() == 1)
        return rowsPerCheck({withoutHiddenChecks(tests.first())});
    const ClusterPlan testedPlan = withConnectionsForUrls(plan);
    QList<ConnectionRow> rows;
    for (const ConnectionTest &test : tests) {
        const QString name = test.task.where.section(u'/', 1, 1);
        for (ConnectionRow row : rowsPerTarget({withoutHiddenChecks(test)}, tests.size())) {
            row.title = connectionTitle(connectionNamed(testedPlan, name));
            rows.append(row);
        }
    }
    return rows;
}

} // namespace das
