#include "base/pack/packfiles.h"
#include "base/profile/profilecatalog.h"
#include "cli/frame/cli.h"
#include "support/configurationcopy.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QTest>

namespace das::tst_withdrawnsettings {

namespace {

const QString kAnalyticsFile = u"analytics/analytics-config.xml"_s;
const QString kLauncherFile = u"../../bin/wso2server.sh"_s;
const QByteArray kPurgingOn = "<purging-enable>true<";

} // namespace

/// Tests what happens to a setting that leaves the plan, and to the files of a new node, in the
/// cases that tst_planlaw does not reach: imports, bundles and edits of the same value.
class TestWithdrawnSettings : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LocalPair> m_pair;

    void deploy(const QStringList &options = {}) const
    {
        const test::CliRun run = m_pair->run(u"deploy"_s, QStringList(u"--local"_s) + options);
        QVERIFY2(run.exitCode == ExitDone, (run.err + run.out).constData());
    }

    /// Creates the bundles, and installs that of `node`. Returns the exit code of node.sh.
    int installBundle(const QString &node) const
    {
        QDir(m_pair->path(u"out"_s)).removeRecursively();
        QFile::remove(m_pair->path(u"link"_s)); // Both nodes are on this computer.
        if (const test::CliRun run = m_pair->run(u"bundle"_s, {u"--out"_s, m_pair->path(u"out"_s)});
            run.exitCode != ExitDone)
            qFatal("%s", run.err.constData());
        return QProcess::execute(
            u"sh"_s,
            {u"-c"_s,
             u"cd \"$0\" && unzip -q \"$1.zip\" -d x && sh x/das-setup/node.sh install --home \"$2\""_s,
             m_pair->path(u"out"_s), node, m_pair->path(node)});
    }

    void importCopies() const
    {
        for (const QString &node : {u"node1"_s, u"node2"_s})
            test::copyConfiguration(m_pair->path(node), m_pair->path(u"copies/"_s + node));
        m_pair->import({u"copies/node1"_s, u"copies/node2"_s});
    }

private slots:
    void init()
    {
        qputenv(kDatabasePasswordVariable, "mysql-Passw0rd");
        m_pair = std::make_unique<test::LocalPair>();
        m_pair->addLaunchers();
        m_pair->plan.spark.symbolicLink = m_pair->path(u"link"_s);
    }

    void default_values_of_the_profiles_are_those_of_the_packs()
    {
        DAS_NEEDS_PRODUCT_PACKS();
        for (const QString &product : test::unpackedPackNames()) {
            const ProductProfile &profile = *profileById(product);
            const std::unique_ptr<PackSource> pack =
                openPack(test::unpackedPacksFolder() + u'/' + product).value();
            PackFiles files(*pack, profile);
            for (const EditRule &rule : profile.settingRules) {
                const bool appliesToOtherVersion =
                    rule.condition.contains("!product.hasWriteOptimizedStore"_L1) &&
                    profile.traits.hasWriteOptimizedStore;
                const ConfigValue value = files.value(rule);
                if (rule.op.unsetValue && value.exists && !rule.op.unsetValue->isEmpty() &&
                    !appliesToOtherVersion)
                    QCOMPARE(rule.op.id + value.text, rule.op.id + *rule.op.unsetValue);
            }
        }
    }

    void cleared_settings_leave_the_files_of_a_first_deployment()
    {
        m_pair->plan.cluster.failoverSeconds = 0;
        for (NodePlan &node : m_pair->plan.nodes)
            node.hostName = node.managementHostName = QString();
        const ClusterPlan plain = m_pair->plan;
        DAS_RUN_STEP(deploy());
        const auto contents = [this] {
            QMap<QString, QByteArray> files;
            const test::FolderSnapshot tree =
                test::withoutScriptCopies(test::snapshotTree(m_pair->path(u"node1"_s)));
            for (const auto &[path, entry] : tree.asKeyValueRange())
                files[path] = path.endsWith("tasks-config.xml"_L1) ? QByteArray() : entry.content;
            return files;
        };
        const QMap<QString, QByteArray> first = contents();

        ClusterPlan &plan = m_pair->plan;
        plan.eventStore.eventRetentionDays = 30;
        plan.cluster.failoverSeconds = 45;
        plan.cluster.loadBalancerHostName = u"das.example.com"_s;
        plan.spark.symbolicLink = u"/opt/das"_s;
        plan.nodes.first().heapSize = u"3g"_s;
        plan.databases.configRegistry.name = u"config_db"_s;
        DAS_RUN_STEP(deploy());
        QVERIFY(contents() != first);
        plan = plain;
        qunsetenv(kDatabasePasswordVariable);
        DAS_RUN_STEP(deploy());
        const QMap<QString, QByteArray> last = contents();
        QCOMPARE(last.keys(), first.keys());
        for (const QString &path : first.keys())
            QVERIFY2(last[path] == first[path], qPrintable(path));
    }

