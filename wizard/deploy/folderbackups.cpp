#include "deploy/folderbackups.h"

#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Formats a time for use inside a sentence, such as "today, 14:21".
QString deploymentTimeText(const QDateTime &dateTime)
{
    const qint64 daysAgo = dateTime.date().daysTo(QDate::currentDate());
    if (daysAgo != 0 && daysAgo != 1)
        return dateTime.toString(u"yyyy-MM-dd HH:mm"_s);
    return (daysAgo == 0 ? Text::tr("today, %1") : Text::tr("yesterday, %1"))
        .arg(dateTime.time().toString(u"HH:mm"_s));
}

BackupRow toBackupRow(const NodePlan &node, const QList<FileToRestore> &files)
{
    BackupRow home{.node = node.id, .home = node.folderOnThisComputer(), .files = files};
    QDateTime firstManualEditTime;
    for (const FileToRestore &file : editedFiles(home)) {
        const QFileInfo info(node.folderOnThisComputer() + u'/' + file.file.path);
        const QDateTime time = info.exists() ? info.lastModified() : QDateTime::currentDateTime();
        firstManualEditTime =
            firstManualEditTime.isValid() ? std::min(firstManualEditTime, time) : time;
    }
    home.firstManualEditTimeText =
        firstManualEditTime.isValid() ? deploymentTimeText(firstManualEditTime) : QString();
    return home;
}

FolderBackups toFolderBackups(const LocalDeployment &deployment, const ClusterPlan &plan)
{
    FolderBackups found;
    found.timeText = deploymentTimeText(deployment.time);
    // Match each backup to one node by its folder path. Several nodes can have the same path, so a
    // matched backup is removed from this list to avoid showing it twice.
    QList<BackupSet> backupsNotMatchedToNodes = deployment.sets;
    for (const NodePlan &node : plan.nodes) {
        const auto backupSet = std::ranges::find(backupsNotMatchedToNodes,
                                                 node.folderOnThisComputer(), &BackupSet::home);
        if (backupSet == backupsNotMatchedToNodes.end())
            continue;
        if (const Result<QList<FileToRestore>> files = filesToRestore(*backupSet))
            found.homes.append(toBackupRow(node, *files));
        else
            found.problem = files.error();
        found.sets.append(*backupSet);
        backupsNotMatchedToNodes.erase(backupSet);
    }
    return found;
}

} // namespace

FolderBackups findFolderBackups(const ClusterPlan &plan)
{
    FolderBackups found;
    QStringList homes;
    for (const NodePlan &node : plan.nodes) {
        if (!node.folderOnThisComputer().isEmpty() &&
            QFileInfo(node.folderOnThisComputer()).isDir() &&
            !homes.contains(node.folderOnThisComputer()))
            homes.append(node.folderOnThisComputer());
    }
    const Result<LocalDeployment> localDeployment = lastDeployment(homes);
    if (!localDeployment) {
        found.problem = localDeployment.error();
        return found;
    }
    return toFolderBackups(*localDeployment, plan);
}

} // namespace das
