#include "operate/import/importedhome.h"

#include "base/plan/databaseurls.h"
#include "base/plan/planvalues.h"
#include "base/support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// One field of a datasource, such as its host or user, that is compared across the nodes.
struct DatasourceField {
    /// The field's JSON key in the plan file, such as "host" or "user".
    QLatin1StringView key;
    const char *issueId; ///< The ID of the issue to report if the nodes disagree.
    const char *label;   ///< The untranslated display name of the field.
    /// True for fields that describe the database server, such as the host. False for fields that
    /// describe one database on it, such as the schema.
    bool describesDatabaseServer = true;
};
constexpr DatasourceField kDatasourceFields[]{
    {"type"_L1, "import.database.type", QT_TRANSLATE_NOOP("das", "the kind of database server")},
    {"host"_L1, "import.mysql.host", QT_TRANSLATE_NOOP("das", "the database host")},
    {"port"_L1, "import.mysql.port", QT_TRANSLATE_NOOP("das", "the database port")},
    {"service"_L1, "import.database.service", QT_TRANSLATE_NOOP("das", "the service")},
    {"sid"_L1, "import.database.service", QT_TRANSLATE_NOOP("das", "the service")},
    {"instance"_L1, "import.database.service", QT_TRANSLATE_NOOP("das", "the service")},
    {"urlOptions"_L1, "import.mysql.options", QT_TRANSLATE_NOOP("das", "the URL parameters")},
    {"driverClass"_L1, "import.mysql.driver", QT_TRANSLATE_NOOP("das", "the driver class")},
    {"url"_L1, "import.database", QT_TRANSLATE_NOOP("das", "the URL")},
    {"user"_L1, "import.mysql.user", QT_TRANSLATE_NOOP("das", "the database user"), false},
    {"schema"_L1, "import.database", QT_TRANSLATE_NOOP("das", "the schema"), false},
    {"name"_L1, "import.database", QT_TRANSLATE_NOOP("das", "the database"), false},
    {"ownUrl"_L1, "import.database", QT_TRANSLATE_NOOP("das", "the URL"), false},
};

/// Returns the type of server that the URL of `source` names, or else that of its driver class.
const DatabaseType &databaseTypeOfDatasource(const InstalledDatasource &source)
{
    const DatabaseType *type = databaseTypeOfUrl(source.url);
    if (type == nullptr)
        type = databaseTypeOfDriverClass(source.driver.text);
    return type == nullptr ? defaultDatabaseType() : *type;
}

/// Splits a datasource into fields such as "host", "port" and "user".
///
/// If the JDBC URL cannot be parsed, the field "url" holds it with the database name replaced by
/// "{database}". If the URL has no recognizable database name, "ownUrl" holds it unchanged.
TextMap datasourceFields(const InstalledDatasource &source)
{
    const QString url = withoutUrlPassword(source.url);
    const DatabaseType &type = databaseTypeOfDatasource(source);
    const DatabaseUrl urlComponents = readJdbcUrl(url).value_or(DatabaseUrl());
    const bool isUrlParsed = urlComponents.type != nullptr;
    const UrlTemplate urlTemplate = isUrlParsed ? UrlTemplate{{}, urlComponents.database}
                                                : readUrlTemplate(url).value_or(UrlTemplate());
    const QString databaseUser = effectiveUser(url, source.user);
    return {{u"type"_s, type.name},
            {u"host"_s, urlComponents.host},
            {u"port"_s, isUrlParsed ? urlComponents.port : QString::number(type.port)},
            {u"service"_s, urlComponents.service},
            {u"sid"_s, urlComponents.sid},
            {u"instance"_s, urlComponents.instance},
            {u"urlOptions"_s, urlComponents.options},
            {u"driverClass"_s, source.driver.text},
            {u"url"_s, urlTemplate.url},
            {u"user"_s, databaseUser},
            {u"schema"_s, urlComponents.schema},
            {u"name"_s, type.usesUserSchemasAsDatabases ? databaseUser : urlTemplate.database},
            {u"ownUrl"_s, isUrlParsed || !urlTemplate.url.isEmpty() ? QString() : url}};
}