    void pool_settings_of_the_plan_override_the_recommended_ones_until_they_leave_it()
    {
        const QString file = u"datasources/analytics-datasources.xml"_s;
        DAS_RUN_STEP(deploy());
        const QByteArray recommended = m_pair->file(file);
        QCOMPARE(recommended.count("<maxAge>20000<"), 2);

        m_pair->plan.connection().pool = {{u"maxAge"_s, 600000},
                                          {u"maxActive"_s, 80},
                                          {u"testWhileIdle"_s, true},
                                          {u"validationInterval"_s, 30000}};
        QVERIFY(m_pair->run(u"diff"_s).err.contains("Pool settings: none → maxActive=80, maxAge="));
        DAS_RUN_STEP(deploy());
        for (const char *setting : {"<maxAge>600000<", "<maxActive>80<", "<testWhileIdle>true<"}) {
            QCOMPARE(m_pair->file(file).count(setting), 2);
            QVERIFY(m_pair->file(u"datasources/master-datasources.xml"_s).contains(setting));
        }
        QVERIFY(!m_pair->file(file).contains("<validationInterval>0<"));
        QCOMPARE(m_pair->run(u"diff"_s).exitCode, int(ExitDone));
        QVERIFY(!m_pair->run(u"check"_s).out.contains("pack.pools"));

        m_pair->plan.connection().pool.clear();
        DAS_RUN_STEP(deploy());
        QCOMPARE(m_pair->file(file), recommended);
    }

    void pool_settings_are_imported_from_nodes_that_contradict_their_stored_plan()
    {
        const QVariantMap pool{{u"maxActive"_s, 80}};
        m_pair->plan.connection().pool = pool;
        DAS_RUN_STEP(deploy());
        m_pair->edit(u"axis2/axis2.xml"_s, m_pair->plan.cluster.domain, u"edited.domain"_s);
        importCopies();
        QCOMPARE(m_pair->plan.cluster.domain, u"edited.domain"_s);
        QCOMPARE(m_pair->plan.connection().pool, pool);
    }

    void pool_settings_survive_a_bundle_and_an_import()
    {
        const QVariantMap pool{{u"maxActive"_s, 80}, {u"maxAge"_s, 600000}};
        m_pair->plan.connection().pool = pool;
        QCOMPARE(installBundle(u"node1"_s), 0);
        QCOMPARE(installBundle(u"node2"_s), 0);
        importCopies();
        QCOMPARE(m_pair->plan.connection().pool, pool);
        qunsetenv(kDatabasePasswordVariable);
        const test::CliRun diff = m_pair->run(u"diff"_s);
        QVERIFY2(diff.out.isEmpty(), (diff.err + diff.out).constData());

        m_pair->plan.connection().pool.clear();
        QCOMPARE(installBundle(u"node1"_s), 0);
        const QByteArray datasources = m_pair->file(u"datasources/master-datasources.xml"_s);
        QVERIFY(!datasources.contains("<maxAge>600000<") &&
                !datasources.contains("<maxActive>80<"));
    }

    void setting_returns_to_the_value_before_das_setup_set_it()
    {
        m_pair->edit(kLauncherFile, u"-Xmx\\w+"_s, u"-Xmx2500m"_s);
        for (const QString &heapSize : {u"3g"_s, u"4g"_s, QString()}) {
            m_pair->plan.nodes.first().heapSize = heapSize;
            DAS_RUN_STEP(deploy());
            m_pair->edit(kLauncherFile, u"\\A#!/bin/sh\n"_s, u"#!/bin/sh\n# edited\n"_s);
        }
        QVERIFY(m_pair->file(kLauncherFile).contains("-Xmx2500m"));
        QCOMPARE(m_pair->file(kLauncherFile).count("# edited"), 3);
    }

