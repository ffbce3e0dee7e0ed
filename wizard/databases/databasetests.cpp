#include "databases/databasetests.h"

#include "connections/connectionrows.h"
#include "databases/databaseedits.h"
#include "plan/databaseservers.h"
#include "support/text.h"

#include <QJsonArray>

#include <algorithm>

namespace das {

namespace {

const QString kMissingDatabasesJsonKey = u"missing"_s;
const QString kDatabasesExistCheckId = u"databases"_s;

/// Returns the test report that lists the missing databases. Returns nullptr if there is none, for
/// example because the test could not connect to the server.
const ProbeReport *findMissingDatabasesReport(const ConnectionTest &test)
{
    const auto found = std::ranges::find_if(test.reports, [](const ProbeReport &report) {
        return report.check == kDatabasesExistCheckId &&
               report.facts.contains(kMissingDatabasesJsonKey);
    });
    return found == test.reports.end() ? nullptr : &*found;
}

StateText tableCountStatusText(const ProbeReport &report, const QString &name)
{
    const QJsonValue tableCount = report.facts.value(u"tableCounts"_s).toObject().value(name);
    if (!tableCount.isDouble())
        return {u"ok"_s, Text::tr("exists")};
    return {u"ok"_s, tableCount.toInt() == 0 ? Text::tr("empty")
                                             : Text::tr("%n tables", nullptr, tableCount.toInt())};
}

/// Returns whether the results panel hides a step of the connection test. Minor steps, such as the
/// TLS check, are hidden unless they found a problem. The warning about missing databases is also
/// hidden, because the table of databases already marks them as missing.
bool shouldHideTestStep(const QString &checkId, const ProbeReport *report)
{
    static const QStringList minorTestStepIds{kDatabasesExistCheckId, u"tls"_s,      u"rights"_s,
                                              u"encoding"_s,          u"settings"_s, u"driver"_s};
    if (!minorTestStepIds.contains(checkId))
        return false;
    if (report == nullptr || report->status == ProbeStatus::Passed ||
        report->status == ProbeStatus::Skipped)
        return true;
    return report->status == ProbeStatus::Warned && checkId == kDatabasesExistCheckId;
}

/// Returns a copy of the connection test without the minor steps that the results panel hides.
ConnectionTest withoutHiddenTestSteps(ConnectionTest test)
{
    const QList<ProbeReport> reports = test.reports;
    const auto findReportForCheck = [&reports](const QString &check) {
        const auto found = std::ranges::find(reports, check, &ProbeReport::check);
        return found == reports.end() ? nullptr : &*found;
    };
    test.reports.removeIf(
        [](const ProbeReport &report) { return shouldHideTestStep(report.check, &report); });
    test.task.checks.removeIf([&](const ProbeCheck &check) {
        return shouldHideTestStep(check.id, findReportForCheck(check.id));
    });
    return test;
}

} // namespace

StateText databaseExistenceState(const QList<ConnectionTest> &tests,
                                 const DatabaseConnection &connection,
                                 const QStringList &databaseNames)
{
    const QString hostSettingPath = connectionPlanKey(connection, "host"_L1);
    for (const ConnectionTest &test : tests) {
        if (test.task.where != hostSettingPath || test.state == ConnectionTestState::Untested)
            continue;
        if (test.isStale)
            return {u"todo"_s, Text::tr("test outdated")};
        const ProbeReport *report = findMissingDatabasesReport(test);
        if (report == nullptr && test.state == ConnectionTestState::Running)
            return {u"running"_s, Text::tr("testing")};
        if (report == nullptr)
            continue; // Try the test of the connection's next host, if it has several hosts.
        const QStringList missingDatabaseNames =
            stringListFromReport(*report, kMissingDatabasesJsonKey);
        const QStringList uncreatableDatabases = stringListFromReport(*report, u"notCreatable"_s);
        const auto missingDatabaseCount = static_cast<int>(
            std::ranges::count_if(databaseNames, [&missingDatabaseNames](const QString &name) {
                return missingDatabaseNames.contains(name);
            }));
        const bool hasUncreatableDatabase =
            std::ranges::any_of(databaseNames, [&uncreatableDatabases](const QString &name) {
                return uncreatableDatabases.contains(name);
            });
        const QString icon = hasUncreatableDatabase ? u"warning"_s : u"todo"_s;
        if (missingDatabaseCount == databaseNames.size())
            return {icon, Text::tr("missing")};
        if (missingDatabaseCount > 0)
            return {
                icon,
                Text::tr("%1 of %2 missing").arg(missingDatabaseCount).arg(databaseNames.size())};
        return databaseNames.size() == 1 ? tableCountStatusText(*report, databaseNames.first())
                                         : StateText{u"ok"_s, Text::tr("all exist")};
    }
    return {u"todo"_s, Text::tr("not tested")};
}

QStringList databasesToCreate(const QList<ConnectionTest> &tests)
{
    QStringList databaseNames;
    for (const ConnectionTest &test : tests) {
        const ProbeReport *report = test.isStale ? nullptr : findMissingDatabasesReport(test);
        if (report == nullptr)
            continue;
        const QStringList uncreatableDatabases = stringListFromReport(*report, u"notCreatable"_s);
        for (const QString &name : stringListFromReport(*report, kMissingDatabasesJsonKey)) {
            if (!uncreatableDatabases.contains(name) && !databaseNames.contains(name))
                databaseNames.append(name);
        }
    }
    return databaseNames;
}

QList<ConnectionResultRow> databaseTestResultRows(const QList<ConnectionTest> &tests,
                                                  const ClusterPlan &plan)
{
    if (tests.size() == 1)
        return resultRowPerTestStep({withoutHiddenTestSteps(tests.first())});
    const ClusterPlan planWithUrlConnections = withConnectionsAddedFromJdbcUrls(plan);
    QList<ConnectionResultRow> rows;
    for (const ConnectionTest &test : tests) {
        const QString name = test.task.where.section(u'/', 1, 1);
        for (ConnectionResultRow row :
             rowsGroupedByServer({withoutHiddenTestSteps(test)}, tests.size())) {
            row.title = connectionTitle(connectionNamed(planWithUrlConnections, name));
            rows.append(row);
        }
    }
    return rows;
}

} // namespace das
