#include "probe/sql/sqlclient.h"

#include "probe/blocking.h"
#include "probe/helperpath.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace das {

namespace {

QByteArray lineOf(const SqlRequest &request)
{
    QJsonArray sessions;
    for (const SqlSession &session : request.sessions)
        sessions.append(
            QJsonObject{{u"database"_s, session.database},
                        {u"user"_s, session.user},
                        {u"password"_s, session.password},
                        {u"statements"_s, QJsonArray::fromStringList(session.statements)}});
    const QJsonObject object{{u"driver"_s, request.driver},
                             {u"host"_s, request.host},
                             {u"port"_s, request.port},
                             {u"options"_s, request.options},
                             {u"sessions"_s, sessions}};
    return QJsonDocument(object).toJson(QJsonDocument::Compact) + '\n';
}

/// Nothing of this desktop's user may change what is tried: no password file, no certificate, no
/// service. Messages come in English, by which they are known.
QProcessEnvironment plainEnvironment()
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &name : environment.keys()) {
        if (name.startsWith("PG"_L1))
            environment.remove(name);
    }
    environment.insert(u"HOME"_s, u"/nonexistent"_s);
    environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s);
    environment.remove(u"LANGUAGE"_s);
    return environment;
}

void take(const QJsonObject &line, SqlReply &reply)
{
    if (line.contains(u"noDriver"_s))
        reply.hasDriver = false;
    const qsizetype number = line[u"session"_s].toInt(-1);
    if (number < 0 || number >= reply.answers.size())
        return;
    SqlAnswer &answer = reply.answers[number];
    if (line.contains(u"error"_s)) {
        answer.error = line[u"error"_s].toString();
        answer.code = line[u"code"_s].toString();
        return;
    }
    QList<QStringList> rows;
    for (const auto &row : line[u"rows"_s].toArray())
        rows.append(QVariant(row.toArray().toVariantList()).toStringList());
    answer.results.append(rows);
}

} // namespace

Result<SqlReply> askBySql(const ProbeRun &run, const SqlRequest &request)
{
    SqlReply reply;
    reply.answers.resize(request.sessions.size());
    return askProgram(run, {helperPath(u"das-sql"_s), {}, lineOf(request), plainEnvironment()},
                      [&reply](const QByteArray &line) {
                          take(QJsonDocument::fromJson(line).object(), reply);
                      })
        .map([&reply] { return reply; });
}

} // namespace das
