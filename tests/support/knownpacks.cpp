#include "support/knownpacks.h"

#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "support/standinpack.h"
#include "support/stock.h"

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

/// Test pack names with this prefix select a generated imitation of a WSO2 product (StandInPack)
/// instead of the real product files.
const QString kFakePackNamePrefix = u"stand-in "_s;

} // namespace

Result<std::unique_ptr<PackSource>> openTestPack(const QString &name)
{
    if (name == kSamplePackName)
        return samplePack();
    if (name.startsWith(kFakePackNamePrefix))
        return std::make_unique<StandInPack>(name.mid(kFakePackNamePrefix.size()));
    return openPack(unpackedPacksFolder() + u'/' + name);
}

QString productIdOfPack(const QString &packName)
{
    if (packName.startsWith(kFakePackNamePrefix))
        return packName.mid(kFakePackNamePrefix.size());
    return packName == kSamplePackName ? u"wso2das-3.0.0"_s : packName;
}

ClusterPlan samplePlanWithEventStore(Pattern pattern, const QString &product, EventStoreKind store)
{
    ClusterPlan plan = samplePlan(pattern, product);
    // Remove the sample plan's JDBC URL parameters. The tests compare the generated URLs with those
    // in WSO2's guides, which do not have these parameters.
    plan.connection().urlOptions.clear();
    if (store == EventStoreKind::HBase && pattern == Pattern::MinimumHa) {
        const bool isDas = product.startsWith("wso2das-"_L1);
        const ClusterPlan distributedPlan =
            samplePlan(Pattern::FullyDistributed, isDas ? product : u"wso2das-3.1.0"_s);
        plan.eventStore = distributedPlan.eventStore;
        plan.hosts = distributedPlan.hosts;
    }
    plan.eventStore.kind = store;
    if (store == EventStoreKind::Database)
        plan.databases.eventStore.name = u"analytics_event_store"_s;
    return plan;
}

QStringList testPackNames()
{
    QStringList packs{kSamplePackName};
    for (const QString &packName : unpackedPackNames()) {
        if (profileById(packName))
            packs.append(packName);
    }
    for (const ProductProfile &profile : builtInProfiles()) {
        if (profile.id != productIdOfPack(kSamplePackName))
            packs.append(kFakePackNamePrefix + profile.id);
    }
    return packs;
}

} // namespace das::test