/// Reports problems with the datasource's URL and user, and returns true if the URL can be
/// imported.
bool checkUrlAndUser(ImportState &state, const ImportedInstallation &home,
                     const InstalledDatasource &source)
{
    for (const ConfigValue &value : {source.urlValue, source.userValue}) {
        if (!value.alias.isEmpty())
            state.addIssue(
                home, value.place,
                {u"import.vault"_s,
                 Text::tr("%1: a URL or user of %2 is in Secure Vault").arg(home.id, source.name),
                 Text::tr("The file contains only its alias."), Text::tr("Enter it in the plan")});
    }
    // Matches unreplaced placeholders from WSO2's guides, such as "[MySQL DB url]", but not IPv6
    // addresses.
    static const QRegularExpression bracketedPlaceholderPattern(uR"(\[[^\]]*[g-zG-Z][^\]]*\])"_s);
    static const QRegularExpression urlCredentialsPattern(u"//[^/]*@|:thin:[^@]+@"_s);
    const std::optional<DatabaseUrl> url = readJdbcUrl(source.url);
    const auto reportInvalidUrl = [&](const QString &message, const QString &fix) {
        state.addIssue(home, source.urlValue.place,
                       {u"import.database.url"_s, message.arg(home.id, source.name),
                        Text::tr("A plan needs this form."), fix});
        return false;
    };
    if (!url && source.url.contains(bracketedPlaceholderPattern))
        return reportInvalidUrl(
            Text::tr("%1: the URL of %2 still contains a placeholder from the guide"),
            Text::tr("Replace the placeholder"));
    if (!url && source.url.contains(urlCredentialsPattern))
        return reportInvalidUrl(
            Text::tr("%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE"),
            Text::tr("Correct it, or enter the database in the plan"));
    if (url ? url->urlContainedPassword : withoutUrlPassword(source.url) != source.url)
        state.addIssue(home, source.urlValue.place,
                       {u"mysql.url-options.secret"_s,
                        Text::tr("%1: the URL of %2 contains a password").arg(home.id, source.name),
                        Text::tr("The plan does not contain it."),
                        Text::tr("Remove it from the URL. It has its own element")});
    return source.urlValue.alias.isEmpty();
}

/// Collects how the nodes' datasources configure one database of the plan, such as "users". The
/// maps are keyed by field name, such as "host" (see kDatasourceFields).
struct ImportedDatabase {
    QString key;
    Database *database = nullptr;
    QMap<QString, NodeValues> nodeValues = {};
    /// The majority value of each field that describes the server, such as the host and the port.
    /// The map is empty if the nodes do not share a database server.
    TextMap serverSettingsByKey = {};
    /// The majority value of each field that describes the database, such as its user and name.
    TextMap databaseSettingsByKey = {};
};

/// Adds the values that `home` has in `source` to `importedDatabase`, except those in Secure Vault.
void addDatasourceFields(ImportedDatabase &importedDatabase, const ImportedInstallation &home,
                         const InstalledDatasource &source)
{
    const QMap<QString, ConfigValue> settingsOutsideJdbcUrl{{u"user"_s, source.userValue},
                                                            {u"driverClass"_s, source.driver}};
    for (const auto &[key, text] : datasourceFields(source).asKeyValueRange()) {
        if (const ConfigValue valueInDatasourceFile =
                settingsOutsideJdbcUrl.value(key, source.urlValue);
            valueInDatasourceFile.alias.isEmpty())
            importedDatabase.nodeValues[key].append({&home, {text, valueInDatasourceFile.place}});
    }
}

/// Collects each node's connection settings, such as host and user, for one database.
///
/// If `isDatabaseMandatory` is true, each node that uses an embedded H2 database gets an issue. As
/// an exception, H2 is accepted if `mayUseEmbeddedH2Database` is true and no node uses a database
/// server.
void collectDatasourceFields(ImportState &state, ImportedDatabase &importedDatabase,
                             bool mayUseEmbeddedH2Database, bool isDatabaseMandatory)
{
    NodeValues embeddedDatasources;
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        const InstalledDatasource *unusedDatasource =
            importedDatabase.key == "users"_L1 ? home.unusedUserDatasource() : nullptr;
        const InstalledDatasource *source = unusedDatasource != nullptr
                                                ? unusedDatasource
                                                : home.datasourceForDatabase(importedDatabase.key);
        if (source == nullptr || (importedDatabase.key != kLocalRegistryJsonKey &&
                                  source == home.datasourceForDatabase(kLocalRegistryJsonKey)))
            continue;
        if (isEmbeddedUrl(source->url) && isDatabaseMandatory)
            embeddedDatasources.append({&home, {source->name, source->urlValue.place}});
        if (isEmbeddedUrl(source->url) || !checkUrlAndUser(state, home, *source))
            continue;
        addDatasourceFields(importedDatabase, home, *source);
    }
    importedDatabase.database->isEmbedded = mayUseEmbeddedH2Database &&
                                            importedDatabase.nodeValues.isEmpty() &&
                                            !embeddedDatasources.isEmpty();
    for (const NodeValue &embeddedDatasource :
         importedDatabase.database->isEmbedded ? NodeValues() : embeddedDatasources)
        state.addIssue(*embeddedDatasource.home, embeddedDatasource.value.place,
                       embeddedDatabaseIssue(*embeddedDatasource.home,
                                             embeddedDatasource.value.text,
                                             !mayUseEmbeddedH2Database));
}

