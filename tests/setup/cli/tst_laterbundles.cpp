#include "base/pack/zippack.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "cli/frame/commandcontext.h"
#include "setup/output/bundle.h"
#include "setup/output/samplepackzip.h"
#include "setup/review/bundlereview.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/samplekeystores.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace das::tst_laterbundles {

/// Tests bundles whose output folder has earlier ones. Each test starts with those of a pair.
class TestLaterBundles : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;

    QString path(const QString &name) const { return m_folder->filePath(name); }

    /// Runs `command` with the plan, and verifies which texts it prints and which it does not.
    void run(const QStringList &command, const QByteArrayList &present,
             const QByteArrayList &absent) const
    {
        const QString plan = path(u"plan.dasplan"_s);
        QVERIFY_OK(writeFile(plan, planToJson(m_plan), kPublicFileMode));
        const test::CliRun result = test::runCliCommand(command + QStringList(plan));
        const QByteArray output = result.err + result.out;
        QVERIFY2(result.exitCode == ExitDone, output.constData());
        for (const QByteArray &text : present + absent)
            QVERIFY2(output.contains(text) == present.contains(text),
                     (text + '\n' + output).constData());
    }

    void bundle(const QByteArrayList &present, const QByteArrayList &absent) const
    {
        run({u"bundle"_s, u"--out"_s, path(u"out"_s)}, present, absent);
    }

    void writeFolders(const QByteArrayList &present, const QByteArrayList &absent)
    {
        for (NodePlan &node : m_plan.nodes)
            node.localFolder = path(u"folders/"_s + node.id);
        run({u"deploy"_s, u"--local"_s, u"--yes"_s}, present, absent);
    }

    /// Starts again with the fully distributed sample, whose indexers have shards.
    void useSevenNodes()
    {
        QVERIFY(QDir(path(u"out"_s)).removeRecursively());
        m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        m_plan.source = path(u"pack"_s);
        m_plan.deploymentSync = {};
        m_plan.databases.local = samplePlan(Pattern::MinimumHa, m_plan.product).databases.local;
        QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(m_plan.source));
    }

    QByteArray updateText() const
    {
        return bytesOrEmpty(*openZipPack(path(u"out/node2.zip"_s)).value(), kUpdateFileName)
            .simplified();
    }

    /// Returns the table of the earlier changes in the runbook of `folder`.
    QString earlierChanges(const QString &folder) const
    {
        return QString::fromUtf8(readFile(path(folder + u"/cluster/runbook.html"_s)).value())
            .section(u"id=\"earlier\""_s, 1)
            .section(u"</table>"_s, 0, 0);
    }

