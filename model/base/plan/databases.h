#pragma once

/// \file
/// The catalog of the cluster's databases, and functions that derive JDBC URLs, database users and
/// password names from a plan. Profiles, validation rules, SQL scripts, connection tests and the
/// wizard all use these functions, so that they agree on where each database is.
#include "base/plan/clusterplan.h"
#include "base/plan/productfamily.h"
#include "base/plan/secrets.h"

#include <array>
#include <optional>
#include <span>

namespace das {

/// The JSON key in the plan file for the local registry, the database that each node has for
/// itself.
inline const QString kLocalRegistryJsonKey = u"local"_s;
/// The registry path at which every node mounts the governance registry. That is the part of WSO2's
/// resource tree that all nodes share (facts: registry, shared registry).
inline const QString kGovernanceMountPath = u"/_system/governance"_s;
/// The path in WSO2's resource tree (the registry) at which each node sees the configuration that
/// the cluster shares.
inline const QString kConfigMountPath = u"/_system/config"_s;

/// Specifies how the tables of a database are created (facts: databases, tables).
enum class TableCreationMethod : quint8 {
    ServerScript,     ///< An SQL script in the product's dbscripts/ folder creates the tables.
    MetricsScript,    ///< An SQL script in dbscripts/metrics/ creates the tables.
    CreatedAtRuntime, ///< The WSO2 server creates the tables while it runs.
    /// The product's Spark scripts create the tables a few minutes after the server starts
    /// (facts: clients, statistics).
    ScheduledSparkScripts,
    Manual, ///< The administrator loads the tables and their rows manually.
};

/// Specifies whether a key must be present in the plan file.
enum class KeyPresence : quint8 {
    Required,
    Optional,
    /// The key is optional, and is written only if its value differs from the default.
    OmittedIfDefault,
    /// The key belongs to HBase or Subversion. An HBase key is required only if the plan stores
    /// events in HBase. A Subversion key is required only if the plan synchronizes artifacts
    /// through Subversion.
    RequiredForHBaseOrSvn,
};

/// Describes a database that all nodes share.
///
/// To add a shared database:
/// 1. Add a member to the struct Databases and a row to sharedDatabases().
/// 2. In pack/home.cpp, detect which datasource an installation uses for the new database.
struct SharedDatabase {
    /// The key that identifies the database, such as "registry". It is used in the plan file and in
    /// the template variables of product profiles.
    QLatin1StringView key;
    Database Databases::*member;
    /// The database name that WSO2's guides use, such as "regdb".
    QLatin1StringView defaultDatabaseName;
    /// The untranslated title for the user interface, such as "Shared registry".
    const char *title;
    /// The untranslated phrase by which messages refer to the database in the middle of a sentence,
    /// such as "the statistics of API Manager".
    const char *nameInMessages;
    /// A short English phrase that says in generated files what the database is for, such as
    /// "statistics that API Manager reads". It is never translated.
    QLatin1StringView purpose;
    TableCreationMethod tables = TableCreationMethod::ServerScript;
    /// The name of the configuration file that defines the database's datasource.
    QLatin1StringView datasourceFile{"master-datasources.xml"};
    /// The default name of the datasource. Empty if the name depends on the product version.
    QLatin1StringView datasourceName = {};
    QLatin1StringView jndiName = {};
    KeyPresence presence = KeyPresence::Required;
    /// False for an optional database, which is used only if the plan configures it.
    bool isNeededByDefault = true;
    /// True for the database that stores events. It is not used if the events are stored in HBase.
    bool isEventStoreDatabase = false;
    /// True if each node of a cluster may keep this database in its own embedded H2 file.
    bool mayUseEmbeddedH2Database = false;
    /// Restricts the database to two products. Otherwise, every product has it.
    std::optional<std::array<ProductFamily, 2>> onlyIn = {};

