#include "import/homereading.h"

#include "plan/databaseurls.h"
#include "plan/planvalues.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// A part of what a datasource says; each is compared with the same of the other homes.
struct Part {
    QLatin1StringView key; ///< of a setting of the connection, or else of the database
    const char *id;
    const char *what;       ///< to be translated
    bool isOfServer = true; ///< it tells a connection from others
};
constexpr Part kParts[]{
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

/// A URL that is not taken apart stays whole: the connection's, with {database} for the database,
/// or its own, where nobody knows what in it is the database.
Texts partsOf(const DataSource &source)
{
    const QString url = withoutUrlPassword(source.url);
    const DatabaseType &type =
        databaseTypeOf(url) == nullptr ? defaultDatabaseType() : *databaseTypeOf(url);
    const DatabaseUrl parts = readJdbcUrl(url).value_or(DatabaseUrl());
    const bool isRead = parts.type != nullptr;
    const WholeUrl whole =
        isRead ? WholeUrl{{}, parts.database} : readWholeUrl(url).value_or(WholeUrl());
    const QString account = accountOf(url, source.user);
    return {{u"type"_s, type.name},
            {u"host"_s, parts.host},
            {u"port"_s, isRead ? parts.port : QString::number(type.port)},
            {u"service"_s, parts.service},
            {u"sid"_s, parts.sid},
            {u"instance"_s, parts.instance},
            {u"urlOptions"_s, parts.options},
            {u"driverClass"_s, source.driver.text},
            {u"url"_s, whole.url},
            {u"user"_s, account},
            {u"schema"_s, parts.schema},
            {u"name"_s, type.isByAccount ? account : whole.database},
            {u"ownUrl"_s, isRead || !whole.url.isEmpty() ? QString() : url}};
}

/// Whether its URL holds no more than a plan may.
bool isReadable(ImportNotes &notes, const HomeReading &home, const DataSource &source)
{
    for (const HomeValue &value : {source.urlValue, source.userValue}) {
        if (!value.alias.isEmpty())
            notes.add(
                home, value.place,
                {u"import.vault"_s,
                 Text::tr("%1: a URL or user of %2 is in Secure Vault").arg(home.id, source.name),
                 Text::tr("The file contains only its alias."), Text::tr("Enter it in the plan")});
    }
    // The guides have "[MySQL DB url]:[port]" there. An IPv6 address has no such letters.
    static const QRegularExpression placeholder(uR"(\[[^\]]*[g-zG-Z][^\]]*\])"_s);
    static const QRegularExpression account(u"//[^/]*@|:thin:[^@]+@"_s);
    const std::optional<DatabaseUrl> url = readJdbcUrl(source.url);
    const auto refuse = [&](const QString &message, const QString &fix) {
        notes.add(home, source.urlValue.place,
                  {u"import.database.url"_s, message.arg(home.id, source.name),
                   Text::tr("A plan needs this form."), fix});
        return false;
    };
    if (!url && source.url.contains(placeholder))
        return refuse(Text::tr("%1: the URL of %2 still contains a placeholder from the guide"),
                      Text::tr("Replace the placeholder"));
    if (!url && source.url.contains(account))
        return refuse(
            Text::tr("%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE"),
            Text::tr("Correct it, or enter the database in the plan"));
    if (url ? url->heldPassword : withoutUrlPassword(source.url) != source.url)
        notes.add(home, source.urlValue.place,
                  {u"mysql.url-options.secret"_s,
                   Text::tr("%1: the URL of %2 contains a password").arg(home.id, source.name),
                   Text::tr("The plan does not contain it."),
                   Text::tr("Remove it from the URL. It has its own element")});
    return source.urlValue.alias.isEmpty();
}

/// What the homes say of the database of one purpose, by the keys of kParts.
struct Purpose {
    QString key;
    Database *database = nullptr;
    QMap<QString, Observations> seen = {};
    Texts server = {}; ///< what most say of it; empty where they do not tell
    Texts parts = {};  ///< the same of the other parts
};

/// Where some have a server, a file of one node is a mistake; where all have a file, it may be
/// meant.
void observe(ImportNotes &notes, Purpose &purpose, bool mayBeFile, bool isNeeded)
{
    Observations files;
    for (const HomeReading &home : std::as_const(notes.homes)) {
        const DataSource *source = home.sourceFor(purpose.key);
        if (source == nullptr || (purpose.key != kLocalKey && source == home.sourceFor(kLocalKey)))
            continue;
        if (isEmbeddedUrl(source->url) && isNeeded)
            files.append({&home, {source->name, source->urlValue.place}});
        if (isEmbeddedUrl(source->url) || !isReadable(notes, home, *source))
            continue;
        const QMap<QString, HomeValue> apart{{u"user"_s, source->userValue},
                                             {u"driverClass"_s, source->driver}};
        for (const auto &[key, text] : partsOf(*source).asKeyValueRange()) {
            if (const HomeValue at = apart.value(key, source->urlValue); at.alias.isEmpty())
                purpose.seen[key].append({&home, {text, at.place}});
        }
    }
    purpose.database->isEmbedded = mayBeFile && purpose.seen.isEmpty() && !files.isEmpty();
    for (const Observation &file : purpose.database->isEmbedded ? Observations() : files)
        notes.add(*file.home, file.value.place,
                  embeddedFault(*file.home, file.value.text, !mayBeFile));
}

/// Each node may have its own registry anywhere.
void agree(ImportNotes &notes, Purpose &purpose)
{
    const QString where = u"databases/%1/"_s.arg(purpose.key);
    const bool isOwn = purpose.key == kLocalKey;
    const QString source = notes.homes.first().names.sources.value(purpose.key).name;
    bool isOnOneServer = !purpose.seen.isEmpty();
    for (const Part &part : kParts) {
        const Observations seen = purpose.seen.value(part.key);
        const QString what = Text::tr("%1 of %2").arg(Text::tr(part.what), source);
        const HomeValue agreed =
            isOwn ? majorityOf(seen)
                  : notes.agreeOn(seen, QString::fromLatin1(part.id), what, where + u"name"_s);
        notes.places.insert(where + part.key, agreed.place);
        notes.list(what, isOwn ? Observations() : seen, true);
        if (!isOwn || (isUnanimous(seen) && part.key != "name"_L1))
            (part.isOfServer ? purpose.server : purpose.parts).insert(part.key, agreed.text);
        else if (part.isOfServer)
            isOnOneServer = false;
    }
    if (!isOnOneServer)
        purpose.server.clear();
}

void addConnection(ImportNotes &notes, const QList<Purpose> &purposes)
{
    const Purpose &first = purposes.first();
    DatabaseConnection &connection = notes.plan.connections.emplaceBack();
    if (notes.plan.connections.size() > 1)
        connection.name = first.key;
    Observations users;
    for (const Purpose &each : purposes)
        users.append({nullptr, majorityOf(each.seen.value(u"user"_s))});
    for (const Setting &setting : settingsOf(connection)) {
        setting.of.write(&connection, first.server.value(setting.key));
        notes.places.insert(connectionKey(connection, setting.key),
                            notes.places.value(u"databases/%1/%2"_s.arg(first.key, setting.key)));
    }
    if (!connection.type->isByAccount)
        connection.user = majorityOf(users).text;
    for (const Purpose &each : purposes) {
        const QString user = each.parts.value(u"user"_s);
        const bool isUsual = user == connection.user || connection.type->isByAccount;
        *each.database = {false, connection.name, each.parts[u"name"_s],
                          isUsual ? QString() : user};
        each.database->schema = each.parts[u"schema"_s];
        each.database->url = each.parts[u"ownUrl"_s];
    }
}

/// Where each node's own registry is on another server, all go with a connection whose driver opens
/// them.
void findDriverOfOwn(ClusterPlan &plan, const Purpose &own)
{
    const Observations drivers = own.seen.value(u"driverClass"_s);
    if (!own.server.isEmpty() || !isUnanimous(drivers))
        return;
    const DataSource &source = *drivers.first().home->sourceFor(kLocalKey);
    auto found = std::ranges::find_if(plan.connections, [&source](const DatabaseConnection &each) {
        return driverClassOf(each, source.url) == source.driver.text;
    });
    if (found == plan.connections.end()) {
        found = plan.connections.insert(found, serverAt(source.url, plan.connection()));
        found->name = kLocalKey;
        found->driverClass = source.driver.text;
        found->host = found->url = QString();
    }
    plan.databases.local.connection = found == plan.connections.begin() ? QString() : found->name;
}

/// Its name, and what it has otherwise than the plan says of all of them.
void takeOwnRegistry(ImportNotes &notes, const Observation &name)
{
    ClusterPlan &plan = notes.plan;
    NodePlan &node = plan.nodes[name.home->index];
    const DataSource &source = *name.home->sourceFor(kLocalKey);
    const QString url = withoutUrlPassword(source.url);
    node.database = name.value.text;
    notes.places.insert(name.home->key() + u"/database"_s, name.value.place);
    if (const auto parts = readJdbcUrl(url); parts && parts->schema != plan.databases.local.schema)
        node.databaseSchema = parts->schema;
    if (!isSameUrl(jdbcUrl(plan, node), url)) {
        node.databaseSchema.clear();
        node.databaseUrl = url;
    }
    if (source.userValue.alias.isEmpty() && accountOf(url, source.user) != userOf(plan, node))
        node.databaseUser = accountOf(url, source.user);
}

} // namespace

