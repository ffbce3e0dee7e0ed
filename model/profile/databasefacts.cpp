#include "profile/databasefacts.h"

#include "plan/databases.h"

#include <vector>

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

std::vector<Opened> openedBy(const ClusterPlan &plan, const NodePlan &node)
{
    const Database local = ownDatabase(plan, node);
    std::vector<Opened> opened;
    opened.push_back({u"local"_s, local, jdbcUrl(plan, local), userOf(plan, local),
                      !local.isEmbedded && !(local.name.isEmpty() && local.url.isEmpty()),
                      TableSource::ServerScript, !node.databaseUrl.isEmpty()});
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        opened.push_back({shared.key, database, jdbcUrl(plan, database), userOf(plan, database),
                          shared.counts(plan) && database.isPlanned(), shared.tables});
    }
    return opened;
}

/// Whether the vault may hold its password: Spark's executors have to read some without it.
QString vaultFlagOf(TableSource tables)
{
    switch (tables) {
    case TableSource::ServerScript:
    case TableSource::MetricsScript:
        break;
    case TableSource::Product:
    case TableSource::Manual:
        return u"vault.coversStores"_s;
    case TableSource::SparkScripts:
        return u"vault.coversStatistics"_s;
    }
    return u"vault.isOn"_s;
}

/// Returns whether the password is in the vault. One that is encrypted already gets no more: they
/// would stay plain text there, and the next start would fail (facts: vault, ciphertool.sh).
bool addVaultFacts(Facts &facts, const Opened &opened, const SourceName &source,
                   const HomeNames &names)
{
    const bool hasAlias = !source.alias.isEmpty();
    const bool getsAlias =
        !hasAlias && facts.hold(vaultFlagOf(opened.tables)) && !names.isVaultEncrypted;
    const bool isInVault = getsAlias || (hasAlias && facts.hold(u"vault.isOn"_s));
    facts.texts.insert(opened.key + u".alias"_s,
                       hasAlias ? source.alias
                                : u"Datasources.%1.Configuration.Password"_s.arg(source.name));
    facts.flags.insert(opened.key + u".getsAlias"_s, getsAlias);
    facts.flags.insert(opened.key + u".isInVault"_s, isInVault);
    return isInVault;
}

/// The URL as the home has it, where that means the same. Only the account's password is taken out:
/// without that of a keystore the driver could not read it.
QString urlFor(const Opened &opened, const SourceName &source)
{
    const std::optional<DatabaseUrl> present = readJdbcUrl(source.url);
    const bool isSame = present ? !present->heldPassword && isSameUrl(source.url, opened.url)
                                : withoutUrlPassword(source.url) == opened.url;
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
    const bool isNewAccount = accountOf(source.url, source.user) != opened.user &&
                              (opened.isApart || opened.database.url.isEmpty());
    const bool isSettled = opened.isApart && urlFor(opened, source) == source.url;
    if (!isNewAccount && (isSettled || opened.user != connection.user))
        return std::nullopt;
    const std::optional<QString> password = passwordOf(plan, secrets, connection);
    return password || !isNewAccount || &connection != &plan.connection() ? password : QString();
}

} // namespace

