#pragma once

/// \file
/// Determines how the nodes are started: the command line of each node and the start order. The
/// runbook, the node bundles and the playbooks are generated from these functions.
#include "profile/productprofile.h"

namespace das {

/// Returns the Java system properties to set to true for a node with `roles` (facts: launcher,
/// flags). The list is empty if the node has all roles, or if the launcher has an
/// option for its single role.
QStringList startFlags(const ProductProfile &profile, Roles roles);

/// Returns true if Spark binds to the address in SPARK_LOCAL_IP, as it does from carbon-analytics
/// 1.2.7 on. Those versions are recognized by their write-optimized event store.
bool readsSparkLocalIp(const ProductProfile &profile);

/// Returns the value of SPARK_LOCAL_IP for the node, or an empty string if the node does not use
/// it. Without the variable, Spark binds to the most recently created interface, such as docker0.
QString sparkAddress(const ProductProfile &profile, const NodePlan &node);

/// Returns the launcher arguments that select the node's roles: an option such as -receiverNode, or
/// -D flags. Set `flagsInLauncher` if the node's launcher script already contains startFlags().
QStringList launcherOptions(const ProductProfile &profile, const NodePlan &node,
                            bool flagsInLauncher);

/// Returns the shell command that starts the node from its installation folder, such as
/// "sh bin/wso2server.sh -receiverNode start".
/// The command sets SPARK_LOCAL_IP if the node needs it.
QString startLine(const ProductProfile &profile, const NodePlan &node, bool flagsInLauncher);

/// Returns the nodes in groups that start together: receivers, analyzers, indexers, then
/// dashboards. Each node appears only in its earliest group. The node that commits artifacts to
/// Subversion is the first in its group.
QList<QList<NodePlan>> startOrder(const ClusterPlan &plan);

} // namespace das
