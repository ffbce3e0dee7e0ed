#include "cli/frame/cli.h"
#include "support/foldercopy.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QTest>

namespace das::tst_foreignfolders {

using test::CliRun;
using PlanEdit = std::function<void(ClusterPlan &plan)>;

/// Tests that bundles and `deploy --local` ask before they take a folder that belongs to another
/// node or cluster. Each test starts with the deployed folders of a pair.
class TestForeignFolders : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LocalPair> m_pair;
    ClusterPlan m_deployedPlan;
    std::optional<test::FolderCopy> m_deployedFolders;

    /// Creates the bundles, and installs that of the plan's node `index` in the folder of node1.
    CliRun installBundle(qsizetype index, const QStringList &options = {}) const
    {
        const CliRun creation = m_pair->run(u"bundle"_s, {u"--out"_s, m_pair->path(u"zips"_s)});
        if (creation.exitCode != ExitDone)
            return creation;
        QProcess process;
        process.setWorkingDirectory(m_pair->path(u"zips"_s));
        process.start(u"sh"_s, QStringList{u"-c"_s,
                                           u"unzip -qo \"$0.zip\" -d \"$0\" && "
                                           "sh \"$0/das-setup/node.sh\" install \"$@\""_s,
                                           m_pair->plan.nodes[index].id, u"--home"_s,
                                           m_pair->path(u"node1"_s)} +
                                   options);
        process.waitForFinished(-1);
        return {process.exitCode(), process.readAllStandardOutput(),
                process.readAllStandardError()};
    }

    /// Replaces `pattern` in the records of the first deployment.
    void editRecords(const QString &pattern, const QString &replacement) const
    {
        for (const QString &node : {u"node1"_s, u"node2"_s}) {
            const QString file = m_pair->path(node + u"/das-setup/node.txt"_s);
            QString record = QString::fromUtf8(readFile(file).value());
            record.replace(QRegularExpression(pattern), replacement);
            QVERIFY_OK(writeFile(file, record.toUtf8(), kPrivateFileMode));
        }
    }

