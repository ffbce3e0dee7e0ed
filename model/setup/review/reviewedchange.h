#pragma once

#include "setup/output/clusterchange.h"
#include "setup/review/review.h"

namespace das {

/// Returns the change that `review` describes for `plan`, with the risks of `review` as confirmed.
/// The caller sets the ID, and what is known of the earlier plan.
ClusterChange changeOfReview(const Review &review, const ClusterPlan &plan);

/// Returns the changes that a deployment has saved in the installation folder `folder`, oldest
/// first.
QList<ClusterChange> readChangesOfFolder(const QString &folder);

} // namespace das
