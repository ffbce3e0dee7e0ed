#pragma once

/// \file
/// The catalog of the cluster's databases, and functions that derive JDBC URLs, database users and
/// password names from a plan. Profiles, validation rules, SQL scripts, connection tests and the
/// wizard all use these functions, so that they agree on where each database is.
#include "plan/clusterplan.h"
#include "plan/secrets.h"

#include <span>

namespace das {

/// The key of the local registry under "databases" in the plan file. The local registry is the only
/// database that each node has for itself.
inline const QString kLocalRegistryKey = u"local"_s;
/// The registry paths at which every node mounts the shared registry
/// (facts: registry, shared registry).
inline const QString kGovernanceMount = u"/_system/governance"_s;
inline const QString kConfigMount = u"/_system/config"_s;

/// Specifies how the tables of a database are created (facts: databases, tables).
enum class TableCreationMethod : quint8 {
    ServerScript,  ///< An SQL script in the server's dbscripts/ folder creates the tables.
    MetricsScript, ///< An SQL script in dbscripts/metrics/ creates the tables.
    Product,       ///< The running server creates the tables automatically.
    /// The product's Spark scripts create the tables a few minutes after the server starts
    /// (facts: clients, statistics).
    SparkScripts,
    Manual, ///< The administrator loads the tables and their rows manually.
};

/// Specifies whether a key must be present in the plan file.
enum class Presence : quint8 {
    Required,
    Optional,
    IfSet, ///< The key is optional, and is written only if its value differs from the default.
    /// The key is required only if the enclosing object's "kind" has its first allowed value:
    /// "hbase" for the event store, or "svn" for the deployment synchronizer.
    RequiredForHBaseOrSvn,
};

/// Describes a database that all nodes share.
///
/// To add a shared database, add a member to Databases and a row to sharedDatabases(). Then extend
/// home/home.cpp, which finds the database's datasource in an installation folder.
struct SharedDatabase {
    /// The key that identifies the database, such as "registry". It is used in the plan file and in
    /// the template variables of product profiles.
    QLatin1StringView key;
    Database Databases::*member;
    /// The database name that WSO2's guides use, such as "regdb".
    QLatin1StringView defaultName;
    /// The untranslated title for the user interface, such as "Shared registry".
    const char *title;
    /// The untranslated name for use inside a message, such as "the mounted registry".
    const char *nameInMessages;
    /// An English description for generated files, such as "registry that all nodes mount".
    QLatin1StringView purpose;
    TableCreationMethod tables = TableCreationMethod::ServerScript;
    /// The name of the configuration file that defines the database's datasource.
    QLatin1StringView datasourceFile{"master-datasources.xml"};
    /// The default name of the datasource. Empty if the name depends on the product version.
    QLatin1StringView datasourceName = {};
    QLatin1StringView jndiName = {};
    Presence presence = Presence::Required;
    /// False for an optional database, which is used only if the plan configures it.
    bool isMandatory = true;
    /// True for the event store database, which is used only with EventStoreKind::Database.
    bool isEventStoreDatabase = false;
    /// True if each node of a cluster may keep this database in its own embedded H2 file.
    bool mayBeEmbedded = false;
    /// The ID prefixes of the products that have this database. Empty if all products have it.
    std::array<QLatin1StringView, 2> productIdPrefixes = {};

