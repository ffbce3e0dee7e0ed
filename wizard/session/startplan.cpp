#include "session/startplan.h"

#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "session/derivedvalues.h"

#include <QSettings>

#include <array>

namespace das {

namespace {

const QString kProductKey = u"lastProduct"_s;

/// Those that the program found on this machine.
void keepJars(const ClusterPlan &before, ClusterPlan &plan)
{
    plan.connection().driverJar = before.connection().driverJar;
    plan.connection().driverClass = before.connection().driverClass;
    plan.deploymentSync.clientJars = before.deploymentSync.clientJars;
}

bool isStartPlanWith(const ClusterPlan &plan, bool withSampleValues)
{
    constexpr std::array kAllPatterns{Pattern::FullyDistributed, Pattern::MinimumHa,
                                      Pattern::Custom};
    return std::ranges::any_of(kAllPatterns, [&](Pattern pattern) {
        ClusterPlan candidate = startPlan(pattern, withSampleValues, plan.product);
        candidate.source = plan.source;
        keepJars(plan, candidate);
        return candidate == plan;
    });
}

/// Those that the product has, the usual one first.
QList<Pattern> patternsOf(const QString &productId)
{
    const ProductProfile *profile = profileById(productId);
    return profile != nullptr ? profile->patterns : QList<Pattern>{Pattern::FullyDistributed};
}

/// `before` as that product, pattern and values begin it, with the pack if one was chosen.
ClusterPlan restarted(const ClusterPlan &before, const QString &productId, Pattern pattern,
                      bool withSampleValues)
{
    ClusterPlan plan = startPlan(pattern, withSampleValues, productId);
    keepJars(before, plan);
    const bool isChosen = !before.source.isEmpty() &&
                          before.source != samplePlan(before.pattern, before.product).source;
    if (isChosen)
        plan.source = before.source;
    return plan;
}

} // namespace

ClusterPlan startPlan(Pattern pattern, bool withSampleValues, const QString &productId)
{
    ClusterPlan sample = samplePlan(pattern, productId);
    if (withSampleValues)
        return sample;
    ClusterPlan plan;
    plan.product = productId;
    plan.pattern = pattern;
    plan.connection().user = u"wso2"_s;
    plan.connection().urlOptions = sample.connection().urlOptions;
    plan.connection().driverClass = sample.connection().driverClass;
    plan.databases = sample.databases;
    plan.databases.local = {.isEmbedded = true};
    plan.registry = sample.registry;
    plan.cluster.domain = kNewDomain;
    plan.eventStore.kind = sample.eventStore.kind;
    plan.eventStore.dfsDataDir = sample.eventStore.dfsDataDir;
    plan.deploymentSync.kind = sample.deploymentSync.kind;
    if (pattern == Pattern::Custom)
        return plan;
    for (const NodePlan &node : sample.nodes) {
        NodePlan &begun = plan.nodes.emplaceBack();
        begun.id = node.id;
        begun.roles = node.roles;
        begun.port = node.port;
        begun.portOffset = node.portOffset;
    }
    plan.spark.masterCount = 0;
    deriveEmpty(plan);
    return plan;
}

ClusterPlan restartedPlan(const ClusterPlan &before, Pattern pattern, bool withSampleValues)
{
    return restarted(before, before.product, pattern, withSampleValues);
}

void changeProduct(ClusterPlan &plan, const QString &productId)
{
    if (!isStartPlan(plan)) {
        plan.product = productId;
        return;
    }
    const QList<Pattern> patterns = patternsOf(productId);
    const bool isChosen = plan.pattern != patternsOf(plan.product).first();
    const bool isKept = isChosen && patterns.contains(plan.pattern);
    plan = restarted(plan, productId, isKept ? plan.pattern : patterns.first(),
                     isSampleStartPlan(plan));
}

bool isStartPlan(const ClusterPlan &plan)
{
    return isStartPlanWith(plan, false) || isStartPlanWith(plan, true);
}

bool isSampleStartPlan(const ClusterPlan &plan)
{
    return isStartPlanWith(plan, true);
}

QString defaultProductId()
{
    return u"wso2das-3.1.0"_s;
}

ClusterPlan newPlan()
{
    const QString product = QSettings().value(kProductKey, defaultProductId()).toString();
    // As the profiles have it, which take too long to read before there is a window.
    const bool isDas = product.startsWith("wso2das-"_L1);
    return startPlan(isDas ? Pattern::FullyDistributed : Pattern::MinimumHa, false, product);
}

void rememberProduct(const QString &productId)
{
    if (profileById(productId) != nullptr)
        QSettings().setValue(kProductKey, productId);
}

} // namespace das
