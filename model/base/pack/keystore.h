#pragma once

/// \file
/// Reads and writes Java keystores and truststores in the JKS format (facts: vault, keystore
/// format). pack/signingkey.h creates the keys and certificates for them.

#include <QByteArray>
#include <QDateTime>
#include <QStringList>

#include <optional>

namespace das {

/// DAS Setup warns about a certificate that expires within this number of days.
inline constexpr qint64 kExpiryWarningDays = 90;
/// The alias of the key in every product pack, and of the keys that DAS Setup creates.
inline constexpr QLatin1StringView kDefaultKeyAlias{"wso2carbon"};
/// The password of the keystore and of the truststore in every product pack.
inline constexpr QLatin1StringView kDefaultKeystorePassword{"wso2carbon"};

/// The organizational unit in the certificate of each signing key that DAS Setup creates.
inline constexpr QLatin1StringView kSigningKeyUnit{"DAS Setup signing key"};

/// The TLS certificate that a server presents to its clients.
struct ServerCertificate {
    QDateTime expiryTime;
    /// True if the public key has the fingerprint of a key that WSO2 has published with its private
    /// key (facts: vault, original certificates).
    bool isWso2Default = false;
    QByteArray der = {}; ///< The complete certificate in DER encoding.
    // The subject, issuer and public key are DER-encoded, and are only used to compare
    // certificates.
    QByteArray subject = {};
    QByteArray issuer = {};
    QByteArray publicKey = {};
    /// The host names and IPv4 addresses among the subject alternative names, in lower case.
    QStringList names = {};

    bool isSelfSigned() const { return subject == issuer; }
    /// Returns true if a signing key of DAS Setup has issued the certificate. That includes the
    /// certificate of the signing key itself.
    bool isIssuedBySigningKey() const;
    /// Returns true if DAS Setup can renew the certificate, because no foreign authority has issued
    /// it.
    bool isRenewable() const { return isSelfSigned() || isIssuedBySigningKey(); }
    /// Returns true if the subject has CN=localhost and O=WSO2, as all of WSO2's default
    /// certificates do. Users also choose that subject for their own keys, so it justifies only a
    /// warning.
    bool hasWso2Subject() const;
    /// Returns true if the certificate covers the host `name`, literally or through a wildcard.
    bool isValidFor(const QString &name) const;
    /// Returns the certificate in the PEM format, which keytool, OpenSSL and browsers import.
    QByteArray toPem() const;

    bool operator==(const ServerCertificate &) const = default;
};

/// A private key or a trusted certificate in a keystore.
struct KeystoreEntry {
    QString alias;
    bool isPrivateKey = false;
    /// The trusted certificate, or the certificate of the private key. It is nullopt if the
    /// certificate cannot be parsed.
    std::optional<ServerCertificate> certificate = {};
    QByteArray bytes = {}; ///< The raw bytes of this entry in the keystore file.
    /// The certificate that has issued that of the private key, if the entry has one.
    std::optional<ServerCertificate> issuer = {};
    QByteArray encryptedKey = {};
};

/// Returns the entries of a JKS keystore. No password is needed because JKS does not encrypt
/// certificates. Returns std::nullopt if the keystore is damaged or has another format.
std::optional<QList<KeystoreEntry>> readJksEntries(const QByteArray &keystore);

/// Returns the certificate of the private key `alias` in a JKS keystore. Returns std::nullopt if
/// there is no such key or the keystore has another format.
std::optional<ServerCertificate> serverCertificate(const QByteArray &keystore,
                                                   const QString &alias);

/// Returns the certificate of the signing key that has issued that of the private key `alias`.
/// Returns std::nullopt if no signing key of DAS Setup has.
std::optional<ServerCertificate> signingCertificate(const QByteArray &keystore,
                                                    const QString &alias);

/// Returns true if `password` decrypts the private key `alias` of a JKS keystore.
bool isPrivateKeyPasswordCorrect(const QByteArray &keystore, const QString &alias,
                                 const QString &password);

/// Returns a JKS keystore with the private key `pkcs8` under kDefaultKeyAlias. `chain` has its
/// certificate, and then that of the issuer. All are DER-encoded.
QByteArray keystoreWithKey(const QByteArray &pkcs8, const QByteArrayList &chain,
                           const QString &password);

/// Returns the JKS `keystore`, in which the private key `alias` has `chain` as its certificates.
QByteArray withCertificateChain(const QByteArray &keystore, const QString &alias,
                                const QByteArrayList &chain, const QString &password);

/// Returns true unless `keystore` is empty or is known to contain only WSO2's default private keys.
/// A file that cannot be read without its password, or not at all, is therefore the user's own.
bool isOwnKeystore(const QByteArray &keystore);

/// Returns true if the keystore starts like a PKCS #12 file.
bool isPkcs12(const QByteArray &keystore);

/// Returns true if `password` is the password of the JKS keystore, by verifying its final checksum.
bool isJksPasswordCorrect(const QByteArray &keystore, const QString &password);

/// Returns true if a Java client that uses `truststore` would trust `certificate`. The truststore
/// must contain either the certificate itself, or the certificate of its issuer marked as a
/// certificate authority (facts: vault, renewed certificate).
bool isTrustedBy(const ServerCertificate &certificate, const QList<KeystoreEntry> &truststore);

/// Returns a JKS truststore that contains `entries` and `certificate`. The certificate gets the
/// alias kDefaultKeyAlias, followed by a number if one of the entries has that alias.
///
/// Unlike keytool, this function produces the same bytes each time, so a deployment can tell that a
/// node's truststore is up to date.
QByteArray truststoreWithCertificate(const QList<KeystoreEntry> &entries,
                                     const ServerCertificate &certificate, const QString &password);

} // namespace das
