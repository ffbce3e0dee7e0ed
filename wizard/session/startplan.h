#pragma once

#include "plan/clusterplan.h"

namespace das {

/// Creates the plan that the user starts from, with the nodes and roles of a deployment pattern.
/// Addresses and hosts are left empty, and the Custom pattern has no nodes.
ClusterPlan createInitialPlan(Pattern pattern, const QString &productId);

/// Creates a fresh plan for another deployment pattern. The cluster's name, the product version and
/// the paths of the product pack, the keystore and the jars are copied from `previousPlan`.
ClusterPlan recreatePlanForPattern(const ClusterPlan &previousPlan, Pattern pattern);

/// Switches the plan to another product version. An unedited plan is reset to the defaults of that
/// version. The deployment pattern that the user chose is kept if the version supports it.
void changeProduct(ClusterPlan &plan, const QString &productId);

/// Returns whether the plan still has its initial values. Choosing a product pack or jars does not
/// count as an edit.
bool isUneditedInitialPlan(const ClusterPlan &plan);

/// Returns the ID of the product that a new plan uses if no last-used product is saved in
/// QSettings.
QString defaultProductId();

/// Returns an empty plan for the most recently used product, in that product's default pattern.
ClusterPlan createDefaultPlan();
/// Saves `productId` in QSettings as the product for new plans. Ignores an unsupported product.
void saveLastUsedProduct(const QString &productId);

} // namespace das
