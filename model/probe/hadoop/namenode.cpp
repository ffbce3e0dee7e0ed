#include "probe/hadoop/namenode.h"

#include "probe/hostaddress.h"
#include "support/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace das {

namespace {

/// The number of frames that are read while waiting for one reply. The limit stops a server that
/// keeps sending frames for other calls.
constexpr int kMaxFrames = 4;

} // namespace

QStringList dataNodesIn(const QByteArray &page)
{
    const qsizetype body = page.indexOf("\r\n\r\n");
    const QJsonValue bean =
        QJsonDocument::fromJson(page.sliced(std::max<qsizetype>(0, body)))[u"beans"_s][0];
    // A document in the text of another.
    const QJsonObject nodes =
        QJsonDocument::fromJson(bean[u"LiveNodes"_s].toString().toUtf8()).object();
    QStringList addresses;
    for (const QJsonValue node : nodes)
        addresses.append(node[u"xferaddr"_s].toString());
    addresses.removeAll(QString());
    return addresses;
}

QString NameNode::user()
{
    for (const char *variable : {"HADOOP_USER_NAME", "USER"}) {
        if (const QString user = qEnvironmentVariable(variable); !user.isEmpty())
            return user;
    }
    return u"das-setup"_s;
}

NameNode::NameNode(ProbeRun &run, const QString &host, int port)
    : m_run(run),
      m_socket(run, host, port),
      m_target(hostPort(host, port))
{
}

ProbeResult<HadoopReply> NameNode::call(const HadoopMethod &method, const QByteArray &request)
{
    const int callId = m_calls++;
    QByteArray bytes = hadoopCall(callId, method, request);
    if (callId == 0) {
        if (!m_socket.connectToHost())
            return noReply();
        bytes.prepend(hadoopGreeting(user(), method.protocol));
    }
    if (m_socket.failure() != SocketFailure::None || !m_socket.write(bytes))
        return noReply();
    return readReply(callId);
}

ProbeResult<HadoopReply> NameNode::readReply(int callId)
{
    for (int i = 0; i < kMaxFrames; ++i) {
        const QByteArray head = m_socket.read(4);
        if (m_socket.failure() != SocketFailure::None)
            return noReply();
        if (head == kOldHadoopMark)
            return wrongVersion(m_socket.readUntil(kOldHadoopEnd.toByteArray(), 300));
        const Result<qsizetype> size = hadoopFrameSize(head);
        if (!size) {
            const QByteArray said = head + m_socket.readUntil("\n", 60);
            return m_socket.failure() == SocketFailure::Slow ? noReply() : foreign(said);
        }
        const QByteArray frame = m_socket.read(*size);
        if (m_socket.failure() != SocketFailure::None)
            return noReply();
        const Result<HadoopReply> reply = parseHadoopReply(frame);
        if (!reply)
            return foreign(frame);
        if (reply->errorDetail != 0 || reply->callId == callId)
            return *reply;
    }
    return foreign({});
}

ProbeResult<HadoopReply> NameNode::foreign(const QByteArray &said)
{
    const bool isHBase = said.contains("HEADER=HBas");
    return tl::unexpected(ProbeFault{
        Text::tr("%1 is not a NameNode: %2")
            .arg(m_target, isHBase ? Text::tr("it is an HBase server") : protocolOf(said, m_run)),
        Text::tr("Check the port. It is in fs.defaultFS of the NameNode's core-site.xml, "
                 "usually 8020 or 9000, not the web port")});
}

ProbeResult<HadoopReply> NameNode::wrongVersion(const QByteArray &said)
{
    const int version = oldHadoopVersion(said);
    if (version == 0)
        return foreign(kOldHadoopMark.toByteArray() + said);
    return tl::unexpected(
        ProbeFault{Text::tr("%1 uses version %2 of Hadoop's IPC, so it is older than Hadoop 2.1")
                       .arg(m_target)
                       .arg(version),
                   Text::tr("DAS needs Hadoop 2.6.0 or later")});
}

} // namespace das
