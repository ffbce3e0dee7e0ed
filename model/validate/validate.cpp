#include "validate/validate.h"

#include "plan/planvalues.h"
#include "validate/rulefacts.h"
#include "validate/rules.h"

#include <QHash>
#include <QSet>

#include <algorithm>
#include <array>
#include <vector>

namespace das {

namespace {

/// The topics, each with its table of rules.
std::array<std::span<const Rule>, 12> ruleTables()
{
    return {clusterRules(), nodeRules(),     portRules(),  connectionRules(),
            jarRules(),     databaseRules(), storeRules(), syncRules(),
            sparkRules(),   packRules(),     stockRules(), textRules()};
}

/// The place of each key of the plan file in its order; nodes count as the first.
QHash<QString, qsizetype> keyOrder()
{
    QHash<QString, qsizetype> order;
    ClusterPlan plan;
    plan.nodes.append(NodePlan());
    plan.hosts.append(HostEntry());
    for (const PlanValue &value : valuesOf(plan)) {
        const QString &key = value.key;
        for (qsizetype end = key.indexOf(u'/'); end >= 0; end = key.indexOf(u'/', end + 1))
            order.insert(key.first(end), order.value(key.first(end), order.size()));
        order.insert(key, order.size());
    }
    return order;
}

/// Sorts `where` like the plan file: keys in their order, nodes by number.
std::vector<qsizetype> placeOf(const QString &where)
{
    static const QHash<QString, qsizetype> order = keyOrder();
    std::vector<qsizetype> place;
    QString key;
    for (const QString &part : where.split(u'/')) {
        bool isNumber = false;
        const int number = part.toInt(&isNumber);
        key += (key.isEmpty() ? QString() : u"/"_s) + (isNumber ? u"0"_s : part);
        place.push_back(isNumber ? number : order.value(key, order.size()));
    }
    return place;
}

bool comesFirst(const Issue &left, const Issue &right)
{
    if (left.severity != right.severity)
        return left.severity > right.severity;
    return placeOf(left.where) < placeOf(right.where);
}

} // namespace

void Issues::add(const QString &where, const QString &message, const QString &detail, Fix fix)
{
    Q_ASSERT(!fix.label.isEmpty());
    m_list.append({m_ruleId, m_severity, where, message, detail, std::move(fix)});
}

void Issues::keepOnlyIpv6()
{
    const auto isIpv6 = [](const Issue &issue) { return issue.id.endsWith(".ipv6"_L1); };
    QSet<QString> places;
    for (const Issue &issue : std::as_const(m_list)) {
        if (isIpv6(issue))
            places.insert(issue.where);
    }
    m_list.removeIf(
        [&](const Issue &issue) { return places.contains(issue.where) && !isIpv6(issue); });
}

JarSurvey RuleInput::jar(const QString &path) const
{
    const auto found = packs.jars.named.constFind(path);
    return found == packs.jars.named.constEnd() ? jarNamed(path) : *found;
}

bool RuleInput::knowsJars() const
{
    const auto isOfProduct = [this](const PackSurvey &survey) {
        return survey.isUsable() && survey.productId == plan.product;
    };
    if (packs.source && isOfProduct(*packs.source))
        return true;
    return !plan.nodes.isEmpty() && std::ranges::all_of(plan.nodes, [&](const NodePlan &node) {
        const auto home = packs.homes.constFind(node.filesPath());
        return home != packs.homes.constEnd() && isOfProduct(*home);
    });
}

QList<Issue> validate(const ClusterPlan &plan, const ProductProfile *profile,
                      const PackSurveys &packs)
{
    const RuleInput input{plan, profile, portsOfNodes(plan, profile), packs, valuesOf(plan)};
    Issues issues;
    for (const std::span<const Rule> table : ruleTables()) {
        for (const Rule &rule : table) {
            issues.m_ruleId = QLatin1StringView(rule.id);
            issues.m_severity = rule.severity;
            rule.check(input, issues);
        }
    }
    issues.keepOnlyIpv6();
    std::ranges::stable_sort(issues.m_list, comesFirst);
    return issues.m_list;
}

QStringList ruleIds()
{
    QStringList ids;
    for (const std::span<const Rule> table : ruleTables())
        for (const Rule &rule : table)
            ids.append(QLatin1StringView(rule.id));
    return ids;
}

const ProductFact *factBehind(const QString &ruleId)
{
    for (const std::span<const Rule> table : ruleTables())
        for (const Rule &rule : table)
            if (ruleId == QLatin1StringView(rule.id))
                return productFact(QString::fromLatin1(rule.fact));
    return nullptr;
}

} // namespace das
