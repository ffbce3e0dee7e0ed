#pragma once

/// \file
/// Reviews a plan without contacting a host, for bundles and for previews. The result is the review
/// of a deployment, without the parts that only a host can tell, such as the state of its server.

#include "setup/review/pendingchanges.h"
#include "setup/review/review.h"

namespace das {

struct OfflineReview {
    Review review = {};
    Comparison comparison = {};
};

/// Returns true if the script of a run can inspect the folder of `baseline` on this computer.
bool canInspectFolder(const Baseline &baseline);

/// Returns the databases that node.sh will find replaced when it installs a bundle with `settings`.
QList<ReplacedDatabase> findReplacedDatabases(const QList<RecordedSetting> &settings);

/// Returns the review of the nodes of `baselines`, which are files on this computer. Fails if a
/// file cannot be read or edited, or if `progress` cancels.
Result<OfflineReview> reviewOffline(const DeploymentInput &input, QList<Baseline> baselines,
                                    const ProgressCallback &progress = {});

} // namespace das
