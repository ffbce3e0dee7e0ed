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
            // Spark needs no symbolic link for a node with the same installation path. This is the
            // usual case, so test it first to keep large plans fast.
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
