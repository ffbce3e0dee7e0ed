#pragma once

#include "probe/postgresql/postgresserver.h"
#include "probe/postgresql/postgressignin.h"
#include "probe/sql/sqlclient.h"

#include <optional>

namespace das {

/// What has Qt's driver for it.
inline constexpr QLatin1StringView kPostgresPackage{"libqt6sql6-psql"};

/// Several sessions through one door.
Result<SqlReply> askPostgres(const ProbeRun &run, const DatabaseConnection &server,
                             const PostgresHandshake &handshake, const QList<SqlSession> &sessions);

/// Why a session did not come to its end; nothing where it did.
std::optional<ProbeFault> faultOf(const ProbeRun &run, const DatabaseConnection &server,
                                  const SqlSession &session, const SqlAnswer &answer);

/// What an account asks about itself, the server and the databases of `places`.
QStringList serverQuestions(const QList<DatabasePlace> &places);
void readServer(PostgresServer &server, const QString &user, const SqlAnswer &answer);

/// What the account of a purpose asks in its database.
QString schemaQuestion(const DatabasePlace &place);
std::optional<PostgresSchema> readSchema(const SqlAnswer &answer);

} // namespace das
