#include "setup/databases/databasetests.h"

#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/support/text.h"
#include "setup/services/assessreadiness.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the databases that `test` has found. Returns nullptr if it has not looked at them, for
/// example because it could not connect to the server.
const DatabaseInventory *findInventory(const ConnectionTest &test)
{
    for (const ProbeReport &report : test.reports) {
        if (report.facts.databases)
            return &*report.facts.databases;
    }
    return nullptr;
}

QString tableCountText(int tableCount)
{
    return tableCount == 0 ? Text::tr("Exists")
                           : Text::tr("Exists, with %n tables", nullptr, tableCount);
}

/// Returns the databases that exist according to `inventory`, but lack their necessary tables.
QStringList databasesWithoutTables(const ClusterPlan &plan, const DatabaseInventory &inventory)
{
    QStringList names = unpreparedDatabases(plan, inventory);
    for (const QString &name : inventory.missing)
        names.removeOne(name);
    return names;
}

/// Returns the state of the databases `names`, which all exist according to `inventory`.
StateText stateOfExistingDatabases(const ClusterPlan &plan, const DatabaseInventory &inventory,
                                   const QStringList &names)
{
    const QStringList emptyNames = databasesWithoutTables(plan, inventory);
    if (std::ranges::find_first_of(names, emptyNames) != names.end())
        return {u"todo"_s, Text::tr("Tables are missing")};
    return {u"ok"_s, names.size() == 1 ? tableCountText(inventory.tableCounts.value(names.first()))
                                       : Text::tr("All exist")};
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
        const DatabaseInventory *inventory = findInventory(test);
        if (inventory == nullptr && test.state == ConnectionTestState::Running)
            return {u"running"_s, Text::tr("Testing")};
        if (inventory == nullptr)
            continue; // Try the test of the connection's next host, if it has several hosts.
        const auto missingDatabaseCount =
            static_cast<int>(std::ranges::count_if(databaseNames, [inventory](const QString &name) {
                return inventory->missing.contains(name);
            }));
        const bool hasUncreatableDatabase =
            std::ranges::any_of(databaseNames, [inventory](const QString &name) {
                return inventory->notCreatable.contains(name);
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
        return stateOfExistingDatabases(plan, *inventory, databaseNames);
    }
    return {u"todo"_s, Text::tr("Not tested")};
}

QStringList databasesToCreate(const QList<ConnectionTest> &tests)
{
    QStringList databaseNames;
    for (const ConnectionTest &test : tests) {
        const DatabaseInventory *inventory = findInventory(test);
        if (inventory == nullptr)
            continue;
        for (const QString &name : inventory->missing) {
            if (!inventory->notCreatable.contains(name) && !databaseNames.contains(name))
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
            const DatabaseInventory *inventory = findInventory(test);
            if (inventory != nullptr &&
                test.task.where == connectionPlanKey(connection, "host"_L1) &&
                !databasesWithoutTables(server.plan, *inventory).isEmpty())
                types.append(*connection.type);
        }
    }
    return types;
}

} // namespace das