/// Determines the value that most nodes have for each datasource field, and reports the nodes that
/// differ. Differences between local registries are not reported, because each node may keep its
/// own registry on any server.
void resolveFieldsByMajority(ImportState &state, ImportedDatabase &importedDatabase)
{
    const QString planKeyPrefix = u"databases/%1/"_s.arg(importedDatabase.key);
    const bool isLocalRegistry = importedDatabase.key == kLocalRegistryJsonKey;
    const QString source =
        state.homes.first().names.datasourcesByDatabaseKey.value(importedDatabase.key).name;
    bool allNodesUseSameServer = !importedDatabase.nodeValues.isEmpty();
    for (const DatasourceField &field : kDatasourceFields) {
        const NodeValues nodeValues = importedDatabase.nodeValues.value(field.key);
        const QString settingName = Text::tr("%1 of %2").arg(Text::tr(field.label), source);
        const ConfigValue majorityValue =
            isLocalRegistry
                ? mostCommonValue(nodeValues)
                : state.resolveByMajority(nodeValues, QString::fromLatin1(field.issueId),
                                          settingName, planKeyPrefix + u"name"_s);
        state.fileLocationByPlanKey.insert(planKeyPrefix + field.key, majorityValue.place);
        state.addImportSummaryRows(settingName, isLocalRegistry ? NodeValues() : nodeValues, true);
        if (!isLocalRegistry || (haveAllNodesSameValue(nodeValues) && field.key != "name"_L1))
            (field.describesDatabaseServer ? importedDatabase.serverSettingsByKey
                                           : importedDatabase.databaseSettingsByKey)
                .insert(field.key, majorityValue.text);
        else if (field.describesDatabaseServer)
            allNodesUseSameServer = false;
    }
    if (!allNodesUseSameServer)
        importedDatabase.serverSettingsByKey.clear();
}

/// Adds one connection to the plan for databases that are on the same server.
void addConnectionToPlan(ImportState &state, const QList<ImportedDatabase> &databasesOnServer)
{
    const ImportedDatabase &first = databasesOnServer.first();
    DatabaseConnection &connection = state.plan.connections.emplaceBack();
    if (state.plan.connections.size() > 1)
        connection.name = first.key;
    NodeValues userOfEachDatabase;
    for (const ImportedDatabase &importedDatabase : databasesOnServer)
        userOfEachDatabase.append(
            {nullptr, mostCommonValue(importedDatabase.nodeValues.value(u"user"_s))});
    for (const Setting &setting : settingDescriptions(connection)) {
        setting.accessor.write(&connection, first.serverSettingsByKey.value(setting.key));
        state.fileLocationByPlanKey.insert(
            connectionPlanKey(connection, setting.key),
            state.fileLocationByPlanKey.value(u"databases/%1/%2"_s.arg(first.key, setting.key)));
    }
    if (!connection.type->usesUserSchemasAsDatabases)
        connection.user = mostCommonValue(userOfEachDatabase).text;
    for (const ImportedDatabase &importedDatabase : databasesOnServer) {
        const QString user = importedDatabase.databaseSettingsByKey.value(u"user"_s);
        const bool canOmitDatabaseUser =
            user == connection.user || connection.type->usesUserSchemasAsDatabases;
        *importedDatabase.database = {false, connection.name,
                                      importedDatabase.databaseSettingsByKey[u"name"_s],
                                      canOmitDatabaseUser ? QString() : user};
        importedDatabase.database->schema = importedDatabase.databaseSettingsByKey[u"schema"_s];
        importedDatabase.database->url = importedDatabase.databaseSettingsByKey[u"ownUrl"_s];
    }
}

