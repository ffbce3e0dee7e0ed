#pragma once

#include "base/pack/packinspection.h"
#include "setup/change/baseline.h"

namespace das {

/// Returns the value of PackInspectionResults::peers for a deployment that starts from `baselines`.
/// The folders that `homes` shows to be configured are not read again.
QHash<QString, CopiedPeer> findCopiedPeers(const DeploymentInput &input, QList<Baseline> baselines,
                                           const QHash<QString, PackInspectionResult> &homes = {});

/// An overload for all nodes, which start from their files on this computer or else from the pack.
QHash<QString, CopiedPeer> findCopiedPeers(const DeploymentInput &input,
                                           const QHash<QString, PackInspectionResult> &homes);

/// Inspects the product pack and the nodes' files on this computer, and finds the peers that the
/// new nodes copy. The function blocks on file access.
PackInspectionResults inspectKnownFiles(const DeploymentInput &input);

} // namespace das
