#include "pack/jars.h"
#include "probe/mysql/mysqlserver.h"
#include "probe/mysql/mysqltls.h"
#include "support/text.h"
#include "validate/ruletools.h"

#include <algorithm>

namespace das {

namespace {

const QLatin1StringView kNewClass{"com.mysql.cj.jdbc.Driver"};

CheckResult mariaDbDriverVerdict(const JarSurvey &jar, const QString &urlOptions)
{
    if (isUnsupportedMariaDbDriver(jar.version))
        return {ProbeStatus::Failed, Text::tr("%1 is not supported").arg(jar.name()),
                Text::tr("Use MySQL Connector/J 5.1.49, which also supports MariaDB")};
    if (const QStringList missing = missingMariaDbOptions(jar.version, urlOptions);
        !missing.isEmpty())
        return {ProbeStatus::Failed, Text::tr("MariaDB Connector/J requires URL parameters"),
                Text::tr("Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49")
                    .arg(missing.join(u'&'))};
    return {ProbeStatus::Passed, Text::tr("MariaDB Connector/J works")};
}

/// A driver class that is not in the jar; an empty summary where it is.
CheckResult wrongClass(const JarSurvey &jar, const QString &name)
{
    if (name.isEmpty())
        return {ProbeStatus::Failed, Text::tr("The plan has no driver class"),
                Text::tr("Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on").arg(kNewClass)};
    const bool isMariaDb = jar.kind == JarKind::MariaDbDriver;
    if ((jar.isOldConnectorJ() && name == kNewClass) ||
        (isMariaDb && name.startsWith("com.mysql."_L1)))
        return {ProbeStatus::Failed,
                Text::tr("%1 does not contain the class %2").arg(jar.name(), name),
                Text::tr("Use %1").arg(isMariaDb ? u"org.mariadb.jdbc.Driver"_s
                                                 : u"com.mysql.jdbc.Driver"_s)};
    return {};
}

/// The oldest Connector/J that opens the server; null: any. Before, it asks MySQL 8 for settings
/// that are gone, or speaks no TLS 1.2.
QVersionNumber oldestDriver(const ProbeInput &input, const MySqlServer &server)
{
    const QVersionNumber said = server.version.said();
    const bool isSaidToSpeak12 =
        urlOption(input.plan.connection().urlOptions, u"enabledTLSProtocols"_s)
            .contains("TLSv1.2"_L1);
    if (said >= QVersionNumber(8, 0))
        return server.version.isMariaDb && !server.isEncrypted ? QVersionNumber()
                                                               : QVersionNumber(5, 1, 46);
    if (!server.isEncrypted)
        return {};
    if (isSaidToSpeak12)
        return {5, 1, 46};
    const bool isNewOf56 = said >= QVersionNumber(5, 6, 46) && said < QVersionNumber(5, 7);
    return isNewOf56 || said >= QVersionNumber(5, 7, 28) ? QVersionNumber(5, 1, 49)
                                                         : QVersionNumber(8, 0);
}

/// Whether the server also speaks what Java took until 8u291.
bool offersOldTls(const MySqlServer &server)
{
    const QStringList versions = server.variables.value(u"tls_version"_s).split(u',');
    return versions.first().isEmpty() || std::ranges::any_of(versions, [](const QString &version) {
               return version == "TLSv1"_L1 || version == "TLSv1.0"_L1 || version == "TLSv1.1"_L1;
           });
}

CheckResult tooOldVerdict(const MySqlServer &server, const JarSurvey &jar,
                          const QVersionNumber &oldest)
{
    QString hint = Text::tr("Use Connector/J %1 or newer").arg(oldest.toString());
    if (server.isEncrypted && !server.version.isMySqlFrom(8, 0))
        hint = Text::tr("Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer")
                   .arg(oldest.toString());
    if (jar.version.isNull())
        return {ProbeStatus::Warned,
                Text::tr("Not every Connector/J can connect to %1").arg(server.version.text()),
                hint};
    const bool isForOldJava =
        server.isEncrypted && !server.version.isMySqlFrom(8, 0) && offersOldTls(server);
    return {
        isForOldJava ? ProbeStatus::Warned : ProbeStatus::Failed,
        isForOldJava
            ? Text::tr("%1 supports no TLS version that Java accepts since 8u291").arg(jar.name())
            : Text::tr("%1 is too old for %2").arg(jar.name(), server.version.text()),
        hint};
}

/// Such an account signs in over an open line only with the server's key, which Connector/J takes
/// when it is allowed to. Once somebody has signed in the server remembers, until it starts anew.
bool needsPublicKey(const ProbeInput &input, const MySqlServer &server)
{
    return !server.isEncrypted &&
           (server.authPlugin == "caching_sha2_password"_L1 ||
            server.authPlugin == "sha256_password"_L1) &&
           urlOption(input.plan.connection().urlOptions, u"allowPublicKeyRetrieval"_s).toLower() !=
               "true"_L1;
}

CheckResult verdictOf(const ProbeInput &input, const MySqlServer &server, const JarSurvey &jar)
{
    const DatabaseConnection &mysql = input.plan.connection();
    if (CheckResult wrong = wrongClass(jar, mysql.driverClass); !wrong.summary.isEmpty())
        return wrong;
    if (mysql.driverClass.contains("mariadb"_L1, Qt::CaseInsensitive))
        return mariaDbDriverVerdict(jar, mysql.urlOptions);
    const QVersionNumber oldest = oldestDriver(input, server);
    const bool isUnknown = jar.version.isNull() && mysql.driverClass != kNewClass;
    if (!oldest.isNull() && (isUnknown || (!jar.version.isNull() && jar.version < oldest)))
        return tooOldVerdict(server, jar, oldest);
    if (needsPublicKey(input, server))
        return {
            ProbeStatus::Warned,
            Text::tr("The driver rejects %1 without encryption until another client has signed in")
                .arg(server.authPlugin),
            Text::tr("Add allowPublicKeyRetrieval=true to the JDBC URL")};
    return {ProbeStatus::Passed,
            Text::tr("%1 works with %2").arg(mysql.driverClass, server.version.text())};
}

} // namespace

CheckResult driverVerdict(const ProbeInput &input, const MySqlServer &server)
{
    const JarSurvey jar = surveyJar(input.plan.connection().driverJar);
    CheckResult verdict = verdictOf(input, server, jar);
    verdict.facts = {{u"driverClass"_s, input.plan.connection().driverClass},
                     {u"driverJar"_s, jar.name()},
                     {u"driverVersion"_s, jar.version.toString()}};
    return verdict;
}

} // namespace das
