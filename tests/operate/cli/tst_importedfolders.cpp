#include "base/profile/ports.h"
#include "cli/frame/cli.h"
#include "support/localpair.h"
#include "support/onehost.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/singleserverfixture.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_importedfolders {

using namespace test;

namespace {

const QByteArray kPassword = "Own-Passw0rd";
const QByteArray kPasswordElement = "<Password>" + kPassword + "</Password>";
const QString kUserManagementXml = u"user-mgt.xml"_s;
const QString kMasterDatasources = u"datasources/master-datasources.xml"_s;
const QString kStoreDatasources = u"datasources/analytics-datasources.xml"_s;
const QString kBpmnXml = u"bps-analytics.xml"_s;

} // namespace

/// Tests that `import` and the options for hosts agree with what `deploy --local` has written.
class TestImportedFolders : public QObject, private SingleServerFixture {
    Q_OBJECT

private slots:
    void init()
    {
        qputenv(kDatabasePasswordVariable, "db-secret");
        qputenv(kSvnPasswordVariable, "svn-secret");
        qunsetenv(kAdminPasswordVariable);
    }

    void every_way_to_deploy_downloads_missing_jars_data()
    {
        QTest::addColumn<QStringList>("options");
        QTest::newRow("folders") << QStringList{u"--local"_s};
        QTest::newRow("one folder") << QStringList{u"--local"_s, u"--node"_s, u"node2"_s};
        QTest::newRow("check of folders") << QStringList{u"--local"_s, u"--check"_s};
        QTest::newRow("SSH") << QStringList{u"--user"_s, u"admin"_s};
    }

    void every_way_to_deploy_downloads_missing_jars()
    {
        QFETCH(const QStringList, options);
        const LocalPair pair;
        const auto restorePath = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", "/nowhere");
        const CliRun run = pair.run(u"deploy"_s, options + QStringList{u"--fetch-jars"_s});
        QVERIFY2(run.exitCode == ExitFailure && run.err.contains("mvn (Maven) is not installed"),
                 run.err.constData());
        QVERIFY(!QFileInfo::exists(pair.path(u"node2/das-setup"_s)));
    }

    void imported_nodes_keep_their_different_spark_codecs()
    {
        LocalPair pair;
        pair.simulateManualSetup();
        const QString name = u"analytics/spark/spark-defaults.conf"_s;
        QVERIFY_OK(writeFile(pair.path(u"node1/repository/conf/"_s + name),
                             pair.file(name) + "\nspark.io.compression.codec lz4\n",
                             kPublicFileMode));
        QCOMPARE(pair.import().exitCode, int(ExitDone));
        QCOMPARE(pair.run(u"diff"_s).out, QByteArray());
    }

    void single_server_on_one_database_can_be_changed()
    {
        LocalPair pair;
        for (const QString &file : {kMasterDatasources, kStoreDatasources}) {
            pair.edit(file, u"jdbc:h2:[^<]*"_s, u"jdbc:mysql://192.0.2.10:3306/all"_s);
            pair.edit(file, u"org.h2.Driver"_s, u"com.mysql.jdbc.Driver"_s);
        }
        const auto datasources = [&pair] {
            return pair.file(kMasterDatasources) + pair.file(kStoreDatasources);
        };
        const QByteArray before = datasources();
        QCOMPARE(pair.import({u"node1"_s}).exitCode, int(ExitDone));
        pair.plan.eventStore.eventRetentionDays = 30;
        qunsetenv(kDatabasePasswordVariable);
        const CliRun deployment = pair.run(u"deploy"_s, {u"--local"_s, u"--yes"_s});
        QVERIFY2(deployment.exitCode == ExitDone, (deployment.out + deployment.err).constData());
        QVERIFY(pair.file(u"analytics/analytics-config.xml"_s).contains("<purging-enable>true<"));
        QCOMPARE(datasources(), before);
    }

