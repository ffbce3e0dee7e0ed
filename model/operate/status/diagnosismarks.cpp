#include "operate/status/diagnosismarks.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the most important of the status icons `marks`. An error ranks highest, and
/// State::Passed lowest.
State mostImportantStatusMark(const QList<State> &marks)
{
    for (const State mark :
         {State::Error, State::Running, State::NotChecked, State::Warning, State::Passed}) {
        if (marks.contains(mark))
            return mark;
    }
    return State::None;
}

QStringList failoverStateTexts(const NodeDiagnosis &node)
{
    QStringList texts;
    if (node.receiverFailoverState == FailoverState::Active)
        texts.append(Text::tr("Active"));
    else if (node.receiverFailoverState == FailoverState::Standby)
        texts.append(Text::tr("Standby"));
    if (node.sparkFailoverState == FailoverState::Active)
        texts.append(Text::tr("Spark master"));
    else if (node.sparkFailoverState == FailoverState::Standby)
        texts.append(Text::tr("Spark standby"));
    return texts;
}

DiagramElementState diagramStateForRunningNode(const NodeDiagnosis &node)
{
    const auto count = [&node](Severity severity) {
        return static_cast<int>(std::ranges::count(node.issues, severity, &Issue::severity));
    };
    DiagramElementState state{.mark = State::Passed, .status = Text::tr("Running")};
    if (const int errors = count(Severity::Error); errors > 0)
        state = {State::Error, Text::tr("Running, %n errors", nullptr, errors)};
    else if (const int warnings = count(Severity::Warning); warnings > 0)
        state = {State::Warning, Text::tr("Running, %n warnings", nullptr, warnings)};
    state.failoverStates = failoverStateTexts(node);
    return state;
}

State statusMarkForEventStep(const QList<TestEventStep> &eventSteps, TestEventStepKind kind)
{
    QList<State> marks;
    for (const TestEventStep &eventStep : eventSteps) {
        // The diagram has no arrow for the sign-in step, so the arrow for sending the event shows
        // its status. A successful sign-in is not shown, because it would look as if the event had
        // been sent.
        const bool isRunningOrFailedSignIn = eventStep.kind == TestEventStepKind::SignIn &&
                                             kind == TestEventStepKind::Send &&
                                             eventStep.outcome != TestEventStepOutcome::Passed;
        if (eventStep.kind == kind || isRunningOrFailedSignIn)
            marks.append(markForEventStepOutcome(eventStep.outcome));
    }
    return mostImportantStatusMark(marks);
}

/// Gives the card of each service the state of its worst server.
void showServicesInDiagram(const QList<ServiceState> &services, const ClusterPlan &plan,
                           TopologyState &state)
{
    for (const ServiceState &service : services) {
        const DiagramElementState server = diagramStateForService(service, services);
        if (service.kind == ServiceKind::ZooKeeper)
            state.elements[zooKeeperServerKey(service.address())] = server;
        DiagramElementState &card = state.elements[cardIdOfService(service, plan)];
        if (mostImportantStatusMark({card.mark, server.mark}) != card.mark)
            card = server;
    }
}

/// Marks the arrow of each failing job, unless it shows a step of a test event.
void showFailingJobsInDiagram(const QList<FunctionVerdict> &verdicts, TopologyState &state)
{
    const QMap<ClusterFunction, QString> arrowIds{
        {ClusterFunction::Receiving, kPublisherToReceiverArrowId},
        {ClusterFunction::Storing, kReceiverToStoreArrowId},
        {ClusterFunction::Searching, kStoreToIndexerArrowId}};
    for (const FunctionVerdict &job : verdicts) {
        const QString arrow = arrowIds.value(job.function);
        if (job.verdict == Verdict::Failing && !arrow.isEmpty() &&
            state.element(arrow).mark == State::None)
            state.elements[arrow].mark = State::Error;
    }
}

} // namespace

QString cardIdOfService(const ServiceState &service, const ClusterPlan &plan)
{
    if (service.kind == ServiceKind::Database)
        return databaseCardId(plan, service.connection);
    if (service.kind == ServiceKind::Subversion)
        return kSubversionCardId;
    if (service.kind == ServiceKind::ZooKeeper)
        return kZooKeeperCardId;
    return service.kind == ServiceKind::Hdfs || service.kind == ServiceKind::DataNode
               ? kHdfsCardId
               : kHBaseCardId;
}

