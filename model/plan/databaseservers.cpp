#include "plan/databaseservers.h"

#include "plan/databases.h"
#include "plan/databaseurls.h"

#include <algorithm>

namespace das {

namespace {

/// A database that has a URL of its own.
struct OwnUrl {
    QString purpose;
    Database database;
};

/// The plan of withServersOfUrls().
struct AllServers {
    ClusterPlan plan;
    QList<OwnUrl>
        firsts; ///< for each connection that was added, the database that named its server

    /// The connection that leads to the server of a URL, which is added where there is none.
    QString connectionTo(const QString &url, QString name, const OwnUrl &named,
                         const DatabaseConnection &usual)
    {
        DatabaseConnection server = serverAt(url, usual);
        const auto known = std::ranges::find_if(
            plan.connections, [&server](const auto &each) { return isSameServer(each, server); });
        if (known != plan.connections.end())
            return known->name;
        // A connection that only gives its user to URLs is no further server.
        const auto own = std::ranges::find(plan.connections, usual.name, &DatabaseConnection::name);
        if (own->host.isEmpty() && own->url.isEmpty())
            return (*own = server).name;
        while (std::ranges::find(plan.connections, name, &DatabaseConnection::name) !=
               plan.connections.end())
            name += "-url"_L1;
        server.name = name;
        plan.connections.append(server);
        firsts.append(named);
        return name;
    }
};

/// The database that a URL names; `otherwise` where nobody knows.
QString databaseIn(const QString &url, const QString &otherwise)
{
    const std::optional<DatabaseUrl> parts = readJdbcUrl(url);
    const QString name = parts ? parts->database : readWholeUrl(url).value_or(WholeUrl()).database;
    return name.isEmpty() ? otherwise : name;
}

AllServers allServers(const ClusterPlan &plan)
{
    AllServers all{plan, {}};
    for (DatabaseConnection &connection : all.plan.connections) {
        if (!connection.url.isEmpty())
            connection = serverAt(connection.url, connection);
    }
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &own = plan.databases.*shared.member;
        if (own.url.isEmpty() || !shared.counts(plan))
            continue;
        const QString url = jdbcUrl(plan, own);
        Database &database = all.plan.databases.*shared.member;
        database.user = userOf(plan, own);
        database.connection =
            all.connectionTo(url, shared.key, {shared.key, own}, plan.connectionOf(own));
        database.name = databaseIn(url, own.name);
        database.url.clear();
    }
    const Database &local = plan.databases.local;
    all.plan.databases.local.url.clear();
    for (qsizetype i = 0; i < plan.nodes.size() && !local.isEmbedded; ++i) {
        const NodePlan &node = plan.nodes[i];
        if (node.databaseUrl.isEmpty() && local.url.isEmpty())
            continue;
        const QString url = jdbcUrl(plan, node);
        all.connectionTo(url, u"local-"_s + node.id, {u"local"_s, ownDatabase(plan, node)},
                         plan.connectionOf(local));
        all.plan.nodes[i].databaseUrl = url;
        all.plan.nodes[i].database = databaseIn(url, node.database);
    }
    return all;
}

/// Lets a server that only a URL names be opened as that database is.
void takeUser(const ClusterPlan &plan, const OwnUrl &named, DatabaseServer &server)
{
    const DatabaseConnection &usual = plan.connectionOf(named.database);
    const QString user = server.plan.connection().user = userOf(plan, named.database);
    server.secrets = secretsOn(plan, server.secrets, usual);
    if (const QString own = databasePasswordName(named.purpose); server.secrets.contains(own))
        server.secrets.insert(kDatabasePasswordName, server.secrets.value(own));
    else if (user != usual.user)
        server.secrets.remove(kDatabasePasswordName);
}

} // namespace

ClusterPlan withServersOfUrls(const ClusterPlan &plan)
{
    return allServers(plan).plan;
}

QList<DatabaseServer> databaseServers(const ClusterPlan &plan, const Secrets &secrets)
{
    auto [all, firsts] = allServers(plan);
    for (const SharedDatabase &shared : sharedDatabases()) // as the nodes open them
        (all.databases.*shared.member).url = (plan.databases.*shared.member).url;
    QList<DatabaseServer> servers;
    for (qsizetype i = 0; i < all.connections.size(); ++i) {
        DatabaseConnection connection = all.connections.at(i);
        if (const std::optional<DatabaseUrl> parts = readJdbcUrl(connection.url))
            connection.urlOptions = parts->options;
        if (i < plan.connections.size() && !plan.connections[i].url.isEmpty())
            connection.type = plan.connections[i].type;
        servers.append({onlyOn(all, connection), secrets});
        if (i < plan.connections.size())
            servers.last().secrets = secretsOn(plan, secrets, plan.connections[i]);
        else
            takeUser(plan, firsts[i - plan.connections.size()], servers.last());
    }
    return servers;
}

QString unsupportedScheme(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    QString scheme;
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (!shared.counts(plan) || plan.connectionOf(database).name != connection.name)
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
               ? QString(connection.type->driver)
               : serverTitle(plan, connection) + " JDBC"_L1;
}

QList<DatabaseConnection> withoutDriver(const ClusterPlan &plan)
{
    QStringList served;
    for (const DatabaseConnection &connection : plan.connections) {
        if (!connection.driverJar.isEmpty())
            served.append(connection.type->name);
    }
    QList<DatabaseConnection> connections;
    for (const DatabaseConnection &connection : plan.connections) {
        if (served.contains(connection.type->name) ||
            !unsupportedScheme(plan, connection).isEmpty())
            continue;
        served.append(connection.type->name);
        connections.append(connection);
    }
    return connections;
}

QString placeOf(const DatabaseConnection &connection)
{
    return connection.host.isEmpty() && !connection.url.isEmpty()
               ? connection.url
               : u"%1, port %2"_s.arg(connection.host, QString::number(connection.port));
}

} // namespace das
