#include "base/pack/keystore.h"

#include "base/support/bigendian.h"
#include "base/support/literals.h"
#include "base/support/sha256.h"

#include <QCryptographicHash>
#include <QRandomGenerator>
#include <QtEndian>

#include <algorithm>
#include <array>

namespace das {

namespace {

constexpr quint32 kJksMagicNumber = 0xFEEDFEED;
constexpr quint32 kJksVersion = 2;
constexpr quint32 kJksPrivateKeyEntry = 1;
constexpr quint32 kJksCertificateEntry = 2;
constexpr qsizetype kJksHeaderSize = 12;
constexpr qsizetype kJksChecksumSize = 20;

/// The SHA-256 hashes of the public keys (SubjectPublicKeyInfo) in WSO2's default keystores
/// (facts: vault, fingerprints).
constexpr std::array kWso2KeyFingerprints{
    "da909c62b1bdd210c5c70382b15c9aef0a5b423aa1072dce3ec172c93fbbd74f"_L1,
    "eb479350c27268ca7197f6b928677f9bebb333e62f10ca49db07e56a73b2c961"_L1,
    "ad874c42382e2a464a3dba787fb3a0b5e2de30100545742758a6fbf0cb6aca5e"_L1,
    "ab9dbc9c2104a2799538f3ad93737ddf97b57adee210e70b175525404710b6ab"_L1,
    "caa08ab78bb6223dd7f464a988b788e2fbd5a5899033b1cdf19f8727def145e3"_L1,
    "28396ee1bcfc3cdddefa72692c6ab0ffe28424b6175af1cbd8f2d1adc153e5b1"_L1,
    "b42a33122de66ccd94f7bc4ec3095a182675012cb7b03026cb33f559c56dd1d3"_L1,
    "bbf5e12f2cda252921a6d4dee7814a22c489af71b8e849511e12b58fdba9f7e7"_L1,
    "131376aa6c47751f0abd56b73a7d84fa7f90edeb7c2e26b8ff07df33af3c3632"_L1,
    "914b840fcfd7194c2c278c6a9aecca5e7e7019ebb549107e75f61eb5d1a0d046"_L1};

/// Reads big-endian binary data sequentially. Reads past the end return empty data or 0.
class BinaryReader {
public:
    explicit BinaryReader(QByteArrayView bytes) : m_unreadBytes(bytes) {}

    QByteArrayView readBytes(quint64 size)
    {
        if (size > quint64(m_unreadBytes.size())) {
            m_hasFailed = true;
            m_unreadBytes = {};
            return {};
        }
        const QByteArrayView requestedBytes = m_unreadBytes.first(qsizetype(size));
        m_unreadBytes = m_unreadBytes.sliced(requestedBytes.size());
        return requestedBytes;
    }

    /// Reads a length of the integer type `Number`, and then returns that many bytes.
    template <typename Number>
    QByteArrayView readLengthPrefixedBytes()
    {
        return readBytes(readNumber<Number>());
    }

    template <typename Number>
    Number readNumber()
    {
        const QByteArrayView bytes = readBytes(sizeof(Number));
        return bytes.isEmpty() ? Number(0) : qFromBigEndian<Number>(bytes.data());
    }

