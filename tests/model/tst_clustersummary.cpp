#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/logcluster.h"
#include "verify/clustersummary.h"
#include "verify/verdicttext.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

class TestClusterSummary : public QObject {
    Q_OBJECT

private slots:
    void healthy_cluster_is_summarised_as_one_cluster()
    {
        test::LogCluster cluster(m_plan);
        cluster.startAll();
        const ClusterSummary summary = summaryOf(judge(cluster));
        QCOMPARE(summary.clusters.size(), 1);
        QCOMPARE(summary.joined(), m_plan.nodes.size());
        QVERIFY(!summary.isSplit);
        QCOMPARE(summary.errors, 0);
        QCOMPARE(summary.open, 0);
    }

    void no_node_has_joined_before_any_is_started()
    {
        const ClusterSummary summary = summaryOf(judge(test::LogCluster(m_plan)));
        QCOMPARE(summary.clusters.size(), m_plan.nodes.size());
        QCOMPARE(summary.joined(), 0);
        QCOMPARE(summary.errors, 0);
        QCOMPARE_GE(summary.open, m_plan.nodes.size());
    }

    void node_not_yet_started_is_pending_and_not_an_error()
    {
        test::LogCluster cluster(m_plan);
        for (const NodePlan &node : m_plan.nodes.first(m_plan.nodes.size() - 1))
            cluster.start(node.id);
        const ClusterSummary summary = summaryOf(judge(cluster));
        QCOMPARE(summary.joined(), m_plan.nodes.size() - 1);
        QCOMPARE(summary.clusters.last(), QStringList{m_plan.nodes.last().id});
        QCOMPARE(summary.errors, 0);
        QCOMPARE_GE(summary.open, 1);
    }

    void split_brain_shows_both_sides_with_the_larger_first()
    {
        test::LogCluster cluster(m_plan);
        cluster.startAll();
        cluster.partitionNetwork({u"analyzer1"_s, u"indexer1"_s});
        const ClusterSummary summary = summaryOf(judge(cluster));
        QVERIFY(summary.isSplit);
        QCOMPARE(summary.clusters.size(), 2);
        QCOMPARE(summary.joined(), m_plan.nodes.size() - 2);
        const QStringList smaller{u"analyzer1"_s, u"indexer1"_s};
        QCOMPARE(summary.clusters.last(), smaller);
        QCOMPARE_GE(summary.errors, 2);
    }

    void shared_cause_is_reported_once_with_all_its_nodes()
    {
        test::LogCluster cluster(m_plan);
        cluster.startAll();
        cluster.add(u"receiver1"_s, u"ERROR"_s, u"a.B"_s, u"nobody knows this"_s);
        for (const QString &node : {u"indexer2"_s, u"dashboard"_s})
            cluster.add(node, u"ERROR"_s, u"a.B"_s,
                        u"ClassNotFoundException: com.mysql.jdbc.Driver"_s);
        const QList<Cause> causes = causesOf(judge(cluster));
        QCOMPARE(causes.size(), 2);
        QCOMPARE(causes.first().issue.id, u"database.driver"_s);
        const QStringList nodes{u"indexer2"_s, u"dashboard"_s};
        QCOMPARE(causes.first().nodes, nodes);
        QCOMPARE(causes.last().issue.id, u"log.errors"_s);
    }

    void consequences_of_a_cause_are_not_reported()
    {
        test::LogCluster cluster(m_plan);
        cluster.startAll();
        cluster.kill(u"dashboard"_s);
        QList<Cause> causes = causesOf(judge(cluster));
        QCOMPARE(causes.size(), 1); // though six logs tell of it
        QCOMPARE(causes.first().nodes, QStringList{u"dashboard"_s});
        cluster.add(u"dashboard"_s, u"ERROR"_s, u"a.B"_s, u"java.lang.OutOfMemoryError"_s);
        causes = causesOf(judge(cluster));
        QCOMPARE(causes.size(), 1);
        QCOMPARE(causes.first().issue.id, u"server.memory"_s);
    }

private:
    static QList<Cause> causesOf(const QList<NodeVerdict> &verdicts)
    {
        return das::causesOf(verdicts, summaryOf(verdicts));
    }

    QList<NodeVerdict> judge(const test::LogCluster &cluster) const
    {
        return judgeCluster(*profileById(m_plan.product), m_plan, cluster.parsedLogs());
    }

    ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestClusterSummary)

#include "tst_clustersummary.moc"
