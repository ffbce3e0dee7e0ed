#pragma once

/// \file
/// The state that the drawing shows on top of the plan. It comes from the plan's issues, from
/// connection tests, from a deployment in progress, or from the diagnosis of the running cluster.

#include "base/plan/clusterplan.h"
#include "base/plan/issue.h"

#include <QMap>

namespace das {

/// The mark that the card of a node or a service has in the drawing of a change.
enum class CardChange : quint8 { None, New, Changed, Removed };

/// The status that the cluster diagram shows for one node, service, ZooKeeper server or arrow.
struct DiagramElementState {
    State mark = State::None;
    /// The status text that the diagram shows, such as "Running". If it is empty, the diagram shows
    /// a default text for the element's State, such as "Not tested".
    QString status = {};
    QString issue = {};              ///< The message of the worst issue.
    QStringList failoverStates = {}; ///< For example, "Active" and "Spark standby".
    bool reachable = true;           ///< False if a connection test got no response.
    QString product = {};            ///< The name that a service has reported, such as "MariaDB".
    QString version = {}; ///< The version that a service has reported, such as "10.11.19".
    std::optional<bool> isEncrypted = {}; ///< Set if a test has seen how the nodes connect.
    CardChange change = CardChange::None;
    QStringList changeLines = {}; ///< Lines such as "Database host: db1 → db2".

    bool operator==(const DiagramElementState &) const = default;
};

struct TopologyState {
    /// The state of each element of the drawing. The key is the ID of a card or an arrow, or the
    /// zooKeeperServerKey() of a ZooKeeper server.
    QMap<QString, DiagramElementState> elements;
    // These members count the errors, warnings and hints of the whole plan.
    int errorCount = 0;
    int warningCount = 0;
    int hintCount = 0;
    /// True if the drawing shows a change. It then leaves out the details of all that stays.
    bool showsChange = false;
    QList<NodePlan> removedNodes = {};
    QStringList clusterChangeLines = {}; ///< The changes that belong to no card.

    DiagramElementState element(const QString &id) const { return elements.value(id); }
    bool operator==(const TopologyState &) const = default;
};

inline constexpr QLatin1StringView kDatabaseCardId{"service:mysql"};
inline constexpr QLatin1StringView kZooKeeperCardId{"service:zookeeper"};
inline constexpr QLatin1StringView kHBaseCardId{"service:hbase"};
inline constexpr QLatin1StringView kHdfsCardId{"service:hdfs"};
inline constexpr QLatin1StringView kLoadBalancerCardId{"service:load-balancer"};
inline constexpr QLatin1StringView kSubversionCardId{"service:svn"};

// The IDs of the arrows along an event's path: to a receiver, into the event store, and into the
// index.
inline constexpr QLatin1StringView kPublisherToReceiverArrowId{"flow:publish"};
inline constexpr QLatin1StringView kReceiverToStoreArrowId{"flow:store"};
inline constexpr QLatin1StringView kStoreToIndexerArrowId{"flow:index"};

/// Returns the ID of the diagram's box for the database server of `connection`. For the plan's
/// first connection, the ID is kDatabaseCardId.
QString databaseCardId(const ClusterPlan &plan, const QString &connection);
/// Returns the ID of the diagram's box for the database or HBase server that stores the events.
QString eventStoreBoxId(const ClusterPlan &plan);
/// Returns the key of a ZooKeeper server in TopologyState::elements.
QString zooKeeperServerKey(const QString &hostAndPort);

/// Returns the IDs of the nodes' boxes in the diagram, such as "node:receiver1", in plan order. If
/// a node's name is empty or a duplicate, its position in the plan is appended to the ID.
QStringList nodeBoxIds(const ClusterPlan &plan);

/// Returns the ID of the diagram's box to which the plan setting `where`, such as "nodes/0/ip",
/// belongs. Returns an empty string for a setting of the whole cluster.
QString boxIdForPlanKey(const QString &where, const ClusterPlan &plan);

/// Returns the drawing's state before any connection test. Nodes and services show their errors and
/// warnings from `issues`, and the remaining services appear as not tested.
TopologyState topologyState(const ClusterPlan &plan, const QList<Issue> &issues);

} // namespace das
