#pragma once

#include "plan/databasetypes.h"

#include <QFlags>
#include <QJsonObject>
#include <QList>
#include <QString>
#include <QStringList>

#include <array>
#include <optional>

namespace das {

/// What a node does (facts: clustering, roles).
enum class Role : quint8 { Receiver = 1, Indexer = 2, Analyzer = 4, Dashboard = 8 };
Q_DECLARE_FLAGS(Roles, Role)
Q_DECLARE_OPERATORS_FOR_FLAGS(Roles)

/// The roles in the order of the plan file: receiver, indexer, analyzer, dashboard.
const QList<Role> &allRoles();
/// "receiver", "indexer", "analyzer" or "dashboard".
QString roleName(Role role);
std::optional<Role> roleNamed(QStringView name);
/// Those that are set, in the same order, and their names.
QList<Role> rolesOf(Roles roles);
QStringList roleNames(Roles roles);

enum class Pattern : quint8 { FullyDistributed, MinimumHa, Custom };
/// "fully-distributed", "minimum-ha" or "custom".
QString patternName(Pattern pattern);
std::optional<Pattern> patternNamed(QStringView name);

enum class EventStoreKind : quint8 { HBase, Database };
/// What a mount does to what the node has at that path itself (facts: registry, shared registry).
enum class MountKind : quint8 { Replace, Virtual };
/// How the nodes find each other. Keep: by a scheme that the homes have, which is left as it is.
enum class Membership : quint8 { Wka, Keep };
enum class SyncKind : quint8 { Svn, None };

/// A value of an enumeration, and its word in the plan file.
template <typename Enum>
struct Word {
    Enum value;
    QLatin1StringView word;
};
template <typename Enum>
Word(Enum, QLatin1StringView) -> Word<Enum>; // clang 14 does not find it by itself
inline constexpr std::array kRoleWords{
    Word{Role::Receiver, "receiver"_L1}, Word{Role::Indexer, "indexer"_L1},
    Word{Role::Analyzer, "analyzer"_L1}, Word{Role::Dashboard, "dashboard"_L1}};
inline constexpr std::array kPatternWords{Word{Pattern::FullyDistributed, "fully-distributed"_L1},
                                          Word{Pattern::MinimumHa, "minimum-ha"_L1},
                                          Word{Pattern::Custom, "custom"_L1}};
inline constexpr std::array kEventStoreWords{
    Word{EventStoreKind::HBase, "hbase"_L1}, Word{EventStoreKind::Database, "database"_L1},
    Word{EventStoreKind::Database, "mysql"_L1}}; // as version 1 has it
inline constexpr std::array kSyncWords{Word{SyncKind::Svn, "svn"_L1},
                                       Word{SyncKind::None, "none"_L1}};

inline constexpr std::array kMountWords{Word{MountKind::Replace, "replace"_L1},
                                        Word{MountKind::Virtual, "virtual"_L1}};
inline constexpr std::array kMembershipWords{Word{Membership::Wka, "wka"_L1},
                                             Word{Membership::Keep, "keep"_L1}};

/// A database server, and the account that opens its databases.
struct DatabaseConnection {
    QString name = u"main"_s;                          ///< its key in the plan file
    const DatabaseType *type = &defaultDatabaseType(); ///< never nullptr
    QString host;                                      ///< several for fail-over: "db1,db2:3307"
    int port = type->port;
    QString user;
    QString urlOptions; ///< "key=value&key=value", without the "?"
    QString service;    ///< Oracle's, or a SID
    QString sid;
    QString instance; ///< of SQL Server, in place of the port
    QString url;      ///< in place of what is made of these; {database} stands for the database
    QString driverClass;
    QString driverJar;   ///< path of the driver's jar; empty if it is put in place by hand
    QJsonObject unknown; ///< keys of the plan file that this version does not know; kept on save

    bool operator==(const DatabaseConnection &) const = default;
};

/// A database of one purpose. What is empty is the connection's.
struct Database {
    bool isEmbedded = false; ///< the pack's own file database, which is left as it is
    QString connection = {}; ///< empty: the first
    QString name = {};
    QString user = {};
    QString schema = {}; ///< PostgreSQL: where the tables lie, beside those of others
    QString url = {};    ///< a JDBC URL that the connection cannot make
    QJsonObject unknown = {};

    /// Whether the plan says where it is; what it does not speak of stays as it is.
    bool isPlanned() const
    {
        return !isEmbedded && !(name.isEmpty() && user.isEmpty() && url.isEmpty());
    }
    bool operator==(const Database &) const = default;
};

/// The databases by purpose; plan/databases.h tells what each is for.
struct Databases {
    Database users;
    Database registry;
    Database configRegistry; ///< where /_system/config has one of its own
    Database metrics;
    Database processedData;
    Database eventStore;  ///< counts only with EventStoreKind::Database
    Database statistics;  ///< API Manager Analytics: what API Manager shows
    Database geolocation; ///< API Manager and Identity Server Analytics, optional
    Database local;       ///< each node's own registry, which is named by the node
    QJsonObject unknown;

    bool operator==(const Databases &) const = default;
};

/// How the registry that all nodes share is mounted. What is not set stays as it is.
struct RegistryPlan {
    QString configPath; ///< what /_system/config leads to
    std::optional<MountKind> mount;
    QJsonObject unknown;

