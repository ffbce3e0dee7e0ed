#include "setup/services/hadoop/hadooprpc.h"

#include "base/support/bigendian.h"
#include "base/support/text.h"
#include "hadooprpc.pb.h"
#include "hbase.pb.h"

#include <QRegularExpression>
#include <QUuid>
#include <QtEndian>

#include <google/protobuf/io/coded_stream.h>

#include <optional>

namespace das {

namespace {

/// The maximum accepted size of one RPC message from a Hadoop or HBase server. Normal replies have
/// a few hundred bytes, and replies with a stack trace a few thousand.
constexpr qsizetype kMaxRpcFrameBytes = qsizetype(1024) * 1024;
/// The special call ID that marks the first message of a Hadoop RPC connection, which names the
/// user and the protocol.
constexpr int kConnectionContextCallId = -3;
constexpr int kProtobufRpcKind = 2;
constexpr int kUnknownRetryCount = -1;

/// Serializes a protobuf message with its length as a varint prefix.
QByteArray serializeDelimited(const google::protobuf::MessageLite &message)
{
    const std::string bytes = message.SerializeAsString();
    QByteArray result;
    auto remainingLength = quint32(bytes.size());
    for (; remainingLength > 0x7f; remainingLength >>= 7)
        result.append(char((remainingLength & 0x7f) | 0x80));
    result.append(char(remainingLength));
    return result.append(bytes.data(), qsizetype(bytes.size()));
}

QByteArray toLengthPrefixedFrame(const QByteArray &content)
{
    return bigEndianBytes(quint32(content.size())) + content;
}

QByteArray serializeRpcHeader(int callId)
{
    static const QByteArray clientId = QUuid::createUuid().toRfc4122();
    wire::RpcRequestHeader header;
    header.set_rpc_kind(kProtobufRpcKind);
    header.set_rpc_op(0);
    header.set_call_id(callId);
    header.set_client_id(clientId.toStdString());
    header.set_retry_count(kUnknownRetryCount);
    return serializeDelimited(header);
}

/// Removes the first length-delimited protobuf message from `bytes` and returns it. Returns
/// std::nullopt if the message is incomplete.
std::optional<QByteArray> takeDelimitedMessage(QByteArray &bytes)
{
    google::protobuf::io::CodedInputStream stream(
        reinterpret_cast<const quint8 *>(bytes.constData()), int(bytes.size()));
    uint32_t size = 0;
    if (!stream.ReadVarint32(&size))
        return std::nullopt;
    const qsizetype messageStart = stream.CurrentPosition();
    if (qint64(size) > bytes.size() - messageStart)
        return std::nullopt;
    const QByteArray message = bytes.mid(messageStart, qsizetype(size));
    bytes = bytes.mid(messageStart + qsizetype(size));
    return message;
}

} // namespace

QByteArray encodeHadoopHandshake(const QString &user, const char *protocol)
{
    wire::RpcConnectionContext context;
    context.mutable_user()->set_effective_user(user.toStdString());
    context.set_protocol(protocol);
    QByteArray greeting("hrpc");
    greeting.append(char(kHadoopIpcVersion));
    // The next byte of Hadoop's connection header is the "service class". This client always sends
    // the default, 0.
    greeting.append('\0');
    greeting.append('\0'); // The authentication protocol: none.
    return greeting + toLengthPrefixedFrame(serializeRpcHeader(kConnectionContextCallId) +
                                            serializeDelimited(context));
}

QByteArray encodeHadoopCall(int callId, const HadoopRpcMethod &method, const QByteArray &request)
{
    wire::RpcMethod header;
    header.set_name(method.name);
    header.set_protocol(method.protocol);
    header.set_protocol_version(1);
    QByteArray content = serializeRpcHeader(callId) + serializeDelimited(header);
    // Write the request's length as a protobuf variable-length integer. One byte is enough, because
    // all requests of this client are shorter than 128 bytes.
    content.append(char(request.size()));
    return toLengthPrefixedFrame(content + request);
}

QByteArray encodeHBaseCall(const HadoopRpcMethod &method)
{
    constexpr char kSimpleAuthenticationMethodCode = 80;
    wire::HBaseConnectionHeader connection;
    connection.mutable_user()->set_effective_user("das-setup");
    connection.set_service_name(method.protocol);
    wire::HBaseRequestHeader request;
    request.set_call_id(0);
    request.set_method_name(method.name);
    request.set_has_parameter(true);
    QByteArray greeting("HBas");
    greeting.append('\0'); // The HBase RPC version.
    greeting.append(kSimpleAuthenticationMethodCode);
    const QByteArray emptyRequestMessage(1, '\0');
    return greeting +
           toLengthPrefixedFrame(QByteArray::fromStdString(connection.SerializeAsString())) +
           toLengthPrefixedFrame(serializeDelimited(request) + emptyRequestMessage);
}

Result<QString> parseHBaseExceptionClass(const QByteArray &frame)
{
    QByteArray unparsedBytes = frame;
    const std::optional<QByteArray> bytes = takeDelimitedMessage(unparsedBytes);
    wire::HBaseResponseHeader header;
    if (!bytes || !header.ParseFromArray(bytes->constData(), int(bytes->size())))
        return fail(Text::tr("not a response of HBase"));
    return QString::fromStdString(header.exception().class_name()).section(u'.', -1);
}

Result<qsizetype> hadoopFrameSize(const QByteArray &lengthPrefix)
{
    if (lengthPrefix.size() == 4) {
        const auto size = qFromBigEndian<qint32>(lengthPrefix.constData());
        if (size > 0 && size <= kMaxRpcFrameBytes)
            return size;
    }
    return fail(Text::tr("not a frame of Hadoop's RPC"));
}

Result<HadoopReply> parseHadoopReply(const QByteArray &frame)
{
    QByteArray unparsedBytes = frame;
    const std::optional<QByteArray> bytes = takeDelimitedMessage(unparsedBytes);
    wire::RpcResponseHeader header;
    if (frame.size() > kMaxRpcFrameBytes || !bytes ||
        !header.ParseFromArray(bytes->constData(), int(bytes->size())) || !header.has_call_id() ||
        !header.has_status() || header.status() < 0 || header.status() > 2)
        return fail(Text::tr("not a response of Hadoop's RPC"));
    HadoopReply reply;
    reply.callId = int(header.call_id());
    reply.status = HadoopStatus(header.status());
    reply.serverIpcVersion = int(header.server_version());
    reply.exceptionClass = QString::fromStdString(header.exception_class());
    reply.message = QString::fromStdString(header.error_message());
    reply.rpcErrorCode = header.error_detail();
    if (reply.status != HadoopStatus::Success)
        return reply;
    const std::optional<QByteArray> body = takeDelimitedMessage(unparsedBytes);
    if (!body || !unparsedBytes.isEmpty())
        return fail(Text::tr("an incomplete response of Hadoop's RPC"));
    reply.body = *body;
    return reply;
}

int parseOldHadoopIpcVersion(const QByteArray &bytes)
{
    static const QRegularExpression pattern(
        u"Server IPC version (\\d{1,2}) cannot communicate with client version"_s);
    const QRegularExpressionMatch match = pattern.match(QString::fromLatin1(bytes));
    return match.hasMatch() ? match.captured(1).toInt() : 0;
}

} // namespace das
