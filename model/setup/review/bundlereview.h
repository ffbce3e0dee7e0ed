#pragma once

/// \file
/// Reviews a set of bundles before it is created. If the output folder has earlier bundles of the
/// cluster, or else if its folders were written, the new ones are reviewed as a change. Nobody
/// knows whether those were installed, so node.sh names all that changes on its own node.

#include "setup/output/handover.h"
#include "setup/review/pendingchanges.h"
#include "setup/review/review.h"

namespace das {

struct BundleReview {
    Review review = {}; ///< It has only the risks that the sender must accept.
    PasswordRequest missingPasswords = {};
    Secrets earlierPasswords = {};  ///< The earlier bundles' passwords, if one changes.
    bool needsFirstKeyPair = false; ///< See Comparison::needsFirstKeyPair.
    /// Translated warnings about keys and passwords that differ from those of the nodes' files on
    /// this computer, or else from those of their earlier bundles.
    QStringList secretWarnings = {};
    /// The earlier changes, oldest first, and then that of these bundles. Bundles that differ in
    /// nothing take the place of those that they repeat, whose steps nobody may have seen yet.
    QList<ClusterChange> changes = {};

    /// Returns the details for writeBundles(), once the user has accepted the risks of the review,
    /// and possibly a failed test.
    RunbookDetails runbookDetails(const Readiness &readiness, bool acceptsFailedTest) const;
};

/// Returns the review of the bundles that writeBundles() would create in `folder`, which may be
/// empty. Fails as reviewOffline() does.
Result<BundleReview> reviewBundles(const DeploymentInput &input, const QString &folder,
                                   const ProgressCallback &progress = {});

} // namespace das
