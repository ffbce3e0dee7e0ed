#pragma once

#include "base/plan/clusterplan.h"

#include <functional>

namespace das::test {

using PlanMutation = std::function<void(ClusterPlan &)>;

struct Mistake {
    QString issueLine; ///< The severity, the ID and the key of the issue that must be reported.
    PlanMutation change;
};

/// Returns a plan without any issue. Nodes 0 and 1 are receivers, 2 and 3 analyzers, 4 and 5
/// indexers, and 6 and 7 dashboards.
ClusterPlan planWithoutIssues();

/// Returns the changes of planWithoutIssues() that each cause one issue.
QList<Mistake> mistakes();

} // namespace das::test
