#include "plan/sparklinks.h"

#include <QRegularExpression>

namespace das {

bool runsSparkWorker(const ClusterPlan &plan, const NodePlan &node)
{
    return node.roles.testFlag(Role::Analyzer) && !isExternalSpark(plan.spark.master);
}

QStringList requiredSparkLinkPaths(const ClusterPlan &plan, const NodePlan &node)
{
    if (!runsSparkWorker(plan, node))
        return {};
    static const QRegularExpression trailingSlashes(u"/+\\z"_s);
    const auto homeOf = [](const NodePlan &of) { return QString(of.home).remove(trailingSlashes); };
    QStringList homes;
    QStringList homesOnHost{homeOf(node)};
    for (const NodePlan &other : plan.nodes) {
        const QString home = homeOf(other);
        if (!node.ip.isEmpty() && other.ip == node.ip)
            homesOnHost.append(home);
        else if (other.roles.testFlag(Role::Analyzer) && home.startsWith(u'/'))
            homes.append(home);
    }
    homes.removeDuplicates();
    homes.removeIf([&homesOnHost](const QString &home) { return homesOnHost.contains(home); });
    return homes;
}

} // namespace das