    void names_do_not_decide_the_roles_or_the_users_of_a_single_server()
    {
        LocalPair pair;
        pair.edit(kStoreDatasources, u"jdbc:h2:[^<]*"_s, u"jdbc:mysql://192.0.2.10:3306/events"_s);
        pair.edit(kStoreDatasources, u"org.h2.Driver"_s, u"com.mysql.jdbc.Driver"_s);
        pair.edit(kMasterDatasources, u"</datasources>"_s,
                  u"<datasource><name>USER_AGENTS</name><definition><configuration><url>"
                  "jdbc:mysql://192.0.2.10:3306/agents</url></configuration></definition>"
                  "</datasource></datasources>"_s);
        QVERIFY(QDir().rename(pair.path(u"node1"_s), pair.path(u"log-analyzer"_s)));
        QCOMPARE(pair.import({u"log-analyzer"_s}).exitCode, int(ExitDone));
        QCOMPARE(rolesAsList(pair.plan.nodes[0].roles), allRoles());
        QVERIFY(!pair.plan.databases.users.isPlanned());
    }

    void files_without_their_folders_are_told_their_place()
    {
        const LocalPair pair;
        QVERIFY(QDir().mkpath(pair.path(u"kept"_s)));
        QVERIFY_OK(writeFile(pair.path(u"kept/analytics-datasources.xml"_s),
                             pair.file(kStoreDatasources), kPublicFileMode));
        const CliRun run = test::runCliCommand(
            {u"import"_s, pair.path(u"kept"_s), u"--product"_s, pair.plan.product});
        QVERIFY2(run.exitCode == ExitUsage &&
                     run.err.simplified().contains("below repository/conf"),
                 run.err.constData());
    }

    void imported_presenter_stays_one_until_its_roles_change()
    {
        LocalPair pair;
        pair.simulateManualSetup();
        const QString name = u"event-processor.xml"_s;
        QByteArray presenter = pair.file(name, u"node2"_s);
        const QByteArray worker = "<worker enable=\"true\"";
        presenter.replace(presenter.indexOf(worker), worker.size(), "<worker enable=\"false\"");
        QVERIFY_OK(
            writeFile(pair.path(u"node2/repository/conf/"_s + name), presenter, kPublicFileMode));
        const CliRun imported = pair.import();
        QVERIFY2(imported.exitCode == ExitDone && imported.err.contains("[import.ha.presenter]") &&
                     !imported.err.contains("[import.setting.differs]"),
                 imported.err.constData());
        QCOMPARE(pair.run(u"diff"_s).out, QByteArray());

        pair.plan.eventStore.eventRetentionDays = 30;
        QCOMPARE(pair.run(u"deploy"_s, {u"--local"_s, u"--yes"_s}).exitCode, int(ExitDone));
        QCOMPARE(pair.import().exitCode, int(ExitDone));
        QCOMPARE(pair.run(u"diff"_s).out, QByteArray());
        QCOMPARE(pair.file(name, u"node2"_s), presenter);

        pair.plan.pattern = Pattern::Custom;
        pair.plan.nodes[1].roles.setFlag(Role::Dashboard, false);
        QVERIFY(pair.run(u"diff"_s).out.contains(worker));
    }

    void import_reports_a_file_that_check_cannot_edit()
    {
        LocalPair pair;
        pair.simulateManualSetup();
        pair.edit(u"analytics/spark/spark-defaults.conf"_s, u"\\z"_s,
                  u"\ncarbon.spark.master.count 2\n"_s);
        const CliRun imported = pair.import();
        for (const CliRun &run : {imported, pair.run(u"check"_s)})
            QVERIFY2(run.exitCode == ExitIssuesFound &&
                         QByteArray(run.out + run.err).contains("[pack.unreadable]"),
                     QByteArray(run.out + run.err).constData());
    }

    void import_of_a_single_server_has_the_errors_of_check()
    {
        LocalPair pair;
        pair.edit(kStoreDatasources, u"jdbc:h2:[^<]*"_s,
                  u"sqlserver://db.example;databaseName=a"_s);
        pair.edit(kStoreDatasources, u"org.h2.Driver"_s,
                  u"com.microsoft.sqlserver.jdbc.SQLServerDriver"_s);
        const CliRun imported = pair.import({u"node1"_s});
        for (const CliRun &run : {imported, pair.run(u"check"_s)}) {
            const QByteArray output = run.out + run.err;
            QVERIFY2(run.exitCode == ExitIssuesFound && output.contains("[database.url.format]") &&
                         !output.contains("Connector/J") && !output.contains("mysql-connector"),
                     output.constData());
        }
    }

