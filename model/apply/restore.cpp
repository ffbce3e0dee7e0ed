#include "apply/restore.h"

#include "apply/folderownerscope.h"
#include "apply/switchfiles.h"
#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QMap>

#include <algorithm>

namespace das {

namespace {

constexpr int kMaxDeploymentDurationSeconds = 15 * 60;

QDateTime backupTime(const QString &name)
{
    QDateTime time = QDateTime::fromString(name.section(u'-', 0, 0), u"yyyyMMdd'T'HHmmss'Z'"_s);
    time.setTimeSpec(Qt::UTC);
    return time.toLocalTime();
}

/// Returns whether `deployment` created the backup `backupSet`. The backups of one deployment
/// normally have the same name. Backups made by the node.sh script do not, so they are matched by
/// their creation time.
bool belongsToDeployment(const LocalDeployment &deployment, const BackupSet &backupSet)
{
    const QList<BackupSet> &sets = deployment.sets;
    if (backupSet.name == sets.first().name)
        return true;
    const auto isCreatedByNodeScript = [](const BackupSet &backup) {
        return backup.homes.isEmpty();
    };
    return isCreatedByNodeScript(backupSet) && std::ranges::all_of(sets, isCreatedByNodeScript) &&
           std::ranges::find(sets, backupSet.home, &BackupSet::home) == sets.cend() &&
           deployment.time.secsTo(backupTime(backupSet.name)) < kMaxDeploymentDurationSeconds;
}

} // namespace

Result<LocalDeployment> lastDeployment(const QStringList &homes)
{
    QMultiMap<QString, BackupSet> backupsByName;
    for (const QString &home : homes) {
        const Result<QList<BackupSet>> sets = listBackups(home);
        if (!sets)
            return tl::unexpected(sets.error());
        for (const BackupSet &backupSet : *sets) {
            if (backupSet.state == BackupState::Applied)
                backupsByName.insert(backupSet.name, backupSet);
        }
    }
    LocalDeployment latestDeployment;
    for (const BackupSet &backupSet : std::as_const(backupsByName)) {
        if (latestDeployment.sets.isEmpty() || !belongsToDeployment(latestDeployment, backupSet))
            latestDeployment = {backupTime(backupSet.name), {}};
        latestDeployment.sets.append(backupSet);
    }
    return latestDeployment;
}

Result<QList<FileToRestore>> filesToRestore(const BackupSet &backup)
{
    const FolderOwnerScope actAsFolderOwner({backup.home});
    QList<FileToRestore> files;
    for (const BackupFileRecord &file : backup.files) {
        const Result<QString> currentHash =
            resolveTargetPath(backup.home, file.path).and_then(hashOfFile);
        if (!currentHash)
            return tl::unexpected(currentHash.error());
        if (*currentHash != file.before)
            files.append({{*currentHash, file.before, file.path},
                          backup.contentBeforeDeploymentPath(file),
                          *currentHash != file.after});
    }
    return files;
}

Result<FileChange> restoredFileChange(const QString &home, const FileToRestore &file)
{
    const FolderOwnerScope actAsFolderOwner({home});
    const auto readIfPresent = [](const QString &hash, const QString &path) -> Result<QByteArray> {
        return hash.isEmpty() ? QByteArray() : readRegularFile(path);
    };
    const Result<QByteArray> currentContent =
        readIfPresent(file.file.before, home + u'/' + file.file.path);
    const Result<QByteArray> restoredContent = readIfPresent(file.file.after, file.backupCopyPath);
    if (!currentContent || !restoredContent)
        return tl::unexpected(currentContent ? restoredContent.error() : currentContent.error());
    FileChange change;
    change.path = file.file.path;
    change.before = *currentContent;
    change.after = *restoredContent;
    change.isNew = file.file.before.isEmpty();
    change.isBinary = currentContent->contains('\0') || restoredContent->contains('\0');
    return change;
}

Result<QStringList> undoDeployment(const QList<BackupSet> &backups,
                                   EditedFilePolicy editedFilePolicy,
                                   decltype(&restoreInstallationFolders) restoreFolders)
{
    QStringList homes;
    for (const BackupSet &backupSet : backups) {
        const Result<LocalDeployment> latestDeployment = lastDeployment({backupSet.home});
        if (!latestDeployment)
            return tl::unexpected(latestDeployment.error());
        if (latestDeployment->sets.value(0).name != backupSet.name)
            return fail(
                Text::tr("was deployed to or restored in the meantime; nothing was changed"),
                backupSet.home);
        homes.append(backupSet.home);
    }
    const Result<RestoreOutcome> outcome = restoreFolders(homes, editedFilePolicy);
    if (!outcome)
        return tl::unexpected(outcome.error());
    if (!outcome->edited.isEmpty()) {
        const EditedFile &file = outcome->edited.first();
        return fail(Text::tr("was edited after the last deployment"), file.home + u'/' + file.path);
    }
    return homes;
}

} // namespace das
