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

constexpr mode_t kModeBits = 07777;

/// Owns a file descriptor and closes it on destruction.
class Descriptor {
public:
    explicit Descriptor(int descriptor) : m_descriptor(descriptor) {}
    ~Descriptor()
    {
        if (m_descriptor >= 0)
            ::close(m_descriptor);
    }
    Q_DISABLE_COPY_MOVE(Descriptor)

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

QString cannotReadText()
{
    return Text::tr("cannot be read");
}

QString cannotWriteText()
{
    return Text::tr("cannot be written");
}

/// Copies extended attributes, such as ACLs and security labels, and ignores errors. ACLs are
/// skipped if `mode` grants nothing to group and others, because the file must stay private.
void copyAttributes(int from, int to, mode_t mode)
{
    constexpr QByteArrayView kAclPrefix = "system.posix_acl_";
    const ssize_t size = ::flistxattr(from, nullptr, 0);
    if (size <= 0)
        return;
    QByteArray names(size, Qt::Uninitialized);
    if (::flistxattr(from, names.data(), size_t(names.size())) != size)
        return;
    for (const QByteArray &name : names.split('\0')) {
        const ssize_t length =
            name.isEmpty() ? -1 : ::fgetxattr(from, name.constData(), nullptr, 0);
        const bool isAcl = name.startsWith(kAclPrefix);
        if (length < 0 || (isAcl && (mode & (S_IRWXG | S_IRWXO)) == 0))
            continue;
        QByteArray value(length, Qt::Uninitialized);
        if (::fgetxattr(from, name.constData(), value.data(), size_t(length)) == length)
            ::fsetxattr(to, name.constData(), value.constData(), size_t(length), 0);
    }
}

/// Gives `file` the owner and group in `reference`. As with `cp -p`, lacking the permission to
/// change the owner is not an error.
Result<> setOwner(int file, const QString &path, const struct stat &reference)
{
    struct stat currentStatus {};
    if (::fstat(file, &currentStatus) != 0)
        return systemFailure(cannotWriteText(), path, errno);
    if ((currentStatus.st_uid == reference.st_uid && currentStatus.st_gid == reference.st_gid) ||
        ::fchown(file, reference.st_uid, reference.st_gid) == 0 || errno == EPERM)
        return {};
    return systemFailure(cannotWriteText(), path, errno);
}

Result<> writeAll(int file, const QString &path, const QByteArray &bytes)
{
    qsizetype bytesWritten = 0;
    while (bytesWritten < bytes.size()) {
        const ssize_t count =
            ::write(file, bytes.constData() + bytesWritten, size_t(bytes.size() - bytesWritten));
        if (count < 0 && errno != EINTR)
            return systemFailure(cannotWriteText(), path, errno);
        bytesWritten += std::max<ssize_t>(count, 0);
    }
    return {};
}

/// Creates the file `to` with the content `bytes`. Its owner is taken from `reference`, the
/// fstat() result of the open file `from`, and its extended attributes are copied from `from`.
Result<> createFileFrom(const Descriptor &from, const struct stat &reference, mode_t mode,
                        const QString &to, const QByteArray &bytes, bool copiesTimes)
{
    Descriptor file(
        ::open(nativePath(to).c_str(), O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600));
    if (file < 0)
        return systemFailure(cannotWriteText(), to, errno);
    if (const Result<> writeResult = writeAll(file, to, bytes); !writeResult)
        return writeResult;
    if (const Result<> ownerResult = setOwner(file, to, reference); !ownerResult)
        return ownerResult;
    copyAttributes(from, file, mode);
    const std::array times{reference.st_atim, reference.st_mtim};
    if (::fchmod(file, mode & kModeBits) != 0 ||
        (copiesTimes && ::futimens(file, times.data()) != 0) || !file.close())
        return systemFailure(cannotWriteText(), to, errno);
    return {};
}

} // namespace

