#pragma once

#include "probe/databases/databasecheck.h"
#include "probe/mysql/mysqlgreeting.h"
#include "probe/mysql/mysqlsession.h"
#include "probe/mysql/mysqltls.h"
#include "probe/probe.h"

namespace das {

/// A server that greets.
struct MySqlHandshake {
    MySqlGreeting greeting;
    QString address; ///< that the host's name stands for
};

/// Reads the greeting of the plan's server, without signing in.
ProbeResult<MySqlHandshake> readMySqlGreeting(ProbeRun &run, const DatabaseConnection &mysql);

/// The account of the plan.
MySqlAccount accountOf(const ProbeInput &input, const MySqlHandshake &handshake);

/// Why the last call of the session failed.
ProbeFault faultOf(const MySqlSession &session, const ProbeInput &input, const ProbeRun &run);

/// The words for an error code of the server or of the client library. `said` is its own text, fit
/// for a report.
ProbeFault mySqlFault(unsigned code, const QString &said, const DatabaseCaller &caller);

} // namespace das
