#pragma once

#include "apply/backupset.h"
#include "apply/restorehomes.h"
#include "change/nodechanges.h"

#include <QDateTime>

namespace das {

/// A deployment into installation folders on this computer.
struct LocalDeployment {
    QDateTime time;
    QList<BackupSet> sets; ///< One backup for each folder that the deployment changed.
};

/// Returns the newest deployment to the installation folders `homes` that has not been undone, or
/// one without backups if there is none. Runs of apply.sh in different folders within 15 minutes
/// count as one deployment. Fails if the backups cannot be read.
Result<LocalDeployment> lastDeployment(const QStringList &homes);

/// A file that changes when a backup is restored.
struct RestoredFile {
    /// `before` is the hash of the current file, and `after` is its hash once it is restored.
    SavedFile file;
    /// The path of the backup copy to restore. It does not exist if restoring removes the file.
    QString copy;
    /// True if the file was edited after the deployment.
    bool isEdited = false;

    bool operator==(const RestoredFile &) const = default;
};

/// Returns the files that differ from their copies in `set`. Fails if a file cannot be read.
Result<QList<RestoredFile>> filesToRestore(const BackupSet &set);

/// Returns the current and the restored content of `file` for a preview. Fails if either cannot be
/// read.
Result<FileChange> restoredFileChange(const QString &home, const RestoredFile &file);

/// Restores `sets` with restoreHomes(), and returns the folders that were restored.
///
/// Changes nothing and fails if a set is no longer the newest backup of its folder, or if a file
/// was edited and `editedFilePolicy` is EditedFiles::Refuse.
Result<QStringList> undoDeployment(const QList<BackupSet> &sets, EditedFiles editedFilePolicy);

} // namespace das
