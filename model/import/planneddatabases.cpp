#include "import/planneddatabases.h"

#include "plan/databases.h"
#include "support/text.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

/// What homes say of a database, and what it is called; each is compared with the same of the
/// others.
struct PartRow {
    QLatin1StringView part;
    const char *id;
    const char *what; ///< to be translated
};
constexpr std::array kParts{
    PartRow{"server"_L1, "import.database.type",
            QT_TRANSLATE_NOOP("das", "the kind of database server")},
    PartRow{"host"_L1, "import.mysql.host", QT_TRANSLATE_NOOP("das", "the database host")},
    PartRow{"port"_L1, "import.mysql.port", QT_TRANSLATE_NOOP("das", "the database port")},
    PartRow{"service"_L1, "import.database.service", QT_TRANSLATE_NOOP("das", "the service")},
    PartRow{"sid"_L1, "import.database.service", QT_TRANSLATE_NOOP("das", "the service")},
    PartRow{"instance"_L1, "import.database.service", QT_TRANSLATE_NOOP("das", "the service")},
    PartRow{"user"_L1, "import.mysql.user", QT_TRANSLATE_NOOP("das", "the database user")},
    PartRow{"urlOptions"_L1, "import.mysql.options",
            QT_TRANSLATE_NOOP("das", "the URL parameters")},
    PartRow{"driverClass"_L1, "import.mysql.driver", QT_TRANSLATE_NOOP("das", "the driver class")},
    PartRow{"wholeUrl"_L1, "import.database", QT_TRANSLATE_NOOP("das", "the URL")},
    PartRow{"schema"_L1, "import.database", QT_TRANSLATE_NOOP("das", "the schema")},
    PartRow{"name"_L1, "import.database", QT_TRANSLATE_NOOP("das", "the database")},
    PartRow{"url"_L1, "import.database", QT_TRANSLATE_NOOP("das", "the URL")},
};

/// What tells a server from others.
const QStringList kServerParts{u"server"_s,     u"host"_s,     u"port"_s,
                               u"service"_s,    u"sid"_s,      u"instance"_s,
                               u"urlOptions"_s, u"wholeUrl"_s, u"driverClass"_s};

/// What most homes say of the database of one purpose.
struct Agreed {
    QString purpose;
    Database *database = nullptr;
    QMap<QString, QString> parts;

    bool isOnServerOf(const Agreed &other) const
    {
        return std::ranges::all_of(kServerParts, [&](const QString &part) {
            return parts.value(part) == other.parts.value(part);
        });
    }
};

/// What each node may have in a file of its own.
bool mayBeEmbedded(const QString &purpose)
{
    return purpose == kLocalKey ||
           std::ranges::any_of(sharedDatabases(), [&purpose](const SharedDatabase &shared) {
               return shared.key == purpose && shared.mayBeFile;
           });
}

/// Where some have a server, a file of one node is a mistake; where all have a file, it is meant.
bool isEmbedded(const QString &purpose, ImportNotes &notes)
{
    if (!mayBeEmbedded(purpose))
        return false; // which is an issue already
    const QList<Observation> types = notes.observations.value(databaseKey(purpose, "type"_L1));
    const auto isFile = [](const Observation &observation) {
        return observation.value.text == kEmbedded;
    };
    if (types.isEmpty() || std::ranges::all_of(types, isFile))
        return !types.isEmpty();
    for (const Observation &observation : types) {
        if (isFile(observation))
            notes.addIssue(
                observation.node, observation.value.place,
                {"import.database.own-file",
                 Text::tr("%1: %2 is an H2 file on that node only")
                     .arg(notes.homes[observation.node].id, observation.of),
                 Text::tr("The other nodes use a server. It works, but is lost with the node."),
                 Text::tr("Use a database on the server"), Severity::Warning});
    }
    return false;
}

/// Whether all that have their own registry on a server say the same of it.
bool isUnanimous(QLatin1StringView part, const ImportNotes &notes)
{
    const QList<Observation> seen = notes.observations.value(databaseKey(kLocalKey, part));
    return std::ranges::all_of(seen, [&seen](const Observation &each) {
        return each.value.text == seen.first().value.text;
    });
}

QList<Agreed> agreedDatabases(ClusterPlan &plan, ImportNotes &notes)
{
    QList<Agreed> databases;
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (!shared.holdsEvents || plan.eventStore.kind == EventStoreKind::Database)
            databases.append({shared.key, &(plan.databases.*shared.member), {}});
    }
    databases.append({kLocalKey, &plan.databases.local, {}});
    for (Agreed &each : databases)
        each.database->isEmbedded = isEmbedded(each.purpose, notes);
    for (const PartRow &row : kParts) {
        for (Agreed &each : databases) {
            const bool isOwn = each.purpose == kLocalKey;
            const auto agreed =
                agreeOn({databaseKey(each.purpose, row.part), row.id, Text::tr(row.what),
                         databaseKey(each.purpose, "name"_L1), isOwn},
                        notes);
            if (agreed && (!isOwn || row.part == "user"_L1 || isUnanimous(row.part, notes)))
                each.parts.insert(row.part, *agreed);
        }
    }
    databases.removeIf([](const Agreed &each) {
        return each.database->isEmbedded ||
               std::ranges::any_of(kServerParts, [&each](const QString &part) {
                   return !each.parts.contains(part);
               });
    });
    return databases;
}

