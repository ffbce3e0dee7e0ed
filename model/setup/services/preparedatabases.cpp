#include "setup/services/preparedatabases.h"

#include "base/plan/databaseservers.h"
#include "base/support/text.h"
#include "setup/change/baseline.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/probecatalog.h"
#include "setup/services/testresults.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns the table creation scripts (SQL) in `pack`, which is a product pack or an installation
/// folder. Fails if one of them cannot be read.
Result<TableScriptsByPath> readTableScriptsIn(const PackSource &pack, const DeploymentInput &input)
{
    const QString folder = input.profile->analyticsFolder();
    TableScriptsByPath scripts;
    for (const DatabaseServer &server : databaseServers(input.plan)) {
        for (const TableCreationMethod source :
             {TableCreationMethod::ServerScript, TableCreationMethod::MetricsScript}) {
            for (const bool useStrictModeScript : {false, true}) {
                const QString name = tableCreationScriptPath(
                    *server.plan.connection().type, *input.profile, source, useStrictModeScript);
                const Result<std::optional<PackFile>> script =
                    pack.read(folder.isEmpty() ? name : folder + u'/' + name);
                if (!script)
                    return std::unexpected(script.error());
                if (*script)
                    scripts.insert(name, (*script)->bytes);
            }
        }
    }
    return scripts;
}

/// Returns the table creation scripts of the product pack, or else those of the first installation
/// folder on this computer that has any. Fails if the pack exists, but cannot be read.
Result<TableScriptsByPath> readTableScripts(const DeploymentInput &input)
{
    const auto readFrom = [&input](const QString &path) {
        return openPackOfProduct(*input.profile, path).and_then([&input](const auto &pack) {
            return readTableScriptsIn(*pack, input);
        });
    };
    Result<TableScriptsByPath> scripts =
        QFileInfo::exists(input.source) ? readFrom(input.source) : TableScriptsByPath();
    for (const Baseline &baseline : knownBaselines(input)) {
        const bool isFolder =
            baseline.kind == BaselineKind::Folder || baseline.kind == BaselineKind::Copy;
        // A folder may be incomplete or belong to another product. The next one is then tried.
        if (scripts && scripts->isEmpty() && isFolder)
            scripts = readFrom(baseline.path).value_or(TableScriptsByPath());
    }
    return scripts;
}

/// Returns true if `report` says that the server has refused the user for a lack of encryption.
bool isRefusalOfPlainText(const ProbeReport &report)
{
    return report.check == CheckId::Tls && report.facts.fix != SuggestedFix::None;
}

/// Returns the report of `check` for each database host that has it. The connection test ends after
/// `check`, because some later checks write to the database.
QList<ProbeReport> testDatabasesUpTo(CheckId check, ProbeInput input,
                                     const CancelCheck &isCancelled)
{
    input.isQuickTest = true;
    QList<ProbeReport> reports;
    const auto keepReport = [&](const ProbeReport &report) {
        if (report.check == check || (check == CheckId::SignIn && isRefusalOfPlainText(report)))
            reports.append(report);
    };
    for (const ProbeTask &task : probeTasks(input, ServiceId::Databases)) {
        if (!task.checks.contains(check))
            continue;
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
        return std::unexpected(scripts.error());
    if (!scripts->isEmpty())
        return {};
    if (input.source.isEmpty())
        return fail(Text::tr(
            "Choose the product pack first. It contains the scripts that create the tables"));
    if (const auto pack = openPack(input.source); !pack)
        return std::unexpected(pack.error());
    return fail(Text::tr("The product pack has no scripts that create the tables. Choose the "
                         "complete zip from WSO2"));
}

Result<PreparedDatabases>
prepareDatabases(const DeploymentInput &input, const CancelCheck &isCancelled,
                 const std::function<void(const QString &)> &onDatabaseStarted,
                 std::chrono::milliseconds timeBudget)
{
    // A script may be missing, as long as no database needs it.
    const Result<TableScriptsByPath> scripts = readTableScripts(input);
    if (!scripts)
        return std::unexpected(scripts.error());
    const ProbeInput probeInput{input.plan, input.profile, input.secrets};
    const Result<QStringList> createdDatabases =
        createMissingDatabases(probeInput, timeBudget, isCancelled);
    if (!createdDatabases)
        return std::unexpected(createdDatabases.error());
    return createMissingTables(probeInput, *scripts, isCancelled, onDatabaseStarted, timeBudget)
        .transform([&createdDatabases](const QStringList &databasesWithNewTables) {
            return PreparedDatabases{*createdDatabases, databasesWithNewTables};
        });
}

Result<QString> createDatabasesForDeployment(const DeploymentInput &input,
                                             const CancelCheck &isCancelled)
{
    const Result<PreparedDatabases> preparationResult = prepareDatabases(input, isCancelled);
    if (!preparationResult)
        return std::unexpected(preparationResult.error());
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
        testDatabasesUpTo(CheckId::SignIn, {input.plan, input.profile, input.secrets}, isCancelled);
    const auto refusal = std::ranges::find(signIns, State::Error, &ProbeReport::status);
    if (refusal != signIns.end())
        return fail(
            Text::tr("The new database password was not written: %1").arg(refusal->summary) +
            u". "_s +
            Text::tr("Running nodes lose events once their password changes on the server. Check "
                     "the password. To change it in the pause, deploy on a terminal or "
                     "in the window, and without a new node"));
    return signIns.isEmpty() ||
                   std::ranges::count(signIns, State::NotChecked, &ProbeReport::status) > 0
               ? Text::tr("This computer could not test the new database password.")
               : QString();
}

QList<ProbeReport> databaseSignIns(const ProbeInput &input, const CancelCheck &isCancelled)
{
    QList<ProbeReport> reports;
    for (const auto &[plan, secrets] : databaseServers(input.plan, input.secrets)) {
        if (secrets.contains(kDatabasePasswordName))
            reports += testDatabasesUpTo(
                CheckId::SignIn, {.plan = plan, .profile = input.profile, .secrets = secrets},
                isCancelled);
    }
    return reports;
}

QStringList refusalsIn(const QList<ProbeReport> &signIns)
{
    QStringList refusals;
    for (const ProbeReport &report : signIns) {
        if (report.status == State::Error)
            refusals.append(report.summary);
    }
    return refusals;
}

void rememberDatabaseSignIn(const ProbeInput &input)
{
    rememberTestResults(input, testDatabasesUpTo(CheckId::SignIn, input, {}));
}

bool hasOtherAdminPasswordInDatabase(const DeploymentInput &input)
{
    return std::ranges::any_of(
        testDatabasesUpTo(CheckId::Databases, {input.plan, input.profile, input.secrets}, {}),
        [](const ProbeReport &report) {
            return !report.facts.isAdminPasswordRight.value_or(true);
        });
}

} // namespace das
