#include "base/plan/hostnames.h"

#include <QHash>

namespace das {

std::optional<HostAndPort> readHostAndPort(QStringView text)
{
    const qsizetype colon = text.indexOf(u':');
    const int port = colon > 0 ? text.sliced(colon + 1).toUShort() : 0;
    if (port == 0)
        return std::nullopt;
    return HostAndPort{.name = text.first(colon).toString(), .port = port};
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
