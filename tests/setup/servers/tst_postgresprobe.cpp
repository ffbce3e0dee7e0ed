#include "base/plan/databases.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/services/assessreadiness.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/postgresql/postgresreader.h"
#include "setup/services/postgresql/postgresserver.h"
#include "setup/services/probecatalog.h"
#include "setup/services/probestate.h"
#include "setup/services/sql/sqlclient.h"
#include "support/clirun.h"
#include "support/faultserver.h"
#include "support/hangguard.h"
#include "support/postgresprocess.h"
#include "support/proberun.h"
#include "support/resultmacros.h"
#include "support/scriptedserver.h"
#include "support/tablescripts.h"
#include "support/testmain.h"

#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_postgresprobe {

using test::Fault;
using test::FaultServer;
using test::reportForCheck;

namespace {

const QString kPassword = u"pa\"ss'w\\örd"_s;

QString quoteSqlName(const QString &name)
{
    return u'"' + QString(name).replace(u'"', u"\"\""_s) + u'"';
}

/// Returns the SQL statements that create the database user `name` with the password kPassword.
QStringList createUserStatements(const QString &name, const QString &roleOptions = {})
{
    return {u"CREATE ROLE %1 LOGIN %2 PASSWORD 'pa\"ss''w\\örd'"_s.arg(quoteSqlName(name),
                                                                       roleOptions)};
}

QStringList checksWithStatus(const QList<ProbeReport> &reports, State status)
{
    QStringList checks;
    for (const ProbeReport &report : reports) {
        if (report.status == status)
            checks.append(checkName(report.check));
    }
    return checks;
}

/// Returns the messages AuthenticationOk and ReadyForQuery, which a PostgreSQL server sends if it
/// requires no password.
QByteArray passwordlessSignInReply()
{
    return "R\0\0\0\x08\0\0\0\0Z\0\0\0\x05I"_ba;
}

} // namespace

