#pragma once

#include "base/pack/packsource.h"
#include "base/plan/clusterplan.h"

namespace das::test {

/// The name of the built-in sample pack.
inline const QString kSamplePackName = QStringLiteral("sample");

/// Returns the names of all product packs (WSO2 distributions) that tests can use. The list
/// includes the built-in sample, the real packs that are available, and small imitations of the
/// other products.
QStringList testPackNames();
/// Opens the product pack `name`, which is one of testPackNames(). Fails if the pack is unreadable.
Result<std::unique_ptr<PackSource>> openTestPack(const QString &name);
/// Returns the product ID of a pack from testPackNames().
QString productIdOfPack(const QString &packName);

/// Returns the sample plan for `pattern` and `product`, changed to use the event store `store`.
ClusterPlan samplePlanWithEventStore(Pattern pattern, const QString &product, EventStoreKind store);

} // namespace das::test
