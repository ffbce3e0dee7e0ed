#include "profile/facts.h"

#include "plan/databases.h"

namespace das {

namespace {

/// The prefix of DB2's JDBC URLs. DB2 is not among the supported database types, but a DB2
/// datasource must still be recognized so that it gets a validation query that DB2 accepts.
constexpr auto kDb2Scheme = "jdbc:db2:"_L1;
constexpr auto kDb2ValidationQuery = "SELECT 1 FROM SYSIBM.SYSDUMMY1"_L1;

/// A database together with the JDBC URL and user that one node uses to connect to it.
struct NodeDatabase {
    QString key; ///< Identifies what the database is used for, such as "users" or "local".
    Database database;
    QString url;
    QString user;
    bool isPlanned = false;
    TableCreationMethod tables = TableCreationMethod::ServerScript;
    bool hasNodeUrl = false; ///< True if the node overrides the JDBC URL of this database.
};

QList<NodeDatabase> databasesOfNode(const ClusterPlan &plan, const NodePlan &node)
{
    const Database local = localRegistryDatabase(plan, node);
    QList<NodeDatabase> databases{
        {kLocalRegistryKey, local, jdbcUrl(plan, local), databaseUserOf(plan, local),
         !local.isEmbedded && !(local.name.isEmpty() && local.url.isEmpty()),
         TableCreationMethod::ServerScript, !node.databaseUrl.isEmpty()}};
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        databases.append({shared.key, database, jdbcUrl(plan, database),
                          databaseUserOf(plan, database),
                          shared.isNeededBy(plan) && database.isPlanned(), shared.tables});
    }
    return databases;
}

/// Returns the name of the template flag, such as "vault.coversStores", that is true if this kind
/// of database may have its password in Secure Vault. The kinds differ because Spark's executors
/// read some passwords without the vault.
QString vaultFlagName(TableCreationMethod tables)
{
    if (tables == TableCreationMethod::Product || tables == TableCreationMethod::Manual)
        return u"vault.coversStores"_s;
    return tables == TableCreationMethod::SparkScripts ? u"vault.coversStatistics"_s
                                                       : u"vault.isOn"_s;
}

/// Returns the JDBC URL to write. An equivalent existing URL is kept, unless it contains the user's
/// password and a new password is being set. Keystore passwords in the existing URL are preserved,
/// because the driver needs them.
QString urlToWrite(const NodeDatabase &nodeDatabase, const DatasourceInfo &source,
                   bool hasPassword = true)
{
    const bool keepsCurrentUrl =
        isSameUrl(withoutUrlPassword(source.url), nodeDatabase.url) &&
        !(hasPassword && readJdbcUrl(source.url).value_or(DatabaseUrl()).urlContainedPassword);
    return keepsCurrentUrl ? source.url : withKeystorePasswords(nodeDatabase.url, source.url);
}

/// Returns the password to write to the datasource, or std::nullopt to keep the existing password.
/// Returns an empty string if the datasource gets another user on the plan's first database
/// connection and no password was supplied.
std::optional<QString> passwordToWrite(const NodeDatabase &nodeDatabase, const ClusterPlan &plan,
                                       const Secrets &secrets, const DatasourceInfo &source)
{
    const QString ownPasswordName = databasePasswordName(nodeDatabase.key);
    if (secrets.contains(ownPasswordName))
        return secrets.value(ownPasswordName);
    const DatabaseConnection &connection = plan.connectionOf(nodeDatabase.database);
    // A datasource that already signs in as its own user, rather than as the user of the plan's
    // database connection, keeps its existing password.
    const bool isUserChanged = effectiveUser(source.url, source.user) != nodeDatabase.user &&
                               (nodeDatabase.hasNodeUrl || nodeDatabase.database.url.isEmpty());
    const bool isNodeUrlUnchanged =
        nodeDatabase.hasNodeUrl && urlToWrite(nodeDatabase, source) == source.url;
    if (!isUserChanged && (isNodeUrlUnchanged || nodeDatabase.user != connection.user))
        return std::nullopt;
    const std::optional<QString> password = findConnectionPassword(plan, secrets, connection);
    return password || !isUserChanged || &connection != &plan.connection() ? password : QString();
}

/// Adds the template variables for a datasource's password and its Secure Vault alias. A vault that
/// is already encrypted gets no new alias, because the new plain-text password would make the
/// server fail to start (facts: vault, ciphertool.sh).
void addPasswordFacts(Facts &facts, const NodeDatabase &nodeDatabase, const DatasourceInfo &source,
                      std::optional<QString> password)
{
    facts.flags[nodeDatabase.key + u".keepsVariable"_s] =
        nodeDatabase.isPlanned && password && !source.variable.isEmpty();
    // Keep a ${name} placeholder, which the server resolves at startup (facts: files, values).
    if (!source.variable.isEmpty())
        password.reset();
    const bool hasAlias = !source.alias.isEmpty();
    const bool needsNewAlias =
        !hasAlias && source.variable.isEmpty() &&
        facts.satisfies(vaultFlagName(nodeDatabase.tables) + u" !vault.isEncrypted"_s);
    const bool isInVault = needsNewAlias || (hasAlias && facts.satisfies(u"vault.isOn"_s));
    facts.texts[nodeDatabase.key + u".alias"_s] =
        hasAlias ? source.alias : u"Datasources.%1.Configuration.Password"_s.arg(source.name);
    facts.texts[nodeDatabase.key + u".password"_s] =
        isInVault ? kVaultPasswordPlaceholder : password.value_or(QString());
    facts.texts[nodeDatabase.key + u".plainPassword"_s] = password.value_or(QString());
    facts.flags[nodeDatabase.key + u".hasPassword"_s] = password.has_value();
    facts.flags[nodeDatabase.key + u".getsAlias"_s] = needsNewAlias;
    facts.flags[nodeDatabase.key + u".isInVault"_s] = isInVault;
}

void addDatasourceFacts(Facts &facts, const NodeDatabase &nodeDatabase,
                        const DatasourceInfo &source, const DatabaseConnection &connection)
{
    const QString key = nodeDatabase.key + u'.';
    const QString url = urlToWrite(nodeDatabase, source, facts.satisfies(key + u"hasPassword"_s));
    // Keep the datasource's user element if the effective user is correct. The element may differ,
    // because a user in the URL can take precedence over it.
    const bool keepsCurrentUser = !source.user.isEmpty() && url == source.url &&
                                  effectiveUser(source.url, source.user) == nodeDatabase.user;
    const DatabaseType *currentType = databaseTypeOf(source.url);
    const DatabaseType *plannedType = databaseTypeOf(nodeDatabase.url);
    const DatabaseType &type = plannedType == nullptr ? *connection.type : *plannedType;
    const bool isDb2 = nodeDatabase.url.startsWith(kDb2Scheme);
    facts.texts[key + u"source"_s] = source.name;
    facts.texts[key + u"jndiName"_s] = source.jndiName;
    facts.texts[key + u"url"_s] = url;
    facts.texts[key + u"user"_s] = keepsCurrentUser ? source.user : nodeDatabase.user;
    facts.texts[key + u"driverClass"_s] = driverClassOf(connection, nodeDatabase.url);
    facts.texts[key + u"validationQuery"_s] = isDb2 ? kDb2ValidationQuery : type.validationQuery;
    facts.flags[key + u"isPlanned"_s] = nodeDatabase.isPlanned && source.file.isEmpty();
    // Replace the connection pool's validation query only if the database type changes. The query
    // in the original files already works with MySQL.
    facts.flags[key + u"needsQuery"_s] =
        isDb2 ? !source.url.startsWith(kDb2Scheme)
              : currentType != &type && (currentType != nullptr || !isMySql(type));
    // The profiles contain workarounds for SQL Server and PostgreSQL. Enable them only when a
    // datasource switches to that database type: an existing database already has its tables, and
    // its server may be too old for the workarounds.
    const bool isTypeChanged = nodeDatabase.isPlanned && currentType != &type;
    const bool isRecordStore = nodeDatabase.tables == TableCreationMethod::Product;
    facts.flags[u"spark.comesToSqlServer"_s] |=
        isTypeChanged && type.name == "sqlserver"_L1 &&
        (isRecordStore || nodeDatabase.tables == TableCreationMethod::SparkScripts);
    facts.flags[u"spark.comesToPostgreSql"_s] |=
        isTypeChanged && type.name == "postgresql"_L1 && isRecordStore;
}

/// Adds the template variables for a <remoteInstance> element of registry.xml. The element's
/// cacheId is exactly "user@URL" of its datasource (facts: registry, cacheid).
void addRegistryInstanceFacts(Facts &facts, const QString &key,
                              const RegistryInstanceInfo &instance)
{
    facts.texts[key + u".instance"_s] = instance.id;
    facts.texts[key + u".configuration"_s] = instance.configuration;
    facts.texts[key + u".cacheId"_s] =
        facts.texts.value(key + u".user"_s) + u'@' + facts.texts.value(key + u".url"_s);
    facts.flags[key + u".hasCacheId"_s] = instance.hasCacheId;
}

} // namespace

