#pragma once

#include "change/nodechanges.h"
#include "pack/backups.h"

#include <QDateTime>

namespace das {

/// A deployment into installation folders on this computer.
struct LocalDeployment {
    QDateTime time;
    QList<BackupSet> sets; ///< One backup for each folder that the deployment changed.
};

/// Returns the newest deployment to the installation folders `homes` that has not been undone. If
/// there is none, the result contains no backups. Fails if the backups cannot be read.
///
/// Bundles that administrators have installed by hand count as one deployment.
Result<LocalDeployment> lastDeployment(const QStringList &homes);

/// A file that changes when a backup is restored.
struct FileToRestore {
    /// Describes the change that the restore makes. `file.before` is the hash of the current
    /// content, and `file.after` is the hash of the content to restore.
    BackupFileRecord file;
    /// The path at which the backup stores the content to restore. Nothing is stored there if the
    /// deployment created the file.
    QString backupCopyPath;
    /// True if the file was edited after the deployment.
    bool isEdited = false;

    bool operator==(const FileToRestore &) const = default;
};

/// Returns the files that restoring `backup` would change. Fails if a file cannot be read.
Result<QList<FileToRestore>> filesToRestore(const BackupSet &backup);

/// Returns the current and the restored content of `file` for a preview. Fails if either cannot be
/// read.
Result<FileChange> restoredFileChange(const QString &home, const FileToRestore &file);

} // namespace das
