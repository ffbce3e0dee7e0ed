#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/probecatalog.h"
#include "support/mariadbserver.h"
#include "support/postgresprocess.h"
#include "support/proberun.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_charactersets {

namespace {

/// Returns `count` column definitions of `type`, named c0, c1 and so on.
QString columns(int count, const QString &type)
{
    QStringList definitions;
    for (int i = 0; i < count; ++i)
        definitions.append(u"c%1 %2"_s.arg(i).arg(type));
    return definitions.join(u", "_s);
}

/// Returns statements that create and fill a table with the longest key, the widest row or the
/// names that `purpose` has (facts: databases, character sets).
QStringList typicalStatements(const QString &purpose)
{
    if (purpose == "statistics"_L1)
        return {
            u"CREATE TABLE shared.API_REQUEST_SUMMARY (%1, PRIMARY KEY (c0, c1, c2, c3, c4, c5, c6, c7))"_s
                .arg(columns(8, u"VARCHAR(254) DEFAULT ''"_s)),
            u"INSERT INTO shared.API_REQUEST_SUMMARY (c0) VALUES ('ada'), ('Ada'), ('张伟')"_s};
    if (purpose == "geolocation"_L1)
        return {u"CREATE TABLE shared.LOCATION (city_name VARCHAR(1000))"_s,
                u"INSERT INTO shared.LOCATION VALUES ('Łódź'), ('北京')"_s};
    if (purpose == "processedData"_L1)
        return {u"CREATE TABLE shared.ANX___a (%1)"_s.arg(columns(10, u"VARCHAR(4000)"_s))};
    return {u"CREATE TABLE shared.%1_table (path VARCHAR(750) PRIMARY KEY)"_s.arg(purpose)};
}

} // namespace

/// Tests that a database is created and tested for all its purposes, on real servers.
class TestCharacterSets : public QObject {
    Q_OBJECT

    test::MariaDbServer m_mariaDb;
    ProbeInput m_input;

    /// Puts `purposes`, such as "users", into the database "shared".
    void share(const QStringList &purposes)
    {
        for (const QString &purpose : purposes)
            setValueAt(m_input.plan, u"databases/%1/name"_s.arg(purpose), u"shared"_s);
    }

    ProbeReport encodingReport() const
    {
        return test::reportForCheck(test::runProbeTask(databaseTestTasks(m_input).first(), 60s),
                                    u"encoding"_s);
    }

    bool arePlacesMissing() const
    {
        return test::reportForCheck(test::runProbeTask(databaseTestTasks(m_input).first(), 60s),
                                    u"databases"_s)
            .summary.contains("no tables of places"_L1);
    }

    QString characterSetOfSharedDatabase()
    {
        return m_mariaDb
            .rows(u"SELECT DEFAULT_CHARACTER_SET_NAME FROM information_schema.SCHEMATA WHERE "
                  "SCHEMA_NAME = 'shared'"_s)
            .value(0)
            .value(0);
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        QVERIFY2(m_mariaDb.start(), m_mariaDb.output().constData());
        QVERIFY(m_mariaDb.execute({u"CREATE USER das@127.0.0.1 IDENTIFIED BY 'secret'"_s,
                                   u"GRANT ALL PRIVILEGES ON *.* TO das@127.0.0.1"_s}));
    }

    void init()
    {
        const QString product = u"wso2am-analytics-2.2.0"_s;
        m_input = {samplePlan(Pattern::MinimumHa, product),
                   profileById(product),
                   {{kDatabasePasswordName, u"secret"_s}}};
        m_mariaDb.configurePlan(m_input.plan, u"das"_s);
        m_input.plan.connection().urlOptions = u"useSSL=false&characterEncoding=UTF-8"_s;
        QVERIFY(m_mariaDb.execute({u"DROP DATABASE IF EXISTS shared"_s}));
    }

    void new_mysql_database_suits_all_its_purposes_data()
    {
        QTest::addColumn<QString>("characterSet");
        QTest::newRow("processedData") << u"latin1"_s;
        QTest::newRow("users processedData") << u"latin1"_s;
        QTest::newRow("processedData statistics") << u"binary"_s;
        QTest::newRow("registry metrics statistics") << u"binary"_s;
        QTest::newRow("statistics geolocation") << u"binary"_s;
        QTest::newRow("geolocation") << u"utf8mb4"_s;
        QTest::newRow("users geolocation") << u"utf8mb3"_s;
        QTest::newRow("processedData geolocation") << u"binary"_s;
    }
    void new_mysql_database_suits_all_its_purposes()
    {
        const QStringList purposes = QString::fromLatin1(QTest::currentDataTag()).split(u' ');
        share(purposes);
        QVERIFY_OK(createMissingDatabases(m_input));
        QTEST(characterSetOfSharedDatabase(), "characterSet");
        QCOMPARE(encodingReport().status, State::Passed);
        for (const QString &purpose : purposes)
            QVERIFY(m_mariaDb.execute(typicalStatements(purpose)));
        QCOMPARE(encodingReport().status, State::Passed);
    }

