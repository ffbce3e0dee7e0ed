#pragma once

#include "change/computechanges.h"

namespace das {

/// Returns the file changes that bring the installation folder `home` of `node` in line with the
/// plan. Fails if the backups cannot be read or the changes cannot be computed.
///
/// The changes start from the original files in the backups, so that edits of an earlier plan are
/// reverted. Added jars, and files that a user edited after their deployment, are not reverted. A
/// change with empty new content removes the file. If an earlier plan has installed a keystore and
/// this plan has none, the changes start from the current files instead, and the node keeps its
/// key.
///
/// This function replaces the pack of `changeCalculator`, so call setPack() before reusing it.
Result<NodeChanges> computeInstallationFolderChanges(NodeChangeCalculator &changeCalculator,
                                                     const NodePlan &node, const PackSource &home);

} // namespace das
