#include "plan/databaseservers.h"

#include "plan/databases.h"
#include "plan/databaseurls.h"

#include <algorithm>

namespace das {

namespace {

/// A database that overrides its connection with its own JDBC URL.
struct DatabaseWithUrl {
    QString purpose;
    Database database;
};

/// A plan with an added connection for each server that appears only in a JDBC URL.
struct ExpandedPlan {
    ClusterPlan plan;
    /// For each added connection, the first database whose URL refers to that server.
    QList<DatabaseWithUrl> originDatabases;

    /// Returns the name of the connection to the server in `url`. If the plan has none, adds one
    /// that is based on `baseConnection` and called `name`, with a suffix if that name is taken.
    QString findOrAddConnection(const QString &url, QString name,
                                const DatabaseWithUrl &urlDatabase,
                                const DatabaseConnection &baseConnection)
    {
        DatabaseConnection server = connectionForUrl(url, baseConnection);
        const auto existing =
            std::ranges::find_if(plan.connections, [&server](const auto &candidate) {
                return isSameServer(candidate, server);
            });
        if (existing != plan.connections.end())
            return existing->name;
        // If the base connection names no server yet, reuse it for this server instead of adding
        // another connection.
        const auto baseConnectionInPlan =
            std::ranges::find(plan.connections, baseConnection.name, &DatabaseConnection::name);
        if (baseConnectionInPlan->host.isEmpty() && baseConnectionInPlan->url.isEmpty())
            return (*baseConnectionInPlan = server).name;
        while (std::ranges::find(plan.connections, name, &DatabaseConnection::name) !=
               plan.connections.end())
            name += "-url"_L1;
        server.name = name;
        plan.connections.append(server);
        originDatabases.append(urlDatabase);
        return name;
    }
};

/// Returns the database name in `url`, or `fallback` if the URL has no recognizable name.
QString databaseNameInUrl(const QString &url, const QString &fallback)
{
    const std::optional<DatabaseUrl> parts = readJdbcUrl(url);
    const QString name =
        parts ? parts->database : readUrlTemplate(url).value_or(UrlTemplate()).database;
    return name.isEmpty() ? fallback : name;
}

ExpandedPlan expandUrlServers(const ClusterPlan &plan)
{
    ExpandedPlan expanded{plan, {}};
    for (DatabaseConnection &connection : expanded.plan.connections) {
        if (!connection.url.isEmpty())
            connection = connectionForUrl(connection.url, connection);
    }
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &original = plan.databases.*shared.member;
        if (original.url.isEmpty() || !shared.isNeededBy(plan))
            continue;
        const QString url = jdbcUrl(plan, original);
        Database &database = expanded.plan.databases.*shared.member;
        database.user = userOf(plan, original);
        database.connection = expanded.findOrAddConnection(url, shared.key, {shared.key, original},
                                                           plan.connectionOf(original));
        database.name = databaseNameInUrl(url, original.name);
        database.url.clear();
    }
    const Database &local = plan.databases.local;
    expanded.plan.databases.local.url.clear();
    for (qsizetype i = 0; i < plan.nodes.size() && !local.isEmbedded; ++i) {
        const NodePlan &node = plan.nodes[i];
        if (node.databaseUrl.isEmpty() && local.url.isEmpty())
            continue;
        const QString url = jdbcUrl(plan, node);
        expanded.findOrAddConnection(url, u"local-"_s + node.id,
                                     {u"local"_s, localRegistryDatabase(plan, node)},
                                     plan.connectionOf(local));
        expanded.plan.nodes[i].databaseUrl = url;
        expanded.plan.nodes[i].database = databaseNameInUrl(url, node.database);
    }
    return expanded;
}

/// Sets the credentials for a database server that has no connection in the plan. They are taken
/// from `urlDatabase`, the database whose JDBC URL names that server.
void assignUrlCredentials(const ClusterPlan &plan, const DatabaseWithUrl &urlDatabase,
                          DatabaseServer &server)
{
    const DatabaseConnection &baseConnection = plan.connectionOf(urlDatabase.database);
    const QString user = server.plan.connection().user = userOf(plan, urlDatabase.database);
    server.secrets = secretsForConnection(plan, server.secrets, baseConnection);
    if (const QString ownPasswordName = databasePasswordName(urlDatabase.purpose);
        server.secrets.contains(ownPasswordName))
        server.secrets.insert(kDatabasePasswordName, server.secrets.value(ownPasswordName));
    else if (user != baseConnection.user)
        server.secrets.remove(kDatabasePasswordName);
}

} // namespace

ClusterPlan withConnectionsForUrls(const ClusterPlan &plan)
{
    return expandUrlServers(plan).plan;
}

QList<DatabaseServer> databaseServers(const ClusterPlan &plan, const Secrets &secrets)
{
    auto [expanded, originDatabases] = expandUrlServers(plan);
    // Restore the original JDBC URLs, because those are the URLs that the nodes connect to.
    for (const SharedDatabase &shared : sharedDatabases())
        (expanded.databases.*shared.member).url = (plan.databases.*shared.member).url;
    QList<DatabaseServer> servers;
    for (qsizetype i = 0; i < expanded.connections.size(); ++i) {
        DatabaseConnection connection = expanded.connections.at(i);
        if (const std::optional<DatabaseUrl> parts = readJdbcUrl(connection.url))
            connection.urlOptions = parts->options;
        if (i < plan.connections.size() && !plan.connections[i].url.isEmpty())
            connection.type = plan.connections[i].type;
        servers.append({planForConnection(expanded, connection), secrets});
        if (i < plan.connections.size())
            servers.last().secrets = secretsForConnection(plan, secrets, plan.connections[i]);
        else
            assignUrlCredentials(plan, originDatabases[i - plan.connections.size()],
                                 servers.last());
    }
    return servers;
}

QString unsupportedScheme(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    QString scheme;
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (!shared.isNeededBy(plan) || plan.connectionOf(database).name != connection.name)
            continue;
        scheme = jdbcUrl(plan, database).section(u':', 0, 1);
        if (scheme != "jdbc:db2"_L1 && scheme != "jdbc:h2"_L1)
            return {};
    }
    return scheme;
}

QString serverTitle(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const QString scheme = unsupportedScheme(plan, connection);
    return scheme.isEmpty() ? QString(connection.type->title) : scheme.section(u':', 1).toUpper();
}

QString driverTitle(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    return unsupportedScheme(plan, connection).isEmpty()
               ? QString(connection.type->driverName)
               : serverTitle(plan, connection) + " JDBC"_L1;
}

QList<DatabaseConnection> connectionsWithoutDriver(const ClusterPlan &plan)
{
    QStringList seenServerTypes;
    for (const DatabaseConnection &connection : plan.connections) {
        if (!connection.driverJar.isEmpty())
            seenServerTypes.append(connection.type->name);
    }
    QList<DatabaseConnection> connections;
    for (const DatabaseConnection &connection : plan.connections) {
        if (seenServerTypes.contains(connection.type->name) ||
            !unsupportedScheme(plan, connection).isEmpty())
            continue;
        seenServerTypes.append(connection.type->name);
        connections.append(connection);
    }
    return connections;
}

QString serverLocation(const DatabaseConnection &connection)
{
    return connection.host.isEmpty() && !connection.url.isEmpty()
               ? connection.url
               : u"%1, port %2"_s.arg(connection.host, QString::number(connection.port));
}

} // namespace das
