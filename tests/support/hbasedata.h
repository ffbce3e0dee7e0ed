#pragma once

#include <QByteArray>

namespace das::test {

/// Encodes `number` as a protobuf varint.
inline QByteArray varint(quint64 number)
{
    QByteArray bytes;
    for (; number > 0x7f; number >>= 7)
        bytes.append(char((number & 0x7f) | 0x80));
    return bytes + char(number);
}

/// Encodes a length-delimited protobuf field: bytes, a string or a nested message.
inline QByteArray bytesField(int number, const QByteArray &content)
{
    return varint(quint64(number) << 3 | 2) + varint(quint64(content.size())) + content;
}

/// Encodes a protobuf varint field.
inline QByteArray numberField(int number, quint64 value)
{
    return varint(quint64(number) << 3) + varint(value);
}

/// Prefixes `content` with HBase's znode header: a magic byte and the ID of the writing process.
inline QByteArray znodeData(const QByteArray &content)
{
    const QByteArray writer("master:16000\x01\x02\x03\x04\x05\x06\x07\x08");
    return QByteArray("\xff\0\0\0", 4) + char(writer.size()) + writer + content;
}

/// The start time that the znodes report for HBase servers, in milliseconds since the epoch.
inline constexpr quint64 kStartCode = 1'450'000'000'000;

/// Returns the contents of the znode /hbase/master or /hbase/meta-region-server.
inline QByteArray masterData(const QByteArray &host, int port, quint64 startCode = kStartCode)
{
    const QByteArray server =
        bytesField(1, host) + numberField(2, quint64(port)) + numberField(3, startCode);
    return znodeData("PBUF" + bytesField(1, server) + numberField(2, 0) + numberField(3, 16010));
}

/// Returns the contents of a region server's znode below /hbase/rs. `version` may be empty.
inline QByteArray regionServerData(const QByteArray &version)
{
    const QByteArray info = version.isEmpty()
                                ? QByteArray()
                                : bytesField(2, bytesField(1, version) + bytesField(2, "git://x"));
    return znodeData("PBUF" + numberField(1, 16030) + info);
}

/// Returns an HBase server's response to the first RPC call. A non-empty `exception` is the name of
/// the Java exception with which the call fails.
inline QByteArray hbaseAnswer(const QByteArray &exception = {})
{
    const QByteArray failure =
        exception.isEmpty() ? QByteArray() : bytesField(2, bytesField(1, exception));
    const QByteArray header = numberField(1, 0) + failure;
    const QByteArray frame = varint(quint64(header.size())) + header + char(0);
    return QByteArray(3, '\0') + char(frame.size()) + frame;
}

} // namespace das::test
