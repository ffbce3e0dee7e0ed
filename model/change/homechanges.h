#pragma once

#include "change/computechanges.h"

namespace das {

/// Returns the file changes that bring the installation folder `home` of `node` in line with the
/// plan. Fails if the backups cannot be read or the changes cannot be computed.
///
/// The plan is applied to the original files from the backups, which reverts the edits of earlier
/// plans. A change with empty new content removes the file. Added jars and manually edited files
/// are not reverted. If an earlier plan installed a keystore and this plan has none, nothing is
/// reverted, so that the node keeps its key.
///
/// This function points `changeCalculator` at other input files. Call its setPack() before using it
/// again.
Result<NodeChanges> computeInstallationFolderChanges(NodeChangeCalculator &changeCalculator,
                                                     const NodePlan &node, const PackSource &home);

} // namespace das
