#include "setup/services/hadoop/namenode.h"

#include "base/network/http.h"
#include "base/support/text.h"
#include "setup/services/hostaddress.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace das {

namespace {

/// The maximum number of RPC messages to read while waiting for one reply. The limit prevents an
/// endless loop if the server keeps sending unrelated messages.
constexpr int kMaxMessagesPerRpcCall = 4;

} // namespace

QList<DataNode> parseDataNodes(const QByteArray &jmxResponse)
{
    constexpr int kMaxSecondsWithoutHeartbeat = 30;
    const QByteArray body = parseHttpResponse(jmxResponse).value_or(HttpResponse()).body;
    const QJsonValue jmxBean = QJsonDocument::fromJson(body)[u"beans"_s][0];
    QList<DataNode> dataNodes;
    for (const QLatin1StringView field : {"LiveNodes"_L1, "DeadNodes"_L1}) {
        // The value of the field is a JSON document inside a string.
        const QJsonObject nodes =
            QJsonDocument::fromJson(jmxBean[field].toString().toUtf8()).object();
        for (const QJsonValue node : nodes) {
            const HostAndPort address = readHost(node["xferaddr"_L1].toString());
            if (!address.name.isEmpty() && !node["decommissioned"_L1].toBool() &&
                node["adminState"_L1] != "Decommissioned"_L1)
                dataNodes.append({address.name, address.port,
                                  field == "DeadNodes"_L1 || node["lastContact"_L1].toInt() >
                                                                 kMaxSecondsWithoutHeartbeat});
        }
    }
    return dataNodes;
}

QList<DataNode> fetchDataNodes(ProbeRun &run, const QString &host, int port)
{
    constexpr qsizetype kMaxJmxResponseBytes = qsizetype(4) * 1024 * 1024;
    ProbeSocket socket(run, host, port);
    if (!socket.connectToHost() ||
        !socket.write(
            formatHttpRequest("GET /jmx?qry=Hadoop:service=NameNode,name=NameNodeInfo HTTP/1.0")))
        return {};
    return parseDataNodes(socket.read(kMaxJmxResponseBytes));
}

NameNode::NameNode(ProbeRun &run, const QString &host, int port, const QString &user)
    : m_run(run),
      m_socket(run, host, port),
      m_hostAndPort(formatHostAndPort(host, port)),
      m_user(user.isEmpty() ? u"das-setup"_s : user)
{
}

ProbeResult<HadoopReply> NameNode::call(const HadoopRpcMethod &method, const QByteArray &request)
{
    const int callId = m_nextCallId++;
    QByteArray bytes = encodeHadoopCall(callId, method, request);
    if (callId == 0) {
        if (!m_socket.connectToHost())
            return failWithSocketError();
        bytes.prepend(encodeHadoopHandshake(m_user, method.protocol));
    }
    if (m_socket.failure() != SocketFailure::None || !m_socket.write(bytes))
        return failWithSocketError();
    return readReply(callId);
}

ProbeResult<HadoopReply> NameNode::readReply(int callId)
{
    for (int i = 0; i < kMaxMessagesPerRpcCall; ++i) {
        const QByteArray lengthPrefix = m_socket.read(4);
        if (m_socket.failure() != SocketFailure::None)
            return failWithSocketError();
        if (lengthPrefix == kOldHadoopVersionErrorPrefix)
            return failWithHadoopTooOld(
                m_socket.readUntil(kOldHadoopVersionErrorSuffix.toByteArray(), 300));
        const Result<qsizetype> size = hadoopFrameSize(lengthPrefix);
        if (!size) {
            const QByteArray response = lengthPrefix + m_socket.readUntil("\n", 60);
            return m_socket.failure() == SocketFailure::Slow ? failWithSocketError()
                                                             : failWithWrongProtocol(response);
        }
        const QByteArray frame = m_socket.read(*size);
        if (m_socket.failure() != SocketFailure::None)
            return failWithSocketError();
        const Result<HadoopReply> reply = parseHadoopReply(frame);
        if (!reply)
            return failWithWrongProtocol(frame);
        if (reply->rpcErrorCode != 0 || reply->callId == callId)
            return *reply;
    }
    return failWithWrongProtocol({});
}

ProbeResult<HadoopReply> NameNode::failWithWrongProtocol(const QByteArray &response)
{
    const bool isHBase = response.contains("HEADER=HBas");
    return std::unexpected(ProbeError{
        Text::tr("%1 is not a NameNode: %2")
            .arg(m_hostAndPort, isHBase ? Text::tr("it is an HBase server")
                                        : describeUnexpectedResponse(response, m_run)),
        Text::tr("Check the port. It is in fs.defaultFS of the NameNode's core-site.xml, "
                 "usually 8020 or 9000, not the web port")});
}

ProbeResult<HadoopReply> NameNode::failWithHadoopTooOld(const QByteArray &response)
{
    const int version = parseOldHadoopIpcVersion(response);
    if (version == 0)
        return failWithWrongProtocol(kOldHadoopVersionErrorPrefix.toByteArray() + response);
    return std::unexpected(
        ProbeError{Text::tr("%1 uses version %2 of Hadoop's IPC, so it is older than Hadoop 2.1")
                       .arg(m_hostAndPort)
                       .arg(version),
                   Text::tr("DAS needs Hadoop 2.6.0 or later")});
}

} // namespace das
