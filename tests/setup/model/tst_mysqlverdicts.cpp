#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/services/mysql/mysqldriver.h"
#include "setup/services/mysql/mysqltls.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_mysqlverdicts {

namespace {

using Variables = QMap<QString, QString>;

const auto kPassed = State::Passed;
const auto kWarned = State::Warning;
const auto kFailed = State::Error;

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
        QTest::addColumn<State>("status");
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
        QTest::addColumn<State>("status");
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
        QTest::addColumn<State>("status");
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
        QTest::addColumn<State>("status");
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

    /// None of these jars exists, so only the rules that need no run of the driver apply.
    /// tst_jdbcdrivers runs real drivers.
    void driver_that_was_not_run_never_passes_data()
    {
        QTest::addColumn<QString>("greeting");
        QTest::addColumn<QString>("version");
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("timeZone");
        QTest::addColumn<State>("status");
        QTest::addColumn<QString>("words");
        const auto addRow = [](const char *name, const QString &greeting, const QString &version,
                               const QString &options, const QString &timeZone, State status,
                               const QString &words) {
            QTest::newRow(name) << greeting << version << options << timeZone << status << words;
        };
        const QString usual = u"useSSL=false&allowPublicKeyRetrieval=true"_s;
        const QString notRun = u"was not run"_s;
        constexpr State kSkipped = State::NotChecked;
        addRow("usual", u"8.0.36"_s, u"5.1.49"_s, usual, u"CET"_s, kSkipped, notRun);
        addRow("old driver, MySQL 5.7", u"5.7.44"_s, u"5.1.38"_s, usual, u"CET"_s, kSkipped,
               notRun);
        addRow("old driver, MySQL 8", u"8.0.36"_s, u"5.1.38"_s, usual, u"CET"_s, kFailed,
               u"too old for MySQL 8.0.36"_s);
        addRow("no public key", u"8.0.36"_s, u"5.1.49"_s, u"useSSL=false"_s, u"UTC"_s, kWarned,
               u"caching_sha2_password"_s);
        addRow("winter", u"8.0.36"_s, u"8.0.22"_s, usual, u"CET"_s, kWarned, u"daylight saving"_s);
        addRow("winter, mended driver", u"8.0.36"_s, u"8.0.23"_s, usual, u"CET"_s, kSkipped,
               notRun);
        addRow("winter, zone in the URL", u"8.0.36"_s, u"8.0.22"_s,
               usual + u"&serverTimezone=Europe/Berlin"_s, u"CET"_s, kSkipped, notRun);
        addRow("no summer", u"8.0.36"_s, u"8.0.22"_s, usual, u"UTC"_s, kSkipped, notRun);
    }
    void driver_that_was_not_run_never_passes()
    {
        QFETCH(const QString, greeting);
        QFETCH(const QString, version);
        QFETCH(const QString, options);
        QFETCH(const QString, timeZone);
        QFETCH(const QString, words);
        ProbeInput input = makeProbeInput(u"wso2das-3.1.0"_s);
        input.plan.connection().driverJar = u"/jars/mysql-connector-java-%1.jar"_s.arg(version);
        input.plan.connection().urlOptions = options;
        MySqlServer server = makeServer(
            input, greeting, {{u"time_zone"_s, u"SYSTEM"_s}, {u"system_time_zone"_s, timeZone}});
        server.authPlugin = server.version.isMySqlAtLeast(8, 0) ? u"caching_sha2_password"_s
                                                                : u"mysql_native_password"_s;
        const CheckResult verdict =
            testMySqlDriver(ProbeRun({}, std::chrono::seconds(1), {}), input, server).result;
        QTEST(verdict.status, "status");
        QVERIFY2(verdict.summary.contains(words), qPrintable(verdict.summary));
        QVERIFY(!verdict.hint.isEmpty());
    }

    void working_encryption_keeps_a_demanded_verification_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::newRow("new plan") << u"useSSL=false&allowPublicKeyRetrieval=true&a=b"_s
                                  << u"a=b&sslMode=REQUIRED"_s;
        QTest::newRow("none") << QString() << u"sslMode=REQUIRED"_s;
        QTest::newRow("unverified")
            << u"useSSL=true&verifyServerCertificate=false"_s << u"sslMode=REQUIRED"_s;
        QTest::newRow("verified by 5.1") << u"useSSL=true"_s << u"sslMode=VERIFY_CA"_s;
        QTest::newRow("MariaDB's spelling")
            << u"sslMode=verify-full"_s << u"sslMode=VERIFY_IDENTITY"_s;
    }
    void working_encryption_keeps_a_demanded_verification()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QCOMPARE(withWorkingEncryption(before, true), after + u"&fallbackToSystemKeyStore=false"_s);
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