    void existing_mysql_database_is_tested_for_each_purpose_data()
    {
        QTest::addColumn<QString>("characterSet");
        QTest::addColumn<State>("status");
        QTest::newRow("processedData statistics") << u"latin1"_s << State::Warning;
        QTest::newRow("metrics geolocation") << u"latin1"_s << State::Warning;
        QTest::newRow("users statistics") << u"utf8mb3"_s << State::Error;
        QTest::newRow("users processedData") << u"utf8mb3"_s << State::Error;
    }
    void existing_mysql_database_is_tested_for_each_purpose()
    {
        QFETCH(const QString, characterSet);
        share(QString::fromLatin1(QTest::currentDataTag()).split(u' '));
        QVERIFY(m_mariaDb.execute({u"CREATE DATABASE shared CHARACTER SET "_s + characterSet}));
        QVERIFY_OK(createMissingDatabases(m_input));
        QCOMPARE(characterSetOfSharedDatabase(), characterSet);
        const ProbeReport report = encodingReport();
        QTEST(report.status, "status");
        QVERIFY(m_mariaDb.execute({report.hint.section(u": "_s, 1)}));
        QCOMPARE(encodingReport().status, State::Passed);
    }

    void latin1_places_get_a_conversion()
    {
        share({u"geolocation"_s});
        QVERIFY_OK(createMissingDatabases(m_input));
        const QStringList statements = typicalStatements(u"geolocation"_s);
        QVERIFY(m_mariaDb.execute({u"CREATE TABLE shared.OTHER (ID INT)"_s}));
        QVERIFY(arePlacesMissing());
        QVERIFY(m_mariaDb.execute({statements.first() + u" CHARACTER SET latin1"_s}));
        QVERIFY(!arePlacesMissing());
        const ProbeReport report = encodingReport();
        QCOMPARE(report.status, State::Warning);
        QVERIFY(m_mariaDb.execute({report.hint.section(u": "_s, 1), statements.last()}));
        QCOMPARE(encodingReport().status, State::Passed);
    }

    void utf8mb4_statistics_are_judged_by_their_tables()
    {
        share({u"statistics"_s});
        QVERIFY(m_mariaDb.execute(
            {u"CREATE DATABASE shared CHARACTER SET utf8mb4"_s,
             u"CREATE TABLE shared.API_LAST_ACCESS_TIME_SUMMARY (api VARCHAR(254) PRIMARY KEY) COLLATE utf8mb4_bin"_s}));
        QCOMPARE(encodingReport().status, State::Error);
        QVERIFY(m_mariaDb.execute(
            {u"CREATE TABLE shared.API_REQUEST_SUMMARY (userId VARCHAR(4) PRIMARY KEY) COLLATE utf8mb4_bin"_s,
             u"INSERT INTO shared.API_REQUEST_SUMMARY VALUES ('欧阳娜娜')"_s}));
        QCOMPARE(encodingReport().status, State::Passed);

        QVERIFY(m_mariaDb.execute(
            {u"ALTER TABLE shared.API_REQUEST_SUMMARY CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci"_s}));
        const ProbeReport report = encodingReport();
        QCOMPARE(report.status, State::Warning);
        QCOMPARE(report.summary,
                 u"In shared, names that differ only in case overwrite each other's counts"_s);
        QVERIFY(m_mariaDb.execute(report.details.value(u"conversion"_s).toStringList()));
        QCOMPARE(m_mariaDb.rows(u"SELECT * FROM shared.API_REQUEST_SUMMARY"_s),
                 QList<QStringList>{{u"欧阳娜娜"_s}});
        QCOMPARE(encodingReport().status, State::Passed);
    }

    void postgresql_with_a_latin1_default_gets_databases_for_any_name()
    {
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL is not installed");
        test::PostgresProcess server;
        QVERIFY2(server.start({}), server.output().constData());
        QVERIFY(
            !server
                 .run(
                     {u"CREATE ROLE das LOGIN CREATEDB PASSWORD 'secret'"_s,
                      u"ALTER DATABASE template1 IS_TEMPLATE false"_s, u"DROP DATABASE template1"_s,
                      u"CREATE DATABASE template1 TEMPLATE template0 ENCODING 'LATIN1' IS_TEMPLATE true"_s,
                      u"CREATE DATABASE shared OWNER das"_s})
                 .isEmpty());
        server.configurePlan(m_input.plan, u"das"_s);
        m_input.plan.databases.local = {.isEmbedded = true};
        share({u"processedData"_s});
        QVERIFY_OK(createMissingDatabases(m_input));
        QCOMPARE(server.run({u"SHOW server_encoding"_s}, u"statdb"_s), "done\nUTF8\n");
        QCOMPARE(encodingReport().status, State::Passed);

        const ClusterPlan plan = m_input.plan;
        for (const QString &purpose : {u"statistics"_s, u"geolocation"_s}) {
            m_input.plan = plan;
            share({purpose});
            const ProbeReport report = encodingReport();
            QCOMPARE(report.status, State::Warning);
            QVERIFY2(report.summary.startsWith(u"shared (LATIN1)"_s), qPrintable(report.summary));
        }
        QVERIFY(arePlacesMissing());
        server.run({u"CREATE TABLE ip_location (ip TEXT)"_s}, u"shared"_s);
        QVERIFY(!arePlacesMissing());
    }
};

const test::Registration<TestCharacterSets> registration;

} // namespace das::tst_charactersets

#include "tst_charactersets.moc"
