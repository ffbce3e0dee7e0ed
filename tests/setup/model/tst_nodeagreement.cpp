#include "setup/records/nodeagreement.h"

#include "base/plan/planjson.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_nodeagreement {

namespace {

const QString kFirst = u"20260101T100000000Z"_s;
const QString kSecond = u"20260202T100000000Z"_s;
const QString kThird = u"20260303T100000000Z"_s;

/// Returns a plan with the nodes `ids`, which spaces separate.
ClusterPlan planWithNodes(const QString &ids, const QString &name = {})
{
    ClusterPlan plan;
    plan.name = name;
    for (const QString &id : ids.split(u' ')) {
        NodePlan &node = plan.nodes.emplaceBack();
        node.id = id;
        node.ip = u"192.0.2."_s + id.last(1);
    }
    return plan;
}

/// Returns the history of a node on which `deployments` of `plan` have finished.
NodeHistory deployed(const ClusterPlan &plan, const QString &clusterId,
                     const QStringList &deployments = {kFirst})
{
    NodeHistory history{.finishedDeployments = deployments};
    for (const QString &id : deployments) {
        history.bundles.append({{.deployment = id, .clusterId = clusterId}, id});
        history.bundles.last().plan = planToJson(plan);
    }
    for (const NodePlan &node : plan.nodes)
        history.nodes.append({node.id, node.ip, node.home});
    return history;
}

} // namespace

class TestNodeAgreement : public QObject {
    Q_OBJECT

    const ClusterPlan m_pair = planWithNodes(u"n1 n2"_s);

    NodeAgreement compare(const NodeHistory &first, const NodeHistory &second) const
    {
        return compareNodeHistories(m_pair, {{u"n1"_s, first}, {u"n2"_s, second}});
    }

private slots:
    void stored_plans_decide_between_two_clusters_in_any_order()
    {
        const NodeHistory own = deployed(m_pair, u"A"_s);
        const NodeHistory other = deployed(planWithNodes(u"n1 n2 n3"_s), u"B"_s);
        QCOMPARE(compare(own, other).foreignNodes, QStringList{u"n2"_s});
        QCOMPARE(compare(other, own).foreignNodes, QStringList{u"n1"_s});
        QCOMPARE(compare(other, own).clusterId, u"A"_s);
    }

    void stored_plan_outweighs_a_majority()
    {
        const ClusterPlan plan = planWithNodes(u"n1 n2 n3"_s);
        ClusterPlan other = plan;
        other.cluster.domain = u"prod"_s;
        const NodeAgreement agreement =
            compareNodeHistories(plan, {{u"n1"_s, deployed(other, u"B"_s)},
                                        {u"n2"_s, deployed(other, u"B"_s)},
                                        {u"n3"_s, deployed(plan, u"A"_s)}});
        QCOMPARE(agreement.foreignNodes, QStringList({u"n1"_s, u"n2"_s}));
        QCOMPARE(agreement.referenceNodes, QStringList{u"n3"_s});
    }

    void clusters_that_fit_equally_well_are_rivals()
    {
        const NodeAgreement agreement = compare(deployed(m_pair, u"A"_s), deployed(m_pair, u"B"_s));
        QCOMPARE(agreement.rivalClusters, (QList<QStringList>{{u"n1"_s}, {u"n2"_s}}));
        QVERIFY(agreement.clusterId.isEmpty());
    }

    void only_one_kind_of_change_at_a_time_keeps_the_cluster_data()
    {
        QTest::addColumn<QString>("nodes");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("domain");
        QTest::addColumn<bool>("isSameCluster");
        const QString domain = m_pair.cluster.domain;
        QTest::newRow("domain") << u"n1 n2"_s << QString() << u"prod"_s << true;
        QTest::newRow("name") << u"n1 n2"_s << u"prod"_s << domain << true;
        QTest::newRow("hosts") << u"n1 n3"_s << QString() << domain << true;
        QTest::newRow("name and a new host") << u"n1"_s << u"prod"_s << domain << true;
        QTest::newRow("domain and hosts") << u"n1 n3"_s << QString() << u"prod"_s << false;
        QTest::newRow("name and a lost host") << u"n1 n3"_s << u"prod"_s << domain << false;
    }
    void only_one_kind_of_change_at_a_time_keeps_the_cluster()
    {
        QFETCH(const QString, nodes);
        QFETCH(const QString, name);
        QFETCH(const QString, domain);
        QFETCH(const bool, isSameCluster);
        ClusterPlan stored = planWithNodes(nodes, name);
        stored.cluster.domain = domain;
        QCOMPARE(compare(deployed(stored, u"A"_s), {}).foreignNodes.isEmpty(), isSameCluster);
        // A node that was installed from a bundle has no cluster ID.
        QCOMPARE(compare(deployed(stored, {}), {}).foreignNodes.isEmpty(), isSameCluster);
    }

    void restored_node_has_missed_the_last_deployment()
    {
        const NodeHistory current = deployed(m_pair, u"A"_s, {kFirst, kSecond});
        const NodeAgreement agreement = compare(deployed(m_pair, u"A"_s), current);
        QCOMPARE(agreement.missedDeployments.keys(), QStringList{u"n1"_s});
        QCOMPARE(agreement.missedDeployments.first().id, kSecond);
        QCOMPARE(agreement.missedDeployments.first().witnesses, QStringList{u"n2"_s});
        QCOMPARE(agreement.referenceNodes, QStringList{u"n2"_s});
        // A node that was set up by hand can be restored to the time before its first deployment.
        QCOMPARE(compare({}, current).missedDeployments.keys(), QStringList{u"n1"_s});
    }

    void node_that_needed_no_change_has_missed_nothing()
    {
        const NodeHistory changed = deployed(m_pair, u"A"_s, {kFirst, kSecond});
        NodeHistory locked = deployed(m_pair, u"A"_s);
        locked.finishedDeployments.append(kSecond);
        QVERIFY(compare(locked, changed).missedDeployments.isEmpty());
    }

    void deployment_that_is_unfinished_or_changed_nothing_cannot_be_missed()
    {
        NodeHistory other = deployed(m_pair, u"A"_s, {kFirst, kThird});
        other.finishedDeployments = QStringList{kFirst, kSecond};
        QVERIFY(compare(deployed(m_pair, u"A"_s), other).missedDeployments.isEmpty());
    }

    void node_with_an_undone_deployment_is_not_the_newest()
    {
        NodeHistory current = deployed(m_pair, u"A"_s);
        current.undoneDeployments = QStringList{kSecond};
        const NodeAgreement agreement =
            compare(deployed(m_pair, u"A"_s, {kFirst, kSecond}), current);
        QCOMPARE(agreement.missedDeployments.keys(), QStringList{u"n1"_s});
        QVERIFY(agreement.missedDeployments.first().isUndo);
        QCOMPARE(agreement.referenceNodes, QStringList{u"n2"_s});
    }
};

const test::Registration<TestNodeAgreement> registration;

} // namespace das::tst_nodeagreement

#include "tst_nodeagreement.moc"
