#pragma once

#include <QByteArray>

namespace das::test {

/// Encodes `number` as a protobuf varint.
inline QByteArray encodeVarint(quint64 number)
{
    QByteArray bytes;
    for (; number > 0x7f; number >>= 7)
        bytes.append(char((number & 0x7f) | 0x80));
    return bytes + char(number);
}

/// Encodes a length-delimited protobuf field: bytes, a string or a nested message.
inline QByteArray protobufBytesField(int fieldNumber, const QByteArray &content)
{
    return encodeVarint(quint64(fieldNumber) << 3 | 2) + encodeVarint(quint64(content.size())) +
           content;
}

/// Encodes a protobuf varint field.
inline QByteArray protobufVarintField(int fieldNumber, quint64 value)
{
    return encodeVarint(quint64(fieldNumber) << 3) + encodeVarint(value);
}

/// Prefixes `content` with HBase's znode header: a magic byte and the ID of the writing process.
inline QByteArray znodeData(const QByteArray &content)
{
    const QByteArray writerProcessId("master:16000\x01\x02\x03\x04\x05\x06\x07\x08");
    return QByteArray("\xff\0\0\0", 4) + char(writerProcessId.size()) + writerProcessId + content;
}

/// The start time that the znodes report for HBase servers, in milliseconds since the epoch.
inline constexpr quint64 kServerStartTimeMs = 1'450'000'000'000;

/// Returns znode contents that name an HBase server. The znodes /hbase/master and
/// /hbase/meta-region-server both use this format.
inline QByteArray masterZnodeData(const QByteArray &host, int port,
                                  quint64 startTimeMs = kServerStartTimeMs)
{
    const QByteArray server = protobufBytesField(1, host) + protobufVarintField(2, quint64(port)) +
                              protobufVarintField(3, startTimeMs);
    return znodeData("PBUF" + protobufBytesField(1, server) + protobufVarintField(2, 0) +
                     protobufVarintField(3, 16010));
}

/// Returns the contents of a region server's znode below /hbase/rs. `version` may be empty.
inline QByteArray regionServerZnodeData(const QByteArray &version)
{
    const QByteArray versionField =
        version.isEmpty() ? QByteArray()
                          : protobufBytesField(2, protobufBytesField(1, version) +
                                                      protobufBytesField(2, "git://x"));
    return znodeData("PBUF" + protobufVarintField(1, 16030) + versionField);
}

/// Returns an HBase server's response to the first RPC call. A non-empty `exceptionClassName` is
/// the name of the Java exception with which the call fails.
inline QByteArray hbaseRpcResponse(const QByteArray &exceptionClassName = {})
{
    const QByteArray exceptionField =
        exceptionClassName.isEmpty()
            ? QByteArray()
            : protobufBytesField(2, protobufBytesField(1, exceptionClassName));
    const QByteArray header = protobufVarintField(1, 0) + exceptionField;
    const QByteArray frame = encodeVarint(quint64(header.size())) + header + char(0);
    return QByteArray(3, '\0') + char(frame.size()) + frame;
}

} // namespace das::test
