#pragma once

#include "plan/clusterplan.h"
#include "plan/databases.h"

#include <concepts>

namespace das {

template <typename T, typename Of>
concept PartOf = std::same_as<std::remove_const_t<T>, Of>;

// The values of the plan file, in its order: everything that reads, writes, sorts, checks, imports
// or edits plans takes them from here. A new value is a member in clusterplan.h and a line here.
// `at` is told of each by value(), of one of a few words by choice(), of several by choices(), of
// names with their addresses by table(), and of objects and lists of objects by object() and
// list().

void visitServer(auto &at, PartOf<DatabaseConnection> auto &connection)
{
    at.value("host"_L1, connection.host);
    at.value("port"_L1, connection.port);
    at.value("user"_L1, connection.user);
    at.value("urlOptions"_L1, connection.urlOptions, Presence::Optional);
    at.value("driverClass"_L1, connection.driverClass, Presence::Optional);
    at.value("driverJar"_L1, connection.driverJar, Presence::Optional);
}

void visitFields(auto &at, PartOf<DatabaseConnection> auto &connection)
{
    at.type("type"_L1, connection.type);
    visitServer(at, connection);
    at.value("service"_L1, connection.service, Presence::IfSet);
    at.value("sid"_L1, connection.sid, Presence::IfSet);
    at.value("instance"_L1, connection.instance, Presence::IfSet);
    at.value("url"_L1, connection.url, Presence::IfSet);
}

void visitFields(auto &at, PartOf<Database> auto &database)
{
    static constexpr std::array kTypes{Word{true, "h2"_L1}};
    at.choice("type"_L1, database.isEmbedded, kTypes, Presence::IfSet);
    at.value("connection"_L1, database.connection, Presence::IfSet);
    at.value("name"_L1, database.name, Presence::IfSet);
    at.value("user"_L1, database.user, Presence::IfSet);
    at.value("schema"_L1, database.schema, Presence::IfSet);
    at.value("url"_L1, database.url, Presence::IfSet);
}

void visitFields(auto &at, PartOf<RegistryPlan> auto &registry)
{
    at.value("configPath"_L1, registry.configPath, Presence::IfSet);
    at.choice("mount"_L1, registry.mount, kMountWords, Presence::IfSet);
}

void visitFields(auto &at, PartOf<EventStorePlan> auto &store)
{
    at.choice("kind"_L1, store.kind, kEventStoreWords);
    const Presence ofHBase =
        store.kind == EventStoreKind::HBase ? Presence::Required : Presence::Optional;
    at.value("hbaseMaster"_L1, store.hbaseMaster, ofHBase);
    at.value("zookeeperQuorum"_L1, store.zookeeperQuorum, ofHBase);
    at.value("zookeeperPort"_L1, store.zookeeperPort, ofHBase);
    at.value("znodeParent"_L1, store.znodeParent, Presence::Optional);
    at.value("hdfs"_L1, store.hdfs, Presence::Optional);
    at.value("dfsDataDir"_L1, store.dfsDataDir, Presence::Optional);
}

void visitFields(auto &at, PartOf<DeploymentSyncPlan> auto &sync)
{
    at.choice("kind"_L1, sync.kind, kSyncWords);
    const Presence ofSvn = sync.kind == SyncKind::Svn ? Presence::Required : Presence::Optional;
    at.value("url"_L1, sync.url, ofSvn);
    at.value("user"_L1, sync.user, ofSvn);
    at.value("appendTenantId"_L1, sync.appendTenantId, ofSvn);
    at.value("autoCommitNode"_L1, sync.autoCommitNode, ofSvn);
    at.value("clientJars"_L1, sync.clientJars, Presence::Optional);
}

void visitFields(auto &at, PartOf<ClusterSettings> auto &cluster)
{
    at.value("domain"_L1, cluster.domain);
    at.choice("wellKnownMembers"_L1, cluster.wellKnownMembers, kRoleWords, Presence::IfSet);
    at.choice("membership"_L1, cluster.membership, kMembershipWords, Presence::IfSet);
    at.value("secureVault"_L1, cluster.secureVault, Presence::IfSet);
}

void visitFields(auto &at, PartOf<SparkPlan> auto &spark)
{
    at.value("master"_L1, spark.master, Presence::IfSet);
    at.value("masterCount"_L1, spark.masterCount);
    at.value("symbolicLink"_L1, spark.symbolicLink, Presence::Optional);
}

void visitFields(auto &at, PartOf<EventProcessorPlan> auto &eventProcessor)
{
    at.value("persistence"_L1, eventProcessor.persistence, Presence::Optional);
}

void visitFields(auto &at, PartOf<NodePlan> auto &node)
{
    at.value("id"_L1, node.id);
    at.choices("roles"_L1, node.roles, kRoleWords);
    at.value("ip"_L1, node.ip);
    at.value("port"_L1, node.port);
    at.value("portOffset"_L1, node.portOffset, Presence::Optional);
    at.value("hostName"_L1, node.hostName);
    at.value("managementHostName"_L1, node.managementHostName);
    at.value("database"_L1, node.database, Presence::Optional);
    at.value("databaseUser"_L1, node.databaseUser, Presence::IfSet);
    at.value("databaseSchema"_L1, node.databaseSchema, Presence::IfSet);
    at.value("databaseUrl"_L1, node.databaseUrl, Presence::IfSet);
    at.value("home"_L1, node.home);
    at.value("snapshot"_L1, node.snapshot, Presence::IfSet);
    at.value("like"_L1, node.like, Presence::IfSet);
}

void visitFields(auto &at, PartOf<Databases> auto &databases)
{
    for (const SharedDatabase &shared : sharedDatabases())
        at.object(shared.key, databases.*shared.member, shared.presence);
    at.object("local"_L1, databases.local, Presence::Optional);
}

/// Around the databases, which version 1 of the file has in another form.
void visitHead(auto &at, PartOf<ClusterPlan> auto &plan)
{
    at.value("product"_L1, plan.product);
    at.choice("pattern"_L1, plan.pattern, kPatternWords);
    at.value("source"_L1, plan.source, Presence::Optional);
}

void visitRest(auto &at, PartOf<ClusterPlan> auto &plan)
{
    at.object("eventStore"_L1, plan.eventStore);
    at.table("hosts"_L1, plan.hosts);
    at.object("deploymentSync"_L1, plan.deploymentSync);
    at.object("cluster"_L1, plan.cluster);
    at.object("spark"_L1, plan.spark);
    at.object("eventProcessor"_L1, plan.eventProcessor, Presence::Optional);
    at.list("nodes"_L1, plan.nodes);
}

void visitFields(auto &at, PartOf<ClusterPlan> auto &plan)
{
    visitHead(at, plan);
    at.named("connections"_L1, plan.connections);
    at.object("databases"_L1, plan.databases);
    at.object("registry"_L1, plan.registry, Presence::IfSet);
    visitRest(at, plan);
}

/// Calls `use(key, value)` for the values of a plan or a part of it: with `only`, for those on the
/// way to that key.
template <typename Use>
class ValueVisitor {
public:
    explicit ValueVisitor(Use use, QString only = {}) : m_use(use), m_only(std::move(only)) {}

