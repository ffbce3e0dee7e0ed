#include "setup/services/mysql/mysqlgreeting.h"

#include <QRegularExpression>
#include <QtEndian>

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// The maximum length of a MySQL greeting packet, in bytes. A larger length means that the server
/// is not MySQL: the first bytes of other protocols usually look like a length of several
/// megabytes.
constexpr qsizetype kMaxGreetingLength = 4096;
constexpr quint16 kTlsCapabilityFlag = 0x0800;
constexpr quint32 kPluginAuthCapabilityFlag = 0x00080000;
constexpr char kProtocolVersion10 = '\x0a';
constexpr char kErrorPacketMarker = '\xff';

quint16 readUInt16(const QByteArray &bytes, qsizetype offset)
{
    return qFromLittleEndian<quint16>(bytes.constData() + offset);
}

/// Parses a MySQL error packet: the error code, an optional SQL state, and the message.
MySqlGreeting parseErrorPacket(const QByteArray &body)
{
    constexpr qsizetype kSqlStateWithMarkerBytes = 6;
    MySqlGreeting greeting;
    greeting.serverErrorCode = readUInt16(body, 1);
    QByteArray reason = body.mid(3);
    if (reason.startsWith('#'))
        reason = reason.mid(kSqlStateWithMarkerBytes);
    greeting.refusalReason = QString::fromUtf8(reason);
    return greeting;
}

} // namespace

bool MySqlVersion::isMySqlAtLeast(int minMajor, int minMinor) const
{
    return !isMariaDb && std::pair(major, minor) >= std::pair(minMajor, minMinor);
}

QVersionNumber MySqlVersion::versionSeenByDriver() const
{
    return hasMariaDbVersionPrefix ? QVersionNumber(5, 5, 5) : QVersionNumber(major, minor, patch);
}

QString MySqlVersion::text() const
{
    return u"%1 %2.%3.%4"_s.arg(isMariaDb ? u"MariaDB"_s : u"MySQL"_s)
        .arg(major)
        .arg(minor)
        .arg(patch);
}

MySqlVersion mySqlVersion(QStringView text)
{
    // Skip the prefix "5.5.5-". MariaDB 10 puts it before its real version, for compatibility with
    // old MySQL replicas.
    static const QRegularExpression pattern(
        u"\\A(?:5\\.5\\.5-(?=\\d))?(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    return {text.contains("mariadb"_L1, Qt::CaseInsensitive), match.capturedView(1).toInt(),
            match.capturedView(2).toInt(), match.capturedView(3).toInt(),
            text.startsWith("5.5.5-"_L1)};
}

qsizetype parseGreetingBodyLength(const QByteArray &header)
{
    if (header.size() != kMySqlHeaderBytes || header.at(3) != 0)
        return 0;
    const qsizetype length = qFromLittleEndian<quint32>(header.constData()) & 0xffffff;
    return length <= kMaxGreetingLength ? length : 0;
}

Result<MySqlGreeting> parseGreeting(const QByteArray &body)
{
    // The fields of a MySQL greeting packet, with their sizes in bytes:
    // - protocol version (1), NUL-terminated server version
    // - thread ID (4), challenge part 1 (8), filler (1)
    // - capabilities (2), character set (1), status (2), more capabilities (2)
    // - challenge length (1), reserved (10), challenge part 2, authentication plugin name
    // Before MySQL 4.1, the packet ends after the first capabilities field.
    constexpr qsizetype kBytesBetweenVersionAndCapabilities = 4 + 8 + 1;
    constexpr qsizetype kBytesFromCapabilitiesToAuthChallenge = 2 + 1 + 2 + 2 + 1 + 10;
    if (body.size() >= 3 && body.front() == kErrorPacketMarker)
        return parseErrorPacket(body);
    const qsizetype versionEndOffset = body.indexOf('\0');
    const qsizetype capabilitiesOffset = versionEndOffset + 1 + kBytesBetweenVersionAndCapabilities;
    if (!body.startsWith(kProtocolVersion10) || versionEndOffset < 2 ||
        body.size() < capabilitiesOffset + 2)
        return fail(u"no greeting of a MySQL server"_s);
    MySqlGreeting greeting;
    greeting.versionText = QString::fromUtf8(body.mid(1, versionEndOffset - 1));
    greeting.version = mySqlVersion(greeting.versionText);
    greeting.offersTls = (readUInt16(body, capabilitiesOffset) & kTlsCapabilityFlag) != 0;
    const qsizetype challengeOffset = capabilitiesOffset + kBytesFromCapabilitiesToAuthChallenge;
    if (body.size() < challengeOffset)
        return greeting;
    const quint32 upperCapabilityFlags = quint32(readUInt16(body, capabilitiesOffset + 5)) << 16;
    if ((upperCapabilityFlags & kPluginAuthCapabilityFlag) == 0)
        return greeting;
    constexpr qsizetype kAuthChallengePart1Bytes = 8;
    constexpr qsizetype kMinAuthChallengePart2Bytes = 13;
    const qsizetype authChallengePart2Bytes =
        std::max(kMinAuthChallengePart2Bytes,
                 qsizetype(quint8(body.at(capabilitiesOffset + 7))) - kAuthChallengePart1Bytes);
    const QByteArray authPluginField = body.mid(challengeOffset + authChallengePart2Bytes);
    greeting.authPlugin = QString::fromUtf8(authPluginField.split('\0').first());
    return greeting;
}

} // namespace das
