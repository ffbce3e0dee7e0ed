#pragma once

#include <QDir>

namespace das {

/// Returns `path` for display, with a tilde in place of the user's home folder.
inline QString withTildeForHome(const QString &path)
{
    const QString home = QDir::homePath();
    return path.startsWith(home + u'/') ? u'~' + path.sliced(home.size()) : path;
}

} // namespace das
