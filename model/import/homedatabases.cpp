#include "import/homereading.h"

#include "plan/databaseurls.h"
#include "plan/planvalues.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// One field of a datasource, such as its host or user, that is compared across the nodes.
struct DatasourceField {
    QLatin1StringView key; ///< The key of the connection setting or database setting in the plan.
    const char *issueId;   ///< The ID of the issue to report if the nodes disagree.
    const char *label;     ///< The untranslated display name of the field.
    bool identifiesServer = true; ///< True if the field distinguishes one connection from another.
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

/// Splits a datasource into the fields of kDatasourceFields. A URL that cannot be split is stored
/// whole: as "url" with a {database} placeholder, or as "ownUrl" if no database name is recognized.
TextMap datasourceFields(const DataSource &source)
{
    const QString url = withoutUrlPassword(source.url);
    const DatabaseType &type =
        databaseTypeOf(url) == nullptr ? defaultDatabaseType() : *databaseTypeOf(url);
    const DatabaseUrl parts = readJdbcUrl(url).value_or(DatabaseUrl());
    const bool isParsed = parts.type != nullptr;
    const UrlTemplate whole =
        isParsed ? UrlTemplate{{}, parts.database} : readUrlTemplate(url).value_or(UrlTemplate());
    const QString account = effectiveUser(url, source.user);
    return {{u"type"_s, type.name},
            {u"host"_s, parts.host},
            {u"port"_s, isParsed ? parts.port : QString::number(type.port)},
            {u"service"_s, parts.service},
            {u"sid"_s, parts.sid},
            {u"instance"_s, parts.instance},
            {u"urlOptions"_s, parts.options},
            {u"driverClass"_s, source.driver.text},
            {u"url"_s, whole.url},
            {u"user"_s, account},
            {u"schema"_s, parts.schema},
            {u"name"_s, type.usesUserAsDatabase ? account : whole.database},
            {u"ownUrl"_s, isParsed || !whole.url.isEmpty() ? QString() : url}};
}

/// Reports problems with the datasource's URL and user, and returns true if the URL can be
/// imported.
bool checkUrlAndUser(ImportState &state, const HomeReading &home, const DataSource &source)
{
    for (const HomeValue &value : {source.urlValue, source.userValue}) {
        if (!value.alias.isEmpty())
            state.addIssue(
                home, value.place,
                {u"import.vault"_s,
                 Text::tr("%1: a URL or user of %2 is in Secure Vault").arg(home.id, source.name),
                 Text::tr("The file contains only its alias."), Text::tr("Enter it in the plan")});
    }
    // Matches placeholders from the guides, such as "[MySQL DB url]", but not IPv6 addresses.
    static const QRegularExpression placeholderPattern(uR"(\[[^\]]*[g-zG-Z][^\]]*\])"_s);
    static const QRegularExpression embeddedCredentials(u"//[^/]*@|:thin:[^@]+@"_s);
    const std::optional<DatabaseUrl> url = readJdbcUrl(source.url);
    const auto refuse = [&](const QString &message, const QString &fix) {
        state.addIssue(home, source.urlValue.place,
                       {u"import.database.url"_s, message.arg(home.id, source.name),
                        Text::tr("A plan needs this form."), fix});
        return false;
    };
    if (!url && source.url.contains(placeholderPattern))
        return refuse(Text::tr("%1: the URL of %2 still contains a placeholder from the guide"),
                      Text::tr("Replace the placeholder"));
    if (!url && source.url.contains(embeddedCredentials))
        return refuse(
            Text::tr("%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE"),
            Text::tr("Correct it, or enter the database in the plan"));
    if (url ? url->hadPassword : withoutUrlPassword(source.url) != source.url)
        state.addIssue(home, source.urlValue.place,
                       {u"mysql.url-options.secret"_s,
                        Text::tr("%1: the URL of %2 contains a password").arg(home.id, source.name),
                        Text::tr("The plan does not contain it."),
                        Text::tr("Remove it from the URL. It has its own element")});
    return source.urlValue.alias.isEmpty();
}

/// The datasource fields that the nodes have for one database of the plan, such as "users". The
/// maps use the keys of kDatasourceFields.
struct DatabasePurpose {
    QString key;
    Database *database = nullptr;
    QMap<QString, Observations> observations = {};
    /// The majority values of the connection fields, or empty if there is no common server.
    TextMap serverFields = {};
    /// The majority values of the remaining fields, such as the user and the database name.
    TextMap databaseFields = {};
};

/// Collects each node's datasource fields for one database. An embedded H2 database is accepted if
/// it is allowed and no node uses a server; otherwise it is reported.
void observePurpose(ImportState &state, DatabasePurpose &purpose, bool mayBeEmbedded, bool isNeeded)
{
    Observations embeddedSources;
    for (const HomeReading &home : std::as_const(state.homes)) {
        const DataSource *source = home.sourceFor(purpose.key);
        if (source == nullptr || (purpose.key != kLocalKey && source == home.sourceFor(kLocalKey)))
            continue;
        if (isEmbeddedUrl(source->url) && isNeeded)
            embeddedSources.append({&home, {source->name, source->urlValue.place}});
        if (isEmbeddedUrl(source->url) || !checkUrlAndUser(state, home, *source))
            continue;
        const QMap<QString, HomeValue> separateElements{{u"user"_s, source->userValue},
                                                        {u"driverClass"_s, source->driver}};
        for (const auto &[key, text] : datasourceFields(*source).asKeyValueRange()) {
            if (const HomeValue origin = separateElements.value(key, source->urlValue);
                origin.alias.isEmpty())
                purpose.observations[key].append({&home, {text, origin.place}});
        }
    }
    purpose.database->isEmbedded =
        mayBeEmbedded && purpose.observations.isEmpty() && !embeddedSources.isEmpty();
    for (const Observation &embedded :
         purpose.database->isEmbedded ? Observations() : embeddedSources)
        state.addIssue(*embedded.home, embedded.value.place,
                       embeddedDatabaseIssue(*embedded.home, embedded.value.text, !mayBeEmbedded));
}

/// Determines the majority value of each field and reports the nodes that differ. The local
/// registry is exempt from the comparison, because each node may keep it anywhere.
void agreeOnFields(ImportState &state, DatabasePurpose &purpose)
{
    const QString keyPrefix = u"databases/%1/"_s.arg(purpose.key);
    const bool isLocalRegistry = purpose.key == kLocalKey;
    const QString source = state.homes.first().names.sources.value(purpose.key).name;
    bool isOnOneServer = !purpose.observations.isEmpty();
    for (const DatasourceField &field : kDatasourceFields) {
        const Observations observations = purpose.observations.value(field.key);
        const QString settingName = Text::tr("%1 of %2").arg(Text::tr(field.label), source);
        const HomeValue agreed =
            isLocalRegistry
                ? majorityOf(observations)
                : state.resolveByMajority(observations, QString::fromLatin1(field.issueId),
                                          settingName, keyPrefix + u"name"_s);
        state.places.insert(keyPrefix + field.key, agreed.place);
        state.addToSummary(settingName, isLocalRegistry ? Observations() : observations, true);
        if (!isLocalRegistry || (isUnanimous(observations) && field.key != "name"_L1))
            (field.identifiesServer ? purpose.serverFields : purpose.databaseFields)
                .insert(field.key, agreed.text);
        else if (field.identifiesServer)
            isOnOneServer = false;
    }
    if (!isOnOneServer)
        purpose.serverFields.clear();
}

/// Adds one connection to the plan for databases that are on the same server.
void addConnection(ImportState &state, const QList<DatabasePurpose> &purposes)
{
    const DatabasePurpose &first = purposes.first();
    DatabaseConnection &connection = state.plan.connections.emplaceBack();
    if (state.plan.connections.size() > 1)
        connection.name = first.key;
    Observations users;
    for (const DatabasePurpose &purpose : purposes)
        users.append({nullptr, majorityOf(purpose.observations.value(u"user"_s))});
    for (const Setting &setting : settingsOf(connection)) {
        setting.accessor.write(&connection, first.serverFields.value(setting.key));
        state.places.insert(connectionKey(connection, setting.key),
                            state.places.value(u"databases/%1/%2"_s.arg(first.key, setting.key)));
    }
    if (!connection.type->usesUserAsDatabase)
        connection.user = majorityOf(users).text;
    for (const DatabasePurpose &purpose : purposes) {
        const QString user = purpose.databaseFields.value(u"user"_s);
        const bool usesConnectionUser =
            user == connection.user || connection.type->usesUserAsDatabase;
        *purpose.database = {false, connection.name, purpose.databaseFields[u"name"_s],
                             usesConnectionUser ? QString() : user};
        purpose.database->schema = purpose.databaseFields[u"schema"_s];
        purpose.database->url = purpose.databaseFields[u"ownUrl"_s];
    }
}

/// Assigns the local registries to a connection with a matching JDBC driver if they share no
/// server. Such a connection is added if the plan has none.
void chooseLocalRegistryConnection(ClusterPlan &plan, const DatabasePurpose &localRegistry)
{
    const Observations drivers = localRegistry.observations.value(u"driverClass"_s);
    if (!localRegistry.serverFields.isEmpty() || !isUnanimous(drivers))
        return;
    const DataSource &source = *drivers.first().home->sourceFor(kLocalKey);
    auto found =
        std::ranges::find_if(plan.connections, [&source](const DatabaseConnection &connection) {
            return driverClassOf(connection, source.url) == source.driver.text;
        });
    if (found == plan.connections.end()) {
        found = plan.connections.insert(found, connectionForUrl(source.url, plan.connection()));
        found->name = kLocalKey;
        found->driverClass = source.driver.text;
        found->host = found->url = QString();
    }
    plan.databases.local.connection = found == plan.connections.begin() ? QString() : found->name;
}

/// Imports the database name of a node's local registry, and its schema, URL and user if they
/// differ from the plan's common settings.
void importLocalRegistry(ImportState &state, const Observation &name)
{
    ClusterPlan &plan = state.plan;
    NodePlan &node = plan.nodes[name.home->nodeIndex];
    const DataSource &source = *name.home->sourceFor(kLocalKey);
    const QString url = withoutUrlPassword(source.url);
    node.database = name.value.text;
    state.places.insert(name.home->nodeKey() + u"/database"_s, name.value.place);
    if (const auto parts = readJdbcUrl(url); parts && parts->schema != plan.databases.local.schema)
        node.databaseSchema = parts->schema;
    if (!isSameUrl(jdbcUrl(plan, node), url)) {
        node.databaseSchema.clear();
        node.databaseUrl = url;
    }
    if (source.userValue.alias.isEmpty() && effectiveUser(url, source.user) != userOf(plan, node))
        node.databaseUser = effectiveUser(url, source.user);
}

} // namespace

