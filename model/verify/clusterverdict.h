#pragma once

/// \file
/// Finds issues in the logs of all nodes together. diagnose() combines the result with what the
/// hosts have observed about their processes, ports and files.

#include "plan/clusterplan.h"
#include "profile/productprofile.h"
#include "verify/clusterlinks.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace das {

/// The IDs of the search index issues that the deployment code looks for on the nodes.
inline constexpr QLatin1StringView kDroppedIndexerIssueId{"index.dropped"};
inline constexpr QLatin1StringView kUnownedShardsIssueId{"index.shards"};

/// The conclusions from the logs about one node.
struct NodeVerdict {
    QString node;
    bool isDown = false; ///< True if the server has stopped or the other nodes have lost it.
    QStringList members; ///< The nodes that the logs show in one cluster with this one.
    QList<Issue> issues; ///< Sorted by severity. A cause comes before its consequences.
};

/// Returns one verdict for each node of `plan`. `nodes` has the facts of each node's log in the
/// same order, or the reason why the node has no log.
QList<NodeVerdict> evaluateClusterLogs(const ProductProfile &profile, const ClusterPlan &plan,
                                       const QList<Result<LogFacts>> &nodes,
                                       const ProcessObservations &processes = {});

/// Returns the issue IDs of all log checks. The IDs of known error messages are not included.
QStringList logCheckIds();

} // namespace das