    void edited_value_is_overwritten_only_after_a_question_data()
    {
        QTest::addColumn<QString>("deployed");
        QTest::addColumn<QString>("planned");
        QTest::newRow("changed") << u"3g"_s << u"4g"_s;
        QTest::newRow("cleared") << u"3g"_s << QString();
        QTest::newRow("set for the first time") << QString() << u"4g"_s;
    }
    void edited_value_is_overwritten_only_after_a_question()
    {
        QFETCH(const QString, deployed);
        QFETCH(const QString, planned);
        m_pair->plan.nodes.first().heapSize = deployed;
        DAS_RUN_STEP(deploy());
        m_pair->edit(kLauncherFile, u"-Xmx\\w+"_s, u"-Xmx5g"_s);
        m_pair->plan.nodes.first().heapSize = planned;
        const test::CliRun refused = m_pair->deploy();
        QCOMPARE(refused.exitCode, int(ExitUsage));
        QVERIFY(refused.err.contains("overwrites values that were edited on node1"));
        QVERIFY(m_pair->file(kLauncherFile).contains("-Xmx5g"));
        DAS_RUN_STEP(deploy({u"--yes"_s}));
        QVERIFY(!m_pair->file(kLauncherFile).contains("-Xmx5g"));
        QVERIFY(m_pair->file(kLauncherFile, u"node2"_s).contains("-Xmx5g"));
    }

    void value_that_is_entered_again_by_hand_stays()
    {
        for (const int days : {30, 0}) {
            m_pair->plan.eventStore.eventRetentionDays = days;
            DAS_RUN_STEP(deploy());
        }
        m_pair->edit(kAnalyticsFile, u"<purging-enable>false"_s, u"<purging-enable>true"_s);
        QCOMPARE(m_pair->run(u"diff"_s).exitCode, int(ExitDone));
    }

    void imported_setting_is_withdrawn_but_a_later_edit_is_not()
    {
        m_pair->plan.eventStore.eventRetentionDays = 30;
        m_pair->simulateManualSetup();
        qunsetenv(kDatabasePasswordVariable);
        m_pair->import();
        m_pair->edit(kLauncherFile, u"-Xmx\\w+"_s, u"-Xmx5g"_s);
        m_pair->plan.eventStore.eventRetentionDays = 0;
        m_pair->plan.cluster.failoverSeconds = 0;
        const QByteArray datasources = m_pair->file(u"datasources/master-datasources.xml"_s);
        DAS_RUN_STEP(deploy());
        QVERIFY(!m_pair->file(kAnalyticsFile).contains(kPurgingOn));
        QVERIFY(!m_pair->file(u"hazelcast.properties"_s).contains("heartbeat"));
        QVERIFY(m_pair->file(kLauncherFile).contains("-Xmx5g"));
        QCOMPARE(m_pair->file(u"datasources/master-datasources.xml"_s), datasources);
        QCOMPARE(m_pair->run(u"diff"_s).exitCode, int(ExitDone));
    }

    void plan_that_never_had_purging_leaves_it_on()
    {
        m_pair->edit(kAnalyticsFile, u"<purging-enable>false"_s, u"<purging-enable>true"_s);
        DAS_RUN_STEP(deploy());
        QVERIFY(m_pair->file(kAnalyticsFile).contains(kPurgingOn));
    }

    void later_bundle_withdraws_a_setting_unless_the_file_was_edited()
    {
        m_pair->plan.eventStore.eventRetentionDays = 30;
        m_pair->plan.nodes.last().heapSize = u"3g"_s;
        DAS_RUN_STEP(deploy());
        m_pair->edit(kLauncherFile, u"\\A#!/bin/sh\n"_s, u"#!/bin/sh\n# edited\n"_s);
        m_pair->plan.nodes.last().heapSize = u"4g"_s;
        DAS_RUN_STEP(deploy());
        m_pair->plan.eventStore.eventRetentionDays = 0;
        m_pair->plan.nodes.last().heapSize.clear();
        QCOMPARE(installBundle(u"node1"_s), 0);
        QVERIFY(!m_pair->file(kAnalyticsFile).contains(kPurgingOn));
        QCOMPARE(installBundle(u"node2"_s), 2);
        QVERIFY(m_pair->file(kLauncherFile, u"node2"_s).contains("-Xmx4g"));
    }

