#include "export/samplepackzip.h"
#include "plan/sampleplan.h"
#include "steps/stepstatus.h"
#include "support/keyboarduser.h"
#include "support/resultmacros.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

namespace {

/// A further one needs a reason that is worth it to everybody who sets up a cluster.
constexpr int kMaxTyped = 9;

} // namespace

/// The seven nodes of the guide, by keyboard alone, from an empty profile to one key before they
/// are written.
class TestTypedValues : public QObject {
    Q_OBJECT

private slots:
    void seven_node_plan_needs_few_typed_values()
    {
        test::KeyboardUser typist;
        const Result<QString> pack = writeSamplePack(typist.simulatedUser().path(u"packs"_s));
        QVERIFY_OK(pack);
        const ClusterPlan guide = samplePlan(Pattern::FullyDistributed, kSamplePackProductId);
        test::WizardInputValues notes{.pack = *pack};
        for (const NodePlan &node : guide.nodes)
            notes.addresses.append(node.ip);
        typist.planCluster(notes);
        if (QTest::currentTestFailed())
            return;
        test::WizardDriver &driver = typist.simulatedUser().driver();
        QTRY_VERIFY2_WITH_TIMEOUT(driver.isNextEnabled(), qPrintable(driver.reason()),
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY2(typist.enteredValueCount() <= kMaxTyped,
                 qPrintable(QString::number(typist.enteredValueCount())));

        const ClusterPlan &plan = typist.simulatedUser().plan();
        QCOMPARE(plan.product, kSamplePackProductId);
        QCOMPARE(plan.nodes.size(), guide.nodes.size());
        for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
            const NodePlan &node = plan.nodes[i];
            QCOMPARE(node.id, guide.nodes[i].id);
            QCOMPARE(node.roles, guide.nodes[i].roles);
            QCOMPARE(node.ip, guide.nodes[i].ip);
            QCOMPARE(node.port, guide.nodes[i].port);
            QCOMPARE(node.hostName, node.id);
            QCOMPARE(node.home, u"/opt/wso2das-3.0.0"_s);
        }
        QCOMPARE(plan.eventStore.hbaseMaster, guide.eventStore.hbaseMaster);
        QCOMPARE(plan.eventStore.hdfs, guide.eventStore.hdfs);
        QCOMPARE(plan.eventStore.zookeeperQuorum.size(), 3);
        QCOMPARE(plan.deploymentSync.autoCommitNode, u"receiver1"_s);
        QCOMPARE(plan.spark.masterCount, guide.spark.masterCount);
        const QList<Issue> issues = driver.session().issues();
        QVERIFY2(countIssues(issues).errors == 0, qPrintable(issues.value(0).message));
    }
};

} // namespace das

QTEST_MAIN(das::TestTypedValues)
#include "tst_typedvalues.moc"
