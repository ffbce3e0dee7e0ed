#pragma once

/// \file
/// File operations that preserve owner, mode, ACLs and timestamps, which Qt's file classes do not.
/// Deployments use them to change installation folders. Changes are durable only after
/// syncFileSystems(). A function fails if a system call fails; the error has the path and reason.

#include "support/result.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <optional>

#include <sys/stat.h>

namespace das {

/// Returns the error for a system call on `path` that failed with the errno value `error`. The
/// message starts with `messagePrefix`, such as "cannot be written".
tl::unexpected<Error> systemCallError(const QString &messagePrefix, const QString &path, int error);

/// Returns the result of lstat(), or std::nullopt if the file does not exist. Fails on any other
/// error, such as a missing permission.
Result<std::optional<struct stat>> readFileStatus(const QString &path);

/// Checks each component of `path`, which is relative to the folder `root`. Returns the first
/// symbolic link that is dangling or points outside `root`, as a path that starts with `root`.
/// Returns an empty string if there is no such link.
QString findSymlinkLeavingFolder(const QString &root, const QString &path);

/// Returns `path` with all symbolic links resolved. The path does not have to exist. Fails if a
/// link is dangling or a folder on the path cannot be accessed.
Result<QString> resolveRealPath(const QString &path);

/// Copies a file with its owner, mode, extended attributes and timestamps. Fails if `to` exists or
/// the size of `from` changes while it is read.
Result<> copyFile(const QString &from, const QString &to);

/// Creates `newFilePath` with the owner and extended attributes of the file `referencePath`. ACLs
/// are not copied if `mode` makes the file private. Fails if the file exists.
Result<> createFileWithOwnerOf(const QString &referencePath, int mode, const QString &newFilePath,
                               const QByteArray &bytes);

/// The mode of folders that contain passwords.
inline constexpr int kPrivateFolderMode = 0700;

/// Creates `folder` and its missing parents inside the existing folder `root`, like `mkdir -p`. The
/// new folders get the same owner as the folder `root`. Fails if a folder cannot be created or its
/// mode cannot be set.
Result<> createFoldersWithOwner(const QString &folder, const QString &root, int mode);

/// Renames `from` and atomically replaces `to` if it exists. Fails if rename() fails, for example
/// because the two paths are on different file systems.
Result<> renameFile(const QString &from, const QString &to);

/// Removes a file. Fails if the file exists and cannot be removed.
Result<> removeFile(const QString &path);

/// Flushes the file systems that contain `folders` to disk, like `sync -f`. Folders that do not
/// exist are skipped. Fails if a folder cannot be opened or its file system cannot be flushed.
Result<> syncFileSystems(const QStringList &folders);

/// Tries to take an exclusive flock() on a folder without blocking. The lock is released when the
/// object is destroyed or the process ends.
class FolderLock {
public:
    explicit FolderLock(const QString &folder);
    ~FolderLock();
    Q_DISABLE_COPY_MOVE(FolderLock)

    bool isHeld() const { return m_isHeld; }

private:
    int m_folderDescriptor;
    bool m_isHeld;
};

} // namespace das
