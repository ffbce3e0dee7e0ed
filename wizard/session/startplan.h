#pragma once

#include "plan/clusterplan.h"

namespace das {

/// Returns the initial plan for a deployment pattern, with its nodes and their roles. With
/// `withSampleValues` it is the complete sample plan; otherwise the user must fill in addresses and
/// hosts. A custom plan without sample values has no nodes.
ClusterPlan createInitialPlan(Pattern pattern, bool withSampleValues, const QString &productId);

/// Returns a new initial plan for `pattern` that keeps the product, the chosen product pack and the
/// jar paths of `previousPlan`.
ClusterPlan recreatePlanForPattern(const ClusterPlan &previousPlan, Pattern pattern,
                                   bool withSampleValues);

/// Switches the plan to another product version. If the user has not edited the plan yet, it is
/// replaced with that product's initial plan. A deployment pattern that the user chose is kept if
/// the new product supports it.
void changeProduct(ClusterPlan &plan, const QString &productId);

/// Returns whether the plan is an unedited createInitialPlan(), apart from its product pack and
/// jars.
bool isUneditedInitialPlan(const ClusterPlan &plan);
/// Returns whether the plan is an unedited createInitialPlan() with sample values.
bool isUneditedSamplePlan(const ClusterPlan &plan);

/// Returns the ID of the product for new plans when no product has been remembered yet.
QString defaultProductId();

/// Returns an empty plan for the most recently used product, in that product's default pattern.
ClusterPlan newPlan();
/// Saves the product that newPlan() uses in the settings. Ignores an unsupported product.
void rememberProduct(const QString &productId);

} // namespace das
