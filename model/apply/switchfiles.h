#pragma once

#include "apply/backupset.h"
#include "support/result.h"

namespace das {

/// Selects one of the two versions of a file that a backup contains.
enum class FileVersion : quint8 { BeforeDeployment, AfterDeployment };

/// Copies either the old or the new version of each file from the backups into the installation
/// folders. A deployment installs the new version, and a restore installs the old one.
///
/// Each file is first written under a temporary name, verified by SHA-256 and synced to disk. Only
/// then are the files renamed into place.
///
/// Fails if a file or link cannot be written, or if a copy in a backup is damaged. Some files may
/// then be replaced already; to roll back, call the function with the other `version`. If a user
/// has edited a file, a deployment fails, whereas a restore skips that file.
Result<> switchFilesToVersion(const QList<BackupSet> &backups, FileVersion version);

/// Returns the full path of the file `path` in the installation folder `home`. If the file's parent
/// folder exists, symbolic links are resolved. Fails if a link cannot be resolved.
Result<QString> resolveTargetPath(const QString &home, const QString &path);

/// Returns the SHA-256 hash of a file, or an empty string if it is missing. Fails if unreadable.
Result<QString> hashOfFile(const QString &path);

} // namespace das
