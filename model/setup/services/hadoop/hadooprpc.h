#pragma once

/// \file
/// Encodes and decodes the RPC messages of Hadoop and HBase, so that the HDFS and HBase connection
/// tests need no Java client.

#include "base/support/result.h"

#include <QByteArray>
#include <QString>

namespace das {

/// Identifies a remote procedure of Hadoop or HBase. `protocol` is the name of the Java interface
/// or HBase service.
struct HadoopRpcMethod {
    const char *protocol;
    const char *name;
};

/// The status in the response header of a Hadoop RPC call. Fatal means that the server closes the
/// connection.
enum class HadoopStatus : quint8 { Success, Error, Fatal };

struct HadoopReply {
    int callId = 0;
    HadoopStatus status = HadoopStatus::Success;
    /// The server's IPC version, or 0 if the reply does not contain it.
    int serverIpcVersion = 0;
    /// The Java class of a failed call's exception, such as
    /// "org.apache.hadoop.ipc.StandbyException".
    QString exceptionClass;
    QString message;
    int rpcErrorCode = 0;
    /// The serialized protobuf response of a successful call.
    QByteArray body;

    /// Returns whether the call failed with `exception`, a class name without its package.
    bool failedWithException(QLatin1StringView exception) const
    {
        return status != HadoopStatus::Success && exceptionClass.section(u'.', -1) == exception;
    }
};

/// The IPC protocol version of Hadoop 2 and 3.
inline constexpr int kHadoopIpcVersion = 9;

/// Returns the handshake that a client sends to open an unauthenticated Hadoop RPC connection.
QByteArray encodeHadoopHandshake(const QString &user, const char *protocol);
/// Returns the frame of a Hadoop RPC call. The serialized `request` must be shorter than 128 bytes,
/// because its length is encoded as a one-byte varint.
QByteArray encodeHadoopCall(int callId, const HadoopRpcMethod &method, const QByteArray &request);

/// Returns the bytes that open an HBase RPC connection and call `method` without parameters.
QByteArray encodeHBaseCall(const HadoopRpcMethod &method);
/// Returns the exception class (without its package) in an HBase response frame, or an empty string
/// if the call succeeded. Fails if `frame` is not an HBase response.
Result<QString> parseHBaseExceptionClass(const QByteArray &frame);

/// Returns the frame size in bytes from a four-byte length prefix. Fails unless the size is between
/// 1 byte and 1 MiB.
Result<qsizetype> hadoopFrameSize(const QByteArray &lengthPrefix);
/// Parses a Hadoop RPC response frame without its length prefix. Fails if the frame is malformed or
/// incomplete.
Result<HadoopReply> parseHadoopReply(const QByteArray &frame);

/// Servers older than Hadoop 2.1 start their "version mismatch" error with these four bytes.
inline constexpr QByteArrayView kOldHadoopVersionErrorPrefix("\xff\xff\xff\xff", 4);
/// Servers older than Hadoop 2.1 end their "version mismatch" error with this text.
inline constexpr QByteArrayView kOldHadoopVersionErrorSuffix("client version 9");
/// Returns the IPC version in the version error message of an old Hadoop server, or 0 if `bytes`
/// contain no such message.
int parseOldHadoopIpcVersion(const QByteArray &bytes);

} // namespace das
