// das-sql runs database sessions with Qt SQL on behalf of sqlclient.h. It is a separate program
// because a blocked Qt SQL driver can only be stopped by killing the process.
//
// The input is one line of JSON with `driver`, `host`, `port`, `options` and `sessions`; each
// session is {database, fallbackDatabase, user, password, statements, triesPreparedStatement}.
// Several sessions run in parallel, each until its first failing statement. The output is one line
// of JSON per statement {session, rows} or per failure {session, error, code}, or {noDriver} if the
// driver is not installed.

#include "base/support/literals.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLibrary>
#include <QSet>
#include <QSqlDatabase>
#include <QSqlDriver>
#include <QSqlError>
#include <QSqlQuery>
#include <QSqlRecord>
#include <QThreadPool>

#include <unistd.h>

#include <functional>
#include <iostream>
#include <mutex>
#include <thread>

namespace das {

namespace {

/// The number of parallel sessions is small because database users may have a low connection limit.
constexpr int kMaxParallelSessions = 4;
/// The maximum number of rows read per statement. No query of DAS Setup needs more.
constexpr qsizetype kMaxRowsPerStatement = 10'000;

constexpr const char *kTestPreparedStatementName = "das_setup_test";

/// The SQL that resets the setting bytea_output, which Qt's PostgreSQL driver changes when it
/// connects. A connection pooler would otherwise pass the changed setting on to other clients.
const QString kResetByteaOutputSql = u"RESET bytea_output"_s;

/// Calls a function of libpq, PostgreSQL's client library, and returns whether it succeeded.
///
/// libpq is needed to prepare a statement through the wire protocol, as the JDBC driver does.
/// QSqlQuery::prepare() sends the SQL command PREPARE instead. libpq is loaded at run time, so that
/// users of other databases do not need it.
template <typename... Arguments>
bool callLibpq(const QSqlDatabase &database, const char *functionName, Arguments... arguments)
{
    constexpr int kLibpqStatusCommandOk = 1;
    constexpr int kLibpqStatusTuplesOk = 2;
    QLibrary libpq(u"pq"_s, 5);
    const auto libpqFunction =
        reinterpret_cast<void *(*)(void *, Arguments...)>(libpq.resolve(functionName));
    const auto pqResultStatus = reinterpret_cast<int (*)(void *)>(libpq.resolve("PQresultStatus"));
    const auto clear = reinterpret_cast<void (*)(void *)>(libpq.resolve("PQclear"));
    if (libpqFunction == nullptr || pqResultStatus == nullptr || clear == nullptr)
        return false;
    const QVariant handle = database.driver()->handle();
    void *result = libpqFunction(*static_cast<void *const *>(handle.constData()), arguments...);
    const int status = pqResultStatus(result);
    clear(result);
    return status == kLibpqStatusCommandOk || status == kLibpqStatusTuplesOk;
}

/// Runs SQL statements one after the other. After the first failure, it keeps the error message and
/// skips all further statements.
struct SqlStatementRunner {
    QString error;

