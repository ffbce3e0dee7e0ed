#include "base/plan/planmigration.h"

#include <algorithm>
#include <utility>

namespace das {

namespace {

JsonNode *findMemberValue(JsonNode &object, QStringView key)
{
    const auto member = std::ranges::find(object.members, key, &JsonMember::key);
    return member == object.members.end() ? nullptr : &member->value;
}

/// Removes the member `key` from `object`, and returns its value or else an empty object.
JsonNode takeMemberValue(JsonNode &object, QStringView key)
{
    JsonNode value{.kind = JsonNode::Kind::Object, .members = {}, .line = object.line};
    if (JsonNode *found = findMemberValue(object, key))
        value = std::move(*found);
    std::erase_if(object.members, [key](const JsonMember &member) { return member.key == key; });
    return value;
}

void prependMember(JsonNode &object, const QString &key, JsonNode value)
{
    object.members.insert(object.members.begin(), {key, value.line, std::move(value)});
}

JsonNode objectWithMember(const QString &key, JsonNode value)
{
    JsonNode object{.kind = JsonNode::Kind::Object, .members = {}, .line = value.line};
    prependMember(object, key, std::move(value));
    return object;
}

/// Format 1 has one MySQL server under "mysql", which contains only the name of each database.
void separateConnectionsFromDatabases(JsonNode &plan, PlanOrigin /*origin*/)
{
    static const QStringList databaseKeys{u"users"_s, u"registry"_s, u"metrics"_s,
                                          u"processedData"_s, u"eventStore"_s};
    JsonNode server = takeMemberValue(plan, u"mysql");
    JsonNode databases = takeMemberValue(server, u"databases");
    server.keyPathInFile = u"mysql"_s;
    databases.keyPathInFile = u"mysql/databases"_s;
    const JsonNode mySql{
        .kind = JsonNode::Kind::Text, .text = u"mysql"_s, .members = {}, .line = server.line};
    for (JsonMember &database : databases.members) {
        if (!databaseKeys.contains(database.key))
            continue;
        const bool hasName = !database.value.text.isEmpty();
        database.value = objectWithMember(u"name"_s, std::move(database.value));
        if (hasName)
            prependMember(database.value, u"connection"_s, mySql);
    }
    prependMember(databases, u"local"_s, objectWithMember(u"connection"_s, mySql));
    prependMember(server, u"type"_s, mySql);
    prependMember(plan, u"databases"_s, std::move(databases));
    prependMember(plan, u"connections"_s, objectWithMember(mySql.text, std::move(server)));
}

/// Format 1 calls an event store in a database "mysql", and format 2 allows that word too.
void renameMySqlEventStore(JsonNode &plan, PlanOrigin /*origin*/)
{
    JsonNode *store = findMemberValue(plan, u"eventStore");
    JsonNode *kind = store == nullptr ? nullptr : findMemberValue(*store, u"kind");
    if (kind != nullptr && kind->text == "mysql"_L1)
        kind->text = u"database"_s;
}

/// Gives `object` the value `null` for each of `keys` that it lacks.
void addNullMembers(JsonNode *object, const QStringList &keys)
{
    if (object == nullptr || object->kind != JsonNode::Kind::Object)
        return;
    for (const QString &key : keys) {
        if (object->member(key) == nullptr)
            prependMember(*object, key,
                          {.kind = JsonNode::Kind::Null, .members = {}, .line = object->line});
    }
}

bool hasImportedNode(JsonNode &plan)
{
    const JsonNode *nodes = findMemberValue(plan, u"nodes");
    return nodes != nullptr && std::ranges::any_of(nodes->items, [](const JsonNode &node) {
               return node.member(u"importedFrom"_s) != nullptr ||
                      node.member(u"imported"_s) != nullptr;
           });
}

/// In format 3, a missing key has the value of new plans, and `null` means what a missing key meant
/// before. Only those new values apply that cannot split a cluster or stop one of its clients.
void writeOutMissingKeys(JsonNode &plan, PlanOrigin origin)
{
    for (const QString &key : {u"security"_s, u"eventProcessor"_s})
        prependMember(plan, key, takeMemberValue(plan, key));
    if (JsonNode *connections = findMemberValue(plan, u"connections")) {
        for (JsonMember &connection : connections->members)
            addNullMembers(&connection.value, {u"urlOptions"_s, u"driverClass"_s});
    }
    const auto keepMeaning = [&plan](QStringView section, const QStringList &keys) {
        addNullMembers(findMemberValue(plan, section), keys);
    };
    keepMeaning(u"eventStore", {u"innoDb"_s});
    keepMeaning(u"cluster", {u"failoverSeconds"_s, u"timeZone"_s});
    keepMeaning(u"spark", {u"compressionCodec"_s});
    keepMeaning(u"eventProcessor", {u"persistence"_s});
    keepMeaning(u"security", {u"ownAdminLogin"_s, u"ownClusterLogin"_s, u"keystore"_s,
                              u"closeJmx"_s, u"closePlainHttp"_s, u"privateFiles"_s});
    if (origin == PlanOrigin::StoredCopy || hasImportedNode(plan))
        keepMeaning(u"security", {u"closeSparkPage"_s, u"closeUnusedServers"_s});
    if (origin == PlanOrigin::StoredCopy)
        keepMeaning(u"cluster", {u"closeEventPorts"_s});
}

/// Before format 3, a Subversion URL with http:// needed no consent.
void allowPlainHttp(JsonNode &plan, PlanOrigin /*origin*/)
{
    JsonNode *sync = findMemberValue(plan, u"deploymentSync");
    const JsonNode *url = sync == nullptr ? nullptr : findMemberValue(*sync, u"url");
    if (url != nullptr && url->text.trimmed().startsWith("http:"_L1, Qt::CaseInsensitive))
        prependMember(
            *sync, u"allowPlainHttp"_s,
            {.kind = JsonNode::Kind::Bool, .boolean = true, .members = {}, .line = url->line});
}

/// Before format 3, only the generated password showed that a plan had been used.
void markUsedPlanAsExisting(JsonNode &plan, PlanOrigin /*origin*/)
{
    JsonNode *security = findMemberValue(plan, u"security");
    const JsonNode *hasPassword =
        security == nullptr ? nullptr : findMemberValue(*security, u"adminLoginExists");
    JsonNode *cluster = findMemberValue(plan, u"cluster");
    if (hasPassword != nullptr && hasPassword->boolean && cluster != nullptr)
        prependMember(
            *cluster, u"exists"_s,
            {.kind = JsonNode::Kind::Bool, .boolean = true, .members = {}, .line = cluster->line});
}

struct PlanMigration {
    int lastVersion; ///< The newest format that needs the migration.
    void (*apply)(JsonNode &plan, PlanOrigin origin);
};

/// The migrations in their order. Each one spells out its keys and values, because it must do the
/// same after the settings have changed.
constexpr PlanMigration kPlanMigrations[]{
    {.lastVersion = 1, .apply = separateConnectionsFromDatabases},
    {.lastVersion = 2, .apply = renameMySqlEventStore},
    {.lastVersion = 2, .apply = writeOutMissingKeys},
    {.lastVersion = 2, .apply = allowPlainHttp},
    {.lastVersion = 2, .apply = markUsedPlanAsExisting},
};

} // namespace

void migratePlan(JsonNode &plan, int version, PlanOrigin origin)
{
    for (const PlanMigration &migration : kPlanMigrations) {
        if (version <= migration.lastVersion)
            migration.apply(plan, origin);
    }
}

} // namespace das
