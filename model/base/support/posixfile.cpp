#include "base/support/posixfile.h"

#include "base/support/text.h"

#include <QFile>
#include <QFileInfo>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

namespace das {

QString findSymlinkLeavingFolder(const QString &root, const QString &path)
{
    QString currentPath = root;
    for (const QString &name : path.split(u'/')) {
        currentPath += u'/' + name;
        const QFileInfo info(currentPath);
        if (!info.isSymLink())
            continue;
        QString canonicalRootWithSlash = QFileInfo(root).canonicalFilePath();
        if (!canonicalRootWithSlash.endsWith(u'/'))
            canonicalRootWithSlash += u'/';
        const QString target = info.canonicalFilePath() + u'/';
        if (!info.exists() || !target.startsWith(canonicalRootWithSlash))
            return currentPath;
    }
    return {};
}

Result<> renameFile(const QString &from, const QString &to)
{
    if (std::rename(QFile::encodeName(from).constData(), QFile::encodeName(to).constData()) == 0)
        return {};
    const QString reason = QString::fromLocal8Bit(std::strerror(errno));
    return fail(Text::tr("cannot be replaced") + u": "_s + reason, to);
}

FolderLock::FolderLock(const QString &folder)
    : m_folderDescriptor(::open(QFile::encodeName(folder).constData(),
                                O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)),
      m_isHeld(m_folderDescriptor >= 0 && ::flock(m_folderDescriptor, LOCK_EX | LOCK_NB) == 0)
{
}

FolderLock::~FolderLock()
{
    if (m_folderDescriptor >= 0)
        ::close(m_folderDescriptor);
}

UnnamedFile::UnnamedFile(const QString &folder)
{
    const int descriptor =
        ::open(QFile::encodeName(folder).constData(), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
    if (descriptor >= 0 && !m_file.open(descriptor, QIODevice::WriteOnly | QIODevice::Unbuffered,
                                        QFile::AutoCloseHandle))
        ::close(descriptor);
}

bool UnnamedFile::append(QByteArrayView bytes)
{
    return m_file.isOpen() && m_file.write(bytes.data(), bytes.size()) == bytes.size();
}

QString UnnamedFile::path() const
{
    return QStringLiteral("%1/fd/%2")
        .arg(QFile::symLinkTarget(QStringLiteral("/proc/self")))
        .arg(m_file.handle());
}

} // namespace das
