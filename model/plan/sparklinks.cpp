#include "plan/sparklinks.h"

#include <QDir>

namespace das {

bool runsSparkWorker(const ClusterPlan &plan, const NodePlan &node)
{
    return node.roles.testFlag(Role::Analyzer) && !isExternalSpark(plan.spark.master);
}

QStringList linkedHomes(const ClusterPlan &plan, const NodePlan &node)
{
    if (!runsSparkWorker(plan, node))
        return {};
    QStringList homes;
    QStringList homesOnHost{QDir::cleanPath(node.home)};
    for (const NodePlan &other : plan.nodes) {
        if (!node.ip.isEmpty() && other.ip == node.ip)
            homesOnHost.append(QDir::cleanPath(other.home));
        else if (other.roles.testFlag(Role::Analyzer) && other.home.startsWith(u'/'))
            homes.append(QDir::cleanPath(other.home));
    }
    homes.removeDuplicates();
    homes.removeIf([&homesOnHost](const QString &home) { return homesOnHost.contains(home); });
    return homes;
}

} // namespace das
