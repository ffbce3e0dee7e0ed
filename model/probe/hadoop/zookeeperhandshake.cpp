#include "probe/hadoop/zookeeperhandshake.h"

#include "probe/hostaddress.h"
#include "probe/probesocket.h"
#include "support/text.h"

#include <QRegularExpression>
#include <QtEndian>

namespace das {

namespace {

constexpr int kGreetingTimeoutMs = 4000;
constexpr qsizetype kPasswordSize = 16;
/// Version, time-out, session id, password with its length; since 3.4 one byte more.
constexpr qsizetype kShortAnswer = 4 + 4 + 8 + 4 + kPasswordSize;
constexpr qsizetype kLongAnswer = kShortAnswer + 1;
/// What "srvr" prints has some hundred bytes.
constexpr qsizetype kMaxStatusLength = 4096;

template <typename Number>
void append(QByteArray &bytes, Number number)
{
    char encoded[sizeof(Number)];
    qToBigEndian(number, encoded);
    bytes.append(encoded, sizeof encoded);
}

/// The request "close the session", with its length.
QByteArray goodbye()
{
    constexpr qint32 kCloseSession = -11;
    QByteArray bytes;
    append<qint32>(bytes, 8);
    append<qint32>(bytes, 1);
    append<qint32>(bytes, kCloseSession);
    return bytes;
}

/// A server that closes the connection may be one that has no quorum.
bool lacksQuorum(ProbeRun &run, const QString &host, int port)
{
    const Result<ZooKeeperStatus> status = askZooKeeperStatus(run, host, port);
    return status && !status->isServing;
}

} // namespace

QStringList quorumOf(const EventStorePlan &store)
{
    QStringList quorum;
    for (const QString &member : store.zookeeperQuorum) {
        if (store.kind == EventStoreKind::HBase && !member.trimmed().isEmpty())
            quorum.append(member.trimmed());
    }
    quorum.removeDuplicates();
    return quorum;
}

QByteArray zooKeeperRequest(int timeoutMs)
{
    QByteArray request;
    append<qint32>(request, 0); // version of the protocol
    append<qint64>(request, 0); // last transaction seen
    append<qint32>(request, timeoutMs);
    append<qint64>(request, 0); // no session yet
    append<qint32>(request, qint32(kPasswordSize));
    request.append(kPasswordSize, '\0');
    request.append('\0'); // not content with a read-only server
    QByteArray frame;
    append<qint32>(frame, qint32(request.size()));
    return frame + request;
}

Result<qsizetype> zooKeeperAnswerSize(const QByteArray &fourBytes)
{
    if (fourBytes.size() == 4) {
        const auto size = qFromBigEndian<qint32>(fourBytes.constData());
        if (size == kShortAnswer || size == kLongAnswer)
            return size;
    }
    return fail(Text::tr("not a response of ZooKeeper"));
}

qint64 zooKeeperSessionId(const QByteArray &answer)
{
    const char *bytes = answer.constData();
    if ((answer.size() != kShortAnswer && answer.size() != kLongAnswer) ||
        qFromBigEndian<qint32>(bytes) != 0 ||
        qFromBigEndian<qint32>(bytes + 16) != qint32(kPasswordSize))
        return 0;
    return qFromBigEndian<qint64>(bytes + 8);
}

Result<ZooKeeperStatus> parseZooKeeperStatus(const QByteArray &answer)
{
    const QString text = QString::fromUtf8(answer.first(std::min(answer.size(), kMaxStatusLength)));
    if (text.contains(u"not currently serving requests"_s))
        return ZooKeeperStatus{};
    static const QRegularExpression version(u"^Zookeeper version: ([0-9][0-9.]{0,20}[0-9])"_s,
                                            QRegularExpression::MultilineOption);
    static const QRegularExpression mode(u"^Mode: ([a-z-]{1,20})$"_s,
                                         QRegularExpression::MultilineOption);
    const QRegularExpressionMatch foundMode = mode.match(text);
    if (!foundMode.hasMatch())
        return fail(Text::tr("it does not respond to srvr"));
    return ZooKeeperStatus{true, version.match(text).captured(1), foundMode.captured(1)};
}

ProbeResult<QString> readZooKeeperGreeting(ProbeRun &run, const QString &host, int port)
{
    ProbeSocket socket(run, host, port);
    QByteArray head;
    if (socket.connectToHost() && socket.write(zooKeeperRequest(kGreetingTimeoutMs)))
        head = socket.read(4);
    if (socket.failure() == SocketFailure::None) {
        if (const Result<qsizetype> size = zooKeeperAnswerSize(head)) {
            if (zooKeeperSessionId(socket.read(*size)) != 0) {
                socket.write(goodbye());
                return socket.address();
            }
        } else {
            head += socket.readUntil("\n", 60);
        }
    }
    const bool isForeign =
        !head.isEmpty() && (socket.failure() == SocketFailure::None ||
                            (socket.failure() == SocketFailure::Closed && head.size() > 4));
    const QString target = hostPort(host, port);
    if (isForeign)
        return tl::unexpected(ProbeFault{
            Text::tr("%1 is not a ZooKeeper server: %2").arg(target, protocolOf(head, run)),
            Text::tr("Check the port. ZooKeeper's clientPort is usually 2181")});
    if (socket.failure() == SocketFailure::Closed && lacksQuorum(run, host, port))
        return tl::unexpected(ProbeFault{
            Text::tr("The ZooKeeper server %1 has no quorum, or is still starting").arg(target),
            Text::tr("Start the other ZooKeeper servers, and check the server lines in zoo.cfg")});
    return tl::unexpected(socket.fault(u"ZooKeeper"_s));
}

Result<ZooKeeperStatus> askZooKeeperStatus(ProbeRun &run, const QString &host, int port)
{
    ProbeSocket socket(run, host, port);
    if (!socket.connectToHost() || !socket.write("srvr"))
        return fail(socket.fault(u"ZooKeeper"_s).summary);
    return parseZooKeeperStatus(socket.read(kMaxStatusLength)); // it closes after the answer
}

} // namespace das
