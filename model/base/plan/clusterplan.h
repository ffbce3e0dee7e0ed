#pragma once

/// \file
/// The plan: a plain-value description of one cluster with its nodes, databases and services.
/// planjson.h loads and saves plans, the wizard edits them, validate() checks them, and the
/// configuration files of every node are computed from them.
#include "base/plan/databasetypes.h"

#include <QFlags>
#include <QJsonObject>
#include <QList>
#include <QString>
#include <QStringList>
#include <QVariantMap>

#include <array>
#include <optional>

namespace das {

/// The maximum length of any text in a plan.
inline constexpr int kMaxPlanTextLength = 10'000;

/// A task that a node performs in the cluster, such as receiving events. A node can have several
/// roles (facts: clustering, roles).
enum class Role : quint8 { Receiver = 1, Indexer = 2, Analyzer = 4, Dashboard = 8 };
Q_DECLARE_FLAGS(Roles, Role)
Q_DECLARE_OPERATORS_FOR_FLAGS(Roles)

/// Returns all roles in the order of the plan file: receiver, indexer, analyzer, dashboard.
const QList<Role> &allRoles();
/// Returns the role's keyword in the plan file: "receiver", "indexer", "analyzer" or "dashboard".
QString roleName(Role role);
/// Returns the roles that are set in `roles`, in the order of allRoles().
QList<Role> rolesAsList(Roles roles);
/// Returns the keywords of the roles that are set in `roles`, in the order of allRoles().
QStringList roleNames(Roles roles);

/// The deployment pattern, which determines how the roles are spread over the nodes.
enum class Pattern : quint8 { FullyDistributed, MinimumHa, Custom };
/// Returns the pattern's keyword in the plan file: "fully-distributed", "minimum-ha" or "custom".
QString patternName(Pattern pattern);
/// Returns the pattern with the keyword `name`, or std::nullopt if there is no such pattern.
std::optional<Pattern> patternFromKeyword(QStringView name);

enum class EventStoreKind : quint8 { HBase, Database };
/// Each node has a registry, WSO2's tree of configuration resources. The cluster's shared registry
/// is mounted into that tree, like a file system. This enum selects whether the node's existing
/// data at the mount point is discarded ("replace" in the plan file) or only hidden ("virtual")
/// (facts: registry, shared registry).
enum class RegistryMountMode : quint8 { DiscardExisting, HideExisting };
/// Selects how nodes discover each other. WellKnownAddresses writes a fixed list of members to
/// contact into axis2.xml (WSO2's "wka" scheme). KeepExisting leaves the membership scheme of each
/// installation folder unchanged.
enum class Membership : quint8 { WellKnownAddresses, KeepExisting };
/// Selects how deployed artifacts are synchronized between nodes: through Subversion or not at all.
enum class DeploymentSyncKind : quint8 { Svn, None };

/// Maps a value, usually an enumerator, to the keyword that represents it in a file.
template <typename Enum>
struct Keyword {
    Enum value;
    QLatin1StringView word;
};
inline constexpr std::array kRoleKeywords{
    Keyword{Role::Receiver, "receiver"_L1}, Keyword{Role::Indexer, "indexer"_L1},
    Keyword{Role::Analyzer, "analyzer"_L1}, Keyword{Role::Dashboard, "dashboard"_L1}};
inline constexpr std::array kPatternKeywords{
    Keyword{Pattern::FullyDistributed, "fully-distributed"_L1},
    Keyword{Pattern::MinimumHa, "minimum-ha"_L1}, Keyword{Pattern::Custom, "custom"_L1}};
inline constexpr std::array kEventStoreKeywords{Keyword{EventStoreKind::HBase, "hbase"_L1},
                                                Keyword{EventStoreKind::Database, "database"_L1}};
inline constexpr std::array kSyncKindKeywords{Keyword{DeploymentSyncKind::Svn, "svn"_L1},
                                              Keyword{DeploymentSyncKind::None, "none"_L1}};

inline constexpr std::array kRegistryMountModeKeywords{
    Keyword{RegistryMountMode::DiscardExisting, "replace"_L1},
    Keyword{RegistryMountMode::HideExisting, "virtual"_L1}};
inline constexpr std::array kMembershipKeywords{Keyword{Membership::WellKnownAddresses, "wka"_L1},
                                                Keyword{Membership::KeepExisting, "keep"_L1}};

/// Describes a database server and the database user that the nodes sign in with.
struct DatabaseConnection {
    /// The unique name of the connection, which is its key under "connections" in the plan file.
    QString name = u"main"_s;
    /// The kind of database server, such as MySQL. The pointer is never null.
    const DatabaseType *type = &defaultDatabaseType();
    /// The server's host, or a comma-separated list of failover hosts such as "db1,db2:3307".
    QString host;
    int port = type->port;
    QString user;
    /// The URL parameters without a leading "?", for example "key=value&key=value".
    QString urlOptions;
    /// The Oracle service name. If it is empty, the JDBC URL uses `sid` instead.
    QString service;
    QString sid;
    /// The name of a SQL Server instance. If set, the JDBC URL uses it instead of the port.
    QString instance;
    /// A complete JDBC URL. If set, it overrides host, port and URL parameters. The placeholder
    /// {database} is replaced with the database name.
    QString url;
    QString driverClass;
    /// The path of the JDBC driver jar. Empty if the administrator installs the driver manually.
    QString driverJar;
    /// The pool settings of all datasources of this connection, by the names of
    /// poolOptionPrototypes(). They override those that DAS Setup recommends.
    QVariantMap pool;
    /// JSON keys that this program version does not recognize. Saving the plan preserves them.
    QJsonObject unknownKeys;

