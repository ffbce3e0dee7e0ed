#include "plan/sparklinks.h"

#include <QRegularExpression>

namespace das {

bool runsSparkWorker(const ClusterPlan &plan, const NodePlan &node)
{
    return node.roles.testFlag(Role::Analyzer) && !isExternalSparkUrl(plan.spark.master);
}

QStringList requiredSparkLinkPaths(const ClusterPlan &plan, const NodePlan &node)
{
    if (!runsSparkWorker(plan, node))
        return {};
    static const QRegularExpression trailingSlashes(u"/+\\z"_s);
    const auto normalizedHomePath = [](const NodePlan &nodePlan) {
        return QString(nodePlan.home).remove(trailingSlashes);
    };
    QStringList linkPaths;
    QStringList pathsOnSameHost{normalizedHomePath(node)};
    for (const NodePlan &other : plan.nodes) {
        const QString home = normalizedHomePath(other);
        if (!node.ip.isEmpty() && other.ip == node.ip)
            pathsOnSameHost.append(home);
        else if (other.roles.testFlag(Role::Analyzer) && home.startsWith(u'/'))
            linkPaths.append(home);
    }
    linkPaths.removeDuplicates();
    linkPaths.removeIf(
        [&pathsOnSameHost](const QString &home) { return pathsOnSameHost.contains(home); });
    return linkPaths;
}

} // namespace das
