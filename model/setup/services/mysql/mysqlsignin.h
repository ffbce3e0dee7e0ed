#pragma once

#include "setup/services/databases/databasecheck.h"
#include "setup/services/mysql/mysqlgreeting.h"
#include "setup/services/mysql/mysqlsession.h"
#include "setup/services/mysql/mysqltls.h"
#include "setup/services/probe.h"

namespace das {

/// The result of the first contact with a MySQL server, before any sign-in.
struct MySqlHandshake {
    MySqlGreeting greeting;
    /// The IP address that the server's host name resolved to.
    QString address;
};

/// Connects to the server and reads its greeting, without signing in. Fails if the server cannot be
/// reached, is not a MySQL server or refuses the connection.
ProbeResult<MySqlHandshake> performMySqlHandshake(ProbeRun &run, const DatabaseConnection &mysql);

/// Returns the address, user, password and TLS settings with which to sign in to the plan's server.
/// If a JDBC URL demands it, first verifies the server's certificate on a separate connection.
///
/// Fails if a URL requires TLS and the server does not offer it, or if the verification fails.
ProbeResult<MySqlCredentials> prepareMySqlSignIn(ProbeRun &run, const ProbeInput &input,
                                                 const MySqlHandshake &handshake);

/// Signs `session` in to the plan's server, and returns the server's greeting. Fails if
/// performMySqlHandshake(), prepareMySqlSignIn() or the sign-in itself fails.
ProbeResult<MySqlGreeting> signInToMySql(ProbeRun &run, const ProbeInput &input,
                                         MySqlSession &session);

/// Returns the user-facing description of the last failure of `session`.
ProbeError describeLastMySqlError(const MySqlSession &session, const ProbeInput &input,
                                  const ProbeRun &run);

/// Returns the user-facing description of an error code of the server or the client library.
/// Passwords in `serverMessage` must already be masked.
ProbeError describeMySqlError(unsigned code, const QString &serverMessage,
                              const SignInContext &signInContext);

} // namespace das
