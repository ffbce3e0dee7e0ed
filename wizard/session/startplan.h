#pragma once

#include "plan/clusterplan.h"

namespace das {

/// Returns the initial plan for a deployment pattern, with its nodes and their roles. With
/// `withSampleValues` it is the complete sample plan; otherwise the user must fill in addresses and
/// hosts. A custom plan without sample values has no nodes.
ClusterPlan startPlan(Pattern pattern, bool withSampleValues, const QString &productId);

/// Returns a new initial plan for `pattern` that keeps the product, the chosen product pack and the
/// jar paths of `before`.
ClusterPlan restartedPlan(const ClusterPlan &before, Pattern pattern, bool withSampleValues);

/// Switches the plan to another product. A plan that the user has not edited is recreated for that
/// product. It keeps a pattern that the user chose if the product supports it, and otherwise gets
/// the product's default pattern.
void changeProduct(ClusterPlan &plan, const QString &productId);

/// Returns whether the plan is an unedited startPlan(), apart from its product pack and jars.
bool isStartPlan(const ClusterPlan &plan);
/// Returns whether the plan is an unedited startPlan() with sample values.
bool isSampleStartPlan(const ClusterPlan &plan);

/// Returns the ID of the product for new plans when no product has been remembered yet.
QString defaultProductId();

/// Returns an empty plan for the most recently used product, in that product's default pattern.
ClusterPlan newPlan();
/// Saves the product that newPlan() uses in the settings. Ignores an unsupported product.
void rememberProduct(const QString &productId);

} // namespace das
