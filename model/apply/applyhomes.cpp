#include "apply/applyhomes.h"

#include "apply/folderownerscope.h"
#include "apply/switchfiles.h"
#include "apply/writesets.h"
#include "support/posixfile.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QFileInfo>
#include <QMap>

namespace das {

namespace {

/// Returns the installation folder with symbolic links resolved. Fails if it does not exist.
Result<QString> canonicalInstallationPath(const HomeChanges &changes)
{
    if (changes.home.isEmpty() || !QFileInfo(changes.home).isDir())
        return fail(
            Text::tr("%1: the installation folder is missing; unpack the product pack there")
                .arg(changes.nodeId),
            changes.home);
    return resolveRealPath(changes.home);
}

/// Fails if two nodes share an installation folder, or share a file through symbolic links.
Result<> checkNodesShareNoPaths(const QList<HomeChanges> &homes)
{
    QMap<QString, QString> nodeIdByPath;
    for (const HomeChanges &home : homes) {
        QStringList paths{home.home};
        for (const FileToDeploy &file : home.files) {
            const Result<QString> targetPath = resolveTargetPath(home.home, file.backupRecord.path);
            if (!targetPath)
                return tl::unexpected(targetPath.error());
            paths.append(*targetPath);
        }
        for (const QString &path : std::as_const(paths)) {
            const QString conflictingNodeId = nodeIdByPath.value(path);
            if (!conflictingNodeId.isEmpty())
                return fail(
                    Text::tr("%1 and %2 have the same installation folder; choose another one")
                        .arg(conflictingNodeId, home.nodeId),
                    path);
            nodeIdByPath.insert(path, home.nodeId);
        }
    }
    return {};
}

/// Fails if the path of a changed file passes through a symbolic link that points outside the
/// installation folder.
Result<> checkNoSymlinkLeavesFolder(const HomeChanges &home)
{
    for (const FileToDeploy &file : home.files) {
        const QString link = findSymlinkLeavingFolder(home.home, file.backupRecord.path);
        if (!link.isEmpty())
            return fail(Text::tr("is a symbolic link that leads out of the installation folder; "
                                 "replace it with its target"),
                        link);
    }
    return {};
}

/// Returns the entries of `homes` that have changes, with their paths resolved. Fails if a folder
/// is missing or shared by two nodes, or if a file is outside its folder.
Result<QList<HomeChanges>> resolveFoldersWithChanges(QList<HomeChanges> homes)
{
    homes.removeIf([](const HomeChanges &home) { return home.files.isEmpty(); });
    for (HomeChanges &home : homes) {
        const Result<QString> canonicalFolderPath = canonicalInstallationPath(home);
        if (!canonicalFolderPath)
            return tl::unexpected(canonicalFolderPath.error());
        home.home = *canonicalFolderPath;
        if (const Result<> insideResult = checkNoSymlinkLeavesFolder(home); !insideResult)
            return tl::unexpected(insideResult.error());
    }
    if (const Result<> uniquePathsResult = checkNodesShareNoPaths(homes); !uniquePathsResult)
        return tl::unexpected(uniquePathsResult.error());
    return homes;
}

/// Returns the permissions to set on the existing file `targetPath`. The result is `mode`, plus the
/// file's current group-read bit if the server may depend on that bit. This is assumed if the file
/// is not world-readable, or if it belongs to root and a non-root group, such as root:wso2.
int modeWithGroupReadIfNeeded(const QString &targetPath, int mode)
{
    const std::optional<struct stat> status = readFileStatus(targetPath).value_or(std::nullopt);
    const bool needsGroupRead = status && ((status->st_uid == 0 && status->st_gid != 0) ||
                                           (status->st_mode & S_IROTH) == 0);
    return needsGroupRead ? mode | int(status->st_mode & S_IRGRP) : mode;
}

/// Stores the current and the new version of `file` in the backup. Fails if the file was edited
/// after the change was computed.
Result<> storeFileInBackup(BackupSet &backup, const FileToDeploy &file)
{
    const BackupFileRecord &fileRecord = file.backupRecord;
    const bool isNewFile = fileRecord.before.isEmpty();
    const Result<QString> targetPath = resolveTargetPath(backup.home, fileRecord.path);
    const Result<QString> currentHash = targetPath ? hashOfFile(*targetPath) : targetPath;
    if (!currentHash)
        return tl::unexpected(currentHash.error());
    if (*currentHash != fileRecord.before)
        return fail(Text::tr("was edited after the changes were computed; review them again"),
                    *targetPath);
    if (const Result<> folderResult = createBackupCopyFolders(backup, fileRecord); !folderResult)
        return folderResult;
    backup.files.append(fileRecord);
    if (const Result<> copyResult =
            isNewFile ? Result<>()
                      : copyFile(*targetPath, backup.contentBeforeDeploymentPath(fileRecord));
        !copyResult || fileRecord.after.isEmpty())
        return copyResult;
    return createFileWithOwnerOf(isNewFile ? fileToCopyOwnerFrom(backup.home) : *targetPath,
                                 modeWithGroupReadIfNeeded(*targetPath, file.mode),
                                 backup.contentAfterDeploymentPath(fileRecord),
                                 qUncompress(file.compressedContent));
}

} // namespace

HomeChanges::HomeChanges(QString node, QString folder, const QList<FileChange> &changes)
    : nodeId(std::move(node)),
      home(std::move(folder))
{
    for (const FileChange &change : changes) {
        const bool removesFile = !change.isNew && change.after.isEmpty();
        files.append({{change.isNew ? QString() : sha256HexDigest(change.before),
                       removesFile ? QString() : sha256HexDigest(change.after), change.path},
                      change.mode,
                      qCompress(change.after, 1)});
        files.last().compressedContent.squeeze();
    }
}

Result<QList<DeployedFolder>> deployToInstallationFolders(const QList<HomeChanges> &homes,
                                                          const QByteArray &planJson,
                                                          const ProgressCallback &progress)
{
    const Result<QList<HomeChanges>> foldersWithChanges = resolveFoldersWithChanges(homes);
    if (!foldersWithChanges)
        return tl::unexpected(foldersWithChanges.error());
    QStringList installationPaths;
    for (const HomeChanges &home : *foldersWithChanges)
        installationPaths.append(home.home);
    const FolderOwnerScope actAsFolderOwner(installationPaths);
    const auto fillBackup = [&](BackupSet &backup, qsizetype homeIndex) -> Result<> {
        const HomeChanges &home = foldersWithChanges->at(homeIndex);
        if (progress && !progress(int(homeIndex)))
            return fail(Text::tr("stopped; nothing was changed"));
        for (const FileToDeploy &file : home.files) {
            if (const Result<> storeResult = storeFileInBackup(backup, file); !storeResult)
                return storeResult;
        }
        return {};
    };
    const Result<QList<BackupSet>> backups =
        deployWithBackups(installationPaths, {{kBackupPlanFileName, planJson}}, fillBackup);
    if (!backups)
        return tl::unexpected(backups.error());

    QList<DeployedFolder> deployedFolders;
    for (qsizetype i = 0; i < backups->size(); ++i) {
        QStringList changedPaths;
        for (const FileToDeploy &file : foldersWithChanges->at(i).files)
            changedPaths.append(file.backupRecord.path);
        deployedFolders.append({foldersWithChanges->at(i).nodeId, installationPaths[i],
                                changedPaths, backups->at(i).folder()});
    }
    return deployedFolders;
}

} // namespace das
