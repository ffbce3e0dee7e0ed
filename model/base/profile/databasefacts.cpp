#include "base/profile/templatevariables.h"

#include "base/plan/databases.h"
#include "base/plan/serverlists.h"
#include "base/profile/poolsettings.h"

namespace das {

namespace {

/// The prefix of DB2's JDBC URLs. DAS Setup has no full DB2 support, but detects such URLs because
/// DB2 needs its own connection validation query.
constexpr auto kDb2Scheme = "jdbc:db2:"_L1;
constexpr auto kDb2ValidationQuery = "SELECT 1 FROM SYSIBM.SYSDUMMY1"_L1;

/// A database together with the JDBC URL and user that one node uses to connect to it.
struct NodeDatabaseSettings {
    QString key; ///< Identifies what the database is used for, such as "users" or "local".
    Database database;
    QString url;
    QString user;
    bool isConfiguredByPlan = false;
    TableCreationMethod tables = TableCreationMethod::ServerScript;
    bool hasNodeSpecificUrl = false; ///< True if the node overrides the JDBC URL of this database.
};

QList<NodeDatabaseSettings> nodeDatabaseSettings(const ClusterPlan &plan, const NodePlan &node)
{
    const Database localRegistry = localRegistryDatabase(plan, node);
    QList<NodeDatabaseSettings> databases{
        {kLocalRegistryJsonKey, localRegistry, jdbcUrl(plan, localRegistry),
         effectiveDatabaseUser(plan, localRegistry),
         !localRegistry.isEmbedded &&
             !(localRegistry.name.isEmpty() && localRegistry.url.isEmpty()),
         TableCreationMethod::ServerScript, !node.databaseUrl.isEmpty()}};
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &database = plan.databases.*sharedDatabase.member;
        databases.append({sharedDatabase.key, database, jdbcUrl(plan, database),
                          effectiveDatabaseUser(plan, database),
                          sharedDatabase.isNeededBy(plan) && database.isPlanned(),
                          sharedDatabase.tables});
    }
    return databases;
}

/// Returns the JDBC URL to write to the datasource.
///
/// The existing URL is kept if it is equivalent to the planned URL and contains no password that
/// must be replaced. Otherwise the result is the planned URL, plus any keystore passwords from the
/// existing URL, which the JDBC driver still needs.
QString urlToWrite(const NodeDatabaseSettings &nodeDatabase, const DatasourceInfo &datasource,
                   bool hasPassword = true)
{
    const bool keepsDatasourceUrl =
        isSameUrl(withoutUrlPassword(datasource.url), nodeDatabase.url) &&
        !(hasPassword && readJdbcUrl(datasource.url).value_or(DatabaseUrl()).urlContainedPassword);
    return keepsDatasourceUrl ? datasource.url
                              : withKeystorePasswordsCopied(nodeDatabase.url, datasource.url);
}

/// Returns the password to write to the datasource, or std::nullopt to keep the existing password.
///
/// If the datasource switches to the user of the plan's first connection and no password was
/// entered, the result is an empty string. This erases the previous user's password.
std::optional<QString> passwordToWrite(const NodeDatabaseSettings &nodeDatabase,
                                       const ClusterPlan &plan, const Secrets &secrets,
                                       const DatasourceInfo &datasource)
{
    const QString datasourcePasswordName = databasePasswordName(nodeDatabase.key);
    if (secrets.contains(datasourcePasswordName))
        return secrets.value(datasourcePasswordName);
    const DatabaseConnection &connection = plan.connectionForDatabase(nodeDatabase.database);
    // A datasource can have a different database user than the plan's connection. If the datasource
    // keeps that user, keep its password too. The connection's password would be wrong for it.
    const bool isUserChanged =
        effectiveUser(datasource.url, datasource.user) != nodeDatabase.user &&
        (nodeDatabase.hasNodeSpecificUrl || nodeDatabase.database.url.isEmpty());
    const bool keepsNodeSpecificUrl =
        nodeDatabase.hasNodeSpecificUrl && urlToWrite(nodeDatabase, datasource) == datasource.url;
    if (!isUserChanged && (keepsNodeSpecificUrl || nodeDatabase.user != connection.user))
        return std::nullopt;
    const std::optional<QString> password = findConnectionPassword(plan, secrets, connection);
    return password || !isUserChanged || &connection != &plan.connection() ? password : QString();
}

/// Adds the template variables for a datasource's password.
void addPasswordVariables(TemplateVariables &variables, const NodeDatabaseSettings &nodeDatabase,
                          const DatasourceInfo &datasource, std::optional<QString> password)
{
    variables.flags[nodeDatabase.key + u".keepsVariable"_s] =
        nodeDatabase.isConfiguredByPlan && password && !datasource.variable.isEmpty();
    // Do not overwrite a password that is a ${name} placeholder, because the server fills it in at
    // startup (facts: files, values).
    if (!datasource.variable.isEmpty())
        password.reset();
    variables.texts[nodeDatabase.key + u".password"_s] = password.value_or(QString());
    variables.flags[nodeDatabase.key + u".hasPassword"_s] = password.has_value();
}

void addDatasourceVariables(TemplateVariables &variables, const NodeDatabaseSettings &nodeDatabase,
                            const DatasourceInfo &datasource, const DatabaseConnection &connection)
{
    const QString variablePrefix = nodeDatabase.key + u'.';
    const QString url = urlToWrite(nodeDatabase, datasource,
                                   variables.satisfies(variablePrefix + u"hasPassword"_s));
    // Leave <username> unchanged if the datasource already signs in as the planned user. <username>
    // may then contain another name, because a user name in the JDBC URL takes precedence.
    const bool shouldKeepCurrentUserName =
        !datasource.user.isEmpty() && url == datasource.url &&
        effectiveUser(datasource.url, datasource.user) == nodeDatabase.user;
    const DatabaseType *currentDatabaseType = databaseTypeOfUrl(datasource.url);
    const DatabaseType *plannedDatabaseType = databaseTypeOfUrl(nodeDatabase.url);
    const DatabaseType &type =
        plannedDatabaseType == nullptr ? *connection.type : *plannedDatabaseType;
    const bool isDb2 = nodeDatabase.url.startsWith(kDb2Scheme);
    variables.texts[variablePrefix + u"source"_s] = datasource.name;
    variables.texts[variablePrefix + u"jndiName"_s] = datasource.jndiName;
    variables.texts[variablePrefix + u"url"_s] = url;
    variables.texts[variablePrefix + u"user"_s] =
        shouldKeepCurrentUserName ? datasource.user : nodeDatabase.user;
    variables.texts[variablePrefix + u"driverClass"_s] =
        driverClassForUrl(connection, nodeDatabase.url);
    variables.texts[variablePrefix + u"validationQuery"_s] =
        connection.pool
            .value(u"validationQuery"_s,
                   QString(isDb2 ? kDb2ValidationQuery : type.validationQuery))
            .toString();
    variables.flags[variablePrefix + u"isPlanned"_s] =
        nodeDatabase.isConfiguredByPlan && datasource.file.isEmpty();
    // Replace the connection pool's validation query only if the database type changes. The query
    // in the original files already works with MySQL.
    variables.flags[variablePrefix + u"needsQuery"_s] =
        isDb2 ? !datasource.url.startsWith(kDb2Scheme)
              : currentDatabaseType != &type && (currentDatabaseType != nullptr || !isMySql(type));
    // The product's built-in SQL needs corrections for SQL Server and PostgreSQL. Apply the
    // corrections only when a datasource switches to one of these database types. If the datasource
    // already uses that type, its tables exist, and its server may be too old for the corrected
    // SQL.
    const bool isDatabaseTypeChanged =
        nodeDatabase.isConfiguredByPlan && currentDatabaseType != &type;
    const bool holdsAnalyticsRecords = nodeDatabase.tables == TableCreationMethod::CreatedAtRuntime;
    variables.flags[u"spark.comesToSqlServer"_s] |=
        isDatabaseTypeChanged && type.name == "sqlserver"_L1 &&
        (holdsAnalyticsRecords ||
         nodeDatabase.tables == TableCreationMethod::ScheduledSparkScripts);
    variables.flags[u"spark.comesToPostgreSql"_s] |=
        isDatabaseTypeChanged && type.name == "postgresql"_L1 && holdsAnalyticsRecords;
}

/// Returns true if somebody else has pointed `datasource` to its database server. Such a datasource
/// gets the values of the plan, but not the recommended pool settings and URL parameters.
bool isImportedDatasource(const ClusterPlan &plan, const NodeDatabaseSettings &nodeDatabase,
                          const DatasourceInfo &datasource)
{
    if (datasource.url.isEmpty() || isEmbeddedUrl(datasource.url))
        return false;
    return mayBeImported(plan) || isSameUrl(withoutUrlPassword(datasource.url), nodeDatabase.url);
}

/// Adds the list "`listKey`.plannedPoolSettings" with the pool settings of `connection`, and the
/// list "`listKey`.poolSettings" with the other recommended ones that `datasource` lacks.
void addPoolSettings(TemplateVariables &variables, const QString &listKey,
                     const DatabaseConnection &connection, const QString &validationQuery,
                     const DatasourceInfo &datasource)
{
    const auto addList = [&](const QString &listName, const PoolSettings &settings) {
        QList<TextMap> &list = variables.lists[listKey + u'.' + listName];
        for (const auto &[name, value] : settings.asKeyValueRange())
            list.append({{u"item.name"_s, name}, {u"item.value"_s, value}});
    };
    PoolSettings planned;
    PoolSettings recommended = missingPoolSettings(datasource.poolSettings, validationQuery);
    for (const auto &[name, value] : connection.pool.asKeyValueRange()) {
        planned.insert(name, value.toString());
        recommended.remove(name);
    }
    addList(u"plannedPoolSettings"_s, planned);
    addList(u"poolSettings"_s, recommended);
}

/// Adds the template variables for a <remoteInstance> element of registry.xml. Its cacheId is built
/// as "user@URL" from the datasource's user and JDBC URL (facts: registry, cacheid).
void addRegistryInstanceVariables(TemplateVariables &variables, const QString &key,
                                  const RegistryInstanceInfo &instance)
{
    variables.texts[key + u".instance"_s] = instance.id;
    variables.texts[key + u".configuration"_s] = instance.dbConfigName;
    variables.texts[key + u".cacheId"_s] =
        variables.texts.value(key + u".user"_s) + u'@' + variables.texts.value(key + u".url"_s);
    variables.flags[key + u".hasCacheId"_s] = instance.hasStandardCacheId;
}

} // namespace

