#include "profile/facts.h"

#include "plan/databases.h"

namespace das {

namespace {

/// No DatabaseType, but its pools need a query that it takes.
constexpr auto kDb2 = "jdbc:db2:"_L1;
constexpr auto kDb2Query = "SELECT 1 FROM SYSIBM.SYSDUMMY1"_L1;

/// A database as a node opens it.
struct Opened {
    QString key; ///< of its purpose
    Database database;
    QString url;
    QString user;
    bool isPlanned = false;
    TableSource tables = TableSource::ServerScript;
    bool isApart = false; ///< this node has it where no connection leads
};

QList<Opened> openedBy(const ClusterPlan &plan, const NodePlan &node)
{
    const Database local = localRegistryDatabase(plan, node);
    QList<Opened> opened{{kLocalKey, local, jdbcUrl(plan, local), userOf(plan, local),
                          !local.isEmbedded && !(local.name.isEmpty() && local.url.isEmpty()),
                          TableSource::ServerScript, !node.databaseUrl.isEmpty()}};
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        opened.append({shared.key, database, jdbcUrl(plan, database), userOf(plan, database),
                       shared.isNeededBy(plan) && database.isPlanned(), shared.tables});
    }
    return opened;
}

/// Whether the vault may hold its password: Spark's executors have to read some without it.
QString vaultFlagOf(TableSource tables)
{
    if (tables == TableSource::Product || tables == TableSource::Manual)
        return u"vault.coversStores"_s;
    return tables == TableSource::SparkScripts ? u"vault.coversStatistics"_s : u"vault.isOn"_s;
}

/// The URL as the home has it, where that means the same. Only the account's password is taken out,
/// for a new one: without that of a keystore the driver could not read it.
QString urlFor(const Opened &opened, const SourceName &source, bool hasPassword = true)
{
    const bool isSame =
        isSameUrl(withoutUrlPassword(source.url), opened.url) &&
        !(hasPassword && readJdbcUrl(source.url).value_or(DatabaseUrl()).hadPassword);
    return isSame ? source.url : withKeystorePasswords(opened.url, source.url);
}

/// Nothing where the pack signs in with it already, and where nobody gave it; but a new account of
/// the first connection needs one.
std::optional<QString> passwordFor(const Opened &opened, const ClusterPlan &plan,
                                   const Secrets &secrets, const SourceName &source)
{
    const QString own = databasePasswordName(opened.key);
    if (secrets.contains(own))
        return secrets.value(own);
    const DatabaseConnection &connection = plan.connectionOf(opened.database);
    // One password may do for all accounts of a server; one that works stays.
    const bool isNewAccount = effectiveUser(source.url, source.user) != opened.user &&
                              (opened.isApart || opened.database.url.isEmpty());
    const bool isSettled = opened.isApart && urlFor(opened, source) == source.url;
    if (!isNewAccount && (isSettled || opened.user != connection.user))
        return std::nullopt;
    const std::optional<QString> password = passwordOf(plan, secrets, connection);
    return password || !isNewAccount || &connection != &plan.connection() ? password : QString();
}

/// A vault that is encrypted already gets no more passwords: they would stay plain text there, and
/// the next start would fail (facts: vault, ciphertool.sh).
void addPassword(Facts &facts, const Opened &opened, const SourceName &source,
                 std::optional<QString> password)
{
    facts.flags[opened.key + u".keepsVariable"_s] =
        opened.isPlanned && password && !source.variable.isEmpty();
    if (!source.variable.isEmpty()) // the product fills it in (facts: files, values)
        password.reset();
    const bool hasAlias = !source.alias.isEmpty();
    const bool getsAlias = !hasAlias && source.variable.isEmpty() &&
                           facts.hold(vaultFlagOf(opened.tables) + u" !vault.isEncrypted"_s);
    const bool isInVault = getsAlias || (hasAlias && facts.hold(u"vault.isOn"_s));
    facts.texts[opened.key + u".alias"_s] =
        hasAlias ? source.alias : u"Datasources.%1.Configuration.Password"_s.arg(source.name);
    facts.texts[opened.key + u".password"_s] = isInVault ? kInVault : password.value_or(QString());
    facts.texts[opened.key + u".plainPassword"_s] = password.value_or(QString());
    facts.flags[opened.key + u".hasPassword"_s] = password.has_value();
    facts.flags[opened.key + u".getsAlias"_s] = getsAlias;
    facts.flags[opened.key + u".isInVault"_s] = isInVault;
}

void addSource(Facts &facts, const Opened &opened, const SourceName &source,
               const DatabaseConnection &connection)
{
    const QString key = opened.key + u'.';
    const QString url = urlFor(opened, source, facts.hold(key + u"hasPassword"_s));
    // Beside an account in the URL another may stand that the driver does not look at.
    const bool isSettled = !source.user.isEmpty() && url == source.url &&
                           effectiveUser(source.url, source.user) == opened.user;
    const DatabaseType *present = databaseTypeOf(source.url);
    const DatabaseType *named = databaseTypeOf(opened.url);
    const DatabaseType &type = named == nullptr ? *connection.type : *named;
    const bool isDb2 = opened.url.startsWith(kDb2);
    facts.texts[key + u"source"_s] = source.name;
    facts.texts[key + u"jndiName"_s] = source.jndiName;
    facts.texts[key + u"url"_s] = url;
    facts.texts[key + u"user"_s] = isSettled ? source.user : opened.user;
    facts.texts[key + u"driverClass"_s] = driverClassOf(connection, opened.url);
    facts.texts[key + u"validationQuery"_s] = isDb2 ? kDb2Query : type.validationQuery;
    facts.flags[key + u"isPlanned"_s] = opened.isPlanned && source.file.isEmpty();
    // That of the stock datasources serves MySQL; one that works stays.
    facts.flags[key + u"needsQuery"_s] =
        isDb2 ? !source.url.startsWith(kDb2)
              : present != &type && (present != nullptr || !isMySql(type));
    // Where the tables are there already, or on a server that may be too old, nothing changes.
    const bool isNew = opened.isPlanned && present != &type;
    const bool holdsRecords = opened.tables == TableSource::Product;
    facts.flags[u"spark.comesToSqlServer"_s] |=
        isNew && type.name == "sqlserver"_L1 &&
        (holdsRecords || opened.tables == TableSource::SparkScripts);
    facts.flags[u"spark.comesToPostgreSql"_s] |=
        isNew && type.name == "postgresql"_L1 && holdsRecords;
}

/// The cacheId is user@URL of its datasource, exactly (facts: registry, cacheid).
void addInstance(Facts &facts, const QString &key, const InstanceName &instance)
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
    const auto added = [](const QString &name) { return SourceName{name, u"jdbc/"_s + name}; };
    HomeNames names;
    names.sources.insert(kLocalKey, {u"WSO2_CARBON_DB"_s, u"jdbc/WSO2CarbonDB"_s});
    for (const SharedDatabase &shared : sharedDatabases())
        names.sources.insert(shared.key, {shared.datasourceName, shared.jndiName});
    names.sources.insert(u"users"_s, added(profile.traits.userDataSource));
    names.sources.insert(u"registry"_s, added(profile.traits.registryDataSource));
    names.registry = {u"gov"_s, u"govregistry"_s};
    names.configRegistry = {u"config"_s, u"configregistry"_s};
    names.configMountInstance = names.registry.id;
    names.sparkMaster = profile.traits.sparkMaster;
    return names;
}

void addDatabaseFacts(Facts &facts, const ClusterPlan &plan, const NodePlan &node,
                      const Secrets &secrets, const HomeNames &names)
{
    for (const Opened &opened : openedBy(plan, node)) {
        const SourceName source = names.sources.value(opened.key);
        addPassword(facts, opened, source, passwordFor(opened, plan, secrets, source));
        addSource(facts, opened, source, plan.connectionOf(opened.database));
    }
    addInstance(facts, u"registry"_s, names.registry);
    addInstance(facts, u"configRegistry"_s, names.configRegistry);
    const QString &path = plan.registry.configPath;
    facts.texts[u"configMount.instance"_s] = facts.hold(u"configRegistry.isPlanned"_s)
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
        if (shared.isNeededBy(plan) && !facts.hold(vaultFlagOf(shared.tables)) &&
            !files.contains(shared.datasourceFile))
            files.append(shared.datasourceFile);
    }
    return files;
}

} // namespace das
