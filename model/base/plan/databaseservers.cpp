#include "base/plan/databaseservers.h"

#include "base/plan/databases.h"
#include "base/plan/databaseurls.h"

#include <algorithm>

namespace das {

namespace {

/// A database for which the plan specifies a complete JDBC URL instead of a host and port.
struct DatabaseWithUrl {
    QString databaseKey;
    Database database;
};

/// A copy of a plan in which every database server has a DatabaseConnection. The original plan may
/// lack some, because a database can name its server directly in a JDBC URL.
struct PlanWithAllConnections {
    ClusterPlan plan;
    /// For each connection that was appended to `plan`, the database whose JDBC URL named the new
    /// server. The list has the same order as the appended connections.
    QList<DatabaseWithUrl> databasesWithNewConnection;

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
        // If `baseConnection` has no server yet, store the server from `url` in `baseConnection`.
        // The plan then needs no additional connection.
        const auto baseConnectionInPlan =
            std::ranges::find(plan.connections, baseConnection.name, &DatabaseConnection::name);
        if (baseConnectionInPlan->host.isEmpty() && baseConnectionInPlan->url.isEmpty())
            return (*baseConnectionInPlan = server).name;
        while (std::ranges::contains(plan.connections, name, &DatabaseConnection::name))
            name += "-url"_L1;
        server.name = name;
        plan.connections.append(server);
        databasesWithNewConnection.append(databaseWithUrl);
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

/// Returns whether a complete URL decides the server or the name of `database`. The URL of a
/// connection decides the name if it lacks the placeholder for it.
bool isDefinedByUrl(const ClusterPlan &plan, const Database &database)
{
    const DatabaseConnection &connection = plan.connectionForDatabase(database);
    return !database.url.isEmpty() ||
           (!connection.url.isEmpty() && !connection.url.contains("{database}"_L1) &&
            !databaseNameInUrl(connection.url, {}).isEmpty());
}

PlanWithAllConnections planWithAllConnections(const ClusterPlan &plan)
{
    PlanWithAllConnections completedPlan{plan, {}};
    for (DatabaseConnection &connection : completedPlan.plan.connections) {
        if (!connection.url.isEmpty())
            connection = connectionForUrl(connection.url, connection);
    }
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &originalDatabase = plan.databases.*sharedDatabase.member;
        if (!isDefinedByUrl(plan, originalDatabase) || !sharedDatabase.isNeededBy(plan))
            continue;
        const QString url = jdbcUrl(plan, originalDatabase);
        Database &database = completedPlan.plan.databases.*sharedDatabase.member;
        database.user = effectiveDatabaseUser(plan, originalDatabase);
        database.connection = completedPlan.findOrAddConnection(
            url, sharedDatabase.key, {sharedDatabase.key, originalDatabase},
            plan.connectionForDatabase(originalDatabase));
        database.name = databaseNameInUrl(url, originalDatabase.name);
        database.url.clear();
    }
    const Database &local = plan.databases.local;
    completedPlan.plan.databases.local.url.clear();
    for (qsizetype i = 0; i < plan.nodes.size() && !local.isEmbedded; ++i) {
        const NodePlan &node = plan.nodes[i];
        if (!isDefinedByUrl(plan, localRegistryDatabase(plan, node)))
            continue;
        const QString url = jdbcUrl(plan, node);
        completedPlan.findOrAddConnection(url, u"local-"_s + node.id,
                                          {u"local"_s, localRegistryDatabase(plan, node)},
                                          plan.connectionForDatabase(local));
        completedPlan.plan.nodes[i].databaseUrl = url;
        completedPlan.plan.nodes[i].database = databaseNameInUrl(url, node.database);
    }
    return completedPlan;
}

/// Copies the user and password of the database `databaseWithUrl` to `server`. A server needs this
/// if it appears only in the JDBC URL of that database, because the plan then has no credentials
/// for the server.
void copyDatabaseCredentialsToServer(const ClusterPlan &plan,
                                     const DatabaseWithUrl &databaseWithUrl, DatabaseServer &server)
{
    const DatabaseConnection &baseConnection = plan.connectionForDatabase(databaseWithUrl.database);
    const QString user = server.plan.connection().user =
        effectiveDatabaseUser(plan, databaseWithUrl.database);
    server.secrets = secretsForConnection(plan, server.secrets, baseConnection);
    if (const QString perDatabasePasswordName = databasePasswordName(databaseWithUrl.databaseKey);
        server.secrets.contains(perDatabasePasswordName))
        server.secrets.insert(kDatabasePasswordName, server.secrets.value(perDatabasePasswordName));
    else if (user != baseConnection.user)
        server.secrets.remove(kDatabasePasswordName);
}

/// Returns the JDBC URLs of the shared databases that use `connection`. If only the nodes' local
/// registry databases use `connection`, returns their URLs instead.
QStringList jdbcUrlsUsingConnection(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    QStringList urls;
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &database = plan.databases.*sharedDatabase.member;
        if (sharedDatabase.isNeededBy(plan) &&
            plan.connectionForDatabase(database).name == connection.name)
            urls.append(jdbcUrl(plan, database));
    }
    const Database &local = plan.databases.local;
    if (urls.isEmpty() && !local.isEmbedded &&
        plan.connectionForDatabase(local).name == connection.name) {
        for (const NodePlan &node : plan.nodes)
            urls.append(jdbcUrl(plan, node));
    }
    return urls;
}

/// Returns a JDBC URL scheme such as "jdbc:db2" if all URLs of the connection need a driver that
/// DAS Setup does not know. Otherwise returns an empty string.
QString jdbcSchemeIfDriverUnknown(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const QStringList urls = jdbcUrlsUsingConnection(plan, connection);
    const bool areAllDriversUnknown = std::ranges::all_of(urls, [](const QString &url) {
        return url.startsWith("jdbc:"_L1) && databaseTypeOfUrl(url) == nullptr;
    });
    return areAllDriversUnknown ? urls.value(0).section(u':', 0, 1) : QString();
}

} // namespace

