#include "base/plan/databases.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/change/settingeffects.h"
#include "setup/output/databasescript.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/rules/validate.h"
#include "support/editedhomes.h"
#include "support/resultmacros.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_databasetypes {

namespace {

const DatabaseType &databaseTypeNamed(QLatin1StringView name)
{
    return *std::ranges::find(databaseTypes(), name, &DatabaseType::name);
}

/// Returns the two-node sample plan with a database server of the type `name`.
ClusterPlan planWithDatabaseType(const QString &name)
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    DatabaseConnection &connection = plan.connection();
    connection.type = &*std::ranges::find(databaseTypes(), name, &DatabaseType::name);
    connection.port = connection.type->port;
    connection.user = u"wso2"_s;
    connection.urlOptions.clear();
    connection.driverClass = connection.type->driverClassNames.front();
    if (connection.type->usesUserSchemasAsDatabases)
        connection.service = u"das"_s;
    return plan;
}

} // namespace

/// Tests the differences between the database types against the syntax in each server's manual.
class TestDatabaseTypes : public QObject {
    Q_OBJECT

private slots:
    void default_names_fit_every_version_of_oracle_and_stay_different()
    {
        ClusterPlan plan = planWithDatabaseType(u"oracle"_s);
        plan.name = u"orders of the northern region"_s;
        const QString first = suggestLocalDatabaseName(plan, 0);
        const QString second = suggestLocalDatabaseName(plan, 1);
        QVERIFY(first.size() == 30 && second.size() == 30 && first != second);
    }

    void sql_of_oracle_stops_at_an_error_and_ends_by_itself()
    {
        const ClusterPlan plan = planWithDatabaseType(u"oracle"_s);
        const QString sql = createDatabasesSql(*profileById(plan.product), plan);
        QVERIFY(sql.indexOf("WHENEVER SQLERROR EXIT FAILURE"_L1) < sql.indexOf("CREATE USER"_L1));
        QCOMPARE(sql.count("IF user_count = 0 THEN"_L1), sql.count("CREATE USER"_L1));
        QVERIFY(sql.endsWith("\nEXIT\n"_L1));
    }

