#include "session/startplan.h"

#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "session/derivedvalues.h"

#include <QSettings>

#include <array>

namespace das {

namespace {

const QString kProductKey = u"lastProduct"_s;

/// Copies the paths of the JDBC driver and the SVN client libraries from `before` to `plan`.
void copyJarSettings(const ClusterPlan &before, ClusterPlan &plan)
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
        copyJarSettings(plan, candidate);
        return candidate == plan;
    });
}

/// Returns the deployment patterns that the product supports, with the default pattern first.
QList<Pattern> supportedPatterns(const QString &productId)
{
    const ProductProfile *profile = profileById(productId);
    return profile != nullptr ? profile->patterns : QList<Pattern>{Pattern::FullyDistributed};
}

/// Returns a new initial plan that keeps the jar paths of `before`, and also its product pack if
/// the user chose one.
ClusterPlan recreateStartPlan(const ClusterPlan &before, const QString &productId, Pattern pattern,
                              bool withSampleValues)
{
    ClusterPlan plan = startPlan(pattern, withSampleValues, productId);
    copyJarSettings(before, plan);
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
    plan.cluster.domain = kNewPlanDomain;
    plan.eventStore.kind = sample.eventStore.kind;
    plan.eventStore.dfsDataDir = sample.eventStore.dfsDataDir;
    plan.deploymentSync.kind = sample.deploymentSync.kind;
    if (pattern == Pattern::Custom)
        return plan;
    for (const NodePlan &node : sample.nodes) {
        NodePlan &newNode = plan.nodes.emplaceBack();
        newNode.id = node.id;
        newNode.roles = node.roles;
        newNode.port = node.port;
        newNode.portOffset = node.portOffset;
    }
    plan.spark.masterCount = 0;
    fillDerivedValues(plan);
    return plan;
}

ClusterPlan restartedPlan(const ClusterPlan &before, Pattern pattern, bool withSampleValues)
{
    return recreateStartPlan(before, before.product, pattern, withSampleValues);
}

void changeProduct(ClusterPlan &plan, const QString &productId)
{
    if (!isStartPlan(plan)) {
        plan.product = productId;
        return;
    }
    const QList<Pattern> patterns = supportedPatterns(productId);
    const bool isChosen = plan.pattern != supportedPatterns(plan.product).first();
    const bool keepsPattern = isChosen && patterns.contains(plan.pattern);
    plan = recreateStartPlan(plan, productId, keepsPattern ? plan.pattern : patterns.first(),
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
    // The default deployment pattern is hard-coded here instead of being read from the product
    // profile, because loading the profiles would delay the appearance of the window.
    const bool isDas = product.startsWith("wso2das-"_L1);
    return startPlan(isDas ? Pattern::FullyDistributed : Pattern::MinimumHa, false, product);
}

void rememberProduct(const QString &productId)
{
    if (profileById(productId) != nullptr)
        QSettings().setValue(kProductKey, productId);
}

} // namespace das
