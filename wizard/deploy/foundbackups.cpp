#include "deploy/foundbackups.h"

#include "apply/restorehomes.h"
#include "deploy/deploymentrecords.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Formats a time for use inside a sentence, such as "today, 14:21".
QString deploymentTimeText(const QDateTime &dateTime)
{
    const qint64 days = dateTime.date().daysTo(QDate::currentDate());
    if (days != 0 && days != 1)
        return dateTime.toString(u"yyyy-MM-dd HH:mm"_s);
    return (days == 0 ? Text::tr("today, %1") : Text::tr("yesterday, %1"))
        .arg(dateTime.time().toString(u"HH:mm"_s));
}

BackupRow toBackupRow(const NodePlan &node, const QList<RestoredFile> &files)
{
    BackupRow home{.node = node.id, .home = node.folderOnThisComputer(), .files = files};
    QDateTime firstEditTimeText;
    for (const RestoredFile &file : editedFiles(home)) {
        const QFileInfo info(node.folderOnThisComputer() + u'/' + file.file.path);
        const QDateTime time = info.exists() ? info.lastModified() : QDateTime::currentDateTime();
        firstEditTimeText = firstEditTimeText.isValid() ? std::min(firstEditTimeText, time) : time;
    }
    home.firstEditTimeText =
        firstEditTimeText.isValid() ? deploymentTimeText(firstEditTimeText) : QString();
    return home;
}

FoundBackups toFoundBackups(const DeploymentRecord &record)
{
    FoundBackups found;
    found.timeText = deploymentTimeText(record.time.toLocalTime());
    found.sshDeployedPlan = record.plan;
    for (const NodePlan &node : record.plan.nodes) {
        if (record.nodes.contains(node.id))
            found.homes.append({.node = node.id, .home = node.folderOnThisComputer()});
    }
    return found;
}

FoundBackups toFoundBackups(const LocalDeployment &deployment, const ClusterPlan &plan)
{
    FoundBackups found;
    found.timeText = deploymentTimeText(deployment.time);
    // The backups that have not been matched to a node yet. Nodes on different hosts can have the
    // same folder path, so each backup is removed once matched, to avoid listing it twice.
    QList<BackupSet> unmatchedBackups = deployment.sets;
    for (const NodePlan &node : plan.nodes) {
        const auto backupSet =
            std::ranges::find(unmatchedBackups, node.folderOnThisComputer(), &BackupSet::home);
        if (backupSet == unmatchedBackups.end())
            continue;
        if (const Result<QList<RestoredFile>> files = filesToRestore(*backupSet))
            found.homes.append(toBackupRow(node, *files));
        else
            found.problem = files.error();
        found.sets.append(*backupSet);
        unmatchedBackups.erase(backupSet);
    }
    return found;
}

} // namespace

FoundBackups findBackups(const ClusterPlan &plan)
{
    FoundBackups found;
    QStringList homes;
    for (const NodePlan &node : plan.nodes) {
        if (!node.folderOnThisComputer().isEmpty() &&
            QFileInfo(node.folderOnThisComputer()).isDir() &&
            !homes.contains(node.folderOnThisComputer()))
            homes.append(node.folderOnThisComputer());
    }
    const Result<QStringList> interruptedFolders = interruptedHomes(homes);
    if (interruptedFolders && !interruptedFolders->isEmpty()) {
        found.problem = {Text::tr("An earlier deployment was interrupted. Restore it first: choose "
                                  "\"Into DAS_HOME folders\" on the other tab"),
                         interruptedFolders->first()};
        return found;
    }
    const Result<LocalDeployment> local = lastDeployment(homes);
    if (!local) {
        found.problem = local.error();
        return found;
    }
    // Offer the latest SSH deployment for undoing, unless the backups in local folders are newer.
    // An SSH deployment to this computer creates both, but its history record is written last.
    const QList<DeploymentRecord> records = deploymentRecords(plan);
    if (!records.isEmpty() && (local->sets.isEmpty() || records.first().time >= local->time))
        return toFoundBackups(records.first());
    return toFoundBackups(*local, plan);
}

} // namespace das