HomeNames stockNames(const ProductProfile &profile)
{
    const auto datasourceNamed = [](const QString &name) {
        return DatasourceInfo{name, u"jdbc/"_s + name};
    };
    HomeNames names;
    names.sources.insert(kLocalRegistryKey, {u"WSO2_CARBON_DB"_s, u"jdbc/WSO2CarbonDB"_s});
    for (const SharedDatabase &shared : sharedDatabases())
        names.sources.insert(shared.key, {shared.datasourceName, shared.jndiName});
    names.sources.insert(u"users"_s, datasourceNamed(profile.traits.userDataSource));
    names.sources.insert(u"registry"_s, datasourceNamed(profile.traits.registryDataSource));
    names.registry = {u"gov"_s, u"govregistry"_s};
    names.configRegistry = {u"config"_s, u"configregistry"_s};
    names.configMountInstance = names.registry.id;
    names.sparkMaster = profile.traits.sparkMaster;
    return names;
}

void addDatabaseFacts(Facts &facts, const ClusterPlan &plan, const NodePlan &node,
                      const Secrets &secrets, const HomeNames &names)
{
    for (const NodeDatabase &nodeDatabase : databasesOfNode(plan, node)) {
        const DatasourceInfo source = names.sources.value(nodeDatabase.key);
        addPasswordFacts(facts, nodeDatabase, source,
                         passwordToWrite(nodeDatabase, plan, secrets, source));
        addDatasourceFacts(facts, nodeDatabase, source, plan.connectionOf(nodeDatabase.database));
    }
    addRegistryInstanceFacts(facts, u"registry"_s, names.registry);
    addRegistryInstanceFacts(facts, u"configRegistry"_s, names.configRegistry);
    const QString &path = plan.registry.configPath;
    facts.texts[u"configMount.instance"_s] = facts.satisfies(u"configRegistry.isPlanned"_s)
                                                 ? names.configRegistry.id
                                                 : names.configMountInstance;
    facts.texts[u"configMount.target"_s] = path.isEmpty() ? kConfigMount : path;
    facts.texts[u"mount.overwrite"_s] =
        plan.registry.mount == MountKind::Virtual ? u"virtual"_s : u"true"_s;
    facts.flags[u"registry.hasConfigPath"_s] = !path.isEmpty();
    facts.flags[u"registry.hasMountKind"_s] = plan.registry.mount.has_value();
}

QStringList filesWithoutVault(const ProductProfile &profile, const ClusterPlan &plan)
{
    NodePlan analyzer;
    analyzer.roles = Role::Analyzer;
    const Facts facts = flagFactsFor(profile, plan, analyzer);
    QStringList files;
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.isNeededBy(plan) && !facts.satisfies(vaultFlagName(shared.tables)) &&
            !files.contains(shared.datasourceFile))
            files.append(shared.datasourceFile);
    }
    return files;
}

} // namespace das
