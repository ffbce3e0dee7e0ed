#include "base/plan/planpaths.h"

#include <QDir>
#include <QFileInfo>

#include <utility>

using namespace Qt::StringLiterals;

namespace das {

namespace {

/// Returns a pointer to each path in `plan` that refers to this computer, except the product pack.
QList<QString *> localPathsExceptPack(ClusterPlan &plan)
{
    QList<QString *> paths{&plan.ssh.keyFile};
    if (hasKeystoreFile(plan))
        paths.append(&plan.security.keystore);
    for (DatabaseConnection &connection : plan.connections)
        paths.append(&connection.driverJar);
    for (QString &jar : plan.deploymentSync.clientJars)
        paths.append(&jar);
    for (NodePlan &node : plan.nodes)
        paths.append(&node.localFolder);
    return paths;
}

} // namespace

QString resolvePlanPath(const QString &path, const QString &planFile)
{
    if (path == "~"_L1 || path.startsWith("~/"_L1))
        return QDir::cleanPath(QDir::homePath() + path.sliced(1));
    if (path.isEmpty() || planFile.isEmpty())
        return path;
    return QDir::cleanPath(QFileInfo(planFile).absoluteDir().absoluteFilePath(path));
}

void resolvePlanPaths(ClusterPlan &plan, const QString &planFile)
{
    for (QString *path : localPathsExceptPack(plan)) {
        const QString resolved = resolvePlanPath(*path, planFile);
        // The name alone stands for a download; see chooseConnectorJ8().
        if (*path != kConnectorJ8Jar.name || QFileInfo::exists(resolved))
            *path = resolved;
    }
}

void keepPathTargets(ClusterPlan &plan, const QString &oldPlanFile, const QString &newPlanFile)
{
    QList<QString *> paths = localPathsExceptPack(plan);
    paths.append(&plan.source);
    for (QString *path : std::as_const(paths)) {
        const QFileInfo oldTarget(resolvePlanPath(*path, oldPlanFile));
        if (oldTarget.exists() &&
            oldTarget.absoluteFilePath() != resolvePlanPath(*path, newPlanFile))
            *path = oldTarget.absoluteFilePath();
    }
}

} // namespace das
