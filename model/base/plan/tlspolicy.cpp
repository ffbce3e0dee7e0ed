#include "base/plan/tlspolicy.h"

#include "base/plan/urloptions.h"
#include "base/support/literals.h"

#include <QStringList>

namespace das {

TlsPolicy mySqlTlsPolicy(const QString &urlOptions)
{
    using enum TlsPolicy;
    const auto isOneOf = [&urlOptions](const QString &name, const QStringList &values) {
        return values.contains(urlOption(urlOptions, name), Qt::CaseInsensitive);
    };
    if (const QString sslMode = urlOption(urlOptions, u"sslMode"_s).toUpper(); !sslMode.isEmpty()) {
        if (sslMode == "DISABLED"_L1)
            return NeverEncrypt;
        return sslMode == "PREFERRED"_L1 ? EncryptIfOffered : AlwaysEncrypt;
    }
    if (isOneOf(u"useSSL"_s, {u"false"_s, u"no"_s}))
        return NeverEncrypt;
    const QStringList on{u"true"_s, u"yes"_s};
    return isOneOf(u"requireSSL"_s, on) || isOneOf(u"verifyServerCertificate"_s, on)
               ? AlwaysEncrypt
               : EncryptIfOffered;
}

TlsPolicy postgresTlsPolicy(const QString &urlOptions)
{
    using enum TlsPolicy;
    const QString sslMode = urlOption(urlOptions, u"sslmode"_s).toLower();
    if (sslMode.isEmpty()) {
        const QStringList parameters = urlOptions.toLower().split(u'&');
        const bool isSslOn = urlOption(urlOptions, u"ssl"_s).toLower() == "true"_L1 ||
                             parameters.contains("ssl"_L1) || parameters.contains("ssl="_L1);
        return isSslOn ? AlwaysEncrypt : EncryptIfOffered;
    }
    if (sslMode == "disable"_L1)
        return NeverEncrypt;
    return sslMode == "allow"_L1 || sslMode == "prefer"_L1 ? EncryptIfOffered : AlwaysEncrypt;
}

} // namespace das
