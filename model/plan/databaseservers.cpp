#include "plan/databaseservers.h"

#include "plan/databases.h"
#include "plan/databaseurls.h"

#include <algorithm>

namespace das {

namespace {

/// A database for which the plan specifies a complete JDBC URL instead of a host and port.
struct DatabaseWithUrl {
    QString databaseKey;
    Database database;
};

/// A copy of a plan in which every database server has a connection, even if the original plan
/// mentions the server only in a JDBC URL.
struct PlanWithAllConnections {
    ClusterPlan plan;
    /// The databases whose JDBC URLs required a new connection, in the order of those connections.
    QList<DatabaseWithUrl> databasesNeedingNewConnection;

    /// Returns the name of the plan's connection to the database server in `url`.
    ///
    /// If there is no such connection, adds one with the user and driver of `baseConnection`. The
    /// new connection is called `name`, with "-url" appended if that name is taken.
    QString findOrAddConnection(const QString &url, QString name,
                                const DatabaseWithUrl &databaseWithUrl,
                                const DatabaseConnection &baseConnection)
    {
        DatabaseConnection server = connectionForUrl(url, baseConnection);
        const auto existingConnection =
            std::ranges::find_if(plan.connections, [&server](const auto &candidate) {
                return isSameServer(candidate, server);
            });
        if (existingConnection != plan.connections.end())
            return existingConnection->name;
        // If `baseConnection` has neither a host nor a URL, fill it in from `url` instead of adding
        // a connection.
        const auto baseConnectionInPlan =
            std::ranges::find(plan.connections, baseConnection.name, &DatabaseConnection::name);
        if (baseConnectionInPlan->host.isEmpty() && baseConnectionInPlan->url.isEmpty())
            return (*baseConnectionInPlan = server).name;
        while (std::ranges::find(plan.connections, name, &DatabaseConnection::name) !=
               plan.connections.end())
            name += "-url"_L1;
        server.name = name;
        plan.connections.append(server);
        databasesNeedingNewConnection.append(databaseWithUrl);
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

PlanWithAllConnections planWithAllConnections(const ClusterPlan &plan)
{
    PlanWithAllConnections withAllConnections{plan, {}};
    for (DatabaseConnection &connection : withAllConnections.plan.connections) {
        if (!connection.url.isEmpty())
            connection = connectionForUrl(connection.url, connection);
    }
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &originalDatabase = plan.databases.*sharedDatabase.member;
        if (originalDatabase.url.isEmpty() || !sharedDatabase.isNeededBy(plan))
            continue;
        const QString url = jdbcUrl(plan, originalDatabase);
        Database &database = withAllConnections.plan.databases.*sharedDatabase.member;
        database.user = databaseUserOf(plan, originalDatabase);
        database.connection = withAllConnections.findOrAddConnection(
            url, sharedDatabase.key, {sharedDatabase.key, originalDatabase},
            plan.connectionOf(originalDatabase));
        database.name = databaseNameInUrl(url, originalDatabase.name);
        database.url.clear();
    }
    const Database &local = plan.databases.local;
    withAllConnections.plan.databases.local.url.clear();
    for (qsizetype i = 0; i < plan.nodes.size() && !local.isEmbedded; ++i) {
        const NodePlan &node = plan.nodes[i];
        if (node.databaseUrl.isEmpty() && local.url.isEmpty())
            continue;
        const QString url = jdbcUrl(plan, node);
        withAllConnections.findOrAddConnection(url, u"local-"_s + node.id,
                                               {u"local"_s, localRegistryDatabase(plan, node)},
                                               plan.connectionOf(local));
        withAllConnections.plan.nodes[i].databaseUrl = url;
        withAllConnections.plan.nodes[i].database = databaseNameInUrl(url, node.database);
    }
    return withAllConnections;
}

/// Sets the user and password of `server` to those of the database `databaseWithUrl`. A server that
/// appears only in a JDBC URL has no connection in `plan` that could supply them.
void assignUrlCredentials(const ClusterPlan &plan, const DatabaseWithUrl &databaseWithUrl,
                          DatabaseServer &server)
{
    const DatabaseConnection &baseConnection = plan.connectionOf(databaseWithUrl.database);
    const QString user = server.plan.connection().user =
        databaseUserOf(plan, databaseWithUrl.database);
    server.secrets = secretsForConnection(plan, server.secrets, baseConnection);
    if (const QString perDatabasePasswordName = databasePasswordName(databaseWithUrl.databaseKey);
        server.secrets.contains(perDatabasePasswordName))
        server.secrets.insert(kDatabasePasswordName, server.secrets.value(perDatabasePasswordName));
    else if (user != baseConnection.user)
        server.secrets.remove(kDatabasePasswordName);
}

} // namespace

ClusterPlan withConnectionsForUrls(const ClusterPlan &plan)
{
    return planWithAllConnections(plan).plan;
}

QList<DatabaseServer> databaseServers(const ClusterPlan &plan, const Secrets &secrets)
{
    auto [withAllConnections, databasesNeedingNewConnection] = planWithAllConnections(plan);
    // planWithAllConnections() has cleared the databases' JDBC URLs. Restore them, because the
    // nodes connect with exactly these URLs.
    for (const SharedDatabase &sharedDatabase : sharedDatabases())
        (withAllConnections.databases.*sharedDatabase.member).url =
            (plan.databases.*sharedDatabase.member).url;
    QList<DatabaseServer> servers;
    for (qsizetype i = 0; i < withAllConnections.connections.size(); ++i) {
        DatabaseConnection connection = withAllConnections.connections.at(i);
        if (const std::optional<DatabaseUrl> parts = readJdbcUrl(connection.url))
            connection.urlOptions = parts->options;
        if (i < plan.connections.size() && !plan.connections[i].url.isEmpty())
            connection.type = plan.connections[i].type;
        servers.append({planReducedToConnection(withAllConnections, connection), secrets});
        if (i < plan.connections.size())
            servers.last().secrets = secretsForConnection(plan, secrets, plan.connections[i]);
        else
            assignUrlCredentials(plan, databasesNeedingNewConnection[i - plan.connections.size()],
                                 servers.last());
    }
    return servers;
}

QString unsupportedJdbcScheme(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    QString scheme;
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &database = plan.databases.*sharedDatabase.member;
        if (!sharedDatabase.isNeededBy(plan) || plan.connectionOf(database).name != connection.name)
            continue;
        scheme = jdbcUrl(plan, database).section(u':', 0, 1);
        if (scheme != "jdbc:db2"_L1 && scheme != "jdbc:h2"_L1)
            return {};
    }
    return scheme;
}

QString serverTitle(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const QString scheme = unsupportedJdbcScheme(plan, connection);
    return scheme.isEmpty() ? QString(connection.type->title) : scheme.section(u':', 1).toUpper();
}

QString driverTitle(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    return unsupportedJdbcScheme(plan, connection).isEmpty()
               ? QString(connection.type->driverDisplayName)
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
            !unsupportedJdbcScheme(plan, connection).isEmpty())
            continue;
        seenServerTypes.append(connection.type->name);
        connections.append(connection);
    }
    return connections;
}

QString serverAddressText(const DatabaseConnection &connection)
{
    return connection.host.isEmpty() && !connection.url.isEmpty()
               ? connection.url
               : u"%1, port %2"_s.arg(connection.host, QString::number(connection.port));
}

} // namespace das
