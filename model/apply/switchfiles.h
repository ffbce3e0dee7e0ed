#pragma once

#include "apply/backupset.h"
#include "support/result.h"

namespace das {

/// The two versions of a file in a backup: before the deployment (Saved) and after it (Written).
enum class FileVersion : quint8 { Saved, Written };

/// Copies one version of the backups' files into their installation folders. Both deploying and
/// restoring change files only through this function.
///
/// All files are staged, verified by SHA-256 and flushed to disk before the first one is renamed.
/// After a failure, some may be in place; switching to the other version reverts them. A file that
/// matches neither version is an error for FileVersion::Written and is skipped for Saved.
Result<> installFileVersion(const QList<BackupSet> &backups, FileVersion version);

/// Returns the full path of `path` in `home`, with symbolic links resolved if its folder exists.
/// Fails if they cannot be resolved.
Result<QString> resolveTargetPath(const QString &home, const QString &path);

/// Returns the SHA-256 hash of a file, or an empty string if it is missing. Fails if unreadable.
Result<QString> hashOfFile(const QString &path);

} // namespace das