    bool operator==(const DatabaseConnection &) const = default;
};

/// Describes one database of the cluster, such as the user database. An empty `user` or `url` is
/// derived from the database's DatabaseConnection.
struct Database {
    /// True if the nodes keep using the embedded H2 file database of the product pack.
    bool isEmbedded = false;
    /// The name of a DatabaseConnection in the plan. Empty selects the first connection.
    QString connection = {};
    QString name = {};
    QString user = {};
    /// The PostgreSQL schema that contains the tables. Empty selects the default schema.
    QString schema = {};
    /// A complete JDBC URL. If set, it overrides the URL that is built from the connection.
    QString url = {};
    QJsonObject unknownKeys = {};

    /// Returns true if the database is not embedded and the plan sets its name, user or URL.
    /// If the plan sets none of the three, a deployment leaves the datasource unchanged.
    bool isPlanned() const
    {
        return !isEmbedded && !(name.isEmpty() && user.isEmpty() && url.isEmpty());
    }
    bool operator==(const Database &) const = default;
};

/// Holds all databases of the cluster. sharedDatabases() describes those that every node uses.
struct Databases {
    Database users;
    Database registry;
    /// An optional separate database for the configuration that the nodes share, which WSO2 calls
    /// the config registry (/_system/config).
    Database configRegistry;
    /// The database for the JVM and server metrics that the nodes record.
    Database metrics;
    /// The database for the results that Spark scripts compute from the events.
    Database processedData;
    /// The database for events. It is used only with EventStoreKind::Database.
    Database eventStore;
    /// The database for API usage statistics. Only API Manager Analytics has it.
    Database statistics;
    /// An optional database of IP address locations for API Manager and Identity Server Analytics.
    Database geolocation;
    /// The settings that the nodes' local registry databases have in common. Each node has a
    /// registry database of its own, whose name is in NodePlan::database.
    Database local;
    QJsonObject unknownKeys;

    bool operator==(const Databases &) const = default;
};

/// Describes how each node attaches (mounts) the cluster's shared registry database to its own
/// registry, WSO2's tree of configuration resources.
struct RegistryMountPlan {
    /// The path in the shared registry (WSO2's tree of resources in a database) under which this
    /// cluster stores its configuration. Each node sees this path as /_system/config.
    QString configPath;
    std::optional<RegistryMountMode> mount;
    QJsonObject unknownKeys;

