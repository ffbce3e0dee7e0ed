#include "probe/hadoop/hadooprpc.h"

#include "hadooprpc.pb.h"
#include "hbase.pb.h"
#include "support/text.h"

#include <QRegularExpression>
#include <QUuid>
#include <QtEndian>

#include <google/protobuf/io/coded_stream.h>

#include <optional>

namespace das {

namespace {

/// The longest frame that is accepted. Normal replies have a few hundred bytes, and replies with a
/// stack trace a few thousand.
constexpr qsizetype kMaxFrameLength = qsizetype(1024) * 1024;
/// The call ID that Hadoop reserves for the connection context.
constexpr int kConnectionContextCallId = -3;
constexpr int kProtobufRpcKind = 2;
constexpr int kNoRetry = -1;

/// Serializes a protobuf message with its length as a varint prefix.
QByteArray serializeDelimited(const google::protobuf::MessageLite &message)
{
    const std::string bytes = message.SerializeAsString();
    QByteArray result;
    auto remainingBits = quint32(bytes.size());
    for (; remainingBits > 0x7f; remainingBits >>= 7)
        result.append(char((remainingBits & 0x7f) | 0x80));
    result.append(char(remainingBits));
    return result.append(bytes.data(), qsizetype(bytes.size()));
}

QByteArray toFrame(const QByteArray &content)
{
    QByteArray frame(4, '\0');
    qToBigEndian(quint32(content.size()), frame.data());
    return frame + content;
}

QByteArray requestHeader(int callId)
{
    static const QByteArray client = QUuid::createUuid().toRfc4122();
    wire::RpcRequestHeader header;
    header.set_rpc_kind(kProtobufRpcKind);
    header.set_rpc_op(0);
    header.set_call_id(callId);
    header.set_client_id(client.toStdString());
    header.set_retry_count(kNoRetry);
    return serializeDelimited(header);
}

/// Removes the first length-delimited protobuf message from `bytes` and returns it. Returns
/// std::nullopt if the message is incomplete.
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

} // namespace

QByteArray hadoopGreeting(const QString &user, const char *protocol)
{
    wire::RpcConnectionContext context;
    context.mutable_user()->set_effective_user(user.toStdString());
    context.set_protocol(protocol);
    QByteArray greeting("hrpc");
    greeting.append(char(kHadoopIpcVersion));
    greeting.append('\0'); // The RPC service class.
    greeting.append('\0'); // The authentication protocol: none.
    return greeting +
           toFrame(requestHeader(kConnectionContextCallId) + serializeDelimited(context));
}

QByteArray hadoopCall(int callId, const HadoopMethod &method, const QByteArray &request)
{
    wire::RpcMethod header;
    header.set_name(method.name);
    header.set_protocol(method.protocol);
    header.set_protocol_version(1);
    QByteArray content = requestHeader(callId) + serializeDelimited(header);
    // The varint length needs only one byte, because all requests are shorter than 128 bytes.
    content.append(char(request.size()));
    return toFrame(content + request);
}

QByteArray hbaseCall(const HadoopMethod &method)
{
    constexpr char kSimpleAuthCode = 80;
    wire::HBaseConnectionHeader connection;
    connection.mutable_user()->set_effective_user("das-setup");
    connection.set_service_name(method.protocol);
    wire::HBaseRequestHeader request;
    request.set_call_id(0);
    request.set_method_name(method.name);
    request.set_has_parameter(true);
    QByteArray greeting("HBas");
    greeting.append('\0'); // The HBase RPC version.
    greeting.append(kSimpleAuthCode);
    const QByteArray noParameter(1, '\0');
    return greeting + toFrame(QByteArray::fromStdString(connection.SerializeAsString())) +
           toFrame(serializeDelimited(request) + noParameter);
}

Result<QString> parseHBaseResponse(const QByteArray &frame)
{
    QByteArray remainingBytes = frame;
    const std::optional<QByteArray> bytes = takeDelimited(remainingBytes);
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
    QByteArray remainingBytes = frame;
    const std::optional<QByteArray> bytes = takeDelimited(remainingBytes);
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
    const std::optional<QByteArray> body = takeDelimited(remainingBytes);
    if (!body || !remainingBytes.isEmpty())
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

} // namespace das
