#include "cli/frame/commandcontext.h"
#include "support/singleserverfixture.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_namedsettings {

using test::BundleScriptFixture;
using test::CliRun;

namespace {

void verify(const CliRun &run, int exitCode, const QByteArrayList &present = {},
            const QByteArrayList &absent = {})
{
    const QByteArray output = run.out + run.err;
    QVERIFY2(run.exitCode == exitCode, output.constData());
    for (const QByteArray &text : present + absent)
        QVERIFY2(output.contains(text) == present.contains(text),
                 (text + '\n' + output).constData());
}

} // namespace

/// Tests that a node names the settings which a zip, a deployment or an undo changes, and that none
/// of them makes a risky change unasked. tst_installjournal tests each rule of the risks.
class TestNamedSettings : public QObject, private test::SingleServerFixture {
    Q_OBJECT

    CliRun runShell(const QString &script) const
    {
        QProcess shell;
        shell.setWorkingDirectory(m_folder->path());
        shell.start(u"sh"_s, {u"-ec"_s, script});
        shell.waitForFinished(-1);
        return {shell.exitCode(), shell.readAllStandardOutput(), shell.readAllStandardError()};
    }

    /// Creates a zip in a new folder, as a colleague would, and unzips it into "bundle".
    void createBundle() const
    {
        verify(runShell(u"rm -rf zips bundle"_s), 0);
        verify(run(u"bundle"_s, {u"--out"_s, path(u"zips"_s)}), ExitDone);
        verify(runShell(u"unzip -q zips/node1.zip -d bundle"_s), 0);
    }
    CliRun install(const QString &options = {}) const
    {
        return runShell(u"sh bundle/das-setup/node.sh install "_s + options);
    }
    CliRun undo(const QString &options = {}) const
    {
        return runShell(
            u"cd home/das-setup; sh node.sh undo $(sed -n 's/^bundle //p' node.txt) "_s + options);
    }

    void installAndStart() const
    {
        createBundle();
        verify(install(), 0);
        BundleScriptFixture::createFile(path(u"home/repository/logs/wso2carbon.log"_s), "started");
    }
    bool purges() const
    {
        return configuration(u"analytics/analytics-config.xml"_s).contains("<purging-enable>true<");
    }
    bool hasPassword(const char *password) const
    {
        return configuration(u"datasources/master-datasources.xml"_s).contains(password);
    }

private slots:
    void init() { resetFixture(); }

    void saved_output_has_the_risky_settings_once()
    {
        installAndStart();
        m_plan.eventStore.eventRetentionDays = 30;
        createBundle();
        const QByteArray line = "Days to keep events: forever -> 30";
        QCOMPARE(install(u"--check 2>/dev/null"_s).out.count(line), 1);
        QCOMPARE(install(u"--check 2>&1"_s).out.count(line), 1);
    }
    void cleanup() { qunsetenv(kAdminPasswordVariable); }

    void zip_names_each_setting_and_asks_about_purging()
    {
        m_plan.nodes[0].heapSize = u"2g"_s;
        installAndStart();
        m_plan.eventStore.eventRetentionDays = 30;
        m_plan.nodes[0].heapSize = u"3g"_s;
        createBundle();
        const QByteArrayList lines{"This bundle changes node1:\n",
                                   "  Heap size (node1): 2g -> 3g\n",
                                   "  Days to keep events: forever -> 30    Older events will be "
                                   "deleted, and on DAS also the older results of Spark scripts. "
                                   "[purging]\n",
                                   "node1 is stopped"};
        for (const QString &options : {u"--check"_s, QString()})
            verify(install(options), 2, lines + QByteArrayList{"with: --accept purging ["},
                   {"Database", "password"});
        verify(install(u"--check --accept purging"_s), 1, lines);
        QVERIFY(!purges());
        verify(install(u"--accept purging"_s), 0, lines);
        QVERIFY(purges());
        verify(install(), 0, {}, {"changes node1"});
        verify(undo(), 0,
               {"This undo changes node1:\n", "Heap size (node1): 3g -> 2g\n",
                "events: 30 -> forever\n"});
    }

    void undo_after_a_skipped_set_asks_before_it_turns_purging_on_data()
    {
        QTest::addColumn<bool>("usesProgram");
        QTest::newRow("node.sh") << false;
        QTest::newRow("undo --local") << true;
    }
    void undo_after_a_skipped_set_asks_before_it_turns_purging_on()
    {
        QFETCH(const bool, usesProgram);
        m_plan.eventStore.eventRetentionDays = 7;
        installAndStart();
        m_plan.eventStore.eventRetentionDays = 0;
        createBundle(); // The node skips this set.
        m_plan.nodes[0].heapSize = u"3g"_s;
        createBundle();
        verify(install(), 0, {"Days to keep events: 7 -> forever\n"});
        if (usesProgram)
            verify(run(u"undo"_s, {u"--local"_s}), ExitUsage, {"older than 7 days", "--yes"});
        else
            verify(undo(), 2, {"Days to keep events: forever -> 7 ", "--accept purging"});
        QVERIFY(!purges());
        verify(usesProgram ? run(u"undo"_s, {u"--local"_s, u"--yes"_s})
                           : undo(u"--accept purging"_s),
               0);
        QVERIFY(purges());
    }

