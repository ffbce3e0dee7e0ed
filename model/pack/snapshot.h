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
    /// When snapshot.sh copies a node's files, it replaces each password with a placeholder. This
    /// map gives the salted SHA-256 hash (in hexadecimal) of the password behind each placeholder.
    /// It is empty unless the script ran with the variable `digest_salt`.
    QMap<QString, QByteArray> digests;
    /// Extra copies of the configuration files, keyed by path, for finding differences between
    /// nodes. Each secret in them is replaced by a placeholder with its checksum, so that different
    /// secrets can be detected.
    ///
    /// These copies are never saved to disk. The map is empty unless snapshot.sh ran with the
    /// variable `wants_comparison`.
    QMap<QString, QByteArray> filesForNodeComparison;
    /// The unparsed text of the snapshot.
    QByteArray bytes;

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    QString describe(const QString &path) const override;
};

/// Parses all snapshots in the output of snapshot.sh and skips any text before them. Fails if one
/// is truncated or damaged. `file` is only used in the error.
Result<QList<Snapshot>> readSnapshots(const QByteArray &bytes, const QString &file);

/// Returns whether `path` is a regular file that starts with the snapshot header.
bool isSnapshotFile(const QString &path);

/// Reads a snapshot file. Fails if it is unreadable, damaged or contains several snapshots.
Result<Snapshot> openSnapshot(const QString &path);

/// Returns a copy of `snapshot` in which the masked passwords that equal one of `secrets` are
/// unmasked. Passwords are matched by their hashes; `salt` is the `digest_salt` with which
/// snapshot.sh ran.
///
/// Use the result to find out whether a deployment changes a password. Do not create a bundle from
/// it, because the node compares a bundle with its fully masked files. `bytes` is left unchanged.
Snapshot withKnownPasswordsUnmasked(Snapshot snapshot, const QByteArray &salt,
                                    const Secrets &secrets);

/// Returns the placeholders, such as "__kept_1_2__", in the file content `file`.
/// snapshot.sh inserts them when it copies a node's files, in place of all text that may be secret.
QSet<QString> secretPlaceholdersIn(const QByteArray &file);

} // namespace das