tl::unexpected<Error> systemFailure(const QString &messagePrefix, const QString &path, int error)
{
    return fail(messagePrefix + u": "_s + QString::fromLocal8Bit(std::strerror(error)), path);
}

Result<std::optional<struct stat>> statusOf(const QString &path)
{
    struct stat status {};
    if (::lstat(nativePath(path).c_str(), &status) == 0)
        return status;
    if (errno == ENOENT || errno == ENOTDIR)
        return std::nullopt;
    return systemFailure(cannotReadText(), path, errno);
}

Result<QString> realPathOf(const QString &path)
{
    const std::unique_ptr<char, decltype(&std::free)> resolvedPath(
        ::realpath(nativePath(path).c_str(), nullptr), &std::free);
    if (resolvedPath)
        return QFile::decodeName(resolvedPath.get());
    const int error = errno;
    const QFileInfo info(path);
    if (error != ENOENT || info.isSymLink() || info.path() == path)
        return systemFailure(cannotReadText(), path, error);
    const Result<QString> folder = realPathOf(info.path());
    if (!folder)
        return folder;
    return *folder + u'/' + info.fileName();
}

Result<> copyFile(const QString &from, const QString &to)
{
    const Descriptor source(::open(nativePath(from).c_str(), O_RDONLY | O_CLOEXEC));
    struct stat status {};
    if (source < 0 || ::fstat(source, &status) != 0)
        return systemFailure(cannotReadText(), from, errno);
    QFile file;
    if (!file.open(source, QIODevice::ReadOnly | QIODevice::Unbuffered))
        return fail(cannotReadText(), from);
    const QByteArray bytes = file.readAll();
    if (bytes.size() != status.st_size)
        return fail(Text::tr("was changed while it was read; try again"), from);
    return createFileFrom(source, status, status.st_mode, to, bytes, true);
}

Result<> writeFileLike(const QString &reference, int mode, const QString &to,
                       const QByteArray &bytes)
{
    const Descriptor source(::open(nativePath(reference).c_str(), O_RDONLY | O_CLOEXEC));
    struct stat status {};
    if (source < 0 || ::fstat(source, &status) != 0)
        return systemFailure(cannotReadText(), reference, errno);
    return createFileFrom(source, status, mode_t(mode), to, bytes, false);
}

Result<> makeFolders(const QString &folder, const QString &root, int mode)
{
    if (folder == root || QFileInfo(folder).isDir())
        return {};
    const QString parent = QFileInfo(folder).path();
    if (const Result<> parentResult = makeFolders(parent, root, mode); !parentResult)
        return parentResult;
    struct stat rootStatus {};
    if (::stat(nativePath(root).c_str(), &rootStatus) != 0)
        return systemFailure(cannotReadText(), root, errno);
    if (::mkdir(nativePath(folder).c_str(), 0700) != 0)
        return systemFailure(cannotWriteText(), folder, errno);
    const Descriptor newFolder(
        ::open(nativePath(folder).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (newFolder < 0)
        return systemFailure(cannotWriteText(), folder, errno);
    if (const Result<> ownerResult = setOwner(newFolder, folder, rootStatus); !ownerResult)
        return ownerResult;
    if (::fchmod(newFolder, mode_t(mode)) != 0)
        return systemFailure(cannotWriteText(), folder, errno);
    return {};
}

Result<> renameFile(const QString &from, const QString &to)
{
    if (std::rename(nativePath(from).c_str(), nativePath(to).c_str()) != 0)
        return systemFailure(Text::tr("cannot be replaced"), to, errno);
    return {};
}

Result<> removeFile(const QString &path)
{
    if (::unlink(nativePath(path).c_str()) != 0 && errno != ENOENT && errno != ENOTDIR)
        return systemFailure(Text::tr("cannot be removed"), path, errno);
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
        const Descriptor folderDescriptor(
            ::open(nativePath(folder).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
        if (folderDescriptor < 0 || ::syncfs(folderDescriptor) != 0)
            return systemFailure(cannotWriteText(), folder, errno);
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