/// The text that comes most often; of equally many the first.
QString mostOf(const QStringList &texts)
{
    return texts.isEmpty() ? QString()
                           : *std::ranges::max_element(texts, {}, [&texts](const QString &text) {
                                 return texts.count(text);
                             });
}

/// One connection for each server, the one that most databases are on in front.
QList<QList<Agreed>> byServer(const QList<Agreed> &databases)
{
    QList<QList<Agreed>> servers;
    for (const Agreed &each : databases) {
        const auto known = std::ranges::find_if(servers, [&each](const QList<Agreed> &server) {
            return server.first().isOnServerOf(each);
        });
        if (known == servers.end())
            servers.append(QList<Agreed>{each});
        else
            known->append(each);
    }
    std::ranges::stable_sort(servers, std::ranges::greater{}, &QList<Agreed>::size);
    return servers;
}

void addConnection(ClusterPlan &plan, const QList<Agreed> &databases, ImportNotes &notes)
{
    const Agreed &first = databases.first();
    DatabaseConnection connection;
    if (!plan.connections.isEmpty())
        connection.name = first.purpose;
    QStringList users;
    for (const Agreed &each : databases)
        users.append(each.parts.value(u"user"_s));
    const auto type =
        std::ranges::find(databaseTypes(), first.parts.value(u"server"_s), &DatabaseType::name);
    if (type != databaseTypes().end())
        connection.type = &*type;
    if (!connection.type->isByAccount)
        connection.user = mostOf(users);
    connection.host = first.parts.value(u"host"_s);
    connection.port = first.parts.value(u"port"_s).toInt();
    connection.urlOptions = first.parts.value(u"urlOptions"_s);
    connection.service = first.parts.value(u"service"_s);
    connection.sid = first.parts.value(u"sid"_s);
    connection.instance = first.parts.value(u"instance"_s);
    connection.url = first.parts.value(u"wholeUrl"_s);
    connection.driverClass = first.parts.value(u"driverClass"_s);
    for (const PartRow &row : kParts)
        notes.places.insert(connectionKey(connection, row.part),
                            notes.places.value(databaseKey(first.purpose, row.part)));
    for (const Agreed &each : databases) {
        each.database->connection = connection.name;
        each.database->name = each.parts.value(u"name"_s);
        each.database->schema = each.parts.value(u"schema"_s);
        each.database->url = each.parts.value(u"url"_s);
        const QString user = each.parts.value(u"user"_s);
        const bool isOfAll = each.purpose != kLocalKey || isUnanimous("user"_L1, notes);
        if (user != connection.user && isOfAll && !connection.type->isByAccount)
            each.database->user = user;
    }
    plan.connections.append(connection);
}

/// Where each node's own registry is on another server, all go with a connection whose driver opens
/// them.
void findDriverOfOwn(ClusterPlan &plan, const ImportNotes &notes)
{
    const QList<Observation> types = notes.observations.value(databaseKey(kLocalKey, "server"_L1));
    const QList<Observation> drivers =
        notes.observations.value(databaseKey(kLocalKey, "driverClass"_L1));
    const bool isOpen =
        plan.databases.local.connection.isEmpty() && !types.isEmpty() && !drivers.isEmpty();
    if (!isOpen || !isUnanimous("server"_L1, notes) || !isUnanimous("driverClass"_L1, notes))
        return;
    const QString &type = types.first().value.text;
    const QString &driver = drivers.first().value.text;
    auto found = std::ranges::find_if(plan.connections, [&](const DatabaseConnection &each) {
        return each.type->name == type && each.driverClass == driver;
    });
    if (found == plan.connections.end()) // one of another type leaves a URL its usual driver
        found = std::ranges::find_if(plan.connections, [&](const DatabaseConnection &each) {
            return each.type->name != type;
        });
    if (found != plan.connections.end() && found != plan.connections.begin())
        plan.databases.local.connection = found->name;
}

/// What a node's own registry has otherwise than the plan says of all of them.
void keepOwnRegistry(ClusterPlan &plan, const Observation &seen, const ImportNotes &notes)
{
    const DataSource &source = *dataSourceNamed(notes.homes[seen.node].sources, seen.of);
    const QString url = withoutUrlPassword(source.url.text);
    NodePlan &node = plan.nodes[seen.node];
    if (const std::optional<DatabaseUrl> parts = readJdbcUrl(url);
        parts && parts->schema != plan.databases.local.schema)
        node.databaseSchema = parts->schema;
    if (!isSameUrl(jdbcUrl(plan, node), url)) {
        node.databaseSchema.clear();
        node.databaseUrl = url;
    }
    const QString account = accountOf(url, source.user.text);
    if (!source.user.isInVault && account != userOf(plan, node))
        node.databaseUser = account;
}

} // namespace

QString databaseKey(const QString &purpose, QLatin1StringView part)
{
    return u"databases/%1/%2"_s.arg(purpose, part);
}

void planDatabases(ClusterPlan &plan, ImportNotes &notes)
{
    const QList<QList<Agreed>> servers = byServer(agreedDatabases(plan, notes));
    if (!servers.isEmpty())
        plan.connections.clear();
    for (const QList<Agreed> &databases : servers)
        addConnection(plan, databases, notes);
    findDriverOfOwn(plan, notes);
    for (const Observation &seen : notes.observations.value(databaseKey(kLocalKey, "server"_L1)))
        keepOwnRegistry(plan, seen, notes);
}

} // namespace das
