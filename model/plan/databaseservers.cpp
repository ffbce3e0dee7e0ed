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

/// A copy of a plan with an added DatabaseConnection for each database server that the original
/// plan mentions only in a JDBC URL.
struct PlanWithAllConnections {
    ClusterPlan plan;
    /// For each connection that was added to `plan`, the database from whose JDBC URL it was
    /// created. The list has the same order as the added connections.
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
        // The plan may contain a blank connection, with neither a host nor a URL. If
        // `baseConnection` is blank, reuse it for the server in `url` instead of adding a second
        // connection.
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
    const std::optional<DatabaseUrl> urlComponents = readJdbcUrl(url);
    const QString name = urlComponents ? urlComponents->database
                                       : readUrlTemplate(url).value_or(UrlTemplate()).database;
    return name.isEmpty() ? fallback : name;
}

PlanWithAllConnections planWithAllConnections(const ClusterPlan &plan)
{
    PlanWithAllConnections planWithUrlConnections{plan, {}};
    for (DatabaseConnection &connection : planWithUrlConnections.plan.connections) {
        if (!connection.url.isEmpty())
            connection = connectionForUrl(connection.url, connection);
    }
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &originalDatabase = plan.databases.*sharedDatabase.member;
        if (originalDatabase.url.isEmpty() || !sharedDatabase.isNeededBy(plan))
            continue;
        const QString url = jdbcUrl(plan, originalDatabase);
        Database &database = planWithUrlConnections.plan.databases.*sharedDatabase.member;
        database.user = databaseUserOf(plan, originalDatabase);
        database.connection = planWithUrlConnections.findOrAddConnection(
            url, sharedDatabase.key, {sharedDatabase.key, originalDatabase},
            plan.connectionOf(originalDatabase));
        database.name = databaseNameInUrl(url, originalDatabase.name);
        database.url.clear();
    }
    const Database &local = plan.databases.local;
    planWithUrlConnections.plan.databases.local.url.clear();
    for (qsizetype i = 0; i < plan.nodes.size() && !local.isEmbedded; ++i) {
        const NodePlan &node = plan.nodes[i];
        if (node.databaseUrl.isEmpty() && local.url.isEmpty())
            continue;
        const QString url = jdbcUrl(plan, node);
        planWithUrlConnections.findOrAddConnection(url, u"local-"_s + node.id,
                                                   {u"local"_s, localRegistryDatabase(plan, node)},
                                                   plan.connectionOf(local));
        planWithUrlConnections.plan.nodes[i].databaseUrl = url;
        planWithUrlConnections.plan.nodes[i].database = databaseNameInUrl(url, node.database);
    }
    return planWithUrlConnections;
}

/// Sets the user and password for signing in to `server`, a database server that the plan mentions
/// only in the JDBC URL of `databaseWithUrl`. Such a server has no credentials of its own, so those
/// of that database are used.
void copyDatabaseCredentialsToServer(const ClusterPlan &plan,
                                     const DatabaseWithUrl &databaseWithUrl, DatabaseServer &server)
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

/// Returns the JDBC URLs of the databases on `connection`, including the local registries.
QStringList jdbcUrlsUsingConnection(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    QStringList urls;
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &database = plan.databases.*sharedDatabase.member;
        if (sharedDatabase.isNeededBy(plan) && plan.connectionOf(database).name == connection.name)
            urls.append(jdbcUrl(plan, database));
    }
    const Database &local = plan.databases.local;
    if (urls.isEmpty() && !local.isEmbedded && plan.connectionOf(local).name == connection.name) {
        for (const NodePlan &node : plan.nodes)
            urls.append(jdbcUrl(plan, node));
    }
    return urls;
}

/// Returns a JDBC URL scheme such as "jdbc:db2" if all URLs of the connection need a driver that
/// DAS Setup does not know. Otherwise returns an empty string.
QString unknownDriverScheme(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const QStringList urls = jdbcUrlsUsingConnection(plan, connection);
    const bool areAllDriversUnknown = std::ranges::all_of(urls, [](const QString &url) {
        return url.startsWith("jdbc:"_L1) && databaseTypeOfUrl(url) == nullptr;
    });
    return areAllDriversUnknown ? urls.value(0).section(u':', 0, 1) : QString();
}

} // namespace

