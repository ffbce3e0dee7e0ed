#include "cli/setup/commands.h"

#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/support/text.h"
#include "cli/setup/secretsource.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/rules/inspection.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/preparedatabases.h"

namespace das {

namespace {

/// Returns the names of the passwords that are needed to create the databases. Database servers on
/// which an administrator must create the databases by hand are left out.
QStringList passwordNamesToCreateDatabases(const ClusterPlan &plan)
{
    QStringList passwordNames = databasePasswordNames(plan);
    for (const ClusterPlan &planForDatabaseServer : serverPlansNeedingAdministrator(plan))
        passwordNames.removeOne(passwordName(plan, planForDatabaseServer.connection()));
    return passwordNames;
}

/// Prints whether each database was created or already existed. Then lists the databases in which
/// tables were created.
void printDatabaseCreationResults(const ClusterPlan &plan,
                                  const PreparedDatabases &preparedDatabases,
                                  const CommandContext &context)
{
    for (const DatabaseServer &server : databaseServers(plan)) {
        const DatabaseConnection &connection = server.plan.connection();
        if (!canCreateDatabases(*connection.type) ||
            !unsupportedJdbcScheme(server.plan, connection).isEmpty())
            continue;
        for (const PlannedDatabase &database : plannedDatabases(server.plan))
            context.print((preparedDatabases.createdDatabases.contains(database.name)
                               ? u"created  "_s
                               : u"exists   "_s) +
                          database.name);
    }
    for (const QString &name : preparedDatabases.databasesWithNewTables)
        context.print(u"tables   "_s + name);
}

/// Prints SQL and instructions for the administrator of each database server on which das-setup
/// cannot create the databases itself.
void printSqlForAdministrators(const DeploymentInput &input, const CommandContext &context)
{
    for (const ClusterPlan &planForDatabaseServer : serverPlansNeedingAdministrator(input.plan)) {
        const DatabaseConnection &connection = planForDatabaseServer.connection();
        const QString file = creationSqlFileName(input.plan, connection);
        context.printMessage(
            Text::tr("%1 on %2: the administrator must save the SQL below as %3 and run: %4")
                .arg(connection.type->title, connection.host, file,
                     unbreakable(createDatabasesCommand(planForDatabaseServer, file).trimmed())));
        context.printMessage(Text::tr("To create the tables as well, run %1 of `das-setup bundle`")
                                 .arg(kDatabaseScriptFileName));
        context.printMultilineText(createDatabasesSql(*input.profile, planForDatabaseServer));
    }
}

void createDatabases(DeploymentInput &input, CommandContext &context)
{
    const Result<std::chrono::milliseconds> timeout = parseTimeout(context);
    if (!timeout)
        return context.reportError(ExitUsage, timeout.error());
    if (!loadSecrets(input, passwordNamesToCreateDatabases(input.plan), context))
        return;
    const Result<PreparedDatabases> preparedDatabases =
        context.hasFlag(u"--tables"_s)
            ? prepareDatabases(input, {}, {}, *timeout)
            : createMissingDatabases({input.plan, input.profile, input.secrets}, *timeout)
                  .transform([](const QStringList &createdDatabaseNames) {
                      return PreparedDatabases{createdDatabaseNames, {}};
                  });
    if (!preparedDatabases)
        return context.reportError(ExitFailure, preparedDatabases.error());
    rememberDatabaseSignIn({input.plan, input.profile, input.secrets});
    printDatabaseCreationResults(input.plan, *preparedDatabases, context);
    printSqlForAdministrators(input, context);
    context.suggestNextCommand(u"test"_s);
}

/// Returns an error for each password in a URL of the plan, which the SQL could repeat. Other
/// errors do not stop this command, because the databases may be created before the plan is whole.
QList<Issue> passwordsInUrls(const DeploymentInput &input)
{
    QList<Issue> errors = inspectPlan(input).issues;
    errors.removeIf([](const Issue &issue) { return !issue.id.endsWith(".secret"_L1); });
    return errors;
}

void runDatabases(CommandContext &context)
{
    std::optional<DeploymentInput> input = loadSupportedPlan(context.planFile(), context);
    if (!input || rejectPlanErrors(passwordsInUrls(*input), input->planFile, context))
        return;
    if (context.hasFlag(u"--create"_s))
        return createDatabases(*input, context);
    if (!rejectOptionsWithout({u"--tables"_s, u"--secrets"_s}, u"--create"_s, context))
        context.printMultilineText(createDatabasesSql(*input->profile, input->plan));
}

} // namespace

Command databasesCommand()
{
    return {
        u"databases"_s,
        Text::tr(
            "Prints the SQL that creates the databases and their user, or creates the databases"),
        {},
        {u"das-setup databases orders.dasplan > databases.sql"_s,
         u"das-setup databases orders.dasplan --create --tables"_s},
        {planOption(),
         secretsOption(),
         {u"--create"_s, OptionKind::Flag,
          Text::tr("Creates what is missing on the server. For Oracle and SQL Server, it "
                   "prints the SQL instead")},
         {u"--tables"_s, OptionKind::Flag, Text::tr("With --create: also creates the tables")},
         timeoutOption()},
        runDatabases};
}

} // namespace das
