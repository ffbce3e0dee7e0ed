#include "probe/mysql/mysqltls.h"

#include "pack/jars.h"
#include "validate/ruletools.h"

namespace das {

TlsMode mySqlTlsMode(const QString &urlOptions, bool isConnectorJ5)
{
    const auto urlParameterEquals = [&urlOptions](const QString &name, const QString &value) {
        return urlOption(urlOptions, name).compare(value, Qt::CaseInsensitive) == 0;
    };
    const QString sslMode = urlOption(urlOptions, u"sslMode"_s).toUpper();
    // The sslMode parameter of Connector/J 8 takes precedence over the older TLS parameters.
    if (!sslMode.isEmpty())
        return {sslMode == "DISABLED"_L1    ? TlsMode::Policy::NeverEncrypt
                : sslMode == "PREFERRED"_L1 ? TlsMode::Policy::EncryptIfOffered
                                            : TlsMode::Policy::AlwaysEncrypt,
                true, sslMode.startsWith("VERIFY"_L1)};
    const QString useSslValue = urlOption(urlOptions, u"useSSL"_s);
    if (urlParameterEquals(u"useSSL"_s, u"false"_s))
        return {TlsMode::Policy::NeverEncrypt, true, false};
    const bool isTlsRequired = urlParameterEquals(u"requireSSL"_s, u"true"_s);
    const bool isCertificateCheckOff = urlParameterEquals(u"verifyServerCertificate"_s, u"false"_s);
    const bool verifiesCertificate =
        urlParameterEquals(u"verifyServerCertificate"_s, u"true"_s) ||
        (isConnectorJ5 && !useSslValue.isEmpty() && !isCertificateCheckOff);
    return {isTlsRequired ? TlsMode::Policy::AlwaysEncrypt : TlsMode::Policy::EncryptIfOffered,
            !useSslValue.isEmpty() || isTlsRequired, verifiesCertificate};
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

} // namespace das
