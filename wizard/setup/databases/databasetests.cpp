#include "setup/databases/databasetests.h"

#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/support/text.h"
#include "setup/services/assessreadiness.h"

#include <algorithm>

namespace das {

namespace {

const QString kMissingDatabasesJsonKey = u"missing"_s;
const QString kDatabasesExistCheckId = u"databases"_s;

/// Returns the list of strings that a connection test has stored in `report` under `reportKey`. For
/// example, the key "missing" gives the names of the missing databases. The list is empty if the
/// key is absent.
QStringList stringListFromReport(const ProbeReport &report, const QString &reportKey)
{
    return report.facts.value(reportKey).toVariant().toStringList();
}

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

QString tableCountText(const ProbeReport &report, const QString &name)
{
    const QJsonValue tableCount = report.facts.value(u"tableCounts"_s).toObject().value(name);
    return tableCount.toInt() == 0
               ? Text::tr("Exists")
               : Text::tr("Exists, with %n tables", nullptr, tableCount.toInt());
}

/// Returns the databases that exist according to `report`, but lack their necessary tables.
QStringList databasesWithoutTables(const ClusterPlan &plan, const ProbeReport &report)
{
    QStringList names = unpreparedDatabases(plan, report);
    for (const QString &name : stringListFromReport(report, kMissingDatabasesJsonKey))
        names.removeOne(name);
    return names;
}

/// Returns the state of the databases `names`, which all exist according to `report`.
StateText stateOfExistingDatabases(const ClusterPlan &plan, const ProbeReport &report,
                                   const QStringList &names)
{
    const QStringList emptyNames = databasesWithoutTables(plan, report);
    if (std::ranges::find_first_of(names, emptyNames) != names.end())
        return {u"todo"_s, Text::tr("Tables are missing")};
    return {u"ok"_s,
            names.size() == 1 ? tableCountText(report, names.first()) : Text::tr("All exist")};
}

} // namespace

StateText databaseExistenceState(const ClusterPlan &plan, const QList<ConnectionTest> &tests,
                                 const DatabaseConnection &connection,
                                 const QStringList &databaseNames, bool isCreating)
{
    const QString hostSettingPath = connectionPlanKey(connection, "host"_L1);
    for (const ConnectionTest &test : tests) {
        if (test.task.where != hostSettingPath || test.state == ConnectionTestState::Untested)
            continue;
        const ProbeReport *report = findMissingDatabasesReport(test);
        if (report == nullptr && test.state == ConnectionTestState::Running)
            return {u"running"_s, Text::tr("Testing")};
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
        if (isCreating && missingDatabaseCount > 0 && !hasUncreatableDatabase)
            return {u"running"_s, Text::tr("Being created")};
        const QString icon = hasUncreatableDatabase ? u"warning"_s : u"todo"_s;
        if (missingDatabaseCount == databaseNames.size())
            return {icon, Text::tr("Does not exist yet")};
        if (missingDatabaseCount > 0)
            return {
                icon,
                Text::tr("%1 of %2 missing").arg(missingDatabaseCount).arg(databaseNames.size())};
        return stateOfExistingDatabases(plan, *report, databaseNames);
    }
    return {u"todo"_s, Text::tr("Not tested")};
}

QStringList databasesToCreate(const QList<ConnectionTest> &tests)
{
    QStringList databaseNames;
    for (const ConnectionTest &test : tests) {
        const ProbeReport *report = findMissingDatabasesReport(test);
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

QList<DatabaseType> serverTypesWithoutTables(const ClusterPlan &plan,
                                             const QList<ConnectionTest> &tests)
{
    QList<DatabaseType> types;
    for (const DatabaseServer &server : databaseServers(plan)) {
        const DatabaseConnection &connection = server.plan.connection();
        for (const ConnectionTest &test : tests) {
            const ProbeReport *report = findMissingDatabasesReport(test);
            if (report != nullptr && test.task.where == connectionPlanKey(connection, "host"_L1) &&
                !databasesWithoutTables(server.plan, *report).isEmpty())
                types.append(*connection.type);
        }
    }
    return types;
}

} // namespace das
