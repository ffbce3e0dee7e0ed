#include "change/lastdeployment.h"

#include "pack/folderownerscope.h"
#include "support/fileio.h"
#include "support/literals.h"

#include <algorithm>

namespace das {

namespace {

QDateTime backupTime(const QString &name)
{
    QDateTime time = QDateTime::fromString(name.section(u'-', 0, 0), u"yyyyMMdd'T'HHmmss'Z'"_s);
    time.setTimeSpec(Qt::UTC);
    return time.toLocalTime();
}

} // namespace

Result<LocalDeployment> lastDeployment(const QStringList &homes)
{
    QList<BackupSet> newestBackups;
    for (const QString &home : homes) {
        Result<QList<BackupSet>> backups = listBackups(home);
        if (!backups)
            return tl::unexpected(backups.error());
        backups->removeIf(
            [](const BackupSet &backup) { return backup.state == BackupState::Restored; });
        if (!backups->isEmpty())
            newestBackups.append(backups->last());
    }
    if (newestBackups.isEmpty())
        return LocalDeployment();
    const BackupSet newest = *std::ranges::max_element(newestBackups, {}, &BackupSet::name);
    newestBackups.removeIf(
        [&newest](const BackupSet &backup) { return backup.deployment != newest.deployment; });
    return LocalDeployment{backupTime(newest.name), newestBackups};
}

Result<QList<FileToRestore>> filesToRestore(const BackupSet &backup)
{
    const FolderOwnerScope actAsFolderOwner({backup.home});
    QList<FileToRestore> files;
    for (const BackupFileRecord &file : backup.files) {
        const Result<QString> currentHash = hashOfFile(backup.home + u'/' + file.path);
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

} // namespace das
