#pragma once

#include "base/plan/clusterplan.h"

#include <QStringList>

namespace das {

/// Returns whether Spark's executors run on `node`. They run on the analyzers, unless the plan uses
/// an external Spark cluster.
bool runsSparkWorker(const ClusterPlan &plan, const NodePlan &node);

/// Returns true if two analyzers have the same address. One link cannot lead to both of them, so
/// such a cluster relies on symlinkPathsForSpark() alone (facts: spark, symbolic link).
bool doAnalyzersShareHost(const ClusterPlan &plan);

/// Returns the path of Spark's symbolic link. Returns an empty string if the plan has no link, or
/// if two analyzers share a host.
QString sparkLinkPath(const ClusterPlan &plan);

/// Returns the paths at which `node` needs a symbolic link to its installation folder.
///
/// The Spark driver on one analyzer node sends its own file paths to the other analyzers. For
/// example, if another analyzer is installed in /opt/das2, then /opt/das2 must also exist on the
/// host of `node`. No link is needed if a node on that host is installed there
/// (facts: spark, different folders).
QStringList symlinkPathsForSpark(const ClusterPlan &plan, const NodePlan &node);

} // namespace das
