#pragma once

/// \file
/// File operations that Qt's file classes lack. A function fails if a system call fails; the error
/// has the path and the reason.

#include "base/support/result.h"

#include <QFile>
#include <QString>

namespace das {

/// Checks each component of `path`, which is relative to the folder `root`. Returns the first
/// symbolic link that is dangling or points outside `root`, as a path that starts with `root`.
/// Returns an empty string if there is no such link.
QString findSymlinkLeavingFolder(const QString &root, const QString &path);

/// Renames `from` and atomically replaces `to` if it exists. Fails if rename() fails, for example
/// because the two paths are on different file systems.
Result<> renameFile(const QString &from, const QString &to);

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

/// A private temporary file that has no name in its folder, so that even a killed program leaves
/// nothing behind. Some file systems, such as NFS, cannot create one; append() then fails.
class UnnamedFile {
public:
    explicit UnnamedFile(const QString &folder);

    bool append(QByteArrayView bytes);
    qint64 size() const { return m_file.pos(); }
    /// Returns a path below /proc, with which this user's other processes can open the file.
    QString path() const;

private:
    QFile m_file;
};

} // namespace das
