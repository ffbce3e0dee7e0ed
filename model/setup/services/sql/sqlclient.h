#pragma once

/// \file
/// Runs SQL statements through Qt SQL in the helper program das-sql, which can be killed when a
/// driver blocks. The PostgreSQL code uses it.

#include "base/support/result.h"
#include "setup/services/probe.h"

namespace das {

/// The credentials for one database connection, and the SQL statements to run on it.
struct SqlSession {
    QString database;
    QString user;
    QString password;
    QStringList statements;
    /// The database to open instead if the connection pooler PgBouncer is not configured for
    /// `database`.
    QString fallbackDatabase = {};
    /// If true, the session first tests whether prepared statements work through a connection
    /// pooler (see tryPreparedStatement()). The result of that test is then the first entry of
    /// SqlSessionResult::rowsPerStatement.
    bool triesPreparedStatement = false;
};

/// The database server and the sessions that das-sql runs on it.
struct SqlRequest {
    /// The name of the Qt SQL driver, such as "QPSQL".
    QString driver;
    /// The IP address of the database server.
    QString host;
    int port = 0;
    /// The connect options of the Qt SQL driver, in the form "key=value;key=value".
    QString options;
    QList<SqlSession> sessions;
};

/// The outcome of one SqlSession. If there is no error but fewer results than statements, the
/// session timed out or was cancelled.
struct SqlSessionResult {
    /// The result rows of each statement that succeeded, in the order of the statements.
    QList<QList<QStringList>> rowsPerStatement;
    /// The error message of the sign-in or of the first failed statement. Empty if none failed.
    QString error;
    /// The server's error code or SQL state, if the driver provides it.
    QString code;
};

struct SqlReply {
    /// False if the requested Qt SQL driver is not installed.
    bool hasDriver = true;
    /// The outcome of each session, in the order of SqlRequest::sessions.
    QList<SqlSessionResult> sessionResults;
};

/// Runs SQL statements in the helper program das-sql, and kills the program on a timeout. SQL
/// errors are returned in the reply. Fails if das-sql cannot be started or exits with an error.
Result<SqlReply> runSqlSessions(const ProbeRun &run, const SqlRequest &request);

} // namespace das
