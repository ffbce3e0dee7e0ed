#include "services/preparedatabases.h"

#include "bundle/databasescript.h"
#include "bundle/databasesql.h"
#include "change/baseline.h"
#include "plan/databaseservers.h"
#include "services/databases/administrator.h"
#include "services/databases/preparation.h"
#include "services/probecatalog.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Reads the table creation scripts (SQL) that ship in the product pack, the DAS zip file. Fails if
/// the pack cannot be read.
Result<TableScriptsByPath> readTableScripts(const DeploymentInput &work)
{
    // Without a product pack (the zip from WSO2), there are no scripts to read. The nodes are then
    // already installed, so their tables exist.
    if (!QFileInfo::exists(work.source))
        return {};
    const Result<std::unique_ptr<PackSource>> pack = openPackOfProduct(*work.profile, work.source);
    if (!pack)
        return tl::unexpected(pack.error());
    const QString folder = work.profile->analyticsFolder();
    TableScriptsByPath scripts;
    for (const DatabaseServer &server : databaseServers(work.plan)) {
        for (const TableCreationMethod source :
             {TableCreationMethod::ServerScript, TableCreationMethod::MetricsScript}) {
            for (const bool useStrictModeScript : {false, true}) {
                const QString name = tableCreationScriptPath(
                    *server.plan.connection().type, *work.profile, source, useStrictModeScript);
                const Result<std::optional<PackFile>> script =
                    (*pack)->read(folder.isEmpty() ? name : folder + u'/' + name);
                if (!script)
                    return tl::unexpected(script.error());
                if (*script)
                    scripts.insert(name, (*script)->bytes);
            }
        }
    }
    return scripts;
}

/// Returns the report of `check` for each database host. The connection test ends after `check`,
/// because some later checks write to the database.
QList<ProbeReport> testDatabasesUpTo(const QString &check, const ProbeInput &input,
                                     const CancelCheck &isCancelled)
{
    QList<ProbeReport> reports;
    const auto keepReport = [&](const ProbeReport &report) {
        if (report.check == check)
            reports.append(report);
    };
    for (const ProbeTask &task : probeTasks(input, {kDatabaseProbeName})) {
        const qsizetype countBefore = reports.size();
        ProbeRun run(task, kDefaultProbeTimeout, keepReport, [&] {
            return reports.size() > countBefore || (isCancelled && isCancelled());
        });
        task.run(run);
    }
    return reports;
}

} // namespace

QList<ClusterPlan> serverPlansNeedingAdministrator(const ClusterPlan &plan)
{
    QList<ClusterPlan> servers;
    for (const DatabaseServer &server : databaseServers(plan)) {
        if (!canCreateDatabases(*server.plan.connection().type) &&
            !plannedDatabases(server.plan).isEmpty())
            servers.append(server.plan);
    }
    return servers;
}

bool hasTableScripts(const DeploymentInput &work)
{
    return work.profile != nullptr &&
           !readTableScripts(work).value_or(TableScriptsByPath()).isEmpty();
}

Result<PreparedDatabases> prepareDatabases(const DeploymentInput &work,
                                           const CancelCheck &isCancelled)
{
    const Result<TableScriptsByPath> scripts = readTableScripts(work);
    if (!scripts)
        return tl::unexpected(scripts.error());
    const ProbeInput input{work.plan, work.profile, work.secrets};
    const Result<QStringList> createdDatabases =
        createMissingDatabases(input, kDefaultProbeTimeout, isCancelled);
    if (!createdDatabases)
        return tl::unexpected(createdDatabases.error());
    return createMissingTables(input, *scripts, isCancelled)
        .map([&createdDatabases](const QStringList &databasesWithNewTables) {
            return PreparedDatabases{*createdDatabases, databasesWithNewTables};
        });
}

Result<QString> createDatabasesForDeployment(const DeploymentInput &work,
                                             const CancelCheck &isCancelled)
{
    const Result<PreparedDatabases> preparationResult = prepareDatabases(work, isCancelled);
    if (!preparationResult)
        return tl::unexpected(preparationResult.error());
    if (const QList<ClusterPlan> plansForAdministrator = serverPlansNeedingAdministrator(work.plan);
        !plansForAdministrator.isEmpty())
        return fail(Text::tr("An administrator must create the databases of %1, with %2 from "
                             "the bundles. Then deploy again without creating databases")
                        .arg(plansForAdministrator.first().connection().type->title,
                             kDatabaseScriptFileName));
    return preparationResult->databasesWithNewTables.isEmpty()
               ? QString()
               : Text::tr("created the tables of %n databases", nullptr,
                          int(preparationResult->databasesWithNewTables.size()));
}

Result<QString> testDatabasePasswords(const DeploymentInput &work, const CancelCheck &isCancelled)
{
    const QList<ProbeReport> signIns =
        testDatabasesUpTo(u"sign-in"_s, {work.plan, work.profile, work.secrets}, isCancelled);
    const auto refusal = std::ranges::find(signIns, ProbeStatus::Failed, &ProbeReport::status);
    if (refusal != signIns.end())
        return fail(
            Text::tr("The new database password was not written: %1").arg(refusal->summary));
    return signIns.isEmpty() ||
                   std::ranges::count(signIns, ProbeStatus::Skipped, &ProbeReport::status) > 0
               ? Text::tr("This computer could not test the new database password.")
               : QString();
}

bool hasOtherAdminPasswordInDatabase(const DeploymentInput &work)
{
    return std::ranges::any_of(
        testDatabasesUpTo(u"databases"_s, {work.plan, work.profile, work.secrets}, {}),
        [](const ProbeReport &report) {
            return !report.facts.value(kIsAdminPasswordRightJsonKey).toBool(true);
        });
}

} // namespace das
