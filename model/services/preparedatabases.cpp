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
Result<TableScriptsByPath> readTableScripts(const DeploymentInput &input)
{
    const Result<std::unique_ptr<PackSource>> pack =
        openPackOfProduct(*input.profile, input.source);
    if (!pack)
        return tl::unexpected(pack.error());
    const QString folder = input.profile->analyticsFolder();
    TableScriptsByPath scripts;
    for (const DatabaseServer &server : databaseServers(input.plan)) {
        for (const TableCreationMethod source :
             {TableCreationMethod::ServerScript, TableCreationMethod::MetricsScript}) {
            for (const bool useStrictModeScript : {false, true}) {
                const QString name = tableCreationScriptPath(
                    *server.plan.connection().type, *input.profile, source, useStrictModeScript);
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

Result<> checkTableScripts(const DeploymentInput &input)
{
    const Result<TableScriptsByPath> scripts =
        input.profile == nullptr ? TableScriptsByPath() : readTableScripts(input);
    if (!scripts)
        return tl::unexpected(scripts.error());
    if (scripts->isEmpty())
        return fail(Text::tr("The product pack has no scripts that create the tables. Choose the "
                             "complete zip from WSO2"));
    return {};
}

Result<PreparedDatabases>
prepareDatabases(const DeploymentInput &input, const CancelCheck &isCancelled,
                 const std::function<void(const QString &)> &onDatabaseStarted)
{
    // Without a product pack (the zip from WSO2), there are no scripts to read. The nodes are then
    // already installed, so their tables exist.
    const Result<TableScriptsByPath> scripts =
        QFileInfo::exists(input.source) ? readTableScripts(input) : TableScriptsByPath();
    if (!scripts)
        return tl::unexpected(scripts.error());
    const ProbeInput probeInput{input.plan, input.profile, input.secrets};
    const Result<QStringList> createdDatabases =
        createMissingDatabases(probeInput, kDefaultProbeTimeout, isCancelled);
    if (!createdDatabases)
        return tl::unexpected(createdDatabases.error());
    return createMissingTables(probeInput, *scripts, isCancelled, onDatabaseStarted)
        .map([&createdDatabases](const QStringList &databasesWithNewTables) {
            return PreparedDatabases{*createdDatabases, databasesWithNewTables};
        });
}

Result<QString> createDatabasesForDeployment(const DeploymentInput &input,
                                             const CancelCheck &isCancelled)
{
    const Result<PreparedDatabases> preparationResult = prepareDatabases(input, isCancelled);
    if (!preparationResult)
        return tl::unexpected(preparationResult.error());
    if (const QList<ClusterPlan> plansForAdministrator =
            serverPlansNeedingAdministrator(input.plan);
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

Result<QString> testDatabasePasswords(const DeploymentInput &input, const CancelCheck &isCancelled)
{
    const QList<ProbeReport> signIns =
        testDatabasesUpTo(u"sign-in"_s, {input.plan, input.profile, input.secrets}, isCancelled);
    const auto refusal = std::ranges::find(signIns, ProbeStatus::Failed, &ProbeReport::status);
    if (refusal != signIns.end())
        return fail(
            Text::tr("The new database password was not written: %1").arg(refusal->summary));
    return signIns.isEmpty() ||
                   std::ranges::count(signIns, ProbeStatus::Skipped, &ProbeReport::status) > 0
               ? Text::tr("This computer could not test the new database password.")
               : QString();
}

bool hasOtherAdminPasswordInDatabase(const DeploymentInput &input)
{
    return std::ranges::any_of(
        testDatabasesUpTo(u"databases"_s, {input.plan, input.profile, input.secrets}, {}),
        [](const ProbeReport &report) {
            return !report.facts.value(kIsAdminPasswordRightJsonKey).toBool(true);
        });
}

} // namespace das
