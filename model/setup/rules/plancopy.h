#pragma once

/// \file
/// Creates the plan of a second cluster from that of a first one, for "New cluster like this one"
/// and `das-setup sample --like`. Setting::inCopy says what becomes of each value.

#include "base/plan/clusterplan.h"

namespace das {

/// Returns the plan of a new cluster like `original`, which is saved as `originalFile`. The result
/// has no name and no addresses of nodes, and its paths do not depend on the place of its file.
ClusterPlan copyForNewCluster(const ClusterPlan &original, const QString &originalFile);

/// Does what nameNewCluster() does for a `copy` of `original`. Its Subversion folder follows the
/// name too, unless the user has entered another one.
void nameCopy(ClusterPlan &copy, const ClusterPlan &original, const QString &clusterName);

/// Adapts the nodes' folders, the databases and the path of the registry in a copy whose product
/// was `previousProduct`. Does nothing if it still is.
void followChangeOfProduct(ClusterPlan &plan, const QString &previousProduct);

/// Returns a translated text that says that `copy` has the event store of `original`, and what to
/// do. The text is empty if each has its own.
QString describeSharedEventStore(const ClusterPlan &copy, const ClusterPlan &original);

} // namespace das
