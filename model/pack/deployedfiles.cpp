#include "pack/deployedfiles.h"

#include "pack/backups.h"
#include "pack/folderownerscope.h"
#include "support/fileio.h"
#include "support/posixfile.h"

#include <QMap>

#include <algorithm>

namespace das {

namespace {

/// One deployment's change to a file.
struct DeployedFileRevision {
    const BackupSet *backup = nullptr;
    BackupFileRecord file;
};

/// Reads the original, the last deployed and the current content of one file. `revisions` lists the
/// deployments that changed the file, oldest first.
Result<DeployedFile> readDeployedFile(const QList<DeployedFileRevision> &revisions)
{
    const auto &[oldestBackup, oldestRecord] = revisions.first();
    const auto &[newestBackup, newestRecord] = revisions.last();
    DeployedFile file;
    file.path = newestRecord.path;
    file.isNew = oldestRecord.before.isEmpty();
    const QString currentPath = newestBackup->home + u'/' + newestRecord.path;
    const Result<QString> currentHash = hashOfFile(currentPath);
    if (!currentHash)
        return tl::unexpected(currentHash.error());
    file.exists = !currentHash->isEmpty();
    file.isEdited =
        std::ranges::none_of(revisions, [&currentHash](const DeployedFileRevision &revision) {
            return revision.file.after == *currentHash;
        });
    const QString deployedContentPath =
        *currentHash == newestRecord.after ? currentPath
                                           : newestBackup->contentAfterDeploymentPath(newestRecord);
    const auto readFileIntoBuffer = [](const QString &path, QByteArray &bytes) -> Result<> {
        const Result<QByteArray> fileContent = readRegularFile(path);
        bytes = fileContent.value_or(QByteArray());
        return fileContent ? Result<>() : tl::unexpected(fileContent.error());
    };
    Result<> readResult;
    if (!file.isNew) {
        const Result<std::optional<struct stat>> status =
            readFileStatus(oldestBackup->contentBeforeDeploymentPath(oldestRecord));
        file.originalMode = status && *status ? int((*status)->st_mode & 07777U) : 0644;
        readResult = readFileIntoBuffer(oldestBackup->contentBeforeDeploymentPath(oldestRecord),
                                        file.originalContent);
    }
    if (readResult && file.exists)
        readResult = readFileIntoBuffer(currentPath, file.contentOnDisk);
    if (readResult && !newestRecord.after.isEmpty())
        readResult = readFileIntoBuffer(deployedContentPath, file.lastDeployedContent);
    return readResult ? Result<DeployedFile>(file) : tl::unexpected(readResult.error());
}

} // namespace

Result<QList<DeployedFile>> readDeployedFiles(const QString &home)
{
    const FolderOwnerScope actAsFolderOwner({home});
    const Result<QList<BackupSet>> backups = listBackups(home);
    if (!backups)
        return tl::unexpected(backups.error());
    QMap<QString, QList<DeployedFileRevision>> revisionsByPath;
    for (const BackupSet &backup : *backups) {
        if (backup.state != BackupState::Applied)
            continue;
        for (const BackupFileRecord &file : backup.files) {
            QList<DeployedFileRevision> &revisions = revisionsByPath[file.path];
            // If the file was edited by hand between two deployments, treat the edited content as
            // the original and forget the earlier deployments.
            if (!revisions.isEmpty() && revisions.last().file.after != file.before)
                revisions.clear();
            revisions.append({&backup, file});
        }
    }
    QList<DeployedFile> files;
    for (const auto &revisions : std::as_const(revisionsByPath)) {
        const Result<DeployedFile> file = readDeployedFile(revisions);
        if (!file)
            return tl::unexpected(file.error());
        files.append(*file);
    }
    return files;
}

} // namespace das
