#pragma once

/// \file
/// Finds issues in the logs of all nodes together. diagnose() combines the result with what the
/// hosts have observed about their processes, ports and files.

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"
#include "operate/logs/clusterlinks.h"
#include "operate/status/clusterissue.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace das {

/// The IDs of two search index issues that a deployment checks for: a node is missing from
/// the group of indexers, and index shards have no running owner.
inline constexpr QLatin1StringView kDroppedIndexerIssueId{"index.dropped"};
inline constexpr QLatin1StringView kUnownedShardsIssueId{"index.shards"};

/// The status and issues of one node, according to the logs of all nodes.
struct NodeLogAssessment {
    QString node;
    bool isDown = false; ///< True if the server has stopped or the other nodes have lost it.
    QStringList members; ///< The nodes that the logs show in one cluster with this one.
    bool isCoordinator = false;
    bool isSparkLeader = false;
    QList<ClusterIssue> issues; ///< Sorted by severity. A cause comes before its consequences.
};

/// Analyzes the logs of all nodes, and returns the status and issues of each node of `plan`. For
/// each node, in plan order, `nodes` contains the parsed log or the reason why there is none.
QList<NodeLogAssessment> evaluateClusterLogs(const ProductProfile &profile, const ClusterPlan &plan,
                                             const QList<Result<LogFacts>> &nodes,
                                             const ProcessObservations &processes = {});

/// Returns the IDs of all issues that the log checks can report. The IDs of the error messages in
/// knownerrors.xml are not included.
QStringList logCheckIds();

} // namespace das