ClusterPlan withConnectionsForUrls(const ClusterPlan &plan)
{
    return planWithAllConnections(plan).plan;
}

QList<DatabaseServer> databaseServers(const ClusterPlan &plan, const Secrets &secrets)
{
    auto [planWithUrlConnections, databasesNeedingNewConnection] = planWithAllConnections(plan);
    // planWithAllConnections() has replaced each database's JDBC URL with a connection and a
    // database name. Put the original URLs back, because the nodes connect with exactly these URLs.
    for (const SharedDatabase &sharedDatabase : sharedDatabases())
        (planWithUrlConnections.databases.*sharedDatabase.member).url =
            (plan.databases.*sharedDatabase.member).url;
    QList<DatabaseServer> servers;
    for (qsizetype i = 0; i < planWithUrlConnections.connections.size(); ++i) {
        DatabaseConnection connection = planWithUrlConnections.connections.at(i);
        if (const std::optional<DatabaseUrl> urlComponents = readJdbcUrl(connection.url))
            connection.urlOptions = urlComponents->options;
        if (i < plan.connections.size() && !plan.connections[i].url.isEmpty())
            connection.type = plan.connections[i].type;
        servers.append({planReducedToConnection(planWithUrlConnections, connection), secrets});
        if (i < plan.connections.size())
            servers.last().secrets = secretsForConnection(plan, secrets, plan.connections[i]);
        else
            copyDatabaseCredentialsToServer(
                plan, databasesNeedingNewConnection[i - plan.connections.size()], servers.last());
    }
    return servers;
}

QString unsupportedJdbcScheme(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const QString scheme = unknownDriverScheme(plan, connection);
    if (scheme.isEmpty())
        return {};
    // An unknown JDBC driver does not imply an unsupported database server. For example, a URL that
    // starts with jdbc:jtds:sqlserver refers to SQL Server, which is supported.
    const QString prefix = jdbcUrlsUsingConnection(plan, connection).first().section(u'/', 0, 0);
    const bool urlMatchesConnectionType =
        prefix.contains(connection.type->name) ||
        (isMySql(*connection.type) && prefix.contains("mariadb"_L1));
    return urlMatchesConnectionType ? QString() : scheme;
}

const DatabaseType *driverTypeOf(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    if (!unknownDriverScheme(plan, connection).isEmpty())
        return nullptr;
    const QStringList urls = jdbcUrlsUsingConnection(plan, connection);
    const DatabaseType *type = databaseTypeOfUrl(urls.value(0));
    const auto urlHasDatabaseType = [type](const QString &url) {
        return databaseTypeOfUrl(url) == type;
    };
    return type != nullptr && std::ranges::all_of(urls, urlHasDatabaseType) ? type
                                                                            : connection.type;
}

QString serverTitle(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const QString scheme = unsupportedJdbcScheme(plan, connection);
    return scheme.isEmpty() ? QString(connection.type->title) : scheme.section(u':', 1).toUpper();
}

QString driverTitle(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const DatabaseType *type = driverTypeOf(plan, connection);
    return type != nullptr
               ? QString(type->driverDisplayName)
               : unknownDriverScheme(plan, connection).section(u':', 1).toUpper() + " JDBC"_L1;
}

QList<DatabaseConnection> connectionsWithoutDriver(const ClusterPlan &plan)
{
    QList<const DatabaseType *> handledDriverTypes{nullptr};
    for (const DatabaseConnection &connection : plan.connections) {
        if (!connection.driverJar.isEmpty())
            handledDriverTypes.append(driverTypeOf(plan, connection));
    }
    QList<DatabaseConnection> connections;
    for (DatabaseConnection connection : plan.connections) {
        const DatabaseType *type = driverTypeOf(plan, connection);
        if (handledDriverTypes.contains(type))
            continue;
        handledDriverTypes.append(type);
        connection.type = type;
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