    void bundle_from_a_copy_restores_text_from_the_originals()
    {
        const QByteArray original = m_pair->file(u"carbon.xml"_s);
        DAS_RUN_STEP(deploy());
        QVERIFY(m_pair->file(u"carbon.xml"_s) != original);
        qunsetenv(kDatabasePasswordVariable);
        importCopies();
        m_pair->plan.cluster.failoverSeconds = 0;
        m_pair->plan.nodes.first().hostName = m_pair->plan.nodes.first().managementHostName =
            QString();
        for (int repetition = 0; repetition < 2; ++repetition) {
            QCOMPARE(installBundle(u"node1"_s), 0);
            QCOMPARE(m_pair->file(u"carbon.xml"_s), original);
            QVERIFY(
                !QFileInfo::exists(m_pair->path(u"node1/repository/conf/hazelcast.properties"_s)));
        }
    }

    void later_bundles_from_the_same_copy_change_and_withdraw_settings_data()
    {
        QTest::addColumn<bool>("isManual");
        QTest::newRow("deployed") << false;
        QTest::newRow("set up by hand") << true;
    }
    void later_bundles_from_the_same_copy_change_and_withdraw_settings()
    {
        QFETCH(const bool, isManual);
        m_pair->plan.eventStore.eventRetentionDays = 30;
        if (isManual)
            m_pair->simulateManualSetup();
        else
            DAS_RUN_STEP(deploy());
        importCopies();
        qunsetenv(kDatabasePasswordVariable);
        const QByteArray launcher = m_pair->file(kLauncherFile);
        for (const int days : {7, 60, 30}) {
            m_pair->plan.eventStore.eventRetentionDays = days;
            m_pair->plan.nodes.first().heapSize = days == 7 ? u"3g"_s : QString();
            QCOMPARE(installBundle(u"node1"_s), 0);
            QVERIFY(
                m_pair->file(kAnalyticsFile).contains("days>" + QByteArray::number(days) + '<'));
            QCOMPARE(m_pair->file(kLauncherFile) == launcher, days != 7);
        }
    }

    void bundle_from_an_old_copy_brings_back_no_database_password_data()
    {
        later_bundles_from_the_same_copy_change_and_withdraw_settings_data();
    }
    void bundle_from_an_old_copy_brings_back_no_database_password()
    {
        QFETCH(const bool, isManual);
        if (isManual)
            m_pair->simulateManualSetup();
        else
            DAS_RUN_STEP(deploy());
        importCopies();
        qputenv(kDatabasePasswordVariable, "newer-Passw0rd");
        QCOMPARE(installBundle(u"node1"_s), 0);
        m_pair->plan.eventStore.eventRetentionDays = 7;
        QCOMPARE(installBundle(u"node1"_s), 0);
        qunsetenv(kDatabasePasswordVariable);
        QCOMPARE(installBundle(u"node1"_s), 2);
        QVERIFY(!m_pair->file(u"datasources/master-datasources.xml"_s).contains("mysql-Passw0rd"));
    }

    void later_bundle_follows_one_that_was_unzipped_over_the_product()
    {
        m_pair->plan.eventStore.eventRetentionDays = 30;
        QCOMPARE(m_pair->run(u"bundle"_s, {u"--out"_s, m_pair->path(u"out"_s)}).exitCode,
                 int(ExitDone));
        QCOMPARE(QProcess::execute(u"unzip"_s, {u"-qo"_s, m_pair->path(u"out/node1.zip"_s), u"-d"_s,
                                                m_pair->path(u"node1"_s)}),
                 0);
        m_pair->plan.connection().user = u"another"_s;
        m_pair->plan.eventStore.eventRetentionDays = 0;
        QCOMPARE(installBundle(u"node1"_s), 0);
        QVERIFY(m_pair->file(u"datasources/master-datasources.xml"_s).contains(">another<"));
        QVERIFY(!m_pair->file(kAnalyticsFile).contains(kPurgingOn));
    }

