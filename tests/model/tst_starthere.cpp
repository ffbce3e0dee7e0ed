#include "bundle/bundle.h"
#include "change/computechanges.h"
#include "pack/packsource.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "services/assessreadiness.h"
#include "support/resultmacros.h"
#include "support/sha256.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_starthere {

namespace {

QString instructionsFor(const ClusterPlan &plan, const QString &node,
                        Delivery delivery = Delivery::Bundle, const Readiness &readiness = {})
{
    const NodeScripts scripts(*profileById(plan.product), plan);
    return QString::fromUtf8(startHere(scripts, *plan.node(node), {}, readiness, delivery));
}

Readiness untestedReadiness(const ClusterPlan &plan)
{
    return assessReadiness({plan, profileById(plan.product), {}}, {}, {});
}

} // namespace

/// Tests what START-HERE.txt and the other files for a node's administrator say.
/// tests/hosts/stranger.py runs their commands.
class TestStartHere : public QObject {
    Q_OBJECT

    const ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);

private slots:
    void text_fits_on_two_screens_and_needs_no_runbook()
    {
        constexpr qsizetype kScreenHeight = 50;
        for (const ProductProfile &profile : builtInProfiles()) {
            const ClusterPlan plan = samplePlan(Pattern::MinimumHa, profile.id);
            for (const ClusterPlan &cluster : {plan, m_plan}) {
                for (const NodePlan &node : cluster.nodes) {
                    const QString text = instructionsFor(cluster, node.id, Delivery::Bundle,
                                                         untestedReadiness(cluster));
                    QVERIFY2(text.count(u'\n') <= 2 * kScreenHeight, qPrintable(text));
                    QVERIFY(!text.contains("runbook"_L1, Qt::CaseInsensitive));
                    for (const QString &line : text.split(u'\n'))
                        QVERIFY2(line.size() <= 100 || line.startsWith("       "_L1),
                                 qPrintable(line));
                }
            }
        }
    }

    void text_names_the_cluster_and_everything_that_the_host_needs()
    {
        ClusterPlan plan = m_plan;
        plan.name = u"Orders"_s;
        const QString text =
            instructionsFor(plan, u"receiver2"_s, Delivery::Bundle, untestedReadiness(plan))
                .simplified();
        QVERIFY(text.startsWith("Node receiver2 of the cluster Orders"_L1));
        for (
            const QString &part :
            {u"A JDK of Java 8"_s, u"The product pack wso2das-3.0.0.zip"_s,
             u"Skip this command if the installation folder already contains the product"_s,
             u"for the other nodes (192.0.2.205, 192.0.2.22,"_s,
             u"for the programs that send events: 7611, 7711, 9611, 9711."_s,
             u"repository/components/dropins/svnkit-all-1.8.7.wso2v1.jar"_s,
             u"Connections from this host to 192.0.2.53:3306, hbase1.example.com:2181"_s,
             u"mysql:mysql-connector-java:5.1.49"_s, u"https://192.0.2.21:9443/carbon"_s,
             u"had not tested these connections and their passwords: Database server 192.0.2.53:3306, ZooKeeper"_s,
             u"sh bin/wso2server.sh -receiverNode start"_s})
            QVERIFY2(text.contains(part), qPrintable(part + u'\n' + text));
    }

    void text_names_its_databases_and_the_nodes_that_start_first()
    {
        const auto textOf = [this](const QString &id) {
            return instructionsFor(m_plan, id).simplified();
        };
        QVERIFY(textOf(u"receiver1"_s).contains("Start this node alone"_L1));
        QVERIFY(textOf(u"receiver2"_s).contains("has ended on receiver1. The sender"_L1));
        const QString text = textOf(u"indexer2"_s);
        QVERIFY(text.contains("has ended on receiver1, receiver2, analyzer1, analyzer2."_L1));
        QVERIFY(text.contains("together with indexer1"_L1));
        QVERIFY(text.contains(m_plan.node(u"indexer2"_s)->database));
        QVERIFY(text.contains(m_plan.databases.users.name));
        QVERIFY(!text.contains(m_plan.node(u"indexer1"_s)->database));

        ClusterPlan plan = m_plan;
        plan.deploymentSync = {};
        QVERIFY(
            instructionsFor(plan, u"receiver1"_s).simplified().contains("node starts first"_L1));
        QVERIFY(instructionsFor(plan, u"receiver2"_s)
                    .simplified()
                    .contains("receiver1 starts first, and this node right after it"_L1));
    }

    void committing_node_starts_first_whatever_its_role()
    {
        ClusterPlan plan = m_plan;
        plan.deploymentSync.autoCommitNodeId = u"dashboard"_s;
        QVERIFY(instructionsFor(plan, u"dashboard"_s).contains("Start this node alone"_L1));
        QVERIFY(instructionsFor(plan, u"receiver1"_s).simplified().contains("on dashboard."_L1));
    }

    void machine_learner_is_mentioned_only_for_mixed_roles()
    {
        const auto isMentioned = [](Pattern pattern, const QString &product) {
            const ClusterPlan plan = samplePlan(pattern, product);
            return instructionsFor(plan, plan.nodes.first().id).contains("NODE_PARAMS"_L1);
        };
        QVERIFY(isMentioned(Pattern::Custom, u"wso2das-3.1.0"_s));
        QVERIFY(!isMentioned(Pattern::Custom, u"wso2das-3.0.1"_s));
        QVERIFY(!isMentioned(Pattern::FullyDistributed, u"wso2das-3.1.0"_s));
        QVERIFY(!isMentioned(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
    }

    void way_without_the_script_is_only_for_a_first_installation()
    {
        const QString heading = u"Without node.sh"_s;
        QVERIFY(instructionsFor(m_plan, u"indexer1"_s).contains(heading));
        ChangeSet changes;
        changes.startsFromCopy = true;
        changes.isNew = false;
        const QByteArray text = startHere(NodeScripts(*profileById(m_plan.product), m_plan),
                                          m_plan.nodes.first(), changes, {}, Delivery::Bundle);
        QVERIFY(!text.contains(heading.toUtf8()) && !text.contains("product pack"));
        QVERIFY(text.contains("node.sh restart"));
    }

    void secure_vault_needs_its_password_at_each_start()
    {
        ClusterPlan plan = m_plan;
        QVERIFY(!instructionsFor(plan, u"indexer1"_s).contains("password-tmp"_L1));
        plan.cluster.usesSecureVault = true;
        QVERIFY(instructionsFor(plan, u"indexer1"_s).contains("password-tmp"_L1));
    }

    void unsupported_database_server_needs_its_own_driver()
    {
        ClusterPlan plan = m_plan;
        plan.connection().url = u"jdbc:db2://db.example:50000/{database}"_s;
        plan.connection().driverClass = u"com.ibm.db2.jcc.DB2Driver"_s;
        const QString text =
            instructionsFor(plan, u"indexer1"_s, Delivery::Bundle, untestedReadiness(plan));
        QVERIFY(text.contains("lib/DB2 JDBC"_L1));
        QVERIFY2(!text.contains("mysql"_L1, Qt::CaseInsensitive), qPrintable(text));
    }

    void diff_gives_reasons_and_sums_cover_each_file()
    {
        const ProductProfile &profile = *profileById(m_plan.product);
        const NodePlan &node = m_plan.nodes.first();
        const Result<ChangeSet> changes = computeChanges(
            profile, m_plan, node,
            {{kDatabasePasswordName, u"db-secret"_s}, {kSvnPasswordName, u"svn-secret"_s}},
            *samplePack());
        QVERIFY_OK(changes);
        QMap<QString, QByteArray> files;
        for (const BundleFile &file : nodeBundle(profile, m_plan, node, *changes))
            files.insert(file.path, file.bytes);
        const QString diff = QString::fromUtf8(files[u"das-setup/changes.diff"_s]);
        QVERIFY(!diff.contains("-secret"_L1));
        QCOMPARE(files[u"das-setup/SHA256SUMS"_s].count('\n'), changes->files.size());
        for (const FileChange &file : changes->files) {
            QVERIFY(files[u"das-setup/SHA256SUMS"_s].contains(
                (sha256HexDigest(files[file.path]) + u"  "_s + file.path + u'\n').toUtf8()));
            QVERIFY(diff.contains(u"+++ b/receiver1/"_s + file.path));
            for (const Change &change : file.changes)
                QVERIFY2(diff.contains(u": "_s + change.reason + u'\n'), qPrintable(change.reason));
        }
    }
};

const test::Registration<TestStartHere> registration;

} // namespace das::tst_starthere

#include "tst_starthere.moc"
