#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/output/bundle.h"
#include "setup/prerequisites/databasesql.h"
#include "support/mariadbserver.h"
#include "support/postgresprocess.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_databasesscript {

/// Runs the generated SQL and the script databases.sh against real database servers.
class TestDatabasesScript : public QObject {
    Q_OBJECT

    static void createFile(const QString &path, const QByteArray &bytes)
    {
        QVERIFY(QDir().mkpath(QFileInfo(path).path()));
        QVERIFY_OK(writeFile(path, bytes, kPublicFileMode));
    }

    /// Runs databases.sh for an installation folder whose SQL scripts each create one table. Enters
    /// `password` at the prompt, and verifies that there is only one prompt.
    static void runScript(const ClusterPlan &plan, const QByteArray &password)
    {
        const ProductProfile &profile = *profileById(plan.product);
        const QTemporaryDir folder(QDir::tempPath() + u"/it's \"here\" XXXXXX"_s);
        const QString scriptsFolder = folder.filePath(u"home 1/dbscripts/"_s);
        const QString name = plan.connection().type->tableScriptBaseName + u".sql"_s;
        for (const QString &script : {name, u"metrics/"_s + name})
            createFile(scriptsFolder + script, "CREATE TABLE t (id INT);\n");
        for (const BundleFile &file : clusterWideFiles(profile, plan, {}))
            createFile(folder.filePath(u"cluster/"_s + file.path), file.bytes);

        // A second run must skip the scripts, which would fail at their existing table.
        runOnce(folder, password, false);
        runOnce(folder, password, true);
    }

    static void runOnce(const QTemporaryDir &folder, const QByteArray &password, bool hasTables)
    {
        QProcess script;
        script.setProcessChannelMode(QProcess::MergedChannels);
        script.start(u"sh"_s,
                     {folder.filePath(u"cluster/databases.sh"_s), folder.filePath(u"home 1"_s)});
        script.write(password + '\n');
        script.closeWriteChannel();
        QVERIFY(script.waitForFinished());
        const QByteArray output = script.readAll();
        QVERIFY2(script.exitCode() == 0, output.constData());
        QCOMPARE(output.count("Password for"), 1);
        QCOMPARE(output.contains("stays as it is"), hasTables);
    }

    /// Pipes `sql` into the database client of `plan`, signed in as `user`. Returns what the client
    /// has printed if it fails, and otherwise an empty array.
    static QByteArray errorsOfSql(ClusterPlan plan, const QString &user, const QString &password,
                                  const QString &sql)
    {
        plan.connection().user = user;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(plan.connection().type->passwordEnvironmentVariable, password);
        const QString command = createDatabasesCommand(plan, u"/dev/stdin"_s)
                                    .remove(u"-p < /dev/stdin"_s)
                                    .remove(u"-v ON_ERROR_STOP=1"_s);
        QProcess client;
        client.setProcessEnvironment(environment);
        client.setProcessChannelMode(QProcess::MergedChannels);
        client.start(u"sh"_s, {u"-c"_s, command});
        client.write(sql.toUtf8());
        client.closeWriteChannel();
        client.waitForFinished(-1);
        return client.exitCode() == 0 ? QByteArray() : "failed: " + client.readAll();
    }

private slots:
    void sql_creates_mysql_users_only_with_a_password()
    {
        DAS_NEEDS_PROGRAM("mysql");
        test::MariaDbServer server;
        // In this mode, GRANT would create a missing user without a password.
        QVERIFY2(server.start({u"--sql-mode="_s}), server.output().constData());
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.0.0"_s);
        server.configurePlan(plan, u"dasuser"_s);
        plan.databases.eventStore.user = u"o'events"_s;
        const QString sql = createDatabasesSql(*profileById(plan.product), plan);
        const QString root = QString::fromUtf8(test::MariaDbServer::kRootPassword);
        QVERIFY(
            errorsOfSql(plan, u"root"_s, root, sql).contains("Enter the password of 'dasuser'"));
        QVERIFY(server.rows(u"SELECT user FROM mysql.user WHERE user = 'dasuser'"_s).isEmpty());

        const QString completedSql =
            QString(sql).replace(u"@password = NULL"_s, u"@password = 'it''s'"_s);
        QCOMPARE(errorsOfSql(plan, u"root"_s, root, completedSql), QByteArray());
        const QString events = plan.databases.eventStore.name;
        QCOMPARE(errorsOfSql(plan, u"o'events"_s, u"it's"_s,
                             u"CREATE TABLE %1.t (id INT)"_s.arg(events)),
                 QByteArray());
        QVERIFY(errorsOfSql(plan, u"dasuser"_s, u"it's"_s, u"USE "_s + events).contains("denied"));
        QCOMPARE(errorsOfSql(plan, u"root"_s, root, sql), QByteArray());

        plan.databases.eventStore = {.name = u"own_events"_s};
        const QString sqlOfOneUser = createDatabasesSql(*profileById(plan.product), plan);
        QCOMPARE(errorsOfSql(plan, u"root"_s, root, sqlOfOneUser), QByteArray());
        runScript(plan, "it's");
    }

