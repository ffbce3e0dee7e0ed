#pragma once

/// \file
/// Creates the texts with which the Review page summarizes what the next deployment will change.

#include "review/changesjob.h"

namespace das {

/// Returns the display name of a changed setting, such as "Auto commit" for "sync.autoCommit".
QString changedSettingTitle(const QString &editId);

/// Returns "No pending changes" or a text such as "28 files on 7 nodes will change".
QString pendingChangesHeadline(const ClusterPreview &preview);

/// Returns a line for each value that changes, such as "JDBC URL: db1 → db2 (7 nodes)". Nodes that
/// are configured for the first time share one line. If there are too many values, the last line
/// says how many were omitted.
QStringList changedSettingSummaryLines(const ClusterPreview &preview);

/// Returns a sentence that says whether the pending changes require a restart of running servers.
/// Nodes that are configured for the first time are ignored. Returns an empty string if no other
/// node changes.
QString restartRequirementText(const ClusterPreview &preview);

/// Returns sentences that name the baseline of the diffs, such as "Compared with the last
/// deployment from this computer."
QStringList describeDiffBaselines(const ClusterPreview &preview);

} // namespace das
