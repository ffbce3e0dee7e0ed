#include "probe/hadoop/hadooprpc.h"

#include "hadooprpc.pb.h"
#include "hbase.pb.h"
#include "probe/hostaddress.h"
#include "support/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QUuid>
#include <QtEndian>

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <optional>

namespace das {

namespace {

/// Every answer to our questions has a few hundred bytes, and a stack trace some thousands.
constexpr qsizetype kMaxFrameLength = qsizetype(1024) * 1024;
/// The call that carries the connection's context.
constexpr int kContextCall = -3;
constexpr int kProtobufCall = 2;
constexpr int kNoRetry = -1;

/// One message with its length before it.
QByteArray delimited(const google::protobuf::MessageLite &message)
{
    const std::string bytes = message.SerializeAsString();
    QByteArray result;
    auto left = quint32(bytes.size());
    for (; left > 0x7f; left >>= 7)
        result.append(char((left & 0x7f) | 0x80));
    result.append(char(left));
    return result.append(bytes.data(), qsizetype(bytes.size()));
}

QByteArray framed(const QByteArray &content)
{
    QByteArray frame(4, '\0');
    qToBigEndian(quint32(content.size()), frame.data());
    return frame + content;
}

QByteArray requestHeader(int callId)
{
    static const QByteArray client = QUuid::createUuid().toRfc4122();
    wire::RpcRequestHeader header;
    header.set_rpc_kind(kProtobufCall);
    header.set_rpc_op(0);
    header.set_call_id(callId);
    header.set_client_id(client.toStdString());
    header.set_retry_count(kNoRetry);
    return delimited(header);
}

/// The message that stands at the begin of `bytes`, which then lack it.
std::optional<QByteArray> takeDelimited(QByteArray &bytes)
{
    google::protobuf::io::CodedInputStream stream(
        reinterpret_cast<const quint8 *>(bytes.constData()), int(bytes.size()));
    uint32_t size = 0;
    if (!stream.ReadVarint32(&size))
        return std::nullopt;
    const qsizetype begin = stream.CurrentPosition();
    if (qint64(size) > bytes.size() - begin)
        return std::nullopt;
    const QByteArray message = bytes.mid(begin, qsizetype(size));
    bytes = bytes.mid(begin + qsizetype(size));
    return message;
}

/// A frame that nobody asked for ends the conversation, not the program's memory.
constexpr int kMaxFrames = 4;

} // namespace

QByteArray hadoopGreeting(const QString &user, const char *protocol)
{
    wire::RpcConnectionContext context;
    context.mutable_user()->set_effective_user(user.toStdString());
    context.set_protocol(protocol);
    QByteArray greeting("hrpc");
    greeting.append(char(kHadoopIpcVersion));
    greeting.append('\0'); // service class
    greeting.append('\0'); // no authentication
    return greeting + framed(requestHeader(kContextCall) + delimited(context));
}

QByteArray hadoopCall(int callId, const HadoopMethod &method, const QByteArray &request)
{
    wire::RpcMethod header;
    header.set_name(method.name);
    header.set_protocol(method.protocol);
    header.set_protocol_version(1);
    QByteArray content = requestHeader(callId) + delimited(header);
    content.append(char(request.size())); // ours are all shorter than 128 bytes
    return framed(content + request);
}

QByteArray hbaseCall(const HadoopMethod &method)
{
    constexpr char kSimpleSignIn = 80;
    wire::HBaseConnectionHeader connection;
    connection.mutable_user()->set_effective_user("das-setup");
    connection.set_service_name(method.protocol);
    wire::HBaseRequestHeader request;
    request.set_call_id(0);
    request.set_method_name(method.name);
    request.set_has_parameter(true);
    QByteArray greeting("HBas");
    greeting.append('\0'); // version
    greeting.append(kSimpleSignIn);
    const QByteArray noParameter(1, '\0');
    return greeting + framed(QByteArray::fromStdString(connection.SerializeAsString())) +
           framed(delimited(request) + noParameter);
}

Result<QString> parseHBaseAnswer(const QByteArray &frame)
{
    QByteArray rest = frame;
    const std::optional<QByteArray> bytes = takeDelimited(rest);
    wire::HBaseResponseHeader header;
    if (!bytes || !header.ParseFromArray(bytes->constData(), int(bytes->size())))
        return fail(Text::tr("not a response of HBase"));
    return QString::fromStdString(header.exception().class_name()).section(u'.', -1);
}

Result<qsizetype> hadoopFrameSize(const QByteArray &fourBytes)
{
    if (fourBytes.size() == 4) {
        const auto size = qFromBigEndian<qint32>(fourBytes.constData());
        if (size > 0 && size <= kMaxFrameLength)
            return size;
    }
    return fail(Text::tr("not a frame of Hadoop's RPC"));
}

Result<HadoopReply> parseHadoopReply(const QByteArray &frame)
{
    QByteArray rest = frame;
    const std::optional<QByteArray> bytes = takeDelimited(rest);
    wire::RpcResponseHeader header;
    if (frame.size() > kMaxFrameLength || !bytes ||
        !header.ParseFromArray(bytes->constData(), int(bytes->size())) || !header.has_call_id() ||
        !header.has_status() || header.status() < 0 || header.status() > 2)
        return fail(Text::tr("not a response of Hadoop's RPC"));
    HadoopReply reply;
    reply.callId = int(header.call_id());
    reply.status = HadoopStatus(header.status());
    reply.serverVersion = int(header.server_version());
    reply.exceptionClass = QString::fromStdString(header.exception_class());
    reply.message = QString::fromStdString(header.error_message());
    reply.errorDetail = header.error_detail();
    if (reply.status != HadoopStatus::Success)
        return reply;
    const std::optional<QByteArray> body = takeDelimited(rest);
    if (!body || !rest.isEmpty())
        return fail(Text::tr("an incomplete response of Hadoop's RPC"));
    reply.body = *body;
    return reply;
}

int oldHadoopVersion(const QByteArray &bytes)
{
    static const QRegularExpression pattern(
        u"Server IPC version (\\d{1,2}) cannot communicate with client version"_s);
    const QRegularExpressionMatch match = pattern.match(QString::fromLatin1(bytes));
    return match.hasMatch() ? match.captured(1).toInt() : 0;
}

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
