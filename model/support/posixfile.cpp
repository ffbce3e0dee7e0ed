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
    explicit Descriptor(int number) : m_number(number) {}
    ~Descriptor()
    {
        if (m_number >= 0)
            ::close(m_number);
    }
    Q_DISABLE_COPY_MOVE(Descriptor)

    operator int() const { return m_number; }
    /// Returns false on failure. A network file system may report a full disk only on close().
    bool close() { return ::close(std::exchange(m_number, -1)) == 0; }

private:
    int m_number;
};

std::string nativePath(const QString &path)
{
    return QFile::encodeName(path).toStdString();
}

QString readFailure()
{
    return Text::tr("cannot be read");
}

QString writeFailure()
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
    struct stat current {};
    if (::fstat(file, &current) != 0)
        return systemFailure(writeFailure(), path, errno);
    if ((current.st_uid == reference.st_uid && current.st_gid == reference.st_gid) ||
        ::fchown(file, reference.st_uid, reference.st_gid) == 0 || errno == EPERM)
        return {};
    return systemFailure(writeFailure(), path, errno);
}

Result<> writeAll(int file, const QString &path, const QByteArray &bytes)
{
    qsizetype written = 0;
    while (written < bytes.size()) {
        const ssize_t count =
            ::write(file, bytes.constData() + written, size_t(bytes.size() - written));
        if (count < 0 && errno != EINTR)
            return systemFailure(writeFailure(), path, errno);
        written += std::max<ssize_t>(count, 0);
    }
    return {};
}

/// Creates the file `to` with `bytes`, and with the owner and extended attributes of the open file
/// `from`, whose status is `reference`.
Result<> createFileFrom(const Descriptor &from, const struct stat &reference, mode_t mode,
                        const QString &to, const QByteArray &bytes, bool copiesTimes)
{
    Descriptor file(
        ::open(nativePath(to).c_str(), O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600));
    if (file < 0)
        return systemFailure(writeFailure(), to, errno);
    if (const Result<> written = writeAll(file, to, bytes); !written)
        return written;
    if (const Result<> owned = setOwner(file, to, reference); !owned)
        return owned;
    copyAttributes(from, file, mode);
    const std::array times{reference.st_atim, reference.st_mtim};
    if (::fchmod(file, mode & kModeBits) != 0 ||
        (copiesTimes && ::futimens(file, times.data()) != 0) || !file.close())
        return systemFailure(writeFailure(), to, errno);
    return {};
}

} // namespace

tl::unexpected<Error> systemFailure(const QString &what, const QString &path, int error)
{
    return fail(what + u": "_s + QString::fromLocal8Bit(std::strerror(error)), path);
}

Result<std::optional<struct stat>> statusOf(const QString &path)
{
    struct stat status {};
    if (::lstat(nativePath(path).c_str(), &status) == 0)
        return status;
    if (errno == ENOENT || errno == ENOTDIR)
        return std::nullopt;
    return systemFailure(readFailure(), path, errno);
}

Result<QString> realPathOf(const QString &path)
{
    const std::unique_ptr<char, decltype(&std::free)> real(
        ::realpath(nativePath(path).c_str(), nullptr), &std::free);
    if (real)
        return QFile::decodeName(real.get());
    const int error = errno;
    const QFileInfo info(path);
    if (error != ENOENT || info.isSymLink() || info.path() == path)
        return systemFailure(readFailure(), path, error);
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
        return systemFailure(readFailure(), from, errno);
    QFile file;
    if (!file.open(source, QIODevice::ReadOnly | QIODevice::Unbuffered))
        return fail(readFailure(), from);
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
        return systemFailure(readFailure(), reference, errno);
    return createFileFrom(source, status, mode_t(mode), to, bytes, false);
}

Result<> makeFolders(const QString &folder, const QString &root, int mode)
{
    if (folder == root || QFileInfo(folder).isDir())
        return {};
    const QString parent = QFileInfo(folder).path();
    if (const Result<> made = makeFolders(parent, root, mode); !made)
        return made;
    struct stat owner {};
    if (::stat(nativePath(root).c_str(), &owner) != 0)
        return systemFailure(readFailure(), root, errno);
    if (::mkdir(nativePath(folder).c_str(), 0700) != 0)
        return systemFailure(writeFailure(), folder, errno);
    const Descriptor made(::open(nativePath(folder).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (made < 0)
        return systemFailure(writeFailure(), folder, errno);
    if (const Result<> owned = setOwner(made, folder, owner); !owned)
        return owned;
    if (::fchmod(made, mode_t(mode)) != 0)
        return systemFailure(writeFailure(), folder, errno);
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
    QSet<dev_t> synced;
    for (const QString &folder : folders) {
        struct stat status {};
        if (::stat(nativePath(folder).c_str(), &status) != 0 || synced.contains(status.st_dev))
            continue;
        synced.insert(status.st_dev);
        const Descriptor opened(
            ::open(nativePath(folder).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
        if (opened < 0 || ::syncfs(opened) != 0)
            return systemFailure(writeFailure(), folder, errno);
    }
    return {};
}

FolderLock::FolderLock(const QString &folder)
    : m_folder(::open(nativePath(folder).c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)),
      m_isHeld(m_folder >= 0 && ::flock(m_folder, LOCK_EX | LOCK_NB) == 0)
{
}

FolderLock::~FolderLock()
{
    if (m_folder >= 0)
        ::close(m_folder);
}

} // namespace das
