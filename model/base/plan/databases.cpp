#include "base/plan/databases.h"

#include "base/plan/clustername.h"
#include "base/plan/databaseurls.h"
#include "base/support/sha256.h"
#include "base/support/text.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace das {

namespace {

constexpr std::array kSharedDatabases{
    SharedDatabase{.key = "users"_L1,
                   .member = &Databases::users,
                   .defaultDatabaseName = "userdb"_L1,
                   .title = QT_TRANSLATE_NOOP("das", "Users and permissions"),
                   .nameInMessages = QT_TRANSLATE_NOOP("das", "the user store"),
                   .purpose = "users and permissions of all nodes"_L1},
    SharedDatabase{.key = "registry"_L1,
                   .member = &Databases::registry,
                   .defaultDatabaseName = "regdb"_L1,
                   .title = QT_TRANSLATE_NOOP("das", "Shared registry"),
                   .nameInMessages = QT_TRANSLATE_NOOP("das", "the mounted registry"),
                   .purpose = "registry that all nodes mount"_L1},
    SharedDatabase{.key = "configRegistry"_L1,
                   .member = &Databases::configRegistry,
                   .defaultDatabaseName = "configdb"_L1,
                   .title = QT_TRANSLATE_NOOP("das", "Shared configuration registry"),
                   .nameInMessages = QT_TRANSLATE_NOOP("das", "the mounted configuration registry"),
                   .purpose = "configuration registry that all nodes mount"_L1,
                   .datasourceName = "WSO2_CONFIG_REG"_L1,
                   .jndiName = "jdbc/WSO2_CONFIG_REG"_L1,
                   .presence = KeyPresence::OmittedIfDefault,
                   .isNeededByDefault = false},
    SharedDatabase{.key = "metrics"_L1,
                   .member = &Databases::metrics,
                   .defaultDatabaseName = "metrics"_L1,
                   .title = QT_TRANSLATE_NOOP("das", "Metrics"),
                   .nameInMessages = QT_TRANSLATE_NOOP("das", "the metrics"),
                   .purpose = "metrics of all nodes"_L1,
                   .tables = TableCreationMethod::MetricsScript,
                   .datasourceFile = "metrics-datasources.xml"_L1,
                   .datasourceName = "WSO2_METRICS_DB"_L1,
                   .jndiName = "jdbc/WSO2MetricsDB"_L1,
                   .mayUseEmbeddedH2Database = true},
    SharedDatabase{.key = "processedData"_L1,
                   .member = &Databases::processedData,
                   .defaultDatabaseName = "analytics_processed_data_store"_L1,
                   .title = QT_TRANSLATE_NOOP("das", "Processed data"),
                   .nameInMessages = QT_TRANSLATE_NOOP("das", "the processed data"),
                   .purpose = "processed data"_L1,
                   .tables = TableCreationMethod::CreatedAtRuntime,
                   .datasourceFile = "analytics-datasources.xml"_L1,
                   .datasourceName = "WSO2_ANALYTICS_PROCESSED_DATA_STORE_DB"_L1},
    SharedDatabase{.key = "eventStore"_L1,
                   .member = &Databases::eventStore,
                   .defaultDatabaseName = "analytics_event_store"_L1,
                   .title = QT_TRANSLATE_NOOP("das", "Events"),
                   .nameInMessages = QT_TRANSLATE_NOOP("das", "the event store"),
                   .purpose = "events"_L1,
                   .tables = TableCreationMethod::CreatedAtRuntime,
                   .datasourceFile = "analytics-datasources.xml"_L1,
                   .datasourceName = "WSO2_ANALYTICS_EVENT_STORE_DB"_L1,
                   .presence = KeyPresence::OmittedIfDefault,
                   .isEventStoreDatabase = true},
    // The datasource name and JNDI name in this entry must not change, because WSO2 API Manager
    // finds its statistics database by name (facts: clients, statistics).
    SharedDatabase{.key = "statistics"_L1,
                   .member = &Databases::statistics,
                   .defaultDatabaseName = "statdb"_L1,
                   .title = QT_TRANSLATE_NOOP("das", "Statistics of API Manager"),
                   .nameInMessages = QT_TRANSLATE_NOOP("das", "the statistics of API Manager"),
                   .purpose = "statistics that API Manager reads"_L1,
                   .tables = TableCreationMethod::ScheduledSparkScripts,
                   .datasourceFile = "stats-datasources.xml"_L1,
                   .datasourceName = "WSO2AM_STATS_DB"_L1,
                   .jndiName = "jdbc/WSO2AM_STATS_DB"_L1,
                   .presence = KeyPresence::OmittedIfDefault,
                   .onlyIn = std::array{ProductFamily::ApiManager, ProductFamily::Das}},
    SharedDatabase{.key = "geolocation"_L1,
                   .member = &Databases::geolocation,
                   .defaultDatabaseName = "geolocationdb"_L1,
                   .title = QT_TRANSLATE_NOOP("das", "Locations of IP addresses"),
                   .nameInMessages = QT_TRANSLATE_NOOP("das", "the locations of IP addresses"),
                   .purpose = "places of IP addresses"_L1,
                   .tables = TableCreationMethod::Manual,
                   .datasourceFile = "geolocation-datasources.xml"_L1,
                   .datasourceName = "GEO_LOCATION_DATA"_L1,
                   .jndiName = "jdbc/GEO_LOCATION_DATA"_L1,
                   .presence = KeyPresence::OmittedIfDefault,
                   .isNeededByDefault = false,
                   .mayUseEmbeddedH2Database = true,
                   .onlyIn = std::array{ProductFamily::ApiManager, ProductFamily::IdentityServer}},
};

/// Returns true if `connection` has the same host, port and user as the plan's first connection.
bool hasSameServerAndUserAsFirstConnection(const ClusterPlan &plan,
                                           const DatabaseConnection &connection)
{
    const DatabaseConnection &first = plan.connection();
    const QString host = effectiveHost(connection);
    return host == effectiveHost(first) && connection.port == first.port &&
           connection.user == first.user && (!host.isEmpty() || connection.url == first.url);
}

} // namespace

