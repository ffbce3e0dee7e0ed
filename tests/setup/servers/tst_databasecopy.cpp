#include "base/pack/packsource.h"
#include "base/plan/databases.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "setup/output/databasemoves.h"
#include "support/mariadbserver.h"
#include "support/postgresprocess.h"
#include "support/shelltext.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_databasecopy {

namespace {

/// Runs the script that copies the users of `plan` from "old-users" to "new-users", and returns its
/// exit code, followed by its output.
QByteArray copyUsers(ClusterPlan plan)
{
    plan.databases.users.name = u"old-users"_s;
    ClusterPlan moved = plan;
    moved.databases.users.name = u"new-users"_s;
    const QTemporaryDir folder;
    const QString script = folder.filePath(kCopyScriptFileName);
    if (!writeFile(script, databaseCopyScript(compareDatabases(plan, moved).moves),
                   kPublicFileMode))
        return {};
    QProcess shell;
    shell.setProcessChannelMode(QProcess::MergedChannels);
    shell.start(u"dash"_s, {script});
    shell.write("a $b \"c\"\n");
    shell.closeWriteChannel();
    shell.waitForFinished(-1);
    return QByteArray::number(shell.exitCode()) + ' ' + shell.readAll();
}

void verifyCopyAndRefusal(const ClusterPlan &plan)
{
    const QByteArray first = copyUsers(plan);
    QVERIFY2(first.startsWith("0 ") && first.contains("2 rows were copied"), first.constData());
    const QByteArray second = copyUsers(plan);
    QVERIFY2(second.startsWith("1 ") && second.contains("new-users has rows"), second.constData());
}

} // namespace

/// Runs copy-databases.sh on real servers. The new database has an empty table already.
class TestDatabaseCopy : public QObject {
    Q_OBJECT

private slots:
    void script_for_both_kinds_of_servers_passes_shellcheck()
    {
        DAS_NEEDS_PROGRAM("shellcheck");
        QList<DatabaseMove> moves;
        for (const QString &scheme : {u"jdbc:mysql:"_s, u"jdbc:postgresql:"_s}) {
            const DatabasePlace place{.type = databaseTypeOfUrl(scheme),
                                      .host = u"db"_s,
                                      .port = 1,
                                      .name = u"it's; a"_s,
                                      .user = u"a b"_s};
            moves.append({.from = place, .to = place, .hasScript = true});
        }
        QCOMPARE(test::shellCheckFindings(databaseCopyScript(moves)), "");
    }

    void mariadb_keeps_bytes_and_counters()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        DAS_NEEDS_PROGRAM("mysqldump");
        test::MariaDbServer server;
        QVERIFY2(server.start(), server.output().constData());
        QVERIFY(server.execute(
            {uR"(CREATE USER das@'127.0.0.1' IDENTIFIED BY 'a $b "c"')"_s,
             u"CREATE DATABASE `old-users`"_s, u"CREATE DATABASE `new-users`"_s,
             u"GRANT ALL ON `old-users`.* TO das@'127.0.0.1'"_s,
             u"GRANT ALL ON `new-users`.* TO das@'127.0.0.1'"_s,
             u"CREATE TABLE `old-users`.UM_USER (id SERIAL, data BLOB)"_s,
             u"CREATE TABLE `new-users`.UM_USER LIKE `old-users`.UM_USER"_s,
             u"INSERT INTO `old-users`.UM_USER (data) VALUES (0xff0027), (NULL)"_s}));
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        server.configurePlan(plan, u"das"_s);
        verifyCopyAndRefusal(plan);
        QVERIFY(server.execute({u"INSERT INTO `new-users`.UM_USER (data) VALUES ('A')"_s}));
        QCOMPARE(server.rows(
                     u"SELECT GROUP_CONCAT(id, HEX(data) ORDER BY id) FROM `new-users`.UM_USER"_s),
                 QList<QStringList>{{u"1FF0027,341"_s}});
    }

    void postgresql_keeps_bytes_and_sequences()
    {
        if (!test::PostgresProcess::isInstalled())
            DAS_SKIP_MISSING_DEPENDENCY("PostgreSQL is not installed");
        test::PostgresProcess server;
        QVERIFY2(server.start({}), server.output().constData());
        server.run({uR"(CREATE USER das PASSWORD 'a $b "c"')"_s,
                    uR"(CREATE DATABASE "old-users" OWNER das)"_s,
                    uR"(CREATE DATABASE "new-users" OWNER das)"_s});
        for (const QString &database : {u"old-users"_s, u"new-users"_s})
            server.run(
                {u"SET ROLE das"_s, u"CREATE SEQUENCE ids"_s,
                 u"CREATE TABLE um_user (id INTEGER PRIMARY KEY DEFAULT nextval('ids'), data BYTEA)"_s,
                 u"CREATE TABLE um_role (member INTEGER REFERENCES um_user)"_s},
                database);
        server.run({uR"(INSERT INTO um_user (data) VALUES ('\xff0027'), (NULL))"_s},
                   u"old-users"_s);
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        server.configurePlan(plan, u"das"_s);
        verifyCopyAndRefusal(plan);
        QCOMPARE(
            server
                .run({u"SELECT nextval('ids'), encode(data, 'hex') FROM um_user WHERE id = 1"_s},
                     u"new-users"_s)
                .trimmed()
                .split('\n')
                .last(),
            "3|ff0027");
    }
};

const test::Registration<TestDatabaseCopy> registration;

} // namespace das::tst_databasecopy

#include "tst_databasecopy.moc"
