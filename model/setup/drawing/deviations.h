#pragma once

/// \file
/// Compares the nodes of a plan with each other. A value that only a few nodes have is valid, but
/// it is often a typing error. The drawing marks such values, and the review asks about them.

#include "base/plan/clusterplan.h"

namespace das {

/// A value in which a node can differ from the others.
enum class NodeProperty : quint8 {
    Name,
    RoleCount,
    Network,
    Folder,
    ClusterPort,
    PortOffset,
    Heap
};

/// A value of a node that differs from that of comparable nodes. It is a question to the user, and
/// never prevents a deployment.
struct Deviation {
    NodeProperty property = NodeProperty::Name;
    /// The position of the node in the plan. If only two nodes were compared, either can be wrong,
    /// so the position of the other one follows.
    QList<qsizetype> nodeIndexes;
    QString where;       ///< The path of the first node's setting, such as "nodes/3/ip".
    QString summary;     ///< For example, "indexer2 is in another network".
    QString explanation; ///< For example, "6 other nodes are in 192.0.2.x."
};

/// Returns the deviations of `plan`, ordered by property and then by node.
///
/// A value is not a deviation if many nodes have it, or if the nodes of one role agree on it. Nodes
/// that share a host need their own ports and folders, so those are not compared.
QList<Deviation> findDeviations(const ClusterPlan &plan);

/// Returns the value of `property` for each node, in the form in which nodes are compared. A
/// network is like "192.0.2.x". A folder that contains the node's name or number, as other nodes'
/// folders do, is like "/home/<node>/das". A value that is not set is empty.
QStringList comparableValues(const ClusterPlan &plan, NodeProperty property);

/// Returns the most frequent of `values`, or std::nullopt if there are several and all differ.
std::optional<QString> usualValue(const QStringList &values);

/// Returns the path of the setting from which `property` comes, such as "nodes/3/ip".
QString settingPath(qsizetype nodeIndex, NodeProperty property);

/// Returns the role under which `node` is drawn, or std::nullopt if it has none. Of several roles,
/// that is the one in its name, or else the first of receiver, analyzer, indexer and dashboard.
std::optional<Role> mainRole(const ClusterPlan &plan, const NodePlan &node);

} // namespace das
