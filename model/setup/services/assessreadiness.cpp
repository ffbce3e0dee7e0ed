#include "setup/services/assessreadiness.h"

#include "base/pack/drivers.h"
#include "base/pack/jardownloads.h"
#include "base/plan/databaseservers.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/services/databases/databasecheck.h"
#include "setup/services/hostaddress.h"
#include "setup/services/probecatalog.h"
#include "setup/services/probescope.h"
#include "setup/services/probestate.h"

namespace das {

namespace {

using Observation = ReadinessRow::Observation;

const ProbeReport *reportOfCheck(const QList<ProbeReport> &reports, CheckId check)
{
    const auto report = std::ranges::find(reports, check, &ProbeReport::check);
    return report == reports.end() ? nullptr : &*report;
}

Observation observationOfReports(const QList<ProbeReport> &reports)
{
    const ProbeReport *signIn = reportOfCheck(reports, CheckId::SignIn);
    if (signIn != nullptr && signIn->status == State::Error)
        return Observation::SignInRefused;
    const State verdict = testVerdict(reports);
    if (verdict == State::Error)
        return Observation::TestFailed;
    if (verdict == State::Warning)
        return Observation::ReadyWithWarnings;
    return verdict == State::Passed ? Observation::Ready : Observation::NotChecked;
}

/// Returns the row of the only database server of `plan`. `reports` are those of all its hosts.
ReadinessRow databaseServerRow(const ClusterPlan &plan, const QList<ProbeReport> &reports)
{
    ReadinessRow row{.service = &serviceWithId(ServiceId::Databases),
                     .observation = observationOfReports(reports)};
    bool wereDatabasesChecked = false;
    for (const ProbeReport &report : reports) {
        if (report.check == CheckId::Databases && report.status != State::NotChecked &&
            !std::exchange(wereDatabasesChecked, true))
            row.names =
                unpreparedDatabases(plan, report.facts.databases.value_or(DatabaseInventory()));
        if (report.facts.connections)
            row.advisedMaxConnections =
                std::max(row.advisedMaxConnections, report.facts.connections->advised);
    }
    const ProbeReport *driver = reportOfCheck(reports, CheckId::Driver);
    if (driver != nullptr && driver->status == State::Error)
        row.names.clear(); // Creating the databases would not help.
    if (!row.names.isEmpty())
        row.observation = Observation::DatabasesMissing;
    else if (row.isReady() && !wereDatabasesChecked)
        row.observation = reportOfCheck(reports, CheckId::Databases) == nullptr
                              ? Observation::OnlySignedIn
                              : Observation::DatabasesNotChecked;
    const auto hasRunDriver = [](const ProbeReport &report) { return report.facts.wasDriverRun; };
    row.isDriverUntested =
        row.isReady() && std::ranges::none_of(reports, hasRunDriver) && !usesSamplePack(plan);
    return row;
}

/// Returns true if `report` depends on other drivers than those that the nodes will load.
bool judgesOtherDrivers(const ProbeReport &report, const QList<NodeDriver> &drivers,
                        const QString &driverClass)
{
    QStringList names;
    for (const NodeDriver &driver : drivers) {
        if (!driver.path.isEmpty())
            names.append(driver.name());
    }
    const ProbeFacts &facts = report.facts;
    return facts.judgedDrivers && (facts.judgedDriverClass != driverClass ||
                                   (!names.isEmpty() && facts.judgedDrivers != names));
}

QList<ReadinessRow> databaseRows(const ClusterPlan &plan, const PackInspectionResults &packs,
                                 const TestResult &result)
{
    QList<ReadinessRow> rows;
    for (const DatabaseServer &server : databaseServers(plan)) {
        if (plannedDatabases(server.plan).isEmpty())
            continue;
        const DatabaseConnection &connection = server.plan.connection();
        QStringList addresses;
        for (const HostAndPort &host : hostsInFailoverOrder(connection))
            addresses.append(formatHostAndPort(host.name, host.port));
        QList<ProbeReport> reports = result.reports;
        reports.removeIf(
            [&](const ProbeReport &report) { return !addresses.contains(report.target); });
        const QList<NodeDriver> drivers = driversOfNodes(plan, *connection.type, packs);
        reports.removeIf([&](const ProbeReport &report) {
            return judgesOtherDrivers(report, drivers, connection.driverClass);
        });
        ReadinessRow row = databaseServerRow(server.plan, reports);
        row.address = addresses.join(u", "_s);
        row.passwordNames = perDatabasePasswordNames(server.plan) << passwordName(plan, connection);
        if (row.observation != Observation::NotChecked)
            row.testedAt = result.time;
        rows.append(row);
    }
    return rows;
}

ReadinessRow serviceRow(const Service &service, const ClusterPlan &plan, const TestResult &result)
{
    ReadinessRow row{.service = &service,
                     .observation = observationOfReports(result.reports),
                     .passwordNames = requiredPasswordNames(service.id, plan)};
    if (row.observation != Observation::NotChecked)
        row.testedAt = result.time;
    return row;
}

} // namespace

QStringList unpreparedDatabases(const ClusterPlan &plan, const DatabaseInventory &inventory)
{
    const QStringList emptyNames = databasesLackingScriptTables(plan, inventory.tableCounts);
    QStringList names;
    for (const PlannedDatabase &database : plannedDatabases(plan)) {
        if (inventory.missing.contains(database.name) || emptyNames.contains(database.name))
            names.append(database.name);
    }
    names.removeDuplicates();
    return names;
}

Readiness assessReadiness(const ProbeInput &input, const PackInspectionResults &packs,
                          const TestResults &results)
{
    const ClusterPlan &plan = input.plan;
    Readiness readiness{databaseRows(plan, packs, results[ServiceId::Databases])};
    for (const Service &service : allServices()) {
        const bool hasOwnRows =
            service.id == ServiceId::Databases || service.id == ServiceId::Hosts;
        if (!hasOwnRows && service.isNeeded(input))
            readiness.rows.append(serviceRow(service, plan, results[service.id]));
    }

    QStringList jars;
    for (const JarDownloadInfo &jar : missingJars(plan, packs))
        jars.append(jarForManualDownload(jar).name);
    jars.removeDuplicates();
    // The jars of a node that was imported over SSH are seen only by a deployment.
    if (!jars.isEmpty() || std::ranges::none_of(plan.nodes, &NodePlan::wasImportedFromElsewhere))
        readiness.rows.append(
            {.observation = jars.isEmpty() ? Observation::Ready : Observation::JarsMissing,
             .names = jars});
    readiness.rows.append({.service = &serviceWithId(ServiceId::Hosts)});

    for (const auto &[id, result] : results.asKeyValueRange()) {
        if (id != ServiceId::Hosts) // That test describes only this computer.
            readiness.drawing = applyProbeReports(readiness.drawing, plan, result.reports);
    }
    return readiness;
}

} // namespace das
