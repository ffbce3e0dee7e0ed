#include "support/configurationcopy.h"
#include "support/scenario.h"
#include "support/testmain.h"
#include "support/withdrawalfixture.h"

#include <QTest>

namespace das::tst_withdrawnimports {

/// Tests what happens to an imported setting that leaves the plan, and to the files of a new node
/// in an imported cluster.
class TestWithdrawnImports : public QObject, private test::WithdrawalFixture {
    Q_OBJECT

    void importCopies() const
    {
        for (const QString &node : {u"node1"_s, u"node2"_s})
            test::copyConfiguration(m_pair->path(node), m_pair->path(u"copies/"_s + node));
        m_pair->import({u"copies/node1"_s, u"copies/node2"_s});
    }

private slots:
    void init() { resetFixture(); }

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
        QVERIFY(QDir().mkpath(m_pair->path(u"node1/repository/logs"_s)) &&
                writeFile(m_pair->path(u"node1/repository/logs/wso2carbon.log"_s), "started",
                          kPublicFileMode));
        qunsetenv(kDatabasePasswordVariable);
        QCOMPARE(installBundle(u"node1"_s), 2);
        QVERIFY(!m_pair->file(u"datasources/master-datasources.xml"_s).contains("mysql-Passw0rd"));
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
};

const test::Registration<TestWithdrawnImports> registration;

} // namespace das::tst_withdrawnimports

#include "tst_withdrawnimports.moc"
