#pragma once

/// \file
/// Reads the backups in an installation folder on this computer, for display. node.sh writes and
/// restores them, and resources/node/backups.sh documents their layout.

#include "plan/clusterplan.h"
#include "support/result.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace das {

/// The record of one changed file in a backup.
struct BackupFileRecord {
    QString before; ///< The SHA-256 hash before the deployment. Empty if the file was created.
    QString after;  ///< The SHA-256 hash after the deployment. Empty if the file was removed.
    QString path;   ///< Relative to the installation folder.

    bool operator==(const BackupFileRecord &) const = default;
};

enum class BackupState : quint8 {
    Interrupted, ///< A deployment or restore started but did not finish.
    Applied,
    Restored,
};

/// The backup that one deployment created in one installation folder.
struct BackupSet {
    QString home;
    /// The name of the backup's folder, such as "20261122T101500Z-101".
    QString name;
    BackupState state = BackupState::Applied;
    /// The ID that the backups of one deployment share. It is empty if an administrator has
    /// installed a bundle.
    QString deployment;
    /// The roles that the node was deployed with, if the backup records them.
    std::optional<Roles> roles;
    QList<BackupFileRecord> files;
    QString startCommand = {}; ///< The command that starts the server, if the backup records it.

    /// Returns the path of the backup's folder.
    QString folder() const;
    /// Returns the path at which the backup stores the content that `file` had before the
    /// deployment.
    QString contentBeforeDeploymentPath(const BackupFileRecord &file) const;
    /// Returns the path at which the backup stores the content that the deployment wrote to `file`.
    QString contentAfterDeploymentPath(const BackupFileRecord &file) const;
};

/// Returns the folder that contains all backups of the installation folder `home`.
QString backupFolder(const QString &home);

/// Returns the backups of an installation folder, oldest first. Fails if one cannot be read.
Result<QList<BackupSet>> listBackups(const QString &home);

/// Returns the SHA-256 hash of a file, or an empty string if it is missing. Fails if it cannot be
/// read.
Result<QString> hashOfFile(const QString &path);

} // namespace das
