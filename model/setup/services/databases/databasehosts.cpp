#include "setup/services/databases/databasehosts.h"

#include "base/pack/drivers.h"
#include "base/plan/databaseservers.h"
#include "setup/rules/ruletools.h"

namespace das {

QList<ProbeInput> splitInputByServer(const ProbeInput &input)
{
    QList<ProbeInput> servers;
    for (const auto &[plan, secrets] : databaseServers(input.plan, input.secrets)) {
        if (!unsupportedJdbcScheme(plan, plan.connection()).isEmpty())
            continue;
        servers.append({.plan = plan,
                        .profile = input.profile,
                        .secrets = secrets,
                        .nodeFilePaths = input.nodeFilePaths,
                        .isQuickTest = input.isQuickTest});
        DatabaseConnection &connection = servers.last().plan.connection();
        const QStringList drivers = input.driversByType.value(connection.type->name);
        if (drivers.isEmpty() ||
            (!connection.driverJar.isEmpty() && !isSpareDriver(connection.driverJar)))
            continue;
        servers.last().driversByType = input.driversByType;
        connection.driverJar = drivers.filter(u".jar"_s).value(0);
    }
    return servers;
}

QList<ProbeInput> splitInputByHost(const ProbeInput &server)
{
    QList<ProbeInput> hosts;
    for (const HostAndPort &host : hostsInFailoverOrder(server.plan.connection())) {
        ProbeInput &input = hosts.emplaceBack(server);
        input.hostList = server.plan.connection().host;
        input.plan.connection().host = host.name;
        input.plan.connection().port = host.port;
    }
    return hosts;
}

const ProductProfile &productProfileOrDefault(const ProbeInput &input)
{
    static const ProductProfile emptyProfile;
    return input.profile == nullptr ? emptyProfile : *input.profile;
}

QString mainDatabasePassword(const ProbeInput &input)
{
    return input.secrets.value(kDatabasePasswordName);
}

QStringList allPasswords(const ProbeInput &input)
{
    return input.secrets.values();
}

QList<PlannedDatasource> plannedDatasources(const ProbeInput &input)
{
    const ClusterPlan &plan = input.plan;
    const QString defaultSchema = urlOption(plan.connection().urlOptions, u"currentSchema"_s);
    QList<PlannedDatasource> datasources;
    const auto addDatasource = [&](PlannedDatasource datasource) {
        if (datasource.database.isEmpty())
            return;
        if (datasource.schema.isEmpty())
            datasource.schema = defaultSchema;
        // If no separate password is stored for this datasource, the password of the main database
        // user is used.
        datasource.password = input.secrets.value(databasePasswordName(datasource.purpose),
                                                  mainDatabasePassword(input));
        datasources.append(datasource);
    };
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &database = plan.databases.*sharedDatabase.member;
        if (sharedDatabase.isNeededBy(plan))
            addDatasource({sharedDatabase.key,
                           effectiveDatabaseName(plan, database),
                           jdbcUrl(plan, database),
                           database.schema,
                           effectiveDatabaseUser(plan, database),
                           {},
                           sharedDatabase.tables});
    }
    const Database &localRegistry = plan.databases.local;
    for (const NodePlan &node : localRegistry.isEmbedded ? QList<NodePlan>() : plan.nodes)
        addDatasource({u"local"_s,
                       node.database,
                       jdbcUrl(plan, node),
                       localRegistryDatabase(plan, node).schema,
                       effectiveDatabaseUser(plan, node),
                       {},
                       TableCreationMethod::ServerScript});
    return datasources;
}

} // namespace das
