#include "setup/services/sql/pooltrial.h"

#include "base/support/literals.h"

#include <QJsonArray>
#include <QLibrary>
#include <QSet>
#include <QSqlDriver>
#include <QSqlError>
#include <QSqlQuery>

namespace das {

namespace {

constexpr const char *kTestPreparedStatementName = "das_setup_test";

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

} // namespace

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

} // namespace das