    void sql_works_for_the_administrator_of_a_managed_postgresql()
    {
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL is not installed");
        test::PostgresProcess server;
        QVERIFY2(server.start({}), server.output().constData());
        QVERIFY(!server.run({u"CREATE ROLE master LOGIN CREATEDB CREATEROLE PASSWORD 'm'"_s})
                     .isEmpty());
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.0.0"_s);
        server.configurePlan(plan, u"dasuser"_s);
        plan.databases.users.schema = u"um"_s;
        const QString sql = createDatabasesSql(*profileById(plan.product), plan);
        const auto count = [&server](const QString &rows) {
            return server.run({u"SELECT count(*) FROM "_s + rows})
                .trimmed()
                .split('\n')
                .last()
                .toInt();
        };
        QVERIFY(errorsOfSql(plan, u"master"_s, u"m"_s, sql).contains("<password>"));
        QCOMPARE(count(u"pg_roles WHERE rolname = 'dasuser'"_s), 0);

        QCOMPARE(errorsOfSql(plan, u"master"_s, u"m"_s,
                             QString(sql).replace(u"<password>"_s, u"'secret'"_s)),
                 QByteArray());
        QCOMPARE(count(u"pg_database WHERE pg_get_userbyid(datdba) = 'dasuser'"_s),
                 plannedDatabases(plan).size());
        QCOMPARE(errorsOfSql(plan, u"master"_s, u"m"_s, sql), QByteArray());
        runScript(plan, "secret");
    }

    void script_creates_mysql_databases_and_tables_with_one_password()
    {
        DAS_NEEDS_PROGRAM("mysql");
        test::MariaDbServer server;
        QVERIFY2(server.start(), server.output().constData());
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        server.configurePlan(plan, u"root"_s);
        runScript(plan, test::MariaDbServer::kRootPassword);
        for (const PlannedDatabase &database : plannedDatabases(plan)) {
            const bool areTablesCreatedByScript =
                tableCreationNote(database.tableKinds.first()).isEmpty();
            QCOMPARE(server.rows(u"SHOW TABLES FROM `%1`"_s.arg(database.name)).size(),
                     areTablesCreatedByScript ? 1 : 0);
        }
    }

    void script_creates_postgresql_databases_and_tables()
    {
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL is not installed");
        test::PostgresProcess server;
        QVERIFY2(server.start({}), server.output().constData());
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        server.configurePlan(plan, u"postgres"_s);
        runScript(plan, test::PostgresProcess::kRootPassword);
        const QString countQuery = u"SELECT count(*) FROM pg_tables WHERE tablename = 't'"_s;
        for (const PlannedDatabase &database : plannedDatabases(plan)) {
            const bool areTablesCreatedByScript =
                tableCreationNote(database.tableKinds.first()).isEmpty();
            const QByteArray queryOutput = server.run({countQuery}, database.name).trimmed();
            QCOMPARE(queryOutput.split('\n').last(),
                     QByteArray(areTablesCreatedByScript ? "1" : "0"));
        }
    }

    void script_creates_schemas_on_the_server_named_in_the_url()
    {
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL is not installed");
        test::PostgresProcess server;
        QVERIFY2(server.start({}), server.output().constData());
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.0.0"_s);
        server.configurePlan(plan, u"postgres"_s);
        plan.connection().host.clear();
        plan.connection().port = 1;
        plan.connection().url =
            u"jdbc:postgresql://127.0.0.1:%1/{database}?ssl=true"_s.arg(server.port());
        plan.databases.users = {.name = u"one"_s, .schema = u"um"_s};
        plan.databases.registry = {.name = u"one"_s, .schema = u"Reg"_s};
        for (NodePlan &node : plan.nodes) {
            node.databaseSchema = node.database;
            node.database = u"one"_s;
        }
        runScript(plan, test::PostgresProcess::kRootPassword);
        const QByteArray queryOutput =
            server.run({u"SELECT string_agg(schemaname, ' ' ORDER BY schemaname) FROM pg_tables "
                        "WHERE tablename = 't'"_s},
                       u"one"_s);
        // PostgreSQL converts unquoted schema names to lower case.
        QStringList expectedSchemas{u"um"_s, u"reg"_s};
        for (const NodePlan &node : plan.nodes)
            expectedSchemas.append(node.databaseSchema.toLower());
        expectedSchemas.sort();
        QCOMPARE(QString::fromUtf8(queryOutput.trimmed().split('\n').last()),
                 expectedSchemas.join(u' '));
    }
};

const test::Registration<TestDatabasesScript> registration;

} // namespace das::tst_databasesscript

#include "tst_databasesscript.moc"
