#include "base/plan/databaseservers.h"
#include "base/plan/secrets.h"
#include "base/plan/storedplan.h"
#include "cli/frame/cli.h"
#include "setup/records/noderecord.h"
#include "support/localpair.h"
#include "support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_importedplans {

using namespace test;

namespace {

const QString kMasterDatasources = u"datasources/master-datasources.xml"_s;

} // namespace

/// Tests the issues that are reported for an imported cluster that was configured by hand.
class TestImportedPlans : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { qputenv(kDatabasePasswordVariable, "db-secret"); }

    void import_reports_each_file_that_a_deployment_would_change_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("replacement");
        QTest::addColumn<bool>("changesFiles");
        const auto addCase = [](const char *name, const QString &file, const QString &pattern,
                                const QString &replacement, bool changesFiles = true) {
            QTest::newRow(name) << file << pattern << replacement << changesFiles;
        };
        addCase("unused AutoCommit", u"carbon.xml"_s, u"<AutoCommit>false"_s, u"<AutoCommit>true"_s,
                false);
        addCase("no cluster members in axis2.xml", u"axis2/axis2.xml"_s, u"<member>.*?</member>"_s,
                {});
        addCase("no governance registry mount", u"registry.xml"_s,
                u"<mount path=\"/_system/governance\".*?</mount>"_s, {});
        addCase("no Spark master count", u"analytics/spark/spark-defaults.conf"_s,
                u"\ncarbon.spark.master.count[^\n]*"_s, {});
        addCase("space around a value", u"user-mgt.xml"_s, u"(name=\"dataSource\">)"_s, u"\\1 "_s);
    }

    void import_reports_each_file_that_a_deployment_would_change()
    {
        QFETCH(QString, file);
        QFETCH(QString, pattern);
        QFETCH(QString, replacement);
        QFETCH(bool, changesFiles);
        LocalPair pair;
        pair.simulateManualSetup();
        pair.edit(file, pattern, replacement);
        const CliRun import = pair.import();
        const CliRun diff = pair.run(u"diff"_s, {u"--json"_s});
        const QJsonArray changes = QJsonDocument::fromJson(diff.out).array();
        QVERIFY2(changesFiles || (diff.exitCode == ExitDone && changes.isEmpty()),
                 diff.out.constData());
        for (const QJsonValue &change : changes) {
            const QString path = change[u"node"_s].toString() + u'/' + change[u"path"_s].toString();
            QVERIFY2((import.out + import.err).contains(path.toUtf8()),
                     (path.toUtf8() + import.out).constData());
        }
    }

    void import_names_the_launcher_options_that_a_deployment_adds()
    {
        LocalPair pair(u"wso2ei-6.1.1"_s);
        const QString launcher = u"/wso2/analytics/bin/wso2server.sh"_s;
        const QByteArray original =
            StandInPack(pair.plan.product).read(launcher.mid(1))->value().bytes;
        pair.simulateManualSetup();
        for (const NodePlan &node : std::as_const(pair.plan.nodes)) {
            QVERIFY(QDir().mkpath(QFileInfo(node.home + launcher).path()));
            QVERIFY(writeFile(node.home + launcher, original, kPublicFileMode));
        }
        const CliRun import = pair.import();
        QVERIFY(pair.run(u"diff"_s).out.contains("wso2server.sh"));
        QVERIFY2((import.out + import.err).contains("would change wso2server.sh"),
                 import.out.constData());
    }

    void purging_that_the_stored_plan_lacks_is_imported()
    {
        LocalPair pair;
        pair.plan.cluster.javaHome = u"/opt/jdk8"_s; // Only the stored plan has this value.
        const ClusterPlan stored = pair.plan;
        pair.plan.eventStore.eventRetentionDays = 30;
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        for (const NodePlan &node : stored.nodes)
            QVERIFY(writeFile(node.home + u'/' + kStoredPlanPath, planToJson(planToStore(stored)),
                              kPrivateFileMode));
        pair.import();
        QCOMPARE(pair.plan.eventStore.eventRetentionDays, 30);
        QCOMPARE(pair.plan.cluster.javaHome, stored.cluster.javaHome);
    }

    void unused_user_database_is_reported_and_imported()
    {
        LocalPair pair;
        pair.simulateManualSetup();
        pair.edit(u"user-mgt.xml"_s, u"(name=\"dataSource\">)[^<]*"_s, u"\\1jdbc/WSO2CarbonDB"_s);
        pair.edit(kMasterDatasources, u"/userdb"_s, u"/people"_s);
        const CliRun import = pair.import();
        QVERIFY2((import.out + import.err).contains("WSO2_DAS_UM is defined but not used"),
                 import.out.constData());
        QVERIFY(!(import.out + import.err).contains("userdb"));
        QCOMPARE(pair.plan.databases.users.name, u"people"_s);
    }

    void new_node_gets_the_clusters_user_store()
    {
        LocalPair pair;
        pair.simulateManualSetup();
        pair.edit(u"user-mgt.xml"_s, u"jdbc.JDBCUserStoreManager"_s,
                  u"ldap.ReadOnlyLDAPUserStoreManager"_s);
        pair.import();
        pair.plan.source = pair.path(u"pack"_s);
        pair.plan.pattern = Pattern::Custom;
        NodePlan newNode = pair.plan.nodes.first();
        newNode.id = newNode.database = newNode.hostName = newNode.managementHostName = u"node3"_s;
        newNode.ip = u"192.0.2.99"_s;
        newNode.roles = Role::Indexer;
        newNode.home = pair.unpack(newNode.id);
        pair.plan.nodes.append(newNode);
        QVERIFY(!pair.run(u"check"_s).out.contains("nodes/2/like: ")); // Its peer is at hand.
        for (const CliRun &run :
             {pair.run(u"bundle"_s, {u"--out"_s, pair.path(u"out"_s)}), pair.deploy()})
            QVERIFY2(
                run.exitCode == ExitDone &&
                    run.err.contains(
                        "node3 gets the settings, the passwords, the key and the jars of node1"),
                run.err.constData());

        QCOMPARE(pair.file(u"user-mgt.xml"_s, u"node3"_s), pair.file(u"user-mgt.xml"_s));
    }

    void suggested_driver_matches_the_jdbc_url_data()
    {
        QTest::addColumn<QString>("scheme");
        QTest::addColumn<QString>("driverClass");
        QTest::addColumn<QString>("title");
        QTest::newRow("Informix") << u"informix-sqli"_s << u"com.informix.jdbc.IfxDriver"_s
                                  << u"INFORMIX-SQLI JDBC"_s;
        QTest::newRow("jTDS") << u"jtds:sqlserver"_s << u"net.sourceforge.jtds.jdbc.Driver"_s
                              << u"JTDS JDBC"_s;
        QTest::newRow("MariaDB") << u"mariadb"_s << u"org.mariadb.jdbc.Driver"_s
                                 << u"MARIADB JDBC"_s;
        QTest::newRow("PostgreSQL")
            << u"postgresql"_s << u"org.postgresql.Driver"_s << u"PostgreSQL JDBC"_s;
    }

    void suggested_driver_matches_the_jdbc_url()
    {
        QFETCH(QString, scheme);
        QFETCH(QString, driverClass);
        QFETCH(QString, title);
        LocalPair pair;
        // Set the JDBC URL and driver class of another database system, but leave the connection's
        // type at MySQL. `das-setup check` must not give advice about the MySQL driver.
        DatabaseConnection &connection = pair.plan.connection();
        connection.url = u"jdbc:%1://192.0.2.53:1234/{database}"_s.arg(scheme);
        connection.driverClass = driverClass;
        QCOMPARE(jdbcDriverDisplayName(pair.plan, connection), title);
        const QByteArray issues = pair.run(u"check"_s).out;
        for (const char *mysqlAdvice :
             {"mysql-connector", "of Connector/J", "com.mysql", "MySQL driver"})
            QVERIFY2(!issues.contains(mysqlAdvice), issues.constData());
    }
};

const test::Registration<TestImportedPlans> registration;

} // namespace das::tst_importedplans

#include "tst_importedplans.moc"
