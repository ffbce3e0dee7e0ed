#pragma once

#include "apply/backupset.h"

#include <functional>

namespace das {

/// A callback that copies the old and the new version of each changed file into the backup `backup`
/// and lists the files in it. `homeIndex` identifies the installation folder in
/// deployWithBackups()'s `homes`.
using BackupFiller = std::function<Result<>(BackupSet &backup, qsizetype homeIndex)>;

/// A metadata file that is stored in every backup of one deployment.
struct MetadataFile {
    QString fileName;
    QByteArray content;
};

/// Creates a backup in each installation folder of `homes`, lets `fillBackup` store the old and new
/// files in it, and then deploys the new files to all folders or to none. The paths must have their
/// symbolic links resolved. Fails if a folder is locked, has an interrupted deployment or cannot be
/// written.
Result<QList<BackupSet>> deployWithBackups(const QStringList &homes,
                                           const QList<MetadataFile> &metadata,
                                           const BackupFiller &fillBackup);

/// Creates the parent folders for both backup copies of `file`. Fails if one cannot be created.
Result<> createBackupCopyFolders(const BackupSet &backup, const SavedFile &file);

} // namespace das
