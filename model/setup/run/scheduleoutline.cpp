#include "setup/run/scheduleoutline.h"

namespace das {

namespace {

QString lastFinishedDeployment(const Installations &state)
{
    QString last;
    for (const NodeInstallation &node : state.nodes)
        last = std::max(last, node.history.lastFinishedDeploymentId);
    return last;
}

/// Returns, for each node, the bundles that a new undo takes back, oldest first. They all have the
/// ID of the last deployment, so a node that has missed it has none.
QHash<QString, QList<InstalledBundle>> newestBundles(const Installations &state)
{
    const QString deployment = lastAppliedDeployment(state);
    QHash<QString, QList<InstalledBundle>> bundlesByNode;
    for (const NodeInstallation &node : state.nodes) {
        for (QList<InstalledBundle> bundles = node.history.bundles;
             !bundles.isEmpty() && bundles.last().deployment == deployment &&
             !bundles.last().belongsToOtherCluster;)
            bundlesByNode[node.node].prepend(bundles.takeLast());
    }
    return bundlesByNode;
}

} // namespace

QString ScheduleOutline::restoreTargetOf(const QString &node) const
{
    const auto restore = std::ranges::find(restores, node, &Restore::node);
    return restore == restores.end() ? QString() : restore->restoreTo;
}

void ScheduleOutline::assignDeploymentId(const Installations &state)
{
    deployment = unfinishedDeployment(state);
    resumesDeployment = !deployment.isEmpty();
    if (!resumesDeployment)
        deployment = std::max<QString>(
            deploymentIdAt(QDateTime::currentDateTimeUtc()),
            std::max(lastFinishedDeployment(state), lastAppliedDeployment(state)) + u'+');
}

QString lastAppliedDeployment(const Installations &state)
{
    QString last;
    for (const NodeInstallation &node : state.nodes) {
        if (node.history.isDeployed())
            last = std::max(last, node.history.bundles.last().deployment);
    }
    return last;
}

QString unfinishedDeployment(const Installations &state)
{
    // Nothing records the end of a set of zips.
    const QString id = lastAppliedDeployment(state);
    const auto hasItFromRun = [&id](const NodeInstallation &node) {
        const InstalledBundle installed = node.history.installed();
        return installed.deployment == id && !installed.runId.isEmpty();
    };
    return id > lastFinishedDeployment(state) && std::ranges::any_of(state.nodes, hasItFromRun)
               ? id
               : QString();
}

QHash<QString, QList<InstalledBundle>> bundlesToTakeBack(const Installations &state,
                                                         const OperationRecords &interrupted)
{
    if (interrupted.isEmpty())
        return newestBundles(state);
    QHash<QString, QList<InstalledBundle>> bundlesByNode;
    for (const auto &[node, record] : interrupted.asKeyValueRange()) {
        for (const InstalledBundle &bundle : state.find(node)->history.bundles) {
            if (!record.restoreTo.isEmpty() && bundle.name > record.restoreTo)
                bundlesByNode[node].append(bundle);
        }
    }
    return bundlesByNode;
}

QString bundleBefore(const QList<InstalledBundle> &bundles, const NodeInstallation &node)
{
    const QList<InstalledBundle> &allBundles = node.history.bundles;
    return allBundles.size() > bundles.size()
               ? allBundles[allBundles.size() - bundles.size() - 1].name
               : u"-"_s;
}

} // namespace das
