#pragma once

/// \file
/// Reads and writes backups. A deployment creates one backup in each installation folder that it
/// changes, under das-setup-backup/. The layout is documented in resources/node/backups.sh,
/// because the generated shell scripts create backups too. The C++ code adds two files:
///     run.json      lists all installation folders of the deployment
///     plan.dasplan  is the deployed plan
/// During a restore, the backup's in-progress marker file, named "open", contains the text "back".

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

/// A symbolic link to an installation folder, created or removed by a deployment. Apache Spark
/// needs the same installation path on every node, and such a link provides that path.
struct BackupSymlinkRecord {
    QString path;
    QString target;
    /// True if the deployment removed the link. Only DAS Setup 1.0.0 removed links.
    bool isRemovedByDeployment = false;

    bool operator==(const BackupSymlinkRecord &) const = default;
};

enum class BackupState : quint8 {
    Interrupted, ///< A deployment or restore started but did not finish.
    Applied,
    Restored,
};

/// The backup that one deployment created in one installation folder.
struct BackupSet {
    QString home;
    /// The name of the backup's folder, such as "20261122T101500Z-101". Empty until the backup is
    /// complete.
    QString name;
    BackupState state = BackupState::Applied;
    /// True if a restore of this backup has started but not finished.
    bool isBeingRestored = false;
    /// All installation folders that the deployment changed. Empty if the node.sh script, rather
    /// than this program, created the backup.
    QStringList homes;
    QList<BackupFileRecord> files;
    /// The folders that the deployment created and that a restore must remove, parents first. A
    /// relative path starts at the installation folder; absolute paths are allowed too.
    QStringList folders;
    QList<BackupSymlinkRecord> changedSymlinks;

    /// Returns the path of the backup's folder.
    QString folder() const;
    /// Returns the path at which the backup stores the content that `file` had before the
    /// deployment.
    QString contentBeforeDeploymentPath(const BackupFileRecord &file) const;
    /// Returns the path at which the backup stores the content that the deployment wrote to `file`.
    QString contentAfterDeploymentPath(const BackupFileRecord &file) const;
};

/// The name of the file in a backup that contains the deployed plan.
inline const QString kBackupPlanFileName = u"plan.dasplan"_s;

/// Returns the folder that contains all backups of the installation folder `home`.
QString backupFolder(const QString &home);

/// Returns the path of bin/version.txt. Every installation has this file, so new files copy their
/// owner from it.
QString fileToCopyOwnerFrom(const QString &home);

/// Returns the backups of an installation folder, oldest first. Fails if one cannot be read.
Result<QList<BackupSet>> listBackups(const QString &home);

/// Returns a backup name, made of the UTC time and a counter, that sorts after all existing
/// backups of `homes`.
QString newBackupName(const QStringList &homes);

/// Atomically renames the backup's folder to `name`. A new backup has a temporary name, and this
/// rename commits it. Fails if the folder cannot be renamed.
Result<> renameBackup(BackupSet &backup, const QString &name);

/// Flushes the backups to disk. Fails if a file system reports an error.
Result<> flushBackupsToDisk(const QList<BackupSet> &backups);

/// Records on disk that the deployment has finished, by deleting the in-progress marker file of
/// each backup. Fails if a marker cannot be deleted or the file system cannot be synced.
Result<> markDeploymentFinished(const QList<BackupSet> &backups);

/// Creates the metadata file `name` in a backup, readable only by its owner. Fails if the file
/// exists or cannot be written.
Result<> writeMetadataFile(const BackupSet &backup, const QString &name, const QByteArray &text);

/// Atomically replaces a metadata file of a backup that already has its final name. Fails if the
/// file cannot be written.
Result<> replaceMetadataFile(const BackupSet &backup, const QString &name, const QByteArray &text);

/// Returns the text of a backup's file list, with one line for each changed file. Fails if a path
/// contains a line break.
Result<QByteArray> formatBackupFileList(const QList<BackupFileRecord> &files);

} // namespace das
