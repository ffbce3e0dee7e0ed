#pragma once

/// \file
/// Restores installation folders on this computer from their backups, and recovers from interrupted
/// deployments. The command line and the wizard's deploy page use these functions.

#include "apply/backupset.h"
#include "support/result.h"

namespace das {

/// A file that was edited after it was deployed.
struct EditedFile {
    QString home;
    QString path;       ///< Relative to the installation folder.
    QByteArray current; ///< The current content. Empty if the file was removed.
    QByteArray saved;   ///< The content to restore. Empty if restoring removes the file.
};

struct RestoredHome {
    QString home;
    QString backup;    ///< The path of the backup, which now ends in ".restored".
    QStringList files; ///< The restored files, relative to the installation folder.
    bool wasInterrupted = false;
};

struct RestoreOutcome {
    QList<EditedFile> edited;  ///< The edited files that prevented the restore, if any.
    QList<RestoredHome> homes; ///< The folders that were restored.
};

/// Selects how a restore treats files that were edited after the deployment.
enum class EditedFiles : quint8 {
    Refuse,
    Replace, ///< Overwrite them, but keep the edited content in the backup.
};

/// Restores the newest unrestored backup in all of `homes` or in none, including file modes, owners
/// and timestamps. If a deployment was interrupted, only that deployment is undone, in all of its
/// folders, even those not in `homes`. Fails if a folder is locked or a file operation fails.
Result<RestoreOutcome> restoreHomes(const QStringList &homes, EditedFiles edited);

/// Deletes the backups that were already restored, because they still contain passwords, and
/// returns their paths. Fails if a folder is locked or a backup cannot be read or deleted.
Result<QStringList> removeRestoredBackups(const QStringList &homes);

/// Resolves interrupted deployments in `homes`. One that had written all its files is marked as
/// applied, and any other is undone. Returns the restored folders. Fails if a file was edited since
/// or restoring fails.
Result<QStringList> recoverHomes(const QStringList &homes);

/// Returns the folders in `homes` that have an interrupted backup. Fails if a backup is unreadable.
Result<QStringList> interruptedHomes(const QStringList &homes);

} // namespace das
