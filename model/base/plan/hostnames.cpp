#include "base/plan/hostnames.h"

#include <QHash>

#include <algorithm>

namespace das {

qsizetype indexOfHost(const QList<HostEntry> &hosts, const HostName &name)
{
    const auto found =
        std::ranges::find_if(hosts, [&name](const HostEntry &host) { return name == host.name; });
    return found == hosts.end() ? -1 : found - hosts.begin();
}

QString listedAddressOrName(const ClusterPlan &plan, const QString &name)
{
    const qsizetype index = indexOfHost(plan.hosts, name);
    return index < 0 ? name : plan.hosts[index].address;
}

QSet<QString> loadBalancerNames(const ClusterPlan &plan)
{
    QSet<QString> names{plan.cluster.loadBalancerHostName.toLower()};
    QHash<QString, QString> addressByName;
    for (const NodePlan &node : plan.nodes) {
        for (const QString &name : {node.hostName.toLower(), node.managementHostName.toLower()}) {
            if (addressByName.value(name, node.ip) != node.ip)
                names.insert(name);
            addressByName.insert(name, node.ip);
        }
    }
    return names - QSet<QString>{QString(), u"localhost"_s};
}

} // namespace das
