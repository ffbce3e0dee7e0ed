#pragma once

#include "profile/productprofile.h"

namespace das {

/// The system properties that are true on a node with these roles (facts: launcher, flags), without
/// those that a profile option of the launcher covers; empty where an option or a plain start does
/// it.
QStringList startFlags(const ProductProfile &profile, Roles roles);

/// Whether Spark binds to the address in SPARK_LOCAL_IP: from analytics 1.2.7 on, which brought the
/// write-optimised store too.
bool readsSparkLocalIp(const ProductProfile &profile);

/// The address that Spark binds to on this node, for SPARK_LOCAL_IP: else it takes that of the
/// interface made last, docker0's for one. Empty where the version or the role does not read it.
QString sparkAddress(const ProductProfile &profile, const NodePlan &node);

/// What the launcher is told of the node's roles: its option for one role, or flags.
/// `flagsInLauncher`: the launcher of the bundle already carries startFlags().
QStringList launcherOptions(const ProductProfile &profile, const NodePlan &node,
                            bool flagsInLauncher);

/// How the node is started, from the folder above the launcher's: "sh bin/wso2server.sh
/// -receiverNode start", with sparkAddress() before it.
QString startLine(const ProductProfile &profile, const NodePlan &node, bool flagsInLauncher);

/// The nodes in the order in which they are started: receivers, analyzers, indexers, dashboards;
/// the committing node before the others of its role. Each inner list is started together.
QList<QList<NodePlan>> startOrder(const ClusterPlan &plan);

} // namespace das
