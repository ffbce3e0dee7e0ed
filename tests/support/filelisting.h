#pragma once

#include "base/support/fileio.h"

#include <QDirIterator>

#include <sys/stat.h>

namespace das::test {

inline unsigned fileMode(const QString &path)
{
    struct stat status{};
    return ::lstat(qPrintable(path), &status) == 0 ? status.st_mode & 07777U : 0;
}

inline unsigned fileOwner(const QString &path)
{
    struct stat status{};
    return ::lstat(qPrintable(path), &status) == 0 ? status.st_uid : ~0U;
}

inline QByteArray fileContent(const QString &path)
{
    return readFile(path).value_or(QByteArray("missing"));
}

/// Lists every entry below `folder` with its mode and content, to detect any change.
inline QStringList listFiles(const QString &folder)
{
    QStringList entries;
    QDirIterator files(folder,
                       QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QString path = files.next();
        const QString bytes =
            files.fileInfo().isFile() ? QString::fromUtf8(fileContent(path)) : QString();
        entries.append(u"%1 %2 %3"_s.arg(path, QString::number(fileMode(path), 8), bytes));
    }
    entries.sort();
    return entries;
}

} // namespace das::test
