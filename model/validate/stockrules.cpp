#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <QLocale>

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
    for (qsizetype i = 0; input.profile != nullptr && i < input.plan.nodes.size(); ++i) {
        const auto home = input.packs.homes.constFind(input.plan.nodes[i].snapshotOrHomePath());
        if (home == input.packs.homes.constEnd() || home->productId != input.profile->id ||
            !isAffected(*home))
            continue;
        if (nodes.isEmpty())
            planKey = nodeKey(i, "home"_L1);
        nodes.append(nodeLabel(input.plan, i));
    }
    if (!nodes.isEmpty())
        issues.add(planKey, message.arg(joinFirstFewNames(nodes)), detail, manualFix(fix));
}

void checkDefaultAdminPassword(const RuleInput &input, Issues &issues)
{
    addIssueForAffectedNodes(
        input, issues, [](const PackSurvey &home) { return home.hasDefaultAdminPassword; },
        Text::tr("The default administrator password, admin, is still used on %1"),
        Text::tr("Anyone could sign in to the management console."),
        Text::tr("Before the first start, change it in AdminUser of user-mgt.xml on all nodes; "
                 "later, also in the console"));
}

constexpr Rule kInsecureDefaultsRules[] = {
    {"pack.administrator", Severity::Hint, checkDefaultAdminPassword, "registry, administrator"},
};

} // namespace

std::span<const Rule> insecureDefaultsRules()
{
    return kInsecureDefaultsRules;
}

} // namespace das
