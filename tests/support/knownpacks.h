#pragma once

#include "pack/packsource.h"
#include "plan/clusterplan.h"

namespace das::test {

/// The name of the built-in sample pack.
inline const QString kSamplePackName = QStringLiteral("sample");

/// Returns the names of the product packs that tests can use: the built-in sample (DAS 3.0.0),
/// WSO2's unpacked original packs, and a small substitute (StandInPack) for every other product.
QStringList testPackNames();
/// Opens a pack from testPackNames(). Fails if an unpacked original pack cannot be opened.
Result<std::unique_ptr<PackSource>> openTestPack(const QString &name);
/// Returns the product ID of a pack from testPackNames().
QString productIdOfPack(const QString &pack);

/// Returns the sample plan for `pattern` and `product`, changed to use the event store `store`.
ClusterPlan samplePlanWithEventStore(Pattern pattern, const QString &product, EventStoreKind store);

} // namespace das::test