class TestPostgresProbe : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL is not installed");
        QVERIFY2(m_server.start({u"max_connections=2500"_s}), m_server.output().constData());
        QVERIFY(!m_server.run(createUserStatements(u"das"_s, u"CREATEDB"_s)).isEmpty());
    }

    void init()
    {
        // Each node has a database, and each database costs several sessions. Only the tests that
        // need a valid plan, or count its databases, call useSevenNodes().
        m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        m_plan.nodes.resize(1);
        m_server.configurePlan(m_plan, u"das"_s);
        m_secrets = {{kDatabasePasswordName, kPassword}};
    }

    void missing_databases_are_created_once()
    {
        useSevenNodes();
        QVERIFY(dropDatabases());
        const QList<ProbeReport> reportsBeforeCreation = runProbe();
        QCOMPARE(reportForCheck(reportsBeforeCreation, u"databases"_s).status, State::Warning);
        QVERIFY2(reportForCheck(reportsBeforeCreation, u"databases"_s)
                     .summary.startsWith(u"11 of 11 databases are missing: "_s),
                 qPrintable(test::formatReports(reportsBeforeCreation)));
        QCOMPARE(test::printedFacts(reportsBeforeCreation, u"databases"_s)[u"fix"_s].toString(),
                 u"create-databases"_s);
        QVERIFY(!m_server.run({u"CREATE DATABASE regdb OWNER das"_s}).isEmpty());

        const Result<QStringList> createdDatabases = createMissingDatabases(probeInput());
        QVERIFY_OK(createdDatabases);
        QCOMPARE(createdDatabases->size(), 10);
        QVERIFY(!createdDatabases->contains(u"regdb"_s));
        const Result<QStringList> secondCreationResult = createMissingDatabases(probeInput());
        QVERIFY_OK(secondCreationResult);
        QCOMPARE(*secondCreationResult, QStringList());
        QVERIFY(
            m_server
                .run(
                    {u"SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = 'userdb'"_s})
                .contains("das"));
    }

    void healthy_server_passes()
    {
        useSevenNodes();
        const auto emptyDatabasesAgain = qScopeGuard([this] { QVERIFY(dropDatabases()); });
        QVERIFY_OK(createMissingDatabases(probeInput()));
        QVERIFY_OK(createMissingTables(probeInput(), test::standInTableScripts()));
        const QList<ProbeReport> reports = runProbe();
        QVERIFY2(checksWithStatus(reports, State::Passed).join(u' ') ==
                     u"server tls sign-in databases rights encoding settings connections"_s,
                 qPrintable(test::formatReports(reports)));
        QVERIFY(test::printedFacts(reports, u"tls"_s)[u"used"_s].toBool());
        QVERIFY(!test::printedFacts(reports, u"sign-in"_s)[u"version"_s].toString().isEmpty());
        QCOMPARE(test::printedFacts(reports, u"databases"_s)[u"present"_s].toArray().size(), 11);
        QVERIFY(!test::formatReports(reports).contains(kPassword));
    }

    /// In the URL parameters, RIGHT and OTHER stand for the certificates of two authorities.
    void password_is_sent_only_to_a_verified_server_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<bool>("usesHostName");
        QTest::addColumn<bool>("isAccepted");
        QTest::newRow("unknown authority") << u"sslmode=verify-full"_s << true << false;
        QTest::newRow("parameter of older drivers") << u"ssl=true"_s << true << false;
        QTest::newRow("other authority")
            << u"sslmode=verify-ca&sslrootcert=OTHER"_s << true << false;
        QTest::newRow("missing file")
            << u"sslmode=verify-ca&sslrootcert=RIGHT.missing"_s << true << false;
        QTest::newRow("other name") << u"sslmode=verify-full&sslrootcert=RIGHT"_s << false << false;
        QTest::newRow("name is not demanded")
            << u"sslmode=verify-ca&sslrootcert=RIGHT"_s << false << true;
        QTest::newRow("right name") << u"sslmode=verify-full&sslrootcert=RIGHT"_s << true << true;
    }
    void password_is_sent_only_to_a_verified_server()
    {
        QFETCH(QString, options);
        QFETCH(const bool, usesHostName);
        QFETCH(const bool, isAccepted);
        static const test::TestAuthority otherAuthority;
        m_plan.connection().urlOptions = options.replace("RIGHT"_L1, m_server.authorityFile())
                                             .replace("OTHER"_L1, otherAuthority.certificate());
        if (usesHostName) {
            m_plan.connection().host = test::TestAuthority::kServerName;
            m_plan.hosts.append({m_plan.connection().host, u"127.0.0.1"_s});
        }
        const QList<ProbeReport> reports = runProbe();
        QVERIFY2(reportForCheck(reports, u"tls"_s)
                     .summary.contains(isAccepted ? "has verified the certificate"_L1
                                                  : "password was not sent"_L1),
                 qPrintable(test::formatReports(reports)));
        QCOMPARE(reportForCheck(reports, u"sign-in"_s).status,
                 isAccepted ? State::Passed : State::NotChecked);
        if (isAccepted) {
            QVERIFY_OK(createMissingDatabases(probeInput()));
            return;
        }
        QVERIFY_ERROR(createMissingDatabases(probeInput()), u"password was not sent"_s);
        QVERIFY_ERROR(createMissingTables(probeInput(), {}, {}), u"password was not sent"_s);
    }

    void url_of_one_database_can_demand_verification_with_an_authority_from_the_environment()
    {
        m_plan.databases.users.url =
            u"jdbc:postgresql://127.0.0.1:%1/userdb?sslmode=verify-ca&sslrootcert=/only/on/nodes.crt"_s
                .arg(m_server.port());
        QCOMPARE(checksWithStatus(runProbe(), State::Error), QStringList{u"tls"_s});
        qputenv("DAS_SETUP_DATABASE_CA", m_server.authorityFile().toUtf8());
        const QList<ProbeReport> reports = runProbe();
        qunsetenv("DAS_SETUP_DATABASE_CA");
        QVERIFY2(reportForCheck(reports, u"sign-in"_s).status == State::Passed,
                 qPrintable(test::formatReports(reports)));
    }

    void relay_accepts_only_the_verified_certificate()
    {
        DatabaseConnection &server = m_plan.connection();
        server.urlOptions = u"sslmode=verify-ca&sslrootcert="_s + m_server.authorityFile();
        ProbeRun run({}, 30s, {});
        PostgresHandshakeResult handshake = performPostgresHandshake(run, server, {}, server.user);
        QVERIFY(handshake.has_value());
        handshake->verifiedCertificate = "another certificate";
        const SqlSession session{u"postgres"_s, server.user, kPassword, {u"SELECT 1"_s}};
        const Result<SqlReply> reply = runPostgresSessions(run, server, *handshake, {session});
        QVERIFY_OK(reply);
        const QString summary =
            findPostgresSessionError(run, server, session, reply->sessionResults.first())
                .value_or(ProbeError())
                .summary;
        QVERIFY2(summary.contains("another certificate than the verified one"_L1),
                 qPrintable(summary));
    }

    void tables_are_counted()
    {
        QVERIFY_OK(createMissingDatabases(probeInput()));
        QVERIFY(!m_server
                     .run({u"SET ROLE das"_s, u"CREATE TABLE reg_path (id int)"_s,
                           u"CREATE TABLE reg_log (id int)"_s},
                          u"regdb"_s)
                     .isEmpty());
        const QList<ProbeReport> reports = runProbe();
        const QJsonValue counts = test::printedFacts(reports, u"databases"_s)[u"tableCounts"_s];
        QCOMPARE(counts[u"regdb"_s].toInt(), 2);
        QCOMPARE(counts[u"userdb"_s].toInt(-1), 0);
        const QJsonValue tables = test::printedFacts(reports, u"settings"_s)[u"tables"_s];
        QCOMPARE(tables[u"regdb"_s].toString(), u"there"_s);
        QCOMPARE(tables[u"userdb"_s].toString(), u"dbscripts/postgresql.sql"_s);
        QVERIFY(!m_server.run({u"DROP TABLE reg_path, reg_log"_s}, u"regdb"_s).isEmpty());
    }

    void each_problem_affects_only_its_own_check_data()
    {
        // Each item is a SQL statement, with the prefix "DATABASE: " if it must run in that
        // database.
        QTest::addColumn<QStringList>("faultStatements");
        QTest::addColumn<QString>("user");
        QTest::addColumn<State>("status");
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("words");
        const auto failedStatus = State::Error;
        const auto warnedStatus = State::Warning;
        const QStringList noStatements;
        QTest::newRow("unknown user") << noStatements << u"nobody"_s << failedStatus << u"sign-in"_s
                                      << u"wrong user or password"_s;
        QTest::newRow("role with NOLOGIN") << QStringList{u"ALTER ROLE das NOLOGIN"_s} << u"das"_s
                                           << failedStatus << u"sign-in"_s << u"cannot sign in"_s;
        QTest::newRow("missing database")
            << QStringList{u"DROP DATABASE metrics"_s} << u"das"_s << warnedStatus << u"databases"_s
            << u"1 of 11 databases are missing: metrics"_s;
        QTest::newRow("missing database that the user cannot create")
            << QStringList{u"DROP DATABASE metrics"_s, u"ALTER ROLE das NOCREATEDB"_s} << u"das"_s
            << failedStatus << u"databases"_s << u"das cannot create them: metrics"_s;
        QTest::newRow("no CONNECT privilege")
            << QStringList{u"REVOKE CONNECT ON DATABASE metrics FROM PUBLIC"_s,
                           u"ALTER DATABASE metrics OWNER TO postgres"_s}
            << u"das"_s << failedStatus << u"rights"_s << u"das does not have the privileges"_s;
        QTest::newRow("no CREATE privilege on the schema")
            << QStringList{u"ALTER DATABASE metrics OWNER TO postgres"_s,
                           u"GRANT ALL ON DATABASE metrics TO das"_s,
                           u"metrics: REVOKE CREATE ON SCHEMA public FROM PUBLIC"_s}
            << u"das"_s << failedStatus << u"rights"_s << u"das cannot create tables in metrics"_s;
        QTest::newRow("table of another owner")
            << QStringList{u"userdb: CREATE TABLE um_user (id int)"_s} << u"das"_s << failedStatus
            << u"rights"_s << u"das cannot read and write 1 of the 1 tables in userdb"_s;
        QTest::newRow("LATIN1 encoding")
            << QStringList{u"DROP DATABASE userdb"_s,
                           u"CREATE DATABASE userdb OWNER das ENCODING 'LATIN1' TEMPLATE template0"_s}
            << u"das"_s << warnedStatus << u"encoding"_s << u"userdb (LATIN1)"_s;
        QTest::newRow("user with a low connection limit")
            << QStringList{u"ALTER ROLE das CONNECTION LIMIT 20"_s} << u"das"_s << warnedStatus
            << u"connections"_s << u"up to 1750 connections; das is limited to 20"_s;
        QTest::newRow("database with a low connection limit")
            << QStringList{u"ALTER DATABASE userdb CONNECTION LIMIT 30"_s} << u"das"_s
            << warnedStatus << u"connections"_s
            << u"up to 350 connections; userdb is limited to 30"_s;
        QTest::newRow("read-only transactions")
            << QStringList{u"ALTER ROLE das SET default_transaction_read_only = on"_s} << u"das"_s
            << failedStatus << u"settings"_s << u"read-only"_s;
    }
    void each_problem_affects_only_its_own_check()
    {
        useSevenNodes();
        QVERIFY_OK(createMissingDatabases(probeInput()));
        QFETCH(const QStringList, faultStatements);
        QFETCH(const State, status);
        QFETCH(const QString, check);
        QFETCH(const QString, words);
        for (const QString &statement : faultStatements) {
            const bool hasDatabasePrefix = statement.contains(u": "_s);
            QVERIFY(!m_server
                         .run({hasDatabasePrefix ? statement.section(u": "_s, 1) : statement},
                              hasDatabasePrefix ? statement.section(u": "_s, 0, 0) : u"postgres"_s)
                         .isEmpty());
        }
        QFETCH(const QString, user);
        m_plan.connection().user = user;
        const QList<ProbeReport> reports = runProbe();
        QVERIFY(resetServer());
        const QString text = test::formatReports(reports);
        // The databases have no tables, which is a warning of its own.
        QStringList expectedChecks{check};
        if (status == State::Warning && check != "databases"_L1)
            expectedChecks.prepend(u"databases"_s);
        QVERIFY2(checksWithStatus(reports, status) == expectedChecks, qPrintable(text));
        QVERIFY2(status == State::Error || checksWithStatus(reports, State::Error).isEmpty(),
                 qPrintable(text));
        QVERIFY2(reportForCheck(reports, check).summary.contains(words), qPrintable(text));
        QVERIFY2(!reportForCheck(reports, check).hint.isEmpty() ||
                     reportForCheck(reports, check).facts.fix != SuggestedFix::None,
                 qPrintable(text));
        QVERIFY(!text.contains(kPassword));
    }

    void wrong_password_is_distinguished_from_a_missing_one_data()
    {
        QTest::addColumn<QString>("password");
        QTest::addColumn<QString>("words");
        QTest::newRow("wrong") << u"hunter2 is not it"_s << u"wrong user or password"_s;
        QTest::newRow("none") << QString() << u"needs a password"_s;
    }
    void wrong_password_is_distinguished_from_a_missing_one()
    {
        QFETCH(const QString, password);
        QFETCH(const QString, words);
        m_secrets.insert(kDatabasePasswordName, password);
        const QList<ProbeReport> reports = runProbe();
        QCOMPARE(checksWithStatus(reports, State::Error), QStringList{u"sign-in"_s});
        QVERIFY2(reportForCheck(reports, u"sign-in"_s).summary.contains(words),
                 qPrintable(test::formatReports(reports)));
        QVERIFY(password.isEmpty() || !test::formatReports(reports).contains(password));
        QVERIFY_ERROR(createMissingDatabases(probeInput()), words);
    }

    /// None of these jars exists, so a driver that is not known to fail is skipped.
    void driver_too_old_for_the_password_method_is_reported_data()
    {
        QTest::addColumn<QString>("jar");
        QTest::addColumn<State>("status");
        QTest::newRow("42.2") << u"postgresql-42.2.29.jar"_s << State::NotChecked;
        QTest::newRow("42.2 for Java 7") << u"postgresql-42.2.29.jre7.jar"_s << State::Error;
        QTest::newRow("9.4") << u"postgresql-9.4.1212.jar"_s << State::Error;
        QTest::newRow("none chosen") << QString() << State::NotChecked;
    }
    void driver_too_old_for_the_password_method_is_reported()
    {
        QFETCH(const QString, jar);
        m_plan.connection().driverJar = jar;
        QTEST(reportForCheck(runProbe(), u"driver"_s).status, "status");
    }

    void old_driver_is_not_refused_with_an_md5_password()
    {
        QVERIFY(!m_server
                     .run(QStringList{u"SET password_encryption = 'md5'"_s} +
                          createUserStatements(u"old"_s, u"CREATEDB"_s))
                     .isEmpty());
        m_plan.connection().user = u"old"_s;
        m_plan.connection().driverJar = u"postgresql-9.4.1212.jar"_s;
        const QList<ProbeReport> reports = runProbe();
        QCOMPARE(reportForCheck(reports, u"sign-in"_s).status, State::Passed);
        QCOMPARE(reportForCheck(reports, u"driver"_s).status, State::NotChecked);
    }

    void driver_jar_for_the_nodes_is_tested()
    {
        DAS_NEEDS_PROGRAM("java");
        const QString jar = u"/usr/share/java/postgresql.jar"_s;
        if (!QFile::exists(jar))
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL JDBC is not installed");
        QVERIFY_OK(createMissingDatabases(probeInput()));
        m_plan.connection().driverJar = jar;
        const QList<ProbeReport> reports = runProbe();
        const ProbeReport driver = reportForCheck(reports, u"driver"_s);
        QVERIFY2(driver.status == State::Passed, qPrintable(test::formatReports(reports)));
        QCOMPARE(driver.facts.product, u"PostgreSQL"_s);
        m_plan.connection().urlOptions = u"sslmode=disable"_s;
        const QList<ProbeReport> reportsWithoutTls = runProbe();
        QVERIFY2(checksWithStatus(reportsWithoutTls, State::Passed).contains(u"driver"_s),
                 qPrintable(test::formatReports(reportsWithoutTls)));

        m_plan.connection().driverClass = u"org.postgresql.Nowhere"_s;
        const QString unknownDriverClassMessage = reportForCheck(runProbe(), u"driver"_s).summary;
        QVERIFY2(unknownDriverClassMessage.contains(u"org.postgresql.Nowhere"_s),
                 qPrintable(unknownDriverClassMessage));
    }

    /// DAS Setup tests Oracle only through the JDBC driver jar. This test uses PostgreSQL's driver
    /// and server instead, with a table "dual" so that the test query for Oracle works.
    void oracle_is_tested_with_the_driver_jar_only()
    {
        DAS_NEEDS_PROGRAM("java");
        QVERIFY(!m_server
                     .run({u"CREATE TABLE IF NOT EXISTS dual (x int)"_s,
                           u"GRANT SELECT ON dual TO PUBLIC"_s})
                     .isEmpty());
        DatabaseConnection &server = m_plan.connection();
        changeDatabaseType(server, *databaseTypeOfUrl(u"jdbc:oracle:"_s));
        server.port = m_server.port();
        const QList<ProbeReport> reportsWithoutJar = runProbe();
        QCOMPARE(reportForCheck(reportsWithoutJar, u"server"_s).status, State::Passed);
        QCOMPARE(reportForCheck(reportsWithoutJar, u"sign-in"_s).status, State::NotChecked);
        server.url = u"jdbc:postgresql://127.0.0.1:%1/postgres"_s.arg(m_server.port());
        server.driverClass = u"org.postgresql.Driver"_s;
        server.driverJar = u"/usr/share/java/postgresql.jar"_s;
        m_plan.nodes.clear();
        m_plan.databases = {};
        m_plan.databases.users.user = u"das"_s;
        const QList<ProbeReport> reportsWithJar = runProbe();
        QVERIFY2(checksWithStatus(reportsWithJar, State::Passed).size() == 3,
                 qPrintable(test::formatReports(reportsWithJar)));
        m_secrets.insert(kDatabasePasswordName, u"wrong"_s);
        const QList<ProbeReport> wrongPasswordReports = runProbe();
        QVERIFY2(reportForCheck(wrongPasswordReports, u"sign-in"_s)
                     .summary.contains(u"cannot connect to postgres as das"_s),
                 qPrintable(test::formatReports(wrongPasswordReports)));
        QVERIFY(!test::formatReports(wrongPasswordReports).contains(u"wrong\""_s));
    }

    /// SQL Server is tested like Oracle. PostgreSQL's driver and server stand in for it here too.
    void sql_server_is_never_shown_as_ready()
    {
        DAS_NEEDS_PROGRAM("java");
        DatabaseConnection &server = m_plan.connection();
        changeDatabaseType(server, *databaseTypeOfUrl(u"jdbc:sqlserver:"_s));
        server.port = m_server.port();
        const auto readinessAfter = [this](const QList<ProbeReport> &reports) {
            return assessReadiness(probeInput(), {}, {{ServiceId::Databases, {reports, {}}}});
        };

        // Without the driver, the test knows only that the port is open.
        const QList<ProbeReport> reportsWithoutJar = runProbe();
        QCOMPARE(checksWithStatus(reportsWithoutJar, State::Passed), QStringList{u"server"_s});
        const Readiness untested = readinessAfter(reportsWithoutJar);
        QCOMPARE(untested.rows.first().state(), State::NotChecked);
        QCOMPARE(untested.rows.first().description(),
                 u"The connection and its password were not tested."_s);
        const QString card = boxIdForPlanKey(reportsWithoutJar.first().where, m_plan);
        QCOMPARE(untested.drawing.elements[card].mark, State::NotChecked);

        server.url = u"jdbc:postgresql://127.0.0.1:%1/{database}"_s.arg(m_server.port());
        server.driverClass = u"org.postgresql.Driver"_s;
        server.driverJar = u"/usr/share/java/postgresql.jar"_s;
        m_plan.nodes.clear();
        m_plan.databases = {};
        m_plan.databases.users.name = u"postgres"_s;
        const QList<ProbeReport> reports = runProbe();
        QVERIFY2(reportForCheck(reports, u"driver"_s)
                     .summary.startsWith(u"postgresql.jar connects to postgres on PostgreSQL "_s),
                 qPrintable(test::formatReports(reports)));
        const ProbeReport databases = reportForCheck(reports, u"databases"_s);
        QCOMPARE(databases.status, State::NotChecked);
        QCOMPARE(databases.summary,
                 u"DAS Setup does not check the tables and privileges on SQL Server"_s);
        const ReadinessRow signedIn = readinessAfter(reports).rows.first();
        QCOMPARE(signedIn.state(), State::NotChecked);
        QCOMPARE(signedIn.description(),
                 u"The password is right, but the databases were not checked."_s);

        m_secrets.insert(kDatabasePasswordName, u"wrong"_s);
        QCOMPARE(readinessAfter(runProbe()).rows.first().state(), State::Error);
    }

    void server_too_old_for_the_product_is_reported_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<int>("version");
        QTest::addColumn<State>("status");
        QTest::newRow("3.1.0 on 9.4") << u"wso2das-3.1.0"_s << 90426 << State::Warning;
        QTest::newRow("3.1.0 on 9.5") << u"wso2das-3.1.0"_s << 90500 << State::Passed;
        QTest::newRow("3.0.0 on 9.4") << u"wso2das-3.0.0"_s << 90426 << State::Passed;
    }
    void server_too_old_for_the_product_is_reported()
    {
        QFETCH(const QString, product);
        QFETCH(const int, version);
        PostgresServer server;
        server.serverVersionNum = version;
        const ProbeInput oldServerInput{m_plan, profileById(product), m_secrets};
        QTEST(checkServerSettings(oldServerInput, server).status, "status");
    }

    void privileges_are_reported_only_for_inspected_databases()
    {
        PostgresServer server;
        server.users.insert(u"das"_s, {});
        for (const QString &name : {u"userdb"_s, u"regdb"_s}) {
            server.databases.insert(name, {});
            PostgresDatasource &datasource = server.datasources.emplaceBack();
            datasource.database = name;
            datasource.user = u"das"_s;
        }
        QCOMPARE(checkPrivileges(server).status, State::NotChecked);
        const PostgresSchema usableSchema{
            .name = u"public"_s, .exists = true, .canCreateTables = true};
        server.datasources[0].inspectedSchema = usableSchema;
        QCOMPARE(checkPrivileges(server).summary,
                 u"das has all privileges on the tested databases. Not tested: regdb"_s);
        server.datasources[1].inspectedSchema = usableSchema;
        QCOMPARE(checkPrivileges(server).summary, u"das has all privileges on every database"_s);
    }

    void custom_schema_is_checked_for_existence()
    {
        QVERIFY_OK(createMissingDatabases(probeInput()));
        m_plan.databases.metrics.schema = u"numbers"_s;
        const ProbeReport missingSchemaReport = reportForCheck(runProbe(), u"rights"_s);
        QVERIFY(
            !m_server.run({u"CREATE SCHEMA numbers AUTHORIZATION das"_s}, u"metrics"_s).isEmpty());
        const ProbeReport existingSchemaReport = reportForCheck(runProbe(), u"rights"_s);
        QVERIFY(!m_server.run({u"DROP SCHEMA numbers"_s}, u"metrics"_s).isEmpty());
        QCOMPARE(missingSchemaReport.summary, u"metrics has no schema numbers for das"_s);
        QVERIFY(missingSchemaReport.hint.endsWith(
            u"CREATE SCHEMA \"numbers\" AUTHORIZATION \"das\""_s));
        QCOMPARE(existingSchemaReport.status, State::Passed);
    }

    void each_database_is_tested_with_its_own_user()
    {
        QVERIFY_OK(createMissingDatabases(probeInput()));
        m_plan.databases.registry.user = u"reg"_s;
        m_secrets.insert(u"databases.registry.password"_s, kPassword);
        QVERIFY(!m_server.run(createUserStatements(u"reg"_s)).isEmpty());
        const QList<ProbeReport> missingPrivilegeReports = runProbe();
        QVERIFY(!m_server
                     .run({u"ALTER DATABASE regdb OWNER TO reg"_s,
                           u"GRANT ALL ON SCHEMA public TO reg"_s})
                     .isEmpty());
        QVERIFY(!m_server.run({u"GRANT ALL ON SCHEMA public TO reg"_s}, u"regdb"_s).isEmpty());
        const QList<ProbeReport> reportsAfterGrant = runProbe();
        m_secrets.insert(u"databases.registry.password"_s, u"wrong"_s);
        const QList<ProbeReport> wrongPasswordReports = runProbe();
        QVERIFY(!m_server.run({u"REVOKE ALL ON SCHEMA public FROM reg"_s}, u"regdb"_s).isEmpty());
        QVERIFY(!m_server
                     .run({u"REVOKE ALL ON SCHEMA public FROM reg"_s,
                           u"ALTER DATABASE regdb OWNER TO das"_s, u"DROP ROLE reg"_s})
                     .isEmpty());
        QVERIFY2(reportForCheck(missingPrivilegeReports, u"rights"_s)
                     .summary.contains(u"reg cannot create tables"_s),
                 qPrintable(test::formatReports(missingPrivilegeReports)));
        QVERIFY2(checksWithStatus(reportsAfterGrant, State::Error).isEmpty(),
                 qPrintable(test::formatReports(reportsAfterGrant)));
        QCOMPARE(checksWithStatus(wrongPasswordReports, State::Error), QStringList{u"sign-in"_s});
        QVERIFY(reportForCheck(wrongPasswordReports, u"sign-in"_s)
                    .summary.contains(u"Access denied for reg"_s));
        QCOMPARE(test::printedFacts(wrongPasswordReports, u"databases"_s).value(u"missing"_s),
                 QJsonValue(QJsonArray()));
    }

    void names_with_special_characters_are_quoted()
    {
        const QString nameWithSpecialCharacters = u"a`b'c\"d\\e ß%_;--"_s;
        m_plan.nodes.first().database = nameWithSpecialCharacters;
        const Result<QStringList> createdDatabases = createMissingDatabases(probeInput());
        QVERIFY_OK(createdDatabases);
        QVERIFY(createdDatabases->contains(nameWithSpecialCharacters));
        const QList<ProbeReport> reports = runProbe();
        QVERIFY2(checksWithStatus(reports, State::Error).isEmpty(),
                 qPrintable(test::formatReports(reports)));
        QVERIFY(!m_server.run({u"DROP DATABASE "_s + quoteSqlName(nameWithSpecialCharacters)})
                     .isEmpty());
    }

    void command_line_creates_and_tests_the_databases()
    {
        useSevenNodes();
        QVERIFY(!m_server.run({u"DROP DATABASE IF EXISTS metrics"_s}).isEmpty());
        QFile file(m_folder.filePath(u"x.dasplan"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(planToJson(m_plan));
        file.close();
        qputenv("DAS_SETUP_MYSQL_PASSWORD", kPassword.toUtf8());
        const test::CliRun createDatabasesRun =
            test::runCliCommand({u"databases"_s, file.fileName(), u"--create"_s});
        QVERIFY2(createDatabasesRun.exitCode == 0, createDatabasesRun.err.constData());
        QVERIFY(createDatabasesRun.out.contains("created  metrics\n"));
        const test::CliRun passingTestRun = test::runCliCommand(
            {u"test"_s, file.fileName(), u"--only"_s, u"databases"_s, u"--json"_s});
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        QVERIFY2(passingTestRun.exitCode == 0, passingTestRun.out.constData());
        QCOMPARE(QJsonDocument::fromJson(passingTestRun.out).array().size(), 9);
    }

    void each_fault_is_reported_within_the_timeout_data()
    {
        QTest::addColumn<Fault>("fault");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("words");
        const QString server = u"server"_s;
        const QByteArray clearTextPasswordRequest = "R\0\0\0\x08\0\0\0\x03"_ba;
        QTest::newRow("refused") << Fault::Refused << ""_ba << server
                                 << u"refuses the connection"_s;
        QTest::newRow("silent") << Fault::Silent << ""_ba << server
                                << u"does not respond within 0.7 s"_s;
        QTest::newRow("closing at once")
            << Fault::ClosesAtOnce << ""_ba << server << u"before the PostgreSQL handshake"_s;
        QTest::newRow("wrong protocol")
            << Fault::WrongProtocol << ""_ba << server << u"it responds with HTTP"_s;
        QTest::newRow("garbage") << Fault::Garbage << ""_ba << server
                                 << u"is not a PostgreSQL server"_s;
        QTest::newRow("clear text") << Fault::None << clearTextPasswordRequest << u"sign-in"_s
                                    << u"unencrypted. It was not sent"_s;
        QTest::newRow("silent after the sign-in")
            << Fault::None << passwordlessSignInReply() << u"sign-in"_s
            << u"did not finish the sign-in of das"_s;
    }
    void each_fault_is_reported_within_the_timeout()
    {
        QFETCH(const Fault, fault);
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, check);
        QFETCH(const QString, words);
        const FaultServer server(fault, bytes);
        m_plan.connection().port = server.port();
        m_plan.connection().urlOptions = u"sslmode=disable"_s;
        const test::HangGuard hangGuard;
        const QList<ProbeReport> reports = runProbe(700ms);
        QVERIFY2(checksWithStatus(reports, State::Error) == QStringList{check},
                 qPrintable(test::formatReports(reports)));
        QVERIFY2(reportForCheck(reports, check).summary.contains(words),
                 qPrintable(test::formatReports(reports)));
        QVERIFY(!reportForCheck(reports, check).hint.isEmpty());
        QVERIFY_ERROR(createMissingDatabases(probeInput(), 700ms), words);
    }

    void server_that_downgrades_authentication_gets_no_password_data()
    {
        const QByteArray scramAuthenticationRequest = "R\0\0\0\x17\0\0\0\x0aSCRAM-SHA-256\0\0"_ba;
        const QByteArray md5PasswordRequest = "R\0\0\0\x0c\0\0\0\x05salt"_ba;
        const QByteArray clearTextPasswordRequest = "R\0\0\0\x08\0\0\0\x03"_ba;
        QTest::addColumn<QByteArray>("first");
        QTest::addColumn<QByteArray>("then");
        QTest::newRow("SCRAM, then clear text")
            << scramAuthenticationRequest << clearTextPasswordRequest;
        QTest::newRow("SCRAM, then MD5") << scramAuthenticationRequest << md5PasswordRequest;
        QTest::newRow("MD5, then clear text") << md5PasswordRequest << clearTextPasswordRequest;
        QTest::newRow("nothing, then clear text")
            << passwordlessSignInReply() << clearTextPasswordRequest;
        QTest::newRow("clear text in the middle of SCRAM")
            << scramAuthenticationRequest << scramAuthenticationRequest + clearTextPasswordRequest;
    }
    void server_that_downgrades_authentication_gets_no_password()
    {
        QFETCH(QByteArray, first);
        QFETCH(const QByteArray, then);
        m_secrets = {{kDatabasePasswordName, u"PgLeak7"_s}};
        test::ScriptedServer scriptedServer([&](test::ScriptedServer &server, QTcpSocket &client) {
            if (!server.receive(client))
                return;
            server.send(client, std::exchange(first, then));
            while (server.receive(client)) {
            }
        });
        m_plan.connection().port = scriptedServer.port();
        m_plan.connection().urlOptions = u"sslmode=disable"_s;
        const QList<ProbeReport> reports = runProbe();
        QVERIFY2(reportForCheck(reports, u"sign-in"_s).summary.contains(u"It was not sent"_s),
                 qPrintable(test::formatReports(reports)));
        const QByteArray receivedBytes = scriptedServer.receivedBytes();
        QVERIFY(receivedBytes.contains("das") && !receivedBytes.contains("PgLeak7") &&
                !receivedBytes.contains("md5"));
    }

    void cancel_ends_a_hanging_session_immediately()
    {
        const FaultServer server(Fault::None, passwordlessSignInReply());
        const test::HangGuard hangGuard;
        QElapsedTimer timer;
        timer.start();
        const ProbeRun run(
            {}, 60s, [](const ProbeReport &) {}, [&timer] { return timer.hasExpired(500); });
        const SqlSession session{u"postgres"_s, u"das"_s, u"x"_s, {u"SELECT 1"_s}};
        const Result<SqlReply> reply = runSqlSessions(
            run, {u"QPSQL"_s, u"127.0.0.1"_s, server.port(), u"sslmode=disable"_s, {session}});
        QVERIFY_OK(reply);
        QVERIFY(reply->sessionResults.first().error.isEmpty() &&
                reply->sessionResults.first().rowsPerStatement.isEmpty());
    }

    void missing_driver_is_reported()
    {
        const ProbeRun run({}, 10s, [](const ProbeReport &) {});
        const Result<SqlReply> reply =
            runSqlSessions(run, {u"QNOSUCH"_s, u"127.0.0.1"_s, 1, {}, {SqlSession()}});
        QVERIFY_OK(reply);
        QVERIFY(!reply->hasDriver);
    }

private:
    bool dropDatabases()
    {
        QStringList statements;
        for (const PlannedDatabase &database : plannedDatabases(m_plan))
            statements.append(
                u"DROP DATABASE IF EXISTS %1 (FORCE)"_s.arg(quoteSqlName(database.name)));
        return !m_server.run(statements).isEmpty();
    }
    void useSevenNodes()
    {
        m_plan.nodes = samplePlan(Pattern::FullyDistributed, m_plan.product).nodes;
    }
    ProbeInput probeInput() const { return {m_plan, profileById(m_plan.product), m_secrets}; }
    QList<ProbeReport> runProbe(std::chrono::milliseconds timeout = 20s) const
    {
        return test::runProbeTask(databaseTestTasks(probeInput()).first(), timeout);
    }
    /// Undoes the changes of any data row of each_problem_affects_only_its_own_check().
    bool resetServer()
    {
        return !m_server
                    .run({u"ALTER ROLE das LOGIN CREATEDB CONNECTION LIMIT -1"_s,
                          u"ALTER ROLE das RESET ALL"_s, u"DROP DATABASE IF EXISTS metrics"_s,
                          u"DROP DATABASE IF EXISTS userdb"_s})
                    .isEmpty();
    }

    test::PostgresProcess m_server;
    QTemporaryDir m_folder;
    ClusterPlan m_plan;
    Secrets m_secrets;
};

const test::Registration<TestPostgresProbe> registration;

} // namespace das::tst_postgresprobe

#include "tst_postgresprobe.moc"
