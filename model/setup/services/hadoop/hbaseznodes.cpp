#include "setup/services/hadoop/hbaseznodes.h"

#include "base/profile/ports.h"
#include "base/support/text.h"
#include "hbase.pb.h"

#include <QRegularExpression>
#include <QSet>
#include <QStringList>
#include <QtEndian>

namespace das {

namespace {

constexpr char kZnodeHeaderMagicByte = '\xff';
constexpr QByteArrayView kProtobufMagic("PBUF");
constexpr qsizetype kMaxZnodeBytes = qsizetype(1024) * 1024;

bool isHostName(const QString &text)
{
    static const QRegularExpression pattern(u"\\A[A-Za-z0-9._:-]{1,255}\\z"_s);
    return pattern.match(text).hasMatch();
}

/// Returns the serialized protobuf message in a znode's data, or std::nullopt if there is none.
std::optional<QByteArray> extractProtobuf(const QByteArray &znodeData)
{
    const QByteArray dataWithoutHeader = stripZnodeHeader(znodeData);
    if (znodeData.size() > kMaxZnodeBytes || !dataWithoutHeader.startsWith(kProtobufMagic))
        return std::nullopt;
    return dataWithoutHeader.mid(kProtobufMagic.size());
}

} // namespace

std::optional<HBaseServer> parseHBaseServerName(const QString &name)
{
    const QStringList parts = name.split(u',');
    if (parts.size() != 3 || !isHostName(parts.at(0)))
        return std::nullopt;
    const HBaseServer server{parts.at(0), parts.at(1).toInt(), parts.at(2).toLongLong()};
    if (!isValidPortNumber(server.port) || server.startTimeMs <= 0)
        return std::nullopt;
    return server;
}

QByteArray stripZnodeHeader(const QByteArray &znodeData)
{
    constexpr qsizetype kZnodeMagicAndLengthBytes = 5;
    if (znodeData.size() < kZnodeMagicAndLengthBytes || znodeData.front() != kZnodeHeaderMagicByte)
        return znodeData;
    const auto size = qFromBigEndian<qint32>(znodeData.constData() + 1);
    if (size < 0 || size > znodeData.size() - kZnodeMagicAndLengthBytes)
        return {};
    return znodeData.mid(kZnodeMagicAndLengthBytes + size);
}

Result<HBaseServer> parseHBaseServerZnode(const QByteArray &znodeData)
{
    if (const std::optional<QByteArray> message = extractProtobuf(znodeData)) {
        wire::HBaseServerNode node;
        if (node.ParseFromArray(message->constData(), int(message->size()))) {
            const HBaseServer server{QString::fromStdString(node.server().host_name()),
                                     int(node.server().port()), qint64(node.server().start_code())};
            if (isHostName(server.host) && isValidPortNumber(server.port))
                return server;
        }
    }
    QByteArray text = stripZnodeHeader(znodeData);
    // HBase 0.94 and older store the server's name in ZooKeeper as plain text. Skip the two zero
    // bytes (a format version) that may precede that text.
    if (text.startsWith(QByteArrayView("\0\0", 2)))
        text = text.mid(2);
    if (const auto server = parseHBaseServerName(
            QString::fromLatin1(text.first(std::min<qsizetype>(text.size(), 300)))))
        return HBaseServer{server->host, server->port, server->startTimeMs, true};
    return fail(Text::tr("not the address of a server of HBase"));
}

QString parseHBaseVersion(const QByteArray &znodeData)
{
    const std::optional<QByteArray> message = extractProtobuf(znodeData);
    wire::HBaseRegionServerNode node;
    if (!message || !node.ParseFromArray(message->constData(), int(message->size())))
        return {};
    return QString::fromStdString(node.version().version());
}

QStringList parseHBaseUsersWithAccess(const QByteArray &znodeData)
{
    static const QSet<int> readWriteAndCreate{0, 1, 3};
    const std::optional<QByteArray> message = extractProtobuf(znodeData);
    wire::HBaseAclNode node;
    if (!message || !node.ParseFromArray(message->constData(), int(message->size())))
        return {};
    QStringList users;
    for (const wire::HBaseUserPermissions &user : node.users()) {
        QSet<int> actions;
        for (const wire::HBasePermission &permission : user.permissions()) {
            for (const int action : permission.global_permission().action())
                actions.insert(action);
            for (const int action : permission.namespace_permission().action())
                actions.insert(action);
        }
        if (actions.contains(readWriteAndCreate))
            users.append(QString::fromStdString(user.user()));
    }
    return users;
}

} // namespace das
