#pragma once

#include "plan/clusterplan.h"
#include "plan/secrets.h"

#include <span>

namespace das {

/// The purpose that is no shared database: each node's own registry.
inline const QString kLocalKey = u"local"_s;
/// What the nodes mount of the shared registry (facts: registry, shared registry).
inline const QString kGovernanceMount = u"/_system/governance"_s;
inline const QString kConfigMount = u"/_system/config"_s;

/// Where the tables of a database come from (facts: databases, tables).
enum class TableSource : quint8 {
    ServerScript,  ///< dbscripts/ of the server
    MetricsScript, ///< dbscripts/metrics/
    Product,       ///< the server makes them itself
    SparkScripts,  ///< those of the pack, minutes after the start (facts: clients, statistics)
    Manual,        ///< they are loaded by hand, with their rows
};

/// Whether a key has to stand in the plan file.
enum class Presence : quint8 {
    Required,
    Optional,
    IfSet,       ///< optional, and not written with its default value
    OfFirstKind, ///< required where the `kind` of its part has the first word: HBase, Subversion
};

/// A database that all nodes share. A new one is a member of Databases and a row of
/// sharedDatabases(); home/home.cpp tells where a home names it.
struct SharedDatabase {
    QLatin1StringView key; ///< in the plan file, and of the facts about it: "registry"
    Database Databases::*member;
    QLatin1StringView usualName; ///< as the guides have it: "regdb"
    const char *holds;           ///< "Shared registry", to be translated
    const char *owner;           ///< "the mounted registry", to be translated
    QLatin1StringView purpose;   ///< "registry that all nodes mount", for files
    TableSource tables = TableSource::ServerScript;
    QLatin1StringView file{"master-datasources.xml"}; ///< where profiles edit its datasource
    /// Its datasource in a stock pack, or in what is added to one; empty where versions differ.
    QLatin1StringView source = {};
    QLatin1StringView jndiName = {};
    Presence presence = Presence::Required;
    bool isNeeded = true;     ///< else it counts only where the plan says something of it
    bool holdsEvents = false; ///< it counts only where the events are in a database
    bool mayBeFile = false;   ///< each node may have it in a file of its own
    /// How the ids of the products begin that have it; none: all do.
    std::array<QLatin1StringView, 2> products = {};

    bool isOf(const QString &product) const;
    /// Whether the plan needs it on a server.
    bool counts(const ClusterPlan &plan) const;
    /// The key of its name in the plan file.
    QString where() const;
};
std::span<const SharedDatabase> sharedDatabases();

/// The key of a connection's value: "connections/main/port".
QString connectionKey(const DatabaseConnection &connection, QLatin1StringView value);
/// The same of the first connection, whatever it is called: "connections/*/port".
QString connectionKey(QLatin1StringView value);
/// `key` as connectionKey() has it for the first connection.
QString withStar(const ClusterPlan &plan, const QString &key);

/// A node's own database, as it is opened.
Database ownDatabase(const ClusterPlan &plan, const NodePlan &node);
/// The JDBC URL of a database: of a shared one, or of a node's own.
QString jdbcUrl(const ClusterPlan &plan, const Database &database);
QString jdbcUrl(const ClusterPlan &plan, const NodePlan &node);
/// The plan as one of its servers sees it: that connection, and what lies on it.
ClusterPlan onlyOn(const ClusterPlan &plan, const DatabaseConnection &connection);
/// The name of the password of a connection's account (secrets.h).
QString passwordName(const ClusterPlan &plan, const DatabaseConnection &connection);
/// The password of a connection's account. Connections of one account need it only once.
std::optional<QString> passwordOf(const ClusterPlan &plan, const Secrets &secrets,
                                  const DatabaseConnection &connection);
/// The passwords as onlyOn() gives the plan: its account is the first connection's there.
Secrets secretsOn(const ClusterPlan &plan, const Secrets &secrets,
                  const DatabaseConnection &connection);
/// The passwords that are needed for the connections of the plan, by their names.
QStringList databasePasswordNames(const ClusterPlan &plan);
/// The name of the password of an account that only this purpose has: "databases.users.password".
QString databasePasswordName(const QString &purpose);
/// Those of the accounts that the shared databases have beside their connection's. One that is not
/// given is that of the connection.
QStringList accountPasswordNames(const ClusterPlan &plan);
/// The key that the password of that name belongs to: "connections/*/password".
QString passwordKey(const QString &passwordName);
/// What its server calls it: where a database is an account, that.
QString nameOf(const ClusterPlan &plan, const Database &database);
/// The account that opens it.
QString userOf(const ClusterPlan &plan, const Database &database);
/// The account that opens a node's own.
QString userOf(const ClusterPlan &plan, const NodePlan &node);

/// Where new plans put /_system/config in the mounted registry; empty: at that path. API Manager,
/// Identity Server and ESB have one too, which must be another where they share that database
/// (facts: registry, config registry).
QString usualConfigPath(const QString &product);

/// The names of all shared databases, also of those that do not count.
QStringList sharedNames(const ClusterPlan &plan);

/// "das" and the node's id, as the guides call its own database; a number follows where another
/// database has that name.
QString usualLocalName(const ClusterPlan &plan, qsizetype node);

} // namespace das