ClusterPlan withConnectionsAddedFromJdbcUrls(const ClusterPlan &plan)
{
    return planWithAllConnections(plan).plan;
}

QList<DatabaseServer> databaseServers(const ClusterPlan &plan, const Secrets &secrets)
{
    auto [completedPlan, databasesWithNewConnection] = planWithAllConnections(plan);
    // Restore the JDBC URLs of the shared databases, which planWithAllConnections() has cleared in
    // its copy of the plan. The nodes connect with exactly these URLs.
    for (const SharedDatabase &sharedDatabase : sharedDatabases())
        (completedPlan.databases.*sharedDatabase.member).url =
            (plan.databases.*sharedDatabase.member).url;
    QList<DatabaseServer> servers;
    for (qsizetype i = 0; i < completedPlan.connections.size(); ++i) {
        DatabaseConnection connection = completedPlan.connections.at(i);
        if (const std::optional<DatabaseUrl> urlComponents = readJdbcUrl(connection.url))
            connection.urlOptions = urlComponents->options;
        if (i < plan.connections.size() && !plan.connections[i].url.isEmpty())
            connection.type = plan.connections[i].type;
        servers.append({planForSingleDatabaseServer(completedPlan, connection), secrets});
        if (i < plan.connections.size())
            servers.last().secrets = secretsForConnection(plan, secrets, plan.connections[i]);
        else
            copyDatabaseCredentialsToServer(
                plan, databasesWithNewConnection[i - plan.connections.size()], servers.last());
    }
    return servers;
}

QString unsupportedJdbcScheme(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const QString scheme = jdbcSchemeIfDriverUnknown(plan, connection);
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

const DatabaseType &databaseTypeOf(const ClusterPlan &plan, const Database &database)
{
    const DatabaseType *type = databaseTypeOfUrl(jdbcUrl(plan, database));
    return type != nullptr ? *type : *plan.connectionForDatabase(database).type;
}

bool usesOnlyEmbeddedDatabases(const ClusterPlan &plan)
{
    return isStandalone(plan) && !localRegistryDatabase(plan, plan.nodes.first()).isPlanned() &&
           std::ranges::none_of(sharedDatabases(), [&plan](const SharedDatabase &database) {
               return database.isNeededBy(plan) && (plan.databases.*database.member).isPlanned();
           });
}

const DatabaseType *requiredJdbcDriverType(const ClusterPlan &plan,
                                           const DatabaseConnection &connection)
{
    if (usesOnlyEmbeddedDatabases(plan) || !jdbcSchemeIfDriverUnknown(plan, connection).isEmpty())
        return nullptr;
    const QStringList urls = jdbcUrlsUsingConnection(plan, connection);
    const DatabaseType *type = databaseTypeOfUrl(urls.value(0));
    const auto urlHasDatabaseType = [type](const QString &url) {
        return databaseTypeOfUrl(url) == type;
    };
    return type != nullptr && std::ranges::all_of(urls, urlHasDatabaseType) ? type
                                                                            : connection.type;
}

QString databaseServerDisplayName(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const QString scheme = unsupportedJdbcScheme(plan, connection);
    return scheme.isEmpty() ? QString(connection.type->title) : scheme.section(u':', 1).toUpper();
}

QString jdbcDriverDisplayName(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const DatabaseType *type = requiredJdbcDriverType(plan, connection);
    return type != nullptr
               ? QString(type->driverDisplayName)
               : jdbcSchemeIfDriverUnknown(plan, connection).section(u':', 1).toUpper() +
                     " JDBC"_L1;
}

QList<DatabaseConnection> connectionsWithoutDriver(const ClusterPlan &plan)
{
    QList<const DatabaseType *> handledDriverTypes{nullptr};
    for (const DatabaseConnection &connection : plan.connections) {
        if (!connection.driverJar.isEmpty())
            handledDriverTypes.append(requiredJdbcDriverType(plan, connection));
    }
    QList<DatabaseConnection> connections;
    for (DatabaseConnection connection : plan.connections) {
        const DatabaseType *type = requiredJdbcDriverType(plan, connection);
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
