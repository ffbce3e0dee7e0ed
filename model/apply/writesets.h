#pragma once

#include "apply/backupset.h"

#include <functional>

namespace das {

/// A callback that copies the old and the new version of each changed file into the backup `set`
/// and lists the files in it. `index` identifies the installation folder in writeSets()'s `homes`.
using BackupFiller = std::function<Result<>(BackupSet &set, qsizetype index)>;

/// A metadata file that is stored in every backup of one deployment.
struct MetadataFile {
    QString fileName;
    QByteArray content;
};

/// Creates a backup in each installation folder of `homes`, lets `fill` store the old and new files
/// in it, and then deploys the new files to all folders or to none. The paths must have their
/// symbolic links resolved. Fails if a folder is locked, has an interrupted deployment or cannot be
/// written.
Result<QList<BackupSet>> writeSets(const QStringList &homes, const QList<MetadataFile> &metadata,
                                   const BackupFiller &fill);

/// Creates the parent folders for both backup copies of `file`. Fails if one cannot be created.
Result<> makeCopyFolders(const BackupSet &set, const SavedFile &file);

} // namespace das
