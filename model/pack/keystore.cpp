#include "pack/keystore.h"

#include "support/literals.h"

#include <QtEndian>

namespace das {

namespace {

/// Reads big-endian binary data sequentially. Reads past the end return empty data or 0.
class BinaryReader {
public:
    explicit BinaryReader(QByteArrayView bytes) : m_unreadBytes(bytes) {}

    QByteArrayView readBytes(quint64 size)
    {
        const QByteArrayView requestedBytes = size <= quint64(m_unreadBytes.size())
                                                  ? m_unreadBytes.first(qsizetype(size))
                                                  : QByteArrayView();
        m_unreadBytes = requestedBytes.isEmpty() && size != 0
                            ? QByteArrayView()
                            : m_unreadBytes.sliced(requestedBytes.size());
        return requestedBytes;
    }

    template <typename Number>
    Number readNumber()
    {
        const QByteArrayView bytes = readBytes(sizeof(Number));
        return bytes.isEmpty() ? Number(0) : qFromBigEndian<Number>(bytes.data());
    }

    bool isAtEnd() const { return m_unreadBytes.isEmpty(); }

private:
    QByteArrayView m_unreadBytes;
};

/// An ASN.1 value in DER encoding.
struct DerValue {
    quint8 tag = 0;
    QByteArrayView content;
};

DerValue readDerValue(BinaryReader &reader)
{
    const auto tag = reader.readNumber<quint8>();
    quint64 size = reader.readNumber<quint8>();
    if (size > 0x80) { // Long form: the low bits are the number of length bytes.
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
    QDateTime time = QDateTime::fromString(text, u"yyyyMMddHHmmss'Z'"_s);
    time.setTimeSpec(Qt::UTC);
    return time;
}

std::optional<ServerCertificate> parseDerCertificate(QByteArrayView der)
{
    constexpr quint8 kX509VersionFieldTag = 0xA0;
    BinaryReader file(der);
    BinaryReader certificate(readDerValue(file).content);
    BinaryReader certificateFields(readDerValue(certificate).content);
    if (readDerValue(certificateFields).tag == kX509VersionFieldTag)
        readDerValue(certificateFields); // Skip the serial number.
    readDerValue(certificateFields);     // Skip the signature algorithm.
    readDerValue(certificateFields);     // Skip the issuer.
    BinaryReader validityPeriod(readDerValue(certificateFields).content);
    readDerValue(validityPeriod); // Skip the start of the validity period.
    const QDateTime expiryTime = parseDerTime(readDerValue(validityPeriod));
    const QByteArrayView subject = readDerValue(certificateFields).content;
    if (!expiryTime.isValid())
        return std::nullopt;
    return ServerCertificate{expiryTime, subject.contains("WSO2") && subject.contains("localhost"),
                             der.toByteArray()};
}

} // namespace

std::optional<ServerCertificate> serverCertificate(const QByteArray &keystore, const QString &alias)
{
    constexpr quint32 kJksMagicNumber = 0xFEEDFEED;
    constexpr quint32 kJksPrivateKeyEntryType = 1;
    BinaryReader reader(keystore);
    if (reader.readNumber<quint32>() != kJksMagicNumber)
        return std::nullopt;
    const auto version = reader.readNumber<quint32>();
    const auto readString = [&reader] { return reader.readBytes(reader.readNumber<quint16>()); };
    for (auto entriesLeft = reader.readNumber<quint32>(); entriesLeft > 0 && !reader.isAtEnd();
         --entriesLeft) {
        const bool isPrivateKeyEntry = reader.readNumber<quint32>() == kJksPrivateKeyEntryType;
        const bool isRequestedKey =
            isPrivateKeyEntry &&
            QString::fromUtf8(readString()).compare(alias, Qt::CaseInsensitive) == 0;
        if (!isPrivateKeyEntry)
            readString();
        reader.readNumber<quint64>(); // Skip the creation time.
        if (isPrivateKeyEntry)
            reader.readBytes(reader.readNumber<quint32>());
        for (quint32 certificatesLeft = isPrivateKeyEntry ? reader.readNumber<quint32>() : 1;
             certificatesLeft > 0 && !reader.isAtEnd(); --certificatesLeft) {
            if (version > 1)
                readString(); // Skip the certificate type.
            const QByteArrayView certificate = reader.readBytes(reader.readNumber<quint32>());
            // Return the first certificate of the chain, because it is the server's own
            // certificate.
            if (isRequestedKey)
                return parseDerCertificate(certificate);
        }
    }
    return std::nullopt;
}

} // namespace das
