#include "setup/databases/databaseedits.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the default user name for a database, such as "das_event_store" for the event store.
/// The name is in upper case for servers such as Oracle, which use the user name as the schema.
QString defaultDatabaseUser(const SharedDatabase &sharedDatabase, const DatabaseType &type)
{
    QString name = u"das_"_s;
    for (const QChar c : QString(sharedDatabase.key))
        name += c.isUpper() ? u'_' + QString(c.toLower()) : QString(c);
    return type.usesUserSchemasAsDatabases ? name.toUpper() : name;
}

QString defaultDatabaseName(const ClusterPlan &plan, const SharedDatabase &sharedDatabase,
                            const DatabaseType &type)
{
    return type.usesUserSchemasAsDatabases
               ? defaultDatabaseUser(sharedDatabase, type)
               : databaseNameInCluster(plan.name, sharedDatabase.defaultDatabaseName);
}

/// Adapts a database to a new server type, for example from MySQL to Oracle. A default database
/// name is replaced by the new type's default name. For Oracle, the separate user name is cleared,
/// because the database name is also the user name there.
void adaptToDatabaseType(const ClusterPlan &plan, Database &database,
                         const SharedDatabase &sharedDatabase, const DatabaseType &oldType,
                         const DatabaseType &newType)
{
    if (database.name == defaultDatabaseName(plan, sharedDatabase, oldType))
        database.name = defaultDatabaseName(plan, sharedDatabase, newType);
    if (newType.usesUserSchemasAsDatabases)
        database.user.clear();
}

/// Returns the first label of a host name: "pg1" for "pg1.orders.example". An IP address is
/// returned unchanged.
QString shortHostName(const QString &name)
{
    bool isIpAddress = name.contains(u':');
    if (!isIpAddress)
        name.section(u'.', -1).toInt(&isIpAddress);
    return isIpAddress ? name : name.section(u'.', 0, 0);
}

} // namespace

QString connectionTitle(const DatabaseConnection &connection)
{
    if (connection.host.isEmpty())
        return connection.url.isEmpty() ? QString(connection.type->title)
                                        : Text::tr("%1 (custom URL)").arg(connection.type->title);
    QStringList hosts;
    for (const HostAndPort &host : hostsInFailoverOrder(connection))
        hosts.append(shortHostName(host.name));
    const QString lastHost = hosts.takeLast();
    const QString hostListText =
        hosts.isEmpty() ? lastHost : Text::tr("%1 and %2").arg(hosts.join(u", "_s), lastHost);
    return Text::tr("%1 on %2").arg(connection.type->title, hostListText);
}

DatabaseConnection &connectionNamed(ClusterPlan &plan, const QString &name)
{
    const auto found = std::ranges::find(plan.connections, name, &DatabaseConnection::name);
    return found == plan.connections.end() ? plan.connection() : *found;
}

const DatabaseConnection &connectionNamed(const ClusterPlan &plan, const QString &name)
{
    const auto found = std::ranges::find(plan.connections, name, &DatabaseConnection::name);
    return found == plan.connections.end() ? plan.connection() : *found;
}

QString addConnection(ClusterPlan &plan)
{
    const auto isConnectionNameTaken = [&plan](const QString &name) {
        return std::ranges::contains(plan.connections, name, &DatabaseConnection::name);
    };
    DatabaseConnection newConnection;
    newConnection.user = plan.connection().user;
    changeDatabaseType(newConnection, defaultDatabaseType());
    qsizetype number = plan.connections.size();
    do {
        newConnection.name = u"server"_s + QString::number(++number);
    } while (isConnectionNameTaken(newConnection.name));
    plan.connections.append(newConnection);
    return newConnection.name;
}

void removeConnection(ClusterPlan &plan, const QString &name)
{
    if (plan.connections.size() < 2)
        return;
    const DatabaseConnection removedConnection = connectionNamed(plan, name);
    const auto firstRemainingConnection =
        std::ranges::find_if(plan.connections, [&](const DatabaseConnection &connection) {
            return connection.name != removedConnection.name;
        });
    const QString targetConnectionName = firstRemainingConnection->name;
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        if (plan.connectionForDatabase(plan.databases.*sharedDatabase.member).name ==
            removedConnection.name)
            moveDatabase(plan, sharedDatabase, targetConnectionName);
    }
    if (plan.connectionForDatabase(plan.databases.local).name == removedConnection.name)
        plan.databases.local.connection = targetConnectionName;
    plan.connections.removeIf([&removedConnection](const DatabaseConnection &connection) {
        return connection.name == removedConnection.name;
    });
}

void changeConnectionType(ClusterPlan &plan, const QString &name, const DatabaseType &type)
{
    DatabaseConnection &connection = connectionNamed(plan, name);
    const DatabaseType &oldType = *connection.type;
    changeDatabaseType(connection, type);
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        Database &database = plan.databases.*sharedDatabase.member;
        if (&plan.connectionForDatabase(database) == &connection)
            adaptToDatabaseType(plan, database, sharedDatabase, oldType, type);
    }
    if (&plan.connectionForDatabase(plan.databases.local) != &connection)
        return;
    for (NodePlan &node : plan.nodes)
        node.database = databaseNameThatFits(node.database, type);
}

void clearRedundantCustomUrl(DatabaseConnection &connection)
{
    const std::optional<DatabaseUrl> parsedUrl = readJdbcUrl(connection.url);
    if (parsedUrl && isSameUrl(connection.type->buildUrl(connection, parsedUrl->database),
                               withoutUrlPassword(connection.url)))
        connection.url.clear();
}

bool hasPerDatabaseUsers(const ClusterPlan &plan)
{
    return std::ranges::any_of(sharedDatabases(), [&plan](const SharedDatabase &sharedDatabase) {
        return !(plan.databases.*sharedDatabase.member).user.isEmpty();
    });
}

void setPerDatabaseUsers(ClusterPlan &plan, bool useSeparateUsers)
{
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        Database &database = plan.databases.*sharedDatabase.member;
        const DatabaseType &type = *plan.connectionForDatabase(database).type;
        if (!useSeparateUsers)
            database.user.clear();
        else if (sharedDatabase.isNeededBy(plan) && !type.usesUserSchemasAsDatabases)
            database.user = defaultDatabaseUser(sharedDatabase, type);
    }
}

void moveDatabase(ClusterPlan &plan, const SharedDatabase &sharedDatabase,
                  const QString &connection)
{
    Database &database = plan.databases.*sharedDatabase.member;
    const DatabaseType &oldType = *plan.connectionForDatabase(database).type;
    database.connection = connection;
    database.isEmbedded = false;
    if (database.name.isEmpty() && database.url.isEmpty())
        database.name = defaultDatabaseName(plan, sharedDatabase, oldType);
    adaptToDatabaseType(plan, database, sharedDatabase, oldType,
                        *plan.connectionForDatabase(database).type);
}

void embedLocalRegistries(ClusterPlan &plan)
{
    plan.databases.local.isEmbedded = true;
    plan.databases.local.connection.clear();
}

void moveLocalRegistries(ClusterPlan &plan, const QString &connectionName)
{
    plan.databases.local.isEmbedded = false;
    plan.databases.local.connection = connectionName;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        if (plan.nodes[i].database.isEmpty())
            plan.nodes[i].database = suggestLocalDatabaseName(plan, i);
    }
}

} // namespace das