std::span<const SharedDatabase> sharedDatabases()
{
    return kSharedDatabases;
}

bool SharedDatabase::existsInProduct(const QString &product) const
{
    return !onlyIn || std::ranges::count(*onlyIn, productFamily(product)) > 0;
}

bool SharedDatabase::isAdditionTo(const QString &product) const
{
    return tables == TableCreationMethod::ScheduledSparkScripts &&
           productFamily(product) == ProductFamily::Das;
}

QLatin1StringView SharedDatabase::datasourceFileIn(const QString &product) const
{
    return isAdditionTo(product) ? "master-datasources.xml"_L1 : datasourceFile;
}

bool SharedDatabase::isNeededBy(const ClusterPlan &plan) const
{
    const Database &database = plan.databases.*member;
    if (!existsInProduct(plan.product) ||
        (isEventStoreDatabase && plan.eventStore.kind != EventStoreKind::Database))
        return false;
    return !database.isEmbedded &&
           ((isNeededByDefault && !isAdditionTo(plan.product)) || database != Database());
}

QString SharedDatabase::planKeyOfDatabaseName() const
{
    return u"databases/%1/name"_s.arg(key);
}

QString connectionPlanKey(const DatabaseConnection &connection, QLatin1StringView settingKey)
{
    return u"connections/%1/%2"_s.arg(connection.name, settingKey);
}

QString connectionPlanKey(QLatin1StringView settingKey)
{
    return u"connections/*/"_s + settingKey;
}

QString withWildcardForFirstConnectionName(const ClusterPlan &plan, const QString &key)
{
    const QString first = connectionPlanKey(plan.connection(), {});
    return key.startsWith(first) ? connectionPlanKey({}) + key.sliced(first.size()) : key;
}

Database localRegistryDatabase(const ClusterPlan &plan, const NodePlan &node)
{
    Database database = plan.databases.local;
    database.name = node.database;
    if (!node.databaseUser.isEmpty())
        database.user = node.databaseUser;
    if (!node.databaseSchema.isEmpty())
        database.schema = node.databaseSchema;
    if (!node.databaseUrl.isEmpty())
        database.url = node.databaseUrl;
    return database;
}

QString jdbcUrl(const ClusterPlan &plan, const Database &database)
{
    if (!database.url.isEmpty())
        return QString(database.url).replace(u"{database}"_s, database.name);
    const QString url = jdbcUrl(plan.connectionForDatabase(database), database.name);
    if (database.schema.isEmpty())
        return url;
    return url + (url.contains(u'?') ? u'&' : u'?') + u"currentSchema="_s + database.schema;
}

