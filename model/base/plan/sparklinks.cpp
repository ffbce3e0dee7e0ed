#include "base/plan/sparklinks.h"

#include <QRegularExpression>
#include <QSet>

namespace das {

bool runsSparkWorker(const ClusterPlan &plan, const NodePlan &node)
{
    return node.roles.testFlag(Role::Analyzer) && !isExternalSparkUrl(plan.spark.master);
}

bool doAnalyzersShareHost(const ClusterPlan &plan)
{
    QSet<QString> addresses;
    for (const NodePlan &node : plan.nodes) {
        if (node.ip.isEmpty() || !node.roles.testFlag(Role::Analyzer))
            continue;
        if (addresses.contains(node.ip))
            return true;
        addresses.insert(node.ip);
    }
    return false;
}

QString sparkLinkPath(const ClusterPlan &plan)
{
    return plan.spark.symbolicLink.isEmpty() || doAnalyzersShareHost(plan)
               ? QString()
               : plan.spark.symbolicLink;
}

QStringList symlinkPathsForSpark(const ClusterPlan &plan, const NodePlan &node)
{
    if (!runsSparkWorker(plan, node))
        return {};
    static const QRegularExpression trailingSlashes(u"/+\\z"_s);
    const auto normalizedInstallationPath = [](const NodePlan &nodePlan) {
        return QString(nodePlan.home).remove(trailingSlashes);
    };
    QStringList symlinkPaths;
    QStringList installationPathsOnSameHost{normalizedInstallationPath(node)};
    for (const NodePlan &otherNode : plan.nodes) {
        if (otherNode.home == node.home)
            // If both nodes have the same installation path, no symbolic link is needed. This is
            // the usual case, so it is tested first to keep large plans fast.
            continue;
        if (!node.ip.isEmpty() && otherNode.ip == node.ip)
            installationPathsOnSameHost.append(normalizedInstallationPath(otherNode));
        else if (otherNode.roles.testFlag(Role::Analyzer) && otherNode.home.startsWith(u'/'))
            symlinkPaths.append(normalizedInstallationPath(otherNode));
    }
    symlinkPaths.removeDuplicates();
    symlinkPaths.removeIf([&installationPathsOnSameHost](const QString &home) {
        return installationPathsOnSameHost.contains(home);
    });
    return symlinkPaths;
}

} // namespace das
