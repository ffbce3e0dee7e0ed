#pragma once

/// \file
/// Finds the bundles with which new ones are compared.

#include "setup/change/deploymentinput.h"
#include "setup/output/clusterchange.h"
#include "setup/review/deploymenthistory.h"

namespace das {

/// The readable bundles of a cluster, as zips or in its written folders.
struct EarlierBundles {
    Installations state; ///< The nodes as they are after installing these bundles.
    QHash<QString, std::shared_ptr<const PackSource>> zipByNode; ///< By the node's present ID.
    std::optional<PastDeployment> newest;
    QList<ClusterChange> changes; ///< The changes that are known to have been made, oldest first.
};

/// Returns the set of DeploymentInput::previousZip, or else the zips in `folder`, or else the
/// written folders. Fails if that zip is of no use, or if the bundles are for another product.
Result<EarlierBundles> readEarlierBundles(const DeploymentInput &input, const QString &folder);

/// Fails unless `zip` is a bundle of the cluster of `plan`.
Result<> checkPreviousZip(const QString &zip, const ClusterPlan &plan);

} // namespace das