void importDatabases(ImportState &state)
{
    ClusterPlan &plan = state.plan;
    QList<QList<DatabasePurpose>> servers;
    const auto importPurpose = [&](DatabasePurpose purpose, bool mayBeEmbedded, bool isNeeded) {
        observePurpose(state, purpose, mayBeEmbedded, isNeeded);
        agreeOnFields(state, purpose);
        const auto sameServer =
            std::ranges::find_if(servers, [&purpose](const QList<DatabasePurpose> &server) {
                return server.first().serverFields == purpose.serverFields;
            });
        if (!purpose.serverFields.isEmpty())
            (sameServer == servers.end() ? servers.emplaceBack() : *sameServer).append(purpose);
        return purpose;
    };
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (!shared.holdsEvents || plan.eventStore.kind == EventStoreKind::Database)
            importPurpose({shared.key, &(plan.databases.*shared.member)}, shared.mayBeEmbedded,
                          shared.isMandatory);
    }
    const DatabasePurpose localRegistry =
        importPurpose({kLocalKey, &plan.databases.local}, true, true);
    // The connection with the most databases becomes the first connection of the plan.
    std::ranges::stable_sort(servers, std::ranges::greater{}, &QList<DatabasePurpose>::size);
    if (!servers.isEmpty())
        plan.connections.clear();
    for (const QList<DatabasePurpose> &purposes : std::as_const(servers))
        addConnection(state, purposes);
    chooseLocalRegistryConnection(plan, localRegistry);
    for (const Observation &name : localRegistry.observations.value(u"name"_s))
        importLocalRegistry(state, name);
}

} // namespace das
