#include "operate/status/servicestate.h"

#include "base/support/text.h"
#include "setup/services/hostaddress.h"

namespace das {

QString serviceKindName(ServiceKind kind)
{
    static const QStringList names{
        u"database"_s, u"zookeeper"_s,     u"hbase-master"_s, u"hbase-region-server"_s,
        u"hdfs"_s,     u"hdfs-datanode"_s, u"subversion"_s};
    return names[qsizetype(kind)];
}

QString serviceHealthName(ServiceHealth health)
{
    static const QStringList names{u"unknown"_s, u"up"_s, u"down"_s};
    return names[qsizetype(health)];
}

QString ServiceState::address() const
{
    return host.isEmpty() ? QString() : formatHostAndPort(host, port);
}

QString ServiceState::displayName() const
{
    //: %1 is a kind of server, such as MySQL, and %2 is its address.
    return host.isEmpty() ? title : Text::tr("%1 at %2", "server").arg(title, address());
}

ServiceHealth healthWithReplacements(const ServiceState &server,
                                     const QList<ServiceState> &services)
{
    ServiceHealth best = server.health;
    if (server.kind != ServiceKind::Database && server.kind != ServiceKind::ZooKeeper &&
        server.kind != ServiceKind::Hdfs && server.kind != ServiceKind::DataNode)
        return best;
    for (const ServiceState &other : services) {
        if (other.kind == server.kind && other.connection == server.connection &&
            best != ServiceHealth::Up && other.health != ServiceHealth::Down)
            best = other.health;
    }
    return best;
}

} // namespace das
