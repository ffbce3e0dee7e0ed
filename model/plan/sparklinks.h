#pragma once

#include "plan/clusterplan.h"

#include <QStringList>

namespace das {

/// Returns whether Spark's executors run on `node`. They run on the analyzers, unless the plan uses
/// an external Spark cluster.
bool runsSparkWorker(const ClusterPlan &plan, const NodePlan &node);

/// Returns the paths at which `node` needs a symbolic link to its installation folder.
///
/// The paths are the installation folders of the analyzers on other hosts. The links are needed
/// because the leading analyzer sends its own file paths to the Spark executors on all nodes
/// (facts: spark, different folders). Paths that are real folders on the node's host are omitted.
QStringList requiredSparkLinkPaths(const ClusterPlan &plan, const NodePlan &node);

} // namespace das