    void bpmn_dashboards_follow_the_port_offset()
    {
        LocalPair pair(u"wso2ei-6.1.1"_s);
        for (const int offset : {3, 5}) {
            pair.plan.nodes[0].portOffset = offset;
            QCOMPARE(pair.deploy().exitCode, int(ExitDone));
            QVERIFY(pair.file(kBpmnXml).contains(
                ">https://localhost:" + QByteArray::number(9443 + offset) + '<'));
        }
        pair.import();
        const CliRun diff = pair.run(u"diff"_s);
        QVERIFY2(diff.exitCode == ExitDone, (diff.out + diff.err).constData());
    }

    void deployed_admin_password_is_kept_if_none_is_supplied()
    {
        LocalPair pair;
        qputenv(kAdminPasswordVariable, kPassword);
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        qunsetenv(kAdminPasswordVariable);
        QCOMPARE(pair.run(u"diff"_s).out, QByteArray());
        pair.import();
        const CliRun diff = pair.run(u"diff"_s);
        QVERIFY2(diff.exitCode == ExitDone, (diff.out + diff.err).constData());
    }

    void imported_cluster_keeps_its_password_unless_the_plan_sets_one()
    {
        LocalPair pair;
        pair.simulateManualSetup();
        pair.edit(kUserManagementXml, u"<Password>admin<"_s, u"<Password>theirs<"_s);
        pair.import();
        qputenv(kAdminPasswordVariable, "only for the test event ${");
        QCOMPARE(pair.run(u"diff"_s).exitCode, int(ExitDone));

        pair.plan.security.hasCustomAdminPassword = true;
        qunsetenv(kAdminPasswordVariable);
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        QVERIFY(pair.file(kUserManagementXml).contains("<Password>theirs<"));
        qputenv(kAdminPasswordVariable, kPassword);
        QVERIFY(
            pair.run(u"deploy"_s, {u"--local"_s, u"--yes"_s}).err.contains("management console"));
        QVERIFY(pair.file(kUserManagementXml).contains(kPasswordElement));
    }

    void deployed_folder_that_was_edited_and_imported_keeps_its_password_and_settings()
    {
        LocalPair pair;
        pair.plan.security.hasCustomAdminPassword = true;
        qputenv(kAdminPasswordVariable, kPassword);
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        qunsetenv(kAdminPasswordVariable);
        const QString sparkFile = u"analytics/spark/spark-defaults.conf"_s;
        const QByteArray sparkSettings = pair.file(sparkFile);
        pair.edit(u"axis2/axis2.xml"_s, pair.plan.cluster.domain, u"edited.domain"_s);
        // The edit also keeps the import from using the stored plan.
        pair.import();
        QVERIFY(!pair.plan.security.hasCustomAdminPassword);
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        QVERIFY(pair.file(kUserManagementXml).contains(kPasswordElement));
        QCOMPARE(pair.file(sparkFile), sparkSettings);
    }

    void moved_ports_are_imported_and_return_on_separate_hosts()
    {
        LocalPair pair(u"wso2das-3.0.0"_s);
        const ClusterPlan onTwoHosts = pair.plan;
        putOnOneHost(pair.plan);
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        QCOMPARE(haValue(pair.file(kEventProcessorXml, u"node2"_s), u"eventSync/port"_s),
                 u"11225"_s);
        QCOMPARE(pair.import().exitCode, int(ExitDone));
        QCOMPARE(pair.run(u"diff"_s).exitCode, int(ExitDone));
        pair.plan = onTwoHosts;
        pair.plan.spark.symbolicLink = pair.path(u"link"_s);
        const CliRun deployment = pair.deploy();
        QVERIFY2(deployment.exitCode == ExitDone, deployment.err.constData());
        QCOMPARE(haValue(pair.file(kEventProcessorXml, u"node2"_s), u"eventSync/port"_s),
                 u"11224"_s);
    }

