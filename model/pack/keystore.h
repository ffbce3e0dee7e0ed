#pragma once

/// \file
/// Reads the public part of Java keystores in the JKS format, and adds certificates to truststores.
/// Private keys are never decrypted here. pack/keytool.h does everything that needs one.

#include <QByteArray>
#include <QDateTime>
#include <QStringList>

#include <optional>

namespace das {

/// The user is warned this many days before a certificate expires.
inline constexpr qint64 kExpiryWarningDays = 90;
/// The alias of the key in every product pack, and of the keys that DAS Setup creates.
inline constexpr QLatin1StringView kDefaultKeyAlias{"wso2carbon"};
/// The password of the keystore and of the truststore in every product pack.
inline constexpr QLatin1StringView kDefaultKeystorePassword{"wso2carbon"};

/// The TLS certificate that a server presents to its clients.
struct ServerCertificate {
    QDateTime expiryTime;
    /// True for WSO2's default certificate (CN=localhost, O=WSO2), whose private key is included in
    /// every product pack.
    bool isWso2Default = false;
    QByteArray der = {}; ///< The complete certificate in DER encoding.
    // The next three members are in DER encoding, and only serve for comparisons.
    QByteArray subject = {};
    QByteArray issuer = {};
    QByteArray publicKey = {};
    /// The host names and IPv4 addresses among the subject alternative names, in lower case.
    QStringList names = {};
    bool hasRsaKey = true;
    /// False if a critical key usage lacks dataEncipherment (facts: vault, key for the vault).
    bool allowsEncryption = true;

    bool isSelfSigned() const { return subject == issuer; }
    /// Returns true if `names` contains `name`, or a wildcard that matches it.
    bool isValidFor(const QString &name) const;
    /// Returns the certificate in the PEM format, which keytool, OpenSSL and browsers import.
    QByteArray toPem() const;

    bool operator==(const ServerCertificate &) const = default;
};

/// A private key or a trusted certificate in a keystore.
struct KeystoreEntry {
    QString alias;
    bool isPrivateKey = false;
    /// The trusted certificate, or the key's own one. It is std::nullopt if it cannot be parsed.
    std::optional<ServerCertificate> certificate = {};
    QByteArray bytes = {}; ///< The entry as it is stored in the file.
};

/// Returns the entries of a JKS keystore. No password is needed because JKS does not encrypt
/// certificates. Returns std::nullopt if the keystore is damaged or has another format.
std::optional<QList<KeystoreEntry>> readJksEntries(const QByteArray &keystore);

/// Returns the certificate of the private key `alias` in a JKS keystore. Returns std::nullopt if
/// there is no such key or the keystore has another format.
std::optional<ServerCertificate> serverCertificate(const QByteArray &keystore,
                                                   const QString &alias);

/// Returns true if the keystore starts like a PKCS #12 file.
bool isPkcs12(const QByteArray &keystore);

/// Returns true if `keystore` is the public part that resources/node/keystore.sh puts into a
/// snapshot. Its password cannot be tested.
bool isPublicPartOnly(const QByteArray &keystore);

/// Returns true if both are the same keystore, although one may be only its public part.
bool isSameKeystore(const QByteArray &first, const QByteArray &second);

/// Returns true if the checksum at the end of a JKS keystore fits `password`.
bool hasJksPassword(const QByteArray &keystore, const QString &password);

/// Returns true if Java accepts `certificate` with a truststore of these entries. That is the case
/// if they contain the certificate itself, or its issuer with the basic constraint "CA"
/// (facts: vault, renewed certificate).
bool isTrustedBy(const ServerCertificate &certificate, const QList<KeystoreEntry> &truststore);

/// Returns a JKS truststore with `entries`, in which `certificate` replaces WSO2's default
/// certificate and the entry kDefaultKeyAlias. Unlike keytool, it gives the same bytes each time,
/// so a deployment can tell that a node's truststore is up to date.
QByteArray truststoreWith(QList<KeystoreEntry> entries, const ServerCertificate &certificate,
                          const QString &password);

} // namespace das
