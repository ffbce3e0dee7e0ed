#pragma once

#include "base/plan/clusterplan.h"
#include "base/plan/secrets.h"

namespace das::test {

/// Returns the sample plan with seven nodes and saves it as cluster.dasplan in `folder`. Unpacks
/// the sample pack into an installation folder below `folder` for each node.
///
/// Each node makes a deployment slower, so a test should name the nodes that it needs in `nodeIds`.
/// The first node of such a plan also takes the roles that the others lack.
ClusterPlan samplePlanWithHomes(const QString &folder, const QStringList &nodeIds = {});

/// Returns the path of the plan file that samplePlanWithHomes() saves in `folder`.
QString samplePlanPath(const QString &folder);

/// Writes the files that `plan` needs straight into its installation folders, as an administrator
/// would who configures the nodes by hand. Aborts on failure.
void configureByHand(const ClusterPlan &plan, const Secrets &secrets);

/// Returns `plan` as an import finds it in folders that were configured by hand: without the values
/// that no file has, and with the record of the imported settings.
ClusterPlan asImported(ClusterPlan plan);

/// Gives each node of `plan` its own ports. Simulated hosts that share a network need this, because
/// the host check would find the ports of the other nodes in use.
void giveNodesDistinctPorts(ClusterPlan &plan);

} // namespace das::test
