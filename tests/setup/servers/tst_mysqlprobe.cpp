#include "base/pack/keystore.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/mysql/mysqlsession.h"
#include "setup/services/probecatalog.h"
#include "support/clirun.h"
#include "support/faultserver.h"
#include "support/hangguard.h"
#include "support/mariadbserver.h"
#include "support/proberun.h"
#include "support/resultmacros.h"
#include "support/tablescripts.h"
#include "support/testmain.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QScopeGuard>
#include <QSslCertificate>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_mysqlprobe {

using test::Fault;
using test::FaultServer;
using test::reportForCheck;

namespace {

const QString kPassword = u"pa\"ss'w\\örd"_s;

QString quoteSqlName(const QString &name)
{
    return u'`' + QString(name).replace(u'`', u"``"_s) + u'`';
}

/// Returns the SQL statements that create the database user `user` with the password kPassword.
QStringList createUserStatements(const QString &user, const QString &grants = {},
                                 const QString &userOptions = {})
{
    const QString name = u"'%1'@'127.0.0.1'"_s.arg(user);
    QStringList statements{
        u"DROP USER IF EXISTS "_s + name,
        u"CREATE USER %1 IDENTIFIED BY 'pa\"ss\\'w\\\\örd' %2"_s.arg(name, userOptions)};
    if (!grants.isEmpty())
        statements.append(u"GRANT %1 TO %2"_s.arg(grants, name));
    return statements;
}

/// Returns the IDs of the checks that ended with `status`.
QStringList checksWithStatus(const QList<ProbeReport> &reports, State status)
{
    QStringList checks;
    for (const ProbeReport &report : reports) {
        if (report.status == status)
            checks.append(checkName(report.check));
    }
    return checks;
}

} // namespace

