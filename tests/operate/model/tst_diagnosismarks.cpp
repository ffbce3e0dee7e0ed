#include "operate/status/diagnosismarks.h"

#include "base/plan/sampleplan.h"
#include "operate/rollout/progressmarks.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_diagnosismarks {

namespace {

ClusterPlan twoNodePlan()
{
    return samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
}

NodeDiagnosis nodeWithState(ServerState state, std::optional<Severity> severity = {})
{
    NodeDiagnosis node{.node = u"node1"_s, .state = state};
    if (severity)
        node.issues.append(
            {{.id = u"x"_s, .severity = *severity, .message = u"The cause"_s}, node.node});
    return node;
}

/// Returns the status marks (such as passed or error) that the cluster diagram shows on its three
/// arrows: to the receivers, to the event store and to the index.
QList<State> diagramArrowStatuses(const QList<TestEventStep> &eventSteps)
{
    const TopologyState state = topologyStateForDiagnosis(twoNodePlan(), {}, eventSteps);
    return {state.element(kPublisherToReceiverArrowId).mark,
            state.element(kReceiverToStoreArrowId).mark,
            state.element(kStoreToIndexerArrowId).mark};
}

TestEventStep eventStep(TestEventStepKind kind, TestEventStepOutcome outcome)
{
    return {.kind = kind, .outcome = outcome};
}

} // namespace

class TestDiagnosisMarks : public QObject {
    Q_OBJECT

private slots:
    void only_a_running_node_without_issues_passes_data()
    {
        using enum ServerState;
        QTest::addColumn<NodeDiagnosis>("node");
        QTest::addColumn<State>("mark");
        QTest::newRow("unknown") << nodeWithState(Unknown) << State::NotChecked;
        QTest::newRow("unreachable") << nodeWithState(Unreachable) << State::Error;
        QTest::newRow("stopped") << nodeWithState(Stopped) << State::Error;
        QTest::newRow("starting") << nodeWithState(Starting) << State::Running;
        QTest::newRow("start has failed")
            << nodeWithState(Starting, Severity::Error) << State::Error;
        QTest::newRow("error") << nodeWithState(Running, Severity::Error) << State::Error;
        QTest::newRow("warning") << nodeWithState(Running, Severity::Warning) << State::Warning;
        QTest::newRow("hint") << nodeWithState(Running, Severity::Hint) << State::Passed;
    }
    void only_a_running_node_without_issues_passes()
    {
        QFETCH(const NodeDiagnosis, node);
        QTEST(diagramStateForDiagnosis(node).mark, "mark");
        QTEST(clusterStatusMark({{nodeWithState(ServerState::Running), node}}), "mark");
    }

    void marks_are_unknown_without_a_diagnosis()
    {
        QCOMPARE(clusterStatusMark({}), State::NotChecked);
        const TopologyState state = topologyStateForDiagnosis(twoNodePlan(), {}, {});
        QCOMPARE(state.element(u"node:node2"_s).mark, State::NotChecked);
        QCOMPARE(state.element(kDatabaseCardId).mark, State::None);
    }

    void only_a_running_node_is_shown_as_active_or_standby()
    {
        NodeDiagnosis node = nodeWithState(ServerState::Running);
        node.receiverFailoverState = FailoverState::Standby;
        QCOMPARE(diagramStateForDiagnosis(node).failoverStates.value(0), u"Standby"_s);
        node.state = ServerState::Stopped;
        QVERIFY(diagramStateForDiagnosis(node).failoverStates.isEmpty());
    }

    void diagram_arrows_show_the_progress_of_the_test_event()
    {
        using enum TestEventStepKind;
        using enum TestEventStepOutcome;
        QCOMPARE(diagramArrowStatuses({eventStep(SignIn, Passed)}), QList<State>(3, State::None));
        QCOMPARE(diagramArrowStatuses({eventStep(SignIn, Failed)}),
                 (QList{State::Error, State::None, State::None}));
        QCOMPARE(diagramArrowStatuses({eventStep(Send, Passed), eventStep(Store, Passed),
                                       eventStep(Index, Running)}),
                 (QList{State::Passed, State::Passed, State::Running}));
        QCOMPARE(diagramArrowStatuses({eventStep(Send, Passed), eventStep(Store, Passed),
                                       eventStep(Store, NotReadBack)}),
                 (QList{State::Passed, State::NotChecked, State::None}));
    }

    void deployed_node_passes_only_when_it_has_joined()
    {
        const auto statusMarkForProgress = [](NodeProgress node) {
            node.node = u"node1"_s;
            return topologyStateForProgress(twoNodePlan(), {node}).element(u"node:node1"_s).mark;
        };
        QCOMPARE(statusMarkForProgress({.step = DeploymentStep::Started}), State::NotChecked);
        QCOMPARE(statusMarkForProgress({.step = DeploymentStep::Started, .activity = u"joins"_s}),
                 State::Running);
        QCOMPARE(statusMarkForProgress({.step = DeploymentStep::Joined}), State::Passed);
        QCOMPARE(statusMarkForProgress({.step = DeploymentStep::Joined, .hasFailed = true}),
                 State::Error);
        QCOMPARE(statusMarkForProgress({.step = DeploymentStep::Restored}), State::NotChecked);
    }
};

const test::Registration<TestDiagnosisMarks> registration;

} // namespace das::tst_diagnosismarks

#include "tst_diagnosismarks.moc"
