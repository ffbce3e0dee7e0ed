#include "base/plan/otherclusters.h"

#include "base/plan/planjson.h"
#include "base/plan/planpaths.h"
#include "base/support/fileio.h"
#include "base/support/folderpaths.h"

#include <QDir>
#include <QSet>

namespace das {

namespace {

QSet<QString> endpointsOfNodes(const ClusterPlan &plan)
{
    QSet<QString> endpoints;
    for (const NodePlan &node : plan.nodes) {
        if (!node.ip.isEmpty())
            endpoints.insert(node.endpoint().toLower());
    }
    return endpoints;
}

QStringList planFilesBeside(const QString &path)
{
    QStringList files;
    for (const QFileInfo &file : QFileInfo(path).dir().entryInfoList({u"*.dasplan"_s}, QDir::Files))
        files.append(file.absoluteFilePath());
    return files;
}

ClusterPlan withRealPaths(ClusterPlan plan, const QString &planFile)
{
    if (hasKeystoreFile(plan))
        plan.security.keystore = realFolderPath(resolvePlanPath(plan.security.keystore, planFile));
    for (NodePlan &node : plan.nodes) {
        if (!node.localFolder.isEmpty())
            node.localFolder = realFolderPath(resolvePlanPath(node.localFolder, planFile));
    }
    return plan;
}

} // namespace

bool areDifferentClusters(const ClusterPlan &first, const ClusterPlan &second)
{
    const QSet<QString> firstNodes = endpointsOfNodes(first);
    const QSet<QString> secondNodes = endpointsOfNodes(second);
    // A new cluster that has got the address of another one's node by mistake is still a new one.
    const bool haveOwnNames = !first.name.isEmpty() && !second.name.isEmpty() &&
                              first.name != second.name &&
                              first.cluster.domain != second.cluster.domain;
    return !firstNodes.isEmpty() && !secondNodes.isEmpty() &&
           (haveOwnNames || !firstNodes.intersects(secondNodes));
}

QList<OtherCluster> readOtherPlans(const ClusterPlan &plan, const QString &planFile,
                                   const QStringList &knownFiles)
{
    QStringList files = knownFiles;
    if (!planFile.isEmpty())
        files += planFilesBeside(planFile);
    if (hasKeystoreFile(plan))
        files += planFilesBeside(plan.security.keystore);
    QSet<QString> seenFiles{QFileInfo(planFile).canonicalFilePath()};
    QList<OtherCluster> others;
    for (const QString &file : std::as_const(files)) {
        const QString realFile = QFileInfo(file).canonicalFilePath();
        if (seenFiles.contains(realFile))
            continue;
        seenFiles.insert(realFile);
        const Result<ClusterPlan> other = readRegularFile(file).and_then(
            [&file](const QByteArray &json) { return planFromJson(json, file); });
        if (other)
            others.append({.planFile = file, .plan = withRealPaths(*other, file)});
    }
    return others;
}

QString findOtherUserOfKeystore(const ClusterPlan &plan, const QString &planFile,
                                const QStringList &knownFiles)
{
    if (!hasKeystoreFile(plan))
        return {};
    for (const OtherCluster &other : readOtherPlans(plan, planFile, knownFiles)) {
        if (other.plan.security.keystore == realFolderPath(plan.security.keystore) &&
            areDifferentClusters(plan, other.plan))
            return other.planFile;
    }
    return {};
}

} // namespace das
