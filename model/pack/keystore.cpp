#include "pack/keystore.h"

#include "support/literals.h"

#include <QtEndian>

namespace das {

namespace {

/// Reads big-endian binary data sequentially. Reads past the end return empty data or 0.
class BinaryReader {
public:
    explicit BinaryReader(QByteArrayView bytes) : m_remaining(bytes) {}

    QByteArrayView take(quint64 size)
    {
        const QByteArrayView part = size <= quint64(m_remaining.size())
                                        ? m_remaining.first(qsizetype(size))
                                        : QByteArrayView();
        m_remaining =
            part.isEmpty() && size != 0 ? QByteArrayView() : m_remaining.sliced(part.size());
        return part;
    }

    template <typename Number>
    Number readNumber()
    {
        const QByteArrayView bytes = take(sizeof(Number));
        return bytes.isEmpty() ? Number(0) : qFromBigEndian<Number>(bytes.data());
    }

    bool isAtEnd() const { return m_remaining.isEmpty(); }

private:
    QByteArrayView m_remaining;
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
        const QByteArrayView bytes = reader.take(size - 0x80);
        size = bytes.isEmpty() ? ~quint64(0) : 0;
        for (const char byte : bytes.first(qMin<qsizetype>(bytes.size(), 4)))
            size = size << 8U | quint8(byte);
    }
    return {tag, reader.take(size)};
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

std::optional<ServerCertificate> readCertificate(QByteArrayView der)
{
    constexpr quint8 kVersionTag = 0xA0;
    BinaryReader file(der);
    BinaryReader certificate(readDerValue(file).content);
    BinaryReader fields(readDerValue(certificate).content);
    if (readDerValue(fields).tag == kVersionTag)
        readDerValue(fields); // Skip the serial number.
    readDerValue(fields);     // Skip the signature algorithm.
    readDerValue(fields);     // Skip the issuer.
    BinaryReader validity(readDerValue(fields).content);
    readDerValue(validity); // Skip the start of the validity period.
    const QDateTime expiryTime = parseDerTime(readDerValue(validity));
    const QByteArrayView subject = readDerValue(fields).content;
    if (!expiryTime.isValid())
        return std::nullopt;
    return ServerCertificate{expiryTime, subject.contains("WSO2") && subject.contains("localhost")};
}

} // namespace

std::optional<ServerCertificate> serverCertificate(const QByteArray &keystore, const QString &alias)
{
    constexpr quint32 kJksMagicNumber = 0xFEEDFEED;
    constexpr quint32 kPrivateKeyTag = 1;
    BinaryReader reader(keystore);
    if (reader.readNumber<quint32>() != kJksMagicNumber)
        return std::nullopt;
    const auto version = reader.readNumber<quint32>();
    const auto readString = [&reader] { return reader.take(reader.readNumber<quint16>()); };
    for (auto entriesLeft = reader.readNumber<quint32>(); entriesLeft > 0 && !reader.isAtEnd();
         --entriesLeft) {
        const bool isKey = reader.readNumber<quint32>() == kPrivateKeyTag;
        const bool isRequestedKey =
            isKey && QString::fromUtf8(readString()).compare(alias, Qt::CaseInsensitive) == 0;
        if (!isKey)
            readString();
        reader.readNumber<quint64>(); // Skip the creation time.
        if (isKey)
            reader.take(reader.readNumber<quint32>());
        for (quint32 certificatesLeft = isKey ? reader.readNumber<quint32>() : 1;
             certificatesLeft > 0 && !reader.isAtEnd(); --certificatesLeft) {
            if (version > 1)
                readString(); // Skip the certificate type.
            const QByteArrayView certificate = reader.take(reader.readNumber<quint32>());
            // The first certificate of a chain is the server's own, so the rest is not needed.
            if (isRequestedKey)
                return readCertificate(certificate);
        }
    }
    return std::nullopt;
}

} // namespace das
