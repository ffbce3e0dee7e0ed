#include "probe/databases/preparation.h"

#include "export/databasesql.h"
#include "probe/databases/databaseclient.h"
#include "support/text.h"

#include <algorithm>

namespace das {

using namespace std::chrono_literals;

namespace {

/// Creates those of one server.
Result<> createOnServer(const ProbeInput &input, std::chrono::milliseconds budget,
                        const CancelCheck &isCancelled, QStringList &created)
{
    const DatabaseConnection &server = input.plan.connection();
    if (server.host.isEmpty())
        return fail(Text::tr("The plan has no %1 server").arg(server.type->title));
    ProbeTask task;
    task.hosts = hostsOfPlan(input.plan);
    task.secrets = passwordsOf(input);
    ProbeRun run(
        task, budget, [](const ProbeReport &) {}, isCancelled);
    return clientOf(*server.type).create(run, input, created);
}

/// For some sixty statements on a server whose disk has other work to do.
constexpr std::chrono::milliseconds kScriptBudget = 2min;

/// The databases that scripts fill, each once.
QList<DatabaseTables> databasesWithScripts(const ProbeInput &input)
{
    QList<DatabaseTables> databases;
    for (const DatabasePlace &place : databasePlaces(input)) {
        if (!tableMaker(place.tables).isEmpty())
            continue;
        const auto known =
            std::ranges::find_if(databases, [&place](const DatabaseTables &database) {
                return database.place.database == place.database;
            });
        if (known == databases.end())
            databases.append({place, {place.tables}});
        else if (!known->sources.contains(place.tables))
            known->sources.append(place.tables);
    }
    return databases;
}

Result<> fillOnServer(const ProbeInput &input, const TableScripts &scripts,
                      const CancelCheck &isCancelled, QStringList &filled)
{
    const DatabaseType &type = *input.plan.connection().type;
    const auto statements = [&](TableSource source, bool isStrict) -> Result<QStringList> {
        const QString script = tableScript(type, *input.profile, source, isStrict);
        if (!scripts.contains(script))
            return fail(Text::tr("The product pack does not contain %1, which creates the tables. "
                                 "Choose the original pack, as downloaded")
                            .arg(script));
        return statementsOf(*input.profile, script, scripts[script]);
    };
    ProbeTask task;
    task.hosts = hostsOfPlan(input.plan);
    task.secrets = passwordsOf(input);
    for (const DatabaseTables &database : databasesWithScripts(input)) {
        ProbeRun run(
            task, kScriptBudget, [](const ProbeReport &) {}, isCancelled);
        const Result<bool> isFilled = clientOf(type).fill(run, input, database, statements);
        if (!isFilled)
            return fail(database.place.database + u": "_s + isFilled.error().text());
        if (*isFilled)
            filled.append(database.place.database);
    }
    return {};
}

} // namespace

Result<QStringList> createMissingDatabases(const ProbeInput &input,
                                           std::chrono::milliseconds budget,
                                           const CancelCheck &isCancelled)
{
    QStringList created;
    for (const ProbeInput &server : inputsByServer(input, HostsAsked::First)) {
        if (clientOf(*server.plan.connection().type).create == nullptr)
            continue;
        const Result<> done = createOnServer(server, budget, isCancelled, created);
        if (!done) {
            Error error = done.error();
            if (!created.isEmpty())
                error.message +=
                    u". "_s + Text::tr("Created before that: %1").arg(created.join(u", "_s));
            return tl::unexpected(error);
        }
    }
    return created;
}

Result<QStringList> createMissingTables(const ProbeInput &input, const TableScripts &scripts,
                                        const CancelCheck &isCancelled)
{
    QStringList filled;
    for (const ProbeInput &server : inputsByServer(input, HostsAsked::First)) {
        if (clientOf(*server.plan.connection().type).fill == nullptr)
            continue;
        const Result<> done = fillOnServer(server, scripts, isCancelled, filled);
        if (!done)
            return tl::unexpected(done.error());
    }
    return filled;
}

} // namespace das