    /// Returns true if the product with the ID `product` has this database.
    bool existsInProduct(const QString &product) const;
    /// Returns true if `plan` needs this database on a database server.
    bool isNeededBy(const ClusterPlan &plan) const;
    /// Returns the path of the database's name in the plan file, such as "databases/registry/name".
    QString namePlanKey() const;
};
/// Returns the descriptions of all shared databases, in the order of the plan file.
std::span<const SharedDatabase> sharedDatabases();

/// Returns the plan key of one setting of `connection`, such as "connections/main/port".
QString connectionPlanKey(const DatabaseConnection &connection, QLatin1StringView settingKey);
/// Returns a path such as "connections/*/port", which addresses one setting of the plan's first
/// connection. The "*" stands for that connection's name.
QString connectionPlanKey(QLatin1StringView settingKey);
/// Replaces the name of the plan's first connection in `key` with "*". For example,
/// "connections/main/port" becomes "connections/*/port". Returns any other key unchanged.
QString wildcardFirstConnectionName(const ClusterPlan &plan, const QString &key);

/// Returns the database of the node's local registry: Databases::local combined with the node's
/// database name and overrides.
Database localRegistryDatabase(const ClusterPlan &plan, const NodePlan &node);
/// Returns the JDBC URL of `database`. The database's own URL takes precedence over its connection.
QString jdbcUrl(const ClusterPlan &plan, const Database &database);
/// Returns the JDBC URL of the node's local registry.
QString jdbcUrl(const ClusterPlan &plan, const NodePlan &node);
/// Returns a copy of the plan that contains only `connection` and the databases on its server.
/// Databases on other servers are marked as embedded, or their names are cleared.
ClusterPlan planForConnection(const ClusterPlan &plan, const DatabaseConnection &connection);
/// Returns the name under which Secrets stores the password of the connection's database user.
QString passwordName(const ClusterPlan &plan, const DatabaseConnection &connection);
/// Returns the password of the connection's database user, or std::nullopt if `secrets` lacks it.
/// A connection with the same server and user as the first connection falls back to its password.
std::optional<QString> findConnectionPassword(const ClusterPlan &plan, const Secrets &secrets,
                                              const DatabaseConnection &connection);
/// Returns the passwords to use with the single-connection plan from planForConnection(). Because
/// `connection` is the first connection there, its password is stored as kDatabasePasswordName.
Secrets secretsForConnection(const ClusterPlan &plan, const Secrets &secrets,
                             const DatabaseConnection &connection);
/// Returns the names of the passwords that the plan's connections require.
QStringList databasePasswordNames(const ClusterPlan &plan);
/// Returns the password name for a database that has its own database user, such as
/// "databases.users.password". `databaseKey` is a SharedDatabase::key or kLocalRegistryKey.
QString databasePasswordName(const QString &databaseKey);
/// Returns the password names, such as "databases.users.password", of the databases that have their
/// own database user. These passwords are optional and default to the connection's password.
QStringList perDatabasePasswordNames(const ClusterPlan &plan);
/// Converts a password name into the setting path that issues use to refer to it. For example,
/// "databases.users.password" becomes "databases/users/password".
QString planKeyForPassword(const QString &passwordName);
/// Returns the name of the database on its server. On Oracle, where each database is a user, the
/// name defaults to the user name.
QString databaseNameOf(const ClusterPlan &plan, const Database &database);
/// Returns the database user for `database`: its own user if set, otherwise the connection's user.
/// On Oracle, the database name takes precedence over the connection's user.
QString databaseUserOf(const ClusterPlan &plan, const Database &database);
/// Returns the database user for the node's local registry.
QString databaseUserOf(const ClusterPlan &plan, const NodePlan &node);

/// Returns the path in the shared registry to which new plans map /_system/config, or an empty
/// string if the product keeps that path.
///
/// The analytics servers of API Manager, Identity Server and ESB may share a registry database with
/// their main product. They get a separate path so that they do not overwrite that product's
/// /_system/config (facts: registry, config registry).
QString defaultConfigPath(const QString &product);

/// Returns the database name for each entry of sharedDatabases(), including unused databases.
QStringList sharedDatabaseNames(const ClusterPlan &plan);

/// Suggests a database name for the local registry of the node at `nodeIndex`: "das" plus the node
/// ID, as in WSO2's guides. Appends a number if another database already has that name.
QString suggestLocalDatabaseName(const ClusterPlan &plan, qsizetype nodeIndex);

} // namespace das