    void outdated_password_of_a_colleague_needs_a_confirmation_data()
    {
        QTest::addColumn<QByteArray>("variable");
        QTest::addColumn<QByteArray>("line");
        QTest::newRow("database") << QByteArray(kDatabasePasswordVariable)
                                  << "Database password: changes"_ba;
        QTest::newRow("Subversion")
            << QByteArray(kSvnPasswordVariable) << "Subversion password: changes"_ba;
    }
    void outdated_password_of_a_colleague_needs_a_confirmation()
    {
        QFETCH(const QByteArray, variable);
        QFETCH(const QByteArray, line);
        qputenv(variable.constData(), "current-one");
        installAndStart();
        qputenv(variable.constData(), "outdated-one");
        m_plan.nodes[0].heapSize = u"3g"_s;
        createBundle();
        const test::FolderSnapshot files =
            BundleScriptFixture::snapshotProductFiles(path(u"home"_s));
        const CliRun refused = install(u"--accept password-change"_s);
        verify(refused, 2, {line, "with: --accept service-password ["}, {"-one"});
        QCOMPARE(refused.err.count(line), 1);
        QVERIFY(!QString::fromUtf8(refused.out + refused.err)
                     .contains(QRegularExpression(u"[0-9a-f]{12}"_s)));
        QCOMPARE(test::firstDifference(BundleScriptFixture::snapshotProductFiles(path(u"home"_s)),
                                       files),
                 QString());
        verify(install(u"--accept service-password"_s), 0);
        verify(undo(), 2, {line, "--accept service-password"});
    }

    void passwords_cannot_be_compared_across_two_domains()
    {
        installAndStart();
        m_plan.cluster.domain = u"other.domain"_s;
        const CliRun bundle = run(u"bundle"_s, {u"--out"_s, path(u"zips"_s)});
        // The sender can compare them, and knows that the node cannot.
        verify(bundle, ExitDone, {"--accept other-node --accept service-password"},
               {"password changes", "Otherwise, create"});
        createBundle();
        verify(install(u"--accept other-node"_s), 2,
               {"Database password: cannot be compared, because the cluster domain changes",
                "with: --accept service-password [", "Stop all nodes before you start any"});
        // A deployment reads both passwords from the files.
        verify(run(u"deploy"_s, {u"--local"_s}), ExitDone);
        verify(undo(), 0, {"Cluster domain: other.domain -> "}, {"password"});
    }

    void values_count_that_were_edited_before_the_bundle_was_made()
    {
        installAndStart();
        verify(runShell(u"sed -i 's/-Xmx[0-9a-z]*/-Xmx5g/' home/bin/wso2server.sh"_s), 0);
        m_plan.nodes[0].heapSize = u"3g"_s;
        verify(deploy(), ExitDone);
        verify(undo(), 0, {"Heap size: 3g -> 5g\n"});
    }

    void value_in_a_file_that_stays_is_not_named()
    {
        m_plan.cluster.timeZone.clear();
        verify(runShell(u"sed -i 's/-Xmx[0-9a-z]*/-Xmx5g/' home/bin/wso2server.sh"_s), 0);
        verify(deploy(), ExitDone);
        m_plan.cluster.failoverSeconds = 77;
        createBundle();
        verify(install(), 0, {"-> 77\n"}, {"Heap size"});
        verify(runShell(u"grep -q Xmx5g home/bin/wso2server.sh"_s), 0);
    }

    void deployment_in_folders_asks_once_about_each_risk()
    {
        qputenv(kAdminPasswordVariable, "first-admin");
        m_plan.eventStore.eventRetentionDays = 30;
        const QStringList local{u"--local"_s};
        verify(run(u"deploy"_s, local), ExitDone);
        qputenv(kAdminPasswordVariable, "second-admin");
        verify(run(u"deploy"_s, local), ExitUsage, {"administrator's password changes", "--yes"});
        verify(deploy(), ExitDone);

        BundleScriptFixture::createFile(path(u"home/repository/logs/wso2carbon.log"_s), "started");
        m_plan.eventStore.eventRetentionDays = 60;
        verify(run(u"deploy"_s, local), ExitDone);
        m_plan.eventStore.eventRetentionDays = 3;
        verify(run(u"deploy"_s, local), ExitUsage, {"older than 3 days", "--yes"});
        verify(run(u"deploy"_s, local + QStringList{u"--accept"_s, u"time-zone"_s}), ExitUsage,
               {"--yes"});
        verify(run(u"deploy"_s, local + QStringList{u"--accept"_s, u"purging"_s}), ExitDone);
        qputenv(kDatabasePasswordVariable, "another-one");
        verify(run(u"deploy"_s, local), ExitUsage, {"database password changes", "--yes"});
        QVERIFY(!hasPassword("another-one"));
        verify(deploy(), ExitDone);
        verify(run(u"undo"_s, local), ExitUsage, {"database password changes", "--yes"});
        QVERIFY(hasPassword("another-one"));
    }

    void both_programs_take_both_names_for_the_undo_of_a_first_installation()
    {
        createBundle();
        verify(install(), 0);
        verify(undo(u"--accept remove-cluster"_s), 0);
        verify(deploy(), ExitDone);
        verify(run(u"undo"_s, {u"--local"_s, u"--accept"_s, u"removal"_s}), ExitDone);
        QVERIFY(!QFile::exists(path(u"home/das-setup/node.txt"_s)));
    }

    void undo_in_folders_asks_before_it_leaves_a_database()
    {
        installAndStart();
        m_plan.databases.users.name = u"other"_s;
        verify(deploy({u"--accept"_s, u"data-left-behind"_s}), ExitDone);
        verify(run(u"undo"_s, {u"--local"_s}), ExitUsage, {"earlier databases", "--yes"});
        verify(run(u"undo"_s, {u"--local"_s, u"--yes"_s}), ExitDone);
        QVERIFY(!configuration(u"datasources/master-datasources.xml"_s).contains("/other"));
    }
};

const test::Registration<TestNamedSettings> registration;

} // namespace das::tst_namedsettings

#include "tst_namedsettings.moc"
