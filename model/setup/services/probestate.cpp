#include "setup/services/probestate.h"

#include "setup/services/probecatalog.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns the first report with the worst status, or nullptr for an empty list.
const ProbeReport *worstReport(const QList<ProbeReport> &reports)
{
    const auto worstTargetReport = std::ranges::max_element(reports, {}, &ProbeReport::status);
    return worstTargetReport == reports.end() ? nullptr : &*worstTargetReport;
}

/// One server or host name that a connection test has checked, with the reports of all its checks.
struct ProbeReportsOfTarget {
    ServiceId service;
    QString target;             ///< The host name, with the port if the target is a server.
    QList<ProbeReport> reports; ///< The result of each check. The list is never empty.
};

QList<ProbeReportsOfTarget> groupByTarget(const QList<ProbeReport> &reports)
{
    QList<ProbeReportsOfTarget> targets;
    for (const ProbeReport &report : reports) {
        const auto existingGroup =
            std::ranges::find_if(targets, [&report](const ProbeReportsOfTarget &candidate) {
                return candidate.service == report.service && candidate.target == report.target;
            });
        if (existingGroup != targets.end())
            existingGroup->reports.append(report);
        else
            targets.append({report.service, report.target, {report}});
    }
    return targets;
}

/// Returns whether the tested server is unreachable: a check failed, and none passed or warned.
bool isUnreachable(const QList<ProbeReport> &reports)
{
    const auto isPassedOrWarned = [](const ProbeReport &report) {
        return report.status == State::Passed || report.status == State::Warning;
    };
    return worstStatus(reports) == State::Error && std::ranges::none_of(reports, isPassedOrWarned);
}

/// Returns the numeric server version in the reports, such as "5.7.44" for "5.7.44-log". Skips
/// MariaDB's prefix "5.5.5-". Returns an empty string if no report has a version.
QString findServerVersion(const QList<ProbeReport> &reports)
{
    static const QRegularExpression versionPattern(uR"(^(?:5\.5\.5-)?(\d+(?:\.\d+)*))"_s);
    for (const ProbeReport &report : reports) {
        if (const auto match = versionPattern.match(report.facts.version); match.hasMatch())
            return match.captured(1);
    }
    return {};
}

/// Updates the status icon of a diagram element if the test result is worse than the one shown. The
/// test for free ports never marks an element as passed, because a free port does not prove that a
/// server works.
void showReportOnDiagramElement(DiagramElementState &element, const ProbeReport &worstTargetReport)
{
    const State mark = worstTargetReport.status;
    if (worstTargetReport.service == ServiceId::Hosts && mark <= State::Passed)
        return;
    if (mark > element.mark && mark >= State::Warning)
        element.issue = worstTargetReport.summary;
    element.mark = std::max(element.mark, mark);
}

void addFactsToElement(DiagramElementState &element, const ProbeFacts &facts)
{
    if (element.product.isEmpty())
        element.product = facts.product;
    // Only the nodes' own driver proves that they encrypt.
    if (facts.isEncrypted && (facts.wasDriverRun || !*facts.isEncrypted))
        element.isEncrypted = element.isEncrypted.value_or(true) && *facts.isEncrypted;
}

/// Shows the worst result of the ZooKeeper servers on the card of the quorum. The card is green
/// only if every server has passed.
void showZooKeeperResultsInDiagram(TopologyState &state,
                                   const QList<ProbeReportsOfTarget> &zooKeeperServers)
{
    if (zooKeeperServers.isEmpty())
        return;
    const bool isAnyUntested =
        std::ranges::any_of(zooKeeperServers, [](const ProbeReportsOfTarget &member) {
            return worstStatus(member.reports) == State::NotChecked;
        });
    DiagramElementState &card = state.elements[kZooKeeperCardId];
    for (const ProbeReportsOfTarget &member : zooKeeperServers) {
        const ProbeReport &report = *worstReport(member.reports);
        if (report.status != State::Passed || !isAnyUntested)
            showReportOnDiagramElement(card, report);
    }
    card.reachable =
        !std::ranges::all_of(zooKeeperServers, isUnreachable, &ProbeReportsOfTarget::reports);
}

/// Returns the ID of the diagram element on which a test result is shown. `nodeIds` holds the
/// element ID of each node, in plan order.
QString diagramElementId(const ProbeReport &report, const ClusterPlan &plan,
                         const QStringList &nodeIds)
{
    if (report.service == ServiceId::ZooKeeper)
        return zooKeeperServerKey(report.target);
    if (kHadoopServices.testFlag(report.service))
        return serviceWithId(report.service).cardId;
    if (report.where.startsWith("nodes/"_L1))
        return nodeIds.value(report.where.section(u'/', 1, 1).toInt());
    return boxIdForPlanKey(report.where, plan);
}

} // namespace

State worstStatus(const QList<ProbeReport> &reports)
{
    const ProbeReport *worstTargetReport = worstReport(reports);
    return worstTargetReport == nullptr ? State::NotChecked : worstTargetReport->status;
}

State testVerdict(const QList<ProbeReport> &reports)
{
    const State worst = worstStatus(reports);
    const auto hasSignInThat = [&reports](State status) {
        return std::ranges::any_of(reports, [status](const ProbeReport &report) {
            return report.check == CheckId::SignIn && report.status == status;
        });
    };
    // In a list of failover hosts, the sign-in to one of them is enough.
    const bool isUntested = hasSignInThat(State::NotChecked) && !hasSignInThat(State::Passed);
    return isUntested && worst != State::Error ? State::NotChecked : worst;
}

TopologyState applyProbeReports(TopologyState state, const ClusterPlan &plan,
                                const QList<ProbeReport> &reports)
{
    const QStringList nodeIds = nodeBoxIds(plan);
    QList<ProbeReportsOfTarget> zooKeeperServers;
    for (const ProbeReportsOfTarget &target : groupByTarget(reports)) {
        const ProbeReport &worstTargetReport = *worstReport(target.reports);
        const QString id = diagramElementId(worstTargetReport, plan, nodeIds);
        if (id.isEmpty())
            continue;
        DiagramElementState &element = state.elements[id];
        ProbeReport shownReport = worstTargetReport;
        if (shownReport.status == State::Passed)
            shownReport.status = testVerdict(target.reports);
        showReportOnDiagramElement(element, shownReport);
        // Skip the test named "hosts". It only looks for free ports on this computer, so it cannot
        // tell whether a server is reachable or which version it has.
        if (target.service == ServiceId::Hosts)
            continue;
        element.reachable = element.reachable && !isUnreachable(target.reports);
        if (element.version.isEmpty())
            element.version = findServerVersion(target.reports);
        for (const ProbeReport &report : target.reports)
            addFactsToElement(element, report.facts);
        if (target.service == ServiceId::ZooKeeper)
            zooKeeperServers.append(target);
    }
    showZooKeeperResultsInDiagram(state, zooKeeperServers);
    return state;
}

} // namespace das