    /// Runs `statement`, and returns the first column of the first result row. Returns an empty
    /// string if there is no row.
    QString run(const QSqlDatabase &database, const QString &statement)
    {
        QSqlQuery query(database);
        if (error.isEmpty() && !query.exec(statement))
            error = query.lastError().text();
        return query.next() ? query.value(0).toString() : QString();
    }
};

/// Returns true if a connection pooler shares PostgreSQL connections between clients. The clients
/// `first` and `second` each ask repeatedly for the ID of their server process. Connections are
/// shared if a client's ID changes, or if the two clients get the same ID.
bool poolerSharesServerConnections(SqlStatementRunner &runner, const QSqlDatabase &first,
                                   const QSqlDatabase &second)
{
    const QString query = u"SELECT pg_backend_pid()"_s;
    QSet<QString> serverPidsOfFirstClient;
    QSet<QString> serverPidsOfSecondClient;
    // The two clients query the server in an irregular order. If they strictly alternated, a
    // round-robin connection pooler could always give each client the same server process, and the
    // pooler would go unnoticed.
    for (const bool isFirst : {true, true, false, false, true, false})
        (isFirst ? serverPidsOfFirstClient : serverPidsOfSecondClient)
            .insert(runner.run(isFirst ? first : second, query));
    return serverPidsOfFirstClient.size() > 1 || serverPidsOfSecondClient.size() > 1 ||
           serverPidsOfFirstClient == serverPidsOfSecondClient;
}

bool preparedStatementSurvivesCommit(SqlStatementRunner &runner, const QSqlDatabase &database,
                                     bool areConnectionsShared)
{
    const void *nullArgument = nullptr;
    runner.run(database, u"BEGIN"_s);
    if (runner.error.isEmpty() &&
        !callLibpq(database, "PQprepare", kTestPreparedStatementName, "SELECT 1", 0, nullArgument))
        runner.error = u"PQprepare failed"_s;
    // Look for the prepared statement under its original name. A connection pooler that supports
    // prepared statements would have renamed it. If the name is unchanged, other clients could see
    // the statement, so remove it before the commit. If this program crashes first, the pooler
    // closes the server connection, which also removes the statement.
    const QString name = QString::fromLatin1(kTestPreparedStatementName);
    const QString findStatementByNameSql =
        u"SELECT name FROM pg_prepared_statements WHERE name = '%1'"_s;
    const bool isPreparedStatementLost =
        areConnectionsShared && runner.run(database, findStatementByNameSql.arg(name)) == name;
    if (isPreparedStatementLost)
        runner.run(database, u"DEALLOCATE "_s + name);
    runner.run(database, u"COMMIT"_s);
    return !isPreparedStatementLost &&
           callLibpq(database, "PQexecPrepared", kTestPreparedStatementName, 0, nullArgument,
                     nullArgument, nullArgument, 0);
}

/// Tests whether a prepared statement can still be used after its transaction has ended. This can
/// fail behind a connection pooler that switches server connections between transactions
/// (facts: databases, pgbouncer).
///
/// The connection `first` must be open. Returns {rows: [["kept"]]}, {rows: [["lost"]]} or {error}.
/// The test leaves no statement behind for other clients, even if the process is killed.
QJsonObject tryPreparedStatement(const QSqlDatabase &first)
{
    QSqlDatabase second = QSqlDatabase::cloneDatabase(first, first.connectionName() + u"-second"_s);
    if (!second.open())
        return {{u"error"_s, second.lastError().databaseText()}};
    SqlStatementRunner runner;
    runner.run(second, kResetByteaOutputSql);
    const bool areConnectionsShared = poolerSharesServerConnections(runner, first, second);
    second.close();
    const bool doesStatementSurviveCommit =
        preparedStatementSurvivesCommit(runner, first, areConnectionsShared);
    if (!runner.error.isEmpty())
        return {{u"error"_s, runner.error}};
    QJsonArray rows;
    rows.append(QJsonArray{doesStatementSurviveCommit ? u"kept"_s : u"lost"_s});
    return {{u"rows"_s, rows}};
}

QJsonArray fetchRows(QSqlQuery &query)
{
    QJsonArray rows;
    while (rows.size() < kMaxRowsPerStatement && query.next()) {
        QJsonArray row;
        for (int column = 0; column < query.record().count(); ++column)
            row.append(query.value(column).toString());
        rows.append(row);
    }
    return rows;
}

QJsonObject errorToJson(const QSqlError &error)
{
    return {{u"error"_s, error.databaseText().isEmpty() ? error.text() : error.databaseText()},
            {u"code"_s, error.nativeErrorCode()}};
}

bool openSession(QSqlDatabase &database, const QString &fallbackDatabase)
{
    if (!database.open() && !fallbackDatabase.isEmpty() &&
        database.lastError().databaseText().contains("no such database"_L1)) {
        database.setDatabaseName(fallbackDatabase);
        database.open();
    }
    if (database.isOpen() && database.driverName() == "QPSQL"_L1)
        QSqlQuery(database).exec(kResetByteaOutputSql);
    return database.isOpen();
}

void runSession(QSqlDatabase &database, const QJsonObject &session,
                const std::function<void(QJsonObject)> &writeResult)
{
    if (!openSession(database, session[u"fallbackDatabase"_s].toString()))
        return writeResult(errorToJson(database.lastError()));
    if (session[u"triesPreparedStatement"_s].toBool()) {
        const QJsonObject outcome = tryPreparedStatement(database);
        writeResult(outcome);
        if (outcome.contains(u"error"_s))
            return;
    }
    for (const QJsonValueRef statement : session[u"statements"_s].toArray()) {
        QSqlQuery query(database);
        query.setForwardOnly(true);
        if (!query.exec(statement.toString()))
            return writeResult(errorToJson(query.lastError()));
        writeResult({{u"rows"_s, fetchRows(query)}});
    }
}

void writeJsonLine(const QJsonObject &line)
{
    static std::mutex outputMutex;
    const std::lock_guard lock(outputMutex);
    std::cout << QJsonDocument(line).toJson(QJsonDocument::Compact).toStdString() << std::endl;
}

void runSessions(const QJsonObject &request)
{
    const QString driver = request[u"driver"_s].toString();
    if (!QSqlDatabase::isDriverAvailable(driver))
        return writeJsonLine({{u"noDriver"_s, true}});
    const QJsonArray sessions = request[u"sessions"_s].toArray();
    QThreadPool threadPool;
    threadPool.setMaxThreadCount(kMaxParallelSessions);
    for (int sessionIndex = 0; sessionIndex < sessions.size(); ++sessionIndex) {
        threadPool.start(
            [&request, driver, sessionIndex, session = sessions[sessionIndex].toObject()] {
                const QString connectionName = QString::number(sessionIndex);
                {
                    QSqlDatabase database = QSqlDatabase::addDatabase(driver, connectionName);
                    database.setHostName(request[u"host"_s].toString());
                    database.setPort(request[u"port"_s].toInt(-1));
                    database.setConnectOptions(request[u"options"_s].toString());
                    database.setDatabaseName(session[u"database"_s].toString());
                    database.setUserName(session[u"user"_s].toString());
                    database.setPassword(session[u"password"_s].toString());
                    runSession(database, session, [sessionIndex](QJsonObject line) {
                        line.insert(u"session"_s, sessionIndex);
                        writeJsonLine(line);
                    });
                }
                QSqlDatabase::removeDatabase(connectionName);
            });
    }
}

} // namespace

} // namespace das

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    std::string request;
    std::getline(std::cin, request);
    // This thread exits the program when the parent process closes standard input, even if a driver
    // is blocked.
    std::thread([] {
        char discardedByte = 0;
        while (::read(STDIN_FILENO, &discardedByte, 1) > 0)
            ;
        ::_exit(1);
    }).detach();
    das::runSessions(QJsonDocument::fromJson(QByteArray::fromStdString(request)).object());
    // _exit() skips the exit handlers of the driver libraries, which could block.
    ::_exit(0);
}
