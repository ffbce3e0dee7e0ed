#include "frame/session/planissues.h"

#include "base/plan/planvalues.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/fixinwindow.h"
#include "frame/session/plansession.h"
#include "setup/rules/validate.h"

#include <QStringTokenizer>

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// Returns whether `settingPath` equals `prefix` or is below it, as "cluster/domain" is below
/// "cluster". The function avoids allocations, because it runs for every issue after each
/// keystroke.
bool matchesSettingPrefix(QStringView settingPath, QStringView prefix)
{
    const QStringTokenizer keys(settingPath, u'/');
    auto key = keys.begin();
    for (const QStringView prefixSegment : QStringTokenizer(prefix, u'/')) {
        if (key == keys.end() || (prefixSegment != u"*" && prefixSegment != *key))
            return false;
        ++key;
    }
    return true;
}

/// Returns the index of the node to which `file` belongs, or -1 if there is none. The file may be
/// in the node's folder on this computer, or on its host as "HOST:FOLDER/PATH".
qsizetype indexOfNodeOwningFile(const ClusterPlan &plan, const QString &file)
{
    const auto node = std::ranges::find_if(plan.nodes, [&file](const NodePlan &candidate) {
        const QString &path = candidate.currentConfigurationPath();
        return !path.isEmpty() && file.startsWith(path + u'/');
    });
    return node == plan.nodes.end() ? -1 : node - plan.nodes.begin();
}

/// Returns true for a missing jar that is not on this computer. MissingJars reports such a jar, and
/// offers its download.
bool isResolvedByDeployment(const Issue &issue)
{
    return issue.has(IssueFlag::MissingJar) && !issue.fix.apply;
}

} // namespace

const QList<Issue> &PlanIssues::ofRules() const
{
    if (!m_isCacheValid && !m_session.isValidationDeferred()) {
        ClusterPlan plan = m_session.planWithDownloadedJars();
        plan.cluster.exists |= m_session.deploymentState().wasUsed();
        m_issues = validate(plan, m_session.profile(), m_session.packs());
        m_issues.removeIf(isResolvedByDeployment);
        m_issues.removeIf(
            [](const Issue &issue) { return issue.has(IssueFlag::FollowsFromChoice); });
        for (Issue &issue : m_issues)
            issue.fix = fixInWindow(issue);
        std::ranges::stable_sort(m_issues, std::ranges::greater{}, &Issue::severity);
        const auto missing =
            std::stable_partition(m_issues.begin(), m_issues.end(), [this](const Issue &issue) {
                return !isMissingValueIssue(issue);
            });
        m_missingValueIssues = QList<Issue>(missing, m_issues.end());
        m_issues.erase(missing, m_issues.end());
        m_isCacheValid = true;
    }
    return m_issues;
}

QList<Issue> PlanIssues::ofSettings(const QStringList &settingPrefixes) const
{
    return issuesOfSettings(ofRules(), settingPrefixes);
}

QList<Issue> PlanIssues::ofImport() const
{
    const auto affectedSettingValue = [](const ClusterPlan &plan, const Issue &issue) {
        return valueAt(plan, issue.where).value_or(PlanValue()).value;
    };
    QList<Issue> remainingIssues;
    for (Issue issue : m_importIssues) {
        if (affectedSettingValue(m_session.plan(), issue) !=
            affectedSettingValue(m_importedPlan, issue))
            continue;
        // If the issue was found in a configuration file of one node, show it in that node's table
        // row, even if it concerns a cluster-wide setting.
        if (const qsizetype index = indexOfNodeOwningFile(m_importedPlan, issue.place.file);
            index >= 0) {
            const NodePlan *node = m_session.plan().node(m_importedPlan.nodes[index].id);
            if (node == nullptr)
                continue;
            issue.where = u"nodes/%1/id"_s.arg(node - m_session.plan().nodes.constData());
        }
        remainingIssues.append(issue);
    }
    return remainingIssues;
}

QList<Issue> PlanIssues::all() const
{
    QList<Issue> combinedIssues = ofRules() + ofImport() + m_connectionTestIssues;
    std::ranges::stable_sort(combinedIssues, std::ranges::greater{}, &Issue::severity);
    return combinedIssues;
}

const QList<Issue> &PlanIssues::missingValues() const
{
    ofRules();
    return m_missingValueIssues;
}

void PlanIssues::revealMissingValues()
{
    if (std::exchange(m_shouldReportEmptyRequiredFields, true) ||
        m_session.visitedSteps().areAllVisited())
        return;
    m_isCacheValid = false;
    emit changed();
}

void PlanIssues::setOfImport(const QList<Issue> &issues)
{
    m_importIssues = issues;
    // ofRules() has these already.
    m_importIssues.removeIf(
        [rules = ruleIds()](const Issue &issue) { return rules.contains(issue.id); });
    m_importedPlan = m_session.plan();
    emit changed();
}

void PlanIssues::translate()
{
    m_isCacheValid = false;
    emit changed();
}

bool PlanIssues::isMissingValueIssue(const Issue &issue) const
{
    // Only a plan that was begun here has "missing value" issues. They concern text fields that the
    // user has never filled in. An issue about the files inside the product zip is always an
    // ordinary issue.
    if (m_session.visitedSteps().areAllVisited() || m_shouldReportEmptyRequiredFields ||
        m_settingsEverFilledIn.contains(issue.where) || issue.has(IssueFlag::AboutFiles))
        return false;
    const std::optional<PlanValue> found = valueAt(m_session.plan(), issue.where);
    return found && found->isText() && valueToText(found->value).isEmpty();
}

void PlanIssues::followPlan()
{
    invalidate();
    if (m_session.visitedSteps().areAllVisited())
        return;
    for (const PlanValue &planValue : allPlanValues(m_session.plan())) {
        if (planValue.isText() && !valueToText(planValue.value).isEmpty())
            m_settingsEverFilledIn.insert(planValue.key);
    }
}

void PlanIssues::clear()
{
    m_settingsEverFilledIn.clear();
    m_connectionTestIssues.clear();
    m_importIssues.clear();
    m_shouldReportEmptyRequiredFields = false;
}

bool matchesAnySettingPrefix(const QString &settingPath, const QStringList &settingPrefixes)
{
    const auto includes = [&settingPath](const QString &prefix) {
        return matchesSettingPrefix(settingPath, prefix);
    };
    const auto excludes = [&settingPath](const QString &prefix) {
        return prefix.startsWith(u'!') &&
               matchesSettingPrefix(settingPath, QStringView(prefix).sliced(1));
    };
    return std::ranges::any_of(settingPrefixes, includes) &&
           std::ranges::none_of(settingPrefixes, excludes);
}

QList<Issue> issuesOfSettings(const QList<Issue> &issues, const QStringList &settingPrefixes)
{
    QList<Issue> matchingIssues;
    for (const Issue &issue : issues) {
        if (matchesAnySettingPrefix(issue.where, settingPrefixes))
            matchingIssues.append(issue);
    }
    return matchingIssues;
}

} // namespace das