private slots:
    void init()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        m_plan.source = writeSamplePack(m_folder->path()).value();
        m_plan.deploymentSync.url = u"svn://svn.invalid/das"_s; // A new password is tried there.
        bundle({}, {"the bundles of", "--previous"});
    }

    void existing_cluster_is_not_new_in_another_folder()
    {
        m_plan = planFromJson(readFile(path(u"plan.dasplan"_s)).value(), {}).value();
        QVERIFY(m_plan.cluster.exists);
        bundle({"Nothing differs"}, {"--previous"});
        run({u"bundle"_s, u"--out"_s, path(u"other"_s)},
            {"any setting may change", "Find out what changes", "Stop all nodes", "--previous"},
            {"Creates the databases"});
    }

    void any_zip_of_the_last_set_shows_the_change()
    {
        useSevenNodes();
        bundle({}, {});
        const auto bundleAfter = [this](const QString &zip) {
            return QStringList{u"bundle"_s,      u"--dry-run"_s,  u"--out"_s,
                               path(u"other"_s), u"--previous"_s, path(zip)};
        };
        m_plan.cluster.exists = true;
        m_plan.nodes.last().heapSize = u"3g"_s;
        run(bundleAfter(u"out/receiver1.zip"_s),
            {"Heap size (dashboard): not set → 3g", "Restart dashboard"},
            {"Stop all nodes", "missing or damaged"});
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "next-secret");
        m_plan.nodes.removeIf([](const NodePlan &node) { return node.id == "indexer2"_L1; });
        run(bundleAfter(u"out/indexer2.zip"_s),
            {"Removed node: indexer2", "database password changes", "--accept service-password"},
            {"missing or damaged"});
    }

    void zip_of_the_newest_set_keeps_its_steps()
    {
        m_plan.connection().host = u"192.0.2.54"_s;
        bundle({"copy-databases.sh"}, {});
        run({u"bundle"_s, u"--out"_s, path(u"out"_s), u"--previous"_s, path(u"out/node1.zip"_s)},
            {"Copies the moved databases"}, {"needs no restart"});
    }

    void previous_zip_must_be_a_bundle_of_the_cluster()
    {
        const auto refusal = [this](const QString &zip) {
            std::ignore = writeFile(path(u"plan.dasplan"_s), planToJson(m_plan), kPublicFileMode);
            const test::CliRun result =
                test::runCliCommand({u"bundle"_s, path(u"plan.dasplan"_s), u"--out"_s,
                                     path(u"other"_s), u"--previous"_s, zip});
            return result.exitCode == ExitDone ? QByteArray() : result.err;
        };
        for (const QString &file : {m_plan.source, path(u"missing.zip"_s), path(u"plan.dasplan"_s)})
            QVERIFY2(refusal(file).contains("no node bundle"), qPrintable(file));
        m_plan.cluster.domain = u"other.domain"_s;
        for (NodePlan &node : m_plan.nodes)
            node.ip.replace("192.0.2."_L1, "198.51.100."_L1);
        QVERIFY(refusal(path(u"out/node1.zip"_s)).contains("another cluster"));
        QVERIFY(!QFile::exists(path(u"other"_s)));
    }

    void added_node_replaces_no_database()
    {
        useSevenNodes();
        const NodePlan added = m_plan.nodes.takeAt(5);
        bundle({}, {});
        m_plan.nodes.append(added);
        bundle({"New node: indexer2"}, {"replaces", "--accept"});
    }

    void renamed_node_needs_a_confirmation_and_no_restart()
    {
        m_plan.nodes.last().id = u"second"_s;
        bundle({"Node name: node2 → second", "second.zip goes to the folder of node2",
                "--accept other-node", "needs no restart"},
               {"New node", "Removed node", "Stop all nodes", "Creates the databases"});
        QVERIFY(bytesOrEmpty(*openZipPack(path(u"out/second.zip"_s)).value(), kUpdateFileName)
                    .contains("systemctl stop das-node2"));
    }

    void reason_is_kept_by_the_runbook_and_the_record()
    {
        m_plan.nodes.last().heapSize = u"3g"_s;
        run({u"bundle"_s, u"--out"_s, path(u"out"_s), u"--reason"_s, u"CHG-1 <b>\n{{x}}"_s}, {},
            {});
        const QByteArray shown = "Reason: CHG-1 &lt;b&gt; {{x}}";
        QVERIFY(readFile(path(u"out/cluster/runbook.html"_s)).value().contains(shown));
        QCOMPARE(parseNodeRecord(
                     bytesOrEmpty(*openZipPack(path(u"out/node1.zip"_s)).value(), kRecordPath))
                     .value()
                     .reason,
                 u"CHG-1 <b> {{x}}"_s);
        m_plan.nodes.last().heapSize = u"4g"_s;
        bundle({}, {});
        QVERIFY(earlierChanges(u"out"_s).toUtf8().contains(shown));
    }

    void pack_that_is_the_folder_of_a_node_gives_the_others_none_of_its_settings()
    {
        QVERIFY(QDir(path(u"out"_s)).removeRecursively());
        m_plan.nodes.first().heapSize = u"3g"_s;
        writeFolders({}, {});
        const QString originalPack = std::exchange(m_plan.source, m_plan.nodes.first().localFolder);
        m_plan.cluster.failoverSeconds = 30;
        bundle({"Failover time in seconds: 20 → 30"}, {"imported"});
        QVERIFY(bytesOrEmpty(*openZipPack(path(u"out/node1.zip"_s)).value(), u"bin/wso2server.sh"_s)
                    .contains("-Xmx3g"));

        // The other zip fits both its written folder and a product pack that was just unpacked.
        const QString script = uR"(
            cd "$0" && unzip -q out/node2.zip -d zip && unzip -q "$1" -d new &&
            for home in folders/node2 new/*; do
                sh zip/das-setup/node.sh install --home "$PWD/$home" &&
                    grep -q heartbeat.seconds=30 "$home/repository/conf/hazelcast.properties" &&
                    grep -q Xmx1024m "$home/bin/wso2server.sh" || exit
            done)"_s;
        QCOMPARE(QProcess::execute(u"sh"_s, {u"-c"_s, script, m_folder->path(), originalPack}), 0);
    }

    void new_key_is_named_as_a_change()
    {
        qputenv(kKeystorePasswordVariable, test::kSampleKeystorePassword);
        test::addSampleKeystore(m_plan, m_folder->path());
        bundle({}, {});
        QVERIFY2(updateText().contains("The key of the nodes changes"), updateText().constData());
        m_plan.nodes.last().heapSize = u"3g"_s;
        bundle({}, {});
        QVERIFY2(!updateText().contains("The key of the nodes changes"), updateText().constData());
        qunsetenv(kKeystorePasswordVariable);
    }

    void each_set_shows_only_its_own_change()
    {
        bundle({"Nothing differs from the bundles of"}, {"Changed files", "What to do"});
        m_plan.eventStore.eventRetentionDays = 30;
        bundle({"Compared with the bundles of", "of node1: analytics-config.xml\n", "older than 30",
                "What changes\n   Days to keep events: forever → 30\n", "1. Install each zip",
                "2. Close the event ports", "3. Stop all nodes", "4. Start all nodes",
                "5. Open the event ports", "6. Check the nodes"},
               {"\n7. ", "time zone", "Earlier changes"});
        bundle({"Nothing differs", "→ 30", "1. Install each zip"}, {"older than"});
        const QByteArray page = readFile(path(u"out/cluster/runbook.html"_s)).value();
        QVERIFY(page.contains("→ 30"));
        QCOMPARE_LT(page.indexOf("→ 30"), page.indexOf("Stop all nodes"));
        QCOMPARE_LT(page.indexOf("Stop all nodes"), page.indexOf("<svg"));
        qputenv("DAS_SETUP_SVN_PASSWORD", "other-secret");
        bundle({"Subversion password changes", "of node1: carbon.xml\n"},
               {"→ 30", "-secret", "older than"});
        QVERIFY(earlierChanges(u"out"_s).contains(u"→ 30"_s));
    }

    void update_text_begins_with_the_change_and_what_the_sender_was_told()
    {
        QVERIFY(!updateText().contains("Compared with"));
        m_plan.eventStore.eventRetentionDays = 30;
        m_plan.registry.mount = RegistryMountMode::DiscardExisting;
        run({u"bundle"_s, u"--accept=registry-loss"_s, u"--out"_s, path(u"out"_s)}, {}, {});
        const QByteArray text = updateText();
        const QByteArray top = text.left(text.indexOf("1. INSTALL"));
        for (const char *part :
             {"Compared with the sender's files of 2", "- Days to keep events: forever -> 30",
              "older than 30 days will be deleted",
              "has confirmed these risks: - Delete the dashboards"})
            QVERIFY2(top.contains(part), top.constData());
        QVERIFY(!text.contains("--accept"));
    }

    void restart_with_persistence_warns_of_an_old_state()
    {
        const QByteArrayList warning{"Persistence is on"};
        useSevenNodes();
        m_plan.eventProcessor.persistsState = true;
        bundle({}, warning);
        m_plan.nodes.last().heapSize = u"3g"_s; // That node only serves dashboards.
        bundle({}, warning);
        m_plan.nodes.first().heapSize = u"3g"_s;
        bundle(warning, {});
        m_plan.eventProcessor.persistsState = false;
        bundle({}, warning);
    }

    void change_has_the_steps_that_it_needs()
    {
        m_plan.databases.users.name = u"other"_s;
        bundle({"/other replaces", "1. Database administrator"}, {"receiver URL"});
        m_plan.nodes[1].id = m_plan.nodes[1].database = u"node3"_s;
        m_plan.nodes[1].ip = u"192.0.2.99"_s;
        const QByteArrayList steps{"1. Firewall",
                                   "2. Database administrator",
                                   "5. Administrator of node2: Stops",
                                   "8. Install the zips of the new nodes",
                                   "9. Start the new nodes",
                                   "10. Open the event ports",
                                   "12. Administrator of node2: Clears"};
        bundle(steps, {"damaged", "first commit", "shards"});
        const auto pageWithoutSet = [this] {
            return QString::fromUtf8(readFile(path(u"out/cluster/runbook.html"_s)).value())
                .remove(QRegularExpression(u"Bundles of .*"_s));
        };
        const QString page = pageWithoutSet();
        for (int repetition = 0; repetition < 2; ++repetition)
            bundle(steps + QByteArrayList{"Nothing differs"}, {});
        QCOMPARE(pageWithoutSet(), page);
        m_plan.name = u"Renamed"_s;
        bundle({"1. Install each zip", "needs no restart"}, {"\n2. "});
    }

    void time_zone_is_named_by_its_set_and_by_the_later_ones()
    {
        m_plan.cluster.timeZone = u"Europe/Berlin"_s;
        bundle({"→ Europe/Berlin", "Stop all nodes: Nodes in two time zones"}, {});
        QVERIFY(updateText().contains("because the time zone changes"));
        m_plan.nodes[0].heapSize = u"3g"_s;
        bundle({"Earlier changes have steps"}, {"time zone"});
        QVERIFY(earlierChanges(u"out"_s).contains("Nodes in two time zones"_L1));
    }

    void removed_indexer_keeps_its_steps_and_a_dashboard_restarts_alone_data()
    {
        QTest::addColumn<bool>("isInFolders");
        QTest::newRow("zips") << false;
        QTest::newRow("folders") << true;
    }

    void removed_indexer_keeps_its_steps_and_a_dashboard_restarts_alone()
    {
        QFETCH(const bool, isInFolders);
        const auto write = [&](const QByteArrayList &present, const QByteArrayList &absent) {
            isInFolders ? writeFolders(present, absent) : bundle(present, absent);
        };
        useSevenNodes();
        write({}, {"What changes"});
        m_plan.nodes.removeIf([](const NodePlan &node) { return node.id == "indexer2"_L1; });
        const QByteArrayList steps{"Administrator of indexer2: Stops the server for good",
                                   "Administrator of indexer2: Passes its shards",
                                   "clears its passwords"};
        write(steps, {"Database administrator"});
        m_plan.nodes.last().heapSize = u"3g"_s;
        write({"→ 3g", "Restart dashboard", "Earlier changes have steps"},
              {"Stop all nodes", "event ports"});
        const QString earlier =
            earlierChanges(isInFolders ? u"folders/dashboard/das-setup"_s : u"out"_s);
        for (const QByteArray &step : steps)
            QVERIFY2(earlier.contains(QLatin1StringView(step)), qPrintable(earlier));
        if (isInFolders)
            writeFolders({"The folders are up to date"}, {"What changes"});
    }

    void administrator_password_is_changed_in_the_console_without_a_restart_data()
    {
        removed_indexer_keeps_its_steps_and_a_dashboard_restarts_alone_data();
    }

    void administrator_password_is_changed_in_the_console_without_a_restart()
    {
        QFETCH(const bool, isInFolders);
        const auto write = [&](const char *password, const QByteArrayList &present,
                               const QByteArrayList &absent) {
            qputenv("DAS_SETUP_ADMIN_PASSWORD", password);
            isInFolders ? writeFolders(present, absent) : bundle(present, absent);
            qunsetenv("DAS_SETUP_ADMIN_PASSWORD");
        };
        const QByteArray step = "1. Change the administrator's password";
        QVERIFY(QDir(path(u"out"_s)).removeRecursively());
        write("First-1", {}, {step});
        write("Second-2", {step, "Change My Password. Then"}, {"Stop all nodes", "receiver URL"});
        m_plan.nodes.first().heapSize = u"3g"_s;
        write("Third-3", {step, "Stop all nodes"}, {});
    }

    void bundles_after_folders_are_a_change()
    {
        QVERIFY(QDir(path(u"out"_s)).removeRecursively());
        writeFolders({}, {});
        m_plan.nodes[1].heapSize = u"3g"_s;
        bundle({"Compared with the folders", "→ 3g", "1. Install each zip"}, {"Firewall"});

        // The user may write the folders before learning that their copies need bundles.
        QVERIFY(QDir(path(u"out"_s)).removeRecursively());
        writeFolders({"→ 3g", "needs a bundle instead"}, {});
        QVERIFY(readFile(path(u"folders/node2/UPDATE.txt"_s))->contains("-> 3g"));
        bundle({"Nothing differs from the folders", "→ 3g", "1. Install each zip"}, {});
        QVERIFY(updateText().contains("-> 3g"));
    }

    void password_changes_on_its_server_while_the_nodes_are_stopped()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "second");
        bundle({"3. Stop all nodes", "4. Database administrator: Gives", "5. Start all nodes"},
               {"Stop sending"});
        const QByteArray text = updateText();
        QVERIFY(text.indexOf("STOP, AS") < text.indexOf("the new password") &&
                text.indexOf("the new password") < text.indexOf("START, AS"));
        QVERIFY(text.indexOf("TO TAKE THE CHANGE BACK") < text.indexOf("the previous password"));
        m_plan.connection().user = u"other"_s;
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "third");
        bundle({}, {"Gives the nodes' user"});
    }

    void ports_of_the_running_server_are_closed_and_publishers_pause()
    {
        for (NodePlan &node : m_plan.nodes)
            node.portOffset = 2;
        bundle({"1. Firewall", "3. Owners of the publishers: Stop sending", "4. Close the event",
                "Enter the receiver URL. Resume"},
               {});
        const QByteArray rules = readFile(path(u"out/cluster/ports-changed.csv"_s)).value();
        QVERIFY2(QString::fromUtf8(rules).contains(
                     QRegularExpression(uR"("7613".*"add"\n(.*\n)*.*"7611".*"remove")"_s)) &&
                     !rules.contains("3306"),
                 rules.constData());
        QVERIFY(!updateText().contains("Do not restart them"));
        m_plan.nodes[0].heapSize = u"3g"_s; // The last set may never be sent.
        bundle({"Earlier changes have steps"}, {"Stop sending"});
        QVERIFY2(QString::fromUtf8(updateText())
                     .contains(QRegularExpression(u"dport {[^}]*7613[^}]*7611"_s)),
                 updateText().constData());
        QVERIFY(!QFile::exists(path(u"out/cluster/ports-changed.csv"_s)));
    }

    void firewall_keeps_the_ports_of_an_unchanged_node()
    {
        m_plan.nodes[1].portOffset = 1;
        bundle({"1. Firewall"}, {});
        const QByteArray rules = readFile(path(u"out/cluster/ports-changed.csv"_s)).value();
        const QString target = u"\"%1\",\""_s;
        QVERIFY2(rules.contains(target.arg(m_plan.nodes[1].ip).toUtf8() + "remove") &&
                     !rules.contains(target.arg(m_plan.nodes[0].ip).toUtf8()),
                 rules.constData());
    }

    void moved_data_is_copied_data()
    {
        using Change = std::function<void(ClusterPlan &)>;
        QTest::addColumn<Change>("change");
        QTest::addColumn<QByteArray>("step");
        const auto addRow = [](const char *name, const QByteArray &step, const Change &change) {
            QTest::newRow(name) << change << step;
        };
        addRow("server", "with copy-databases.sh",
               [](ClusterPlan &plan) { plan.connection().host = u"192.0.2.54"_s; });
        addRow("name", "with copy-databases.sh",
               [](ClusterPlan &plan) { plan.databases.users.name = u"other"_s; });
        addRow("merged", "Copies all tables of 192.0.2.53:3306/", [](ClusterPlan &plan) {
            plan.databases.users.name = plan.databases.registry.name = u"both"_s;
        });
        addRow("kind of store", "Save the events", [](ClusterPlan &plan) {
            plan.eventStore = samplePlan(Pattern::FullyDistributed, plan.product).eventStore;
        });
        addRow("further host", {},
               [](ClusterPlan &plan) { plan.connection().host += u",192.0.2.54"_s; });
        addRow("name of the same host", {}, [](ClusterPlan &plan) {
            plan.hosts.append(
                {.name = u"db"_s, .address = std::exchange(plan.connection().host, u"db"_s)});
        });
    }

    void moved_data_is_copied()
    {
        QFETCH(const std::function<void(ClusterPlan &)>, change);
        QFETCH(const QByteArray, step);
        change(m_plan);
        if (step.isEmpty())
            bundle({"Stop all nodes"}, {"Copies", "Stop sending"});
        else
            bundle({step, "Stop sending", "Resume sending"}, {});
        QCOMPARE(QFile::exists(path(u"out/cluster/copy-databases.sh"_s)),
                 step.contains("copy-databases"));
    }

    void dry_run_has_the_steps_and_writes_nothing()
    {
        const QByteArray zip = readFile(path(u"out/node1.zip"_s)).value();
        m_plan.databases.users.name = u"other"_s;
        run({u"bundle"_s, u"--dry-run"_s, u"--out"_s, path(u"out"_s)},
            {"Stop all nodes", "with copy-databases.sh"}, {"were created"});
        QCOMPARE(readFile(path(u"out/node1.zip"_s)).value(), zip);
    }

    void other_version_replaces_no_bundles()
    {
        DeploymentInput input{.plan = m_plan,
                              .secrets = {},
                              .source = m_plan.source,
                              .profile = profileById(u"wso2das-3.1.0"_s)};
        input.plan.product = input.profile->id;
        input.planFile = path(u"plan.dasplan"_s);
        const Result<BundleReview> review = reviewBundles(input, path(u"out"_s));
        QVERIFY(!review && review.error().message.contains("Another version is a new cluster"_L1));
    }

    void comment_is_no_user_store()
    {
        writeFolders({}, {});
        const QString file = path(u"folders/node1/repository/conf/user-mgt.xml"_s);
        const QByteArray original = readFile(file).value();
        const QByteArray store =
            "<Property name=\"url\">ldap://" + m_plan.connection().host.toUtf8() + "</Property>";
        const auto changePasswordWith = [&](const QByteArray &text, const QByteArray &password) {
            QVERIFY_OK(writeFile(file, QByteArray(original).replace("</Realm>", text + "</Realm>"),
                                 kPublicFileMode));
            qputenv("DAS_SETUP_MYSQL_PASSWORD", password);
        };
        changePasswordWith("<!-- " + store + " -->", "second");
        writeFolders({}, {"The user store in"});
        changePasswordWith(store, "third");
        writeFolders({"The user store in"}, {});
    }

    void damaged_or_missing_zip_is_named()
    {
        QVERIFY_OK(writeFile(path(u"out/node2.zip"_s), "PK", kPrivateFileMode));
        bundle({"node2: Its earlier bundle is missing or damaged"}, {"Nothing differs"});
        QVERIFY(QFile::remove(path(u"out/node1.zip"_s)));
        bundle({"node1: Its earlier bundle is missing or damaged"}, {"Nothing differs"});
    }

    void change_is_named_after_the_zips_were_moved_away()
    {
        QVERIFY(QFile::remove(path(u"out/node1.zip"_s)) && QFile::remove(path(u"out/node2.zip"_s)));
        m_plan.nodes[1].heapSize = u"3g"_s;
        bundle({"→ 3g", "1. Install each zip"}, {"certificate", "password changes"});
    }

    void zips_of_another_cluster_do_not_count()
    {
        m_plan.name = u"Another"_s;
        m_plan.nodes[1].ip = u"192.0.2.99"_s;
        bundle({}, {"the bundles of", "What to do"});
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
