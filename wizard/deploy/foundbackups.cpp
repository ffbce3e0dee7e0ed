#include "deploy/foundbackups.h"

#include "apply/restorehomes.h"
#include "deploy/deploymentrecords.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// "today, 14:21": inside a sentence.
QString momentText(const QDateTime &when)
{
    const qint64 days = when.date().daysTo(QDate::currentDate());
    if (days != 0 && days != 1)
        return when.toString(u"yyyy-MM-dd HH:mm"_s);
    return (days == 0 ? Text::tr("today, %1") : Text::tr("yesterday, %1"))
        .arg(when.time().toString(u"HH:mm"_s));
}

BackupHome homeOf(const NodePlan &node, const QList<RestoredFile> &files)
{
    BackupHome home{.node = node.id, .home = node.folderOnThisComputer(), .files = files};
    QDateTime editedAt;
    for (const RestoredFile &file : editedFiles(home)) {
        const QFileInfo info(node.folderOnThisComputer() + u'/' + file.file.path);
        const QDateTime time = info.exists() ? info.lastModified() : QDateTime::currentDateTime();
        editedAt = editedAt.isValid() ? std::min(editedAt, time) : time;
    }
    home.editedAt = editedAt.isValid() ? momentText(editedAt) : QString();
    return home;
}

FoundBackups backupsOf(const DeploymentRecord &record)
{
    FoundBackups found;
    found.moment = momentText(record.time.toLocalTime());
    found.rolledOut = record.plan;
    for (const NodePlan &node : record.plan.nodes) {
        if (record.nodes.contains(node.id))
            found.homes.append({.node = node.id, .home = node.folderOnThisComputer()});
    }
    return found;
}

FoundBackups backupsOf(const LocalDeployment &deployment, const ClusterPlan &plan)
{
    FoundBackups found;
    found.moment = momentText(deployment.time);
    QList<BackupSet> remaining =
        deployment.sets; // Nodes on different hosts can have the same path.
    for (const NodePlan &node : plan.nodes) {
        const auto set =
            std::ranges::find(remaining, node.folderOnThisComputer(), &BackupSet::home);
        if (set == remaining.end())
            continue;
        if (const Result<QList<RestoredFile>> files = filesToRestore(*set))
            found.homes.append(homeOf(node, *files));
        else
            found.problem = files.error();
        found.sets.append(*set);
        remaining.erase(set);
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
    const Result<QStringList> interrupted = interruptedHomes(homes);
    if (interrupted && !interrupted->isEmpty()) {
        found.problem = {Text::tr("An earlier deployment was interrupted. Restore it first: choose "
                                  "\"On this computer\" on the other tab"),
                         interrupted->first()};
        return found;
    }
    const Result<LocalDeployment> local = lastDeployment(homes);
    if (!local) {
        found.problem = local.error();
        return found;
    }
    // A deployment over SSH to this computer also leaves local backups. They are older than its
    // record, which is written at the end.
    const QList<DeploymentRecord> records = deploymentRecords(plan);
    if (!records.isEmpty() && (local->sets.isEmpty() || records.first().time >= local->time))
        return backupsOf(records.first());
    return backupsOf(*local, plan);
}

} // namespace das