void takeDatabases(ImportNotes &notes)
{
    ClusterPlan &plan = notes.plan;
    QList<QList<Purpose>> servers;
    const auto take = [&](Purpose purpose, bool mayBeFile, bool isNeeded) {
        observe(notes, purpose, mayBeFile, isNeeded);
        agree(notes, purpose);
        const auto known = std::ranges::find_if(servers, [&purpose](const QList<Purpose> &server) {
            return server.first().server == purpose.server;
        });
        if (!purpose.server.isEmpty())
            (known == servers.end() ? servers.emplaceBack() : *known).append(purpose);
        return purpose;
    };
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (!shared.holdsEvents || plan.eventStore.kind == EventStoreKind::Database)
            take({shared.key, &(plan.databases.*shared.member)}, shared.mayBeFile, shared.isNeeded);
    }
    const Purpose own = take({kLocalKey, &plan.databases.local}, true, true);
    // The connection that most databases are on stands in front.
    std::ranges::stable_sort(servers, std::ranges::greater{}, &QList<Purpose>::size);
    if (!servers.isEmpty())
        plan.connections.clear();
    for (const QList<Purpose> &purposes : std::as_const(servers))
        addConnection(notes, purposes);
    findDriverOfOwn(plan, own);
    for (const Observation &name : own.seen.value(u"name"_s))
        takeOwnRegistry(notes, name);
}

} // namespace das
