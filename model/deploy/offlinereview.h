#pragma once

/// \file
/// Reviews a plan without running anything on a node, for bundles and for previews. The result is
/// the review of a deployment, without the parts that only a node can tell, such as its server.

#include "deploy/pendingchanges.h"
#include "deploy/review.h"

namespace das {

struct OfflineReview {
    Review review;
    PasswordRequest missingPasswords;
};

/// Returns the review of the nodes of `baselines`, which are files on this computer. Fails if a
/// file cannot be read or edited, or if `progress` cancels.
Result<OfflineReview> reviewOffline(const DeploymentInput &input, QList<Baseline> baselines,
                                    const ProgressCallback &progress = {});

} // namespace das
