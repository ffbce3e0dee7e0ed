#include "base/support/fileio.h"

#include "base/support/logging.h"
#include "base/support/text.h"

#include <QFile>
#include <QFileInfo>
#include <QSaveFile>
#include <QTemporaryDir>

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>

namespace das {

namespace {

constexpr qint64 kBytesPerMebibyte = 1024LL * 1024;
/// The number of bytes per read. It is small because every read allocates a buffer of this size.
constexpr qint64 kReadChunkBytes = 16LL * 1024;

std::unexpected<Error> writeError(const QString &path)
{
    const QString reason = QString::fromLocal8Bit(std::strerror(errno));
    return fail(Text::tr("cannot be written: %1").arg(reason), path);
}

/// Returns whether `path` is under /dev or /proc, such as /dev/stdout, where a file cannot be
/// replaced by renaming. /dev/shm is an exception because it contains regular files.
bool isDevOrProcPath(const QString &path)
{
    return (path.startsWith(u"/dev/"_s) && !path.startsWith(u"/dev/shm/"_s)) ||
           path.startsWith(u"/proc/"_s);
}

/// Follows symbolic links and returns the final path, which does not have to exist.
QString resolveSymlinks(QString path)
{
    constexpr int kMaxSymlinkDepth = 40; // The Linux kernel has the same limit.
    for (int i = 0; i < kMaxSymlinkDepth && !isDevOrProcPath(path) && QFileInfo(path).isSymLink();
         ++i)
        path = QFileInfo(path).symLinkTarget();
    return path;
}

/// Appends `bytes` directly to `path`. Used for devices and pipes, which cannot be replaced.
Result<> appendToSpecialFile(const QString &path, const QByteArray &bytes)
{
    std::FILE *file = std::fopen(QFile::encodeName(path).constData(), "ab");
    if (file == nullptr)
        return writeError(path);
    const auto size = static_cast<size_t>(bytes.size());
    const bool wroteAllBytes = std::fwrite(bytes.constData(), 1, size, file) == size;
    if (std::fclose(file) != 0 || !wroteAllBytes)
        return writeError(path);
    return {};
}

/// Saves `bytes` as `path`. If this process is root, the file gets the owner of `replaced`.
Result<> saveFile(const QString &path, const QByteArray &bytes,
                  QFileDevice::Permissions permissions, const QFileInfo &replaced)
{
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly))
        return fail(Text::tr("cannot be written: %1").arg(file.errorString()), replaced.filePath());
    // In Qt 6.4, a partial write has no error text, and commit() ignores a failed flush.
    if (!file.setPermissions(permissions) ||
        (replaced.exists() && ::geteuid() == 0 &&
         ::fchown(file.handle(), replaced.ownerId(), replaced.groupId()) != 0) ||
        file.write(bytes) != bytes.size() || !file.flush())
        return writeError(replaced.filePath());
    if (!file.commit())
        return fail(Text::tr("cannot be written: %1").arg(file.errorString()), replaced.filePath());
    return {};
}

Result<> replaceFile(const QString &path, const QByteArray &bytes,
                     QFileDevice::Permissions permissions)
{
    const QString target = resolveSymlinks(path);
    const QFileInfo replaced(path);
    if (isDevOrProcPath(target) || (replaced.exists() && !replaced.isFile()))
        return appendToSpecialFile(target, bytes);
    if (permissions != kPrivateFileMode)
        return saveFile(target, bytes, replaced.exists() ? replaced.permissions() : permissions,
                        replaced);
    // QSaveFile creates its temporary file with the default permissions. Another user who opens it
    // at that moment keeps access, so a file with a secret is written in a folder of mode 0700.
    const QTemporaryDir folder(target + u".XXXXXX"_s);
    if (!folder.isValid())
        return fail(Text::tr("cannot be written: %1").arg(folder.errorString()), path);
    const QString saved = folder.filePath(u"new"_s);
    return saveFile(saved, bytes, permissions, replaced).and_then([&]() -> Result<> {
        if (std::rename(QFile::encodeName(saved).constData(),
                        QFile::encodeName(target).constData()) != 0)
            return writeError(path);
        return {};
    });
}

} // namespace

Result<QByteArray> readFile(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(Text::tr("cannot be read: %1").arg(file.errorString()), path);
    // Read on after the reported size: a device has no size, and may never end.
    QByteArray bytes = file.read(std::min(file.size(), kMaxFileSizeBytes));
    for (QByteArray chunk = file.read(kReadChunkBytes); !chunk.isEmpty();
         chunk = file.read(kReadChunkBytes)) {
        bytes += chunk;
        if (bytes.size() > kMaxFileSizeBytes)
            return fail(Text::tr("is too long; the limit is %1 MB")
                            .arg(kMaxFileSizeBytes / kBytesPerMebibyte),
                        path);
    }
    if (file.error() != QFileDevice::NoError)
        return fail(Text::tr("cannot be read: %1").arg(file.errorString()), path);
    return bytes;
}

Result<QByteArray> readRegularFile(const QString &path)
{
    const QFileInfo info(path);
    if (info.exists() && !info.isFile())
        return fail(Text::tr("is not a regular file"), path);
    return readFile(path);
}

Result<> writeFile(const QString &path, const QByteArray &bytes,
                   QFileDevice::Permissions permissions)
{
    const LoggedTask task(lcSupport(), u"write "_s + path);
    return task.logged(replaceFile(path, bytes, permissions));
}

Result<bool> writeFileWithBackupCopy(const QString &path, const QByteArray &bytes)
{
    const QString target = resolveSymlinks(path);
    const bool isRegularFile = !isDevOrProcPath(target) && QFileInfo(target).isFile();
    const bool needsBackupCopy = isRegularFile && readFile(target).value_or(QByteArray()) != bytes;
    if (needsBackupCopy) {
        QFile::remove(target + kBackupCopySuffix);
        if (QFile existingFile(target); !existingFile.copy(target + kBackupCopySuffix))
            return fail(Text::tr("cannot be written: %1").arg(existingFile.errorString()),
                        target + kBackupCopySuffix);
    }
    return writeFile(target, bytes, kPublicFileMode).transform([needsBackupCopy] {
        return needsBackupCopy;
    });
}

} // namespace das