    bool operator==(const RegistryPlan &) const = default;
};

/// Where HBase keeps its state in ZooKeeper unless it is told otherwise.
inline constexpr QLatin1StringView kUsualZnode{"/hbase"};

struct EventStorePlan {
    EventStoreKind kind = EventStoreKind::HBase;
    QString hbaseMaster;         ///< "host:port"
    QStringList zookeeperQuorum; ///< host names
    int zookeeperPort = 2181;
    QString znodeParent = kUsualZnode;
    QString hdfs;       ///< "hdfs://host:port"; DAS 3.0.0 only
    QString dfsDataDir; ///< DAS 3.0.0 only
    QJsonObject unknown;

    bool operator==(const EventStorePlan &) const = default;
};

/// One line of the hosts file.
struct HostEntry {
    QString name;
    QString address;

    bool operator==(const HostEntry &) const = default;
};

struct DeploymentSyncPlan {
    SyncKind kind = SyncKind::None;
    QString url;
    QString user;
    bool appendTenantId = true;
    QString autoCommitNode; ///< id of the one node that commits
    QStringList clientJars; ///< paths of SVNKit, its parts and Trilead
    QJsonObject unknown;

    bool operator==(const DeploymentSyncPlan &) const = default;
};

struct ClusterSettings {
    QString domain;
    /// The role whose nodes the member lists name; none: each node lists all others.
    std::optional<Role> wellKnownMembers;
    Membership membership = Membership::Wka;
    bool secureVault = false; ///< passwords stand encrypted (facts: vault, secure vault)
    QJsonObject unknown;

    bool operator==(const ClusterSettings &) const = default;
};

struct SparkPlan {
    QString master; ///< isExternalSpark(); empty: the analyzers' own
    int masterCount = 1;
    QString symbolicLink; ///< empty: none
    QJsonObject unknown;

    bool operator==(const SparkPlan &) const = default;
};

struct EventProcessorPlan {
    bool persistence = true; ///< keeps the state on disk (facts: event processing, state)
    QJsonObject unknown;

    bool operator==(const EventProcessorPlan &) const = default;
};

struct NodePlan {
    QString id;
    Roles roles;
    QString ip;
    int port = 4000; ///< Hazelcast's own; no offset moves it (facts: clustering, port)
    int portOffset = 0;
    QString heapSize; ///< as Java's -Xmx takes it, "4g"; empty: the launcher's own
    QString hostName;
    QString managementHostName;
    QString database; ///< its own WSO2_CARBON_DB
    // What of it is not as Databases::local has it:
    QString databaseUser;
    QString databaseSchema;
    QString databaseUrl;
    QString home;     ///< the unpacked pack; for EI the pack's root
    QString snapshot; ///< file with what the node has (pack/snapshot.h), from which it then starts
    QString like;     ///< id of the node whose files it starts from while its own are stock
    QJsonObject unknown;

    /// Where this computer would read its files.
    const QString &files() const { return snapshot.isEmpty() ? home : snapshot; }
    /// "HOST:PORT", as lists of members have it.
    QString endpoint() const { return ip + u':' + QString::number(port); }
    bool operator==(const NodePlan &) const = default;
};

/// One cluster, as the plan file describes it. Never holds a password. A half-filled plan is legal:
/// validate() says what is wrong with it.
struct ClusterPlan {
    QString product; ///< id of a ProductProfile
    Pattern pattern = Pattern::FullyDistributed;
    QString source; ///< the stock pack: a folder or a zip, absolute or relative to the plan file
    QList<DatabaseConnection> connections{DatabaseConnection()}; ///< never empty
    Databases databases;
    RegistryPlan registry;
    EventStorePlan eventStore;
    QList<HostEntry> hosts;
    DeploymentSyncPlan deploymentSync;
    ClusterSettings cluster;
    SparkPlan spark;
    EventProcessorPlan eventProcessor;
    QList<NodePlan> nodes;
    QJsonObject unknown;

    bool operator==(const ClusterPlan &) const = default;

    /// The first connection, which holds whatever names no other.
    DatabaseConnection &connection() { return connections.first(); }
    const DatabaseConnection &connection() const { return connections.first(); }
    /// That of a database.
    const DatabaseConnection &connectionOf(const Database &database) const;
    /// The nodes that have `role`, in plan order.
    QList<NodePlan> nodesWith(Role role) const;
    /// nullptr if no node has that id.
    const NodePlan *node(QStringView id) const;
};

/// A heap size such as "4g" or "2048m" in megabytes; 0 if it has another form.
int megabytesOf(const QString &heapSize);

/// Whether the plan is of a server without a cluster: one node, at 127.0.0.1 as in a stock pack.
bool isStandalone(const ClusterPlan &plan);

/// The event processor of the first two receivers, never more, runs in HA mode (facts: event
/// processing, two receivers).
bool isHaWorker(const ClusterPlan &plan, const NodePlan &node);

/// Whether a value of carbon.spark.master names a cluster elsewhere (facts: spark, master setting).
bool isExternalSpark(const QString &master);

/// Whether a jar of that path or name is SVNKit as one OSGi bundle, not a plain jar of the public
/// one.
bool isSvnKitBundle(const QString &path);

/// False where every node starts from its snapshot.
bool needsPack(const ClusterPlan &plan);

} // namespace das
