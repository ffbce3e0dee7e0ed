#pragma once

/// \file
/// Creates the plan that a user starts from. The window and `das-setup sample` have the same one.

#include "base/plan/clusterplan.h"

namespace das {

/// The product of a new plan, unless the user has chosen another one.
inline const QString kDefaultProductId = u"wso2das-3.1.0"_s;

/// Returns a new plan with the nodes and roles of a deployment pattern. Addresses and hosts are
/// left empty, and the Custom pattern has no nodes.
ClusterPlan createInitialPlan(Pattern pattern, const QString &productId);

/// Returns the initial plan, completed with the example addresses and hosts of samplePlan().
ClusterPlan createExamplePlan(Pattern pattern, const QString &productId);

/// Returns the Hazelcast clustering domain for a cluster name: "Sales" yields "sales.das.domain".
/// The name is included because clusters in the same network need different domains.
QString clusteringDomainForName(const QString &clusterName);

/// Names a cluster that was never deployed. Its domain follows the name, and so do the databases
/// that still have their default names.
void nameNewCluster(ClusterPlan &plan, const QString &clusterName);

} // namespace das
