#pragma once

/// \file
/// Lists the servers outside the cluster that a plan names, and the hosts on which they and the
/// nodes run.

#include "base/plan/databases.h"
#include "base/profile/productprofile.h"

namespace das {

/// Says whether the written settings enforce encryption, or a test has seen it.
enum class Encryption : quint8 { Encrypted, NotEncrypted, NotKnown };

/// Returns "encrypted", "not encrypted" or "not known", translated.
QString encryptionText(Encryption encryption);

/// A database as the nodes reach it.
struct ServedDatabase {
    const SharedDatabase *shared = nullptr; ///< Null for the local registry of a node.
    QString name;
    QString url;
    bool hasOwnUrl = false; ///< True if the plan has a complete URL for it or for its connection.
};

/// One address of a server that is no node.
struct ExternalServer {
    enum class Kind : quint8 {
        Database,
        ZooKeeper,
        HBaseMaster,
        RegionServer,
        NameNode,
        DataNode,
        Subversion,
        Spark,
        LoadBalancer
    };
    /// Says what the check of a node's host does if it cannot connect.
    enum class Check : quint8 {
        Fail,
        Warn, ///< The node finds the server by itself, so the plan's address may be out of date.
        Skip, ///< The address is unknown, is not that of a TCP port, or is not used by the nodes.
    };

    Kind kind = Kind::Database;
    QString host = {};    ///< Empty if the plan does not know it.
    QString port = {};    ///< Empty if the plan does not know it.
    QString purpose = {}; ///< The name of the service, such as "HBase master".
    QString where = {};   ///< The plan key that has the address.
    Check check = Check::Fail;
    Encryption encryption = Encryption::NotEncrypted;
    /// For a database server, its name in the result of withConnectionsAddedFromJdbcUrls().
    QString connection = {};
    QList<ServedDatabase> databases = {};

    bool isUsedByAllNodes() const { return kind != Kind::Spark && kind != Kind::LoadBalancer; }
    bool isOfHadoop() const { return kind >= Kind::ZooKeeper && kind <= Kind::DataNode; }
    /// Returns true if both are servers of one service, so that one can stand in for the other.
    bool isPeerOf(const ExternalServer &other) const
    {
        return kind == other.kind && connection == other.connection;
    }
};

/// Returns the servers of the databases, of Hadoop, of Subversion and of an external Spark, and the
/// load balancer. `plan` must have its own JDBC URLs, which withConnectionsAddedFromJdbcUrls()
/// removes.
QList<ExternalServer> externalServers(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns true if `host` has the shape of an IPv4 address. It need not be a valid one.
bool isDottedAddress(const QString &host);

/// Returns a text that is equal for two names or addresses if the plan shows that they mean one
/// host. That is the IP address, if the plan has one. No name is resolved.
QString hostIdentity(const ClusterPlan &plan, const QString &name);

struct PlanHost {
    QString identity; ///< The result of hostIdentity().
    QList<qsizetype> nodeIndexes = {};
    QList<ExternalServer> servers = {};
};

/// Returns the hosts of the nodes, and then those that have only `servers`. A node or a server
/// without an address has no host.
QList<PlanHost> hostsOfPlan(const ClusterPlan &plan, const QList<ExternalServer> &servers);

} // namespace das
