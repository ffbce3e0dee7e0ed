#include "deploy/deploymenthistory.h"

#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the backup's place in the order of all deployments, which the backups of one deployment
/// share. IDs and backup names both begin with a time. Bundles have no ID, so a bundle joins the
/// newest other one with the same plan. `bundleKeys` remembers those places, by plan.
QString sortKeyOf(const Backup &backup, const QHash<QByteArray, QString> &bundleKeys)
{
    return backup.deployment.isEmpty() ? bundleKeys.value(backup.plan, backup.name)
                                       : backup.deployment;
}

QHash<QByteArray, QString> newestBundleBackupByPlan(const ClusterState &state)
{
    QHash<QByteArray, QString> names;
    for (const NodeState &node : state.nodes) {
        for (const Backup &backup : node.history.backups) {
            if (backup.deployment.isEmpty() && !backup.plan.isEmpty())
                names[backup.plan] = std::max(names[backup.plan], backup.name);
        }
    }
    return names;
}

void addBackupTo(PastDeployment &deployment, const QString &node, const Backup &backup)
{
    const QDateTime time =
        QDateTime::fromString(backup.name.section(u'-', 0, 0), u"yyyyMMdd'T'HHmmsst"_s);
    if (!deployment.time.isValid() || time >= deployment.time) {
        deployment.time = time;
        deployment.author = backup.author;
    }
    deployment.isFromBundle = backup.deployment.isEmpty() && !backup.startCommand.isEmpty();
    deployment.backups[node] = backup.name;
    deployment.isMerged |= backup.isMerged();
    deployment.hasChangedFiles |= !backup.files.isEmpty();
    if (!deployment.plan)
        deployment.plan = readStoredPlan(backup.plan);
}

} // namespace

QString PastDeployment::timeAndAuthor() const
{
    const QString localTime = time.isValid() || backups.isEmpty()
                                  ? time.toLocalTime().toString(u"yyyy-MM-dd HH:mm"_s)
                                  : *backups.begin();
    if (author.isEmpty())
        return localTime;
    return (isFromBundle ? Text::tr("%1, from a bundle, by %2") : Text::tr("%1, by %2"))
        .arg(localTime, author);
}

QStringList PastDeployment::describeChanges() const
{
    if (isMerged)
        return {
            Text::tr("This deployment and the earlier ones were merged, and cannot be undone.")};
    QStringList lines;
    for (const SettingChange &setting : settings)
        lines.append(setting.text());
    if (!lines.isEmpty() && !hasChangedFiles)
        lines.append(Text::tr("The plan was stored, but no configuration file was changed."));
    return lines;
}

QList<PastDeployment> deploymentHistory(const ClusterState &state)
{
    const QHash<QByteArray, QString> bundleKeys = newestBundleBackupByPlan(state);
    QMap<QString, PastDeployment> deployments;
    for (const NodeState &node : state.nodes) {
        for (const Backup &backup : node.history.backups) {
            if (!backup.belongsToOtherCluster)
                addBackupTo(deployments[sortKeyOf(backup, bundleKeys)], node.node, backup);
        }
    }
    QList<PastDeployment> history;
    for (PastDeployment deployment : std::as_const(deployments)) {
        if (deployment.isMerged) // Another node may still have the backups of earlier ones.
            history.clear();
        const std::optional<ClusterPlan> previous =
            history.isEmpty() ? std::nullopt : history.last().plan;
        if (previous && deployment.plan)
            deployment.settings = changedSettings(*previous, *deployment.plan);
        history.append(deployment);
    }
    return history;
}

} // namespace das
