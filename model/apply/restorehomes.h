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
    QString path;                ///< Relative to the installation folder.
    QByteArray currentContent;   ///< The current content. Empty if the file was removed.
    QByteArray contentToRestore; ///< The content to restore. Empty if restoring removes the file.
};

struct RestoredHome {
    QString home;
    QString backup;    ///< The path of the backup, which now ends in ".restored".
    QStringList files; ///< The paths of the restored files, relative to `home`.
    bool wasInterrupted = false;
    /// Set if the undone deployment had moved the node to another installation folder. It is the
    /// path of that other folder.
    QString folderMovedBackFrom = {};
};

struct RestoreOutcome {
    QList<EditedFile> edited;  ///< The edited files that prevented the restore, if any.
    QList<RestoredHome> homes; ///< The folders that were restored.
};

/// Selects how a restore treats files that were edited after the deployment.
enum class EditedFilePolicy : quint8 {
    Refuse,
    Replace, ///< Overwrite the edited files, but keep their content in the backup.
};

/// Restores each installation folder in `homes` from its newest backup, including file modes,
/// owners and timestamps. Either all folders are restored or none. Fails if a folder is locked or a
/// file operation fails.
///
/// If a deployment was interrupted, the function instead undoes that deployment in all its folders.
Result<RestoreOutcome> restoreInstallationFolders(const QStringList &homes,
                                                  EditedFilePolicy edited);

/// Deletes the backups of undone deployments, which are no longer needed but contain passwords.
/// Returns their paths. Fails if a folder is locked or a backup cannot be read or deleted.
Result<QStringList> removeRestoredBackups(const QStringList &homes);

/// Cleans up after interrupted deployments in the installation folders `homes`. A deployment is
/// kept if it had written all its files, and undone otherwise. Returns the folders that were
/// restored. Fails if a user has edited a deployed file or if restoring fails.
Result<QStringList> recoverInterruptedDeployments(const QStringList &homes);

/// Returns the installation folders in `homes` in which a deployment or restore was interrupted.
/// Fails if a backup cannot be read.
Result<QStringList> foldersWithInterruptedDeployment(const QStringList &homes);

} // namespace das
