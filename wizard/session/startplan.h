#pragma once

#include "plan/clusterplan.h"

namespace das {

/// Creates the plan that the user starts from, with the nodes and roles of a deployment pattern.
/// Addresses and hosts are filled with examples if `withSampleValues` is true, and are otherwise
/// left empty. Without examples, the Custom pattern has no nodes.
ClusterPlan createInitialPlan(Pattern pattern, bool withSampleValues, const QString &productId);

/// Creates a fresh plan for another deployment pattern. Only the product version, the chosen
/// product pack and the jar paths are copied from `previousPlan`.
ClusterPlan recreatePlanForPattern(const ClusterPlan &previousPlan, Pattern pattern,
                                   bool withSampleValues);

/// Switches the plan to another product version. A plan that the user has not edited yet is reset
/// to the defaults of that version, but keeps a deployment pattern that the user chose if the
/// version supports that pattern.
void changeProduct(ClusterPlan &plan, const QString &productId);

/// Returns whether the user has not edited the new plan, except to choose a product pack or jars.
bool isUneditedInitialPlan(const ClusterPlan &plan);
/// Returns whether the plan is a sample plan whose example values the user has not edited.
bool isUneditedSamplePlan(const ClusterPlan &plan);

/// Returns the ID of the product for new plans when no product has been remembered yet.
QString defaultProductId();

/// Returns an empty plan for the most recently used product, in that product's default pattern.
ClusterPlan newPlan();
/// Saves the product that newPlan() uses in the settings. Ignores an unsupported product.
void rememberProduct(const QString &productId);

} // namespace das
