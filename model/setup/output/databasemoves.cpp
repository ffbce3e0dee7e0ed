#include "setup/output/databasemoves.h"

#include "base/plan/databases.h"
#include "base/plan/databaseurls.h"
#include "base/plan/hostnames.h"
#include "base/support/shellquote.h"
#include "setup/output/clusterchange.h"
#include "setup/output/documenttemplate.h"

#include <algorithm>

namespace das {

namespace {

/// A database of one plan, with all addresses at which its server responds.
struct LocatedDatabase {
    DatabasePlace place = {};
    QStringList addresses = {};
    QString service = {}; ///< Oracle's service or SID, or the instance of SQL Server.
};

QString addressText(const QString &host, int port)
{
    return HostAndPort{.name = host, .port = port}.text();
}

LocatedDatabase locateDatabase(const ClusterPlan &plan, const Database &database)
{
    if (database.isEmbedded)
        return {};
    const QString url = jdbcUrl(plan, database);
    const std::optional<DatabaseUrl> parts = readJdbcUrl(url);
    if (!parts)
        return {.place = {.name = effectiveDatabaseName(plan, database)},
                .addresses = {databaseLocation(plan, database)}};
    const DatabaseConnection connection = connectionForUrl(url, DatabaseConnection());
    const QList<HostAndPort> hosts = hostsInFailoverOrder(connection);
    const QString user = effectiveDatabaseUser(plan, database);
    LocatedDatabase located{.place = {.type = connection.type,
                                      .host = hosts.value(0).name,
                                      .port = hosts.value(0).port,
                                      .name = connection.type->usesUserSchemasAsDatabases
                                                  ? user.toUpper()
                                                  : parts->database,
                                      .schema = parts->schema,
                                      .user = user},
                            .service = parts->instance + parts->service + parts->sid};
    for (const HostAndPort &host : hosts)
        located.addresses.append(
            addressText(listedAddressOrName(plan, host.name).toLower(), host.port));
    return located;
}

/// A list of hosts that gains or loses one is still the same server.
bool haveSameServer(const LocatedDatabase &before, const LocatedDatabase &after)
{
    return before.service == after.service &&
           std::ranges::any_of(before.addresses, [&after](const QString &address) {
               return after.addresses.contains(address);
           });
}

void addDatabase(DatabaseChanges &changes, const LocatedDatabase &before,
                 const LocatedDatabase &after, bool hasRecords)
{
    const DatabasePlace &from = before.place;
    const DatabasePlace &to = after.place;
    const bool keepsServer = haveSameServer(before, after);
    changes.keepsAccount |= keepsServer && from.user == to.user;
    if (keepsServer && from.name == to.name && from.schema == to.schema)
        return;
    const auto known = std::ranges::find_if(changes.moves, [&](const DatabaseMove &move) {
        return move.from.text() == from.text() && move.to.text() == to.text();
    });
    if (known == changes.moves.end())
        changes.moves.append({.from = from, .to = to, .hasRecords = hasRecords});
    else
        known->hasRecords |= hasRecords;
}

/// A dump replaces the tables of its target, so it cannot merge two databases.
bool canCopyByDump(const DatabaseMove &move, const QList<DatabaseMove> &moves)
{
    const DatabaseType *type = move.from.type;
    return type != nullptr && move.to.type != nullptr && move.from.schema == move.to.schema &&
           (isMySql(*type) ? isMySql(*move.to.type)
                           : type == move.to.type && type->name == "postgresql"_L1) &&
           std::ranges::count(moves, move.to.text(),
                              [](const DatabaseMove &other) { return other.to.text(); }) == 1;
}

/// Returns the name of the script's function that runs a client as the user of `place`, and adds
/// that function to `accounts` if it is new.
QString functionOfAccount(const DatabasePlace &place, QVariantList &accounts)
{
    const bool usesMySql = isMySql(*place.type);
    const QString options =
        (usesMySql ? u"-h %1 -P %2 -u %3"_s : u"-h %1 -p %2 -U %3"_s)
            .arg(shellQuoted(place.host), QString::number(place.port), shellQuoted(place.user));
    const auto known = std::ranges::find(accounts, options, [](const QVariant &account) {
        return account.toMap().value(u"options"_s).toString();
    });
    const qsizetype number = known - accounts.begin() + 1;
    if (number > accounts.size())
        accounts.append(QVariantMap{
            {u"number"_s, number},
            {u"options"_s, options},
            {u"variable"_s, QString(place.type->passwordEnvironmentVariable)},
            {u"hostAndUser"_s,
             shellQuoted(u"%1, %2"_s.arg(addressText(place.host, place.port), place.user))}});
    return u"server%1"_s.arg(number);
}

} // namespace

QString DatabasePlace::text() const
{
    if (host.isEmpty())
        return name.isEmpty() ? u"H2"_s : name;
    return addressText(host, port) + u'/' + name + (schema.isEmpty() ? QString() : u'.' + schema);
}

DatabaseChanges compareDatabases(const ClusterPlan &before, const ClusterPlan &after)
{
    DatabaseChanges changes;
    const auto compare = [&](const Database &from, const Database &to, bool hasRecords) {
        if ((from.isEmbedded || from.isPlanned()) && to.isPlanned())
            addDatabase(changes, locateDatabase(before, from), locateDatabase(after, to),
                        hasRecords);
    };
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &from = before.databases.*shared.member;
        const bool wasUsed = from.isEmbedded ? !shared.isEventStoreDatabase ||
                                                   before.eventStore.kind == after.eventStore.kind
                                             : shared.isNeededBy(before);
        if (wasUsed && shared.isNeededBy(after))
            compare(from, after.databases.*shared.member,
                    shared.tables == TableCreationMethod::CreatedAtRuntime);
    }
    for (const NodePlan &node : after.nodes) {
        if (const NodePlan *earlier = findSameNode(before, node))
            compare(localRegistryDatabase(before, *earlier), localRegistryDatabase(after, node),
                    false);
    }
    for (DatabaseMove &move : changes.moves)
        move.hasScript = canCopyByDump(move, changes.moves);
    return changes;
}

QByteArray databaseCopyScript(const QList<DatabaseMove> &moves)
{
    QVariantList accounts;
    QVariantList copies;
    QVariantMap values;
    for (const DatabaseMove &move : moves) {
        if (!move.hasScript)
            continue;
        const QString kind = isMySql(*move.from.type) ? u"mysql"_s : u"postgresql"_s;
        values.insert(kind, true);
        copies.append(QStringList{
            kind, functionOfAccount(move.from, accounts), shellQuoted(move.from.name),
            functionOfAccount(move.to, accounts), shellQuoted(move.to.name),
            shellQuoted(move.to.schema.isEmpty() ? u"public"_s : move.to.schema.toLower())}
                          .mid(0, isMySql(*move.from.type) ? 5 : 6)
                          .join(u' '));
    }
    if (copies.isEmpty())
        return {};
    values.insert({{u"accounts"_s, accounts}, {u"copies"_s, copies}});
    return renderDocument(kCopyScriptFileName, values);
}

} // namespace das
