#pragma once

#include "base/pack/jars.h"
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

/// Returns true if a JDBC URL of `server` asks for encryption with sslMode, which `driver` ignores.
bool wouldIgnoreSslMode(const JarInfo &driver, const ProbeInput &server);

/// Returns `urlOptions` with the TLS parameters with which a node can encrypt its connections, in
/// place of the former ones (facts: databases, client certificate). A certificate that had to be
/// verified still has to be; with `replacesDriver`, by the rules of Connector/J 5.1. The parameters
/// need Connector/J 8.0.22 or later.
QString withWorkingEncryption(QString urlOptions, bool replacesDriver);

/// Adds to `failure` the advice and the fix that set such a driver and such parameters. Does
/// nothing if `server` has both already.
void offerWorkingEncryption(CheckResult &failure, const ProbeInput &server);

/// Gives `failure` the fix that returns to Connector/J 5.1, if the plan has the default parameters
/// and MySQL is too old for Connector/J 8 (facts: databases, encryption). Returns true if it has.
bool offerOlderDriver(CheckResult &failure, const ProbeInput &server, const MySqlVersion &version);

/// Returns `input` without the default parameter for TLS, if a driver of the nodes ignores it.
ProbeInput asReadByDrivers(ProbeInput input);

/// Returns `urlOptions` without the parameters that only Connector/J 8 knows.
QString withoutPreferredTls(const QString &urlOptions);

} // namespace das
