#include "operate/ssh/hostcheckrows.h"

#include "base/plan/planvalues.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "frame/page/planpage.h"
#include "frame/widgets/controls.h"
#include "operate/ssh/nodecheck.h"

namespace das {

namespace {

/// The nodes that have the same issue. Their details can differ, for example in a folder's name.
struct HostIssueGroup {
    HostIssue issue;
    QStringList nodes;
    QStringList details;
};

QList<HostIssueGroup> groupHostIssues(const QList<CheckedHost> &hosts)
{
    QList<HostIssueGroup> groups;
    for (const CheckedHost &host : hosts) {
        for (const HostIssue &issue : host.issues) {
            const auto found = std::ranges::find_if(groups, [&issue](const HostIssueGroup &group) {
                return group.issue.summary == issue.summary && group.issue.remedy == issue.remedy &&
                       group.issue.severity == issue.severity;
            });
            HostIssueGroup &group =
                found == groups.end() ? groups.emplaceBack(HostIssueGroup{issue, {}, {}}) : *found;
            if (!group.nodes.contains(host.node))
                group.nodes.append(host.node);
            if (!group.details.contains(issue.detail))
                group.details.append(issue.detail);
        }
    }
    std::ranges::stable_sort(groups, std::greater{},
                             [](const HostIssueGroup &group) { return group.issue.severity; });
    return groups;
}

QList<CheckAction> actionsForHostIssue(const HostIssue &issue, NodeCheck &check, PlanPage &page)
{
    switch (issue.remedy) {
    case HostIssue::Remedy::TrustHostKey:
        return {{NodeCheck::tr("Trust the keys"), u"trustHostKeysButton"_s,
                 [&check] { check.applyRemedyAndCheckAgain(HostIssue::Remedy::TrustHostKey); }}};
    case HostIssue::Remedy::UseJdk:
        return {{NodeCheck::tr("Use that JDK"), u"useJdkButton"_s,
                 [&check] { check.applyRemedyAndCheckAgain(HostIssue::Remedy::UseJdk); }}};
    case HostIssue::Remedy::EditSetting:
        return {{NodeCheck::tr("Edit \"%1\"")
                     .arg(withoutMnemonic(Text::tr(settingForPlanKey(issue.remedyValue)->label))),
                 u"hostFieldButton"_s,
                 [&page, key = issue.remedyValue] { emit page.goToFieldRequested(key); }}};
    case HostIssue::Remedy::None:
        break;
    }
    return {};
}

CheckRow rowForHostIssueGroup(const HostIssueGroup &group, NodeCheck &check, PlanPage &page)
{
    constexpr qsizetype kMaxNamedNodes = 4;
    const bool isEverywhere =
        group.nodes.size() == check.hosts().size() && group.nodes.size() > kMaxNamedNodes;
    const QString nodes = isEverywhere
                              ? NodeCheck::tr("All %n hosts", nullptr, int(group.nodes.size()))
                              : joinNamesUpTo(group.nodes, kMaxNamedNodes);
    QStringList details = group.details;
    if (group.issue.remedy == HostIssue::Remedy::TrustHostKey)
        details.prepend(NodeCheck::tr("Compare the fingerprints with those of the hosts."));
    return {{},
            stateForSeverity(group.issue.severity),
            Text::tr("%1: %2").arg(nodes, group.issue.summary),
            details.join(u'\n'),
            actionsForHostIssue(group.issue, check, page)};
}

} // namespace

QList<CheckRow> hostCheckRows(NodeCheck &check, PlanPage &page)
{
    using enum State;
    const QString summaryId = u"hosts"_s;
    if (check.state() == NodeCheck::State::Running)
        return {{summaryId, Running, NodeCheck::tr("Checking the hosts")}};
    QList<CheckRow> rows;
    for (const HostIssueGroup &group : groupHostIssues(check.hosts() + check.outdatedHosts())) {
        rows.append(rowForHostIssueGroup(group, check, page));
        rows.last().id = u"hostIssue%1"_s.arg(rows.size());
        if (check.hosts().isEmpty())
            rows.last().state = NotChecked;
    }
    if (check.hosts().isEmpty() && !rows.isEmpty()) {
        rows.prepend({summaryId, NotChecked,
                      NodeCheck::tr("The hosts were not checked after your change"),
                      NodeCheck::tr("The check at %1 found the following issues.")
                          .arg(check.checkedAt().toString(u"HH:mm"))});
        return rows;
    }
    const auto errorCount = std::ranges::count(rows, Error, &CheckRow::state);
    const auto readyCount = int(std::ranges::count_if(check.hosts(), &CheckedHost::isReady));
    if (check.state() == NodeCheck::State::FailedLocally)
        rows.prepend({summaryId, Error, NodeCheck::tr("The nodes could not be checked"),
                      check.result().outcome.cause});
    else if (readyCount > 0)
        rows.insert(errorCount,
                    {summaryId, Passed, NodeCheck::tr("%n hosts are ready", nullptr, readyCount)});
    else if (errorCount == 0)
        rows.prepend({summaryId, NotChecked, NodeCheck::tr("The hosts were not checked")});
    if (const int count = int(check.hosts().size()) - readyCount;
        count > 0 && readyCount > 0 && errorCount == 0)
        rows.append({u"uncheckedHosts"_s, NotChecked,
                     NodeCheck::tr("%n hosts were not checked", nullptr, count)});
    return rows;
}

} // namespace das