    bool operator==(const RegistryMountPlan &) const = default;
};

/// The default path in ZooKeeper's data tree under which HBase stores its state.
inline constexpr QLatin1StringView kDefaultZnodeParent{"/hbase"};

struct EventStorePlan {
    EventStoreKind kind = EventStoreKind::HBase;
    /// The HBase master as "host:port", or empty while it is unknown. The nodes find it, and the
    /// servers of the next three lists, by themselves. The plan has them for the firewall rules.
    QString hbaseMaster;
    QStringList backupMasters;
    QStringList regionServers;
    QStringList dataNodes;
    /// The ZooKeeper servers, each as "host" or "host:port". zooKeeperServers() reads them.
    QStringList zookeeperQuorum;
    int zookeeperPort = 2181;
    QString znodeParent = kDefaultZnodeParent;
    QString hdfs;       ///< The NameNode URL as "hdfs://host:port". Only DAS 3.0.0 uses HDFS.
    QString dfsDataDir; ///< The value of Hadoop's dfs.data.dir. Only DAS 3.0.0 uses HDFS.
    /// The NameNodes of a highly available HDFS, each as "host:port". `hdfs` then has the name of
    /// their nameservice in place of a host.
    QStringList nameNodes;
    /// The number of days after which the servers delete raw events, or 0 if the plan has no
    /// purging.
    int eventRetentionDays = 0;
    /// True if the server's event tables on MySQL use the InnoDB storage engine instead of the
    /// product's default, MyISAM (facts: databases, kinds of table).
    bool innoDb = false;
    QJsonObject unknownKeys;

    bool operator==(const EventStorePlan &) const = default;
};

/// Maps a host name to an IP address, like one line of /etc/hosts.
struct HostEntry {
    QString name;
    QString address;

    bool operator==(const HostEntry &) const = default;
};

/// Configures the deployment synchronizer, which distributes deployed artifacts through Subversion.
struct DeploymentSyncPlan {
    DeploymentSyncKind kind = DeploymentSyncKind::None;
    QString url;
    QString user;
    /// True if the user has agreed that the password goes to an http:// URL without encryption.
    bool allowsPlainHttp = false;
    bool appendTenantId = true;
    QString autoCommitNodeId; ///< The ID of the only node that commits artifacts to Subversion.
    QStringList clientJars;   ///< The paths of the SVN client libraries (SVNKit and Trilead).
    QJsonObject unknownKeys;

    bool operator==(const DeploymentSyncPlan &) const = default;
};

struct ClusterSettings {
    QString domain;
    /// The role of the nodes that a starting node contacts in order to join the cluster. WSO2 calls
    /// these nodes the well-known members. With std::nullopt, all nodes are well-known members.
    std::optional<Role> wellKnownMembers;
    Membership membership = Membership::WellKnownAddresses;
    /// True if the nodes already have WSO2's Secure Vault (facts: vault, secure vault). It never
    /// turns a vault on or off. A deployment leaves a vault intact even if this is false.
    bool usesSecureVault = false;
    /// The host name of a load balancer through which dashboard users reach the cluster, such as
    /// "das.example.com". Empty if there is no load balancer.
    QString loadBalancerHostName;
    /// The time in seconds after which the cluster removes a member that no longer responds. With
    /// 0, a deployment does not change this timeout.
    int failoverSeconds = 0;
    /// The time zone of all servers and of Spark's executors, such as "UTC". If it is empty, a
    /// deployment sets none, and each node uses that of its host (facts: time zones, daily sums).
    QString timeZone;
    /// True if the systemd unit of a receiver keeps the publishers away while it starts the server
    /// (facts: event processing, closed event ports).
    bool closesEventPorts = false;
    /// The folder of the JDK that runs the servers. If it is empty, each server uses the Java of
    /// the user who runs it.
    QString javaHome;
    bool exists = false; ///< True once the plan has had its first bundles or deployment.
    QJsonObject unknownKeys;

    bool operator==(const ClusterSettings &) const = default;
};

/// The only codec of Spark that loads no native library from /tmp (facts: spark, compression).
inline constexpr QLatin1StringView kRecommendedSparkCodec{"lzf"};

struct SparkPlan {
    /// The master URL of an external Spark cluster. If it is empty, the analyzer nodes run Spark.
    QString master;
    int masterCount = 1;
    /// The path of a symbolic link, such as "/home/das_symlink". On each node that runs Spark, the
    /// link points to the installation folder. Spark needs the same path on all nodes, even if
    /// their installation folders differ. Empty if no link is used.
    QString symbolicLink;
    /// The codec with which Spark compresses its internal data, such as "lzf". If it is empty, the
    /// analyzers keep the codec that they have.
    QString compressionCodec;
    QJsonObject unknownKeys;

    bool operator==(const SparkPlan &) const = default;
};

struct EventProcessorPlan {
    /// True if the event processor saves its state to disk (facts: event processing, state).
    bool persistsState = true;
    QJsonObject unknownKeys;

