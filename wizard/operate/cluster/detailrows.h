#pragma once

/// \file
/// Converts a diagnosis into the rows that ClusterPanel lists.

#include "frame/widgets/issuesview.h"
#include "operate/status/diagnosis.h"
#include "operate/status/testevent.h"

namespace das {

/// Returns each error and warning with its cause, its consequences and its remedy. If no node was
/// observed, returns only the reasons for that, which are not shown as errors of the cluster.
QList<IssueRow> rowsForCluster(const ClusterDiagnosis &cluster);
/// Returns a summary of the tables, and the age of the newest record in each.
QList<IssueRow> rowsForTables(const ClusterDiagnosis &cluster);
/// Returns the rows for all causes that affect `node`, including those outside it.
QList<IssueRow> rowsForNode(const NodeDiagnosis &node, const ClusterDiagnosis &cluster);
/// Returns a row for each server that the card `cardId` of the drawing stands for.
QList<IssueRow> rowsForServices(const QString &cardId, const ClusterDiagnosis &cluster,
                                const ClusterPlan &plan);
/// Returns a row for each step of a test event. Steps that have not passed come first. Within both
/// groups, the newest step comes first, and clean-up steps come last.
QList<IssueRow> rowsForTestEventSteps(QList<TestEventStep> eventSteps);
QList<IssueRow> rowsForAddresses(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
