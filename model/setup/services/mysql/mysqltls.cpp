#include "setup/services/mysql/mysqltls.h"

#include "base/pack/jars.h"
#include "base/plan/urloptions.h"
#include "base/support/text.h"
#include "setup/services/databases/databasetls.h"
#include "setup/services/databases/nodedrivers.h"

#include <QUrl>

#include <algorithm>

namespace das {

namespace {

/// Returns the file of trusted certificates that the URL parameters name for Connector/J or for
/// MariaDB's driver, or an empty string.
QString mySqlTrustFile(const QString &urlOptions)
{
    for (const QString &name :
         {u"trustCertificateKeyStoreUrl"_s, u"serverSslCert"_s, u"trustStore"_s}) {
        const QString value = QUrl::fromPercentEncoding(urlOption(urlOptions, name).toUtf8());
        if (!value.isEmpty())
            return value.startsWith("file:"_L1) ? QUrl(value).toLocalFile() : value;
    }
    return {};
}

} // namespace

TlsMode mySqlTlsMode(const QString &urlOptions, bool isConnectorJ5)
{
    const auto isOn = [&urlOptions](const QString &name) {
        const QString value = urlOption(urlOptions, name).toLower();
        return value == "true"_L1 || value == "yes"_L1;
    };
    const auto isOff = [&urlOptions](const QString &name) {
        const QString value = urlOption(urlOptions, name).toLower();
        return value == "false"_L1 || value == "no"_L1;
    };
    const QString sslMode = urlOption(urlOptions, u"sslMode"_s).toUpper();
    const TlsPolicy policy = mySqlTlsPolicy(urlOptions);
    // The sslMode parameter of Connector/J 8 takes precedence over the older TLS parameters.
    if (!sslMode.isEmpty()) {
        const bool verifies = sslMode.startsWith("VERIFY"_L1);
        return {policy, true, verifies, verifies && !sslMode.endsWith("CA"_L1),
                mySqlTrustFile(urlOptions)};
    }
    if (policy == TlsPolicy::NeverEncrypt)
        return {policy, true, false};
    const bool isUseSslSet = !urlOption(urlOptions, u"useSSL"_s).isEmpty();
    const bool isVerificationOn = isOn(u"verifyServerCertificate"_s);
    const bool isVerificationOff =
        isOff(u"verifyServerCertificate"_s) || isOn(u"trustServerCertificate"_s);
    return {policy, isUseSslSet || policy == TlsPolicy::AlwaysEncrypt,
            isVerificationOn || (isConnectorJ5 && isUseSslSet && !isVerificationOff), false,
            mySqlTrustFile(urlOptions)};
}

TlsMode mySqlTlsModeOfServer(const ProbeInput &input)
{
    const DatabaseConnection &mysql = input.plan.connection();
    const bool isConnectorJ5 = usesConnectorJ5(mysql);
    const bool isMariaDbDriver = mysql.driverClass.startsWith("org.mariadb."_L1);
    return strictestTlsMode(mysql, plannedDatasources(input), [&](const QString &urlOptions) {
        TlsMode mode = mySqlTlsMode(urlOptions, isConnectorJ5);
        // For MariaDB's driver, useSSL=true means the same as sslMode=verify-full.
        if (isMariaDbDriver && mode.checksCertificate &&
            urlOption(urlOptions, u"sslMode"_s).isEmpty()) {
            mode.policy = TlsMode::Policy::AlwaysEncrypt;
            mode.checksHostName =
                urlOption(urlOptions, u"disableSslHostnameVerification"_s) != "true"_L1;
        }
        return mode;
    });
}

bool usesConnectorJ5(const DatabaseConnection &mysql)
{
    return !identifyJar(mysql.driverJar).isConnectorJ8OrLater() &&
           mysql.driverClass != "com.mysql.cj.jdbc.Driver"_L1;
}

bool usesTls(const DatabaseConnection &mysql, const MySqlGreeting &greeting)
{
    const TlsMode tlsMode = mySqlTlsMode(mysql.urlOptions);
    if (!greeting.offersTls || tlsMode.policy == TlsMode::Policy::NeverEncrypt)
        return false;
    if (tlsMode.isSetInUrl || !usesConnectorJ5(mysql))
        return true;
    const QVersionNumber serverVersion = greeting.version.versionSeenByDriver();
    return serverVersion >= QVersionNumber(5, 7, 6) ||
           (serverVersion >= QVersionNumber(5, 6, 26) && serverVersion < QVersionNumber(5, 7)) ||
           (serverVersion >= QVersionNumber(5, 5, 45) && serverVersion < QVersionNumber(5, 6));
}

bool wouldIgnoreSslMode(const JarInfo &driver, const ProbeInput &server)
{
    const auto asksForEncryption = [](const PlannedDatasource &datasource) {
        const QString options = datasource.url.section(u'?', 1);
        const QString sslMode = urlOption(options, u"sslMode"_s);
        return !sslMode.isEmpty() && !leavesTlsToDriver(options) &&
               sslMode.compare("DISABLED"_L1, Qt::CaseInsensitive) != 0;
    };
    return driver.ignoresSslMode() &&
           std::ranges::any_of(plannedDatasources(server), asksForEncryption);
}

QString withWorkingEncryption(QString urlOptions, bool replacesDriver)
{
    const TlsMode mode = mySqlTlsMode(urlOptions, replacesDriver);
    for (const QString &name : {u"useSSL"_s, u"requireSSL"_s, u"verifyServerCertificate"_s,
                                u"enabledTLSProtocols"_s, u"allowPublicKeyRetrieval"_s})
        urlOptions = withoutUrlOption(urlOptions, name);
    QString sslMode = u"sslMode=REQUIRED"_s;
    if (mode.checksCertificate)
        sslMode = mode.checksHostName ? u"sslMode=VERIFY_IDENTITY"_s : u"sslMode=VERIFY_CA"_s;
    return withUrlOption(withUrlOption(urlOptions, sslMode), kNoClientCertificate);
}

bool offerOlderDriver(CheckResult &failure, const ProbeInput &server, const MySqlVersion &version)
{
    const QString &options = server.plan.connection().urlOptions;
    if (!leavesTlsToDriver(options) || version.isMariaDb ||
        version.versionSeenByDriver() >= QVersionNumber(5, 7, 28))
        return false;
    failure.hint = Text::tr("%1 is too old for Connector/J 8. Without encryption, the nodes can "
                            "use %2 and the URL parameters %3")
                       .arg(version.text(), defaultDatabaseType().recommendedDriver.name,
                            withoutPreferredTls(options));
    failure.facts.fix = SuggestedFix::UseOlderDriver;
    return true;
}

ProbeInput asReadByDrivers(ProbeInput input)
{
    QString &options = input.plan.connection().urlOptions;
    if (leavesTlsToDriver(options) &&
        std::ranges::any_of(nodeDriverPaths(input),
                            [](const QString &path) { return identifyJar(path).ignoresSslMode(); }))
        options = withoutUrlOption(options, u"sslMode"_s);
    return input;
}

QString withoutPreferredTls(const QString &urlOptions)
{
    return withoutUrlOption(withoutUrlOption(urlOptions, u"sslMode"_s),
                            QString(kNoClientCertificate).section(u'=', 0, 0));
}

void offerWorkingEncryption(CheckResult &failure, const ProbeInput &server)
{
    const DatabaseConnection &mysql = server.plan.connection();
    const bool needsDriver = std::ranges::any_of(nodeDriverPaths(server), [](const QString &path) {
        const JarInfo jar = identifyJar(path);
        return jar.kind != JarKind::ConnectorJ || jar.version < QVersionNumber(8, 0, 22);
    });
    const bool needsParameters =
        std::ranges::any_of(plannedDatasources(server), [](const PlannedDatasource &datasource) {
            const QString options = datasource.url.section(u'?', 1);
            return !options.split(u'&').contains(kNoClientCertificate) ||
                   mySqlTlsMode(options, false).policy != TlsMode::Policy::AlwaysEncrypt;
        });
    if (!needsDriver && !needsParameters)
        return;
    const QString parameters = withWorkingEncryption(mysql.urlOptions, needsDriver);
    failure.hint =
        needsDriver
            ? Text::tr("To encrypt the connection, the nodes need %1 and the URL parameters %2")
                  .arg(kConnectorJ8Jar.name, parameters)
            : Text::tr("To encrypt the connection, the nodes need the URL parameters %1")
                  .arg(parameters);
    failure.facts.fix = needsDriver ? SuggestedFix::EncryptWithNewDriver : SuggestedFix::Encrypt;
    failure.details.insert(u"urlOptions"_s, parameters);
}

} // namespace das
