#include "base/plan/zookeeper.h"

#include <QRegularExpression>

namespace das {

QList<HostAndPort> zooKeeperServers(const EventStorePlan &store)
{
    QList<HostAndPort> servers;
    for (const QString &entry : store.zookeeperQuorum) {
        const HostAndPort server = readHost(entry, store.zookeeperPort);
        if (store.kind == EventStoreKind::HBase && !server.name.isEmpty() &&
            !servers.contains(server))
            servers.append(server);
    }
    return servers;
}

QString zooKeeperConnectString(const EventStorePlan &store)
{
    QStringList servers;
    for (const HostAndPort &server : zooKeeperServers(store))
        servers.append(server.text());
    return servers.join(u',');
}

void separateZnodeFromQuorum(EventStorePlan &store)
{
    static const QRegularExpression pattern(uR"(\A([^:/]+(?::\d+)?):?((?:/[^/:]+)+)/?\z)"_s);
    QStringList &quorum = store.zookeeperQuorum;
    const QRegularExpressionMatch match = pattern.match(quorum.value(quorum.size() - 1));
    if (!match.hasMatch())
        return;
    quorum.last() = match.captured(1);
    store.znodeParent = match.captured(2);
    if (const std::optional<HostAndPort> last = readHostAndPort(quorum.last());
        last && quorum.filter(u":"_s).size() == 1) {
        quorum.last() = last->name;
        store.zookeeperPort = last->port;
    }
}

void separatePortFromQuorum(EventStorePlan &store)
{
    const int port = readHost(store.zookeeperQuorum.value(0)).port;
    QStringList names;
    for (const QString &entry : std::as_const(store.zookeeperQuorum)) {
        const std::optional<HostAndPort> server = readHostAndPort(entry);
        if (!server || server->port != port)
            return;
        names.append(server->name);
    }
    store.zookeeperQuorum = names;
    if (!names.isEmpty())
        store.zookeeperPort = port;
}

} // namespace das
