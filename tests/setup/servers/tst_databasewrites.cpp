#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/services/databases/databasefixes.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/probecatalog.h"
#include "support/faultserver.h"
#include "support/mariadbserver.h"
#include "support/postgresprocess.h"
#include "support/proberun.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>
#include <QVersionNumber>

#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_databasewrites {

namespace {

/// Like the product's SQL scripts, this script creates one table without a primary key.
const QByteArray kTableScript = "CREATE TABLE REG_PATH (ID INTEGER, PRIMARY KEY (ID));\n"
                                "CREATE TABLE REG_RESOURCE_TAG (\nTAG_ID INTEGER NOT NULL\n);\n"
                                "CREATE TABLE UM_USER (ID INTEGER PRIMARY KEY);\n";
const QByteArray kMetricsScript = "CREATE TABLE METRIC_GAUGE (ID INTEGER PRIMARY KEY);\n";
const TableScriptsByPath kTableScriptsByPath{
    {u"dbscripts/mysql.sql"_s, kTableScript},
    {u"dbscripts/postgresql.sql"_s, kTableScript},
    {u"dbscripts/metrics/mysql.sql"_s, kMetricsScript},
    {u"dbscripts/metrics/postgresql.sql"_s, kMetricsScript}};

QVersionNumber pgBouncerVersion()
{
    const QByteArray output = test::runProgram(u"pgbouncer"_s, {u"--version"_s});
    return QVersionNumber::fromString(QString::fromUtf8(output).section(u' ', 1));
}

} // namespace

#define VERIFY_CHECK(checkId, expectedStatus, expectedText)                                        \
    do {                                                                                           \
        m_lastCheckReport = test::reportForCheck(runProbe(), checkId);                             \
        QVERIFY2(m_lastCheckReport.status == State::expectedStatus &&                              \
                     (m_lastCheckReport.summary + m_lastCheckReport.hint).contains(expectedText),  \
                 qPrintable(test::formatReports({m_lastCheckReport})));                            \
    } while (false)
#define VERIFY_SETTINGS(expectedStatus, expectedText)                                              \
    VERIFY_CHECK(u"settings"_s, expectedStatus, expectedText)

/// Tests the detection of database servers that refuse or lose writes although the user has all
/// privileges. tests/realservers/writes.py covers group replication, which MariaDB lacks.
class TestDatabaseWrites : public QObject {
    Q_OBJECT

    test::MariaDbServer m_mariaDb;
    test::PostgresProcess m_postgres;
    std::unique_ptr<test::ServerProcess> m_pgBouncer;
    ClusterPlan m_plan;
    ProbeReport m_lastCheckReport;

    ProbeInput probeInput() const
    {
        return {m_plan, profileById(m_plan.product), {{kDatabasePasswordName, u"secret"_s}}};
    }

    QList<ProbeReport> runProbe() const
    {
        return test::runProbeTask(databaseTestTasks(probeInput()).first(), 60s);
    }

    void applyOfferedFix()
    {
        const Fix fix =
            fixSuggestedByDatabaseTest(m_lastCheckReport.facts.fix, m_lastCheckReport.target);
        QVERIFY(fix.apply);
        fix.apply(m_plan);
    }

    /// Points the plan to MariaDB, with default settings and empty databases.
    void useMariaDb()
    {
        m_mariaDb.configurePlan(m_plan, u"das"_s);
        QStringList statements{u"SET GLOBAL binlog_format = ROW, innodb_force_primary_key = OFF, "
                               "enforce_storage_engine = NULL, init_connect = '', "
                               "sql_mode = 'NO_ENGINE_SUBSTITUTION'"_s};
        for (const PlannedDatabase &database : plannedDatabases(m_plan))
            statements.append(u"DROP DATABASE IF EXISTS "_s + database.name);
        QVERIFY(m_mariaDb.execute(statements));
        QVERIFY_OK(createMissingDatabases(probeInput()));
    }

    void usePostgres()
    {
        m_postgres.configurePlan(m_plan, u"das"_s);
        for (const PlannedDatabase &database : plannedDatabases(m_plan))
            QVERIFY(!m_postgres.run({u"DROP DATABASE IF EXISTS %1 (FORCE)"_s.arg(database.name)})
                         .isEmpty());
        QVERIFY_OK(createMissingDatabases(probeInput()));
    }

