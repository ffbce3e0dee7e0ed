#include "base/pack/packsource.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/sha256.h"
#include "setup/change/planapplier.h"
#include "setup/output/bundle.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_nodeinstructions {

namespace {

const BundleStamp kStamp{u"20270102T100000000Z"_s};

QString instructionsFor(const ClusterPlan &plan, const QString &node,
                        Delivery delivery = Delivery::Bundle, const ChangeSet &changes = {})
{
    const NodeNeeds needs(*profileById(plan.product), plan);
    return QString::fromUtf8(startHere(needs, *plan.node(node), changes, kStamp, delivery));
}

QString updateFor(const ClusterPlan &plan, const QString &node,
                  Delivery delivery = Delivery::Bundle)
{
    const NodeNeeds needs(*profileById(plan.product), plan);
    return QString::fromUtf8(updateInstructions(needs, *plan.node(node), kStamp, delivery));
}

/// Returns `plan` with every option that makes the text longer.
ClusterPlan withAllOptions(ClusterPlan plan)
{
    plan.deploymentSync = samplePlan(Pattern::FullyDistributed, plan.product).deploymentSync;
    plan.deploymentSync.autoCommitNodeId = plan.nodes.first().id;
    plan.cluster.usesSecureVault = true;
    plan.cluster.timeZone.clear();
    plan.spark.symbolicLink = u"/opt/spark/das"_s;
    for (NodePlan &node : plan.nodes) {
        node.home = u"/opt/wso2/"_s + node.id;
        node.hostName = node.id + u".analytics.example.com"_s;
    }
    return plan;
}

ClusterPlan withoutHomes(ClusterPlan plan)
{
    for (NodePlan &node : plan.nodes)
        node.home.clear();
    return plan;
}

QList<ClusterPlan> plansOfAllKinds()
{
    QList<ClusterPlan> plans;
    for (const ProductProfile &profile : builtInProfiles()) {
        for (const Pattern pattern :
             {Pattern::MinimumHa, Pattern::FullyDistributed, Pattern::Custom}) {
            const ClusterPlan plan = samplePlan(pattern, profile.id);
            plans += {withAllOptions(plan), withoutHomes(withAllOptions(plan))};
        }
    }
    return plans;
}

/// Succeeds if `text` contains all `parts` in this order, wherever its lines are wrapped.
bool hasInOrder(const QString &text, const QStringList &parts)
{
    const QString line = text.simplified();
    qsizetype position = 0;
    return std::ranges::all_of(parts, [&](const QString &part) {
        position = line.indexOf(part, position);
        if (position < 0)
            qWarning().noquote() << part << "is missing in\n" << text;
        return position >= 0;
    });
}

} // namespace

/// Tests what START-HERE.txt, UPDATE.txt and the other files for a node's administrator say.
/// tests/hosts/stranger.py runs their commands.
class TestNodeInstructions : public QObject {
    Q_OBJECT

    const ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);

