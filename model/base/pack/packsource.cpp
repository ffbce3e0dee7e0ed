#include "base/pack/packsource.h"

#include "base/pack/zippack.h"
#include "base/support/fileio.h"
#include "base/support/posixfile.h"
#include "base/support/text.h"

#include <QCache>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QStringTokenizer>

#include <sys/stat.h>

#include <algorithm>
#include <chrono>
#include <utility>

// Q_INIT_RESOURCE must be used outside any namespace.
static void initSamplePackResource()
{
    Q_INIT_RESOURCE(samplepack);
}

namespace das {

namespace {

const QString kSamplePackRoot = u":/das/samplepack/wso2das-3.0.0/"_s;

QStringList listFileNames(const QDir &folder)
{
    return folder.entryList(QDir::Files | QDir::Hidden | QDir::NoDotAndDotDot, QDir::Name);
}

/// Returns the contents of `file`, for which stat() has just returned `status`. The steps of a run
/// open a node's folder independently, so the contents are kept until the file changes.
Result<QByteArray> readFileOnce(const QString &file, const struct stat &status)
{
    using namespace std::chrono;
    constexpr qsizetype kCapacityInBytes = 16 << 20;
    thread_local QCache<QString, QByteArray> contentsByVersion(kCapacityInBytes);
    const nanoseconds changeTime =
        seconds(status.st_ctim.tv_sec) + nanoseconds(status.st_ctim.tv_nsec);
    const QString version =
        u"%1 %2 %3 "_s.arg(status.st_ino).arg(status.st_size).arg(changeTime.count()) + file;
    if (const QByteArray *bytes = contentsByVersion.object(version))
        return *bytes;
    // The clock of a file system advances in steps, on some of them in steps of seconds. A file
    // that has changed within the present step could change again without getting a later time.
    const milliseconds step = status.st_ctim.tv_nsec == 0 ? 2000ms : 20ms;
    const bool isSettled = system_clock::now().time_since_epoch() > changeTime + step;
    Result<QByteArray> bytes = readFile(file);
    if (bytes && isSettled)
        contentsByVersion.insert(version, new QByteArray(*bytes), bytes->size() + version.size());
    return bytes;
}

class FolderPack : public PackSource {
public:
    explicit FolderPack(QString root) : m_root(std::move(root)) {}

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override
    {
        return listFileNames(QDir(describe(folder)));
    }
    Result<QStringList> folderNames(const QString &folder) const override
    {
        const QFileInfo info(describe(folder));
        if (info.exists() && !(info.isReadable() && info.isExecutable()))
            return fail(Text::tr("permission denied; run this as its owner or as root"),
                        info.filePath());
        return QDir(info.filePath()).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    }
    QString describe(const QString &path) const override { return m_root + u'/' + path; }

private:
    QString m_root;
};

Result<std::optional<PackFile>> FolderPack::read(const QString &path) const
{
    const QString file = describe(path);
    if (!isSafeRelativePath(path))
        return fail(Text::tr("is outside the product pack"), file);
    const QFileInfo info(file);
    if (!info.exists() && !info.isSymLink())
        return std::optional<PackFile>();
    if (const QString link = findSymlinkLeavingFolder(m_root, path); !link.isEmpty())
        return fail(
            Text::tr("is a symbolic link to outside the product pack; replace it with the file"),
            link);
    struct stat status{};
    // Check the file type first, because opening a named pipe would block.
    if (::stat(QFile::encodeName(file).constData(), &status) != 0 || !S_ISREG(status.st_mode))
        return fail(Text::tr("is not a regular file; replace it with the original file"), file);
    if (status.st_size > kMaxFileSizeBytes)
        return fail(Text::tr("is too long (%1 bytes); the limit is %2")
                        .arg(status.st_size)
                        .arg(kMaxFileSizeBytes),
                    file);
    return readFileOnce(file, status).transform([&status](QByteArray bytes) {
        return std::optional(PackFile{std::move(bytes), static_cast<int>(status.st_mode & 0777U)});
    });
}

/// Reads the sample pack from the Qt resources. Resources have no permissions, so *.sh files are
/// reported with mode 0755 and all other files with 0644.
class EmbeddedSamplePack : public PackSource {
public:
    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        const QString resourcePath = kSamplePackRoot + path;
        if (!isSafeRelativePath(path) || !QFileInfo(resourcePath).isFile())
            return std::optional<PackFile>();
        const int mode = path.endsWith(".sh"_L1) ? 0755 : 0644;
        return readFile(resourcePath).transform([mode](QByteArray bytes) {
            return std::optional(PackFile{std::move(bytes), mode});
        });
    }
    QStringList fileNames(const QString &folder) const override
    {
        return listFileNames(QDir(kSamplePackRoot + folder));
    }
    QString describe(const QString &path) const override
    {
        return Text::tr("sample pack") + u'/' + path;
    }
};

Result<std::unique_ptr<PackSource>> openFolderPack(const QString &path)
{
    // A zip that was made again unpacks into an extra folder, beside which macOS leaves its own.
    constexpr int kMaxExtraFolders = 2;
    QString root = path;
    for (int depth = 0; depth <= kMaxExtraFolders; ++depth) {
        if (isPackRoot(root))
            return std::make_unique<FolderPack>(root);
        QStringList folders = QDir(root).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
        folders.removeAll("__MACOSX"_L1);
        if (folders.size() != 1)
            break;
        root += u'/' + folders.first();
    }
    return missingPackRootError(path);
}

} // namespace

