#pragma once

/// \file
/// Reads and writes backups. Each deployment creates one in HOME/das-setup-backup/TIME-N/ of every
/// installation folder that it changes. The scripts in a node bundle use the same layout, which is
/// documented in resources/scripts/common.sh. This program adds two files:
///     run.json      lists all installation folders of the deployment
///     plan.dasplan  is the deployed plan
/// It also writes "back" into the marker file `open` while it restores the backup.

#include "support/result.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace das {

/// The record of one changed file in a backup.
struct SavedFile {
    QString before; ///< The SHA-256 hash before the deployment. Empty if the file was created.
    QString after;  ///< The SHA-256 hash after the deployment. Empty if the file was removed.
    QString path;   ///< Relative to the installation folder.

    bool operator==(const SavedFile &) const = default;
};

/// A symbolic link that points to an installation folder and that a deployment created or removed.
/// Such links give Spark the same installation path on every node.
struct SavedLink {
    QString path;
    QString target;
    /// True if the link was removed rather than created. Only backups of DAS Setup 1.0.0 have this.
    bool isRemoval = false;

    bool operator==(const SavedLink &) const = default;
};

enum class BackupState : quint8 {
    Interrupted, ///< A deployment or restore started but did not finish.
    Applied,
    Restored,
};

/// The backup that one deployment created in one installation folder.
struct BackupSet {
    QString home;
    /// The folder name, such as "20261122T101500Z-101". Empty until the backup is complete.
    QString name;
    BackupState state = BackupState::Applied;
    /// True if the interrupted operation was a restore rather than a deployment.
    bool isBeingRestored = false;
    /// All installation folders of the same deployment. Empty if a script made the backup.
    QStringList homes;
    QList<SavedFile> files;
    /// The folders that the deployment created, parents first, so that a restore can remove them.
    /// Paths are relative to the installation folder, but absolute for folders of symbolic links.
    QStringList folders;
    QList<SavedLink> links;

    /// Returns the path of the backup's folder.
    QString folder() const;
    /// Returns the path at which the backup stores the content that `file` had before the
    /// deployment.
    QString oldContentPath(const SavedFile &file) const;
    /// Returns the path at which the backup stores the content that the deployment wrote to `file`.
    QString newContentPath(const SavedFile &file) const;
};

/// The name of the file in a backup that contains the deployed plan.
inline const QString kBackupPlanFileName = u"plan.dasplan"_s;

/// Returns the folder that contains all backups of the installation folder `home`.
QString backupFolder(const QString &home);

/// Returns the path of bin/version.txt, which exists in every installation. Files that a deployment
/// creates are given the same owner as bin/version.txt.
QString ownerReferenceFile(const QString &home);

/// Returns the backups of an installation folder, oldest first. Fails if one cannot be read.
Result<QList<BackupSet>> listBackups(const QString &home);

/// Returns a backup name, made of the UTC time and a counter, that sorts after all existing
/// backups of `homes`.
QString newBackupName(const QStringList &homes);

/// Atomically renames the backup's folder. Naming a new backup commits it: from then on, an
/// interrupted deployment can be detected and restored. Fails if the folder cannot be renamed.
Result<> renameBackup(BackupSet &backup, const QString &name);

/// Flushes the backups to disk. Fails if a file system reports an error.
Result<> flushBackupsToDisk(const QList<BackupSet> &backups);

/// Marks the backups as applied by removing their `open` marker files, and flushes them to disk.
/// Fails if either step fails.
Result<> markBackupsApplied(const QList<BackupSet> &backups);

/// Creates the metadata file `name` in a backup, readable only by its owner. Fails if the file
/// exists or cannot be written.
Result<> writeMetadataFile(const BackupSet &backup, const QString &name, const QByteArray &text);

/// Atomically replaces a metadata file of a committed backup. Fails if it cannot be written.
Result<> replaceMetadataFile(const BackupSet &backup, const QString &name, const QByteArray &text);

/// Returns the content of the backup's `listContent` file. Fails if a path contains a line break.
Result<QByteArray> formatSavedFilesList(const QList<SavedFile> &files);

} // namespace das
