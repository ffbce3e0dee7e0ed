#include "cluster/diagnosismarks.h"

#include "deploy/progressmarks.h"
#include "plan/sampleplan.h"

#include <QTest>

namespace das {

namespace {

ClusterPlan twoNodePlan()
{
    return samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
}

NodeDiagnosis nodeWithState(ServerState state, std::optional<Severity> severity = {})
{
    NodeDiagnosis node{.node = u"node1"_s, .state = state};
    if (severity)
        node.issues.append({.id = u"x"_s, .severity = *severity, .message = u"The cause"_s});
    return node;
}

/// Returns the status marks (such as passed or error) that the cluster diagram shows on its three
/// arrows: to the receivers, to the event store and to the index.
QList<Mark> arrowMarks(const QList<EventHop> &hops)
{
    const TopologyState state = observedTopologyState(twoNodePlan(), {}, hops);
    return {state.element(kPublishArrowId).mark, state.element(kStoreArrowId).mark,
            state.element(kIndexArrowId).mark};
}

EventHop hop(HopKind kind, HopOutcome outcome)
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
        QTest::addColumn<Mark>("mark");
        QTest::newRow("unknown") << nodeWithState(Unknown) << Mark::Unknown;
        QTest::newRow("unreachable") << nodeWithState(Unreachable) << Mark::Error;
        QTest::newRow("stopped") << nodeWithState(Stopped) << Mark::Error;
        QTest::newRow("starting") << nodeWithState(Starting) << Mark::Busy;
        QTest::newRow("start has failed")
            << nodeWithState(Starting, Severity::Error) << Mark::Error;
        QTest::newRow("error") << nodeWithState(Running, Severity::Error) << Mark::Error;
        QTest::newRow("warning") << nodeWithState(Running, Severity::Warning) << Mark::Warning;
        QTest::newRow("hint") << nodeWithState(Running, Severity::Hint) << Mark::Passed;
    }
    void only_a_running_node_without_issues_passes()
    {
        QFETCH(const NodeDiagnosis, node);
        QTEST(nodeCardState(node).mark, "mark");
        QTEST(overallClusterMark({{nodeWithState(ServerState::Running), node}}), "mark");
    }

    void marks_are_unknown_without_a_diagnosis()
    {
        QCOMPARE(overallClusterMark({}), Mark::Unknown);
        const TopologyState state = observedTopologyState(twoNodePlan(), {}, {});
        QCOMPARE(state.element(u"node:node2"_s).mark, Mark::Unknown);
        QCOMPARE(state.element(kDatabaseCardId).mark, Mark::None);
    }

    void only_a_running_node_shows_its_duty()
    {
        NodeDiagnosis node = nodeWithState(ServerState::Running);
        node.receiverDuty = Duty::Standby;
        QCOMPARE(nodeCardState(node).badges.value(0).text, u"Standby"_s);
        node.state = ServerState::Stopped;
        QVERIFY(nodeCardState(node).badges.isEmpty());
    }

    void arrows_show_how_far_the_event_has_come()
    {
        using enum HopKind;
        using enum HopOutcome;
        QCOMPARE(arrowMarks({hop(SignIn, Passed)}), QList<Mark>(3, Mark::None));
        QCOMPARE(arrowMarks({hop(SignIn, Failed)}), (QList{Mark::Error, Mark::None, Mark::None}));
        QCOMPARE(arrowMarks({hop(Send, Passed), hop(Store, Passed), hop(Index, Running)}),
                 (QList{Mark::Passed, Mark::Passed, Mark::Busy}));
        QCOMPARE(arrowMarks({hop(Send, Passed), hop(Store, Passed), hop(Store, NotReadBack)}),
                 (QList{Mark::Passed, Mark::Unknown, Mark::None}));
    }

    void deployed_node_passes_only_when_it_has_joined()
    {
        const auto markForProgress = [](NodeProgress node) {
            node.node = u"node1"_s;
            return progressTopologyState(twoNodePlan(), {node}).element(u"node:node1"_s).mark;
        };
        QCOMPARE(markForProgress({.step = DeploymentStep::Started}), Mark::Unknown);
        QCOMPARE(markForProgress({.step = DeploymentStep::Started, .activity = u"joins"_s}),
                 Mark::Busy);
        QCOMPARE(markForProgress({.step = DeploymentStep::Joined}), Mark::Passed);
        QCOMPARE(markForProgress({.step = DeploymentStep::Joined, .hasFailed = true}), Mark::Error);
        QCOMPARE(markForProgress({.step = DeploymentStep::Restored}), Mark::Unknown);
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestDiagnosisMarks)
#include "tst_diagnosismarks.moc"
