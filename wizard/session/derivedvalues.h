#pragma once

/// \file
/// Derives plan values from other plan values, so that the user does not have to enter them. For
/// example, the ZooKeeper quorum comes from the hosts table, and the first receiver commits to
/// Subversion. PlanSession applies these rules after each edit; new plans and nodes start with
/// them.
#include "plan/clusterplan.h"

#include <QStringList>

namespace das {

/// The Hazelcast cluster domain of a new plan. When the plan is first saved, this default is
/// replaced with a domain that is based on the file name.
inline constexpr QLatin1StringView kNewPlanDomain{"wso2.das.domain"};

/// Fills in each empty setting of the plan and its nodes that can be computed from other settings.
void fillDerivedValues(ClusterPlan &plan);
/// Fills in the empty host names and installation folder of a node that is not yet in the plan.
void fillDerivedValues(const ClusterPlan &plan, NodePlan &node);
/// Updates the computed settings after the plan has changed from `before` to `after`. Values that
/// the user entered are kept. The paths of installation folders are updated only if
/// `mayChangeHomePaths` is true, because the folders may already exist.
void updateDerivedValues(const ClusterPlan &before, ClusterPlan &after, bool mayChangeHomePaths);

/// Returns the plan keys of the jar settings that are empty, such as "connections/main/driverJar".
QStringList emptyJarSettingKeys(const ClusterPlan &plan);

} // namespace das