    void imported_ports_stay_unless_they_collide()
    {
        LocalPair pair(u"wso2das-3.0.0"_s);
        putOnOneHost(pair.plan);
        pair.simulateManualSetup();
        pair.edit(kEventProcessorXml, u">1000([56])<"_s, u">2000\\1<"_s);
        QCOMPARE(pair.import().exitCode, int(ExitDone));
        QCOMPARE(pair.run(u"diff"_s).exitCode, int(ExitDone));
        QCOMPARE(std::ranges::count(
                     effectivePorts(*profileById(pair.plan.product), pair.plan, pair.plan.nodes[1]),
                     20006, &EffectivePort::number),
                 1);
        pair.edit(kEventProcessorXml, u">1122[45]<"_s, u">11224<"_s);
        QVERIFY(
            pair.import().err.contains(R"(node2 has "11224", but needs "11225" [import.ha.port])"));
    }

    void imported_second_address_stays_until_the_plan_has_a_new_one()
    {
        LocalPair pair;
        pair.simulateManualSetup();
        pair.edit(u"axis2/axis2.xml"_s, u">192\\.0\\.2\\."_s, u">203.0.113."_s);
        pair.edit(kEventProcessorXml, u"<presentation>\\s*<hostName>[^<]*"_s,
                  u"<presentation><hostName>0.0.0.0"_s);
        const CliRun imported = pair.import();
        QVERIFY2(imported.exitCode == ExitDone &&
                     imported.err.contains("[import.ha.second-address]"),
                 imported.err.constData());
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        for (const QString &part : {u"eventSync"_s, u"management"_s, u"presentation"_s})
            QCOMPARE(haValue(pair.file(kEventProcessorXml), part + u"/hostName"_s),
                     u"192.0.2.217"_s);
        QVERIFY(!readFile(pair.path(u"node1/das-setup/node.txt"_s))
                     .value()
                     .contains("SPARK_LOCAL_IP="));
        const CliRun hostCheck = pair.run(u"deploy"_s, {u"--local"_s, u"--check"_s});
        QVERIFY(
            !QByteArray(hostCheck.out + hostCheck.err).contains("does not have the address 203."));
        QVERIFY(!readFile(pair.path(u"node1/das-setup/node.txt"_s))
                     .value()
                     .contains("203.0.113.218 11224"));

        QCOMPARE(pair.import().exitCode, int(ExitDone)); // The nodes now have a stored plan.
        QCOMPARE(pair.run(u"diff"_s).exitCode, int(ExitDone));
        QVERIFY(QDir(pair.path(u"node2"_s)).removeRecursively());
        pair.plan.source = pair.path(u"pack"_s);
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        QCOMPARE(haValue(pair.file(kEventProcessorXml, u"node2"_s), u"eventSync/hostName"_s),
                 u"192.0.2.218"_s);
        pair.plan.nodes[0].ip = u"203.0.113.9"_s;
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        QCOMPARE(haValue(pair.file(kEventProcessorXml), u"eventSync/hostName"_s), u"203.0.113.9"_s);
        QCOMPARE(haValue(pair.file(kEventProcessorXml, u"node2"_s), u"eventSync/hostName"_s),
                 u"192.0.2.218"_s);
    }

    void address_that_cannot_be_the_nodes_own_is_an_error()
    {
        LocalPair pair;
        pair.simulateManualSetup();
        for (const QString &address :
             {u"0.0.0.0"_s, u"127.0.0.1"_s, u"localhost"_s, u"10.0.0.1"_s, u"192.0.2.217"_s}) {
            pair.edit(kEventProcessorXml, u"<eventSync>\\s*<hostName>[^<]*"_s,
                      u"<eventSync><hostName>"_s + address);
            QVERIFY2(pair.import().err.contains(R"(but needs "192.0.2.218")"), qPrintable(address));
        }
    }

    void import_takes_the_roles_from_the_last_deployment()
    {
        const QTemporaryDir folder;
        const ClusterPlan plan =
            samplePlanWithHomes(folder.path(), {u"receiver1"_s, u"dashboard"_s});
        QCOMPARE(runCliCommand({u"deploy"_s, u"--local"_s, samplePlanPath(folder.path())}).exitCode,
                 int(ExitDone));
        QStringList arguments{u"import"_s};
        for (const NodePlan &node : plan.nodes) {
            arguments.append(folder.filePath(u"homes/n%1"_s.arg(arguments.size())));
            QVERIFY(QDir().rename(node.home, arguments.last()));
        }
        const CliRun run = runCliCommand(arguments);
        QVERIFY2(!run.err.contains("import.roles.unknown"), run.err.constData());
        const ClusterPlan importedPlan = planFromJson(run.out, {}).value();
        for (qsizetype i = 0; i < plan.nodes.size(); ++i)
            QCOMPARE(roleNames(importedPlan.nodes[i].roles), roleNames(plan.nodes[i].roles));
    }

