#include "probe/databases/preparation.h"

#include "export/databasesql.h"
#include "probe/databases/databaseclient.h"
#include "support/text.h"

namespace das {

namespace {

/// One that reports nothing.
ProbeRun quietRun(const ProbeInput &input, std::chrono::milliseconds budget,
                  const CancelCheck &isCancelled)
{
    ProbeTask task;
    task.hosts = hostsOfPlan(input.plan);
    task.secrets = passwordsOf(input);
    return {task, budget, {}, isCancelled};
}

/// Creates those of one server.
Result<> createOnServer(const ProbeInput &input, std::chrono::milliseconds budget,
                        const CancelCheck &isCancelled, QStringList &created)
{
    const DatabaseConnection &server = input.plan.connection();
    if (server.host.isEmpty())
        return fail(Text::tr("The plan has no %1 server").arg(server.type->title));
    ProbeRun run = quietRun(input, budget, isCancelled);
    return clientOf(*server.type).create(run, input, created);
}

/// For some sixty statements on a server whose disk has other work to do.
constexpr std::chrono::milliseconds kScriptBudget = std::chrono::minutes(2);

/// What makes the tables of all purposes that share a database, each script once.
Result<QStringList> statementsFor(const ProbeInput &input, const TableScripts &scripts,
                                  const QList<TableSource> &sources, bool isStrict)
{
    QStringList statements;
    for (const TableSource source : sources) {
        const QString script =
            tableScript(*input.plan.connection().type, *input.profile, source, isStrict);
        if (!scripts.contains(script))
            return fail(Text::tr("The product pack does not contain %1, which creates the tables. "
                                 "Choose the original pack, as downloaded")
                            .arg(script));
        const Result<QStringList> part = statementsOf(*input.profile, script, scripts[script]);
        if (!part)
            return tl::unexpected(part.error());
        statements += *part;
    }
    return statements;
}

Result<> fillOnServer(const ProbeInput &input, const TableScripts &scripts,
                      const CancelCheck &isCancelled, QStringList &filled)
{
    QList<DatabasePlace> places; // the first of each database that scripts fill
    QHash<QString, QList<TableSource>> sources;
    for (const DatabasePlace &place : databasePlaces(input)) {
        if (!tableMaker(place.tables).isEmpty())
            continue;
        if (!sources.contains(place.database))
            places.append(place);
        if (!sources[place.database].contains(place.tables))
            sources[place.database].append(place.tables);
    }
    const DatabaseClient client = clientOf(*input.plan.connection().type);
    for (const DatabasePlace &place : std::as_const(places)) {
        ProbeRun run = quietRun(input, kScriptBudget, isCancelled);
        const Result<bool> isFilled = client.fill(run, input, place, [&](bool isStrict) {
            return statementsFor(input, scripts, sources.value(place.database), isStrict);
        });
        if (!isFilled)
            return fail(place.database + u": "_s + isFilled.error().text());
        if (*isFilled)
            filled.append(place.database);
    }
    return {};
}

} // namespace

bool canCreateDatabases(const DatabaseType &type)
{
    return clientOf(type).create != nullptr;
}

Result<QStringList> createMissingDatabases(const ProbeInput &input,
                                           std::chrono::milliseconds budget,
                                           const CancelCheck &isCancelled)
{
    QStringList created;
    for (const ProbeInput &server : inputsByServer(input, HostsAsked::First)) {
        if (!canCreateDatabases(*server.plan.connection().type))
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
