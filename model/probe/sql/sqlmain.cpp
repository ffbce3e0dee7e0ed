// das-sql: sessions by Qt SQL. Its drivers block where nothing can end them, so this is a program
// of its own, which sqlclient.h asks and ends.
//
// Reads one line of JSON: `driver`, `host`, `port`, `options`, and `sessions` {database, user,
// password, statements}. Opens some sessions side by side, and runs the statements of each up to
// the first that fails. Writes a line of JSON for each statement {session, rows}, for a failure
// {session, error, code}, and where the driver is not installed {noDriver}.

#include "support/literals.h"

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

/// Few enough for an account that may hold few.
constexpr int kAtOnce = 4;
/// More than this is no answer to any of our questions.
constexpr qsizetype kMaxRows = 10'000;

QJsonArray rowsOf(QSqlQuery &query)
{
    QJsonArray rows;
    while (rows.size() < kMaxRows && query.next()) {
        QJsonArray row;
        for (int column = 0; column < query.record().count(); ++column)
            row.append(query.value(column).toString());
        rows.append(row);
    }
    return rows;
}

QJsonObject failure(const QSqlError &error)
{
    return {{u"error"_s, error.databaseText().isEmpty() ? error.text() : error.databaseText()},
            {u"code"_s, error.nativeErrorCode()}};
}

void runSession(QSqlDatabase &database, const QJsonObject &session,
                const std::function<void(QJsonObject)> &answer)
{
    if (!database.open())
        return answer(failure(database.lastError()));
    for (const QJsonValueRef statement : session[u"statements"_s].toArray()) {
        QSqlQuery query(database);
        query.setForwardOnly(true);
        if (!query.exec(statement.toString()))
            return answer(failure(query.lastError()));
        answer({{u"rows"_s, rowsOf(query)}});
    }
}

void answer(const QJsonObject &line)
{
    static std::mutex oneByOne;
    const std::lock_guard lock(oneByOne);
    std::cout << QJsonDocument(line).toJson(QJsonDocument::Compact).toStdString() << std::endl;
}

void runSessions(const QJsonObject &request)
{
    const QString driver = request[u"driver"_s].toString();
    if (!QSqlDatabase::isDriverAvailable(driver))
        return answer({{u"noDriver"_s, true}});
    const QJsonArray sessions = request[u"sessions"_s].toArray();
    QThreadPool pool;
    pool.setMaxThreadCount(kAtOnce);
    for (int number = 0; number < sessions.size(); ++number) {
        pool.start([&request, driver, number, session = sessions[number].toObject()] {
            const QString name = QString::number(number);
            {
                QSqlDatabase database = QSqlDatabase::addDatabase(driver, name);
                database.setHostName(request[u"host"_s].toString());
                database.setPort(request[u"port"_s].toInt(-1));
                database.setConnectOptions(request[u"options"_s].toString());
                database.setDatabaseName(session[u"database"_s].toString());
                database.setUserName(session[u"user"_s].toString());
                database.setPassword(session[u"password"_s].toString());
                runSession(database, session, [number](QJsonObject line) {
                    line.insert(u"session"_s, number);
                    answer(line);
                });
            }
            QSqlDatabase::removeDatabase(name);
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
    // The end of the input means that whoever asked is gone; a driver that hangs would not notice.
    std::thread([] {
        char byte = 0;
        while (::read(STDIN_FILENO, &byte, 1) > 0)
            ;
        ::_exit(1);
    }).detach();
    das::runSessions(QJsonDocument::fromJson(QByteArray::fromStdString(request)).object());
    ::_exit(0); // at once, whatever the libraries of drivers have left to do
}