QString databaseLocation(const ClusterPlan &plan, const Database &database)
{
    const QString url = jdbcUrl(plan, database);
    const DatabaseType *type = databaseTypeOfUrl(url);
    const QString user = type != nullptr && type->usesUserSchemasAsDatabases
                             ? effectiveDatabaseUser(plan, database).toUpper()
                             : QString();
    const std::optional<DatabaseUrl> parts = readJdbcUrl(url);
    if (!parts)
        return QStringList{url.section(u'?', 0, 0), database.schema, user}.join(u' ');
    return QStringList{parts->host.toLower(), parts->port, parts->instance,
                       parts->service,        parts->sid,  parts->database,
                       parts->schema,         user}
        .join(u' ');
}

QString jdbcUrl(const ClusterPlan &plan, const NodePlan &node)
{
    return jdbcUrl(plan, localRegistryDatabase(plan, node));
}

ClusterPlan planForSingleDatabaseServer(const ClusterPlan &plan,
                                        const DatabaseConnection &connection)
{
    ClusterPlan singleServerPlan = plan;
    const auto usesDifferentConnection = [&](const Database &database) {
        return plan.connectionForDatabase(database).name != connection.name;
    };
    for (const SharedDatabase &sharedDatabase : kSharedDatabases) {
        if (usesDifferentConnection(plan.databases.*sharedDatabase.member))
            singleServerPlan.databases.*sharedDatabase.member = {.isEmbedded = true};
    }
    const bool hostsLocalRegistriesByDefault = !usesDifferentConnection(plan.databases.local);
    bool serverHasAnyLocalRegistry = hostsLocalRegistriesByDefault;
    for (NodePlan &node : singleServerPlan.nodes) {
        const bool isNodeRegistryOnServer =
            node.databaseUrl.isEmpty()
                ? hostsLocalRegistriesByDefault
                : isSameServer(connectionForUrl(node.databaseUrl, connection), connection);
        serverHasAnyLocalRegistry |= isNodeRegistryOnServer;
        if (!isNodeRegistryOnServer)
            node.database.clear();
    }
    if (!serverHasAnyLocalRegistry)
        singleServerPlan.databases.local = {.isEmbedded = true};
    singleServerPlan.connections = {connection};
    return singleServerPlan;
}

QString passwordName(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    return connection.name == plan.connection().name
               ? QString(kDatabasePasswordName)
               : u"connections.%1.password"_s.arg(connection.name);
}

std::optional<QString> findConnectionPassword(const ClusterPlan &plan, const Secrets &secrets,
                                              const DatabaseConnection &connection)
{
    QString name = passwordName(plan, connection);
    if (!secrets.contains(name) && hasSameServerAndUserAsFirstConnection(plan, connection))
        name = kDatabasePasswordName;
    return secrets.contains(name) ? std::optional(secrets.value(name)) : std::nullopt;
}

Secrets secretsForConnection(const ClusterPlan &plan, const Secrets &secrets,
                             const DatabaseConnection &connection)
{
    Secrets connectionSecrets = secrets;
    connectionSecrets.remove(kDatabasePasswordName);
    if (const std::optional<QString> password = findConnectionPassword(plan, secrets, connection))
        connectionSecrets.insert(kDatabasePasswordName, *password);
    return connectionSecrets;
}

QStringList databasePasswordNames(const ClusterPlan &plan)
{
    QStringList names{kDatabasePasswordName};
    for (const DatabaseConnection &connection : plan.connections) {
        const bool hasHostOrUrl = !connection.host.isEmpty() || !connection.url.isEmpty();
        if (hasHostOrUrl && !hasSameServerAndUserAsFirstConnection(plan, connection))
            names.append(passwordName(plan, connection));
    }
    return names;
}

QString planKeyForPassword(const QString &passwordName)
{
    return passwordName == kDatabasePasswordName ? connectionPlanKey("password"_L1)
                                                 : QString(passwordName).replace(u'.', u'/');
}

QString databasePasswordName(const QString &databaseKey)
{
    return u"databases.%1.password"_s.arg(databaseKey);
}

QStringList perDatabasePasswordNames(const ClusterPlan &plan)
{
    QStringList names;
    for (const SharedDatabase &sharedDatabase : kSharedDatabases) {
        const Database &database = plan.databases.*sharedDatabase.member;
        if (sharedDatabase.isNeededBy(plan) &&
            effectiveDatabaseUser(plan, database) != plan.connectionForDatabase(database).user)
            names.append(databasePasswordName(sharedDatabase.key));
    }
    return names;
}