/// Chooses the plan's database connection for the nodes' local registry databases. The function
/// applies only if those databases are on different servers but use the same JDBC driver. It picks
/// a connection with that driver, or adds one.
void chooseLocalRegistryConnection(ClusterPlan &plan, const ImportedDatabase &localRegistry)
{
    const NodeValues driverClassNames = localRegistry.nodeValues.value(u"driverClass"_s);
    if (!localRegistry.serverSettingsByKey.isEmpty() || !haveAllNodesSameValue(driverClassNames))
        return;
    const InstalledDatasource &source =
        *driverClassNames.first().home->datasourceForDatabase(kLocalRegistryJsonKey);
    auto matchingConnection =
        std::ranges::find_if(plan.connections, [&source](const DatabaseConnection &connection) {
            return driverClassForUrl(connection, source.url) == source.driver.text;
        });
    if (matchingConnection == plan.connections.end()) {
        matchingConnection = plan.connections.insert(
            matchingConnection, connectionForUrl(source.url, plan.connection()));
        matchingConnection->name = kLocalRegistryJsonKey;
        matchingConnection->driverClass = source.driver.text;
        matchingConnection->host = matchingConnection->url = QString();
    }
    plan.databases.local.connection =
        matchingConnection == plan.connections.begin() ? QString() : matchingConnection->name;
}

/// Copies the name of a node's own registry database into the plan. Also copies the schema, URL
/// and user if they differ from the cluster-wide settings.
void importLocalRegistry(ImportState &state, const NodeValue &name)
{
    ClusterPlan &plan = state.plan;
    NodePlan &node = plan.nodes[name.home->nodeIndex];
    const InstalledDatasource &source = *name.home->datasourceForDatabase(kLocalRegistryJsonKey);
    const QString url = withoutUrlPassword(source.url);
    node.database = name.value.text;
    state.fileLocationByPlanKey.insert(name.home->nodePlanKey() + u"/database"_s, name.value.place);
    if (const auto urlComponents = readJdbcUrl(url);
        urlComponents && urlComponents->schema != plan.databases.local.schema)
        node.databaseSchema = urlComponents->schema;
    if (!isSameUrl(jdbcUrl(plan, node), url)) {
        node.databaseSchema.clear();
        node.databaseUrl = url;
        state.fileLocationByPlanKey.insert(name.home->nodePlanKey() + u"/databaseUrl"_s,
                                           source.urlValue.place);
    }
    if (source.userValue.alias.isEmpty() &&
        effectiveUser(url, source.user) != effectiveDatabaseUser(plan, node))
        node.databaseUser = effectiveUser(url, source.user);
}

} // namespace

void importDatabases(ImportState &state)
{
    ClusterPlan &plan = state.plan;
    QList<QList<ImportedDatabase>> databasesOfEachServer;
    const auto importOneDatabase = [&](ImportedDatabase importedDatabase,
                                       bool mayUseEmbeddedH2Database, bool isDatabaseMandatory) {
        collectDatasourceFields(state, importedDatabase, mayUseEmbeddedH2Database,
                                isDatabaseMandatory);
        resolveFieldsByMajority(state, importedDatabase);
        const auto databasesOnSameServer = std::ranges::find_if(
            databasesOfEachServer, [&importedDatabase](const QList<ImportedDatabase> &server) {
                return server.first().serverSettingsByKey == importedDatabase.serverSettingsByKey;
            });
        if (!importedDatabase.serverSettingsByKey.isEmpty())
            (databasesOnSameServer == databasesOfEachServer.end()
                 ? databasesOfEachServer.emplaceBack()
                 : *databasesOnSameServer)
                .append(importedDatabase);
        return importedDatabase;
    };
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        if (!sharedDatabase.isEventStoreDatabase ||
            plan.eventStore.kind == EventStoreKind::Database)
            importOneDatabase({sharedDatabase.key, &(plan.databases.*sharedDatabase.member)},
                              sharedDatabase.mayUseEmbeddedH2Database,
                              sharedDatabase.isNeededByDefault &&
                                  !sharedDatabase.isAdditionTo(plan.product));
    }
    const ImportedDatabase localRegistry =
        importOneDatabase({kLocalRegistryJsonKey, &plan.databases.local}, true, true);
    // The connection with the most databases becomes the first connection of the plan.
    std::ranges::stable_sort(databasesOfEachServer, std::ranges::greater{},
                             &QList<ImportedDatabase>::size);
    if (databasesOfEachServer.isEmpty())
        changeDatabaseType(plan.connection(), defaultDatabaseType());
    else
        plan.connections.clear();
    for (const QList<ImportedDatabase> &databasesOnServer : std::as_const(databasesOfEachServer))
        addConnectionToPlan(state, databasesOnServer);
    chooseLocalRegistryConnection(plan, localRegistry);
    for (const NodeValue &name : localRegistry.nodeValues.value(u"name"_s))
        importLocalRegistry(state, name);
}

} // namespace das
