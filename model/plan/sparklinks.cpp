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
    for (const NodePlan &otherNode : plan.nodes) {
        if (otherNode.home == node.home)
            // Skip nodes with the same installation path early. This is the usual case, which needs
            // no link and must be fast in a large plan.
            continue;
        if (!node.ip.isEmpty() && otherNode.ip == node.ip)
            pathsOnSameHost.append(normalizedHomePath(otherNode));
        else if (otherNode.roles.testFlag(Role::Analyzer) && otherNode.home.startsWith(u'/'))
            linkPaths.append(normalizedHomePath(otherNode));
    }
    linkPaths.removeDuplicates();
    linkPaths.removeIf(
        [&pathsOnSameHost](const QString &home) { return pathsOnSameHost.contains(home); });
    return linkPaths;
}

} // namespace das
