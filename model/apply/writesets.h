#pragma once

#include "apply/backupset.h"

#include <functional>

namespace das {

/// A callback that stores the saved and the written copy of each file in `set` and lists them in
/// BackupSet::files. `index` is the position of the installation folder in `homes`.
using BackupFiller = std::function<Result<>(BackupSet &set, qsizetype index)>;

/// A metadata file that is stored in every backup of one deployment.
struct MetadataFile {
    QString fileName;
    QByteArray content;
};

/// Creates a backup in each of `homes` with `fill`, and then deploys the written copies to all
/// folders or to none. The paths must have their symbolic links resolved. Fails if a folder is
/// locked, has an interrupted deployment or cannot be written.
Result<QList<BackupSet>> writeSets(const QStringList &homes, const QList<MetadataFile> &metadata,
                                   const BackupFiller &fill);

/// Creates the parent folders for both backup copies of `file`. Fails if one cannot be created.
Result<> makeCopyFolders(const BackupSet &set, const SavedFile &file);

} // namespace das
