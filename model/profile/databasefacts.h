#pragma once

#include "profile/facts.h"

namespace das {

/// Adds what profiles may say of each datasource, by purpose ("users.url", "users.isPlanned"), and
/// of the registries that are mounted. The other flags are there already.
void addDatabaseFacts(Facts &facts, const ClusterPlan &plan, const NodePlan &node,
                      const Secrets &secrets, const HomeNames &names);

/// In a plan with Secure Vault, the files whose passwords stay plain text on analyzers: Spark's
/// executors read them without the vault (facts: vault, spark).
QStringList filesWithoutVault(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
