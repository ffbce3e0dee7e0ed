#include "session/startplan.h"

#include "pack/keystoreinspection.h"
#include "pack/keytool.h"
#include "plan/databases.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "session/derivedvalues.h"

#include <QSettings>

namespace das {

namespace {

const QString kLastUsedProductKey = u"lastProduct"_s;

/// Copies the paths of the JDBC driver and the SVN client libraries from `previousPlan` to `plan`.
void copyJarSettings(const ClusterPlan &previousPlan, ClusterPlan &plan)
{
    plan.connection().driverJar = previousPlan.connection().driverJar;
    plan.connection().driverClass = previousPlan.connection().driverClass;
    plan.deploymentSync.clientJars = previousPlan.deploymentSync.clientJars;
}

/// Returns the deployment patterns that the product supports, with the default pattern first.
QList<Pattern> supportedPatterns(const QString &productId)
{
    const ProductProfile *profile = profileById(productId);
    return profile != nullptr ? profile->patterns : QList<Pattern>{Pattern::FullyDistributed};
}

/// Creates a fresh plan, and copies into it the name, the jar paths, the keystore and the product
/// pack that the user chose in `previousPlan`.
ClusterPlan newPlanKeepingUserChoices(const ClusterPlan &previousPlan, const QString &productId,
                                      Pattern pattern)
{
    ClusterPlan plan = createInitialPlan(pattern, productId);
    copyJarSettings(previousPlan, plan);
    plan.source = previousPlan.source;
    plan.security.keystore = previousPlan.security.keystore;
    renameDefaultDatabases(plan, previousPlan.name);
    plan.name = previousPlan.name;
    if (!plan.name.isEmpty())
        plan.cluster.domain = previousPlan.cluster.domain;
    return plan;
}

} // namespace

ClusterPlan createInitialPlan(Pattern pattern, const QString &productId)
{
    const ClusterPlan sample = samplePlan(pattern, productId);
    ClusterPlan plan;
    plan.product = productId;
    plan.pattern = pattern;
    plan.connection().user = u"wso2"_s;
    plan.connection().urlOptions = sample.connection().urlOptions;
    plan.connection().driverClass = sample.connection().driverClass;
    plan.databases = sample.databases;
    plan.databases.local = {.isEmbedded = true};
    plan.registry = sample.registry;
    plan.cluster.domain = kDefaultClusteringDomain;
    if (findKeytool())
        plan.security.keystore = kNewKeystorePathPlaceholder;
    plan.security.hasCustomAdminPassword = true;
    plan.cluster.failoverSeconds = sample.cluster.failoverSeconds;
    plan.eventStore.kind = sample.eventStore.kind;
    plan.eventStore.dfsDataDir = sample.eventStore.dfsDataDir;
    plan.deploymentSync.kind =
        pattern == Pattern::MinimumHa ? DeploymentSyncKind::None : sample.deploymentSync.kind;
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

ClusterPlan recreatePlanForPattern(const ClusterPlan &previousPlan, Pattern pattern)
{
    return newPlanKeepingUserChoices(previousPlan, previousPlan.product, pattern);
}

void changeProduct(ClusterPlan &plan, const QString &productId)
{
    if (!isUneditedInitialPlan(plan)) {
        plan.product = productId;
        return;
    }
    const QList<Pattern> patterns = supportedPatterns(productId);
    const bool isPatternUserChosen = plan.pattern != supportedPatterns(plan.product).first();
    const bool shouldKeepPattern = isPatternUserChosen && patterns.contains(plan.pattern);
    plan = newPlanKeepingUserChoices(plan, productId,
                                     shouldKeepPattern ? plan.pattern : patterns.first());
}

bool isUneditedInitialPlan(const ClusterPlan &plan)
{
    return plan == recreatePlanForPattern(plan, plan.pattern);
}

QString defaultProductId()
{
    return u"wso2das-3.1.0"_s;
}

ClusterPlan createDefaultPlan()
{
    const QString productId = QSettings().value(kLastUsedProductKey, defaultProductId()).toString();
    // The default deployment pattern is hard-coded here instead of being read from the product
    // profile, because loading the profiles would delay the appearance of the window.
    const bool isDas = productId.startsWith("wso2das-"_L1);
    return createInitialPlan(isDas ? Pattern::FullyDistributed : Pattern::MinimumHa, productId);
}

void saveLastUsedProduct(const QString &productId)
{
    if (profileById(productId) != nullptr)
        QSettings().setValue(kLastUsedProductKey, productId);
}

} // namespace das
