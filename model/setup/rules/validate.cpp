#include "setup/rules/validate.h"

#include "base/pack/jardownloads.h"
#include "base/plan/planvalues.h"
#include "base/support/log.h"
#include "setup/rules/rules.h"

#include <QDir>
#include <QHash>
#include <QSet>

#include <algorithm>
#include <array>
#include <vector>

namespace das {

DAS_LOGGING_CATEGORY(lcRules, "rules")

namespace {

/// Returns the rule tables of all topics, in the order in which they run.
std::array<std::span<const Rule>, 20> allRuleTables()
{
    return {clusterRules(),        nodeRules(),         portRules(),     connectionRules(),
            unusedKeyRules(),      jarRules(),          databaseRules(), eventStoreRules(),
            deploymentSyncRules(), sparkRules(),        packRules(),     insecureDefaultsRules(),
            keystoreRules(),       sshRules(),          textRules(),     formRules(),
            addressRules(),        databaseNameRules(), relationRules(), otherClusterRules()};
}

/// Returns the position of each setting in the plan file, for sorting issues. The keys are paths
/// such as "cluster", "cluster/domain" or "nodes/0/port".
QHash<QString, qsizetype> keyPositionsInPlanFile()
{
    QHash<QString, qsizetype> positionByPlanKey;
    ClusterPlan plan;
    plan.nodes.append(NodePlan());
    plan.hosts.append(HostEntry());
    for (const PlanValue &value : allPlanValues(plan)) {
        const QString &key = value.key;
        for (qsizetype end = key.indexOf(u'/'); end >= 0; end = key.indexOf(u'/', end + 1))
            positionByPlanKey.insert(
                key.first(end), positionByPlanKey.value(key.first(end), positionByPlanKey.size()));
        positionByPlanKey.insert(key, positionByPlanKey.size());
    }
    return positionByPlanKey;
}

/// Converts a setting path such as "nodes/1/port" into a sort key, so that issues can be listed in
/// the order of the plan file.
std::vector<qsizetype> sortKeyForPlanKey(const QString &planKey)
{
    static const QHash<QString, qsizetype> positionByPlanKey = keyPositionsInPlanFile();
    std::vector<qsizetype> sortKey;
    QString key;
    for (const QString &part : planKey.split(u'/')) {
        bool isNumber = false;
        const int number = part.toInt(&isNumber);
        key += (key.isEmpty() ? QString() : u"/"_s) + (isNumber ? u"0"_s : part);
        sortKey.push_back(isNumber ? number
                                   : positionByPlanKey.value(key, positionByPlanKey.size()));
    }
    return sortKey;
}

/// Removes the issues that only follow from another one, such as "invalid host name" for an IPv6
/// address.
void removeExplainedIssues(QList<Issue> &issues)
{
    QSet<QString> explainedKeys;
    for (const Issue &issue : std::as_const(issues)) {
        if (issue.has(IssueFlag::ExplainsOthers))
            explainedKeys.insert(issue.where);
    }
    issues.removeIf([&explainedKeys](const Issue &issue) {
        return explainedKeys.contains(issue.where) && !issue.has(IssueFlag::ExplainsOthers);
    });
}

bool isIssueOrderedBefore(const Issue &left, const Issue &right)
{
    if (left.severity != right.severity)
        return left.severity > right.severity;
    return sortKeyForPlanKey(left.where) < sortKeyForPlanKey(right.where);
}

} // namespace

void Issues::add(const QString &planKey, const QString &message, const QString &detail, Fix fix,
                 IssueFlags flags)
{
    Q_ASSERT(!fix.label.isEmpty());
    m_issues.append({.id = QLatin1StringView(m_rule.id),
                     .severity = m_rule.severity,
                     .where = planKey,
                     .message = message,
                     .detail = detail,
                     .fix = std::move(fix),
                     .blockedUses = m_rule.blockedUses,
                     .flags = m_rule.flags | flags});
}

QLatin1StringView Issues::ruleId() const
{
    return QLatin1StringView(m_rule.id);
}

const PackInspectionResult *RuleInput::home(const NodePlan &node) const
{
    const auto found = packs.homes.constFind(node.currentConfigurationPath());
    return found == packs.homes.constEnd() ? nullptr : &*found;
}

const PackInspectionResult *RuleInput::homeWithProduct(const NodePlan &node) const
{
    const PackInspectionResult *files = home(node);
    return files != nullptr && profile != nullptr && files->productId == profile->id ? files
                                                                                     : nullptr;
}

JarInfo RuleInput::jar(const QString &path) const
{
    const auto found = packs.jars.jarInfoByPathInPlan.constFind(path);
    return found == packs.jars.jarInfoByPathInPlan.constEnd() ? identifyJarByFileName(path)
                                                              : *found;
}

QString RuleInput::realPath(const QString &folder) const
{
    return packs.realPathByFolder.value(folder, QDir::cleanPath(folder));
}

bool RuleInput::areInstalledJarsKnown() const
{
    const auto containsPlannedProduct = [this](const PackInspectionResult &inspection) {
        return inspection.isUsable() && inspection.productId == plan.product;
    };
    if (packs.source && containsPlannedProduct(*packs.source))
        return true;
    return !plan.nodes.isEmpty() && std::ranges::all_of(plan.nodes, [&](const NodePlan &node) {
        const PackInspectionResult *files = home(node);
        return files != nullptr ? containsPlannedProduct(*files) : node.wasImportedFromElsewhere();
    });
}

QList<Issue> validate(const ClusterPlan &plan, const ProductProfile *profile,
                      const PackInspectionResults &packs)
{
    // A node that copies a peer unasked is judged like one that names the peer.
    ClusterPlan planWithPeers = plan;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        const auto peer = packs.peers.constFind(node.id);
        if (peer != packs.peers.cend() && peer->id != node.id && node.templateNodeId.isEmpty() &&
            plan.node(peer->id) != nullptr)
            planWithPeers.nodes[i].templateNodeId = peer->id;
    }
    const QList<PlanValue> values = allPlanValues(plan);
    QList<PlanValue> invalidValues;
    std::ranges::copy_if(values, std::back_inserter(invalidValues), [](const PlanValue &value) {
        const SettingForm &form = value.setting->form;
        return form.kind != SettingForm::Kind::Text && !form.accepts(value.value);
    });
    const RuleInput input{planWithPeers,
                          profile,
                          effectivePortsPerNode(plan, profile),
                          packs,
                          values,
                          invalidValues,
                          writtenUrls(plan),
                          hostsOfPlan(plan, profile == nullptr ? QList<ExternalServer>()
                                                               : externalServers(*profile, plan))};
    QList<Issue> issues;
    for (const std::span<const Rule> table : allRuleTables()) {
        for (const Rule &rule : table) {
            Issues issuesOfRule(rule, issues);
            rule.check(input, issuesOfRule);
        }
    }
    removeExplainedIssues(issues);
    IssueFlags irrelevantFlags;
    irrelevantFlags.setFlag(IssueFlag::MissingJar, usesSamplePack(plan));
    irrelevantFlags.setFlag(IssueFlag::OnlyForStartedServers, hasOnlySampleNodes(plan));
    issues.removeIf([irrelevantFlags](const Issue &issue) {
        return issue.flags.testAnyFlags(irrelevantFlags);
    });
    std::ranges::stable_sort(issues, isIssueOrderedBefore);
    for (const Issue &issue : std::as_const(issues))
        qCDebug(lcRules) << issue.id << "at" << issue.where;
    return issues;
}

const Rule *findRule(const QString &id)
{
    for (const std::span<const Rule> table : allRuleTables())
        for (const Rule &rule : table)
            if (id == QLatin1StringView(rule.id))
                return &rule;
    return nullptr;
}

QStringList ruleIds()
{
    QStringList ids;
    for (const std::span<const Rule> table : allRuleTables())
        for (const Rule &rule : table)
            ids.append(QLatin1StringView(rule.id));
    return ids;
}

const ProductFact *documentationForRule(const QString &ruleId)
{
    const Rule *rule = findRule(ruleId);
    return rule != nullptr ? findProductFact(QString::fromLatin1(rule->documentationSection))
                           : nullptr;
}

} // namespace das
