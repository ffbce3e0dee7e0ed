#include "base/pack/jars.h"
#include "base/support/text.h"
#include "setup/rules/ruletools.h"
#include "setup/services/mysql/mysqlserver.h"

#include <algorithm>

namespace das {

namespace {

const QLatin1StringView kConnectorJ8DriverClassName{"com.mysql.cj.jdbc.Driver"};

CheckResult checkMariaDbDriver(const JarInfo &jar, const QString &urlOptions)
{
    if (isUnsupportedMariaDbDriver(jar.version))
        return {ProbeStatus::Failed, Text::tr("%1 is not supported").arg(jar.name()),
                Text::tr("Use MySQL Connector/J 5.1.49, which also supports MariaDB")};
    if (const QStringList missingUrlParameters = missingMariaDbOptions(jar.version, urlOptions);
        !missingUrlParameters.isEmpty())
        return {ProbeStatus::Failed, Text::tr("MariaDB Connector/J requires URL parameters"),
                Text::tr("Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49")
                    .arg(missingUrlParameters.join(u'&'))};
    return {ProbeStatus::Passed, Text::tr("MariaDB Connector/J works")};
}

/// Checks that the plan names a JDBC driver class that matches the driver jar. Returns a result
/// with an empty summary if the class matches.
CheckResult checkDriverClass(const JarInfo &jar, const QString &driverClass)
{
    if (driverClass.isEmpty())
        return {ProbeStatus::Failed, Text::tr("The plan has no driver class"),
                Text::tr("Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on")
                    .arg(kConnectorJ8DriverClassName)};
    const bool isMariaDb = jar.kind == JarKind::MariaDbDriver;
    if ((jar.isConnectorJBefore8() && driverClass == kConnectorJ8DriverClassName) ||
        (isMariaDb && driverClass.startsWith("com.mysql."_L1)))
        return {ProbeStatus::Failed,
                Text::tr("%1 does not contain the class %2").arg(jar.name(), driverClass),
                Text::tr("Use %1").arg(isMariaDb ? u"org.mariadb.jdbc.Driver"_s
                                                 : u"com.mysql.jdbc.Driver"_s)};
    return {};
}

/// Returns the oldest Connector/J version that works with the server, or a null version if any
/// version works. Old drivers are incompatible with MySQL 8 and with servers that need TLS 1.2.
QVersionNumber minimumDriverVersion(const ProbeInput &input, const MySqlServer &server)
{
    const QVersionNumber serverVersion = server.version.versionSeenByDriver();
    const bool urlEnablesTls12 =
        urlOption(input.plan.connection().urlOptions, u"enabledTLSProtocols"_s)
            .contains("TLSv1.2"_L1);
    if (serverVersion >= QVersionNumber(8, 0))
        return server.version.isMariaDb && !server.isEncrypted ? QVersionNumber()
                                                               : QVersionNumber(5, 1, 46);
    if (!server.isEncrypted)
        return {};
    if (urlEnablesTls12)
        return {5, 1, 46};
    const bool isMySql56WithPatch46OrLater =
        serverVersion >= QVersionNumber(5, 6, 46) && serverVersion < QVersionNumber(5, 7);
    return isMySql56WithPatch46OrLater || serverVersion >= QVersionNumber(5, 7, 28)
               ? QVersionNumber(5, 1, 49)
               : QVersionNumber(8, 0);
}

/// Returns whether the MySQL server offers the obsolete TLS versions 1.0 or 1.1. Java disables them
/// from Java 8 update 291 on.
bool offersLegacyTls(const MySqlServer &server)
{
    const QStringList versions = server.variables.value(u"tls_version"_s).split(u',');
    return versions.first().isEmpty() || std::ranges::any_of(versions, [](const QString &version) {
               return version == "TLSv1"_L1 || version == "TLSv1.0"_L1 || version == "TLSv1.1"_L1;
           });
}

CheckResult driverTooOldResult(const MySqlServer &server, const JarInfo &jar,
                               const QVersionNumber &minimumVersion)
{
    QString hint = Text::tr("Use Connector/J %1 or newer").arg(minimumVersion.toString());
    if (server.isEncrypted && !server.version.isMySqlAtLeast(8, 0))
        hint = Text::tr("Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer")
                   .arg(minimumVersion.toString());
    if (jar.version.isNull())
        return {ProbeStatus::Warned,
                Text::tr("Not every Connector/J can connect to %1").arg(server.version.text()),
                hint};
    const bool driverNeedsOldJava =
        server.isEncrypted && !server.version.isMySqlAtLeast(8, 0) && offersLegacyTls(server);
    return {
        driverNeedsOldJava ? ProbeStatus::Warned : ProbeStatus::Failed,
        driverNeedsOldJava
            ? Text::tr("%1 supports no TLS version that Java accepts since 8u291").arg(jar.name())
            : Text::tr("%1 is too old for %2").arg(jar.name(), server.version.text()),
        hint};
}

/// Returns true if allowPublicKeyRetrieval=true must be added to the JDBC URL.
///
/// The driver needs this parameter for SHA-256 authentication without TLS. A sign-in may succeed
/// without it while MySQL has the password cached, and then fail after MySQL restarts.
bool needsPublicKeyRetrieval(const ProbeInput &input, const MySqlServer &server)
{
    return !server.isEncrypted &&
           (server.authPlugin == "caching_sha2_password"_L1 ||
            server.authPlugin == "sha256_password"_L1) &&
           urlOption(input.plan.connection().urlOptions, u"allowPublicKeyRetrieval"_s).toLower() !=
               "true"_L1;
}

CheckResult checkDriverCompatibility(const ProbeInput &input, const MySqlServer &server,
                                     const JarInfo &jar)
{
    const DatabaseConnection &mysql = input.plan.connection();
    if (CheckResult driverClassResult = checkDriverClass(jar, mysql.driverClass);
        !driverClassResult.summary.isEmpty())
        return driverClassResult;
    if (mysql.driverClass.contains("mariadb"_L1, Qt::CaseInsensitive))
        return checkMariaDbDriver(jar, mysql.urlOptions);
    const QVersionNumber minimumVersion = minimumDriverVersion(input, server);
    const bool isDriverVersionUnknown =
        jar.version.isNull() && mysql.driverClass != kConnectorJ8DriverClassName;
    if (!minimumVersion.isNull() &&
        (isDriverVersionUnknown || (!jar.version.isNull() && jar.version < minimumVersion)))
        return driverTooOldResult(server, jar, minimumVersion);
    if (needsPublicKeyRetrieval(input, server))
        return {
            ProbeStatus::Warned,
            Text::tr("The driver rejects %1 without encryption until another client has signed in")
                .arg(server.authPlugin),
            Text::tr("Add allowPublicKeyRetrieval=true to the JDBC URL")};
    return {ProbeStatus::Passed,
            Text::tr("%1 works with %2").arg(mysql.driverClass, server.version.text())};
}

} // namespace

CheckResult checkJdbcDriver(const ProbeInput &input, const MySqlServer &server)
{
    const JarInfo jar = identifyJar(input.plan.connection().driverJar);
    CheckResult compatibilityResult = checkDriverCompatibility(input, server, jar);
    compatibilityResult.details = {{u"driverClass"_s, input.plan.connection().driverClass},
                                   {u"driverJar"_s, jar.name()},
                                   {u"driverVersion"_s, jar.version.toString()}};
    return compatibilityResult;
}

} // namespace das
