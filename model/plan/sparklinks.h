#pragma once

#include "plan/clusterplan.h"

#include <QStringList>

namespace das {

/// Returns whether Spark's executors run on `node`. They run on the analyzers, unless the plan uses
/// an external Spark cluster.
bool runsSparkWorker(const ClusterPlan &plan, const NodePlan &node);

/// Returns the paths at which `node` needs a symbolic link to its installation folder.
///
/// The Spark driver sends its own file paths to the executors on all analyzer nodes. Each analyzer
/// therefore needs a link at the installation path of every other analyzer, unless that path
/// already exists on its host (facts: spark, different folders).
QStringList symlinkPathsForSpark(const ClusterPlan &plan, const NodePlan &node);

} // namespace das
