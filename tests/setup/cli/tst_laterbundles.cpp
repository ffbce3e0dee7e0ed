#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "cli/frame/commandcontext.h"
#include "setup/output/samplepackzip.h"
#include "setup/review/bundlereview.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTemporaryDir>
#include <QTest>

namespace das::tst_laterbundles {

/// Tests bundles whose output folder has earlier ones. Each test starts with those of a pair.
class TestLaterBundles : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;

    QString path(const QString &name) const { return m_folder->filePath(name); }

    /// Creates the bundles, and verifies which texts the command prints and which it does not.
    void bundle(const QByteArrayList &present, const QByteArrayList &absent) const
    {
        const QString plan = path(u"plan.dasplan"_s);
        QVERIFY_OK(writeFile(plan, planToJson(m_plan), kPublicFileMode));
        const test::CliRun run =
            test::runCliCommand({u"bundle"_s, plan, u"--out"_s, path(u"out"_s)});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        for (const QByteArray &text : present + absent)
            QVERIFY2(run.err.contains(text) == present.contains(text),
                     (text + '\n' + run.err).constData());
    }

private slots:
    void init()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        m_plan.source = writeSamplePack(m_folder->path()).value();
        m_plan.deploymentSync.url = u"svn://127.0.0.1:1/das"_s; // A new password is tried there.
        bundle({}, {"the bundles of"});
    }

    void each_set_shows_its_own_change_and_still_names_the_purging()
    {
        bundle({"Nothing differs from the bundles of"}, {"Changed files", "existing nodes"});
        m_plan.eventStore.eventRetentionDays = 30;
        bundle({"Compared with the bundles of", "→ 30", "of node1: analytics-config.xml\n",
                "1. Administrators of the existing nodes"},
               {"\n2. "});
        bundle({"Nothing differs", "1. Administrators of the existing nodes"}, {});
        const QByteArray page = readFile(path(u"out/cluster/runbook.html"_s)).value();
        QVERIFY(page.contains("of the existing nodes"));
        QCOMPARE_LT(page.indexOf("of the existing nodes"), page.indexOf("Firewall administrator"));
        qputenv("DAS_SETUP_SVN_PASSWORD", "other-secret");
        bundle({"Subversion password changes", "of node1: carbon.xml\n", "older than 30 days"},
               {"→", "-secret"});
        m_plan.eventStore.eventRetentionDays = 0;
        bundle({"of node1: analytics-config.xml\n"}, {"older than"});
    }

    void change_has_the_steps_that_it_needs()
    {
        m_plan.databases.users.name = u"other"_s;
        bundle({"/other replaces", "1. Database administrator"}, {"publishers"});
        m_plan.nodes[1].id = u"node3"_s;
        m_plan.nodes[1].ip = u"192.0.2.99"_s;
        bundle({"1. Firewall", "of node3: Starts", "of node2: Stops"}, {"damaged", "first commit"});
        const QByteArray page = readFile(path(u"out/cluster/runbook.html"_s)).value();
        for (int repetition = 0; repetition < 2; ++repetition)
            bundle({"Nothing differs", "1. Firewall", "of node3: Starts", "of node2: Stops"}, {});
        QCOMPARE(readFile(path(u"out/cluster/runbook.html"_s)).value(), page);
        m_plan.nodes[0].heapSize = u"3g"_s;
        bundle({"1. Administrators of the existing nodes"}, {"\n2. "});
    }

    void damaged_or_missing_zip_is_named()
    {
        QVERIFY_OK(writeFile(path(u"out/node2.zip"_s), "PK", kPrivateFileMode));
        QCOMPARE(deploymentOfBundles(m_plan, path(u"out"_s)).value().backups.keys(),
                 QStringList(u"node1"_s));
        bundle({"node2: Its earlier bundle is missing or damaged"}, {"Nothing differs"});
        QVERIFY(QFile::remove(path(u"out/node1.zip"_s)));
        bundle({"node1: Its earlier bundle is missing or damaged"}, {"Nothing differs"});
    }

    void zips_of_another_cluster_do_not_count()
    {
        m_plan.name = u"Another"_s;
        m_plan.nodes[1].ip = u"192.0.2.99"_s;
        bundle({}, {"the bundles of", "existing nodes"});
    }

    void password_that_is_still_to_be_entered_is_no_change()
    {
        const DeploymentInput input{m_plan, {}, m_plan.source, profileById(m_plan.product)};
        const Review review = reviewBundles(input, path(u"out"_s)).value().review;
        QVERIFY(!review.hasChanges());
        QCOMPARE(namesOf(review.passwords, Password::State::Missing).size(), 2);
    }
};

const test::Registration<TestLaterBundles> registration;

} // namespace das::tst_laterbundles

#include "tst_laterbundles.moc"