    void url_loses_its_secrets_and_nothing_else_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("expected");
        const auto addRow = [](const char *url, const char *expected = nullptr) {
            QTest::newRow(url) << QString::fromLatin1(url)
                               << QString::fromLatin1(expected != nullptr ? expected : url);
        };
        addRow("https://das:a/b@c@svn/repo", "https://das@svn/repo");
        addRow("jdbc:mysql://db/a?password1=x&useSSL=false&pwd=y",
               "jdbc:mysql://db/a?useSSL=false");
        addRow("jdbc:mysql://(host=db,password=x)/a", "jdbc:mysql://(host=db)/a");
        addRow("jdbc:mysql://address=(host=db)(password=x)/a", "jdbc:mysql://address=(host=db)/a");
        addRow("jdbc:sqlserver://db;password={a;b}}c};accessToken=x;a=b",
               "jdbc:sqlserver://db;a=b");
        addRow("jdbc:db2://db:50000/a:password=x;", "jdbc:db2://db:50000/a");
        addRow("jdbc:oracle:thin:das/\"a b\"@//db:1521/a", "jdbc:oracle:thin:das@//db:1521/a");
        addRow("jdbc:oracle:thin:@//db:1521/a");
        addRow("jdbc:sqlserver://db:1433;user=das@db");
        addRow("jdbc:mysql://db/a?user=das@db");
        addRow("jdbc:mysql://a:3306,b:3306/a?user=das@db");
        addRow("jdbc:postgresql://[::1]:5432/a?user=das@db");
    }
    void url_loses_its_secrets_and_nothing_else()
    {
        QFETCH(QString, url);
        QTEST(withoutUrlPassword(url), "expected");
    }

    void jdbc_urls_have_the_format_of_each_driver_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("url");
        QTest::newRow("MySQL") << u"mysql"_s << u"jdbc:mysql://db:3306/userdb?a=b"_s;
        QTest::newRow("PostgreSQL") << u"postgresql"_s << u"jdbc:postgresql://db:5432/userdb?a=b"_s;
        QTest::newRow("Oracle") << u"oracle"_s << u"jdbc:oracle:thin:@db:1521/das"_s;
        QTest::newRow("SQL Server")
            << u"sqlserver"_s << u"jdbc:sqlserver://db:1433;databaseName=userdb;a=b"_s;
    }
    void jdbc_urls_have_the_format_of_each_driver()
    {
        QFETCH(const QString, type);
        ClusterPlan plan = planWithDatabaseType(type);
        plan.connection().host = u"db"_s;
        plan.connection().urlOptions = u"a=b"_s;
        QTEST(jdbcUrl(plan, plan.databases.users), "url");
        plan.connection().url = u"jdbc:x:{database}"_s;
        QCOMPARE(jdbcUrl(plan, plan.databases.users), u"jdbc:x:userdb"_s);
    }

    void sid_instance_and_schema_appear_in_the_url()
    {
        DatabaseConnection oracle;
        changeDatabaseType(oracle, databaseTypeNamed("oracle"_L1));
        oracle.host = u"db"_s;
        oracle.sid = u"ORCL"_s;
        QCOMPARE(jdbcUrl(oracle, {}), u"jdbc:oracle:thin:@db:1521:ORCL"_s);
        DatabaseConnection sqlExpressConnection;
        changeDatabaseType(sqlExpressConnection, databaseTypeNamed("sqlserver"_L1));
        sqlExpressConnection.host = u"db"_s;
        sqlExpressConnection.urlOptions.clear();
        sqlExpressConnection.instance = u"SQLEXPRESS"_s;
        QCOMPARE(jdbcUrl(sqlExpressConnection, u"x"_s),
                 u"jdbc:sqlserver://db\\SQLEXPRESS;databaseName=x"_s);
        ClusterPlan plan = planWithDatabaseType(u"postgresql"_s);
        plan.databases.users.schema = u"users"_s;
        QVERIFY(jdbcUrl(plan, plan.databases.users).endsWith("/userdb?currentSchema=users"_L1));
        QCOMPARE(quotedIdentifier(databaseTypeNamed("sqlserver"_L1), u"a]b"_s), u"[a]]b]"_s);
    }

    void database_type_round_trips_through_plan_and_homes_data()
    {
        QTest::addColumn<QString>("type");
        for (const DatabaseType &type : databaseTypes())
            QTest::newRow(type.title.data()) << QString(type.name);
    }
    /// The plan survives saving and loading, the nodes get the driver and URL of the database type,
    /// and a second deployment changes nothing.
    void database_type_round_trips_through_plan_and_homes()
    {
        QFETCH(const QString, type);
        const ClusterPlan plan = planWithDatabaseType(type);
        const Result<ClusterPlan> reloadedPlan = planFromJson(planToJson(plan), u"x.dasplan"_s);
        QVERIFY_OK(reloadedPlan);
        QCOMPARE(*reloadedPlan, plan);
        for (const Issue &issue : validate(plan, profileById(plan.product), {}))
            QVERIFY2(issue.severity != Severity::Error, qPrintable(issue.message));

        const test::InMemoryHomes homes(plan);
        const QString master = QString::fromUtf8(
            homes.bytes(0, u"repository/conf/datasources/master-datasources.xml"_s));
        const DatabaseType &expectedType = *plan.connection().type;
        QCOMPARE(master.count(u"<url>"_s + expectedType.scheme), 3);
        QCOMPARE(master.count(u"<driverClassName>"_s + expectedType.driverClassNames.front()), 3);
        QCOMPARE(master.count(u"<validationQuery>"_s + expectedType.validationQuery + u'<'), 3);
        QCOMPARE(master.contains(u"<username>userdb<"_s), expectedType.usesUserSchemasAsDatabases);
        const Result<ChangeSet> second =
            applyPlan(*homes.profile, plan, plan.nodes.first(), test::kPasswordsInConfigFiles,
                      *homes.edited.first());
        QVERIFY_OK(second);
        QCOMPARE(second->files.size(), 0);
    }

    void faulty_sql_in_the_product_configuration_is_corrected_data()
    {
        DAS_NEEDS_PRODUCT_PACKS();
        QTest::addColumn<QString>("tree");
        QTest::addColumn<QString>("type");
        for (const QString &tree : test::unpackedPackNames())
            for (const QString &type : {u"sqlserver"_s, u"postgresql"_s, u"oracle"_s})
                QTest::addRow("%s, %s", qPrintable(tree), qPrintable(type)) << tree << type;
    }
    /// Some SQL statements in WSO2's configuration files fail on PostgreSQL or SQL Server. A
    /// deployment must correct those and leave the rest of each file unchanged (facts: databases,
    /// postgresql; databases, sql server).
    void faulty_sql_in_the_product_configuration_is_corrected()
    {
        QFETCH(const QString, tree);
        QFETCH(const QString, type);
        const auto pack = openPack(test::unpackedPacksFolder() + u'/' + tree);
        QVERIFY_OK(pack);
        const ProductProfile &profile = *profileById(tree);
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, tree);
        changeDatabaseType(plan.connection(),
                           databaseTypeNamed(QLatin1StringView(type.toLatin1())));
        const Result<ChangeSet> changes =
            applyPlan(profile, plan, plan.nodes.first(), test::kPasswordsInConfigFiles, **pack);
        QVERIFY_OK(changes);
        const OverlayPack home = withChanges(**pack, changes->files);
        for (const QString &name : {u"rdbms-config.xml"_s, u"spark/spark-jdbc-config.xml"_s}) {
            const QString path = profile.configuration + u"/analytics/"_s + name;
            const auto original = (*pack)->read(path);
            QVERIFY_OK(original);
            if (!original->has_value())
                continue;
            QByteArray expected = (*original)->bytes;
            if (type == "sqlserver"_L1)
                expected.replace("CREATE CLUSTERED INDEX", "CREATE INDEX");
            if (type == "postgresql"_L1 && tree != "wso2das-3.0.0"_L1 &&
                name == "rdbms-config.xml"_L1) {
                const QByteArray endOfCommentedOutQuery = "data=EXCLUDED.data</recordMergeQuery-->";
                const qsizetype end = expected.indexOf(endOfCommentedOutQuery);
                QVERIFY(end > 0);
                expected.replace(end, endOfCommentedOutQuery.size(),
                                 "data=EXCLUDED.data</recordMergeQuery>");
                expected.remove(expected.lastIndexOf("<!--recordMergeQuery", end) + 1, 3);
            }
            QCOMPARE(home.read(path)->value().bytes, expected);
        }
        const Result<ChangeSet> changesOnSecondRun =
            applyPlan(profile, plan, plan.nodes.first(), test::kPasswordsInConfigFiles, home);
        QVERIFY_OK(changesOnSecondRun);
        QCOMPARE(changesOnSecondRun->files.size(), 0);
    }

    void registry_columns_are_widened_where_the_pack_needs_it()
    {
        ClusterPlan plan = planWithDatabaseType(u"postgresql"_s);
        plan.connection().host = u"db"_s;
        const QString widenColumnsCommand =
            u"sed 's/VARCHAR *(20)/VARCHAR(31)/' dbscripts/postgresql.sql | psql "
            "-h db -p 5432 -U wso2 -d regdb -v ON_ERROR_STOP=1 -f -\n"_s;
        QVERIFY(createTablesCommands(*profileById(u"wso2ei-6.1.1"_s), plan, true)
                    .contains(widenColumnsCommand));
        QVERIFY(
            !createTablesCommands(*profileById(u"wso2ei-6.2.0"_s), plan, true).contains("sed"_L1));
    }

    void each_database_type_gets_its_own_sql_and_client_command()
    {
        const ProductProfile &profile = *profileById(u"wso2das-3.1.0"_s);
        const auto verifySqlAndCommand = [&profile](const char *type, const QString &sql,
                                                    const QString &command) {
            const ClusterPlan plan = planWithDatabaseType(QString::fromLatin1(type));
            const QString statements = createDatabasesSql(profile, plan);
            QVERIFY2(statements.contains(sql), qPrintable(statements));
            const QString commands = createTablesCommands(profile, plan, true);
            QVERIFY2(commands.contains(command), qPrintable(commands));
        };
        verifySqlAndCommand("postgresql",
                            u"'CREATE DATABASE \"userdb\" OWNER \"wso2\"' || COALESCE("_s,
                            u"-d userdb -v ON_ERROR_STOP=1 -f -"_s);
        verifySqlAndCommand("oracle", u"CREATE USER userdb IDENTIFIED BY"_s,
                            u"run_sqlplus userdb@//192.0.2.53:1521/das dbscripts/oracle.sql"_s);
        verifySqlAndCommand("sqlserver", u"N'CREATE LOGIN [wso2] WITH PASSWORD = '"_s,
                            u"sqlcmd -b"_s);
        verifySqlAndCommand("sqlserver", u"CREATE DATABASE [userdb] COLLATE"_s,
                            u"-i dbscripts/mssql.sql"_s);
    }

    void shared_database_gets_the_script_of_each_purpose()
    {
        ClusterPlan plan = planWithDatabaseType(u"mysql"_s);
        plan.databases.metrics.name = plan.databases.users.name;
        const QString commands = createTablesCommands(*profileById(plan.product), plan, false);
        QVERIFY2(commands.contains(u"userdb < dbscripts/mysql.sql"_s) &&
                     commands.contains(u"userdb < dbscripts/metrics/mysql.sql"_s),
                 qPrintable(commands));
    }

    void script_warns_before_the_password_prompt_that_it_does_not_enforce_tls_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("parameters");
        QTest::addColumn<bool>("warns");
        QTest::newRow("MySQL without TLS") << u"mysql"_s << u"useSSL=false"_s << false;
        QTest::newRow("Connector/J 5") << u"mysql"_s << u"useSSL=true&requireSSL=true"_s << true;
        QTest::newRow("Connector/J 8") << u"mysql"_s << u"sslMode=VERIFY_IDENTITY"_s << true;
        QTest::newRow("optional TLS") << u"postgresql"_s << u"sslmode=prefer"_s << false;
        QTest::newRow("PostgreSQL") << u"postgresql"_s << u"sslmode=require"_s << true;
        QTest::newRow("SQL Server") << u"sqlserver"_s << u"encrypt=true"_s << true;
    }
    void script_warns_before_the_password_prompt_that_it_does_not_enforce_tls()
    {
        QFETCH(const QString, type);
        QFETCH(const QString, parameters);
        QFETCH(const bool, warns);
        ClusterPlan plan = planWithDatabaseType(type);
        plan.connection().urlOptions = parameters;
        const QString script = databaseCreationScript(*profileById(plan.product), plan);
        const qsizetype prompt = script.indexOf("\nask "_L1);
        QVERIFY2(prompt > 0, qPrintable(script));
        QCOMPARE(script.first(prompt).contains("this script does not enforce it"_L1), warns);
    }

    /// The generated script must always pass a host to the database client. Otherwise, a client
    /// such as mysql would create the databases on localhost.
    void script_never_creates_databases_on_the_wrong_server()
    {
        const ProductProfile &profile = *profileById(u"wso2das-3.1.0"_s);
        const auto scriptFor = [&profile](const char *type, const QString &url) {
            ClusterPlan plan = planWithDatabaseType(QString::fromLatin1(type));
            plan.connection().host.clear();
            plan.connection().url = url;
            return databaseCreationScript(profile, plan);
        };
        QVERIFY(scriptFor("mysql", u"jdbc:mysql:loadbalance://a.example:3307,b/{database}"_s)
                    .contains("\nmysql -h a.example -P 3307 "_L1));
        QVERIFY(scriptFor("oracle", u"jdbc:oracle:thin:@DASPROD"_s)
                    .contains("\nsqlplus -L system@DASPROD @"_L1));
        const QString scriptForUrlWithoutHost =
            scriptFor("postgresql", u"jdbc:postgresql:{database}"_s);
        QVERIFY2(scriptForUrlWithoutHost.contains("\n# psql -h HOST "_L1),
                 qPrintable(scriptForUrlWithoutHost));
        QVERIFY2(!scriptForUrlWithoutHost.contains("\npsql"_L1),
                 qPrintable(scriptForUrlWithoutHost));
        ClusterPlan plan = planWithDatabaseType(u"mysql"_s);
        plan.databases.metrics.url = u"jdbc:mysql://m.example:3308/metering"_s;
        QVERIFY(databaseCreationScript(profile, plan).contains("\nmysql -h m.example -P 3308 "_L1));
    }

    void database_is_owned_by_its_own_user()
    {
        ClusterPlan plan = planWithDatabaseType(u"postgresql"_s);
        plan.databases.users.user = u"people"_s;
        const QString sql = createDatabasesSql(*profileById(u"wso2das-3.1.0"_s), plan);
        QVERIFY2(sql.contains(u"CREATE ROLE \"people\" LOGIN"_s), qPrintable(sql));
        QVERIFY(sql.contains(u"'CREATE DATABASE \"userdb\" OWNER \"people\"'"_s));
        QVERIFY(sql.contains(u"'CREATE DATABASE \"regdb\" OWNER \"wso2\"'"_s));
    }

    void oracle_connection_with_a_jdbc_url_is_valid_without_user_and_host()
    {
        ClusterPlan plan = planWithDatabaseType(u"oracle"_s);
        plan.connection().user.clear();
        plan.connection().host.clear();
        plan.connection().url = u"jdbc:oracle:thin:@(DESCRIPTION=(ADDRESS=(HOST=ora)))"_s;
        for (const Issue &issue : validate(plan, profileById(plan.product)))
            QVERIFY2(!issue.where.startsWith("connections/"_L1) ||
                         issue.severity != Severity::Error,
                     qPrintable(issue.message));
    }
};

const test::Registration<TestDatabaseTypes> registration;

} // namespace das::tst_databasetypes

#include "tst_databasetypes.moc"
