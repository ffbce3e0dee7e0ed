#pragma once

#include "setup/services/postgresql/postgresserver.h"
#include "setup/services/postgresql/postgressignin.h"
#include "setup/services/sql/sqlclient.h"

#include <optional>

namespace das {

/// Runs SQL sessions on a PostgreSQL server through a local TCP relay (see startPostgresRelay()).
/// Fails if the helper program das-sql fails, or if Qt's SQL driver for PostgreSQL is not
/// installed. SQL errors are returned in the reply.
Result<SqlReply> runPostgresSessions(const ProbeRun &run, const DatabaseConnection &server,
                                     const PostgresHandshake &handshake,
                                     const QList<SqlSession> &sessions);

/// Returns the error of an SQL session that failed or timed out, or std::nullopt if all of its
/// statements ran.
std::optional<ProbeError> findPostgresSessionError(const ProbeRun &run,
                                                   const DatabaseConnection &server,
                                                   const SqlSession &session,
                                                   const SqlSessionResult &sessionResult);

/// Returns the queries for the server settings, the current user and the databases of
/// `datasources`.
QStringList buildServerInfoQueries(const QList<PlannedDatasource> &datasources);
/// Fills `server` from the results of buildServerInfoQueries(). `user` is the user who ran the
/// queries.
void parseServerInfo(PostgresServer &server, const QString &user,
                     const SqlSessionResult &sessionResult);

/// Returns the query for the schema of a datasource and the current user's privileges in it.
QString schemaInfoQuery(const PlannedDatasource &datasource);
/// Parses the result of schemaInfoQuery(). Returns std::nullopt if there is no result row.
std::optional<PostgresSchema> parseSchemaInfo(const SqlSessionResult &sessionResult);

} // namespace das