    void undo_of_the_first_change_asks_only_if_it_removes_the_cluster_data()
    {
        QTest::addColumn<bool>("wasSetUpByHand");
        QTest::addColumn<QString>("domain");
        QTest::newRow("set up by hand") << true << QString();
        QTest::newRow("set up by hand, with another domain") << true << u"other.domain"_s;
        QTest::newRow("deployed, and imported later") << false << QString();
    }
    void undo_of_the_first_change_asks_only_if_it_removes_the_cluster()
    {
        QFETCH(const bool, wasSetUpByHand);
        QFETCH(const QString, domain);
        LocalPair pair;
        if (wasSetUpByHand)
            pair.simulateManualSetup();
        else
            QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        pair.import();
        const QString file = u"datasources/master-datasources.xml"_s;
        const QByteArray importedFile = pair.file(file);
        if (wasSetUpByHand) {
            pair.plan.connection().urlOptions = u"connectTimeout=9000"_s;
            if (!domain.isEmpty())
                pair.plan.cluster.domain = domain;
            QCOMPARE(pair.deploy().exitCode, int(ExitDone));
            QVERIFY(pair.file(file) != importedFile);
        }
        const CliRun undo = pair.run(u"undo"_s, {u"--local"_s, u"--yes"_s});
        const QByteArray output = undo.out + undo.err;
        QVERIFY2(output.contains("--accept remove-cluster") != wasSetUpByHand, output.constData());
        QCOMPARE(undo.exitCode, int(wasSetUpByHand ? ExitDone : ExitUsage));
        QVERIFY2(!output.contains("are deleted"), output.constData());
        QCOMPARE(pair.file(file), importedFile);
    }

    void options_for_hosts_are_refused()
    {
        const LocalPair pair;
        for (const QString &command : {u"deploy"_s, u"undo"_s}) {
            for (const QString &option : {u"--no-databases"_s, u"--new-keys"_s, u"--user=admin"_s,
                                          u"--owner=wso2"_s, u"--rolling"_s})
                QVERIFY(pair.run(command, {u"--local"_s, option})
                            .err.contains("cannot be used with --local"));
        }
    }

    void incomplete_conf_folder_is_imported_with_its_statistics_database()
    {
        resetFixture();
        m_plan.databases.statistics.name = u"statdb"_s;
        QCOMPARE(deploy().exitCode, 0);
        QVERIFY(QFile::remove(path(u"home/repository/conf/datasources/metrics-datasources.xml"_s)));
        const QStringList import{u"import"_s, path(u"home/repository/conf"_s)};
        QCOMPARE(runCliCommand(import).exitCode, ExitUsage);
        // DAS 3.1.0 also has tasks-config.xml, which not even the sample pack can supply.
        const CliRun result =
            runCliCommand(import + QStringList{u"--product"_s, u"wso2das-3.1.0"_s});
        const Databases databases = planFromJson(result.out, {}).value().databases;
        QCOMPARE(databases.statistics.name, u"statdb"_s);
        QVERIFY(databases.metrics.isEmbedded);
        for (const char *id : {"import.file.missing", "pack.home", "pack.driver"})
            QVERIFY2(!result.err.contains(id), result.err.constData());
        QVERIFY2(result.err.contains("import.home.partial") &&
                     result.err.contains("metrics-datasources.xml"),
                 result.err.constData());

        QVERIFY(QDir(path(u"home/bin"_s)).removeRecursively());
        QVERIFY(writeFile(path(u"found.dasplan"_s), result.out, kPublicFileMode));
        const CliRun check = runCliCommand({u"check"_s, path(u"found.dasplan"_s)});
        QVERIFY2(check.out.contains("pack.home") && !check.out.contains("Unpack the product"),
                 (check.out + check.err).constData());
    }
};

const test::Registration<TestImportedFolders> registration;

} // namespace das::tst_importedfolders

#include "tst_importedfolders.moc"
