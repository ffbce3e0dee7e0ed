#pragma once

/// \file
/// Reviews a set of bundles before it is created. If the output folder has earlier bundles of the
/// cluster, the new ones are reviewed as a change. Nobody knows whether those were installed, so
/// the review also names all that a node without them may lose.

#include "setup/output/handover.h"
#include "setup/review/pendingchanges.h"
#include "setup/review/review.h"

namespace das {

struct BundleReview {
    Review review = {}; ///< It has only the risks that the sender must accept.
    PasswordRequest missingPasswords = {};
    /// Translated warnings about keys and passwords that differ from those of the nodes' files on
    /// this computer, or else from those of their earlier bundles.
    QStringList secretWarnings = {};
    std::optional<EarlierHandover> earlier = {};
};

/// Returns the review of the bundles that writeBundles() would create in `folder`, which may be
/// empty. Fails as reviewOffline() does.
Result<BundleReview> reviewBundles(const DeploymentInput &input, const QString &folder,
                                   const ProgressCallback &progress = {});

/// Returns the newest set of bundles that `folder` has for the nodes of `plan`. The keys of
/// PastDeployment::backups are its nodes. Unreadable zips and those of other clusters do not count.
std::optional<PastDeployment> deploymentOfBundles(const ClusterPlan &plan, const QString &folder);

} // namespace das