private slots:
    void texts_fit_a_terminal_and_need_neither_runbook_nor_plan_nor_acceptance()
    {
        static const QRegularExpression forbidden(u"\\b(runbook|plan)\\b|--accept|\\d more"_s);
        for (const ClusterPlan &plan : plansOfAllKinds()) {
            const NodeNeeds needs(*profileById(plan.product), plan);
            for (const NodePlan &node : plan.nodes) {
                for (const Delivery delivery : {Delivery::Bundle, Delivery::Folder}) {
                    const QString text =
                        QString::fromUtf8(startHere(needs, node, {}, kStamp, delivery) +
                                          updateInstructions(needs, node, kStamp, delivery));
                    QVERIFY2(!text.contains(forbidden), qPrintable(text));
                    for (const QString &line : text.split(u'\n'))
                        QVERIFY2(line.size() <= 100 || line.startsWith("    "_L1),
                                 qPrintable(line));
                }
            }
        }
    }

    void first_text_has_everything_that_the_host_needs_and_no_restart()
    {
        ClusterPlan plan = m_plan;
        plan.name = u"Orders"_s;
        const QString text = instructionsFor(plan, u"receiver2"_s);
        QVERIFY(
            hasInOrder(text, {u"receiver2 of the cluster Orders"_s, kStamp.deployment,
                              u"follow UPDATE.txt"_s, u"wso2das-3.0.0.zip from the sender"_s,
                              u"JDK of Java 8"_s, u"able to read both zips, and to write here"_s,
                              u"MySQL at 192.0.2.53:3306"_s, u"hbase1.example.com:2181"_s,
                              u"Subversion at"_s, u"for publishers: 7611 7711 9611 9711"_s,
                              u"1. PREPARE THE HOST, AS ROOT"_s, u"4. ADD THE MISSING JARS"_s,
                              u"lib/mysql-connector-j-8.0.33.jar, from Maven Central"_s,
                              u"repository/components/dropins/svnkit-all-1.8.7.wso2v1.jar"_s,
                              u"https://192.0.2.21:9443/carbon"_s,
                              u"sh bin/wso2server.sh -receiverNode start"_s}));
        QVERIFY(!text.contains("iptables -"_L1) && !text.contains(" undo "_L1));
        QCOMPARE(text.count(plan.node(u"receiver2"_s)->home + u'\n'), 1);
    }

    void second_receiver_follows_the_first_although_another_node_commits()
    {
        ClusterPlan plan = m_plan;
        plan.deploymentSync.autoCommitNodeId = u"dashboard"_s;
        QVERIFY(hasInOrder(updateFor(plan, u"receiver1"_s), {u"lets dashboard go first"_s}));
        QVERIFY(hasInOrder(updateFor(plan, u"receiver2"_s), {u"lets receiver1 go first"_s}));
    }

    void change_is_a_full_stop_behind_closed_ports()
    {
        QVERIFY(
            hasInOrder(updateFor(m_plan, u"receiver2"_s),
                       {u"mkdir -m 700"_s, u"--check"_s, u"node.sh install"_s,
                        u"all nodes stop together"_s, u"even those whose files stay the same"_s,
                        u"Do it before receiver1"_s, u"nft 'add table"_s,
                        u"iptables -I INPUT -p tcp -m multiport --dports 7611,7711,9611,9711"_s,
                        u"node.sh\" stop"_s, u"lets receiver1 go first"_s, u"node.sh\" start"_s,
                        u"receiver1 has had its ports open for a minute"_s, u"nft delete table"_s,
                        u"iptables -D"_s, u"node.sh\" status"_s, u"undo "_s + kStamp.deployment}));
        const QString first = updateFor(m_plan, u"receiver1"_s);
        QVERIFY(hasInOrder(first, {u"This node closes last"_s, u"This node stops last"_s,
                                   u"This node starts first"_s}));
        QVERIFY(!first.simplified().contains("open for a minute"_L1));
        QVERIFY(!updateFor(m_plan, u"indexer1"_s).contains("iptables"_L1));
        QVERIFY(!updateFor(m_plan, u"indexer1"_s).contains("alone"_L1));
        QVERIFY(hasInOrder(updateFor(m_plan, u"dashboard"_s), {u"restart dashboard alone"_s}));
        QVERIFY(!updateFor(m_plan, u"receiver1"_s, Delivery::Folder).contains("unzip"_L1));
    }

    void only_an_indexer_with_shards_passes_them_on_when_it_leaves()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        const QString option = u"-DdisableIndexing=true"_s;
        QVERIFY(hasInOrder(updateFor(plan, u"indexer1"_s),
                           {u"LEAVES THE CLUSTER"_s, u"node.sh\" stop"_s, option, u"undo all"_s}));
        QVERIFY(!updateFor(plan, u"analyzer1"_s).contains(option));
        QVERIFY(!updateFor(m_plan, u"indexer1"_s).contains(option)); // 3.0.0 has no shards.
    }

    void both_ways_wait_for_the_first_node_its_commit_and_the_applications()
    {
        const QString withoutScript = u"DO NOT WANT TO RUN OUR SCRIPT"_s;
        QVERIFY(hasInOrder(instructionsFor(m_plan, u"receiver1"_s),
                           {u"This node starts first"_s, u"Report that"_s, withoutScript,
                            u".svn/wc.db\"; do sleep"_s}));
        const QString text = instructionsFor(m_plan, u"receiver2"_s);
        QVERIFY(hasInOrder(text, {u"receiver1 has made its first commit"_s, withoutScript,
                                  u"'*.car'"_s, u"sh bin/wso2server.sh"_s, u".svn/wc.db"_s,
                                  u"Successfully Deployed Carbon Application"_s}));
        QVERIFY(!text.contains("/dev/tcp"_L1)); // The port opens long before the commit.

        ClusterPlan plan = m_plan;
        plan.deploymentSync = {};
        QVERIFY(!instructionsFor(plan, u"receiver1"_s).contains("/dev/tcp"_L1));
        QVERIFY(hasInOrder(instructionsFor(plan, u"receiver2"_s),
                           {u"wait for receiver1"_s, u"Cannot start User Manager Core"_s,
                            u"/dev/tcp/%1/4000"_s.arg(m_plan.node(u"receiver1"_s)->ip),
                            u"node.sh\" start"_s, withoutScript}));
        QVERIFY(!instructionsFor(plan, u"receiver2"_s).contains("commit"_L1));
    }

    void committing_node_starts_first_whatever_its_role()
    {
        ClusterPlan plan = m_plan;
        plan.deploymentSync.autoCommitNodeId = u"dashboard"_s;
        QVERIFY(hasInOrder(instructionsFor(plan, u"dashboard"_s), {u"This node starts first"_s}));
        QVERIFY(hasInOrder(instructionsFor(plan, u"receiver1"_s),
                           {u"dashboard has made its first commit"_s}));
        const NodeNeeds needs(*profileById(plan.product), plan);
        QVERIFY(!recordText(needs, *plan.node(u"dashboard"_s), {}, kStamp).contains("\nafter "));
    }

    void second_analyzer_lets_the_first_one_go_first()
    {
        QVERIFY(updateFor(m_plan, u"analyzer1"_s).simplified().contains("lets receiver1 go"_L1));
        QVERIFY(updateFor(m_plan, u"analyzer2"_s).simplified().contains("lets analyzer1 go"_L1));
        const NodeNeeds needs(*profileById(m_plan.product), m_plan);
        const QByteArray record = recordText(needs, *m_plan.node(u"analyzer2"_s), {}, kStamp);
        QCOMPARE(record.count("\nafter "), 1);
        QVERIFY(record.contains(" 4000 analyzer1\n"));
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

    void bundle_from_a_copy_has_no_first_installation()
    {
        ChangeSet changes;
        changes.startsFromCopy = true;
        const QString text = instructionsFor(m_plan, u"indexer1"_s, Delivery::Bundle, changes);
        QVERIFY(!text.contains("node.sh install"_L1) && !text.contains("OUR SCRIPT"_L1));
        QVERIFY(hasInOrder(text, {u"cannot install it anew. Follow UPDATE.txt"_s}));
    }

    void secure_vault_needs_its_password_at_each_start()
    {
        ClusterPlan plan = m_plan;
        QVERIFY(!instructionsFor(plan, u"indexer1"_s).contains("password-tmp"_L1));
        plan.cluster.usesSecureVault = true;
        QVERIFY(instructionsFor(plan, u"indexer1"_s).contains("password-tmp"_L1));
        QVERIFY(updateFor(plan, u"indexer1"_s).contains("password-tmp"_L1));
    }

    void unsupported_database_server_needs_its_own_driver()
    {
        ClusterPlan plan = m_plan;
        plan.connection().url = u"jdbc:db2://db.example:50000/{database}"_s;
        plan.connection().driverClass = u"com.ibm.db2.jcc.DB2Driver"_s;
        const QString text = instructionsFor(plan, u"indexer1"_s).simplified();
        QVERIFY(text.contains("lib/DB2 JDBC"_L1));
        QVERIFY2(!text.contains("mysql"_L1, Qt::CaseInsensitive), qPrintable(text));
    }

    void diff_gives_reasons_and_sums_cover_each_file()
    {
        const ProductProfile &profile = *profileById(m_plan.product);
        const NodePlan &node = m_plan.nodes.first();
        Result<ChangeSet> changes = applyPlan(
            profile, m_plan, node,
            {{kDatabasePasswordName, u"db-secret"_s}, {kSvnPasswordName, u"svn-secret"_s}},
            *samplePack());
        QVERIFY_OK(changes);
        for (const FileChange &file : std::as_const(changes->files))
            changes->bundledFiles.append({{file.path, file.mode}, PackFile{file.after, file.mode}});
        QMap<QString, QByteArray> files;
        for (const BundleFile &file :
             NodeBundles(profile, m_plan).filesForNode(node, *changes, kStamp))
            files.insert(file.path, file.bytes);
        const QString diff = QString::fromUtf8(files[u"das-setup/changes.diff"_s]);
        QVERIFY(!diff.contains("-secret"_L1));
        QVERIFY(!diff.contains("the plan"_L1, Qt::CaseInsensitive));
        QCOMPARE(files[u"das-setup/SHA256SUMS"_s].count('\n'), files.size() - 1);
        for (const FileChange &file : std::as_const(changes->files)) {
            QVERIFY(files[u"das-setup/SHA256SUMS"_s].contains(
                (sha256HexDigest(files[file.path]) + u"  "_s + file.path + u'\n').toUtf8()));
            QVERIFY(diff.contains(u"+++ b/receiver1/"_s + file.path));
            for (const Change &change : file.changes)
                QVERIFY2(diff.contains(u": "_s + change.reason + u'\n'), qPrintable(change.reason));
        }
    }
};

const test::Registration<TestNodeInstructions> registration;

} // namespace das::tst_nodeinstructions

#include "tst_nodeinstructions.moc"
