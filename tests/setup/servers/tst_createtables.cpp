#include "base/plan/databaseservers.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/services/assessreadiness.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/probecatalog.h"
#include "support/clirun.h"
#include "support/faultserver.h"
#include "support/mariadbserver.h"
#include "support/postgresprocess.h"
#include "support/proberun.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/tablescripts.h"
#include "support/testmain.h"

#include <QDir>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_createtables {

namespace {

/// A SQL script with the features of the product's script for MySQL 5.6: comments, zero dates and
/// foreign keys.
const QByteArray kMySql56Script = R"(-- Stand-in; no product file.
REM neither; is this

CREATE TABLE IF NOT EXISTS REG_PATH (
    REG_PATH_ID INTEGER NOT NULL AUTO_INCREMENT, -- counts; from 1
    REG_CREATED_TIME TIMESTAMP NOT NULL DEFAULT 0,
    PRIMARY KEY (REG_PATH_ID)
)ENGINE INNODB;
CREATE TABLE UM_USER (
    UM_ID INTEGER,
    FOREIGN KEY (UM_ID) REFERENCES REG_PATH (REG_PATH_ID)
)ENGINE INNODB; 
CREATE INDEX UM_USER_IND USING HASH ON UM_USER(UM_ID))";
const QByteArray kMySql57Script =
    QByteArray(kMySql56Script).replace("DEFAULT 0", "DEFAULT CURRENT_TIMESTAMP");
const QByteArray kMetricsScript = "CREATE TABLE METRIC_GAUGE (ID INTEGER);\n";
const QByteArray kPostgresScript = R"(DROP TABLE IF EXISTS REG_PATH;
CREATE SEQUENCE REG_PATH_PK_SEQ;
CREATE TABLE REG_PATH (
    REG_PATH_ID INTEGER DEFAULT NEXTVAL('REG_PATH_PK_SEQ'),
    REG_USER_ID VARCHAR (20) NOT NULL
);
)";

const QString kPassword = u"pa\"ss'w\\örd"_s;

} // namespace

/// Tests the creation of the tables that the nodes need before their first start, on real MariaDB
/// and PostgreSQL servers.
class TestCreateTables : public QObject {
    Q_OBJECT

    test::MariaDbServer m_mysql;
    test::PostgresProcess m_postgres;

    static ProbeInput probeInputFor(const QString &product)
    {
        return {samplePlan(Pattern::FullyDistributed, product),
                profileById(product),
                {{kDatabasePasswordName, kPassword}}};
    }

    static QList<ProbeReport> testDatabases(const ProbeInput &input)
    {
        return test::runProbeTask(databaseTestTasks(input).first(), std::chrono::minutes(1));
    }

    QString tableNamesIn(const QString &database)
    {
        QStringList names;
        for (const QStringList &row :
             m_mysql.rows(u"SELECT TABLE_NAME FROM information_schema.TABLES WHERE "
                          "TABLE_SCHEMA = '%1' ORDER BY 1"_s.arg(database)))
            names += row;
        return names.join(u' ');
    }

    void dropDatabases(const ClusterPlan &plan)
    {
        for (const PlannedDatabase &database : plannedDatabases(plan))
            QVERIFY(m_mysql.execute({u"DROP DATABASE IF EXISTS "_s + database.name}));
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        DAS_NEEDS_PROGRAM("mariadb-install-db");
        QVERIFY2(m_mysql.start({u"--sql-mode=STRICT_TRANS_TABLES,NO_ZERO_DATE,NO_ZERO_IN_DATE"_s}),
                 m_mysql.output().constData());
        QVERIFY(
            m_mysql.execute({u"CREATE USER 'das'@'127.0.0.1' IDENTIFIED BY 'pa\"ss\\'w\\\\örd'"_s,
                             u"GRANT ALL PRIVILEGES ON *.* TO 'das'@'127.0.0.1'"_s}));
    }