QString effectiveDatabaseName(const ClusterPlan &plan, const Database &database)
{
    const bool usesUserNameAsDatabaseName =
        plan.connectionForDatabase(database).type->usesUserSchemasAsDatabases;
    return database.name.isEmpty() && usesUserNameAsDatabaseName ? database.user : database.name;
}

QString effectiveDatabaseUser(const ClusterPlan &plan, const Database &database)
{
    const DatabaseConnection &connection = plan.connectionForDatabase(database);
    if (!database.user.isEmpty())
        return database.user;
    return connection.type->usesUserSchemasAsDatabases && !database.name.isEmpty()
               ? database.name
               : connection.user;
}

QString effectiveDatabaseUser(const ClusterPlan &plan, const NodePlan &node)
{
    return effectiveDatabaseUser(plan, localRegistryDatabase(plan, node));
}

QString defaultConfigRegistryPath(const QString &product)
{
    using enum ProductFamily;
    const ProductFamily family = productFamily(product);
    return family == ApiManager || family == IdentityServer || family == Esb
               ? u"/_system/analytics_config"_s
               : QString();
}

QStringList sharedDatabaseNames(const ClusterPlan &plan)
{
    QStringList names;
    for (const SharedDatabase &sharedDatabase : kSharedDatabases)
        names.append((plan.databases.*sharedDatabase.member).name);
    return names;
}

QString suggestLocalDatabaseName(const ClusterPlan &plan, qsizetype nodeIndex)
{
    // Limit the length of the suggested database name, to leave room for a suffix such as "_2".
    constexpr qsizetype kMaxBaseNameLength = 60;
    static const QRegularExpression invalidCharacters(u"[^A-Za-z0-9_]"_s);
    const QString id = plan.nodes[nodeIndex].id;
    const QString nodeName =
        id.trimmed().isEmpty() ? u"node"_s + QString::number(nodeIndex + 1) : id;
    const QString nameWithoutSuffix =
        databaseNameInCluster(plan.name, u"das"_s + QString(nodeName).remove(invalidCharacters))
            .left(kMaxBaseNameLength);
    QStringList takenDatabaseNames = sharedDatabaseNames(plan);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        if (i != nodeIndex)
            takenDatabaseNames.append(plan.nodes[i].database);
    }
    const auto fitted = [type = plan.connectionForDatabase(plan.databases.local).type](
                            const QString &text) { return databaseNameThatFits(text, *type); };
    QString name = fitted(nameWithoutSuffix);
    for (int number = 2; takenDatabaseNames.contains(name); ++number)
        name = fitted(nameWithoutSuffix + u'_' + QString::number(number));
    return name;
}

QString databaseTitle(const QString &key)
{
    for (const SharedDatabase &database : sharedDatabases()) {
        if (database.key == key)
            return Text::tr(database.title);
    }
    return Text::tr("Local registry");
}

QString statisticsDatasourceFile(const QString &product)
{
    return std::ranges::find(kSharedDatabases, &Databases::statistics, &SharedDatabase::member)
        ->datasourceFileIn(product);
}

QString databaseNameInCluster(const QString &clusterName, const QString &name)
{
    constexpr qsizetype kMaxPrefixLength =
        30; // PostgreSQL allows 63 characters for the whole name.
    static const QRegularExpression separators(u"[^a-z0-9]+"_s);
    if (clusterName.trimmed().isEmpty())
        return name;
    const QString prefix = distinctClusterName(clusterName)
                               .split(separators, Qt::SkipEmptyParts)
                               .join(u'_')
                               .left(kMaxPrefixLength);
    return prefix + u'_' + name;
}

QString databaseNameThatFits(const QString &name, const DatabaseType &type)
{
    constexpr qsizetype kChecksumLength = 4;
    const qsizetype limit = type.usesUserSchemasAsDatabases ? type.nameLimits.userOfEveryVersion
                                                            : type.nameLimits.database;
    if (name.size() <= limit)
        return name;
    return name.left(limit - kChecksumLength - 1) + u'_' +
           sha256HexDigest(name.toUtf8()).left(kChecksumLength);
}

void renameDefaultDatabases(ClusterPlan &plan, const QString &newClusterName)
{
    for (const SharedDatabase &database : kSharedDatabases) {
        QString &name = (plan.databases.*database.member).name;
        if (name == databaseNameInCluster(plan.name, database.defaultDatabaseName))
            name = databaseNameInCluster(newClusterName, database.defaultDatabaseName);
    }
}

} // namespace das