Result<std::optional<PackFile>> OverlayPack::read(const QString &path) const
{
    return m_files.contains(path) ? m_files[path] : m_base->read(path);
}

QStringList OverlayPack::fileNames(const QString &folder) const
{
    QStringList names = m_base->fileNames(folder);
    for (const auto &[path, file] : m_files.asKeyValueRange()) {
        if (path.section(u'/', 0, -2) != folder)
            continue;
        names.removeAll(path.section(u'/', -1));
        if (file)
            names.append(path.section(u'/', -1));
    }
    names.sort();
    return names;
}

QByteArray bytesOrEmpty(const PackSource &pack, const QString &path)
{
    return pack.read(path).value_or(std::nullopt).value_or(PackFile()).bytes;
}

bool isPackRoot(const QString &folder)
{
    return QFileInfo(folder + u"/bin/version.txt"_s).isFile();
}

QString nearestPackRoot(const QString &folder)
{
    const QString parent = QFileInfo(QDir::cleanPath(folder)).path();
    const QString grandparent = QFileInfo(parent).path();
    // A profile of EI, such as wso2/analytics, has a version file without being an installation.
    const bool isProfile = parent.endsWith("/wso2"_L1) && isPackRoot(grandparent);
    if (QDir(folder).isEmpty() || (isPackRoot(folder) && !isProfile))
        return folder;
    for (const QString &ancestor : {grandparent, parent}) {
        if (isPackRoot(ancestor))
            return ancestor;
    }
    const QStringList roots = packRootsIn(folder);
    return roots.size() == 1 ? roots.first() : folder;
}

QStringList packRootsIn(const QString &folder)
{
    const QDir parent(folder);
    QStringList roots;
    for (const QString &name :
         parent.entryList(QDir::Dirs | QDir::NoSymLinks | QDir::NoDotAndDotDot)) {
        if (isPackRoot(parent.filePath(name)))
            roots.append(parent.filePath(name));
    }
    return roots;
}

Result<std::unique_ptr<PackSource>> openPack(const QString &path)
{
    const QFileInfo info(path);
    if (path.isEmpty())
        return fail(Text::tr("choose a product pack: the zip from WSO2, or its unpacked folder"));
    if (!info.exists())
        return fail(Text::tr("does not exist: choose the zip from WSO2, or its unpacked folder"),
                    path);
    // Reject special files, because opening a named pipe would block.
    if (!info.isDir() && !info.isFile())
        return fail(
            Text::tr("is a pipe or a device: choose the zip from WSO2, or its unpacked folder"),
            path);
    const QString absolutePath = QDir::cleanPath(info.absoluteFilePath());
    if (info.isDir())
        return openFolderPack(absolutePath);
    return openZipPack(absolutePath);
}

std::unique_ptr<PackSource> folderAsPack(const QString &folder)
{
    return std::make_unique<FolderPack>(folder);
}

std::unique_ptr<PackSource> samplePack()
{
    initSamplePackResource();
    return std::make_unique<EmbeddedSamplePack>();
}

QStringList samplePackFiles()
{
    initSamplePackResource();
    QStringList paths;
    QDirIterator iterator(kSamplePackRoot, QDir::Files, QDirIterator::Subdirectories);
    while (iterator.hasNext())
        paths.append(iterator.next().mid(kSamplePackRoot.size()));
    paths.sort();
    return paths;
}

bool isSafeRelativePath(const QString &path)
{
    const auto isForbiddenCharacter = [](QChar c) {
        return c.unicode() < u' ' || c == u'\x7f' || c == u'\\';
    };
    if (std::ranges::any_of(path, isForbiddenCharacter))
        return false;
    // The path is split with QStringTokenizer, which allocates no memory, because this function is
    // called for each of the thousands of entries in a zip.
    for (const QStringView pathComponent : QStringTokenizer(path, u'/')) {
        if (pathComponent.isEmpty() || pathComponent == u"." || pathComponent == u"..")
            return false;
    }
    // Reject a leading "C:". The path may end up in a zip that is unpacked on Windows, where that
    // is a drive letter.
    return !(path.size() > 1 && path[1] == u':');
}

std::unexpected<Error> missingPackRootError(const QString &path)
{
    return fail(Text::tr("bin/version.txt is missing: choose the zip from WSO2, or the folder that "
                         "contains bin"),
                path);
}

} // namespace das
