#pragma once

/// \file
/// Computes default values for some plan settings from other settings, so that the user does not
/// have to enter them. For example, a node's host name comes from its
/// ID. PlanSession updates these defaults after each change to the plan.
#include "base/plan/clusterplan.h"

#include <QStringList>

namespace das {

/// Fills in each empty setting of the plan and its nodes that can be computed from other settings.
void fillDerivedValues(ClusterPlan &plan);
/// Fills in the empty host names and installation folder of a node that is not yet in the plan.
void fillDerivedValues(const ClusterPlan &plan, NodePlan &node);
/// Updates the computed defaults, such as host names, after the plan was edited from `before` to
/// `after`. Values that the user entered are kept. Pass false for `mayChangeInstallationFolders` if
/// the nodes' installation folders may already exist; their paths then stay unchanged.
void updateDerivedValues(const ClusterPlan &before, ClusterPlan &after,
                         bool mayChangeInstallationFolders);

/// Returns the setting paths of the jar fields that are empty, such as
/// "connections/main/driverJar".
QStringList emptyJarSettingKeys(const ClusterPlan &plan);

} // namespace das
