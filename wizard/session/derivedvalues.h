#pragma once

#include "plan/clusterplan.h"

#include <QStringList>

namespace das {

// What other values of a plan say already, so that nobody has to type it: the ZooKeepers are the
// hosts of the hosts table, the first one is the master of HBase and of HDFS, nodes are named and
// unpacked by their ids, the first receiver commits, and two analyzers are Spark masters.

/// The domain of a new plan until it is saved, which names it.
inline constexpr QLatin1StringView kNewDomain{"wso2.das.domain"};

/// Fills in such values where they are empty.
void deriveEmpty(ClusterPlan &plan);
/// The same for a node that is not in the plan yet.
void deriveEmpty(const ClusterPlan &plan, NodePlan &node);
/// Lets those that were as derived before a change follow it. What somebody has given stays, and so
/// do homes that may be there already, unless `movesHomes`.
void followChange(const ClusterPlan &before, ClusterPlan &after, bool movesHomes);

/// The keys of the jars that the plan may name and does not: "connections/main/driverJar".
QStringList unnamedJars(const ClusterPlan &plan);

} // namespace das