    /// Starts PgBouncer with entries for the plan's databases only, and points the plan to it.
    void usePgBouncer(QByteArray settings)
    {
        usePostgres();
        const int port = test::findFreePort();
        if (pgBouncerVersion() >= QVersionNumber(1, 21))
            settings.prepend("max_prepared_statements = 0\n");
        QString text = u"[databases]\n"_s;
        for (const PlannedDatabase &database : plannedDatabases(m_plan))
            text += u"%1 = host=127.0.0.1 port=%2\n"_s.arg(database.name).arg(m_postgres.port());
        text += u"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = %1\nunix_socket_dir =\n"
                "auth_type = md5\nauth_file = users.txt\n"_s.arg(port);
        m_pgBouncer = std::make_unique<test::ServerProcess>();
        text.replace(u"users.txt"_s, m_pgBouncer->path(u"users.txt"_s));
        m_pgBouncer->writeFile(u"users.txt"_s, "\"das\" \"secret\"\n");
        m_pgBouncer->writeFile(u"pgbouncer.ini"_s, text.toUtf8() + settings + '\n');
        QFile::setPermissions(m_pgBouncer->folder(), QFile::permissions(m_pgBouncer->folder()) |
                                                         QFile::ReadOther | QFile::ExeOther);
        const QStringList user = ::geteuid() == 0 ? QStringList{u"--user=nobody"_s} : QStringList();
        QVERIFY2(m_pgBouncer->start(test::findProgram(u"pgbouncer"_s),
                                    user + QStringList{m_pgBouncer->path(u"pgbouncer.ini"_s)},
                                    port),
                 m_pgBouncer->output().constData());
        m_plan.connection().port = port;
    }

    QByteArray queryThroughPgBouncer(const QString &query) const
    {
        const QString url =
            u"postgresql://das:secret@127.0.0.1:%1/regdb"_s.arg(m_plan.connection().port);
        return test::runProgram(u"psql"_s, {u"-XqAt"_s, url}, query.toUtf8()).trimmed();
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        DAS_NEEDS_PROGRAM("pgbouncer");
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL is not installed");
        QVERIFY2(m_mariaDb.start({u"--log-bin=binlog"_s}), m_mariaDb.output().constData());
        QVERIFY(m_mariaDb.execute(
            {u"CREATE USER das@127.0.0.1 IDENTIFIED BY 'secret'"_s,
             u"GRANT ALL PRIVILEGES ON *.* TO das@127.0.0.1"_s,
             u"CREATE USER least@127.0.0.1 IDENTIFIED BY 'secret'"_s,
             u"GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, INDEX, DROP, REFERENCES ON *.* "
             "TO least@127.0.0.1"_s}));
        QVERIFY2(m_postgres.start({}), m_postgres.output().constData());
        QVERIFY(!m_postgres.run({u"CREATE ROLE das LOGIN CREATEDB PASSWORD 'secret'"_s}).isEmpty());
    }

    void init()
    {
        m_pgBouncer.reset();
        m_plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        m_plan.eventStore.kind = EventStoreKind::Database;
        m_plan.databases.eventStore.name = u"events"_s;
    }

    void mariadb_write_changes_neither_tables_nor_the_binary_log()
    {
        useMariaDb();
        const auto readServerState = [this] {
            return m_mariaDb.rows(u"SHOW MASTER STATUS"_s) +
                   m_mariaDb.rows(u"SELECT COUNT(*) FROM information_schema.TABLES"_s);
        };
        QList<QStringList> stateBefore = readServerState();
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
        QCOMPARE(readServerState(), stateBefore);
        QVERIFY_OK(createMissingTables(probeInput(), kTableScriptsByPath));
        const QString table = m_plan.nodes.first().database + u".REG_RESOURCE_TAG"_s;
        QVERIFY(m_mariaDb.execute({u"INSERT INTO %1 VALUES (7)"_s.arg(table)}));
        stateBefore = readServerState();
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
        QCOMPARE(readServerState(), stateBefore);
        QCOMPARE(m_mariaDb.rows(u"SELECT * FROM "_s + table), QList<QStringList>{{u"7"_s}});
    }

    void user_without_temporary_tables_is_told_that_no_write_was_tested()
    {
        useMariaDb();
        m_plan.connection().user = u"least"_s;
        VERIFY_SETTINGS(Passed, u"no write was tested"_s);
        QVERIFY_OK(createMissingTables(probeInput(), kTableScriptsByPath));
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
    }

    void check_fails_for_binlog_format_statement_and_passes_for_mixed()
    {
        useMariaDb();
        QVERIFY(m_mariaDb.execute({u"SET GLOBAL binlog_format = STATEMENT"_s}));
        VERIFY_SETTINGS(Error, u"binlog_format is STATEMENT"_s);
        QVERIFY_OK(createMissingTables(probeInput(), kTableScriptsByPath));
        VERIFY_SETTINGS(Error, u"ROW or MIXED"_s);
        QVERIFY(m_mariaDb.execute({u"SET GLOBAL binlog_format = MIXED"_s}));
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
    }

