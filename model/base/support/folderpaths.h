#pragma once

/// \file
/// Compares the paths of folders, which need not exist yet.

#include <QString>

namespace das {

/// Returns the absolute form of `path` without symbolic links. Unlike
/// QFileInfo::canonicalFilePath(), it also works for a missing folder and for a link to one.
QString realFolderPath(const QString &path);

/// Returns the absolute `path` if it exists, and otherwise the nearest path above it that does. A
/// dangling symbolic link exists.
QString nearestExistingPath(const QString &path);

/// Returns true if the clean paths are equal, or if one is inside the other. An empty path overlaps
/// nothing. No file is accessed.
bool doFoldersOverlap(const QString &first, const QString &second);

} // namespace das
