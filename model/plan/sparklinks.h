#pragma once

#include "plan/clusterplan.h"

#include <QStringList>

namespace das {

/// Returns whether Spark's executors run on `node`. They run on the analyzers, unless the plan uses
/// an external Spark cluster.
bool runsSparkWorker(const ClusterPlan &plan, const NodePlan &node);

/// Returns the installation folders of other analyzers that `node` needs as symbolic links to its
/// own folder, because the leading analyzer passes its paths to all executors (facts: spark,
/// different folders). The folders of nodes on the same host are left out: they are real folders.
QStringList linkedHomes(const ClusterPlan &plan, const NodePlan &node);

} // namespace das