    void trial_write_detects_a_read_only_session()
    {
        useMariaDb();
        QVERIFY_OK(createMissingTables(probeInput(), kTableScriptsByPath));
        m_plan.connection().user = u"least"_s;
        QVERIFY(m_mariaDb.execute(
            {u"SET GLOBAL init_connect = 'SET SESSION TRANSACTION READ ONLY'"_s}));
        VERIFY_SETTINGS(Error, u"A test write failed"_s);
    }

    void tables_get_invisible_keys_where_the_server_requires_keys()
    {
        useMariaDb();
        m_plan.connection().user = u"least"_s;
        QVERIFY(m_mariaDb.execute({u"SET GLOBAL innodb_force_primary_key = ON"_s}));
        VERIFY_SETTINGS(Error, u"Let DAS Setup create the tables"_s);
        QCOMPARE(m_lastCheckReport.facts.fix, SuggestedFix::CreateTables);
        QVERIFY_OK(createMissingTables(probeInput(), kTableScriptsByPath));
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
        QVERIFY(m_mariaDb.execute({u"INSERT INTO regdb.REG_RESOURCE_TAG VALUES (7), (7)"_s}));
        QCOMPARE(m_mariaDb.rows(u"SELECT * FROM regdb.REG_RESOURCE_TAG"_s),
                 (QList<QStringList>{{u"7"_s}, {u"7"_s}}));
    }

