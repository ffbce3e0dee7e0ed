#pragma once

#include "work/clusterwork.h"

namespace das {

/// A new folder for snapshots whose plan has no file yet, in the user's cache; not created.
QString newSnapshotFolder();

/// The plan as it is saved in `planFile`: its snapshots, whose paths are absolute, are named
/// relative to that file, so that both can be handed over. Those from elsewhere are copied to
/// NAME.snapshots/NODE.snapshot beside it.
Result<ClusterPlan> withSnapshotsBeside(const QString &planFile, ClusterPlan plan);

/// Saves the files of the product pack that the plan changes, with masked passwords, as
/// NAME.originals beside the plan file: enough for a colleague to review it.
Result<> keepOriginals(const ClusterWork &work);

/// The work of a preview: where the pack is not on this computer, it starts from those files.
ClusterWork asPreview(ClusterWork work);

} // namespace das
