#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/services/mysql/mysqlserver.h"
#include "setup/services/mysql/mysqltls.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_mysqlverdicts {

namespace {

using Variables = QMap<QString, QString>;

const auto kPassed = ProbeStatus::Passed;
const auto kWarned = ProbeStatus::Warned;
const auto kFailed = ProbeStatus::Failed;

ProbeInput makeProbeInput(const QString &product, EventStoreKind kind = EventStoreKind::HBase)
{
    ProbeInput input{samplePlan(Pattern::FullyDistributed, product), profileById(product), {}};
    input.plan.eventStore.kind = kind;
    input.plan.databases.eventStore.name = u"events"_s;
    return input;
}

/// Returns a server on which all databases of the plan exist with `characterSet`.
MySqlServer makeServer(const ProbeInput &input, const QString &version, const Variables &variables,
                       const QString &characterSet = u"latin1"_s)
{
    MySqlServer server;
    server.version = mySqlVersion(version);
    server.account = u"das@%"_s;
    server.variables = variables;
    server.maxBytesPerCharacterByCharset = {{u"latin1"_s, 1}, {u"utf8"_s, 3}, {u"utf8mb4"_s, 4}};
    for (const PlannedDatabase &database : plannedDatabases(input.plan))
        server.schemas.insert(database.name, {characterSet, characterSet + u"_bin"_s});
    return server;
}

/// The server variables that differ between MySQL versions (facts: databases, mysql scripts).
const Variables kMySql56Variables{{u"innodb_large_prefix"_s, u"OFF"_s}};
const Variables kMySql57Variables{
    {u"innodb_large_prefix"_s, u"ON"_s},
    {u"innodb_default_row_format"_s, u"dynamic"_s},
    {u"sql_mode"_s, u"STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE"_s}};
const Variables kMySql8Variables{
    {u"innodb_default_row_format"_s, u"dynamic"_s},
    {u"sql_mode"_s, u"STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE"_s}};

Variables withVariable(Variables variables, const QString &name, const QString &value)
{
    variables.insert(name, value);
    return variables;
}

} // namespace

