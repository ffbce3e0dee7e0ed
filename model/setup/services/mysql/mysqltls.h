#pragma once

#include "base/plan/clusterplan.h"
#include "setup/services/databases/databasecheck.h"
#include "setup/services/mysql/mysqlgreeting.h"

namespace das {

/// Returns the TLS mode that JDBC URL parameters select, such as "useSSL=true&requireSSL=true".
/// The driver version matters because useSSL=true alone verifies the certificate only in
/// Connector/J 5.1.
TlsMode mySqlTlsMode(const QString &urlOptions, bool isConnectorJ5 = true);

/// Returns the strictest TLS mode of the JDBC URLs that lead to the single server of `input`.
TlsMode mySqlTlsModeOfServer(const ProbeInput &input);

/// Returns whether the plan uses Connector/J 5.1 or older. The version is inferred from the
/// driver's jar and class name. A driver of unknown version is assumed to be Connector/J 5.1.
bool usesConnectorJ5(const DatabaseConnection &mysql);

/// Returns whether the JDBC driver will use TLS with this server. By default, Connector/J 8 uses
/// TLS whenever the server offers it. Connector/J 5.1 does so only with MySQL 5.5.45+, 5.6.26+ and
/// 5.7.6+.
bool usesTls(const DatabaseConnection &mysql, const MySqlGreeting &greeting);

} // namespace das
