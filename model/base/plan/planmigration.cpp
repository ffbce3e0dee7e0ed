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
void separateConnectionsFromDatabases(JsonNode &plan)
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
void renameMySqlEventStore(JsonNode &plan)
{
    JsonNode *store = findMemberValue(plan, u"eventStore");
    JsonNode *kind = store == nullptr ? nullptr : findMemberValue(*store, u"kind");
    if (kind != nullptr && kind->text == "mysql"_L1)
        kind->text = u"database"_s;
}

struct PlanMigration {
    int lastVersion; ///< The newest format that needs the migration.
    void (*apply)(JsonNode &plan);
};

/// The migrations in their order. Each one spells out its keys and values, because it must do the
/// same after the settings have changed.
constexpr PlanMigration kPlanMigrations[]{
    {.lastVersion = 1, .apply = separateConnectionsFromDatabases},
    {.lastVersion = 2, .apply = renameMySqlEventStore},
};

} // namespace

void migratePlan(JsonNode &plan, int version)
{
    for (const PlanMigration &migration : kPlanMigrations) {
        if (version <= migration.lastVersion)
            migration.apply(plan);
    }
}

} // namespace das