    bool operator==(const EventProcessorPlan &) const = default;
};

/// Describes what replaces WSO2's publicly known key and passwords, and which of the product's
/// servers are closed (facts: ports, closed servers).
struct SecurityPlan {
    /// The path of the keystore with the cluster's key pair. It may be relative to the plan file.
    /// If it is empty, each node keeps the keystore that it has.
    QString keystore;
    /// True if the WSO2 server's administrator gets a password that the user supplies, instead of
    /// the publicly known default. The password itself is stored in Secrets, not in the plan.
    bool hasCustomAdminPassword = false;
    /// True once that password has been generated or used. A computer that lacks it must then not
    /// generate another one, unless the user asks for that.
    bool adminPasswordExists = false;
    /// True if Hazelcast and Spark admit only nodes that know the cluster password.
    bool hasClusterPassword = false;
    bool clusterPasswordExists = false; ///< As `adminPasswordExists`, for the cluster password.
    bool closesSparkPage = false;
    bool closesUnusedServers = false;
    bool closesJmx = false;
    bool closesPlainHttp = false;
    /// True if other users of a host cannot read the files that the server writes.
    bool hasPrivateFiles = false;
    QJsonObject unknownKeys;

    bool operator==(const SecurityPlan &) const = default;
};

/// Describes how this computer signs in to the nodes' hosts. If a value is empty or the port is 0,
/// the user's SSH configuration applies.
struct SshPlan {
    QString user;
    int port = 0;
    /// The path of a private key. It may be relative to the plan file or start with "~/".
    QString keyFile;
    /// The jump host in the syntax of `ssh -J`, such as "admin@gateway:2222".
    QString jumpHost;
    /// The user who owns the installation folders and runs the servers.
    QString owner;
    /// True if a deployment makes each server a systemd service where the host allows that.
    bool installsService = true;
    /// True if a deployment adds the names of the cluster to /etc/hosts where the host allows that.
    bool managesHostsFile = true;
    /// The time in seconds that a server may take to start, to join the cluster, or to stop.
    int timeoutSeconds = 600;
    QJsonObject unknownKeys;

    bool operator==(const SshPlan &) const = default;
};

/// Describes one node, which is one server of the cluster.
struct NodePlan {
    QString id;
    Roles roles;
    QString ip;
    /// The TCP port on which the node talks to the other cluster members through Hazelcast. Unlike
    /// the server's other ports, it is not shifted by `portOffset` (facts: clustering, port).
    int port = 4000;
    int portOffset = 0;
    /// The maximum Java heap size in -Xmx syntax, such as "4g". If it is empty, the value in the
    /// node's start script is kept.
    QString heapSize;
    /// The folder of the node's JDK. If it is empty, ClusterSettings::javaHome applies.
    QString javaHome;
    QString hostName;
    QString managementHostName;
    /// The name of the database that holds the node's local registry (datasource WSO2_CARBON_DB).
    QString database;
    // The user, schema and URL of this node's local registry database. If one of them is empty, the
    // value in Databases::local applies.
    QString databaseUser;
    QString databaseSchema;
    QString databaseUrl;
    /// The installation folder on the node's host. For Enterprise Integrator, this is the root
    /// folder of the product pack, not wso2/analytics.
    QString home;
    /// An optional folder on this computer that stands in for the node's installation folder. For
    /// example, it can be a copy that is later moved to the node's host, or one that an import has
    /// read. If it is set, a local deployment changes this folder instead of `home`.
    QString localFolder;
    /// For a new node, the ID of the existing node from which the configuration, keystores and jars
    /// are copied. In the plan file, this setting is named "like".
    QString templateNodeId;
    /// The installation folder from which the node was imported: a path on this computer, or
    /// "HOST:PATH" for one on another host. It is empty for a node that was not imported.
    QString importedFrom;
    /// The optional settings that an import has read from the node's files, each as "KEY=VALUE".
    /// The key is a plan key, or that of a node's setting, such as "heapSize". If the plan no
    /// longer has such a setting, a deployment takes it back, as it does with those of a stored
    /// plan. Keys that begin with "ha." say what the node keeps in the HA mode.
    QStringList importedSettings;
    QJsonObject unknownKeys;

