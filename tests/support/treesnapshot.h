#pragma once

#include <QByteArray>
#include <QMap>
#include <QString>

namespace das::test {

/// A snapshot of one file, folder or symbolic link.
struct TreeEntry {
    uint mode = 0; ///< The file type and permission bits, as in st_mode.
    uint owner = 0;
    uint group = 0;
    QByteArray content; ///< The contents of a file, or the target of a symbolic link.
    qint64 modificationTimeNs =
        0; ///< The modification time in nanoseconds; 0 except for regular files.

    bool operator==(const TreeEntry &) const = default;
};

/// A snapshot of a folder, keyed by relative path.
using FolderSnapshot = QMap<QString, TreeEntry>;

/// Takes a snapshot of everything below `folder`, except das-setup-backup and das-setup-state.
FolderSnapshot snapshotTree(const QString &folder);

/// Returns `tree` without modification times, which differ between runs.
FolderSnapshot withoutModificationTimes(FolderSnapshot tree);

/// Returns `tree` without each folder das-setup, whose record differs between deployments.
FolderSnapshot withoutScriptCopies(FolderSnapshot tree);

/// Describes the first difference between two snapshots. Returns an empty string if they are equal.
QString firstDifference(const FolderSnapshot &actual, const FolderSnapshot &expected);

} // namespace das::test