InstalledSettings defaultInstalledSettings(const ProductProfile &profile)
{
    const auto makeDatasourceInfo = [](const QString &name) {
        return DatasourceInfo{name, u"jdbc/"_s + name};
    };
    InstalledSettings names;
    names.datasourcesByDatabaseKey.insert(kLocalRegistryJsonKey,
                                          {u"WSO2_CARBON_DB"_s, u"jdbc/WSO2CarbonDB"_s});
    for (const SharedDatabase &sharedDatabase : sharedDatabases())
        names.datasourcesByDatabaseKey.insert(
            sharedDatabase.key, {sharedDatabase.datasourceName, sharedDatabase.jndiName});
    names.datasourcesByDatabaseKey.insert(
        u"users"_s, makeDatasourceInfo(profile.traits.userStoreDatasourceName));
    names.datasourcesByDatabaseKey.insert(
        u"registry"_s, makeDatasourceInfo(profile.traits.registryDatasourceName));
    names.sharedRegistry = {u"gov"_s, u"govregistry"_s};
    names.configRegistry = {u"config"_s, u"configregistry"_s};
    names.configMountInstanceId = names.sharedRegistry.id;
    names.embeddedSparkMasterValue = profile.traits.embeddedSparkMasterValue;
    return names;
}

void addDatabaseVariables(TemplateVariables &variables, const ClusterPlan &plan,
                          const NodePlan &node, const Secrets &secrets,
                          const InstalledSettings &installedSettings)
{
    for (NodeDatabaseSettings &nodeDatabase : nodeDatabaseSettings(plan, node)) {
        const DatasourceInfo datasource =
            installedSettings.datasourcesByDatabaseKey.value(nodeDatabase.key);
        const bool isImported =
            !installedSettings.isManaged && isImportedDatasource(plan, nodeDatabase, datasource);
        // deployedJdbcUrl() relies on this condition to warn of a list that keeps its URL.
        const bool keepsUrl = isImported && mayBeImported(plan) &&
                              isSameUrl(withoutUrlPassword(datasource.url), nodeDatabase.url);
        if (!keepsUrl && !hasCompleteUrl(plan, nodeDatabase.database))
            nodeDatabase.url = withFailoverParameters(nodeDatabase.url);
        addPasswordVariables(variables, nodeDatabase, datasource,
                             passwordToWrite(nodeDatabase, plan, secrets, datasource));
        const DatabaseConnection &connection = plan.connectionForDatabase(nodeDatabase.database);
        addDatasourceVariables(variables, nodeDatabase, datasource, connection);
        variables.flags[nodeDatabase.key + u".isImported"_s] = isImported;
        addPoolSettings(variables, nodeDatabase.key, connection,
                        variables.texts.value(nodeDatabase.key + u".validationQuery"_s),
                        datasource);
    }
    const auto fileSystem = std::ranges::find(installedSettings.customDatasources,
                                              u"WSO2_ANALYTICS_FS_DB"_s, &DatasourceInfo::name);
    addPoolSettings(
        variables, u"fileSystem"_s, plan.connectionForDatabase(plan.databases.eventStore),
        variables.texts.value(u"eventStore.validationQuery"_s),
        fileSystem == installedSettings.customDatasources.end() ? DatasourceInfo() : *fileSystem);
    addRegistryInstanceVariables(variables, u"registry"_s, installedSettings.sharedRegistry);
    addRegistryInstanceVariables(variables, u"configRegistry"_s, installedSettings.configRegistry);
    const QString &path = plan.registry.configPath;
    variables.texts[u"configMount.instance"_s] = variables.satisfies(u"configRegistry.isPlanned"_s)
                                                     ? installedSettings.configRegistry.id
                                                     : installedSettings.configMountInstanceId;
    variables.texts[u"configMount.target"_s] = path.isEmpty() ? kConfigMountPath : path;
    // A new mount only hides the node's own content, unless the plan demands its deletion
    // (facts: registry, shared registry).
    variables.texts[u"mount.overwrite"_s] =
        plan.registry.mount == RegistryMountMode::DiscardExisting ? u"true"_s : u"virtual"_s;
    variables.flags[u"registry.hasConfigPath"_s] = !path.isEmpty();
    // An earlier plan may have demanded deleting mounts, and a peer's mounts may be of that kind.
    variables.flags[u"registry.hasMountKind"_s] =
        plan.registry.mount || installedSettings.isManaged || installedSettings.isCopyOfPeer;
}

} // namespace das
