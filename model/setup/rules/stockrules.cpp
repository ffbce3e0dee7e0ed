#include "base/profile/poolsettings.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"
#include "setup/rules/safevalues.h"

#include <algorithm>

namespace das {

namespace {

/// Adds one issue that lists all nodes whose installation folder satisfies `isAffected`. The node
/// names replace %1 in `message`.
template <typename Predicate>
void addIssueForAffectedNodes(const RuleInput &input, Issues &issues, Predicate isAffected,
                              const QString &message, const QString &detail, const QString &fix)
{
    QStringList nodes;
    QString planKey;
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const PackInspectionResult *home = input.homeWithProduct(input.plan.nodes[i]);
        if (home == nullptr || !isAffected(*home))
            continue;
        if (nodes.isEmpty())
            planKey = nodePlanKey(i, "home"_L1);
        nodes.append(nodeLabel(input.plan, i));
    }
    if (!nodes.isEmpty())
        issues.add(planKey, message.arg(joinFirstFewNames(nodes)), detail, manualFix(fix));
}

Fix makeCustomAdminPasswordFix()
{
    return {Text::tr("Generate a password"),
            [](ClusterPlan &plan) { plan.security.hasCustomAdminPassword = true; }};
}

/// Returns true if the folder may already have an administrator, whose password a deployment cannot
/// change (facts: registry, administrator).
bool mayHaveAdministrator(const PackInspectionResult &home)
{
    return home.hasRun || !home.editedFiles.isEmpty();
}

/// Reports a plan in which all nodes are new and would keep the administrator's default password.
void checkPlanKeepsDefaultAdminPassword(const RuleInput &input, Issues &issues)
{
    const auto isUnconfiguredWithDefaultPassword = [](const PackInspectionResult &pack) {
        return pack.hasDefaultAdminPassword && !mayHaveAdministrator(pack);
    };
    const auto wouldKeepDefaultPassword = [&](const NodePlan &node) {
        const PackInspectionResult *home = input.home(node);
        return home != nullptr ? isUnconfiguredWithDefaultPassword(*home)
                               : !node.wasImported() && input.packs.source &&
                                     isUnconfiguredWithDefaultPassword(*input.packs.source);
    };
    if (!input.plan.security.hasCustomAdminPassword && !input.plan.nodes.isEmpty() &&
        std::ranges::all_of(input.plan.nodes, wouldKeepDefaultPassword))
        issues.add(u"security/ownAdminLogin"_s,
                   Text::tr("The plan keeps the default administrator password, admin"),
                   Text::tr("Anyone can sign in to the management console, unless you supply "
                            "another password with every deployment. In the plan file, set "
                            "security/ownAdminLogin, so that a password is generated."),
                   makeCustomAdminPasswordFix());
}

/// Reports existing nodes whose user-mgt.xml contains the default administrator password. The
/// password may have been changed in the management console, which does not update that file. The
/// issue is therefore only a hint.
void checkDefaultAdminPassword(const RuleInput &input, Issues &issues)
{
    addIssueForAffectedNodes(
        input, issues,
        [](const PackInspectionResult &home) {
            return home.hasDefaultAdminPassword && mayHaveAdministrator(home);
        },
        Text::tr("user-mgt.xml contains the default administrator password, admin, on %1"),
        Text::tr("Anyone can sign in with it, unless it was changed after the first start."),
        Text::tr("Change it in the management console, under Configure, Users and Roles, Change My "
                 "Password"));
}

/// Reports the pools of imported nodes, which a deployment leaves as they are. A setting that the
/// plan has is the choice of the user.
void checkStorePools(const RuleInput &input, Issues &issues)
{
    const QVariantMap &planned =
        input.plan.connectionForDatabase(input.plan.databases.processedData).pool;
    const auto missingIn = [&planned](const PackInspectionResult &home) {
        PoolSettings settings = home.missingStorePoolSettings;
        settings.removeIf(
            [&planned](PoolSettings::iterator it) { return planned.contains(it.key()); });
        return settings;
    };
    PoolSettings missing;
    for (const PackInspectionResult &home : input.packs.homes)
        missing.insert(missingIn(home));
    addIssueForAffectedNodes(
        input, issues, [&](const PackInspectionResult &home) { return !missingIn(home).isEmpty(); },
        Text::tr(
            "The stores may not recover from restarts or a switchover of their database, on %1"),
        Text::tr("Their pools keep broken connections. A deployment corrects only the datasources "
                 "that DAS Setup has set up."),
        Text::tr("Set these values for each database in analytics-datasources.xml, and restart the "
                 "servers: %1")
            .arg(poolSettingsAsXml(missing)));
}

/// Waits until the nodes' files are known, because their driver and their key are part of the list.
void checkSafeValues(const RuleInput &input, Issues &issues)
{
    if (!(input.packs.source && input.packs.source->isUsable()) &&
        std::ranges::none_of(input.packs.homes, &PackInspectionResult::isUsable))
        return;
    const QStringList faults = findMissingSafeValues(input.plan, input.packs).faults;
    if (faults.isEmpty())
        return;
    issues.add(kSafeValuesKey, Text::tr("The cluster lacks safe values that a new one has"),
               faults.join(u' ') + u' ' +
                   Text::tr("Correcting all of this needs one full stop. To enter the values in "
                            "the plan file, run "
                            "`das-setup check --make-safe`."),
               {Text::tr("Take all safe values"), [files = input.packs](ClusterPlan &plan) {
                    plan = findMissingSafeValues(plan, files).safePlan;
                }});
}

constexpr Rule kInsecureDefaultsRules[] = {
    {"security.safe-values", Severity::Warning, checkSafeValues, "ports, closed servers"},
    {"security.admin-password", Severity::Warning, checkPlanKeepsDefaultAdminPassword,
     "registry, administrator"},
    {"pack.pools", Severity::Warning, checkStorePools, "databases, pools", kBlocksNothing,
     IssueFlag::AboutFiles},
    {"pack.administrator", Severity::Hint, checkDefaultAdminPassword, "registry, administrator",
     kBlocksNothing, IssueFlag::AboutFiles},
};

} // namespace

std::span<const Rule> insecureDefaultsRules()
{
    return kInsecureDefaultsRules;
}

} // namespace das
