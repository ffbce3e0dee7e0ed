#include "frame/session/startplan.h"

#include "base/pack/keystoreinspection.h"
#include "base/plan/databases.h"
#include "base/plan/productfamily.h"
#include "base/profile/profilecatalog.h"
#include "setup/rules/initialplan.h"

#include <QSettings>

namespace das {

namespace {

const QString kLastUsedProductKey = u"lastProduct"_s;

/// Copies the paths of the JDBC driver and the SVN client libraries from `previousPlan` to `plan`.
void copyJarSettings(const ClusterPlan &previousPlan, ClusterPlan &plan)
{
    plan.connection().driverJar = previousPlan.connection().driverJar;
    plan.connection().driverClass = previousPlan.connection().driverClass;
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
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

ClusterPlan createDefaultPlan()
{
    const QString productId = QSettings().value(kLastUsedProductKey, kDefaultProductId).toString();
    // The default deployment pattern is hard-coded here instead of being read from the product
    // profile, because loading the profiles would delay the appearance of the window.
    const bool isDas = productFamily(productId) == ProductFamily::Das;
    return createInitialPlan(isDas ? Pattern::FullyDistributed : Pattern::MinimumHa, productId);
}

void saveLastUsedProduct(const QString &productId)
{
    if (profileById(productId) != nullptr)
        QSettings().setValue(kLastUsedProductKey, productId);
}

} // namespace das