    test::FolderSnapshot configuration() const
    {
        return test::snapshotTree(m_pair->path(u"node1/"_s + m_pair->configuration));
    }

private slots:
    void initTestCase()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        m_pair = std::make_unique<test::LocalPair>();
        // DAS Setup's own records are kept beside the nodes, so that both are restored together.
        qputenv("XDG_DATA_HOME", m_pair->path(u"data"_s).toUtf8());
        m_pair->plan.spark.symbolicLink = m_pair->path(u"link"_s);
        const CliRun deployment = m_pair->deploy();
        QVERIFY2(deployment.exitCode == ExitDone, deployment.err.constData());
        m_deployedPlan = m_pair->plan;
        m_deployedFolders.emplace(m_pair->folder.path());
    }

    void init()
    {
        m_pair->plan = m_deployedPlan;
        m_deployedFolders->restore();
    }

    void bundle_of_another_node_needs_its_own_confirmation_data()
    {
        QTest::addColumn<PlanEdit>("edit");
        QTest::addColumn<qsizetype>("node");
        QTest::addColumn<bool>("isOtherNode");
        const auto addRow = [](const char *name, qsizetype node, bool isOtherNode,
                               const PlanEdit &edit) {
            QTest::newRow(name) << edit << node << isOtherNode;
        };
        const PlanEdit keep = [](ClusterPlan &) {};
        const PlanEdit renumber = [](ClusterPlan &plan) { plan.nodes[0].ip = u"192.0.2.99"_s; };
        const PlanEdit rename = [](ClusterPlan &plan) { plan.nodes[0].id = u"first"_s; };
        addRow("the partner", 1, true, keep);
        addRow("renamed", 0, true, rename);
        addRow("a new address", 0, false, renumber);
        addRow("renamed, with a new address", 0, true, [=](ClusterPlan &plan) {
            rename(plan);
            renumber(plan);
        });
        addRow("the same name in another cluster", 0, true, [=](ClusterPlan &plan) {
            renumber(plan);
            plan.cluster.domain = u"other.domain"_s;
        });
    }
    void bundle_of_another_node_needs_its_own_confirmation()
    {
        QFETCH(const PlanEdit, edit);
        QFETCH(const qsizetype, node);
        QFETCH(const bool, isOtherNode);
        const QByteArray address = m_pair->plan.nodes[0].ip.toUtf8();
        edit(m_pair->plan);
        const test::FolderSnapshot before = configuration();
        CliRun run = installBundle(node);
        if (isOtherNode) {
            QVERIFY2(run.exitCode == 2 && run.err.contains("is node1 (" + address),
                     (run.out + run.err).constData());
            QCOMPARE(test::firstDifference(configuration(), before), QString());
            run = installBundle(node, {u"--accept"_s, u"other-node"_s});
        }
        QVERIFY2(run.exitCode == 0, (run.out + run.err).constData());
        QVERIFY(m_pair->file(u"axis2/axis2.xml"_s)
                    .contains("\"localMemberHost\">" + m_pair->plan.nodes[node].ip.toUtf8()));
    }

    void renamed_node_can_get_a_new_address_later()
    {
        QCOMPARE(installBundle(0).exitCode, 0);
        m_pair->plan.nodes[0].id = u"first"_s;
        QCOMPARE(installBundle(0, {u"--accept"_s, u"other-node"_s}).exitCode, 0);
        m_pair->plan.nodes[0].ip = u"192.0.2.99"_s;
        const CliRun run = installBundle(0);
        QVERIFY2(run.exitCode == 0, (run.out + run.err).constData());
    }

    void folders_of_another_cluster_need_their_own_confirmation_data()
    {
        QTest::addColumn<bool>("hasClusterId");
        QTest::addColumn<bool>("hasOtherDomain");
        QTest::addColumn<int>("otherAddressCount");
        for (const bool hasId : {false, true}) {
            const char *id = hasId ? "with an ID" : "without an ID";
            QTest::addRow("another domain, %s", id) << hasId << true << 0;
            QTest::addRow("another domain and one other node, %s", id) << hasId << true << 1;
            QTest::addRow("another domain and other nodes, %s", id) << hasId << true << 2;
            QTest::addRow("other addresses, %s", id) << hasId << false << 2;
        }
    }
    void folders_of_another_cluster_need_their_own_confirmation()
    {
        QFETCH(const bool, hasClusterId);
        QFETCH(const bool, hasOtherDomain);
        QFETCH(const int, otherAddressCount);
        if (hasClusterId)
            editRecords(u"\nnode "_s, u"\ncluster-id 1234\nnode "_s);
        if (hasOtherDomain)
            m_pair->plan.cluster.domain = u"other.domain"_s;
        for (int i = 0; i < otherAddressCount; ++i)
            m_pair->plan.nodes[i].ip = u"192.0.2.9%1"_s.arg(i);
        QStringList options{u"--local"_s};
        if (hasOtherDomain && otherAddressCount > 0) {
            const test::FolderSnapshot before = configuration();
            const CliRun refusedRun = m_pair->run(u"deploy"_s, {u"--local"_s, u"--yes"_s});
            QVERIFY2(refusedRun.exitCode == ExitUsage &&
                         refusedRun.err.contains("use --accept other-cluster to"),
                     refusedRun.err.constData());
            QVERIFY(m_pair->run(u"undo"_s, options).out.contains("Nothing to restore"));
            QCOMPARE(test::firstDifference(configuration(), before), QString());
            options += {u"--accept"_s, u"other-cluster"_s};
        }
        const CliRun run = m_pair->run(u"deploy"_s, options);
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        m_pair->plan.connection().user = u"changed"_s;
        const CliRun nextRun = m_pair->deploy();
        QVERIFY2(nextRun.exitCode == ExitDone, nextRun.err.constData());
    }

    void every_preview_has_the_warnings_of_the_deployment_data()
    {
        QTest::addColumn<PlanEdit>("edit");
        QTest::addColumn<QByteArray>("warning");
        const auto addRow = [](const char *warning, const PlanEdit &edit) {
            QTest::newRow(warning) << edit << QByteArray(warning);
        };
        const PlanEdit exchange = [](ClusterPlan &plan) {
            std::swap(plan.nodes[0].home, plan.nodes[1].home);
        };
        addRow("node1 belongs to another cluster", [](ClusterPlan &plan) {
            plan.cluster.domain = u"other.domain"_s;
            plan.nodes[0].ip = u"192.0.2.99"_s;
        });
        addRow("node1 was deployed as node2", exchange);
        addRow("node1 was installed in", exchange);
        addRow("/other replaces",
               [](ClusterPlan &plan) { plan.databases.users.name = u"other"_s; });
        addRow("older than 7 days",
               [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 7; });
        addRow("deletes its dashboards",
               [](ClusterPlan &plan) { plan.registry.mount = RegistryMountMode::DiscardExisting; });
    }
    void every_preview_has_the_warnings_of_the_deployment()
    {
        QFETCH(const PlanEdit, edit);
        QFETCH(const QByteArray, warning);
        QVERIFY(QDir().mkpath(m_pair->path(u"node1/repository/logs"_s)));
        QVERIFY_OK(writeFile(m_pair->path(u"node1/repository/logs/wso2carbon.log"_s), "started",
                             kPublicFileMode));
        edit(m_pair->plan);
        for (NodePlan &node : m_pair->plan.nodes) // The bundles then start from the folders too.
            node.importedFrom = node.home;
        for (const QString &way :
             {u"diff"_s, u"diff|--offline"_s, u"diff|--node|node1"_s, u"diff|--json"_s,
              QString(u"bundle|--out|"_s + m_pair->path(u"zips"_s)), u"deploy|--local"_s}) {
            const QStringList words = way.split(u'|');
            const CliRun run = m_pair->run(words.first(), words.mid(1));
            QVERIFY2(run.err.simplified().contains(warning),
                     (way.toUtf8() + '\n' + run.err).constData());
        }
    }

    void exchanged_folders_need_their_own_confirmation()
    {
        std::swap(m_pair->plan.nodes[0].home, m_pair->plan.nodes[1].home);
        const test::FolderSnapshot before = configuration();
        const CliRun refusedRun = m_pair->run(u"deploy"_s, {u"--local"_s, u"--yes"_s});
        QVERIFY2(refusedRun.exitCode == ExitUsage &&
                     refusedRun.err.contains("The folder of node2 was deployed as node1") &&
                     refusedRun.err.contains("use --accept other-node"),
                 refusedRun.err.constData());
        QCOMPARE(test::firstDifference(configuration(), before), QString());
        // Each node leaves its index behind in the other folder, which is a question of its own.
        QStringList options{u"--local"_s, u"--accept"_s, u"other-node"_s};
        const CliRun question = m_pair->run(u"deploy"_s, options);
        QVERIFY2(question.exitCode == ExitUsage && question.err.contains("node1 was installed in"),
                 question.err.constData());
        options.append(u"--yes"_s);
        QCOMPARE(m_pair->run(u"deploy"_s, options).exitCode, int(ExitDone));
        m_pair->plan.connection().user = u"changed"_s;
        QCOMPARE(m_pair->deploy().exitCode, int(ExitDone));
    }
};

const test::Registration<TestForeignFolders> registration;

} // namespace das::tst_foreignfolders

#include "tst_foreignfolders.moc"