void addDatabaseFacts(Facts &facts, const ClusterPlan &plan, const NodePlan &node,
                      const Secrets &secrets, const HomeNames &names)
{
    const auto add = [&facts](const QString &name, const QString &value) {
        facts.texts.insert(name, value);
    };
    bool comesToSqlServer = false;
    bool comesToPostgreSql = false;
    for (const Opened &opened : openedBy(plan, node)) {
        const QString key = opened.key + u'.';
        const SourceName source = names.sources.value(opened.key);
        const std::optional<QString> password = passwordFor(opened, plan, secrets, source);
        const bool isInVault = addVaultFacts(facts, opened, source, names);
        add(key + u"source"_s, source.name);
        add(key + u"jndiName"_s, source.jndiName);
        const QString url = urlFor(opened, source);
        // Beside an account in the URL another may stand that the driver does not look at.
        const bool isSettled = !source.user.isEmpty() && url == source.url &&
                               accountOf(source.url, source.user) == opened.user;
        add(key + u"url"_s, url);
        add(key + u"user"_s, isSettled ? source.user : opened.user);
        add(key + u"password"_s, isInVault ? kInVault : password.value_or(QString()));
        add(key + u"plainPassword"_s, password.value_or(QString()));
        const DatabaseConnection &connection = plan.connectionOf(opened.database);
        const DatabaseType *present = databaseTypeOf(source.url);
        const DatabaseType *named = databaseTypeOf(opened.url);
        const DatabaseType &type = named == nullptr ? *connection.type : *named;
        add(key + u"driverClass"_s, driverClassOf(connection, opened.url));
        const bool isDb2 = opened.url.startsWith(kDb2);
        add(key + u"validationQuery"_s, isDb2 ? kDb2Query : type.validationQuery);
        // That of the stock datasources serves MySQL; one that works stays.
        facts.flags.insert(key + u"needsQuery"_s,
                           isDb2 ? !source.url.startsWith(kDb2)
                                 : present != &type && (present != nullptr || !isMySql(type)));
        const bool holdsRecords = opened.isPlanned && opened.tables == TableSource::Product;
        const bool isOfSpark = opened.isPlanned && opened.tables == TableSource::SparkScripts;
        // Where the tables are there already, or on a server that may be too old, nothing changes.
        const bool isNew = present != &type && (holdsRecords || isOfSpark);
        comesToSqlServer |= isNew && type.name == "sqlserver"_L1;
        comesToPostgreSql |= isNew && holdsRecords && type.name == "postgresql"_L1;
        facts.flags.insert(key + u"hasPassword"_s, password.has_value());
        facts.flags.insert(key + u"isPlanned"_s, opened.isPlanned && source.elsewhere.isEmpty());
    }
    facts.flags.insert(u"spark.comesToSqlServer"_s, comesToSqlServer);
    facts.flags.insert(u"spark.comesToPostgreSql"_s, comesToPostgreSql);
    // user@URL of the registry's datasource, exactly (facts: registry, cacheid)
    const auto cacheId = [&facts](const QString &key) {
        return facts.texts.value(key + u".user"_s) + u'@' + facts.texts.value(key + u".url"_s);
    };
    const bool hasConfig = facts.flags.value(u"configRegistry.isPlanned"_s);
    add(u"registry.instance"_s, names.registry.id);
    add(u"registry.configuration"_s, names.registry.configuration);
    add(u"registry.cacheId"_s, cacheId(u"registry"_s));
    add(u"configRegistry.instance"_s, names.configRegistry.id);
    add(u"configRegistry.configuration"_s, names.configRegistry.configuration);
    add(u"configRegistry.cacheId"_s, cacheId(u"configRegistry"_s));
    add(u"configMount.instance"_s, hasConfig ? names.configRegistry.id : names.configMountInstance);
    add(u"configMount.target"_s,
        plan.registry.configPath.isEmpty() ? u"/_system/config"_s : plan.registry.configPath);
    add(u"mount.overwrite"_s, plan.registry.mount == MountKind::Virtual ? u"virtual"_s : u"true"_s);
    facts.flags.insert(u"registry.hasCacheId"_s, names.registry.hasCacheId);
    facts.flags.insert(u"configRegistry.hasCacheId"_s, names.configRegistry.hasCacheId);
    facts.flags.insert(u"registry.hasConfigPath"_s, !plan.registry.configPath.isEmpty());
    facts.flags.insert(u"registry.hasMountKind"_s, plan.registry.mount.has_value());
}

QStringList filesWithoutVault(const ProductProfile &profile, const ClusterPlan &plan)
{
    Facts onAnalyzer;
    onAnalyzer.flags = {{u"vault.isOn"_s, true},
                        {u"vault.coversStores"_s, profile.traits.executorsReadVault},
                        {u"vault.coversStatistics"_s,
                         profile.traits.executorsReadVault || profile.traits.statisticsInVault}};
    QStringList files;
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.counts(plan) && !onAnalyzer.hold(vaultFlagOf(shared.tables)) &&
            !files.contains(shared.file))
            files.append(shared.file);
    }
    return files;
}

void addDatabaseFactNames(FactNames &names)
{
    Facts facts;
    addDatabaseFacts(facts, ClusterPlan(), {}, {}, {});
    names.texts.append(facts.texts.keys());
    names.flags.append(facts.flags.keys());
}

} // namespace das