    void mysql_tables_for_the_product_version_are_created_only_once_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<TableScriptsByPath>("scripts");
        QTest::newRow("the old script with zero dates")
            << u"wso2das-3.0.0"_s
            << TableScriptsByPath{{u"dbscripts/mysql.sql"_s, kMySql56Script},
                                  {u"dbscripts/metrics/mysql.sql"_s, kMetricsScript}};
        QTest::newRow("the script for MySQL 5.7")
            << u"wso2das-3.1.0"_s
            << TableScriptsByPath{{u"dbscripts/mysql.sql"_s, "NEVER RUN"},
                                  {u"dbscripts/mysql5.7.sql"_s, kMySql57Script},
                                  {u"dbscripts/metrics/mysql.sql"_s, kMetricsScript}};
    }
    void mysql_tables_for_the_product_version_are_created_only_once()
    {
        QFETCH(const QString, product);
        QFETCH(const TableScriptsByPath, scripts);
        ProbeInput input = probeInputFor(product);
        m_mysql.configurePlan(input.plan, u"das"_s);
        dropDatabases(input.plan);
        QVERIFY_OK(createMissingDatabases(input));
        QVERIFY(m_mysql.execute({u"CREATE TABLE regdb.SOMEBODYS (ID INTEGER)"_s}));

        const Result<QStringList> databasesWithNewTables = createMissingTables(input, scripts);
        QVERIFY_OK(databasesWithNewTables);
        // Each node's local registry gets tables, and so do the user and metrics databases.
        QCOMPARE(databasesWithNewTables->size(), input.plan.nodes.size() + 2);
        QCOMPARE(tableNamesIn(u"regdb"_s), u"SOMEBODYS"_s);
        QCOMPARE(tableNamesIn(u"userdb"_s), u"REG_PATH UM_USER"_s);
        QCOMPARE(tableNamesIn(input.plan.nodes.last().database), u"REG_PATH UM_USER"_s);
        QCOMPARE(tableNamesIn(u"metrics"_s), u"METRIC_GAUGE"_s);
        QCOMPARE(tableNamesIn(u"analytics_processed_data_store"_s), QString());
        const Result<QStringList> secondCreationResult = createMissingTables(input, scripts);
        QVERIFY_OK(secondCreationResult);
        QCOMPARE(*secondCreationResult, QStringList());
    }

    void database_is_created_on_the_server_of_its_url()
    {
        test::MariaDbServer otherServer;
        QVERIFY2(otherServer.start(), otherServer.output().constData());
        QVERIFY(otherServer.execute({u"CREATE USER 'metering'@'127.0.0.1' IDENTIFIED BY 'own'"_s,
                                     u"GRANT ALL PRIVILEGES ON *.* TO 'metering'@'127.0.0.1'"_s}));
        ProbeInput input = probeInputFor(u"wso2das-3.1.0"_s);
        otherServer.configurePlan(input.plan, u"metering"_s);
        input.plan.databases.metrics = {.user = u"metering"_s,
                                        .url = jdbcUrl(input.plan.connection(), u"elsewhere"_s)};
        m_mysql.configurePlan(input.plan, u"das"_s);
        // The password of the plan's first database server must not be sent to another server.
        QVERIFY(!databaseServers(input.plan, input.secrets)
                     .last()
                     .secrets.contains(kDatabasePasswordName));
        input.secrets.insert(databasePasswordName(u"metrics"_s), u"own"_s);
        QVERIFY_OK(createMissingDatabases(input));
        const QString query = u"SHOW DATABASES LIKE 'elsewhere'"_s;
        QCOMPARE(otherServer.rows(query).size(), 1);
        QCOMPARE(m_mysql.rows(query).size(), 0);
    }

    void each_url_has_its_own_server_and_password()
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        DatabaseConnection &secondConnection =
            plan.connections.emplaceBack(DatabaseConnection(plan.connection()));
        // Name the second connection "users", which is also the plan's key for the user database.
        // The connection and that database must not be confused.
        secondConnection.name = plan.databases.metrics.connection = u"users"_s;
        secondConnection.host = u"further"_s;
        plan.databases.users.url = u"jdbc:mysql://own/um"_s;
        plan.databases.local.url = u"jdbc:mysql://local/{database}"_s;
        plan.nodes[1].databaseUrl = u"jdbc:mysql://local/other"_s;
        QStringList lines;
        for (const auto &[serverPlan, secrets] :
             databaseServers(plan, {{kDatabasePasswordName, u"1"_s},
                                    {u"connections.users.password"_s, u"2"_s}})) {
            lines.append(serverPlan.connection().host + u' ' +
                         secrets.value(kDatabasePasswordName));
            for (const PlannedDatabase &database : plannedDatabases(serverPlan))
                lines.last() += u' ' + database.name;
        }
        QCOMPARE(lines.mid(1), (QStringList{u"further 2 metrics"_s, u"own 1 um"_s,
                                            u"local 1 %1 other"_s.arg(plan.nodes[0].database)}));
    }

    void malformed_url_is_neither_tested_nor_used()
    {
        ProbeInput input = probeInputFor(u"wso2das-3.1.0"_s);
        m_mysql.configurePlan(input.plan, u"das"_s);
        input.plan.connection().url = u"mysql://127.0.0.1:%1/{database}"_s.arg(m_mysql.port());
        const QList<ProbeReport> reports = testDatabases(input);
        QCOMPARE(reports.first().status, State::Error);
        QCOMPARE(reports.first().where, u"connections/main/url"_s);
        QCOMPARE(std::ranges::count(reports, State::Passed, &ProbeReport::status), 0);
        QVERIFY_ERROR(createMissingDatabases(input), u"connections/main/url: A JDBC URL must"_s);
    }

    void url_without_the_placeholder_names_the_database_to_create()
    {
        ProbeInput input = probeInputFor(u"wso2das-3.1.0"_s);
        m_mysql.configurePlan(input.plan, u"das"_s);
        input.plan.connection().url = u"jdbc:mysql://127.0.0.1:%1/fixed"_s.arg(m_mysql.port());
        QCOMPARE(createMissingDatabases(input).value_or(QStringList()), QStringList{u"fixed"_s});
    }

    void script_that_fails_on_mysql_leaves_no_table()
    {
        ProbeInput input = probeInputFor(u"wso2das-3.0.0"_s);
        m_mysql.configurePlan(input.plan, u"das"_s);
        dropDatabases(input.plan);
        QVERIFY_OK(createMissingDatabases(input));
        const TableScriptsByPath scripts{
            {u"dbscripts/mysql.sql"_s, kMySql56Script + ";\nCREATE NONSENSE;\n"},
            {u"dbscripts/metrics/mysql.sql"_s, kMetricsScript}};
        QVERIFY_ERROR(createMissingTables(input, scripts), u"NONSENSE"_s);
        for (const PlannedDatabase &database : plannedDatabases(input.plan))
            QCOMPARE(tableNamesIn(database.name), QString());
    }

    void refused_lock_is_reported_with_the_response_of_the_server()
    {
        ProbeInput input = probeInputFor(u"wso2das-3.0.0"_s);
        m_mysql.configurePlan(input.plan, u"das"_s);
        QVERIFY_OK(createMissingDatabases(input));
        // The only statement that this user may run is the USE that precedes GET_LOCK.
        QVERIFY(m_mysql.execute({u"CREATE USER 'limited'@'127.0.0.1' IDENTIFIED BY 'own' "
                                 "WITH MAX_QUERIES_PER_HOUR 1"_s,
                                 u"GRANT ALL PRIVILEGES ON *.* TO 'limited'@'127.0.0.1'"_s}));
        m_mysql.configurePlan(input.plan, u"limited"_s);
        input.secrets.insert(kDatabasePasswordName, u"own"_s);
        const TableScriptsByPath scripts{{u"dbscripts/mysql.sql"_s, kMySql56Script},
                                         {u"dbscripts/metrics/mysql.sql"_s, kMetricsScript}};
        QVERIFY_ERROR(createMissingTables(input, scripts), u"max_queries_per_hour"_s);
    }

    void pack_without_table_scripts_is_reported()
    {
        ProbeInput input = probeInputFor(u"wso2das-3.0.0"_s);
        m_mysql.configurePlan(input.plan, u"das"_s);
        dropDatabases(input.plan);
        QVERIFY_OK(createMissingDatabases(input));
        QVERIFY_ERROR(createMissingTables(input, {}),
                      u"dbscripts/mysql.sql, which creates the tables, is neither"_s);
    }

    void postgresql_tables_are_created_once_or_not_at_all()
    {
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL is not installed");
        QVERIFY2(m_postgres.start({}), m_postgres.output().constData());
        QVERIFY(!m_postgres.run({u"CREATE ROLE das LOGIN CREATEDB PASSWORD 'pa\"ss''w\\örd'"_s})
                     .isEmpty());
        ProbeInput input = probeInputFor(u"wso2das-3.0.0"_s);
        m_postgres.configurePlan(input.plan, u"das"_s);
        QVERIFY_OK(createMissingDatabases(input));
        TableScriptsByPath scripts{
            {u"dbscripts/postgresql.sql"_s, kPostgresScript + "CREATE NONSENSE;\n"},
            {u"dbscripts/metrics/postgresql.sql"_s, kMetricsScript}};
        const QString countQuery =
            u"SELECT count(*) FROM pg_class WHERE relname IN ('reg_path', 'reg_path_pk_seq')"_s;
        QVERIFY_ERROR(createMissingTables(input, scripts), u"NONSENSE"_s);
        QVERIFY(m_postgres.run({countQuery}, input.plan.nodes.first().database).contains("\n0"));
        scripts.insert(u"dbscripts/postgresql.sql"_s, kPostgresScript);
        const Result<QStringList> databasesWithNewTables = createMissingTables(input, scripts);
        QVERIFY_OK(databasesWithNewTables);
        QCOMPARE(databasesWithNewTables->size(), input.plan.nodes.size() + 3);
        QVERIFY(m_postgres.run({countQuery}, u"regdb"_s).contains("\n2"));
        // The column reg_user_id must be widened from 20 to 31 characters, or users with longer
        // names could not write to the registry (facts: databases, postgresql).
        QVERIFY(m_postgres
                    .run({u"SELECT character_maximum_length FROM information_schema.columns "
                          "WHERE column_name = 'reg_user_id'"_s},
                         u"regdb"_s)
                    .contains("\n31"));
        const Result<QStringList> secondCreationResult = createMissingTables(input, scripts);
        QVERIFY_OK(secondCreationResult);
        QCOMPARE(*secondCreationResult, QStringList());
    }

    void advice_of_the_test_leads_to_tables_in_a_plan_without_a_pack()
    {
        const QTemporaryDir folder;
        ProbeInput input = probeInputFor(u"wso2das-3.0.0"_s);
        m_mysql.configurePlan(input.plan, u"das"_s);
        dropDatabases(input.plan);
        input.plan.source.clear();
        input.plan.nodes[1].localFolder = u"home"_s;
        QVERIFY_OK(test::StandInPack(input.plan.product).writeTo(folder.filePath(u"home"_s)));
        QVERIFY(QDir(folder.path()).mkpath(u"home/dbscripts/metrics"_s));
        const TableScriptsByPath scripts = test::standInTableScripts();
        for (const auto &[path, script] : scripts.asKeyValueRange())
            QVERIFY_OK(writeFile(folder.filePath(u"home/"_s + path), script, kPublicFileMode));
        const QString planFile = folder.filePath(u"p.dasplan"_s);
        QVERIFY_OK(writeFile(planFile, planToJson(input.plan), kPublicFileMode));
        qputenv("DAS_SETUP_MYSQL_PASSWORD", kPassword.toUtf8());
        const auto forgetPassword = qScopeGuard([] { qunsetenv("DAS_SETUP_MYSQL_PASSWORD"); });
        const auto advisesTables = [&planFile] {
            return test::runCliCommand({u"test"_s, planFile, u"--only=databases"_s, u"--json"_s})
                .out.contains("--create --tables");
        };
        QStringList create{u"databases"_s, planFile, u"--create"_s};

        QVERIFY(advisesTables());
        QCOMPARE(test::runCliCommand(create).exitCode, 0);
        QVERIFY(advisesTables());
        const test::CliRun creation = test::runCliCommand(create << u"--tables"_s);
        QVERIFY2(creation.exitCode == 0, creation.err.constData());
        QCOMPARE(tableNamesIn(u"userdb"_s), u"REG_PATH UM_USER"_s);
        const ReadinessRow row =
            assessReadiness(input, {}, rememberedTestResults(input)).rows.first();
        QVERIFY2(row.description().startsWith(u"The password is right, but"_s),
                 qPrintable(row.description()));
        QCOMPARE(row.action(), ReadinessRow::Action::Test);
        QVERIFY(!advisesTables());
    }

    void timeout_option_limits_the_creation()
    {
        const test::FaultServer silentServer(test::Fault::Silent);
        const QTemporaryDir folder;
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.connection().host = u"127.0.0.1"_s;
        plan.connection().port = silentServer.port();
        const QString planFile = folder.filePath(u"p.dasplan"_s);
        QVERIFY_OK(writeFile(planFile, planToJson(plan), kPublicFileMode));
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "any");
        const test::CliRun run = test::runCliCommand(
            {u"databases"_s, planFile, u"--create"_s, u"--tables"_s, u"--timeout=0.2"_s});
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        QVERIFY2(run.err.simplified().contains("0.2 s"), run.err.constData());
    }

    void only_databases_that_no_server_fills_are_reported_as_empty()
    {
        ProbeInput input = probeInputFor(u"wso2am-analytics-2.2.0"_s);
        m_mysql.configurePlan(input.plan, u"das"_s);
        input.plan.databases.local = {.isEmbedded = true};
        input.plan.databases.geolocation.name = u"places"_s;
        dropDatabases(input.plan);
        QVERIFY_OK(createMissingDatabases(input));
        QVERIFY(m_mysql.execute({u"CREATE TABLE metrics.SOMEBODYS (ID INTEGER)"_s}));
        const QList<ProbeReport> reports = testDatabases(input);
        const ProbeReport report = test::reportForCheck(reports, u"databases"_s);
        QCOMPARE(report.status, State::Warning);
        QCOMPARE(report.summary,
                 u"These databases have no tables: userdb, regdb; places has no tables "
                 "of places, so no country will be found"_s);
        QVERIFY(test::reportForCheck(reports, u"settings"_s)
                    .summary.contains(
                        u"metrics has tables, but lacks some of those of dbscripts/metrics"_s));
    }

    void each_postgresql_schema_gets_its_tables()
    {
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL is not installed");
        test::PostgresProcess server;
        QVERIFY2(server.start({}), server.output().constData());
        ProbeInput input = probeInputFor(u"wso2das-3.1.0"_s);
        server.configurePlan(input.plan, u"postgres"_s);
        input.secrets[kDatabasePasswordName] =
            QString::fromLatin1(test::PostgresProcess::kRootPassword);
        input.plan.databases.local = input.plan.databases.metrics = {.isEmbedded = true};
        input.plan.databases.users = {.name = u"one"_s, .schema = u"um"_s};
        input.plan.databases.registry = {.name = u"one"_s, .schema = u"reg"_s};
        QVERIFY_OK(createMissingDatabases(input));
        QVERIFY(!server
                     .run({u"CREATE SCHEMA um"_s, u"CREATE SCHEMA reg"_s,
                           u"CREATE TABLE um.somebodys (id INTEGER)"_s},
                          u"one"_s)
                     .isEmpty());
        const QList<ProbeReport> reports = testDatabases(input);
        QCOMPARE(test::reportForCheck(reports, u"databases"_s).summary,
                 u"These databases have no tables: one"_s);
        QCOMPARE(test::reportForCheck(reports, u"settings"_s).summary,
                 u"one has tables, but lacks some of those of dbscripts/postgresql.sql"_s);
        QVERIFY_OK(createMissingTables(input, test::standInTableScripts()));
        QVERIFY(!server.run({u"SELECT * FROM reg.reg_path"_s}, u"one"_s).isEmpty());
        QCOMPARE(test::reportForCheck(testDatabases(input), u"databases"_s).status, State::Passed);
    }

    void existing_administrator_is_seen_and_its_password_is_compared()
    {
        ProbeInput input = probeInputFor(u"wso2das-3.1.0"_s);
        m_mysql.configurePlan(input.plan, u"das"_s);
        dropDatabases(input.plan);
        QVERIFY_OK(createMissingDatabases(input));
        input.plan.security.hasCustomAdminPassword = true;
        const auto statusWithPassword = [&input](const QString &password) {
            input.secrets[kAdminPasswordName] = password;
            QMap<CheckId, State> statusByCheck;
            const ProbeTask task = probeTasks(input, ServiceId::Databases).first();
            ProbeRun run(task, std::chrono::minutes(1), [&](const ProbeReport &report) {
                statusByCheck[report.check] = report.status;
            });
            task.run(run);
            return statusByCheck.value(CheckId::Databases, State::NotChecked);
        };
        QVERIFY_OK(createMissingTables(
            input, {{u"dbscripts/mysql5.7.sql"_s, "CREATE TABLE REG_PATH (ID INT);"},
                    {u"dbscripts/metrics/mysql.sql"_s, kMetricsScript}}));
        QVERIFY(m_mysql.execute(
            {u"CREATE TABLE userdb.UM_USER (UM_USER_NAME TEXT, UM_USER_PASSWORD TEXT, UM_SALT_VALUE TEXT, UM_TENANT_ID INT)"_s}));
        QCOMPARE(statusWithPassword(u"generated"_s), State::Passed);
        QVERIFY(m_mysql.execute(
            {u"INSERT INTO userdb.UM_USER VALUES ('admin', TO_BASE64(UNHEX(SHA2('presentsalt', 256))), 'salt', -1234)"_s}));
        QCOMPARE(statusWithPassword(u"generated"_s), State::Warning);
        QCOMPARE(statusWithPassword(u"present"_s), State::Passed);
    }
};

const test::Registration<TestCreateTables> registration;

} // namespace das::tst_createtables

#include "tst_createtables.moc"
