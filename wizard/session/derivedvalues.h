#pragma once

/// \file
/// Derives plan values from other plan values, so that the user does not have to enter them. For
/// example, the ZooKeeper quorum comes from the hosts table, and the first receiver commits to
/// Subversion. PlanSession applies these rules after each edit; new plans and nodes start with
/// them.
#include "plan/clusterplan.h"

#include <QStringList>

namespace das {

/// The cluster domain of a new plan. The first save replaces it with one based on the file name.
inline constexpr QLatin1StringView kNewPlanDomain{"wso2.das.domain"};

/// Fills in each derivable value of the plan and its nodes that is still empty.
void fillDerivedValues(ClusterPlan &plan);
/// Fills in the empty host names and installation folder of a node that is not yet in the plan.
void fillDerivedValues(const ClusterPlan &plan, NodePlan &node);
/// Recomputes each value in `after` that had its derived value in `before`. Values that the user
/// entered are kept. Installation folders may already exist, so they change only if `movesHomes`.
void updateDerivedValues(const ClusterPlan &before, ClusterPlan &after, bool movesHomes);

/// Returns the plan keys of the jar settings that are empty, such as "connections/main/driverJar".
QStringList emptyJarKeys(const ClusterPlan &plan);

} // namespace das