    bool isAtEnd() const { return m_unreadBytes.isEmpty(); }
    bool hasFailed() const { return m_hasFailed; }
    QByteArrayView unreadBytes() const { return m_unreadBytes; }

private:
    QByteArrayView m_unreadBytes;
    bool m_hasFailed = false;
};

// Certificates are not parsed with QSslCertificate. That class of Qt 6.4 can crash on input that
// this reader rejects, and keystores also come from other hosts. It does not keep the order of the
// alternative names either.

/// An ASN.1 value in DER encoding.
struct DerValue {
    quint8 tag = 0;
    QByteArrayView content;
};

DerValue readDerValue(BinaryReader &reader)
{
    const auto tag = reader.readNumber<quint8>();
    quint64 size = reader.readNumber<quint8>();
    // DER stores a length of 128 bytes or more in its "long form": the low seven bits of the first
    // byte then say how many of the following bytes hold the actual length.
    if (size > 0x80) {
        const QByteArrayView bytes = reader.readBytes(size - 0x80);
        size = bytes.isEmpty() ? ~quint64(0) : 0;
        for (const char byte : bytes.first(qMin<qsizetype>(bytes.size(), 4)))
            size = size << 8U | quint8(byte);
    }
    return {tag, reader.readBytes(size)};
}

/// Parses a certificate time such as "170619091307Z". The year has two or four digits
/// (RFC 5280, 4.1.2.5).
QDateTime parseDerTime(const DerValue &value)
{
    constexpr quint8 kUtcTimeTag = 0x17;
    QString text = QString::fromLatin1(value.content);
    if (value.tag == kUtcTimeTag)
        text.prepend(text < "50"_L1 ? u"20"_s : u"19"_s);
    return {QDate::fromString(text.left(8), u"yyyyMMdd"_s),
            QTime::fromString(text.mid(8), u"HHmmss'Z'"_s), Qt::UTC};
}

/// Returns the host names and IPv4 addresses in a list of GeneralName values (RFC 5280, 4.2.1.6).
QStringList parseAlternativeNames(QByteArrayView list)
{
    constexpr quint8 kDnsNameTag = 0x82;
    constexpr quint8 kIpAddressTag = 0x87;
    QStringList names;
    for (BinaryReader reader(list); !reader.isAtEnd();) {
        const DerValue name = readDerValue(reader);
        if (name.tag == kDnsNameTag) {
            names.append(QString::fromLatin1(name.content).toLower());
        } else if (name.tag == kIpAddressTag && name.content.size() == 4) {
            QStringList octets;
            for (const char byte : name.content)
                octets.append(QString::number(quint8(byte)));
            names.append(octets.join(u'.'));
        }
    }
    return names;
}

constexpr quint8 kDerBooleanTag = 0x01;
constexpr quint8 kCertificateVersionTag = 0xA0;
// The next two constants identify the X.509 certificate extensions for subject alternative names
// (2.5.29.17) and basic constraints (2.5.29.19) in DER encoding.
constexpr QByteArrayView kAlternativeNamesExtensionOid = "\x55\x1D\x11";
constexpr QByteArrayView kBasicConstraintsExtensionOid = "\x55\x1D\x13";

/// Returns a reader for the signed fields (tbsCertificate) of a DER-encoded X.509 certificate.
BinaryReader certificateFieldReader(QByteArrayView der)
{
    BinaryReader file(der);
    BinaryReader certificateReader(readDerValue(file).content);
    return BinaryReader(readDerValue(certificateReader).content);
}

bool isDerTrue(const DerValue &value)
{
    return value.tag == kDerBooleanTag && value.content.startsWith('\xFF');
}

/// Returns the content of the extension `id` of a certificate, which is empty if there is none.
QByteArrayView findCertificateExtension(QByteArrayView der, QByteArrayView id)
{
    constexpr quint8 kExtensionsTag = 0xA3;
    DerValue field;
    for (BinaryReader fields = certificateFieldReader(der); !fields.isAtEnd();)
        field = readDerValue(fields); // The extensions are the last field of a certificate.
    BinaryReader list(field.tag == kExtensionsTag ? field.content : QByteArrayView());
    for (BinaryReader extensions(readDerValue(list).content); !extensions.isAtEnd();) {
        BinaryReader extension(readDerValue(extensions).content);
        if (readDerValue(extension).content != id)
            continue;
        const DerValue criticalFlagOrValue = readDerValue(extension);
        BinaryReader value((criticalFlagOrValue.tag == kDerBooleanTag ? readDerValue(extension)
                                                                      : criticalFlagOrValue)
                               .content);
        return readDerValue(value).content;
    }
    return {};
}

/// Returns true if the DER-encoded distinguished name `name` has the attribute `id` with `value`.
bool hasNameAttribute(QByteArrayView name, QByteArrayView id, QByteArrayView value)
{
    for (BinaryReader parts(name); !parts.isAtEnd();) {
        BinaryReader part(readDerValue(parts).content);
        BinaryReader attribute(readDerValue(part).content);
        if (readDerValue(attribute).content == id && readDerValue(attribute).content == value)
            return true;
    }
    return false;
}

std::optional<ServerCertificate> parseDerCertificate(QByteArrayView der)
{
    BinaryReader fields = certificateFieldReader(der);
    if (readDerValue(fields).tag == kCertificateVersionTag)
        readDerValue(fields); // Skip the serial number.
    readDerValue(fields);     // Skip the signature algorithm.
    ServerCertificate certificate;
    certificate.der = der.toByteArray();
    certificate.issuer = readDerValue(fields).content.toByteArray();
    BinaryReader validityPeriodReader(readDerValue(fields).content);
    readDerValue(validityPeriodReader); // Skip the start of the validity period.
    certificate.expiryTime = parseDerTime(readDerValue(validityPeriodReader));
    certificate.subject = readDerValue(fields).content.toByteArray();
    const QByteArrayView keyAndLaterFields = fields.unreadBytes();
    certificate.publicKey = readDerValue(fields).content.toByteArray();
    const QString fingerprint =
        sha256HexDigest(keyAndLaterFields.chopped(fields.unreadBytes().size()).toByteArray());
    certificate.isWso2Default = std::ranges::count(kWso2KeyFingerprints, fingerprint) > 0;
    certificate.names =
        parseAlternativeNames(findCertificateExtension(der, kAlternativeNamesExtensionOid));
    return certificate.expiryTime.isValid() ? std::optional(certificate) : std::nullopt;
}

/// Returns true if Java accepts `certificate` as the issuer of other certificates. It must either
/// be marked as a certificate authority (CA), or be an X.509 version 1 certificate, which cannot
/// carry that mark (facts: vault, renewed certificate).
bool mayIssueCertificates(const ServerCertificate &certificate)
{
    BinaryReader fields = certificateFieldReader(certificate.der);
    BinaryReader basicConstraintsReader(
        findCertificateExtension(certificate.der, kBasicConstraintsExtensionOid));
    return readDerValue(fields).tag != kCertificateVersionTag ||
           isDerTrue(readDerValue(basicConstraintsReader));
}

/// Reads the next keystore entry into `entries`. Returns false if the entry is damaged.
bool readJksEntry(BinaryReader &reader, QList<KeystoreEntry> &entries)
{
    const QByteArrayView entryStart = reader.unreadBytes();
    const auto type = reader.readNumber<quint32>();
    KeystoreEntry entry{QString::fromUtf8(reader.readLengthPrefixedBytes<quint16>()),
                        type == kJksPrivateKeyEntry};
    reader.readNumber<quint64>(); // Skip the creation time.
    if (entry.isPrivateKey)
        entry.encryptedKey = reader.readLengthPrefixedBytes<quint32>().toByteArray();
    const quint32 chainLength = entry.isPrivateKey ? reader.readNumber<quint32>() : 1;
    for (quint32 i = 0; i < chainLength && !reader.hasFailed(); ++i) {
        reader.readLengthPrefixedBytes<quint16>(); // Skip the certificate type.
        const QByteArrayView certificate = reader.readLengthPrefixedBytes<quint32>();
        // The first certificate of a chain is the key's own. Each later one has issued the one
        // before.
        if (i < 2)
            (i == 0 ? entry.certificate : entry.issuer) = parseDerCertificate(certificate);
    }
    entry.bytes = entryStart.chopped(reader.unreadBytes().size()).toByteArray();
    entries.append(entry);
    return !reader.hasFailed() && (entry.isPrivateKey || type == kJksCertificateEntry);
}

template <typename Number>
QByteArray lengthPrefixedBytes(const QByteArray &bytes)
{
    return bigEndianBytes(Number(bytes.size())) + bytes;
}

/// Returns the SHA-1 hash of `password` in UTF-16, followed by `bytes`.
QByteArray hashWithPassword(const QString &password, const QByteArray &bytes)
{
    QByteArray prefix;
    for (const QChar character : password)
        prefix += bigEndianBytes(quint16(character.unicode()));
    return QCryptographicHash::hash(QByteArray(prefix + bytes), QCryptographicHash::Sha1);
}

/// Returns the checksum with which a JKS file ends (facts: vault, keystore format).
QByteArray jksChecksum(const QByteArray &content, const QString &password)
{
    return hashWithPassword(password, "Mighty Aphrodite" + content);
}

QByteArray jksFile(const QByteArrayList &entries, const QString &password)
{
    const QByteArray bytes = bigEndianBytes(kJksMagicNumber) + bigEndianBytes(kJksVersion) +
                             bigEndianBytes(quint32(entries.size())) + entries.join();
    return bytes + jksChecksum(bytes, password);
}

/// Returns the beginning of an entry. Its creation time is 0, so that equal entries have equal
/// bytes.
QByteArray jksEntryHeader(quint32 type, const QString &alias)
{
    return bigEndianBytes(type) + lengthPrefixedBytes<quint16>(alias.toUtf8()) +
           bigEndianBytes(quint64(0));
}

QByteArray jksCertificate(const QByteArray &der)
{
    return lengthPrefixedBytes<quint16>("X.509") + lengthPrefixedBytes<quint32>(der);
}

QByteArray jksKeyEntry(const QString &alias, const QByteArray &encryptedKey,
                       const QByteArrayList &chain)
{
    QByteArray bytes = jksEntryHeader(kJksPrivateKeyEntry, alias) +
                       lengthPrefixedBytes<quint32>(encryptedKey) +
                       bigEndianBytes(quint32(chain.size()));
    for (const QByteArray &certificate : chain)
        bytes += jksCertificate(certificate);
    return bytes;
}

/// Encrypts or decrypts a private key with the cipher of JKS, whose key stream is a chain of
/// hashes.
QByteArray withKeyStream(QByteArray bytes, QByteArray salt, const QString &password)
{
    for (qsizetype i = 0; i < bytes.size(); ++i) {
        if (i % kJksChecksumSize == 0)
            salt = hashWithPassword(password, salt);
        bytes[i] = char(bytes[i] ^ salt[i % kJksChecksumSize]);
    }
    return bytes;
}

/// Returns `pkcs8` as the EncryptedPrivateKeyInfo of a JKS entry.
QByteArray encryptedPrivateKey(const QByteArray &pkcs8, const QString &password)
{
    QByteArray salt;
    while (salt.size() < kJksChecksumSize)
        salt += bigEndianBytes(QRandomGenerator::system()->generate());
    // DER gives a length from 256 to 65535 as 0x82 and two bytes, and an RSA key has such a length.
    const QByteArray octets =
        "\x04\x82" + lengthPrefixedBytes<quint16>(salt + withKeyStream(pkcs8, salt, password) +
                                                  hashWithPassword(password, pkcs8));
    // The algorithm is 1.3.6.1.4.1.42.2.17.1.1, without parameters.
    const QByteArray algorithm = QByteArray::fromHex("300e060a2b060104012a021101010500");
    return "\x30\x82" + lengthPrefixedBytes<quint16>(algorithm + octets);
}

/// Returns the private key `alias`, or an empty entry.
KeystoreEntry findKeyEntry(const QByteArray &keystore, const QString &alias)
{
    for (const KeystoreEntry &entry : readJksEntries(keystore).value_or(QList<KeystoreEntry>())) {
        if (entry.isPrivateKey && entry.alias.compare(alias, Qt::CaseInsensitive) == 0)
            return entry;
    }
    return {};
}

} // namespace

bool ServerCertificate::hasWso2Subject() const
{
    constexpr QByteArrayView kCommonNameOid = "\x55\x04\x03";   // 2.5.4.3
    constexpr QByteArrayView kOrganizationOid = "\x55\x04\x0A"; // 2.5.4.10
    return hasNameAttribute(subject, kCommonNameOid, "localhost") &&
           hasNameAttribute(subject, kOrganizationOid, "WSO2");
}

bool ServerCertificate::isIssuedBySigningKey() const
{
    constexpr QByteArrayView kOrganizationalUnitOid = "\x55\x04\x0B"; // 2.5.4.11
    return hasNameAttribute(issuer, kOrganizationalUnitOid,
                            QByteArrayView(kSigningKeyUnit.data(), kSigningKeyUnit.size()));
}

bool ServerCertificate::isValidFor(const QString &name) const
{
    return names.contains(name, Qt::CaseInsensitive) ||
           names.contains(u"*."_s + name.section(u'.', 1), Qt::CaseInsensitive);
}

QByteArray ServerCertificate::toPem() const
{
    constexpr qsizetype kPemLineLength = 64;
    const QByteArray base64Text = der.toBase64();
    QByteArray pem = "-----BEGIN CERTIFICATE-----\n";
    for (qsizetype entryStart = 0; entryStart < base64Text.size(); entryStart += kPemLineLength)
        pem += base64Text.mid(entryStart, kPemLineLength) + '\n';
    return pem + "-----END CERTIFICATE-----\n";
}

std::optional<QList<KeystoreEntry>> readJksEntries(const QByteArray &keystore)
{
    BinaryReader reader(keystore);
    if (reader.readNumber<quint32>() != kJksMagicNumber ||
        reader.readNumber<quint32>() != kJksVersion)
        return std::nullopt;
    QList<KeystoreEntry> entries;
    for (auto remainingEntryCount = reader.readNumber<quint32>(); remainingEntryCount > 0;
         --remainingEntryCount) {
        if (!readJksEntry(reader, entries))
            return std::nullopt;
    }
    return reader.hasFailed() ? std::nullopt : std::optional(entries);
}

std::optional<ServerCertificate> serverCertificate(const QByteArray &keystore, const QString &alias)
{
    return findKeyEntry(keystore, alias).certificate;
}

std::optional<ServerCertificate> signingCertificate(const QByteArray &keystore,
                                                    const QString &alias)
{
    const KeystoreEntry key = findKeyEntry(keystore, alias);
    return key.certificate && key.certificate->isIssuedBySigningKey() ? key.issuer : std::nullopt;
}

bool isPrivateKeyPasswordCorrect(const QByteArray &keystore, const QString &alias,
                                 const QString &password)
{
    const KeystoreEntry key = findKeyEntry(keystore, alias);
    BinaryReader file(key.encryptedKey);
    BinaryReader fields(readDerValue(file).content);
    readDerValue(fields); // Skip the algorithm.
    const QByteArray octets = readDerValue(fields).content.toByteArray();
    if (octets.size() <= 2 * kJksChecksumSize)
        return false;
    const QByteArray pkcs8 =
        withKeyStream(octets.sliced(kJksChecksumSize).chopped(kJksChecksumSize),
                      octets.first(kJksChecksumSize), password);
    return octets.endsWith(hashWithPassword(password, pkcs8));
}

QByteArray keystoreWithKey(const QByteArray &pkcs8, const QByteArrayList &chain,
                           const QString &password)
{
    return jksFile({jksKeyEntry(kDefaultKeyAlias, encryptedPrivateKey(pkcs8, password), chain)},
                   password);
}

QByteArray withCertificateChain(const QByteArray &keystore, const QString &alias,
                                const QByteArrayList &chain, const QString &password)
{
    QByteArrayList entries;
    for (const KeystoreEntry &entry : readJksEntries(keystore).value_or(QList<KeystoreEntry>()))
        entries.append(entry.isPrivateKey && entry.alias == alias
                           ? jksKeyEntry(alias, entry.encryptedKey, chain)
                           : entry.bytes);
    return jksFile(entries, password);
}

bool isOwnKeystore(const QByteArray &keystore)
{
    QList<KeystoreEntry> keys = readJksEntries(keystore).value_or(QList<KeystoreEntry>());
    keys.removeIf([](const KeystoreEntry &entry) { return !entry.isPrivateKey; });
    if (keys.isEmpty())
        return !keystore.isEmpty();
    return std::ranges::any_of(keys, [](const KeystoreEntry &key) {
        return !key.certificate || !key.certificate->isWso2Default;
    });
}

bool isPkcs12(const QByteArray &keystore)
{
    // A PKCS #12 file starts with an ASN.1 sequence (0x30) whose length is in the long form.
    return keystore.size() > 1 && keystore[0] == '\x30' && quint8(keystore[1]) >= 0x80;
}

bool isJksPasswordCorrect(const QByteArray &keystore, const QString &password)
{
    return keystore.size() >= kJksHeaderSize + kJksChecksumSize &&
           keystore.endsWith(jksChecksum(keystore.chopped(kJksChecksumSize), password));
}

bool isTrustedBy(const ServerCertificate &certificate, const QList<KeystoreEntry> &truststore)
{
    return std::ranges::any_of(truststore, [&certificate](const KeystoreEntry &entry) {
        const ServerCertificate trustedCertificate =
            entry.certificate.value_or(ServerCertificate());
        const bool isIssuedByTrustedCertificate =
            trustedCertificate.subject == certificate.issuer &&
            mayIssueCertificates(trustedCertificate) &&
            (!certificate.isSelfSigned() || trustedCertificate.publicKey == certificate.publicKey);
        return isIssuedByTrustedCertificate || trustedCertificate.der == certificate.der;
    });
}

QByteArray truststoreWithCertificate(const QList<KeystoreEntry> &entries,
                                     const ServerCertificate &certificate, const QString &password)
{
    QString alias = kDefaultKeyAlias;
    for (int number = 2; std::ranges::count(entries, alias, &KeystoreEntry::alias) > 0; ++number)
        alias = kDefaultKeyAlias + QString::number(number);
    QByteArrayList bytes;
    for (const KeystoreEntry &entry : entries)
        bytes.append(entry.bytes);
    bytes.append(jksEntryHeader(kJksCertificateEntry, alias) + jksCertificate(certificate.der));
    return jksFile(bytes, password);
}

} // namespace das
