#pragma once

/// \file
/// Creates the texts with which the Review page summarizes what the next deployment will change.

#include "review/changesjob.h"

namespace das {

/// Returns "No pending changes" or a text such as "28 files on 7 nodes will change".
QString pendingChangesHeadline(const ClusterPreview &preview);

/// Returns a line for each setting that differs from the plan that the nodes have stored, such as
/// "Database host: db1 → db2". For other nodes, the lines name files and values. Nodes that are
/// configured for the first time share one line.
QStringList changedSettingSummaryLines(const ClusterPreview &preview);

/// Returns a sentence that says whether the pending changes require a restart of running servers.
/// Nodes that are configured for the first time are ignored. Returns an empty string if no other
/// node changes.
QString restartRequirementText(const ClusterPreview &preview);

/// Returns sentences that name the baseline of the diffs, such as "Compared with the
/// installation folders on this computer."
QStringList describeDiffBaselines(const ClusterPreview &preview);

} // namespace das