    void value(QLatin1StringView key, auto &value, Presence = {})
    {
        const QString where = m_path + key;
        if (isWanted(where))
            m_use(where, value);
    }
    void choice(QLatin1StringView key, auto &value, const auto &, Presence = {})
    {
        this->value(key, value);
    }
    void choices(QLatin1StringView key, auto &value, const auto &) { this->value(key, value); }
    void type(QLatin1StringView, auto &) {}
    void table(QLatin1StringView key, auto &entries)
    {
        for (auto &entry : entries)
            m_use(m_path + key + u'/' + entry.name, entry.address);
    }
    void object(QLatin1StringView key, auto &part, Presence = {})
    {
        object(key, part, [](auto &at, auto &of) { visitFields(at, of); });
    }
    void object(QLatin1StringView key, auto &part, auto fields) { enter(key, part, fields); }
    void list(QLatin1StringView key, auto &parts)
    {
        for (qsizetype i = 0; i < parts.size(); ++i)
            enter(key + u'/' + QString::number(i), parts[i],
                  [](auto &at, auto &of) { visitFields(at, of); });
    }

    /// The first one may be called "*".
    void named(QLatin1StringView key, auto &parts)
    {
        for (auto &part : parts) {
            const bool isStar = &part == &parts.first() && m_only.startsWith(key + u"/*"_s);
            enter(key + u'/' + (isStar ? u"*"_s : part.name), part,
                  [](auto &at, auto &of) { visitFields(at, of); });
        }
    }

private:
    void enter(const QString &key, auto &part, auto fields)
    {
        const QString path = m_path;
        if (!isWanted(path + key))
            return;
        m_path += key + u'/';
        fields(*this, part);
        m_path = path;
    }
    bool isWanted(const QString &path) const
    {
        return m_only.isEmpty() || m_only == path || m_only.startsWith(path + u'/');
    }

    Use m_use;
    QString m_only;
    QString m_path;
};

/// The value at a key, "nodes/1/port" of a plan or "port" of a node; nullptr if none of that type
/// is there.
template <typename Value, typename Part>
auto *valueAt(Part &part, const QString &key)
{
    std::conditional_t<std::is_const_v<Part>, const Value, Value> *found = nullptr;
    ValueVisitor visitor(
        [&](const QString &where, auto &value) {
            if constexpr (PartOf<std::remove_reference_t<decltype(value)>, Value>)
                found = where == key ? &value : found;
        },
        key);
    visitFields(visitor, part);
    return found;
}

} // namespace das
