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
struct PlanWithUrlConnections {
    ClusterPlan plan;
    /// For each connection that was added to the plan, the database whose JDBC URL it was created
    /// from.
    QList<DatabaseWithUrl> databasesOfAddedConnections;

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
        // If `baseConnection` does not name a server yet, reuse it for the server in `url` instead
        // of adding a connection.
        const auto baseConnectionInPlan =
            std::ranges::find(plan.connections, baseConnection.name, &DatabaseConnection::name);
        if (baseConnectionInPlan->host.isEmpty() && baseConnectionInPlan->url.isEmpty())
            return (*baseConnectionInPlan = server).name;
        while (std::ranges::find(plan.connections, name, &DatabaseConnection::name) !=
               plan.connections.end())
            name += "-url"_L1;
        server.name = name;
        plan.connections.append(server);
        databasesOfAddedConnections.append(databaseWithUrl);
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

PlanWithUrlConnections addConnectionsForUrls(const ClusterPlan &plan)
{
    PlanWithUrlConnections extendedPlan{plan, {}};
    for (DatabaseConnection &connection : extendedPlan.plan.connections) {
        if (!connection.url.isEmpty())
            connection = connectionForUrl(connection.url, connection);
    }
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &originalDatabase = plan.databases.*sharedDatabase.member;
        if (originalDatabase.url.isEmpty() || !sharedDatabase.isNeededBy(plan))
            continue;
        const QString url = jdbcUrl(plan, originalDatabase);
        Database &database = extendedPlan.plan.databases.*sharedDatabase.member;
        database.user = databaseUserOf(plan, originalDatabase);
        database.connection = extendedPlan.findOrAddConnection(
            url, sharedDatabase.key, {sharedDatabase.key, originalDatabase},
            plan.connectionOf(originalDatabase));
        database.name = databaseNameInUrl(url, originalDatabase.name);
        database.url.clear();
    }
    const Database &local = plan.databases.local;
    extendedPlan.plan.databases.local.url.clear();
    for (qsizetype i = 0; i < plan.nodes.size() && !local.isEmbedded; ++i) {
        const NodePlan &node = plan.nodes[i];
        if (node.databaseUrl.isEmpty() && local.url.isEmpty())
            continue;
        const QString url = jdbcUrl(plan, node);
        extendedPlan.findOrAddConnection(url, u"local-"_s + node.id,
                                         {u"local"_s, localRegistryDatabase(plan, node)},
                                         plan.connectionOf(local));
        extendedPlan.plan.nodes[i].databaseUrl = url;
        extendedPlan.plan.nodes[i].database = databaseNameInUrl(url, node.database);
    }
    return extendedPlan;
}

/// Sets the user and password of `server` to those of the database `databaseWithUrl`. This is
/// needed for a server that the plan mentions only in that database's JDBC URL.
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
    return addConnectionsForUrls(plan).plan;
}

QList<DatabaseServer> databaseServers(const ClusterPlan &plan, const Secrets &secrets)
{
    auto [extendedPlan, databasesOfAddedConnections] = addConnectionsForUrls(plan);
    // addConnectionsForUrls() has cleared the databases' JDBC URLs. Restore them, because the nodes
    // connect with exactly these URLs.
    for (const SharedDatabase &sharedDatabase : sharedDatabases())
        (extendedPlan.databases.*sharedDatabase.member).url =
            (plan.databases.*sharedDatabase.member).url;
    QList<DatabaseServer> servers;
    for (qsizetype i = 0; i < extendedPlan.connections.size(); ++i) {
        DatabaseConnection connection = extendedPlan.connections.at(i);
        if (const std::optional<DatabaseUrl> parts = readJdbcUrl(connection.url))
            connection.urlOptions = parts->options;
        if (i < plan.connections.size() && !plan.connections[i].url.isEmpty())
            connection.type = plan.connections[i].type;
        servers.append({planForConnection(extendedPlan, connection), secrets});
        if (i < plan.connections.size())
            servers.last().secrets = secretsForConnection(plan, secrets, plan.connections[i]);
        else
            assignUrlCredentials(plan, databasesOfAddedConnections[i - plan.connections.size()],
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
            !unsupportedJdbcScheme(plan, connection).isEmpty())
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
