#include "plan/databaseservers.h"

#include "plan/databases.h"
#include "plan/databaseurls.h"

#include <algorithm>

namespace das {

namespace {

/// The connection that leads to the server of a URL, which is added where there is none.
QString connectionTo(const QString &url, const QString &name, const DatabaseConnection &usual,
                     ClusterPlan &plan)
{
    DatabaseConnection server = serverAt(url, usual);
    server.name = name;
    const auto known = std::ranges::find_if(
        plan.connections, [&server](const auto &each) { return isSameServer(each, server); });
    if (known != plan.connections.end())
        return known->name;
    // A connection that only gives its user to URLs is no further server.
    const auto own = std::ranges::find(plan.connections, usual.name, &DatabaseConnection::name);
    if (own->host.isEmpty() && own->url.isEmpty()) {
        server.name = usual.name;
        *own = server;
        return usual.name;
    }
    plan.connections.append(server);
    return name;
}

} // namespace

ClusterPlan withServersOfUrls(const ClusterPlan &plan)
{
    ClusterPlan all = plan;
    for (DatabaseConnection &connection : all.connections) {
        if (!connection.url.isEmpty())
            connection = serverAt(connection.url, connection);
    }
    for (const SharedDatabase &shared : sharedDatabases()) {
        Database &database = all.databases.*shared.member;
        if (database.url.isEmpty() || !shared.counts(plan))
            continue;
        const QString url = jdbcUrl(plan, database);
        const std::optional<DatabaseUrl> parts = readJdbcUrl(url);
        const std::optional<WholeUrl> whole = readWholeUrl(url);
        const QString name = parts ? parts->database : whole ? whole->database : QString();
        database.user = userOf(plan, database);
        database.connection = connectionTo(url, shared.key, plan.connectionOf(database), all);
        database.name = name.isEmpty() ? database.name : name;
        database.url.clear();
    }
    for (const NodePlan &node : plan.nodes) {
        if (!node.databaseUrl.isEmpty() && !plan.databases.local.isEmbedded)
            connectionTo(node.databaseUrl, u"local-"_s + node.id,
                         plan.connectionOf(plan.databases.local), all);
    }
    return all;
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
