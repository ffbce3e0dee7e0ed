#pragma once

/// \file
/// Creates the texts with which the Review page summarizes what the next deployment will change.

#include "setup/review/review.h"

namespace das {

/// Returns "No pending changes" or a text such as "28 files on 7 nodes will change".
QString pendingChangesHeadline(const Review &review);

/// Returns a line for each value that changes on nodes which have stored no plan, such as
/// "carbon.xml: 0 → 1 (node1)". Nodes that are configured for the first time share one line.
QStringList describeChangesWithoutStoredPlan(const Review &review);

/// Returns the lines with which the result will name the jars, the key and the certificate that
/// change along with settings or passwords. If only files change,
/// describeChangesWithoutStoredPlan() names them.
QStringList describeChangedJarsAndKey(const Review &review, const ClusterPlan &plan);

/// Returns the number of changes that the result will name, or 0 if only files change.
int countNamedChanges(const Review &review, const ClusterPlan &plan);

/// Returns a sentence that says whether the pending changes require a restart of running servers.
/// Nodes that are configured for the first time are ignored. Returns an empty string if no other
/// node changes.
QString restartRequirementText(const Review &review);

} // namespace das