    void disabled_myisam_fails_unless_innodb_or_engine_substitution_is_used()
    {
        useMariaDb();
        const QString createTableStatement =
            u"CREATE TABLE events.t (id INT PRIMARY KEY) ENGINE='MyISAM'"_s;
        QVERIFY(m_mariaDb.execute({u"SET GLOBAL enforce_storage_engine = InnoDB"_s}));
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"NO_ENGINE_SUBSTITUTION"_s));
        QVERIFY(!m_mariaDb.execute({createTableStatement}));
        VERIFY_SETTINGS(Error, u"MyISAM is disabled"_s);
        applyOfferedFix();
        VERIFY_SETTINGS(Passed, u"correct"_s);

        m_plan.eventStore.innoDb = false;
        QVERIFY(m_mariaDb.execute({u"SET GLOBAL sql_mode = ''"_s}));
        QVERIFY(m_mariaDb.execute({createTableStatement}));
        VERIFY_SETTINGS(Passed, u"correct"_s);
    }

    void myisam_tables_of_the_stores_get_a_conversion_that_keeps_their_rows()
    {
        useMariaDb();
        QVERIFY(m_mariaDb.execute(
            {u"CREATE TABLE events.ANX___a (id INT PRIMARY KEY) ENGINE=MyISAM"_s,
             u"INSERT INTO events.ANX___a VALUES (7)"_s,
             u"CREATE TABLE analytics_processed_data_store.ANX___b (id INT) ENGINE=MyISAM"_s}));
        const QString countQuery = u"SELECT COUNT(*) FROM information_schema.TABLES WHERE "
                                   "TABLE_NAME LIKE 'ANX%' AND ENGINE = 'InnoDB'"_s;
        VERIFY_SETTINGS(Warning, u"can hang on these MyISAM tables"_s);
        applyOfferedFix();
        VERIFY_SETTINGS(Warning, u"ENGINE=InnoDB"_s);
        QCOMPARE(m_mariaDb.rows(countQuery), QList<QStringList>{{u"0"_s}});

        QVERIFY(m_mariaDb.execute(m_lastCheckReport.details.value(u"conversion"_s).toStringList()));
        QCOMPARE(m_mariaDb.rows(countQuery), QList<QStringList>{{u"2"_s}});
        QCOMPARE(m_mariaDb.rows(u"SELECT * FROM events.ANX___a"_s), QList<QStringList>{{u"7"_s}});
        VERIFY_SETTINGS(Passed, u"correct"_s);
    }

    void postgresql_write_leaves_no_table()
    {
        usePostgres();
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
        QCOMPARE(m_postgres.run({u"SELECT count(*) FROM pg_class WHERE relname ~ 'das_setup'"_s},
                                u"regdb"_s),
                 "done\n0\n");
    }

    void postgresql_publication_requires_a_replica_identity_for_keyless_tables()
    {
        usePostgres();
        QVERIFY(!m_postgres.run({u"CREATE PUBLICATION p FOR ALL TABLES"_s}, u"regdb"_s).isEmpty());
        VERIFY_SETTINGS(Error, u"REPLICA IDENTITY FULL"_s);
        QVERIFY_OK(createMissingTables(probeInput(), kTableScriptsByPath));
        VERIFY_SETTINGS(Error, u"reg_resource_tag"_s);
        QVERIFY(
            !m_postgres.run({u"ALTER TABLE reg_resource_tag REPLICA IDENTITY FULL"_s}, u"regdb"_s)
                 .isEmpty());
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
    }

    void transaction_pooling_fails_until_the_fix_is_applied_data()
    {
        QTest::addColumn<QByteArray>("settings");
        QTest::newRow("default") << ""_ba;
        QTest::newRow("one server connection") << "default_pool_size = 1"_ba;
        QTest::newRow("round robin") << "server_round_robin = 1\nmin_pool_size = 2"_ba;
    }
    void transaction_pooling_fails_until_the_fix_is_applied()
    {
        QFETCH(const QByteArray, settings);
        usePgBouncer("pool_mode = transaction\n" + settings);
        VERIFY_SETTINGS(Error, u"prepareThreshold=0"_s);
        QCOMPARE(queryThroughPgBouncer(u"SELECT count(*) FROM pg_prepared_statements"_s), "0");
        applyOfferedFix();
        QCOMPARE(m_plan.connection().urlOptions, u"prepareThreshold=0"_s);
        QVERIFY_OK(createMissingDatabases(probeInput()));
        QVERIFY_OK(createMissingTables(probeInput(), kTableScriptsByPath));
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
    }

    void connection_test_leaves_no_session_settings_behind_in_pgbouncer()
    {
        usePgBouncer("pool_mode = transaction\ndefault_pool_size = 1");
        VERIFY_SETTINGS(Error, u"PgBouncer"_s);
        QCOMPARE(queryThroughPgBouncer(u"SHOW bytea_output"_s), "hex");
    }

    void session_pooling_passes()
    {
        usePgBouncer("pool_mode = session");
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
    }

    void statement_pooling_fails()
    {
        usePgBouncer("pool_mode = statement");
        VERIFY_SETTINGS(Error, u"A test transaction in"_s);
    }

    void pooler_that_manages_prepared_statements_passes()
    {
        if (pgBouncerVersion() < QVersionNumber(1, 21))
            QSKIP("PgBouncer manages prepared statements since version 1.21");
        usePgBouncer("pool_mode = transaction\nmax_prepared_statements = 10");
        VERIFY_SETTINGS(Passed, u"a test write succeeded"_s);
    }

    void startup_parameters_that_the_pooler_refuses_are_reported()
    {
        usePgBouncer("pool_mode = session");
        VERIFY_CHECK(u"driver"_s, Error, u"ignore_startup_parameters = extra_float_digits"_s);
        m_plan.connection().driverJar = u"postgresql-42.7.8.jar"_s;
        VERIFY_CHECK(u"driver"_s, NotChecked, u"was not run"_s); // That jar does not exist.
        m_pgBouncer.reset();
        usePgBouncer("ignore_startup_parameters = extra_float_digits");
        VERIFY_CHECK(u"driver"_s, NotChecked, u"was not run"_s);
        m_plan.databases.users.schema = u"public"_s;
        VERIFY_CHECK(u"driver"_s, Error, u"currentSchema"_s);
    }

    void jdbc_driver_is_tried_before_the_databases_exist()
    {
        DAS_NEEDS_PROGRAM("java");
        m_postgres.configurePlan(m_plan, u"das"_s);
        m_plan.nodes.clear();
        m_plan.databases = {};
        m_plan.databases.users.name = u"missing"_s;
        m_plan.connection().driverJar = u"/usr/share/java/postgresql.jar"_s;
        m_plan.connection().driverClass = u"org.postgresql.Nowhere"_s;
        VERIFY_CHECK(u"driver"_s, Error, u"org.postgresql.Nowhere"_s);
    }

    void fix_changes_every_url_of_the_tested_server_and_no_other()
    {
        m_postgres.configurePlan(m_plan, u"das"_s);
        m_plan.databases.users.url =
            u"jdbc:postgresql://pool:6432/um?prepareThreshold=5&ssl=true"_s;
        m_plan.nodes.first().databaseUrl = u"jdbc:postgresql://pool:6432/own"_s;
        m_plan.databases.metrics.url = u"jdbc:postgresql://pool/metrics"_s;
        ClusterPlan expected = m_plan;
        expected.databases.users.url =
            u"jdbc:postgresql://pool:6432/um?ssl=true&prepareThreshold=0"_s;
        expected.nodes.first().databaseUrl += u"?prepareThreshold=0"_s;
        fixSuggestedByDatabaseTest(SuggestedFix::PrepareThreshold, u"pool:6432"_s).apply(m_plan);
        QVERIFY(m_plan == expected);
    }
};

const test::Registration<TestDatabaseWrites> registration;

} // namespace das::tst_databasewrites

#include "tst_databasewrites.moc"
