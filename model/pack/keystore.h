#pragma once

#include <QByteArray>
#include <QDateTime>

#include <optional>

namespace das {

/// The user is warned this many days before a certificate expires.
inline constexpr qint64 kExpiryWarningDays = 90;

/// The TLS certificate that a server presents to its clients.
struct ServerCertificate {
    QDateTime expiryTime;
    /// True for WSO2's default certificate (CN=localhost, O=WSO2), whose private key is included in
    /// every product pack.
    bool isWso2Default = false;
    QByteArray der = {}; ///< The complete certificate in DER encoding.

    bool operator==(const ServerCertificate &) const = default;
};

/// Returns the certificate of the private key `alias` in a JKS keystore. No password is needed
/// because JKS does not encrypt certificates. Returns std::nullopt if there is no such key or the
/// keystore has another format, such as PKCS #12.
std::optional<ServerCertificate> serverCertificate(const QByteArray &keystore,
                                                   const QString &alias);

} // namespace das
