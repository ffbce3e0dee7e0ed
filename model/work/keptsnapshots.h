#pragma once

#include "work/clusterwork.h"

namespace das {

/// A new folder for snapshots whose plan has no file yet, in the user's cache; not created.
QString newSnapshotFolder();

/// The plan as it is saved in `planFile`: its snapshots, whose paths are absolute, are named
/// relative to that file, so that both can be handed over. Those from elsewhere are copied to
/// NAME.snapshots/NODE.snapshot beside it.
Result<ClusterPlan> withSnapshotsBeside(const QString &planFile, ClusterPlan plan);

} // namespace das
