#include "setup/services/sql/sqlclient.h"

#include "setup/services/blocking.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace das {

namespace {

QByteArray encodeSqlRequest(const SqlRequest &request)
{
    QJsonArray sessions;
    for (const SqlSession &session : request.sessions)
        sessions.append(
            QJsonObject{{u"database"_s, session.database},
                        {u"fallbackDatabase"_s, session.fallbackDatabase},
                        {u"triesPreparedStatement"_s, session.triesPreparedStatement},
                        {u"user"_s, session.user},
                        {u"password"_s, session.password},
                        {u"statements"_s, QJsonArray::fromStringList(session.statements)}});
    const QJsonObject requestJson{{u"driver"_s, request.driver},
                                  {u"host"_s, request.host},
                                  {u"port"_s, request.port},
                                  {u"options"_s, request.options},
                                  {u"sessions"_s, sessions}};
    return QJsonDocument(requestJson).toJson(QJsonDocument::Compact) + '\n';
}

/// Returns environment variables that hide the user's own PostgreSQL settings, password files and
/// certificates. The locale is set to C, because errors are recognised by their English text.
QProcessEnvironment environmentWithoutUserSettings()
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

void mergeOutputLineIntoReply(const QJsonObject &line, SqlReply &reply)
{
    if (line.contains(u"noDriver"_s))
        reply.hasDriver = false;
    const qsizetype sessionIndex = line[u"session"_s].toInt(-1);
    if (sessionIndex < 0 || sessionIndex >= reply.sessionResults.size())
        return;
    SqlSessionResult &sessionResult = reply.sessionResults[sessionIndex];
    if (line.contains(u"error"_s)) {
        sessionResult.error = line[u"error"_s].toString();
        sessionResult.code = line[u"code"_s].toString();
        return;
    }
    QList<QStringList> rows;
    for (const auto &row : line[u"rows"_s].toArray())
        rows.append(QVariant(row.toArray().toVariantList()).toStringList());
    sessionResult.rowsPerStatement.append(rows);
}

} // namespace

Result<SqlReply> runSqlSessions(const ProbeRun &run, const SqlRequest &request)
{
    SqlReply reply;
    reply.sessionResults.resize(request.sessions.size());
    const ProcessCall helper{.program = helperProgramPath(u"das-sql"_s),
                             .input = {{InputStream::fromBytes(encodeSqlRequest(request))}},
                             .environment = environmentWithoutUserSettings(),
                             .onOutputLine = [&reply](const QByteArray &line) {
                                 mergeOutputLineIntoReply(QJsonDocument::fromJson(line).object(),
                                                          reply);
                             }};
    return runHelperProgram(run, helper).transform([&reply] { return reply; });
}

} // namespace das
