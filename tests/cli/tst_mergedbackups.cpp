#include "cli/cli.h"
#include "support/localpair.h"
#include "support/scenario.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QTest>

namespace das::tst_mergedbackups {

using test::CliRun;

/// Tests the folders of a pair after so many deployments that their old backups were merged.
/// tst_installjournal has the cases of a bundle, and tests/hosts/years.py those over SSH.
class TestMergedBackups : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LocalPair> m_pair;

    static void verify(const CliRun &run, int exitCode = ExitDone, const char *text = "")
    {
        QVERIFY2(run.exitCode == exitCode && (run.out + run.err).contains(text),
                 (run.out + run.err).constData());
    }

    int runShell(const QString &script) const
    {
        return QProcess::execute(u"sh"_s, {u"-ec"_s, u"cd \"$0\"; "_s + script, m_pair->path({})});
    }

    void deploy(const char *adminPassword = nullptr) const
    {
        if (adminPassword != nullptr)
            qputenv("DAS_SETUP_ADMIN_PASSWORD", adminPassword);
        verify(m_pair->run(u"deploy"_s, {u"--local"_s, u"--yes"_s}));
        qunsetenv("DAS_SETUP_ADMIN_PASSWORD");
    }

    void deployHeapSizes(int first, int last) const
    {
        for (int gigabytes = first; gigabytes <= last; ++gigabytes) {
            for (NodePlan &node : m_pair->plan.nodes)
                node.heapSize = u"%1g"_s.arg(gigabytes);
            DAS_RUN_STEP(deploy());
        }
    }

    test::FolderSnapshot productFiles() const
    {
        test::FolderSnapshot files =
            test::withoutModificationTimes(test::snapshotTree(m_pair->path(u"node1"_s)));
        files.removeIf([](test::FolderSnapshot::iterator file) {
            return file.key().startsWith("das-setup"_L1);
        });
        return files;
    }

private slots:
    void init()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        m_pair = std::make_unique<test::LocalPair>();
        m_pair->addLaunchers();
        m_pair->plan.spark.symbolicLink = m_pair->path(u"link"_s);
        m_pair->plan.security.hasCustomAdminPassword = true;
    }

    void last_five_deployments_can_be_undone_and_old_passwords_are_gone()
    {
        const test::FolderSnapshot originalFiles = productFiles();
        DAS_RUN_STEP(deploy("first-secret"));
        // A backup that version 2.0 has made in a folder has no record and no plan.
        QCOMPARE(runShell(u"rm node?/das-setup-backup/*Z-*/deployment "
                          "node?/das-setup-backup/*Z-*/plan.dasplan"_s),
                 0);
        DAS_RUN_STEP(deploy("second-secret"));
        DAS_RUN_STEP(deployHeapSizes(3, 3));
        const test::FolderSnapshot thirdFiles = productFiles();
        DAS_RUN_STEP(deployHeapSizes(4, 8));
        QCOMPARE(QDir(m_pair->path(u"node1/das-setup-backup"_s)).entryList({u"*Z-*"_s}).size(), 6);
        QCOMPARE(runShell(u"grep -r -q first-secret node1 node2"_s), 1);
        QCOMPARE(readFile(m_pair->path(u"node1/das-setup-backup/history"_s))->count("finished="),
                 8);
        verify(m_pair->run(u"undo"_s, {u"--local"_s, u"--list"_s}), ExitDone, "merged  ");

        for (int count = 0; count < 5; ++count)
            verify(m_pair->run(u"undo"_s, {u"--local"_s}));
        QCOMPARE(test::firstDifference(productFiles(), thirdFiles), QString());
        const CliRun refusal = m_pair->run(u"undo"_s, {u"--local"_s});
        QVERIFY2(refusal.exitCode != ExitDone && refusal.err.contains("only the last five"),
                 refusal.err.constData());
        QCOMPARE(test::firstDifference(productFiles(), thirdFiles), QString());

        QCOMPARE(runShell(u"sh node1/das-setup/node.sh undo --to - >/dev/null"_s), 0);
        QCOMPARE(test::firstDifference(productFiles(), originalFiles), QString());
    }

    /// node1 is restored to a state with the second password. node2 has the third password, and
    /// records that change only in its merged backup. The review must still name the difference.
    void merged_deployments_still_count_for_passwords_and_settings()
    {
        m_pair->plan.cluster.loadBalancerHostName = u"balancer.example.com"_s;
        DAS_RUN_STEP(deploy("first-secret"));
        DAS_RUN_STEP(deploy("second-secret"));
        QCOMPARE(runShell(u"cp -a node1 saved"_s), 0);
        DAS_RUN_STEP(deploy("third-secret"));
        DAS_RUN_STEP(deployHeapSizes(4, 9));
        QCOMPARE(runShell(u"rm -r node1; mv saved node1"_s), 0);
        const QString findSetting = u"grep -r -q balancer.example node2/repository"_s;
        QCOMPARE(runShell(findSetting), 0);

        m_pair->plan.cluster.loadBalancerHostName.clear();
        verify(m_pair->run(u"deploy"_s, {u"--local"_s, u"--yes"_s}), ExitDone,
               "different values for admin.password (node1 | node2)");
        QVERIFY(m_pair->file(u"user-mgt.xml"_s, u"node2"_s).contains(">third-secret<"));
        QCOMPARE(runShell(findSetting), 1);
    }
};

const test::Registration<TestMergedBackups> registration;

} // namespace das::tst_mergedbackups

#include "tst_mergedbackups.moc"