DiagramElementState diagramStateForService(const ServiceState &service,
                                           const QList<ServiceState> &services)
{
    if (service.health == ServiceHealth::Unknown)
        return {State::NotChecked, Text::tr("Unknown"), service.message};
    if (service.health == ServiceHealth::Up)
        return {service.disconnectedNodes.isEmpty() ? State::Passed : State::Warning,
                Text::tr("Responds"), service.message};
    const bool isReplaced = healthWithReplacements(service, services) == ServiceHealth::Up;
    return {State::Error, isReplaced ? Text::tr("Partly down") : Text::tr("Down"), service.message};
}

DiagramElementState diagramStateForDiagnosis(const NodeDiagnosis &node)
{
    DiagramElementState state;
    switch (node.state) {
    case ServerState::Unknown:
        state = {node.hasError() ? State::Error : State::NotChecked, Text::tr("Unknown")};
        break;
    case ServerState::Unreachable:
        state = {State::Error, Text::tr("Unreachable")};
        break;
    case ServerState::Stopped:
        state = {State::Error, Text::tr("Stopped")};
        if (node.lacksFirstStart && !node.hasError())
            state = {State::NotChecked, Text::tr("Not started")};
        break;
    case ServerState::Failed:
        state = {State::Error, Text::tr("Start failed")};
        break;
    case ServerState::Starting:
        state = {node.hasError() ? State::Error : State::Running, Text::tr("Starting")};
        break;
    case ServerState::Running:
        state = diagramStateForRunningNode(node);
        break;
    }
    if (!node.issues.isEmpty())
        state.issue = node.issues.first().message;
    return state;
}

State clusterStatusMark(const ClusterDiagnosis &diagnosis)
{
    if (!diagnosis.isObserved())
        return State::NotChecked;
    QList<State> marks;
    for (const NodeDiagnosis &node : diagnosis.nodes)
        marks.append(diagramStateForDiagnosis(node).mark);
    for (const ClusterIssue &issue : diagnosis.issues)
        marks.append(issue.isError() ? State::Error : State::Warning);
    if (std::ranges::count(diagnosis.verdicts, Verdict::Unknown, &FunctionVerdict::verdict) > 0)
        marks.append(State::Warning);
    if (std::ranges::count(diagnosis.verdicts, Verdict::Failing, &FunctionVerdict::verdict) > 0)
        marks.append(State::Error);
    return mostImportantStatusMark(marks);
}

DiagramElementState diagramStateForVerdict(const FunctionVerdict &verdict)
{
    if (verdict.verdict == Verdict::Ok)
        return {State::Passed, verdict.reason, verdict.reason};
    if (verdict.verdict == Verdict::Failing)
        return {State::Error, Text::tr("Failing"), verdict.reason};
    return {State::NotChecked, verdict.reason.isEmpty() ? Text::tr("Unknown") : verdict.reason,
            verdict.reason};
}

State markForEventStepOutcome(TestEventStepOutcome outcome)
{
    switch (outcome) {
    case TestEventStepOutcome::Running:
        return State::Running;
    case TestEventStepOutcome::Passed:
        return State::Passed;
    case TestEventStepOutcome::Failed:
        return State::Error;
    case TestEventStepOutcome::NotReadBack:
    case TestEventStepOutcome::Skipped:
        break;
    }
    return State::NotChecked;
}

TopologyState topologyStateForDiagnosis(const ClusterPlan &plan, const ClusterDiagnosis &diagnosis,
                                        const QList<TestEventStep> &eventSteps)
{
    TopologyState state;
    const QStringList diagramBoxIds = nodeBoxIds(plan);
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodeDiagnosis *node = diagnosis.find(plan.nodes[i].id);
        state.elements[diagramBoxIds[i]] = diagramStateForDiagnosis(
            node == nullptr || !diagnosis.isObserved() ? NodeDiagnosis() : *node);
    }
    state.elements[kPublisherToReceiverArrowId].mark =
        statusMarkForEventStep(eventSteps, TestEventStepKind::Send);
    state.elements[kReceiverToStoreArrowId].mark =
        statusMarkForEventStep(eventSteps, TestEventStepKind::Store);
    state.elements[kStoreToIndexerArrowId].mark =
        statusMarkForEventStep(eventSteps, TestEventStepKind::Index);
    if (state.element(kReceiverToStoreArrowId).mark == State::Passed)
        state.elements[eventStoreBoxId(plan)] = {State::Passed, Text::tr("Test event stored")};
    showFailingJobsInDiagram(diagnosis.verdicts, state);
    showServicesInDiagram(diagnosis.services, plan, state);
    return state;
}

} // namespace das
