#pragma once

/// \file
/// Writes das-setup/node.txt, the record of a bundle. It has all that node.sh knows about the node.
/// resources/node/README.md describes its lines.

#include "setup/output/nodeneeds.h"

namespace das {

/// Tells which set of bundles, or which run, a bundle belongs to.
struct BundleStamp {
    QString deployment; ///< The result of deploymentIdAt().
    /// These members are set only by a run. See NodeRecord.
    QString runId = {};
    QString author = {};
    QString clusterId = {};
    RestartNeed restartNeed = RestartNeed::ThisServer;
    QString reason = {}; ///< See DeploymentInput::reason.
};

/// Returns the stamp for a new set of bundles. Its time is the present, or that of the environment
/// variable SOURCE_DATE_EPOCH, which makes the bundles reproducible.
BundleStamp newBundleStamp();

QByteArray recordText(const NodeNeeds &needs, const NodePlan &node, const ChangeSet &changes,
                      const BundleStamp &stamp);

} // namespace das