    /// Returns true if the product with the ID `product` has this database.
    bool existsInProduct(const QString &product) const;
    /// Returns true if the pack of `product` lacks the datasource, which is added only if the plan
    /// names the database. That is so for API Manager's statistics on plain DAS (facts: clients,
    /// statistics).
    bool isAdditionTo(const QString &product) const;
    QLatin1StringView datasourceFileIn(const QString &product) const;
    /// Returns true if `plan` needs this database on a database server.
    bool isNeededBy(const ClusterPlan &plan) const;
    /// Returns the path of the database's name in the plan file, such as "databases/registry/name".
    QString planKeyOfDatabaseName() const;
};
/// Returns the descriptions of all shared databases, in the order of the plan file.
std::span<const SharedDatabase> sharedDatabases();

/// Returns the JSON path of a connection's setting in the plan file, such as
/// "connections/main/port".
QString connectionPlanKey(const DatabaseConnection &connection, QLatin1StringView settingKey);
/// Returns the JSON path of a setting of the plan's first connection, with "*" in place of the
/// connection name. For example, "port" gives "connections/*/port".
QString connectionPlanKey(QLatin1StringView settingKey);
/// Replaces the name of the plan's first connection in `key` with "*". For example,
/// "connections/main/port" becomes "connections/*/port". Returns any other key unchanged.
QString withWildcardForFirstConnectionName(const ClusterPlan &plan, const QString &key);

/// Returns the settings of the node's own registry database. Values that the node does not set are
/// taken from the defaults in Databases::local.
Database localRegistryDatabase(const ClusterPlan &plan, const NodePlan &node);
/// Returns the JDBC URL of `database`. If `database.url` is empty, the URL is built from the
/// settings of the database's connection.
QString jdbcUrl(const ClusterPlan &plan, const Database &database);
/// Returns the JDBC URL of the node's local registry.
QString jdbcUrl(const ClusterPlan &plan, const NodePlan &node);
/// Returns a text that is equal for two databases if their tables are in the same place. It is made
/// from the JDBC URL that the nodes get, without its parameters, and on Oracle from the user.
QString databaseLocation(const ClusterPlan &plan, const Database &database);
/// Returns a copy of the plan that contains only the databases on the server of `connection`.
/// Callers use it to handle one database server at a time.
///
/// In the copy, a shared database on another server is marked as embedded. If a node's local
/// registry is on another server, NodePlan::database is empty.
ClusterPlan planForSingleDatabaseServer(const ClusterPlan &plan,
                                        const DatabaseConnection &connection);
/// Returns the name under which Secrets stores the password of the connection's database user.
QString passwordName(const ClusterPlan &plan, const DatabaseConnection &connection);
/// Returns the password of the connection's database user, or std::nullopt if it is unknown.
///
/// `secrets` may have no entry for `connection`. If the plan's first connection has the same server
/// and user, the password of the first connection is then returned.
std::optional<QString> findConnectionPassword(const ClusterPlan &plan, const Secrets &secrets,
                                              const DatabaseConnection &connection);
/// Returns a copy of `secrets` in which the password of `connection` is stored under
/// kDatabasePasswordName, the name for a plan's first connection. Use the copy together with the
/// plan that planForSingleDatabaseServer() returns.
Secrets secretsForConnection(const ClusterPlan &plan, const Secrets &secrets,
                             const DatabaseConnection &connection);
/// Returns the names of the passwords that the plan's connections require.
QStringList databasePasswordNames(const ClusterPlan &plan);
/// Returns the name under which Secrets stores the password of a single database. For example, the
/// key "users" gives "databases.users.password".
QString databasePasswordName(const QString &databaseKey);
/// Returns the password names, such as "databases.users.password", of the databases that have their
/// own database user. These passwords are optional and default to the connection's password.
QStringList perDatabasePasswordNames(const ClusterPlan &plan);
/// Converts the name of a password to the path by which errors and the wizard's forms identify it.
/// For example, "databases.users.password" becomes "databases/users/password".
QString planKeyForPassword(const QString &passwordName);
/// Returns the name of the database. On Oracle, an empty name defaults to the database user,
/// because Oracle keeps each user's tables in a schema of the same name.
QString effectiveDatabaseName(const ClusterPlan &plan, const Database &database);
/// Returns the user name for signing in to `database`. This is `database.user` if it is set, and
/// otherwise the connection's user.
///
/// On Oracle, each database is the schema of a user with the same name. If `database.user` is empty
/// there, the database name is returned, unless that is empty too.
QString effectiveDatabaseUser(const ClusterPlan &plan, const Database &database);
/// Returns the database user for the node's local registry.
QString effectiveDatabaseUser(const ClusterPlan &plan, const NodePlan &node);

/// Returns the default path in the shared registry under which a cluster of `product` stores its
/// configuration. An empty string means WSO2's standard path, /_system/config.
///
/// Analytics add-ons, such as API Manager Analytics, get a separate path so that they do not
/// overwrite the configuration of their main product (facts: registry, config registry).
QString defaultConfigRegistryPath(const QString &product);

/// Returns the names that the plan gives to the databases that all nodes share, in the order of
/// sharedDatabases(). Databases that the plan does not use are included.
QStringList sharedDatabaseNames(const ClusterPlan &plan);

/// Suggests a database name for the local registry of the node at `nodeIndex`: "das" plus the node
/// ID, as in WSO2's guides. Appends a number if another database already has that name.
QString suggestLocalDatabaseName(const ClusterPlan &plan, qsizetype nodeIndex);

/// Returns the translated title of the database with that key in the plan, such as "users" or
/// "local".
QString databaseTitle(const QString &key);

/// Returns the name of the file in which `product` has the datasource of API Manager's statistics.
QString statisticsDatasourceFile(const QString &product);

/// Returns `name` with the cluster's name in front of it, such as "orders_userdb", so that two
/// clusters on one server do not share a database. Returns `name` for a cluster without a name.
QString databaseNameInCluster(const QString &clusterName, const QString &name);

/// Returns `name`, or a shorter one if some versions of the server `type` would refuse it.
/// Different names stay different, because the shorter one ends in a checksum.
QString databaseNameThatFits(const QString &name, const DatabaseType &type);

/// Gives the shared databases that still have their default names those for `newClusterName`.
void renameDefaultDatabases(ClusterPlan &plan, const QString &newClusterName);

} // namespace das
