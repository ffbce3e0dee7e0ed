#pragma once

#include "probe/probe.h"
#include "support/result.h"

namespace das {

/// An account in a database, and what it asks there.
struct SqlSession {
    QString database;
    QString user;
    QString password;
    QStringList statements;
};

struct SqlRequest {
    QString driver; ///< of Qt: "QPSQL"
    QString host;   ///< an address
    int port = 0;
    QString options; ///< "key=value;key=value", as the driver takes them
    QList<SqlSession> sessions;
};

/// What became of a session. With neither an error nor a result for each statement: no answer came
/// in time.
struct SqlAnswer {
    QList<QList<QStringList>> results; ///< the rows of each statement that was run
    QString error;                     ///< of the sign-in, or of the statement after these
    QString code;                      ///< the server's, where the driver tells it
};

struct SqlReply {
    bool hasDriver = true;
    QList<SqlAnswer> answers; ///< one for each session
};

/// Asks in a program of its own (sqlmain.cpp), which ends with the run at the latest.
Result<SqlReply> askBySql(const ProbeRun &run, const SqlRequest &request);

} // namespace das
