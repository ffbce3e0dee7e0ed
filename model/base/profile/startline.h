#pragma once

/// \file
/// Determines the command that starts each node, and the order in which the nodes start. The
/// generated instructions and start scripts use these functions.
#include "base/profile/productprofile.h"

namespace das {

/// Returns the Java system properties, such as "disableIndexing", that must be set to true so that
/// a server performs only `roles`. The list is empty if `roles` contains all roles. It is also
/// empty if the start script has an option for the role, such as -receiverNode
/// (facts: launcher, flags).
QStringList javaPropertiesForRoles(const ProductProfile &profile, Roles roles);

/// Returns the address to put in the environment variable SPARK_LOCAL_IP, or an empty string if the
/// node does not need it, or if its host may lack the address. The variable keeps Spark from
/// binding to an interface such as docker0.
QString sparkBindAddress(const ProductProfile &profile, const NodePlan &node);

/// Returns the start script's arguments that select the node's roles: an option such as
/// -receiverNode, or -D flags. If `areRolesSetInStartScript` is true, the -D flags are omitted
/// because the script already contains them.
QStringList launcherOptions(const ProductProfile &profile, const NodePlan &node,
                            bool areRolesSetInStartScript);

/// Returns the shell command that starts the node from its installation folder, such as
/// "sh bin/wso2server.sh -receiverNode start".
/// The command sets SPARK_LOCAL_IP if the node needs it.
QString startCommandLine(const ProductProfile &profile, const NodePlan &node,
                         bool areRolesSetInStartScript);

/// Returns the nodes in groups, in the order in which they must start: receivers, analyzers,
/// indexers, then dashboards. A node with several roles appears only in its earliest group. The
/// node that commits to Subversion comes first within its group.
QList<QList<NodePlan>> startOrder(const ClusterPlan &plan);

/// Returns the IDs of all nodes in groups, in the order of a new cluster's first start. Unlike in
/// startOrder(), the node of firstCommitterId() starts alone, and nodes without a role come last.
QList<QStringList> firstStartOrder(const ClusterPlan &plan);

/// Returns the receivers in the order in which a publisher's URL lists them. That is their start
/// order, because the one that starts first becomes active, and the standby must get no events
/// (facts: event processing, events to the standby).
QList<NodePlan> receiversInPreferredOrder(const ClusterPlan &plan);

/// Returns the ID of the first of receiversInPreferredOrder(), or an empty string if there is none.
QString preferredReceiverId(const ClusterPlan &plan);

/// Returns true if `node` belongs in the list of well-known members. Other nodes join the cluster
/// through a well-known member (facts: clustering, members).
bool isWellKnownMember(const ClusterPlan &plan, const NodePlan &node);

/// Returns the ID of the node that must fill an empty Subversion repository before any other node
/// starts (facts: subversion, first commit). Returns an empty string if no node commits, or if that
/// node cannot start first because it is not a well-known member.
QString firstCommitterId(const ClusterPlan &plan);

} // namespace das
