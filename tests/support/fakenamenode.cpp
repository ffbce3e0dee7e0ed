#include "support/fakenamenode.h"

#include "filestatus.pb.h"
#include "hadooprpc.pb.h"
#include "namenode.pb.h"

#include <QtEndian>

#include <google/protobuf/io/coded_stream.h>

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <vector>

namespace das::test {

namespace {

using google::protobuf::MessageLite;
using google::protobuf::io::CodedInputStream;

constexpr int kConnectionContextCallId = -3;
constexpr int kFailedHandshakeCallId = -1;
constexpr int kIpcVersion = 9;
constexpr int kRpcStatusError = 1;
constexpr int kRpcStatusFatal = 2;
constexpr int kNoSuchProtocolErrorCode = 3;
constexpr int kVersionMismatchErrorCode = 14;
constexpr int kUnauthorizedErrorCode = 15;
constexpr int kApplicationErrorCode = 1;

QByteArray serialize(const MessageLite &message)
{
    return QByteArray::fromStdString(message.SerializeAsString());
}

QByteArray withLengthPrefix(const QByteArray &message)
{
    uint8_t size[5];
    uint8_t *end = google::protobuf::io::CodedOutputStream::WriteVarint32ToArray(
        uint32_t(message.size()), size);
    return QByteArray(reinterpret_cast<const char *>(size), end - size) + message;
}

/// Reads a message that is prefixed with its varint length. Returns false if it is incomplete.
bool readLengthPrefixedMessage(CodedInputStream &stream, std::string &message)
{
    uint32_t size = 0;
    return stream.ReadVarint32(&size) && stream.ReadString(&message, int(size));
}

template <typename Number>
QByteArray toBigEndianBytes(Number number)
{
    QByteArray bytes(sizeof number, '\0');
    qToBigEndian(number, bytes.data());
    return bytes;
}

bool sendAll(int connection, const QByteArray &bytes)
{
    return ::send(connection, bytes.constData(), size_t(bytes.size()), MSG_NOSIGNAL) ==
           ssize_t(bytes.size());
}

bool sendFrame(int connection, const QByteArray &content)
{
    return sendAll(connection, toBigEndianBytes(quint32(content.size())) + content);
}

bool sendFailure(int connection, int callId, int status, int errorCode, const char *exception,
                 const std::string &message)
{
    das::wire::RpcResponseHeader header;
    header.set_call_id(uint32_t(callId));
    header.set_status(status);
    header.set_server_version(kIpcVersion);
    header.set_exception_class(exception);
    header.set_error_message(message);
    header.set_error_detail(errorCode);
    return sendFrame(connection, withLengthPrefix(serialize(header)));
}

/// Reads exactly `size` bytes. Returns an empty array if the connection ends or the server stops.
QByteArray receive(int connection, qsizetype size, const std::atomic<bool> &isStopping)
{
    QByteArray bytes;
    while (bytes.size() < size && !isStopping) {
        pollfd pollRequest{connection, POLLIN, 0};
        if (::poll(&pollRequest, 1, 20) <= 0)
            continue;
        char buffer[4096];
        const ssize_t count = ::recv(
            connection, buffer, std::min<size_t>(sizeof buffer, size_t(size - bytes.size())), 0);
        if (count <= 0)
            return {};
        bytes.append(buffer, count);
    }
    return isStopping ? QByteArray() : bytes;
}

void fillFileStatus(wire::FileStatus &status, const char *name, bool isFolder)
{
    constexpr int kFileTypeFolder = 1;
    constexpr int kFileTypeFile = 2;
    status.set_type(isFolder ? kFileTypeFolder : kFileTypeFile);
    status.set_path(name);
    status.set_length(isFolder ? 0 : 42);
    status.mutable_permission()->set_mode(0750);
    status.set_owner("das");
    status.set_group("analytics");
    status.set_modified(1'450'000'000'000);
    status.set_accessed(1'450'000'000'000);
}

QByteArray serializedListingReply(const QByteArray &request)
{
    wire::PathRequest path;
    wire::ListingReply reply;
    const bool isFirstListingRequest =
        path.ParseFromString(request.toStdString()) && path.start_after().empty();
    if (isFirstListingRequest) {
        fillFileStatus(*reply.mutable_listing()->add_files(), "index", true);
        fillFileStatus(*reply.mutable_listing()->add_files(), "readme.txt", false);
    }
    reply.mutable_listing()->set_remaining(0);
    return serialize(reply);
}

QByteArray serializedFileStatusReply(const QByteArray &request,
                                     const FakeNameNode::Configuration &configuration)
{
    wire::PathRequest path;
    wire::FileStatusReply reply;
    const bool isRequestParsed = path.ParseFromString(request.toStdString());
    const bool isFolder =
        path.path() == "/" || (path.path() == "/_data" && configuration.hasDataFolder);
    if (isRequestParsed && (isFolder || path.path() == "/readme.txt"))
        fillFileStatus(*reply.mutable_file(), "", isFolder);
    if (isFolder)
        reply.mutable_file()->mutable_permission()->set_mode(configuration.mode);
    if (isFolder && path.path() == "/_data")
        reply.mutable_file()->set_owner(configuration.dataFolderOwner.toStdString());
    return serialize(reply);
}

} // namespace

FakeNameNode::FakeNameNode(Configuration configuration) : m_configuration(std::move(configuration))
{
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t addressSize = sizeof address;
    m_listeningSocket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (::bind(m_listeningSocket, reinterpret_cast<sockaddr *>(&address), addressSize) != 0 ||
        ::listen(m_listeningSocket, 16) != 0 ||
        ::getsockname(m_listeningSocket, reinterpret_cast<sockaddr *>(&address), &addressSize) != 0)
        qFatal("cannot listen on 127.0.0.1");
    m_port = ntohs(address.sin_port);
    m_thread = std::thread([this] { serve(); });
}

FakeNameNode::~FakeNameNode()
{
    m_isStopping = true;
    m_thread.join();
    ::close(m_listeningSocket);
}

QList<QByteArray> FakeNameNode::calledMethodNames() const
{
    const std::lock_guard lock(m_mutex);
    return m_calledMethodNames;
}

QByteArray FakeNameNode::user() const
{
    const std::lock_guard lock(m_mutex);
    return m_lastClientUser;
}

void FakeNameNode::serve()
{
    std::vector<std::thread> connectionThreads;
    while (!m_isStopping) {
        pollfd pollRequest{m_listeningSocket, POLLIN, 0};
        if (::poll(&pollRequest, 1, 20) <= 0)
            continue;
        const int connection = ::accept4(m_listeningSocket, nullptr, nullptr, SOCK_CLOEXEC);
        if (connection >= 0)
            connectionThreads.emplace_back([this, connection] {
                handleConnection(connection);
                ::close(connection);
            });
    }
    for (std::thread &connectionThread : connectionThreads)
        connectionThread.join();
}

void FakeNameNode::handleConnection(int connection)
{
    if (m_configuration.state == ServerMode::HttpServer) {
        QByteArray line;
        while (!line.endsWith('\n')) {
            const QByteArray nextByte = receive(connection, 1, m_isStopping);
            if (nextByte.isEmpty())
                return;
            line += nextByte;
        }
        sendAll(connection, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
        return;
    }
    if (!acceptHandshake(connection))
        return;
    while (true) {
        const QByteArray lengthPrefix = receive(connection, 4, m_isStopping);
        if (lengthPrefix.isEmpty())
            return;
        const QByteArray frame =
            receive(connection, qFromBigEndian<qint32>(lengthPrefix.constData()), m_isStopping);
        if (frame.isEmpty() || !handleCall(connection, frame))
            return;
    }
}

bool FakeNameNode::acceptHandshake(int connection)
{
    const QByteArray handshake = receive(connection, 7, m_isStopping);
    if (!handshake.startsWith("hrpc"))
        return false;
    const QByteArray version = QByteArray::number(handshake.at(4));
    if (m_configuration.state == ServerMode::HadoopVersion1) {
        // Send an error in Hadoop 1's format: call ID, status, exception class and message.
        const QByteArray exception("org.apache.hadoop.ipc.RPC$VersionMismatch");
        const QByteArray message =
            "Server IPC version 4 cannot communicate with client version " + version;
        sendAll(connection, toBigEndianBytes(qint32(-1)) + toBigEndianBytes(qint32(-1)) +
                                toBigEndianBytes(qint32(exception.size())) + exception +
                                toBigEndianBytes(qint32(message.size())) + message);
        return false;
    }
    if (handshake.at(4) != kIpcVersion) {
        sendFailure(connection, kFailedHandshakeCallId, kRpcStatusFatal, kVersionMismatchErrorCode,
                    "org.apache.hadoop.ipc.RPC$VersionMismatch",
                    "Server IPC version 9 cannot communicate with client version " +
                        version.toStdString());
        return false;
    }
    if (m_configuration.state == ServerMode::KerberosOnly && handshake.at(6) == 0) {
        sendFailure(connection, kFailedHandshakeCallId, kRpcStatusFatal, kUnauthorizedErrorCode,
                    "org.apache.hadoop.security.AccessControlException",
                    "SIMPLE authentication is not enabled.  Available:[TOKEN, KERBEROS]");
        return false;
    }
    return handshake.at(6) == 0;
}

bool FakeNameNode::handleCall(int connection, const QByteArray &frame)
{
    CodedInputStream stream(reinterpret_cast<const uint8_t *>(frame.constData()),
                            int(frame.size()));
    std::string bytes;
    das::wire::RpcRequestHeader header;
    if (!readLengthPrefixedMessage(stream, bytes) || !header.ParseFromString(bytes) ||
        header.client_id().size() != 16 || !readLengthPrefixedMessage(stream, bytes))
        return false;
    if (header.call_id() == kConnectionContextCallId) {
        das::wire::RpcConnectionContext context;
        const bool isConnectionContextValid =
            context.ParseFromString(bytes) && !context.protocol().empty();
        const std::lock_guard lock(m_mutex);
        m_lastClientUser = QByteArray::fromStdString(context.user().effective_user());
        return isConnectionContextValid;
    }
    das::wire::RpcMethod method;
    std::string request;
    if (!method.ParseFromString(bytes) || !readLengthPrefixedMessage(stream, request))
        return false;
    const QByteArray name = QByteArray::fromStdString(method.name());
    {
        const std::lock_guard lock(m_mutex);
        m_calledMethodNames.append(name);
    }
    if (m_configuration.state == ServerMode::NonNameNodeService)
        return sendFailure(connection, header.call_id(), kRpcStatusFatal, kNoSuchProtocolErrorCode,
                           "org.apache.hadoop.ipc.RpcNoSuchProtocolException",
                           "Unknown protocol: " + method.protocol());
    QByteArray exception;
    const QByteArray result = executeMethod(name, QByteArray::fromStdString(request), exception);
    if (!exception.isEmpty())
        return sendFailure(connection, header.call_id(), kRpcStatusError, kApplicationErrorCode,
                           exception.constData(), exception.toStdString() + " happened\n\tat x");
    das::wire::RpcResponseHeader reply;
    reply.set_call_id(uint32_t(header.call_id()));
    reply.set_status(0);
    reply.set_server_version(kIpcVersion);
    reply.set_client_id(header.client_id());
    return sendFrame(connection, withLengthPrefix(serialize(reply)) + withLengthPrefix(result));
}

QByteArray FakeNameNode::fileSystemStatsReply() const
{
    das::wire::FsStats stats;
    stats.set_capacity(m_configuration.capacityBytes);
    stats.set_used(m_configuration.usedBytes);
    stats.set_remaining(m_configuration.remainingBytes);
    stats.set_under_replicated(0);
    stats.set_corrupt_blocks(0);
    stats.set_missing_blocks(m_configuration.missingBlockCount);
    return serialize(stats);
}

QByteArray FakeNameNode::executeMethod(const QByteArray &method, const QByteArray &request,
                                       QByteArray &exception)
{
    constexpr int kHaStateActive = 1;
    constexpr int kHaStateStandby = 2;
    if (m_configuration.state == ServerMode::Starting)
        exception = "org.apache.hadoop.ipc.RetriableException";
    if (method == "setSafeMode") {
        das::wire::SafeModeRequest safeModeRequest;
        das::wire::SafeModeReply reply;
        if (!safeModeRequest.ParseFromString(request.toStdString()) ||
            safeModeRequest.action() != 3)
            exception = "org.apache.hadoop.security.AccessControlException";
        reply.set_is_on(m_configuration.isInSafeMode);
        return serialize(reply);
    }
    if (method == "getServiceStatus") {
        das::wire::ServiceStatus status;
        status.set_state(m_configuration.state == ServerMode::Standby ? kHaStateStandby
                                                                      : kHaStateActive);
        return serialize(status);
    }
    if (method == "versionRequest") {
        das::wire::VersionReply reply;
        reply.mutable_info()->set_software_version(m_configuration.version.toStdString());
        if (!m_configuration.allowsHadoopVersionQuery)
            exception = "org.apache.hadoop.security.AccessControlException";
        return serialize(reply);
    }
    if (m_configuration.state == ServerMode::Standby)
        exception = "org.apache.hadoop.ipc.StandbyException";
    if (method == "getFsStats")
        return fileSystemStatsReply();
    if (method == "getServerDefaults") {
        das::wire::ServerDefaultsReply reply;
        reply.mutable_defaults()->set_block_size(134'217'728);
        reply.mutable_defaults()->set_bytes_per_checksum(512);
        reply.mutable_defaults()->set_write_packet_size(65'536);
        reply.mutable_defaults()->set_replication(3);
        reply.mutable_defaults()->set_file_buffer_size(4096);
        return serialize(reply);
    }
    if (method == "getFileInfo")
        return serializedFileStatusReply(request, m_configuration);
    if (method == "getListing")
        return serializedListingReply(request);
    if (method != "renewLease")
        exception = "org.apache.hadoop.ipc.RpcNoSuchMethodException";
    return {};
}

} // namespace das::test