    /// Returns the path of the node's installation folder on this computer: `localFolder` if it is
    /// set, and otherwise `home`. The folder may not exist.
    const QString &folderOnThisComputer() const
    {
        return localFolder.isEmpty() ? home : localFolder;
    }
    bool wasImported() const { return !importedFrom.isEmpty() || !importedSettings.isEmpty(); }
    /// Returns true if the node was imported from another host or from another folder than `home`,
    /// and has no `localFolder`. A folder on this computer with the path `home` then need not be
    /// the node's.
    bool wasImportedFromElsewhere() const
    {
        return !importedFrom.isEmpty() && importedFrom != home && localFolder.isEmpty();
    }
    /// Returns where the node's current configuration is: its folder on this computer, or else the
    /// place from which it was imported.
    const QString &currentConfigurationPath() const
    {
        return wasImportedFromElsewhere() ? importedFrom : folderOnThisComputer();
    }
    /// Returns the node's cluster address as "host:port", the form used in cluster member lists.
    QString endpoint() const { return ip + u':' + QString::number(port); }
    bool operator==(const NodePlan &) const = default;
};

/// Describes one cluster, as stored in a plan file. A plan never contains a password.
///
/// A plan may be incomplete or inconsistent; validate() reports its issues. The initial value of a
/// member is what `null` means in a plan file. useDefaultSettings() gives a new plan its values.
struct ClusterPlan {
    /// The name of the cluster as shown to users, such as "Orders". It may be empty.
    QString name;
    QString product; ///< The ID of a ProductProfile, such as "wso2das-3.1.0".
    Pattern pattern = Pattern::FullyDistributed;
    /// The path of the product pack (the zip from WSO2, or its unpacked folder).
    QString source;
    QList<DatabaseConnection> connections{DatabaseConnection()};
    Databases databases;
    RegistryMountPlan registry;
    EventStorePlan eventStore;
    QList<HostEntry> hosts;
    DeploymentSyncPlan deploymentSync;
    ClusterSettings cluster;
    SparkPlan spark;
    EventProcessorPlan eventProcessor;
    SecurityPlan security;
    SshPlan ssh;
    QList<NodePlan> nodes;
    QJsonObject unknownKeys;

    bool operator==(const ClusterPlan &) const = default;

    /// Returns the first connection, which is the default for databases that name no connection.
    DatabaseConnection &connection() { return connections.first(); }
    const DatabaseConnection &connection() const { return connections.first(); }
    /// Returns the connection to the server that hosts `database`. Falls back to the plan's first
    /// connection if no connection has the name in `database.connection`.
    const DatabaseConnection &connectionForDatabase(const Database &database) const;
    /// Returns the nodes that have `role`, in plan order.
    QList<NodePlan> nodesWith(Role role) const;
    /// Returns the node with the ID `id`, or nullptr if there is no such node.
    const NodePlan *node(QStringView id) const;
};

/// Converts a Java heap size such as "4g" or "2048m" to megabytes. Returns 0 if the text is not a
/// valid size or the result does not fit in an int.
int heapSizeInMegabytes(const QString &heapSize);

/// Returns true if the plan describes a server without clustering, that is, a single node with the
/// default address 127.0.0.1.
bool isStandalone(const ClusterPlan &plan);

/// Returns true if `node` is one of the first two event receivers in the plan. These two nodes form
/// the high-availability pair that processes the events (facts: event processing, two receivers).
/// An imported presenter is passed over; see isImportedPresenter().
bool isHaWorker(const ClusterPlan &plan, const NodePlan &node);

/// Returns true if `master`, a value of carbon.spark.master, refers to an external Spark cluster
/// (facts: spark, master setting).
bool isExternalSparkUrl(const QString &master);

/// Returns true if `path` names an all-in-one OSGi bundle of the Subversion library SVNKit, rather
/// than one of SVNKit's plain jars. Only the file name is examined.
bool isSvnKitBundle(const QString &path);

/// A special value for the plan's keystore path. It means that the user wants a new keystore, which
/// has not been created yet. The first output creates the file, because the certificate must list
/// the host names of all nodes.
inline constexpr QLatin1StringView kNewKeystorePathPlaceholder{"new"};

/// Returns true if the plan has the path of a keystore file. Returns false if the path is empty or
/// is kNewKeystorePathPlaceholder.
bool hasKeystoreFile(const ClusterPlan &plan);

/// Returns true if the plan has a Subversion repository whose URL begins with http://.
bool usesPlainHttp(const DeploymentSyncPlan &sync);

/// Returns true if the plan needs the product pack (the zip from WSO2). The pack is unnecessary
/// only when every node was imported. A plan without nodes needs it.
bool needsProductPack(const ClusterPlan &plan);

/// Returns true if the plan has no product pack, or has a node that an import has read.
bool mayBeImported(const ClusterPlan &plan);

} // namespace das
