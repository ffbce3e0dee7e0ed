#pragma once

/// \file
/// Reads and atomically writes whole files, such as plans, password files and generated documents.

#include "base/support/result.h"

#include <QByteArray>
#include <QFileDevice>
#include <QString>

namespace das {

/// The maximum size in bytes of a file that is read into memory. It is far larger than any
/// configuration file or jar.
inline constexpr qint64 kMaxFileSizeBytes = 64LL * 1024 * 1024;

/// Returns the whole content of a file or pipe. Fails if it cannot be read or is longer than
/// kMaxFileSizeBytes.
Result<QByteArray> readFile(const QString &path);

/// Returns the content of a regular file. Unlike readFile(), it fails for a pipe, which could
/// block.
Result<QByteArray> readRegularFile(const QString &path);

/// Atomically replaces the file at `path` with one that has been flushed to the disk. Symbolic
/// links are followed, and devices and pipes are written directly. Fails on an I/O error.
///
/// A new file gets `permissions`. An existing file keeps its permissions, except that
/// kPrivateFileMode is always applied. If the process runs as root, an existing file also keeps its
/// owner.
Result<> writeFile(const QString &path, const QByteArray &bytes,
                   QFileDevice::Permissions permissions);

/// The suffix for the backup copy of an overwritten file: "a.md" is saved as "a.md~".
inline const QString kBackupCopySuffix = u"~"_s;

/// Writes a world-readable file. If the file exists with different content, it is first copied to
/// a name with kBackupCopySuffix. Returns whether a copy was made. Fails if either write fails.
Result<bool> writeFileWithBackupCopy(const QString &path, const QByteArray &bytes);

/// File mode 0600, for files that contain passwords.
inline constexpr QFileDevice::Permissions kPrivateFileMode =
    QFileDevice::ReadOwner | QFileDevice::WriteOwner;
/// File mode 0644, for files that everyone may read.
inline constexpr QFileDevice::Permissions kPublicFileMode =
    kPrivateFileMode | QFileDevice::ReadGroup | QFileDevice::ReadOther;

} // namespace das
