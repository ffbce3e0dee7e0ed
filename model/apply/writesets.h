#pragma once

#include "apply/backupset.h"

#include <functional>

namespace das {

/// A callback that stores the old and the new version of each changed file in `backup`. It is
/// called once per installation folder, and `homeIndex` is the index of that folder.
using BackupContentWriter = std::function<Result<>(BackupSet &backup, qsizetype homeIndex)>;

/// A metadata file that is stored in every backup of one deployment.
struct MetadataFile {
    QString fileName;
    QByteArray content;
};

/// Deploys new files to all installation folders in `homes` or to none, and returns the backups
/// that it created. The callback `fillBackup` supplies the files. `homes` must be canonical paths.
/// Fails if a folder is locked, has an interrupted deployment or cannot be written.
Result<QList<BackupSet>> deployWithBackups(const QStringList &homes,
                                           const QList<MetadataFile> &metadataFiles,
                                           const BackupContentWriter &fillBackup);

/// Creates the parent folders for both backup copies of `file`. Fails if one cannot be created.
Result<> createBackupCopyFolders(const BackupSet &backup, const BackupFileRecord &file);

} // namespace das
