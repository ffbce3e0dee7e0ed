#pragma once

#include "pack/packsource.h"
#include "plan/secrets.h"

#include <QMap>
#include <QSet>

namespace das {

/// The file name extension of a snapshot, which is a single-file copy of a node's configuration.
inline const QString kSnapshotSuffix = u".snapshot"_s;

/// A copy of a node's configuration, parsed from the output of resources/node/snapshot.sh.
struct Snapshot final : PackSource {
    /// The host name that the node itself reports.
    QString host;
    /// The installation folder on the node.
    QString home;
    /// The user who owns the installation folder. Snapshots of version 2.0 do not have it.
    QString owner;
    /// True if the copied files contain real passwords, false if placeholders replace them.
    bool hasSecrets = false;
    bool isRunning = false;
    /// The Java options of the running server, such as "-DdisableIndexing=true".
    QStringList javaOptions;
    /// The file contents, keyed by path relative to the installation folder. Keystores contain no
    /// private keys unless `hasSecrets` is true.
    QMap<QString, QByteArray> files;
    /// The paths of the node's jars for which only the name was recorded, not the content.
    QStringList jars;
    /// The SHA-256 hash of each artifact file that is deployed on the node's server, keyed by path.
    /// It is std::nullopt for snapshots from earlier versions of DAS Setup, which did not record
    /// these files.
    std::optional<QMap<QString, QByteArray>> applications;
    /// Maps each password placeholder in the copied files to the salted SHA-256 hash (in
    /// hexadecimal) of the password that it hides. The map is empty unless snapshot.sh, the script
    /// that copies the files, was given a salt in the variable `digest_salt`.
    QMap<QString, QByteArray> passwordHashByPlaceholder;
    QByteArray salt; ///< The salt of these hashes. Only the run that has chosen it can set it.
    /// A second copy of each configuration file, keyed by path. These copies are used only to find
    /// differences between nodes. Each secret is replaced with a placeholder that contains its
    /// checksum, so nodes with different secrets have different copies.
    ///
    /// The copies are never saved to disk. The map is empty unless the shell variable
    /// wants_comparison was set for snapshot.sh, the script that copies the files.
    QMap<QString, QByteArray> filesForNodeComparison;
    /// The raw output of snapshot.sh, the script that copied this configuration from the node.
    QByteArray bytes;

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    Result<QStringList> folderNames(const QString &folder) const override;
    QString describe(const QString &path) const override;
};

/// Parses the output of snapshot.sh, the script that copies a node's configuration. Returns one
/// Snapshot for each configuration in the output. Text before the first configuration is skipped.
///
/// Fails if a configuration is truncated or damaged. `file` is used only in the error.
Result<QList<Snapshot>> readSnapshots(const QByteArray &bytes, const QString &file);

/// Returns whether `path` is a saved copy of a node's configuration, judging by the file's first
/// line.
bool isSnapshotFile(const QString &path);

/// Reads a snapshot file. Fails if it is unreadable, damaged or contains several snapshots.
Result<Snapshot> openSnapshot(const QString &path);

/// Returns `snapshot` with the known passwords filled in again.
///
/// When snapshot.sh copies a node's files, it replaces each password with a placeholder and records
/// a hash of the password. If a password in `secrets` has the same hash, it replaces the
/// placeholder. Snapshot::bytes is left unchanged.
Snapshot withKnownPasswordsUnmasked(Snapshot snapshot, const Secrets &secrets);

/// Returns the placeholders, such as "__kept_1_2__", in the file content `file`.
/// snapshot.sh inserts them when it copies a node's files, in place of all text that may be secret.
QSet<QString> secretPlaceholdersIn(const QByteArray &file);

/// Returns `text` with the same word in place of each placeholder. The placeholders of a file are
/// numbered, so only such texts can be compared between two files.
QString withUniformPlaceholders(QString text);

} // namespace das
