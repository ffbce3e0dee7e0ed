#include "base/support/folderpaths.h"

#include <QDir>
#include <QFileInfo>

namespace das {

namespace {

/// `linksLeft` ends a circle of symbolic links.
QString withLinksResolved(const QString &absolutePath, int &linksLeft)
{
    const QFileInfo given(QDir::cleanPath(absolutePath));
    if (given.exists())
        return given.canonicalFilePath();
    const QFileInfo missing(QDir(withLinksResolved(given.path(), linksLeft)), given.fileName());
    return missing.isSymLink() && --linksLeft >= 0
               ? withLinksResolved(missing.symLinkTarget(), linksLeft)
               : missing.filePath();
}

} // namespace

QString realFolderPath(const QString &path)
{
    int linksLeft = 40; // The limit of Linux.
    return path.isEmpty()
               ? path
               : withLinksResolved(path.startsWith(u'/') ? path : QDir::currentPath() + u'/' + path,
                                   linksLeft);
}

QString nearestExistingPath(const QString &path)
{
    QFileInfo info(path);
    while (!info.exists() && !info.isSymLink())
        info.setFile(info.path());
    return info.filePath();
}

bool doFoldersOverlap(const QString &first, const QString &second)
{
    const auto contains = [](const QString &outer, const QString &inner) {
        return !outer.isEmpty() && inner.startsWith(outer) &&
               (inner.size() == outer.size() || inner[outer.size()] == u'/');
    };
    return contains(first, second) || contains(second, first);
}

} // namespace das
