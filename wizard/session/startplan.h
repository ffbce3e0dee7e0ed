#pragma once

#include "plan/clusterplan.h"

namespace das {

/// The plan that a pattern begins with: its nodes by name and role, either with the values of the
/// guide or with everything else to be filled in. A custom plan without values has no nodes.
ClusterPlan startPlan(Pattern pattern, bool withSampleValues, const QString &productId);

/// The same for another pattern or other values in place of `before`: a pack that was chosen stays.
ClusterPlan restartedPlan(const ClusterPlan &before, Pattern pattern, bool withSampleValues);

/// Makes the plan one for another product. While nothing in it is the user's own it begins anew, by
/// the pattern that is usual for that product if the present one was not chosen, or cannot be kept.
void changeProduct(ClusterPlan &plan, const QString &productId);

/// Whether nothing in the plan is the user's own: it is still a startPlan(), of whatever pattern,
/// product and pack.
bool isStartPlan(const ClusterPlan &plan);
/// The same, of the plans with sample values only.
bool isSampleStartPlan(const ClusterPlan &plan);

/// The product of the first plan, until another or a pack is chosen.
QString defaultProductId();

/// What one begins with: a plan for the product of the last one, in the pattern that it usually
/// has.
ClusterPlan newPlan();
/// The product of a plan that was opened or saved.
void rememberProduct(const QString &productId);

} // namespace das
