#pragma once

#include "setup/rules/initialplan.h"

namespace das {

/// Creates a fresh plan for another deployment pattern. The cluster's name, the product version and
/// the paths of the product pack, the keystore and the jars are copied from `previousPlan`.
ClusterPlan recreatePlanForPattern(const ClusterPlan &previousPlan, Pattern pattern);

/// Switches the plan to another product version. An unedited plan is reset to the defaults of that
/// version. The deployment pattern that the user chose is kept if the version supports it.
void changeProduct(ClusterPlan &plan, const QString &productId);

/// Returns whether the plan still has its initial values. Choosing a product pack or jars does not
/// count as an edit.
bool isUneditedInitialPlan(const ClusterPlan &plan);

/// Returns an empty plan for the most recently used product, in that product's default pattern.
ClusterPlan createDefaultPlan();
/// Saves `productId` in QSettings as the product for new plans. Ignores an unsupported product.
void saveLastUsedProduct(const QString &productId);

} // namespace das