class TestMysqlProbe : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        DAS_NEEDS_PROGRAM("mariadb-install-db");
        DAS_NEEDS_PROGRAM("openssl");
        QVERIFY2(startServer(m_server.tlsOptions()), m_server.output().constData());
        QVERIFY(m_server.execute(createUserStatements(u"das"_s, u"ALL PRIVILEGES ON *.*"_s)));
    }

    void init()
    {
        m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        m_server.configurePlan(m_plan, u"das"_s);
        m_plan.connection().urlOptions = u"useSSL=false"_s;
        m_password = kPassword;
        QVERIFY(m_server.execute({u"SET GLOBAL max_connections = 10000"_s,
                                  u"SET GLOBAL read_only = OFF"_s,
                                  u"SET GLOBAL sql_mode = 'STRICT_TRANS_TABLES'"_s}));
        QVERIFY_OK(createMissingDatabases(probeInput()));
    }

    void missing_databases_are_created_once()
    {
        QVERIFY(dropDatabases());
        const ProbeReport before = reportForCheck(runProbe(), u"databases"_s);
        QCOMPARE(before.status, State::Warning);
        QVERIFY2(before.summary.startsWith(u"11 of 11 databases are missing: "_s),
                 qPrintable(before.summary));
        QVERIFY(m_server.execute({u"CREATE DATABASE regdb CHARACTER SET utf8"_s}));

        const Result<QStringList> createdDatabases = createMissingDatabases(probeInput());
        QVERIFY_OK(createdDatabases);
        QCOMPARE(createdDatabases->size(), 10);
        QVERIFY(!createdDatabases->contains(u"regdb"_s));
        const Result<QStringList> secondCreationResult = createMissingDatabases(probeInput());
        QVERIFY_OK(secondCreationResult);
        QCOMPARE(*secondCreationResult, QStringList());
        QCOMPARE(mySqlCharacterSetForDatabase(u"userdb"_s), u"utf8mb3"_s);
        QCOMPARE(mySqlCharacterSetForDatabase(u"analytics_processed_data_store"_s), u"latin1"_s);
        QCOMPARE(mySqlCharacterSetForDatabase(u"regdb"_s), u"utf8mb3"_s);
    }

    void healthy_server_passes()
    {
        const auto emptyDatabasesAgain = qScopeGuard([this] { QVERIFY(dropDatabases()); });
        QVERIFY_OK(createMissingTables(probeInput(), test::standInTableScripts()));
        m_plan.connection().driverJar = u"mysql-connector-java-5.1.49.jar"_s; // It does not exist.
        const QList<ProbeReport> reports = runProbe();
        QVERIFY(
            reportForCheck(reports, u"driver"_s).summary.startsWith(u"The driver was not run"_s));
        QCOMPARE(checksWithStatus(reports, State::Passed).join(u' '),
                 u"server sign-in databases rights encoding settings connections"_s);
        const ProbeReport server = reportForCheck(reports, u"server"_s);
        QCOMPARE(factsAndDetailsToJson(server).value(u"product"_s).toString(), u"MariaDB"_s);
        QVERIFY(factsAndDetailsToJson(server).value(u"offersTls"_s).toBool());
        QCOMPARE(test::printedFacts(reports, u"databases"_s).value(u"present"_s).toArray().size(),
                 11);
        QVERIFY(!test::formatReports(reports).contains(kPassword));
    }

    void connection_test_changes_nothing()
    {
        QVERIFY(dropDatabases());
        const QList<QStringList> before = m_server.rows(u"SHOW DATABASES"_s);
        runProbe();
        QCOMPARE(m_server.rows(u"SHOW DATABASES"_s), before);
    }

    void each_problem_affects_only_its_own_check_data()
    {
        QTest::addColumn<QStringList>("faultStatements");
        QTest::addColumn<QString>("user");
        QTest::addColumn<State>("status");
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("words");
        const auto failedStatus = State::Error;
        const auto warnedStatus = State::Warning;
        QTest::newRow("unknown user") << QStringList() << u"nobody"_s << failedStatus
                                      << u"sign-in"_s << u"wrong user or password"_s;
        QTest::newRow("user without privileges")
            << createUserStatements(u"bare"_s) << u"bare"_s << failedStatus << u"databases"_s
            << u"missing, or not visible to bare@127.0.0.1"_s;
        QTest::newRow("a user that only reads")
            << createUserStatements(u"reader"_s, u"SELECT ON *.*"_s) << u"reader"_s << failedStatus
            << u"rights"_s
            << u"needs the privileges INSERT, UPDATE, DELETE, CREATE, ALTER, INDEX, DROP, REFERENCES on"_s;
        QTest::newRow("user who lacks privileges on one database")
            << createUserStatements(u"most"_s, u"ALL PRIVILEGES ON `das%`.*"_s) +
                   QStringList{u"GRANT ALL ON userdb.* TO most@127.0.0.1"_s,
                               u"GRANT ALL ON metrics.* TO most@127.0.0.1"_s,
                               u"GRANT SELECT ON regdb.* TO most@127.0.0.1"_s,
                               u"GRANT ALL ON `analytics\\_processed\\_data\\_store`.* TO "
                               "most@127.0.0.1"_s}
            << u"most"_s << failedStatus << u"rights"_s << u"on regdb"_s;
        QTest::newRow("a user who needs TLS")
            << createUserStatements(u"safe"_s, u"ALL PRIVILEGES ON *.*"_s, u"REQUIRE SSL"_s)
            << u"safe"_s << failedStatus << u"tls"_s << u"only over an encrypted connection"_s;
        QTest::newRow("an account that is locked")
            << createUserStatements(u"locked"_s, {}, u"ACCOUNT LOCK"_s) << u"locked"_s
            << failedStatus << u"sign-in"_s << u"The user locked is locked"_s;
        QTest::newRow("a password that has expired")
            << createUserStatements(u"old"_s, {}, u"PASSWORD EXPIRE"_s) << u"old"_s << failedStatus
            << u"sign-in"_s << u"has expired"_s;
        QTest::newRow("a server that is read-only")
            << createUserStatements(
                   u"plain"_s,
                   u"SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, INDEX, DROP, REFERENCES ON *.*"_s) +
                   QStringList{u"SET GLOBAL read_only = ON"_s}
            << u"plain"_s << failedStatus << u"settings"_s << u"read-only"_s;
        QTest::newRow("too few connections")
            << QStringList{u"SET GLOBAL max_connections = 151"_s} << u"das"_s << warnedStatus
            << u"connections"_s << u"up to 1750 connections; the server allows 151"_s;
        QTest::newRow("user with a low connection limit")
            << createUserStatements(u"few"_s, u"ALL PRIVILEGES ON *.*"_s,
                                    u"WITH MAX_USER_CONNECTIONS 7"_s)
            << u"few"_s << warnedStatus << u"connections"_s << u"few@127.0.0.1 is limited to 7"_s;
        QTest::newRow("zero dates refused")
            << QStringList{u"SET GLOBAL sql_mode = 'STRICT_TRANS_TABLES,NO_ZERO_DATE'"_s}
            << u"das"_s << warnedStatus << u"settings"_s << u"fail with error 1067"_s;
        QTest::newRow("all of MySQL 8's modes")
            << QStringList{u"SET GLOBAL sql_mode = 'TRADITIONAL,ANSI_QUOTES,NO_BACKSLASH_ESCAPES'"_s}
            << u"das"_s << warnedStatus << u"settings"_s << u"NO_ZERO_DATE"_s;
    }
    void each_problem_affects_only_its_own_check()
    {
        QFETCH(const QStringList, faultStatements);
        QFETCH(const State, status);
        QFETCH(const QString, check);
        QFETCH(const QString, words);
        QVERIFY(m_server.execute(faultStatements));
        QFETCH(const QString, user);
        m_plan.connection().user = user;
        const QList<ProbeReport> reports = runProbe();
        const QString text = test::formatReports(reports);
        // The databases have no tables, which is a warning of its own.
        const QStringList expectedChecks =
            status == State::Warning ? QStringList{u"databases"_s, check} : QStringList{check};
        QVERIFY2(checksWithStatus(reports, status) == expectedChecks, qPrintable(text));
        QVERIFY2(status == State::Error || checksWithStatus(reports, State::Error).isEmpty(),
                 qPrintable(text));
        const ProbeReport report = reportForCheck(reports, check);
        QVERIFY2(report.summary.contains(words), qPrintable(text));
        QVERIFY2(!report.hint.isEmpty(), qPrintable(text));
        QVERIFY(!text.contains(kPassword));
    }

    void wrong_password_is_distinguished_from_a_missing_one_data()
    {
        QTest::addColumn<QString>("password");
        QTest::addColumn<QString>("words");
        QTest::addColumn<QString>("options");
        const QString urlOptionsWithoutTls = u"useSSL=false"_s;
        QTest::newRow("wrong") << u"hunter2 is not it"_s << u"wrong user or password"_s
                               << urlOptionsWithoutTls;
        QTest::newRow("none") << QString() << u"needs a password"_s << urlOptionsWithoutTls;
        QTest::newRow("wrong, encrypted")
            << u"hunter2 is not it"_s << u"wrong user or password"_s << QString();
    }
    void wrong_password_is_distinguished_from_a_missing_one()
    {
        QFETCH(const QString, password);
        QFETCH(const QString, words);
        QFETCH(const QString, options);
        m_password = password;
        m_plan.connection().urlOptions = options;
        const QList<ProbeReport> reports = runProbe();
        QVERIFY(reportForCheck(reports, u"tls"_s).status != State::Error);
        const ProbeReport signInReport = reportForCheck(reports, u"sign-in"_s);
        QCOMPARE(checksWithStatus(reports, State::Error), QStringList{u"sign-in"_s});
        QCOMPARE(factsAndDetailsToJson(signInReport).value(u"errorCode"_s).toInt(), 1045);
        QVERIFY2(signInReport.summary.contains(words), qPrintable(signInReport.summary));
        QVERIFY(password.isEmpty() || !test::formatReports(reports).contains(password));
    }

    void utf8mb4_database_is_reported_for_the_affected_versions_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<State>("status");
        QTest::newRow("3.1.0 has a script for it") << u"wso2das-3.1.0"_s << State::Passed;
        QTest::newRow("3.0.0 has none") << u"wso2das-3.0.0"_s << State::Warning;
    }
    void utf8mb4_database_is_reported_for_the_affected_versions()
    {
        QFETCH(const QString, product);
        m_plan = samplePlan(Pattern::FullyDistributed, product);
        m_server.configurePlan(m_plan, u"das"_s);
        QVERIFY(m_server.execute({u"ALTER DATABASE regdb CHARACTER SET utf8mb4"_s}));
        const ProbeReport report = reportForCheck(runProbe(), u"encoding"_s);
        QVERIFY(m_server.execute({u"ALTER DATABASE regdb CHARACTER SET latin1"_s}));
        QTEST(report.status, "status");
        QCOMPARE(factsAndDetailsToJson(report)
                     .value(u"databases"_s)[u"regdb"_s][u"characterSet"_s]
                     .toString(),
                 u"utf8mb4"_s);
    }

    void utf8mb4_fails_with_the_compact_row_format()
    {
        QVERIFY(m_server.execute({u"SET GLOBAL innodb_default_row_format = COMPACT"_s,
                                  u"ALTER DATABASE regdb CHARACTER SET utf8mb4"_s}));
        const QList<ProbeReport> reports = runProbe();
        QVERIFY(m_server.execute({u"SET GLOBAL innodb_default_row_format = DYNAMIC"_s,
                                  u"ALTER DATABASE regdb CHARACTER SET latin1"_s}));
        QCOMPARE(checksWithStatus(reports, State::Error), QStringList{u"encoding"_s});
        QVERIFY(reportForCheck(reports, u"encoding"_s).summary.contains(u"regdb is utf8mb4"_s));
        QVERIFY(reportForCheck(reports, u"encoding"_s)
                    .hint.contains(u"ALTER DATABASE `regdb` CHARACTER SET latin1"_s));
    }

    void new_statistics_database_keeps_all_names_apart()
    {
        m_plan.databases.statistics.name = u"newstats"_s;
        m_plan.connection().urlOptions = u"useSSL=false&characterEncoding=UTF-8"_s;
        QVERIFY_OK(createMissingDatabases(probeInput()));
        QVERIFY(m_server.execute(
            {u"CREATE TABLE newstats.API_REQUEST_SUMMARY (userId VARCHAR(254) PRIMARY KEY)"_s,
             u"INSERT INTO newstats.API_REQUEST_SUMMARY VALUES ('alice'), ('Alice'), ('Łukasz'), ('张伟')"_s}));
        QCOMPARE(reportForCheck(runProbe(), u"encoding"_s).status, State::Passed);
        QVERIFY(createDatabasesSql(*profileById(m_plan.product), m_plan)
                    .contains(u"`newstats` CHARACTER SET binary;"_s));

        m_plan.connection().urlOptions = u"useSSL=false&characterEncoding=ISO-8859-1"_s;
        const ProbeReport report = reportForCheck(runProbe(), u"encoding"_s);
        QCOMPARE(report.status, State::Warning);
        QVERIFY2(report.hint.contains(u"characterEncoding=UTF-8"_s), qPrintable(report.hint));
    }

    void latin1_statistics_get_a_conversion_that_keeps_their_rows()
    {
        m_plan.databases.statistics.name = u"oldstats"_s;
        m_plan.connection().urlOptions = u"useSSL=false&characterEncoding=UTF-8"_s;
        QVERIFY(m_server.execute({u"CREATE DATABASE oldstats CHARACTER SET latin1"_s}));
        const ProbeReport withoutTables = reportForCheck(runProbe(), u"encoding"_s);
        QCOMPARE(withoutTables.status, State::Warning);
        QVERIFY2(withoutTables.hint.endsWith(u"ALTER DATABASE `oldstats` CHARACTER SET binary"_s),
                 qPrintable(withoutTables.hint));

        // A change of the database's character set does not reach its existing tables.
        QVERIFY(m_server.execute(
            {u"CREATE TABLE oldstats.API_REQUEST_SUMMARY (userId VARCHAR(254) PRIMARY KEY, total INT)"_s,
             u"INSERT INTO oldstats.API_REQUEST_SUMMARY VALUES ('Müller', 1)"_s,
             u"ALTER DATABASE oldstats CHARACTER SET binary"_s}));
        const ProbeReport withTables = reportForCheck(runProbe(), u"encoding"_s);
        QCOMPARE(withTables.status, State::Warning);

        QVERIFY(m_server.execute(withTables.details.value(u"conversion"_s).toStringList()));
        QVERIFY(m_server.execute(
            {u"INSERT INTO oldstats.API_REQUEST_SUMMARY VALUES ('müller', 2), ('张伟', 3)"_s}));
        const QList<QStringList> expectedRows{
            {u"Müller"_s, u"1"_s}, {u"müller"_s, u"2"_s}, {u"张伟"_s, u"3"_s}};
        QCOMPARE(m_server.rows(u"SELECT * FROM oldstats.API_REQUEST_SUMMARY ORDER BY total"_s),
                 expectedRows);
        QCOMPARE(reportForCheck(runProbe(), u"encoding"_s).status, State::Passed);
    }

    void no_zero_date_mode_is_accepted_if_the_tables_exist()
    {
        m_plan.nodes = {m_plan.nodes.first()};
        QVERIFY(m_server.execute({u"SET GLOBAL sql_mode = 'NO_ZERO_DATE'"_s}));
        const QStringList databases{m_plan.nodes.first().database, u"userdb"_s, u"regdb"_s};
        for (const QString &name : databases)
            QVERIFY(m_server.execute(
                {u"CREATE TABLE %1.REG_PATH (id INT PRIMARY KEY)"_s.arg(quoteSqlName(name)),
                 u"CREATE TABLE %1.UM_USER (id INT PRIMARY KEY)"_s.arg(quoteSqlName(name))}));
        const ProbeReport report = reportForCheck(runProbe(), u"settings"_s);
        for (const QString &name : databases)
            QVERIFY(m_server.execute(
                {u"DROP TABLE %1.REG_PATH, %1.UM_USER"_s.arg(quoteSqlName(name))}));
        QCOMPARE(report.status, State::Passed);
        QCOMPARE(factsAndDetailsToJson(report).value(u"tables"_s)[u"userdb"_s].toString(),
                 u"there"_s);
        QCOMPARE(factsAndDetailsToJson(report).value(u"tables"_s)[u"metrics"_s].toString(),
                 u"dbscripts/metrics/mysql.sql"_s);
    }

    void url_parameters_control_encryption_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<bool>("isUsed");
        QTest::newRow("no URL parameters") << QString() << false;
        QTest::newRow("off") << u"useSSL=false"_s << false;
        QTest::newRow("on, certificate not verified")
            << u"useSSL=true&verifyServerCertificate=false"_s << true;
        QTest::newRow("required") << u"sslMode=REQUIRED"_s << true;
    }
    void url_parameters_control_encryption()
    {
        QFETCH(const QString, options);
        QFETCH(bool, isUsed);
        m_plan.connection().urlOptions = options;
        const QList<ProbeReport> reports = runProbe();
        // MariaDB 10 announces itself as MySQL 5.5.5. With a server of that version, MySQL's JDBC
        // driver 5.1 uses TLS only if the URL asks for it.
        const QString version =
            test::printedFacts(reports, u"server"_s).value(u"version"_s).toString();
        if (options.isEmpty())
            isUsed = !version.startsWith("5.5.5-"_L1);
        const ProbeReport tls = reportForCheck(reports, u"tls"_s);
        QCOMPARE(tls.status, isUsed ? State::Passed : State::NotChecked);
        QCOMPARE(factsAndDetailsToJson(tls).value(u"used"_s).toBool(), isUsed);
        QCOMPARE(factsAndDetailsToJson(tls).value(u"version"_s).toString().startsWith("TLSv1."_L1),
                 isUsed);
        QCOMPARE(reportForCheck(reports, u"sign-in"_s).status, State::Passed);
    }

    /// In the URL parameters, RIGHT and OTHER stand for the certificates of two authorities.
    void password_is_sent_only_to_a_verified_server_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<bool>("usesHostName");
        QTest::addColumn<bool>("isAccepted");
        QTest::newRow("unknown authority") << u"sslMode=VERIFY_IDENTITY"_s << true << false;
        QTest::newRow("Connector/J 5.1") << u"useSSL=true"_s << true << false;
        QTest::newRow("other authority")
            << u"sslMode=VERIFY_CA&trustCertificateKeyStoreUrl=file:OTHER"_s << true << false;
        QTest::newRow("missing file")
            << u"sslMode=VERIFY_CA&trustCertificateKeyStoreUrl=file:RIGHT.missing"_s << true
            << false;
        QTest::newRow("other name")
            << u"sslMode=VERIFY_IDENTITY&trustCertificateKeyStoreUrl=file:RIGHT"_s << false
            << false;
        QTest::newRow("name is not demanded")
            << u"sslMode=VERIFY_CA&trustCertificateKeyStoreUrl=file:RIGHT"_s << false << true;
        QTest::newRow("right name")
            << u"sslMode=VERIFY_IDENTITY&trustCertificateKeyStoreUrl=file:RIGHT"_s << true << true;
        QTest::newRow("MariaDB's driver")
            << u"sslMode=verify-full&serverSslCert=RIGHT"_s << true << true;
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
            u"jdbc:mysql://127.0.0.1:%1/userdb?sslMode=VERIFY_CA&trustCertificateKeyStoreUrl=file:/only/on/nodes.jks"_s
                .arg(m_server.port());
        QCOMPARE(checksWithStatus(runProbe(), State::Error), QStringList{u"tls"_s});
        qputenv("DAS_SETUP_DATABASE_CA", m_server.authorityFile().toUtf8());
        const QList<ProbeReport> reports = runProbe();
        qunsetenv("DAS_SETUP_DATABASE_CA");
        QVERIFY2(reportForCheck(reports, u"sign-in"_s).status == State::Passed,
                 qPrintable(test::formatReports(reports)));
    }

    void truststore_of_java_can_verify_the_server()
    {
        const QByteArray pem = readFile(m_server.authorityFile()).value();
        ServerCertificate authority;
        authority.der = QSslCertificate(pem).toDer();
        const QString truststore = m_folder.filePath(u"trust.jks"_s);
        QVERIFY_OK(writeFile(truststore, truststoreWithCertificate({}, authority, u"changeit"_s),
                             kPublicFileMode));
        m_plan.connection().urlOptions =
            u"useSSL=true&trustCertificateKeyStoreUrl=file://"_s + truststore;
        QCOMPARE(reportForCheck(runProbe(), u"sign-in"_s).status, State::Passed);
    }

    void session_accepts_only_the_verified_certificate()
    {
        const ProbeRun run({}, 30s, {});
        MySqlSession session(run);
        QVERIFY(!session.open(
            {u"127.0.0.1"_s, m_server.port(), u"das"_s, kPassword, true, "another certificate"}));
        QCOMPARE(session.errorCode(), MySqlSession::kTlsError);
    }

    void names_with_special_characters_are_quoted()
    {
        const QString nameWithSpecialCharacters = u"a`b'c\"d\\e ß%_;--"_s;
        m_plan.nodes.first().database = nameWithSpecialCharacters;
        QVERIFY(m_server.execute(
            {u"DROP DATABASE IF EXISTS "_s + quoteSqlName(nameWithSpecialCharacters)}));
        const Result<QStringList> createdDatabases = createMissingDatabases(probeInput());
        QVERIFY_OK(createdDatabases);
        QCOMPARE(*createdDatabases, QStringList{nameWithSpecialCharacters});
        QVERIFY(
            m_server.rows(u"SHOW DATABASES"_s).contains(QStringList{nameWithSpecialCharacters}));
        const QList<ProbeReport> reports = runProbe();
        QVERIFY2(checksWithStatus(reports, State::Error).isEmpty(),
                 qPrintable(test::formatReports(reports)));
        QCOMPARE(test::printedFacts(reports, u"databases"_s).value(u"missing"_s),
                 QJsonValue(QJsonArray()));
        QVERIFY(m_server.execute({u"DROP DATABASE "_s + quoteSqlName(nameWithSpecialCharacters)}));
    }

    void refused_creation_reports_the_reason_data()
    {
        QTest::addColumn<QString>("user");
        QTest::addColumn<QString>("password");
        QTest::addColumn<QString>("words");
        QTest::newRow("rights") << u"reader"_s << kPassword
                                << u"reader does not have the privileges"_s;
        QTest::newRow("password") << u"das"_s << u"wrong"_s << u"wrong user or password"_s;
    }
    void refused_creation_reports_the_reason()
    {
        QFETCH(const QString, user);
        QFETCH(const QString, password);
        QFETCH(const QString, words);
        QVERIFY(m_server.execute(createUserStatements(u"reader"_s, u"SELECT ON *.*"_s)));
        m_plan.connection().user = user;
        m_plan.databases.users.name = u"userdb_new"_s;
        m_password = password;
        QVERIFY_ERROR(createMissingDatabases(probeInput()), words);
        QVERIFY(!m_server.rows(u"SHOW DATABASES"_s).contains(QStringList{u"userdb_new"_s}));
    }

    void error_lists_the_databases_created_before_it()
    {
        QVERIFY(m_server.execute(createUserStatements(u"some"_s, u"ALL PRIVILEGES ON `das%`.*"_s)));
        m_plan.connection().user = u"some"_s;
        m_plan.nodes.first().database = u"das_first"_s;
        m_plan.databases.users.name = u"other"_s;
        QVERIFY_ERROR(createMissingDatabases(probeInput()), u"Created before that: das_first"_s);
        QVERIFY(m_server.execute({u"DROP DATABASE das_first"_s}));
    }

    void command_line_creates_and_tests_the_databases()
    {
        QVERIFY(dropDatabases());
        QFile file(m_folder.filePath(u"x.dasplan"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(planToJson(m_plan));
        file.close();
        qputenv("DAS_SETUP_MYSQL_PASSWORD", kPassword.toUtf8());
        const auto runCreateCommand = [&] {
            return test::runCliCommand({u"databases"_s, file.fileName(), u"--create"_s});
        };
        const test::CliRun firstRun = runCreateCommand();
        QVERIFY2(firstRun.exitCode == 0, firstRun.err.constData());
        QCOMPARE(firstRun.out.count("created  "), 11);
        QVERIFY(firstRun.out.contains("created  userdb\n"));
        const test::CliRun secondRun = runCreateCommand();
        QCOMPARE(secondRun.exitCode, 0);
        QCOMPARE(secondRun.out.count("exists   "), 11);
        const auto emptyDatabasesAgain = qScopeGuard([this] { QVERIFY(dropDatabases()); });
        QVERIFY_OK(createMissingTables(probeInput(), test::standInTableScripts()));

        const QStringList arguments{u"test"_s, file.fileName(), u"--only"_s, u"databases"_s,
                                    u"--json"_s};
        const test::CliRun passingTestRun = test::runCliCommand(arguments);
        QVERIFY2(passingTestRun.exitCode == 0, passingTestRun.out.constData());
        const QJsonArray reports = QJsonDocument::fromJson(passingTestRun.out).array();
        QCOMPARE(reports.size(), 9);
        const QStringList skippedChecks{u"tls"_s, u"driver"_s}; // The plan has no jar.
        for (const QJsonValue &report : reports)
            QCOMPARE(report[u"status"_s].toString(),
                     skippedChecks.contains(report[u"check"_s].toString()) ? u"skipped"_s
                                                                           : u"passed"_s);
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "wrong");
        QCOMPARE(test::runCliCommand(arguments).exitCode, 1);
        const test::CliRun refusedRun = runCreateCommand();
        QCOMPARE(refusedRun.exitCode, 3);
        QVERIFY2(refusedRun.err.contains("wrong user or password"), refusedRun.err.constData());
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
    }

    void each_fault_is_reported_within_the_timeout_data()
    {
        QTest::addColumn<Fault>("fault");
        QTest::addColumn<QString>("words");
        QTest::newRow("refused") << Fault::Refused << u"refuses the connection"_s;
        QTest::newRow("filtered") << Fault::Filtered << u"did not respond within 0.5 s"_s;
        QTest::newRow("silent") << Fault::Silent << u"does not respond within 0.5 s"_s;
        QTest::newRow("slow byte by byte") << Fault::Slow << u"too slow"_s;
        QTest::newRow("closing at once") << Fault::ClosesAtOnce << u"before the MySQL handshake"_s;
        QTest::newRow("garbage") << Fault::Garbage << u"is not a MySQL server"_s;
        QTest::newRow("wrong protocol") << Fault::WrongProtocol << u"it responds with HTTP"_s;
    }
    void each_fault_is_reported_within_the_timeout()
    {
        QFETCH(const Fault, fault);
        QFETCH(const QString, words);
        const FaultServer server(fault, "\x40\0\0\0\x0a"_ba);
        m_plan.connection().port = server.port();
        const test::HangGuard hangGuard;
        const QList<ProbeReport> reports = runProbe(500ms);
        const ProbeReport report = reportForCheck(reports, u"server"_s);
        QCOMPARE(checksWithStatus(reports, State::Error), QStringList{u"server"_s});
        QVERIFY2(report.summary.contains(words), qPrintable(report.summary));
        QVERIFY(!report.hint.isEmpty());
        QVERIFY_ERROR(createMissingDatabases(probeInput(), 500ms), words);
    }

    void missing_encryption_fails_when_it_is_required()
    {
        const auto restoreServer =
            qScopeGuard([this] { QVERIFY(startServer(m_server.tlsOptions())); });
        // Disable TLS explicitly, because MariaDB 11 generates its own certificate.
        QVERIFY2(startServer({u"--skip-ssl"_s}), m_server.output().constData());
        m_plan.connection().urlOptions = u"useSSL=true&requireSSL=true"_s;
        const QList<ProbeReport> reports = runProbe();
        QCOMPARE(checksWithStatus(reports, State::Error), QStringList{u"tls"_s});
        QCOMPARE(reportForCheck(reports, u"sign-in"_s).status, State::NotChecked);
        QVERIFY_ERROR(createMissingDatabases(probeInput()), u"require encryption"_s);
        QVERIFY_ERROR(createMissingTables(probeInput(), {}, {}), u"require encryption"_s);
        m_plan.connection().urlOptions = u"useSSL=true"_s;
        QCOMPARE(reportForCheck(runProbe(), u"tls"_s).status, State::Warning);
        m_plan.connection().urlOptions.clear();
        QCOMPARE(reportForCheck(runProbe(), u"tls"_s).status, State::NotChecked);
    }

    void names_differing_by_case_collide_on_a_case_insensitive_server()
    {
        const auto restoreServer =
            qScopeGuard([this] { QVERIFY(startServer(m_server.tlsOptions())); });
        QVERIFY2(startServer({u"--lower-case-table-names=1"_s}), m_server.output().constData());
        m_plan.databases.users.name = u"RegDB"_s;
        const QList<ProbeReport> reports = runProbe();
        QCOMPARE(checksWithStatus(reports, State::Error), QStringList{u"databases"_s});
        QVERIFY(reportForCheck(reports, u"databases"_s)
                    .summary.contains(u"RegDB and regdb are the same database"_s));
    }

private:
    /// Starts the server with `options`, after stopping it if it runs.
    bool startServer(const QStringList &options)
    {
        m_server.stop();
        return m_server.start(options + QStringList{u"--max-connections=10000"_s,
                                                    u"--thread-handling=pool-of-threads"_s});
    }
    ProbeInput probeInput() const
    {
        return {m_plan, profileById(m_plan.product), {{kDatabasePasswordName, m_password}}};
    }
    QList<ProbeReport> runProbe(std::chrono::milliseconds timeout = 10s) const
    {
        return test::runProbeTask(databaseTestTasks(probeInput()).first(), timeout);
    }
    bool dropDatabases()
    {
        QStringList statements;
        for (const PlannedDatabase &database : plannedDatabases(m_plan))
            statements.append(u"DROP DATABASE IF EXISTS "_s + quoteSqlName(database.name));
        return m_server.execute(statements);
    }
    QString mySqlCharacterSetForDatabase(const QString &database)
    {
        return m_server
            .rows(u"SELECT DEFAULT_CHARACTER_SET_NAME FROM information_schema.SCHEMATA WHERE "
                  "SCHEMA_NAME = '%1'"_s.arg(database))
            .value(0)
            .value(0);
    }

    test::MariaDbServer m_server;
    QTemporaryDir m_folder;
    ClusterPlan m_plan;
    QString m_password;
};

const test::Registration<TestMysqlProbe> registration;

} // namespace das::tst_mysqlprobe

#include "tst_mysqlprobe.moc"
