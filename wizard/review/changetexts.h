#pragma once

/// \file
/// Describes pending changes in plain words.

#include "review/changesjob.h"

namespace das {

/// Returns a name for the value that an edit sets, such as "Auto commit" for "sync.autoCommit".
QString editTitle(const QString &editId);

/// Returns "No pending changes" or a text such as "28 files on 7 nodes will change".
QString pendingChangesHeadline(const ClusterPreview &preview);

/// Returns a line for each value that changes, such as "JDBC URL: db1 → db2 (7 nodes)". Nodes that
/// are configured for the first time share one line. The last line counts what does not fit.
QStringList changedValueLines(const ClusterPreview &preview);

/// Returns a sentence about what the changes mean for running servers. It is empty if no node that
/// is already configured changes.
QString restartSentence(const ClusterPreview &preview);

/// Returns one sentence for each kind of baseline with which the plan was compared, such as the
/// original files.
QStringList baselineSentences(const ClusterPreview &preview);

} // namespace das
