#include "setup/review/deploymenthistory.h"

#include "base/support/text.h"
#include "setup/change/nodesettings.h"
#include "setup/output/clusterchange.h"

namespace das {

namespace {

void addBundleTo(PastDeployment &deployment, const QString &node, const InstalledBundle &bundle)
{
    deployment.time = timeOfDeploymentId(bundle.deployment);
    deployment.author = bundle.author;
    deployment.reason = bundle.reason;
    deployment.backups[node] = bundle.name;
    deployment.hasBackups &= bundle.hasBackup;
    deployment.hasChangedFiles |= !bundle.changedPaths.isEmpty();
    if (!deployment.plan)
        deployment.plan = readStoredPlan(bundle.plan);
}

void addChangedPasswords(PastDeployment &deployment, const NodeRecord &earlier,
                         const NodeRecord &record)
{
    if (earlier.identity.domain != record.identity.domain)
        return; // The hashes have the domain as their salt.
    for (const RecordedSetting &setting : withEarlierValues(record.settings, earlier.settings)) {
        const QStringList values{setting.before, setting.after};
        if (const QString name = passwordNameOfSetting(setting.name);
            !name.isEmpty() && setting.before != setting.after &&
            !values.contains(kNoSettingValue) && !values.contains(kUnrecordedSettingValue) &&
            !deployment.changedPasswordNames.contains(name))
            deployment.changedPasswordNames.append(name);
    }
}

} // namespace

QString PastDeployment::timeAndAuthor() const
{
    const QString localTime = time.toLocalTime().toString(u"yyyy-MM-dd HH:mm"_s);
    return author.isEmpty() ? Text::tr("%1, from bundles").arg(localTime)
                            : Text::tr("%1, by %2").arg(localTime, author);
}

QStringList describeReason(const QString &reason)
{
    return reason.isEmpty() ? QStringList() : QStringList(Text::tr("Reason: %1").arg(reason));
}

QStringList PastDeployment::describeChanges() const
{
    if (!hasBackups)
        return describeReason(reason) << Text::tr(
                   "This deployment has no backup. An undo can only restore the original files.");
    if (isFirst)
        return describeReason(reason) << Text::tr("The first deployment of the plan.");
    QStringList lines;
    for (const SettingChange &setting : settings)
        lines.append(setting.text());
    for (const QString &name : changedPasswordNames)
        lines.append(describePasswordChange(name));
    if (lines.isEmpty())
        lines.append(hasChangedFiles ? Text::tr("Files were changed, but no setting of the plan.")
                                     : Text::tr("No configuration file was changed."));
    else if (!hasChangedFiles)
        lines.append(Text::tr("The plan was stored, but no configuration file was changed."));
    return describeReason(reason) + lines;
}

QList<PastDeployment> deploymentHistory(const Installations &state)
{
    QMap<QString, PastDeployment> deployments;
    for (const NodeInstallation &node : state.nodes) {
        const NodeRecord *earlier = nullptr;
        for (const InstalledBundle &bundle : node.history.bundles) {
            if (bundle.belongsToOtherCluster)
                continue;
            PastDeployment &deployment = deployments[bundle.deployment];
            addBundleTo(deployment, node.node, bundle);
            if (earlier != nullptr)
                addChangedPasswords(deployment, *earlier, bundle);
            earlier = &bundle;
        }
    }
    QList<PastDeployment> history;
    for (PastDeployment deployment : std::as_const(deployments)) {
        if (!deployment.hasBackups) // Another node may still have the backups of earlier ones.
            history.clear();
        const std::optional<ClusterPlan> previous =
            history.isEmpty() ? std::nullopt : history.last().plan;
        if (previous && deployment.plan)
            deployment.settings = changedSettings(*previous, *deployment.plan);
        deployment.isFirst = history.isEmpty();
        history.append(deployment);
    }
    return history;
}

} // namespace das
