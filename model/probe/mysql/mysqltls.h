#pragma once

#include "plan/clusterplan.h"
#include "probe/databases/databasecheck.h"
#include "probe/mysql/mysqlgreeting.h"

namespace das {

/// Returns the TLS mode that the URL parameters useSSL, requireSSL, verifyServerCertificate and
/// sslMode select. `urlOptions` has the form "key=value&key=value". If only useSSL=true is set,
/// Connector/J 5.1 verifies the certificate and later versions do not.
TlsMode mySqlTlsMode(const QString &urlOptions, bool isConnectorJ5 = true);

/// Returns true unless the driver's jar or class name shows a Connector/J newer than 5.1.
bool usesConnectorJ5(const DatabaseConnection &mysql);

/// Returns whether the plan's JDBC driver encrypts its connection to the server that sent
/// `greeting`. Without URL parameters, Connector/J 8 uses TLS whenever the server offers it, and
/// Connector/J 5.1 only from server versions 5.5.45, 5.6.26 and 5.7.6 on.
bool usesTls(const DatabaseConnection &mysql, const MySqlGreeting &greeting);

} // namespace das
