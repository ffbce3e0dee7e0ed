#include "cluster/diagnosismarks.h"

#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the most important of the status icons `marks`. An error ranks highest, and Mark::Passed
/// lowest.
Mark mostImportantStatusMark(const QList<Mark> &marks)
{
    for (const Mark mark : {Mark::Error, Mark::Busy, Mark::Unknown, Mark::Warning, Mark::Passed}) {
        if (marks.contains(mark))
            return mark;
    }
    return Mark::None;
}

QList<Badge> activeOrStandbyBadges(const NodeDiagnosis &node)
{
    QList<Badge> badges;
    if (node.receiverDuty == Duty::Active)
        badges.append({Text::tr("Active"), true});
    else if (node.receiverDuty == Duty::Standby)
        badges.append({Text::tr("Standby")});
    if (node.sparkDuty == Duty::Active)
        badges.append({Text::tr("Spark master"), true});
    else if (node.sparkDuty == Duty::Standby)
        badges.append({Text::tr("Spark standby")});
    return badges;
}

ElementState runningCardState(const NodeDiagnosis &node)
{
    const auto count = [&node](Severity severity) {
        return static_cast<int>(std::ranges::count(node.issues, severity, &Issue::severity));
    };
    ElementState state{.mark = Mark::Passed, .status = Text::tr("Running")};
    if (const int errors = count(Severity::Error); errors > 0)
        state = {Mark::Error, Text::tr("Running, %n errors", nullptr, errors)};
    else if (const int warnings = count(Severity::Warning); warnings > 0)
        state = {Mark::Warning, Text::tr("Running, %n warnings", nullptr, warnings)};
    state.badges = activeOrStandbyBadges(node);
    return state;
}

Mark statusMarkForEventStep(const QList<EventHop> &hops, HopKind kind)
{
    QList<Mark> marks;
    for (const EventHop &hop : hops) {
        // The diagram has no arrow for the sign-in, so a running or failed sign-in is shown on the
        // arrow for sending. A passed sign-in is not shown, because it does not mean that an event
        // was sent.
        const bool isUnfinishedSignIn = hop.kind == HopKind::SignIn && kind == HopKind::Send &&
                                        hop.outcome != HopOutcome::Passed;
        if (hop.kind == kind || isUnfinishedSignIn)
            marks.append(markForHopOutcome(hop.outcome));
    }
    return mostImportantStatusMark(marks);
}

} // namespace

ElementState nodeCardState(const NodeDiagnosis &node)
{
    ElementState state;
    switch (node.state) {
    case ServerState::Unknown:
        state = {node.hasError() ? Mark::Error : Mark::Unknown, Text::tr("Unknown")};
        break;
    case ServerState::Unreachable:
        state = {Mark::Error, Text::tr("Unreachable")};
        break;
    case ServerState::Stopped:
        state = {Mark::Error, Text::tr("Stopped")};
        break;
    case ServerState::Starting:
        state = {node.hasError() ? Mark::Error : Mark::Busy, Text::tr("Starting")};
        break;
    case ServerState::Running:
        state = runningCardState(node);
        break;
    }
    if (!node.issues.isEmpty())
        state.issue = node.issues.first().message;
    return state;
}

Mark overallClusterMark(const ClusterDiagnosis &diagnosis)
{
    QList<Mark> marks;
    for (const NodeDiagnosis &node : diagnosis.nodes)
        marks.append(nodeCardState(node).mark);
    return marks.isEmpty() ? Mark::Unknown : mostImportantStatusMark(marks);
}

Mark markForHopOutcome(HopOutcome outcome)
{
    switch (outcome) {
    case HopOutcome::Running:
        return Mark::Busy;
    case HopOutcome::Passed:
        return Mark::Passed;
    case HopOutcome::Failed:
        return Mark::Error;
    case HopOutcome::NotReadBack:
    case HopOutcome::Skipped:
        break;
    }
    return Mark::Unknown;
}

TopologyState observedTopologyState(const ClusterPlan &plan, const ClusterDiagnosis &diagnosis,
                                    const QList<EventHop> &hops)
{
    TopologyState state;
    const QStringList boxIds = nodeBoxIds(plan);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodeDiagnosis *node = diagnosis.find(plan.nodes[i].id);
        state.elements[boxIds[i]] = nodeCardState(node == nullptr ? NodeDiagnosis() : *node);
    }
    state.elements[kPublishArrowId].mark = statusMarkForEventStep(hops, HopKind::Send);
    state.elements[kStoreArrowId].mark = statusMarkForEventStep(hops, HopKind::Store);
    state.elements[kIndexArrowId].mark = statusMarkForEventStep(hops, HopKind::Index);
    if (state.element(kStoreArrowId).mark == Mark::Passed)
        state.elements[eventStoreBox(plan)] = {Mark::Passed, Text::tr("Test event stored")};
    return state;
}

} // namespace das
