#include "support/posixfile.h"

#include "support/text.h"

#include <QFile>
#include <QFileInfo>
#include <QSet>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <string>
#include <utility>

namespace das {

namespace {

constexpr mode_t kPermissionBitsMask = 07777;

/// Owns a file descriptor and closes it on destruction.
class FileDescriptor {
public:
    explicit FileDescriptor(int descriptor) : m_descriptor(descriptor) {}
    ~FileDescriptor()
    {
        if (m_descriptor >= 0)
            ::close(m_descriptor);
    }
    Q_DISABLE_COPY_MOVE(FileDescriptor)

    operator int() const { return m_descriptor; }
    /// Closes the file and returns false on failure. Check the result after writing, because a
    /// network file system may report a full disk only at this point.
    bool close() { return ::close(std::exchange(m_descriptor, -1)) == 0; }

private:
    int m_descriptor;
};

std::string nativePath(const QString &path)
{
    return QFile::encodeName(path).toStdString();
}

QString readErrorPrefix()
{
    return Text::tr("cannot be read");
}

QString writeErrorPrefix()
{
    return Text::tr("cannot be written");
}

/// Copies extended attributes, such as ACLs and security labels, and ignores errors. ACLs are
/// skipped if `mode` grants nothing to group and others, because the file must stay private.
void copyExtendedAttributes(int from, int to, mode_t mode)
{
    constexpr QByteArrayView kAclAttributeNamePrefix = "system.posix_acl_";
    const ssize_t size = ::flistxattr(from, nullptr, 0);
    if (size <= 0)
        return;
    QByteArray names(size, Qt::Uninitialized);
    if (::flistxattr(from, names.data(), size_t(names.size())) != size)
        return;
    for (const QByteArray &name : names.split('\0')) {
        const ssize_t length =
            name.isEmpty() ? -1 : ::fgetxattr(from, name.constData(), nullptr, 0);
        const bool isAcl = name.startsWith(kAclAttributeNamePrefix);
        if (length < 0 || (isAcl && (mode & (S_IRWXG | S_IRWXO)) == 0))
            continue;
        QByteArray value(length, Qt::Uninitialized);
        if (::fgetxattr(from, name.constData(), value.data(), size_t(length)) == length)
            ::fsetxattr(to, name.constData(), value.constData(), size_t(length), 0);
    }
}

/// Gives the open file the owner and group in `referenceStatus`. As with `cp -p`, lacking
/// permission to change the owner is not an error.
Result<> setOwner(int descriptor, const QString &path, const struct stat &referenceStatus)
{
    struct stat fileStatus {};
    if (::fstat(descriptor, &fileStatus) != 0)
        return systemCallError(writeErrorPrefix(), path, errno);
    if ((fileStatus.st_uid == referenceStatus.st_uid &&
         fileStatus.st_gid == referenceStatus.st_gid) ||
        ::fchown(descriptor, referenceStatus.st_uid, referenceStatus.st_gid) == 0 || errno == EPERM)
        return {};
    return systemCallError(writeErrorPrefix(), path, errno);
}

Result<> writeAll(int file, const QString &path, const QByteArray &bytes)
{
    qsizetype bytesWritten = 0;
    while (bytesWritten < bytes.size()) {
        const ssize_t count =
            ::write(file, bytes.constData() + bytesWritten, size_t(bytes.size() - bytesWritten));
        if (count < 0 && errno != EINTR)
            return systemCallError(writeErrorPrefix(), path, errno);
        bytesWritten += std::max<ssize_t>(count, 0);
    }
    return {};
}

/// Creates `newFilePath` with the content `bytes`, and gives it the owner and extended attributes
/// of `referenceFile`. `referenceStatus` must be the result of fstat() for that file.
Result<> createFileWithMetadata(const FileDescriptor &referenceFile,
                                const struct stat &referenceStatus, mode_t mode,
                                const QString &newFilePath, const QByteArray &bytes,
                                bool shouldCopyTimestamps)
{
    FileDescriptor file(::open(nativePath(newFilePath).c_str(),
                               O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600));
    if (file < 0)
        return systemCallError(writeErrorPrefix(), newFilePath, errno);
    if (const Result<> writeResult = writeAll(file, newFilePath, bytes); !writeResult)
        return writeResult;
    if (const Result<> setOwnerResult = setOwner(file, newFilePath, referenceStatus);
        !setOwnerResult)
        return setOwnerResult;
    copyExtendedAttributes(referenceFile, file, mode);
    const std::array timestamps{referenceStatus.st_atim, referenceStatus.st_mtim};
    if (::fchmod(file, mode & kPermissionBitsMask) != 0 ||
        (shouldCopyTimestamps && ::futimens(file, timestamps.data()) != 0) || !file.close())
        return systemCallError(writeErrorPrefix(), newFilePath, errno);
    return {};
}

} // namespace

tl::unexpected<Error> systemCallError(const QString &messagePrefix, const QString &path, int error)
{
    return fail(messagePrefix + u": "_s + QString::fromLocal8Bit(std::strerror(error)), path);
}

Result<std::optional<struct stat>> readFileStatus(const QString &path)
{
    struct stat status {};
    if (::lstat(nativePath(path).c_str(), &status) == 0)
        return status;
    if (errno == ENOENT || errno == ENOTDIR)
        return std::nullopt;
    return systemCallError(readErrorPrefix(), path, errno);
}

QString findSymlinkLeavingFolder(const QString &root, const QString &path)
{
    QString canonicalRootWithSlash = QFileInfo(root).canonicalFilePath();
    if (!canonicalRootWithSlash.endsWith(u'/'))
        canonicalRootWithSlash += u'/';
    QString currentPath = root;
    for (const QString &name : path.split(u'/')) {
        currentPath += u'/' + name;
        const QFileInfo info(currentPath);
        if (!info.isSymLink())
            continue;
        const QString target = info.canonicalFilePath() + u'/';
        if (!info.exists() || !target.startsWith(canonicalRootWithSlash))
            return currentPath;
    }
    return {};
}

Result<QString> resolveRealPath(const QString &path)
{
    const std::unique_ptr<char, decltype(&std::free)> resolvedPath(
        ::realpath(nativePath(path).c_str(), nullptr), &std::free);
    if (resolvedPath)
        return QFile::decodeName(resolvedPath.get());
    const int error = errno;
    const QFileInfo info(path);
    if (error != ENOENT || info.isSymLink() || info.path() == path)
        return systemCallError(readErrorPrefix(), path, error);
    const Result<QString> folder = resolveRealPath(info.path());
    if (!folder)
        return folder;
    return *folder + u'/' + info.fileName();
}

Result<> copyFile(const QString &from, const QString &to)
{
    const FileDescriptor source(::open(nativePath(from).c_str(), O_RDONLY | O_CLOEXEC));
    struct stat status {};
    if (source < 0 || ::fstat(source, &status) != 0)
        return systemCallError(readErrorPrefix(), from, errno);
    QFile file;
    if (!file.open(source, QIODevice::ReadOnly | QIODevice::Unbuffered))
        return fail(readErrorPrefix(), from);
    const QByteArray bytes = file.readAll();
    if (bytes.size() != status.st_size)
        return fail(Text::tr("was changed while it was read; try again"), from);
    return createFileWithMetadata(source, status, status.st_mode, to, bytes, true);
}

Result<> createFileWithOwnerOf(const QString &referencePath, int mode, const QString &newFilePath,
                               const QByteArray &bytes)
{
    const FileDescriptor source(::open(nativePath(referencePath).c_str(), O_RDONLY | O_CLOEXEC));
    struct stat status {};
    if (source < 0 || ::fstat(source, &status) != 0)
        return systemCallError(readErrorPrefix(), referencePath, errno);
    return createFileWithMetadata(source, status, mode_t(mode), newFilePath, bytes, false);
}

Result<> createFoldersWithOwner(const QString &folder, const QString &root, int mode)
{
    if (folder == root || QFileInfo(folder).isDir())
        return {};
    const QString parent = QFileInfo(folder).path();
    if (const Result<> createParentResult = createFoldersWithOwner(parent, root, mode);
        !createParentResult)
        return createParentResult;
    struct stat rootStatus {};
    if (::stat(nativePath(root).c_str(), &rootStatus) != 0)
        return systemCallError(readErrorPrefix(), root, errno);
    if (::mkdir(nativePath(folder).c_str(), 0700) != 0)
        return systemCallError(writeErrorPrefix(), folder, errno);
    const FileDescriptor newFolderDescriptor(
        ::open(nativePath(folder).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (newFolderDescriptor < 0)
        return systemCallError(writeErrorPrefix(), folder, errno);
    if (const Result<> setOwnerResult = setOwner(newFolderDescriptor, folder, rootStatus);
        !setOwnerResult)
        return setOwnerResult;
    if (::fchmod(newFolderDescriptor, mode_t(mode)) != 0)
        return systemCallError(writeErrorPrefix(), folder, errno);
    return {};
}

Result<> renameFile(const QString &from, const QString &to)
{
    if (std::rename(nativePath(from).c_str(), nativePath(to).c_str()) != 0)
        return systemCallError(Text::tr("cannot be replaced"), to, errno);
    return {};
}

Result<> removeFile(const QString &path)
{
    if (::unlink(nativePath(path).c_str()) != 0 && errno != ENOENT && errno != ENOTDIR)
        return systemCallError(Text::tr("cannot be removed"), path, errno);
    return {};
}

Result<> syncFileSystems(const QStringList &folders)
{
    QSet<dev_t> syncedDevices;
    for (const QString &folder : folders) {
        struct stat status {};
        if (::stat(nativePath(folder).c_str(), &status) != 0 ||
            syncedDevices.contains(status.st_dev))
            continue;
        syncedDevices.insert(status.st_dev);
        const FileDescriptor folderDescriptor(
            ::open(nativePath(folder).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
        if (folderDescriptor < 0 || ::syncfs(folderDescriptor) != 0)
            return systemCallError(writeErrorPrefix(), folder, errno);
    }
    return {};
}

FolderLock::FolderLock(const QString &folder)
    : m_folderDescriptor(
          ::open(nativePath(folder).c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)),
      m_isHeld(m_folderDescriptor >= 0 && ::flock(m_folderDescriptor, LOCK_EX | LOCK_NB) == 0)
{
}

FolderLock::~FolderLock()
{
    if (m_folderDescriptor >= 0)
        ::close(m_folderDescriptor);
}

} // namespace das