class TestMysqlVerdicts : public QObject {
    Q_OBJECT

private slots:
    void character_set_check_depends_on_mysql_version_and_product_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<Variables>("variables");
        QTest::addColumn<QString>("characterSet");
        QTest::addColumn<ProbeStatus>("status");
        QTest::addColumn<QString>("words");
        const QString das300Id = u"wso2das-3.0.0"_s;
        const QString das310Id = u"wso2das-3.1.0"_s;
        QTest::newRow("5.6 latin1")
            << das300Id << kMySql56Variables << u"latin1"_s << kPassed << QString();
        QTest::newRow("5.6 utf8") << das300Id << kMySql56Variables << u"utf8"_s << kFailed
                                  << u"1071"_s;
        QTest::newRow("5.6 utf8, 3.1.0")
            << das310Id << kMySql56Variables << u"utf8"_s << kFailed << u"1071"_s;
        QTest::newRow("5.7 utf8mb4, 3.1.0")
            << das310Id << kMySql57Variables << u"utf8mb4"_s << kPassed << QString();
        QTest::newRow("8 utf8mb4, 3.1.0")
            << das310Id << kMySql8Variables << u"utf8mb4"_s << kPassed << QString();
        QTest::newRow("8 utf8mb4, 3.0.0")
            << das300Id << kMySql8Variables << u"utf8mb4"_s << kWarned << u"expects latin1"_s;
        QTest::newRow("5.7 with short keys")
            << das310Id << withVariable(kMySql57Variables, u"innodb_large_prefix"_s, u"OFF"_s)
            << u"utf8mb4"_s << kFailed << u"1071"_s;
        QTest::newRow("5.7 with compact rows")
            << das310Id
            << withVariable(kMySql57Variables, u"innodb_default_row_format"_s, u"compact"_s)
            << u"utf8mb4"_s << kFailed << u"1709"_s;
        // With utf8mb4, a row of EI's record tables exceeds MySQL's row size limit.
        QTest::newRow("8 utf8mb4, EI")
            << u"wso2ei-6.3.0"_s << kMySql8Variables << u"utf8mb4"_s << kFailed << u"1118"_s;
        QTest::newRow("8 latin1, EI")
            << u"wso2ei-6.3.0"_s << kMySql8Variables << u"latin1"_s << kPassed << QString();
    }
    void character_set_check_depends_on_mysql_version_and_product()
    {
        QFETCH(const QString, product);
        QFETCH(const Variables, variables);
        QFETCH(const QString, characterSet);
        QFETCH(const QString, words);
        const ProbeInput input = makeProbeInput(product);
        const CheckResult verdict =
            checkCharacterSets(input, makeServer(input, u"8.0.36"_s, variables, characterSet));
        QTEST(verdict.status, "status");
        QVERIFY2(verdict.summary.contains(words), qPrintable(verdict.summary));
        QVERIFY(verdict.status == kPassed || !verdict.hint.isEmpty());
    }

    void character_set_passes_with_a_hint_for_non_latin_names_data()
    {
        QTest::addColumn<QString>("characterSet");
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("hint");
        const QString utf8Parameters = u"useSSL=false&characterEncoding=UTF-8"_s;
        QTest::newRow("latin1") << u"latin1"_s << utf8Parameters << u"CHARACTER SET utf8"_s;
        QTest::newRow("utf8") << u"utf8"_s << utf8Parameters << QString();
        QTest::newRow("utf8, and a connection in the server's latin1")
            << u"utf8"_s << u"useSSL=false"_s << u"characterEncoding=UTF-8"_s;
    }
    void character_set_passes_with_a_hint_for_non_latin_names()
    {
        QFETCH(const QString, characterSet);
        QFETCH(const QString, options);
        QFETCH(const QString, hint);
        ProbeInput input = makeProbeInput(u"wso2das-3.1.0"_s);
        input.plan.connection().urlOptions = options;
        MySqlServer server = makeServer(input, u"5.7.42"_s, kMySql57Variables);
        server.schemas[u"userdb"_s].characterSet = characterSet;
        const CheckResult verdict = checkCharacterSets(input, server);
        QCOMPARE(verdict.status, kPassed);
        QVERIFY2(hint.isEmpty() ? verdict.hint.isEmpty() : verdict.hint.contains(hint),
                 qPrintable(verdict.hint));
    }

    void partly_created_tables_are_reported()
    {
        const ProbeInput input = makeProbeInput(u"wso2das-3.1.0"_s);
        MySqlServer server = makeServer(input, u"8.0.36"_s, kMySql8Variables);
        server.tables[u"regdb"_s] = {u"REG_PATH"_s};
        const CheckResult verdict = checkServerSettings(input, server);
        QVERIFY2(verdict.summary.contains(u"regdb contains only some of its tables"_s),
                 qPrintable(verdict.summary));
        QVERIFY2(verdict.hint.contains(u"Drop regdb"_s), qPrintable(verdict.hint));
    }

    void das_3_0_0_fails_with_a_utf8mb4_event_store_data()
    {
        QTest::addColumn<QString>("characterSet");
        QTest::addColumn<ProbeStatus>("status");
        QTest::newRow("utf8") << u"utf8"_s << kPassed;
        QTest::newRow("utf8mb4") << u"utf8mb4"_s << kFailed;
    }
    void das_3_0_0_fails_with_a_utf8mb4_event_store()
    {
        QFETCH(const QString, characterSet);
        const ProbeInput input = makeProbeInput(u"wso2das-3.0.0"_s, EventStoreKind::Database);
        MySqlServer server = makeServer(input, u"5.7.42"_s, kMySql57Variables);
        server.schemas[u"events"_s].characterSet = characterSet;
        const CheckResult verdict = checkCharacterSets(input, server);
        QTEST(verdict.status, "status");
        QCOMPARE(verdict.summary.contains(u"events is utf8mb4"_s), verdict.status == kFailed);
        QCOMPARE(verdict.summary.contains(u"1071"_s), verdict.status == kFailed);
    }

    void harmful_server_settings_are_reported_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<Variables>("variables");
        QTest::addColumn<ProbeStatus>("status");
        QTest::addColumn<QString>("words");
        QTest::addColumn<QString>("hint");
        const QString das300Id = u"wso2das-3.0.0"_s;
        const QString das310Id = u"wso2das-3.1.0"_s;
        QTest::newRow("5.6") << das310Id << kMySql56Variables << kPassed << QString()
                             << u"dbscripts/mysql.sql"_s;
        QTest::newRow("8, 3.1.0")
            << das310Id << kMySql8Variables << kWarned << u"1067"_s
            << u"still create the tables. By hand, run dbscripts/mysql5.7.sql"_s;
        QTest::newRow("8, 3.0.0") << das300Id << kMySql8Variables << kWarned << u"1067"_s
                                  << u"SET SESSION sql_mode=''"_s;
        QTest::newRow("Galera") << das310Id
                                << Variables{{u"wsrep_on"_s, u"ON"_s},
                                             {u"wsrep_provider"_s, u"/usr/lib/libgalera_smm.so"_s}}
                                << kPassed << QString() << QString();
        QTest::newRow("Galera with MyISAM stores")
            << das300Id
            << Variables{{u"wsrep_on"_s, u"ON"_s}, {u"wsrep_provider"_s, u"/x/libgalera.so"_s}}
            << kFailed << u"MyISAM tables of the stores"_s << u"use InnoDB"_s;
        QTest::newRow("Galera that replicates MyISAM")
            << das300Id
            << Variables{{u"wsrep_on"_s, u"ON"_s},
                         {u"wsrep_provider"_s, u"/x/libgalera.so"_s},
                         {u"wsrep_mode"_s, u"REPLICATE_MYISAM"_s}}
            << kPassed << QString() << QString();
        QTest::newRow("Galera without a provider")
            << das300Id << Variables{{u"wsrep_on"_s, u"ON"_s}, {u"wsrep_provider"_s, u"none"_s}}
            << kPassed << QString() << QString();
        QTest::newRow("group replication")
            << das310Id << Variables{{u"group_replication_group_name"_s, u"aaaa-bbbb"_s}} << kFailed
            << u"Group replication refuses"_s << u"Let DAS Setup create the tables"_s;
        QTest::newRow("keys demanded")
            << das310Id << Variables{{u"sql_require_primary_key"_s, u"ON"_s}} << kFailed
            << u"without a primary key"_s << u"Let DAS Setup create the tables"_s;
        QTest::newRow("keys demanded and generated")
            << das310Id
            << Variables{{u"sql_require_primary_key"_s, u"ON"_s},
                         {u"sql_generate_invisible_primary_key"_s, u"ON"_s}}
            << kPassed << QString() << QString();
        const Variables myIsamDisabledVariables{
            {u"disabled_storage_engines"_s, u"MyISAM,BLACKHOLE"_s},
            {u"sql_mode"_s, u"NO_ENGINE_SUBSTITUTION"_s}};
        QTest::newRow("MyISAM disabled") << das300Id << myIsamDisabledVariables << kFailed
                                         << u"MyISAM is disabled"_s << u"use InnoDB"_s;
        QTest::newRow("MyISAM disabled, but replaced")
            << das300Id << withVariable(myIsamDisabledVariables, u"sql_mode"_s, {}) << kPassed
            << QString() << QString();
        QTest::newRow("MyISAM disabled, unused")
            << das310Id << myIsamDisabledVariables << kPassed << QString() << QString();
        QTest::newRow("read-only for all") << das310Id << Variables{{u"super_read_only"_s, u"ON"_s}}
                                           << kFailed << u"read-only"_s << u"primary server"_s;
    }
    void harmful_server_settings_are_reported()
    {
        QFETCH(const QString, product);
        QFETCH(const Variables, variables);
        QFETCH(const QString, words);
        QFETCH(const QString, hint);
        const ProbeInput input = makeProbeInput(product);
        const CheckResult verdict =
            checkServerSettings(input, makeServer(input, u"8.0.36"_s, variables));
        QTEST(verdict.status, "status");
        QVERIFY2(verdict.summary.contains(words), qPrintable(verdict.summary));
        QVERIFY2(verdict.hint.contains(hint), qPrintable(verdict.hint));
    }

    void table_script_is_reported_for_each_database()
    {
        const ProbeInput input = makeProbeInput(u"wso2das-3.1.0"_s);
        const QVariantMap tables =
            checkServerSettings(input, makeServer(input, u"8.0.36"_s, kMySql8Variables))
                .details.value(u"tables"_s)
                .toMap();
        QCOMPARE(tables[u"regdb"_s].toString(), u"dbscripts/mysql5.7.sql"_s);
        QCOMPARE(tables[u"metrics"_s].toString(), u"dbscripts/metrics/mysql.sql"_s);
        QCOMPARE(tables[u"analytics_processed_data_store"_s].toString(), u"server"_s);
    }

    void clock_difference_is_reported_data()
    {
        QTest::addColumn<qint64>("ahead");
        QTest::addColumn<QString>("words");
        QTest::newRow("synchronized") << qint64(-30) << u"server settings are correct"_s;
        QTest::newRow("ahead") << qint64(90) << u"90 s ahead of this computer's"_s;
        QTest::newRow("behind") << qint64(-90) << u"90 s behind this computer's"_s;
    }
    void clock_difference_is_reported()
    {
        const ProbeInput input = makeProbeInput(u"wso2das-3.1.0"_s);
        MySqlServer server = makeServer(input, u"5.6.51"_s, kMySql56Variables);
        QFETCH(const qint64, ahead);
        QFETCH(const QString, words);
        server.clockAheadSeconds = ahead;
        const CheckResult verdict = checkServerSettings(input, server);
        QVERIFY2(verdict.summary.contains(words), qPrintable(verdict.summary));
    }

    void connection_limit_is_compared_with_the_needed_connections_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<EventStoreKind>("kind");
        QTest::addColumn<int>("allowed");
        QTest::addColumn<ProbeStatus>("status");
        QTest::addColumn<int>("needed");
        QTest::addColumn<int>("advised");
        const QString das300Id = u"wso2das-3.0.0"_s;
        const QString das310Id = u"wso2das-3.1.0"_s;
        // The expected numbers assume seven nodes with 50 connections in each connection pool. The
        // simulated server already has 12 open connections, one of which is DAS Setup's own.
        QTest::newRow("HBase") << das310Id << EventStoreKind::HBase << 151 << kWarned << 1750
                               << 1800;
        QTest::newRow("MySQL") << das310Id << EventStoreKind::Database << 151 << kWarned << 2100
                               << 2200;
        QTest::newRow("MySQL with the file system of 3.0.0")
            << das300Id << EventStoreKind::Database << 151 << kWarned << 2450 << 2500;
        QTest::newRow("just enough")
            << das310Id << EventStoreKind::HBase << 1761 << kPassed << 1750 << 0;
        QTest::newRow("one too few")
            << das310Id << EventStoreKind::HBase << 1760 << kWarned << 1750 << 1800;
    }
    void connection_limit_is_compared_with_the_needed_connections()
    {
        QFETCH(const QString, product);
        QFETCH(const EventStoreKind, kind);
        QFETCH(const int, allowed);
        const ProbeInput input = makeProbeInput(product, kind);
        MySqlServer server =
            makeServer(input, u"8.0.36"_s, {{u"max_connections"_s, QString::number(allowed)}});
        server.status.insert(u"threads_connected"_s, u"12"_s);
        const CheckResult verdict = checkConnectionLimits(input, server);
        QTEST(verdict.status, "status");
        QVERIFY(verdict.facts.connections);
        QTEST(verdict.facts.connections->needed, "needed");
        QTEST(verdict.facts.connections->advised, "advised");
        QFETCH(const int, advised);
        QCOMPARE(verdict.hint.contains(QString::number(advised)), verdict.status == kWarned);
    }

    /// The rows record how real drivers behaved with real servers: Connector/J 5.1.38 to 26.10.0
    /// with MySQL 5.7.22 to 9.7.4 and MariaDB 10.11 to 11.8.
    void driver_is_checked_against_the_server_version_data()
    {
        QTest::addColumn<QString>("greeting");
        QTest::addColumn<QString>("tlsVersions");
        QTest::addColumn<QString>("jar");
        QTest::addColumn<QString>("options");
        QTest::addColumn<ProbeStatus>("status");
        QTest::addColumn<QString>("words");
        const QString driver5138 = u"mysql-connector-java-5.1.38.jar"_s;
        const QString driver5146 = u"C:\\jars\\mysql-connector-java-5.1.46-bin.jar"_s;
        const QString driver5149 = u"/jars/mysql-connector-java-5.1.49.jar"_s;
        const QString driver8 = u"mysql-connector-j-8.0.33.jar"_s;
        const QString tlsOffParameters = u"useSSL=false"_s;
        const QString tlsOnParameters = u"useSSL=true&verifyServerCertificate=false"_s;
        const QString tlsOnWithProtocol = tlsOnParameters + u"&enabledTLSProtocols=TLSv1.2"_s;
        const QString tlsOffWithKeyRetrieval = u"useSSL=false&allowPublicKeyRetrieval=true"_s;
        const QString modernTlsVersions = u"TLSv1.2,TLSv1.3"_s;
        const QString legacyTlsVersions = u"TLSv1,TLSv1.1,TLSv1.2"_s;
        const auto addRow = [](const char *name, const QString &greeting, const QString &tls,
                               const QString &jar, const QString &options, ProbeStatus status,
                               const QString &words = {}) {
            QTest::newRow(name) << greeting << tls << jar << options << status << words;
        };
        addRow("5.7, no TLS parameters, 5.1.38", u"5.7.44"_s, legacyTlsVersions, driver5138, {},
               kWarned, u"since 8u291"_s);
        addRow("5.7, no TLS parameters, 5.1.46", u"5.7.44"_s, legacyTlsVersions, driver5146, {},
               kWarned, u"since 8u291"_s);
        addRow("5.7, no TLS parameters, 5.1.49", u"5.7.44"_s, legacyTlsVersions, driver5149, {},
               kPassed);
        addRow("5.7, no TLS parameters, 8", u"5.7.44"_s, legacyTlsVersions, driver8, {}, kPassed);
        addRow("5.7, no TLS parameters, no jar", u"5.7.44"_s, legacyTlsVersions, {}, {}, kWarned,
               u"Not every Connector/J can connect"_s);
        addRow("5.7, off, 5.1.38", u"5.7.44"_s, legacyTlsVersions, driver5138, tlsOffParameters,
               kPassed);
        addRow("5.7, off, no jar", u"5.7.44"_s, legacyTlsVersions, {}, tlsOffParameters, kPassed);
        addRow("8, 5.1.38", u"8.0.36"_s, modernTlsVersions, driver5138, tlsOffWithKeyRetrieval,
               kFailed, u"too old for MySQL 8.0.36"_s);
        addRow("8, 5.1.46", u"8.0.36"_s, modernTlsVersions, driver5146, {}, kPassed);
        addRow("8, off, 5.1.49", u"8.0.36"_s, modernTlsVersions, driver5149, tlsOffParameters,
               kWarned, u"caching_sha2_password"_s);
        addRow("8, off, 8", u"8.0.36"_s, modernTlsVersions, driver8, tlsOffParameters, kWarned,
               u"caching_sha2_password"_s);
        addRow("8, off with the key, 5.1.49", u"8.0.36"_s, modernTlsVersions, driver5149,
               tlsOffWithKeyRetrieval, kPassed);
        addRow("9.7, off with the key, 8", u"9.7.4"_s, modernTlsVersions, driver8,
               tlsOffWithKeyRetrieval, kPassed);
        addRow("9.7, off with the key, no jar", u"9.7.4"_s, modernTlsVersions, {},
               tlsOffWithKeyRetrieval, kWarned, u"every"_s);
        addRow("MariaDB 10, no TLS parameters, 5.1.38", u"5.5.5-10.11.6-MariaDB"_s,
               modernTlsVersions, driver5138, {}, kPassed);
        addRow("MariaDB 10, on, 5.1.49", u"5.5.5-10.11.6-MariaDB"_s, modernTlsVersions, driver5149,
               tlsOnParameters, kFailed, u"too old"_s);
        addRow("MariaDB 10, TLS on with protocol, 5.1.49", u"5.5.5-10.11.6-MariaDB"_s,
               modernTlsVersions, driver5149, tlsOnWithProtocol, kPassed);
        addRow("MariaDB 10, TLS on with protocol, 5.1.38", u"5.5.5-10.11.6-MariaDB"_s,
               modernTlsVersions, driver5138, tlsOnWithProtocol, kFailed, u"too old"_s);
        addRow("MariaDB 11, no TLS parameters, 5.1.38", u"11.8.9-MariaDB"_s, modernTlsVersions,
               driver5138, {}, kFailed, u"too old for MariaDB 11.8.9"_s);
        addRow("MariaDB 11, off, 5.1.38", u"11.8.9-MariaDB"_s, modernTlsVersions, driver5138,
               tlsOffParameters, kPassed);
        addRow("MariaDB 11, no TLS parameters, 5.1.46", u"11.8.9-MariaDB"_s, modernTlsVersions,
               driver5146, {}, kPassed);
    }
    void driver_is_checked_against_the_server_version()
    {
        QFETCH(const QString, greeting);
        QFETCH(const QString, tlsVersions);
        QFETCH(const QString, jar);
        QFETCH(const QString, words);
        ProbeInput input = makeProbeInput(u"wso2das-3.1.0"_s);
        DatabaseConnection &mysql = input.plan.connection();
        QFETCH(const QString, options);
        mysql.driverJar = jar;
        mysql.driverClass =
            jar.contains(u"-8."_s) ? u"com.mysql.cj.jdbc.Driver"_s : u"com.mysql.jdbc.Driver"_s;
        mysql.urlOptions = options;
        MySqlServer server = makeServer(input, greeting, {{u"tls_version"_s, tlsVersions}});
        MySqlGreeting serverGreeting;
        serverGreeting.version = server.version;
        serverGreeting.offersTls = true;
        server.isEncrypted = usesTls(mysql, serverGreeting);
        server.authPlugin = server.version.isMySqlAtLeast(8, 0) ? u"caching_sha2_password"_s
                                                                : u"mysql_native_password"_s;
        const CheckResult verdict = checkJdbcDriver(input, server);
        QTEST(verdict.status, "status");
        QVERIFY2(verdict.summary.contains(words), qPrintable(verdict.summary));
        QCOMPARE(verdict.hint.isEmpty(), verdict.status == kPassed);
    }

    void driver_jar_without_the_driver_class_fails_data()
    {
        QTest::addColumn<QString>("driverClass");
        QTest::addColumn<QString>("jar");
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("words");
        const QString mariaDbClass = u"org.mariadb.jdbc.Driver"_s;
        const QString mariaDbParameters = u"permitMysqlScheme=true&useMysqlMetadata=true"_s;
        QTest::newRow("none") << QString() << QString() << QString() << u"has no driver class"_s;
        QTest::newRow("Connector/J 8 class in a 5.1 jar")
            << u"com.mysql.cj.jdbc.Driver"_s << u"mysql-connector-java-5.1.49.jar"_s << QString()
            << u"does not contain the class"_s;
        QTest::newRow("MySQL class in a MariaDB jar")
            << u"com.mysql.jdbc.Driver"_s << u"mariadb-java-client-2.7.12.jar"_s
            << mariaDbParameters << u"does not contain the class"_s;
        QTest::newRow("MariaDB driver without its URL parameters")
            << mariaDbClass << u"mariadb-java-client-3.5.11.jar"_s << u"useMysqlMetadata=true"_s
            << u"requires URL parameters"_s;
        QTest::newRow("MariaDB driver with its URL parameters")
            << mariaDbClass << u"mariadb-java-client-3.5.11.jar"_s << mariaDbParameters
            << QString();
        QTest::newRow("MariaDB driver 2.3 needs no parameters")
            << mariaDbClass << u"mariadb-java-client-2.3.0.jar"_s << QString() << QString();
        QTest::newRow("MariaDB driver 1.8 is too old")
            << mariaDbClass << u"mariadb-java-client-1.8.0.jar"_s << mariaDbParameters
            << u"is not supported"_s;
        QTest::newRow("MariaDB driver 4 is too new")
            << mariaDbClass << u"mariadb-java-client-4.0.0.jar"_s << mariaDbParameters
            << u"is not supported"_s;
    }
    void driver_jar_without_the_driver_class_fails()
    {
        QFETCH(const QString, driverClass);
        QFETCH(const QString, jar);
        QFETCH(const QString, options);
        QFETCH(const QString, words);
        ProbeInput input = makeProbeInput(u"wso2das-3.1.0"_s);
        input.plan.connection().driverClass = driverClass;
        input.plan.connection().driverJar = jar;
        input.plan.connection().urlOptions = options;
        const CheckResult verdict =
            checkJdbcDriver(input, makeServer(input, u"5.5.5-10.11.6-MariaDB"_s, {}));
        QCOMPARE(verdict.status, words.isEmpty() ? kPassed : kFailed);
        QVERIFY2(verdict.summary.contains(words), qPrintable(verdict.summary));
    }

    void database_name_differing_only_in_case_is_pointed_out()
    {
        const ProbeInput input = makeProbeInput(u"wso2das-3.1.0"_s);
        MySqlServer server = makeServer(input, u"8.0.36"_s, kMySql8Variables);
        server.schemas.insert(u"UserDB"_s, server.schemas.take(u"userdb"_s));
        const CheckResult verdict = checkDatabasesExist(input, server);
        QCOMPARE(verdict.status, kFailed);
        QVERIFY2(verdict.hint.startsWith(u"The server has UserDB"_s), qPrintable(verdict.hint));
        QVERIFY2(verdict.hint.contains(u"ON `userdb`.* TO 'das'@'%'"_s), qPrintable(verdict.hint));
    }
};

const test::Registration<TestMysqlVerdicts> registration;

} // namespace das::tst_mysqlverdicts

#include "tst_mysqlverdicts.moc"
