// das-sql runs database sessions with Qt SQL on behalf of sqlclient.h. It is a separate program
// because a blocked Qt SQL driver can only be stopped by killing the process.
//
// The input is one line of JSON with `driver`, `host`, `port`, `options` and `sessions`; each
// session is {database, fallbackDatabase, user, password, statements, triesPreparedStatement}.
// Several sessions run in parallel, each until its first failing statement. The output is one line
// of JSON per statement {session, rows} or per failure {session, error, code}, or {noDriver} if the
// driver is not installed.

#include "base/support/literals.h"
#include "setup/services/sql/pooltrial.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSqlDatabase>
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