    void node_that_is_built_anew_equals_its_peers_data()
    {
        QTest::addColumn<bool>("usesBundle");
        QTest::newRow("folder") << false;
        QTest::newRow("bundle") << true;
    }
    void node_that_is_built_anew_equals_its_peers()
    {
        QFETCH(const bool, usesBundle);
        m_pair->simulateManualSetup();
        m_pair->edit(u"user-mgt.xml"_s, u"</UserManager>"_s,
                     u"<Directory>corp</Directory></UserManager>"_s);
        qunsetenv(kDatabasePasswordVariable);
        const QString pack = m_pair->plan.source;
        m_pair->import();
        m_pair->plan.source = pack;
        QVERIFY(QDir(m_pair->path(u"node2"_s)).removeRecursively());
        m_pair->unpack(u"node2"_s);
        if (usesBundle)
            QCOMPARE(installBundle(u"node2"_s), 0);
        else
            DAS_RUN_STEP(deploy());
        QCOMPARE(m_pair->file(u"user-mgt.xml"_s, u"node2"_s), m_pair->file(u"user-mgt.xml"_s));
        QVERIFY(m_pair->file(u"datasources/master-datasources.xml"_s, u"node2"_s)
                    .contains("mysql-Passw0rd"));
        QCOMPARE(m_pair->run(u"diff"_s).exitCode, int(ExitDone));
    }

    void bundle_of_a_new_node_gets_what_only_its_peers_have()
    {
        m_pair->simulateManualSetup();
        m_pair->edit(u"user-mgt.xml"_s, u"</UserManager>"_s, u"\n<Directory/>\n</UserManager>"_s);
        const QString pack = m_pair->plan.source;
        importCopies();
        m_pair->plan.source = pack;
        NodePlan &node = m_pair->plan.nodes.last();
        node.importedFrom = node.localFolder = QString();
        node.importedSettings.clear();
        QVERIFY(QDir(node.home).removeRecursively());
        m_pair->unpack(node.id);
        m_pair->addLaunchers();
        QCOMPARE(installBundle(node.id), 0);
        QVERIFY(m_pair->file(u"user-mgt.xml"_s, node.id).contains("<Directory/>"));
    }

    void new_node_does_not_inherit_the_settings_of_its_peer()
    {
        m_pair->plan.nodes.first().heapSize = u"3g"_s;
        m_pair->plan.nodes.last().hostName.clear();
        DAS_RUN_STEP(deploy({u"--node"_s, u"node1"_s}));
        qunsetenv(kDatabasePasswordVariable);
        DAS_RUN_STEP(deploy());
        QVERIFY(m_pair->file(kLauncherFile, u"node2"_s).contains("-Xmx2048m"));
        QVERIFY(!m_pair->file(u"carbon.xml"_s, u"node2"_s).contains("<HostName>"));
    }

    void new_node_keeps_what_was_edited_before_its_first_deployment()
    {
        DAS_RUN_STEP(deploy({u"--node"_s, u"node1"_s}));
        const QString file = m_pair->path(u"node2/repository/conf/carbon.xml"_s);
        QVERIFY_OK(writeFile(file, readFile(file).value() + "<!-- edited -->", kPublicFileMode));
        DAS_RUN_STEP(deploy());
        QVERIFY(readFile(file).value().endsWith("<!-- edited -->"));
        QCOMPARE(m_pair->run(u"diff"_s).exitCode, int(ExitDone));
    }

    void database_password_is_said_to_change_only_if_it_does()
    {
        DAS_RUN_STEP(deploy());
        const auto saysPasswordChanges = [this] {
            return m_pair->run(u"diff"_s).err.contains("The database password changes");
        };
        m_pair->plan.databases.configRegistry.name = u"config_db"_s;
        QVERIFY(!saysPasswordChanges());
        DAS_RUN_STEP(deploy());
        const test::CliRun undo = m_pair->run(u"undo"_s, {u"--local"_s});
        QVERIFY2(undo.exitCode == ExitDone && !undo.err.contains("password changes"),
                 undo.err.constData());

        qputenv(kDatabasePasswordVariable, "password");
        QVERIFY(saysPasswordChanges());
        DAS_RUN_STEP(deploy());
        QVERIFY(
            m_pair->run(u"undo"_s, {u"--local"_s}).err.contains("The database password changes"));
    }
};

const test::Registration<TestWithdrawnSettings> registration;

} // namespace das::tst_withdrawnsettings

#include "tst_withdrawnsettings.moc"
