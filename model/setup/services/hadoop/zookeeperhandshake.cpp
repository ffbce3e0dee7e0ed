#include "setup/services/hadoop/zookeeperhandshake.h"

#include "base/support/bigendian.h"
#include "base/support/text.h"
#include "setup/services/hostaddress.h"
#include "setup/services/pings.h"
#include "setup/services/probesocket.h"

#include <QRegularExpression>
#include <QtEndian>

namespace das {

namespace {

constexpr QLatin1StringView kReadOnlyMode{"read-only"};
constexpr int kRequestedSessionTimeoutMs = 4000;
constexpr qsizetype kSessionPasswordSize = 16;
/// The size of a connect response before ZooKeeper 3.4, in bytes: protocol version (4), timeout
/// (4), session ID (8), password length (4) and session password.
constexpr qsizetype kLegacyConnectResponseSize = 4 + 4 + 8 + 4 + kSessionPasswordSize;
constexpr qsizetype kConnectResponseSize = kLegacyConnectResponseSize + 1;
/// The size limit for the output of ZooKeeper's status command "srvr", which normally has a few
/// hundred bytes.
constexpr qsizetype kMaxStatusResponseBytes = 4096;

/// Returns ZooKeeper's closeSession request, including the length prefix.
QByteArray closeSessionRequest()
{
    constexpr qint32 kCloseSessionOpcode = -11;
    return bigEndianBytes<qint32>(8) + bigEndianBytes<qint32>(1) +
           bigEndianBytes(kCloseSessionOpcode);
}

/// Returns the error of a server that has `status`, and therefore no quorum.
ProbeError noQuorumError(const QString &server, const ZooKeeperStatus &status)
{
    return {(status.mode == kReadOnlyMode
                 ? Text::tr("The ZooKeeper server %1 is read-only, because it has no quorum")
                 : Text::tr("The ZooKeeper server %1 has no quorum, or is still starting"))
                .arg(server),
            Text::tr("Start the other ZooKeeper servers, and check the server lines in zoo.cfg"),
            ProbeError::Kind::NotServing};
}

} // namespace

QByteArray zooKeeperConnectRequest(int timeoutMs)
{
    QByteArray request;
    request += bigEndianBytes<qint32>(0); // The protocol version.
    request += bigEndianBytes<qint64>(0); // The ID of the last transaction that the client saw.
    request += bigEndianBytes<qint32>(timeoutMs);
    request += bigEndianBytes<qint64>(0); // The session ID 0 requests a new session.
    request += bigEndianBytes(qint32(kSessionPasswordSize));
    request.append(kSessionPasswordSize, '\0');
    request.append('\0'); // The client does not accept a read-only server.
    return bigEndianBytes(qint32(request.size())) + request;
}

Result<qsizetype> zooKeeperResponseSize(const QByteArray &lengthPrefix)
{
    if (lengthPrefix.size() == 4) {
        const auto size = qFromBigEndian<qint32>(lengthPrefix.constData());
        if (size == kLegacyConnectResponseSize || size == kConnectResponseSize)
            return size;
    }
    return fail(Text::tr("not a response of ZooKeeper"));
}

qint64 zooKeeperSessionId(const QByteArray &response)
{
    const char *bytes = response.constData();
    if ((response.size() != kLegacyConnectResponseSize &&
         response.size() != kConnectResponseSize) ||
        qFromBigEndian<qint32>(bytes) != 0 ||
        qFromBigEndian<qint32>(bytes + 16) != qint32(kSessionPasswordSize))
        return 0;
    return qFromBigEndian<qint64>(bytes + 8);
}

Result<ZooKeeperStatus> parseZooKeeperStatus(const QByteArray &response)
{
    const QString text =
        QString::fromUtf8(response.first(std::min(response.size(), kMaxStatusResponseBytes)));
    if (text.contains(u"not currently serving requests"_s))
        return ZooKeeperStatus{};
    static const QRegularExpression versionPattern(
        u"^Zookeeper version: ([0-9][0-9.]{0,20}[0-9])"_s, QRegularExpression::MultilineOption);
    static const QRegularExpression modePattern(u"^Mode: ([a-z-]{1,20})$"_s,
                                                QRegularExpression::MultilineOption);
    const QRegularExpressionMatch modeMatch = modePattern.match(text);
    if (!modeMatch.hasMatch())
        return fail(Text::tr("it does not respond to srvr"));
    return ZooKeeperStatus{modeMatch.captured(1) != kReadOnlyMode,
                           versionPattern.match(text).captured(1), modeMatch.captured(1)};
}

ProbeResult<QString> performZooKeeperHandshake(ProbeRun &run, const QString &host, int port)
{
    ProbeSocket socket(run, host, port);
    QByteArray firstResponseBytes;
    if (socket.connectToHost() && socket.write(zooKeeperConnectRequest(kRequestedSessionTimeoutMs)))
        firstResponseBytes = socket.read(4);
    if (socket.failure() == SocketFailure::None) {
        if (const Result<qsizetype> size = zooKeeperResponseSize(firstResponseBytes)) {
            if (zooKeeperSessionId(socket.read(*size)) != 0) {
                socket.write(closeSessionRequest());
                return socket.address();
            }
        } else {
            firstResponseBytes += socket.readUntil("\n", 60);
        }
    }
    const bool isNotZooKeeperProtocol =
        !firstResponseBytes.isEmpty() &&
        (socket.failure() == SocketFailure::None ||
         (socket.failure() == SocketFailure::Closed && firstResponseBytes.size() > 4));
    const QString target = formatHostAndPort(host, port);
    if (isNotZooKeeperProtocol)
        return std::unexpected(
            ProbeError{Text::tr("%1 is not a ZooKeeper server: %2")
                           .arg(target, describeUnexpectedResponse(firstResponseBytes, run)),
                       Text::tr("Check the port. ZooKeeper's clientPort is usually 2181")});
    if (socket.failure() == SocketFailure::Closed) {
        if (const Result<ZooKeeperStatus> status = queryZooKeeperStatus(run, host, port);
            status && !status->isServingRequests)
            return std::unexpected(noQuorumError(target, *status));
    }
    return std::unexpected(socket.fault(u"ZooKeeper"_s));
}

Result<ZooKeeperStatus> queryZooKeeperStatus(ProbeRun &run, const QString &host, int port)
{
    ProbeSocket socket(run, host, port);
    if (!socket.connectToHost() || !socket.write("srvr"))
        return fail(socket.fault(u"ZooKeeper"_s).summary);
    // This read returns the whole status text, because the server closes the connection after
    // sending it.
    return parseZooKeeperStatus(socket.read(kMaxStatusResponseBytes));
}

ProbeError pingZooKeeper(ProbeRun &run, const QString &host, int port)
{
    // The status is preferred, because each session adds two entries to ZooKeeper's transaction
    // log.
    if (const Result<ZooKeeperStatus> status = queryZooKeeperStatus(run, host, port))
        return status->isServingRequests ? ProbeError()
                                         : noQuorumError(formatHostAndPort(host, port), *status);
    const ProbeResult<QString> handshake = performZooKeeperHandshake(run, host, port);
    return handshake ? ProbeError() : handshake.error();
}

} // namespace das
