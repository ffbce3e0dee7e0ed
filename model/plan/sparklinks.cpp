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
        if (other.home == node.home)
            continue; // The usual case needs no link, and must stay cheap in a large plan.
        if (!node.ip.isEmpty() && other.ip == node.ip)
            pathsOnSameHost.append(normalizedHomePath(other));
        else if (other.roles.testFlag(Role::Analyzer) && other.home.startsWith(u'/'))
            linkPaths.append(normalizedHomePath(other));
    }
    linkPaths.removeDuplicates();
    linkPaths.removeIf(
        [&pathsOnSameHost](const QString &home) { return pathsOnSameHost.contains(home); });
    return linkPaths;
}

} // namespace das
