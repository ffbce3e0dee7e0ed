#include "support/leakhunt.h"

#include "base/pack/ziparchive.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

#include <sys/stat.h>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

constexpr int kPermissionBits = 07777;
constexpr int kGroupAndOtherBits = 0077;

/// Returns the three forms in which `passwordMarker`, the unique part of a test password, can
/// appear inside Base64 data. There are three because Base64 encodes groups of three bytes, and the
/// text can start at any byte of a group.
QList<QByteArray> base64Encodings(const QByteArray &passwordMarker)
{
    QList<QByteArray> encodedPasswords;
    for (int padding = 0; padding < 3; ++padding) {
        const QByteArray base64OfShiftedMarker =
            (QByteArray(padding, ' ') + passwordMarker).toBase64();
        const qsizetype begin = (padding * 8 + 5) / 6;
        const qsizetype end = (padding + passwordMarker.size()) * 8 / 6;
        encodedPasswords.append(base64OfShiftedMarker.mid(begin, end - begin));
    }
    return encodedPasswords;
}

QByteArray toUtf16(const QByteArray &passwordMarker, bool bigEndian)
{
    QByteArray text;
    for (const char c : passwordMarker)
        text += bigEndian ? QByteArray("\0", 1) + c : c + QByteArray("\0", 1);
    return text;
}

int filePermissionBits(const QString &path)
{
    struct stat status{};
    return ::stat(QFile::encodeName(path).constData(), &status) == 0
               ? int(status.st_mode & kPermissionBits)
               : 0;
}

bool isInOwnerOnlyFolder(const QString &path, const QString &folder)
{
    for (QString parentFolder = QFileInfo(path).path(); parentFolder.size() > folder.size();
         parentFolder = QFileInfo(parentFolder).path()) {
        if ((filePermissionBits(parentFolder) & kGroupAndOtherBits) == 0)
            return true;
    }
    return false;
}

QByteArray readZipEntry(zip_t *archive, zip_uint64_t index)
{
    zip_stat_t status;
    zip_stat_init(&status);
    zip_file_t *file = zip_fopen_index(archive, index, 0);
    if (zip_stat_index(archive, index, 0, &status) != 0 || file == nullptr)
        qFatal("an entry of a zip cannot be read");
    QByteArray bytes(qsizetype(status.size), Qt::Uninitialized);
    if (zip_fread(file, bytes.data(), status.size) != zip_int64_t(status.size))
        qFatal("an entry of a zip cannot be read to its end");
    zip_fclose(file);
    return bytes;
}

QList<FileWithPassword> findZipEntriesWithPassword(const QString &path,
                                                   const QList<QByteArray> &encodedPasswords)
{
    const Result<ZipArchive> archive = openZip(path);
    if (!archive)
        return {}; // Not a valid zip. The caller has already searched it as a plain file.
    QList<FileWithPassword> leakingFiles;
    for (zip_int64_t i = 0; i < zip_get_num_entries(archive->get(), 0); ++i) {
        const auto index = zip_uint64_t(i);
        if (!containsPassword(readZipEntry(archive->get(), index), encodedPasswords))
            continue;
        zip_uint8_t creatorOperatingSystem = 0;
        zip_uint32_t attributes = 0;
        zip_file_get_external_attributes(archive->get(), index, 0, &creatorOperatingSystem,
                                         &attributes);
        leakingFiles.append({QString::fromUtf8(zip_get_name(archive->get(), index, 0)),
                             int(attributes >> 16U) & kPermissionBits, false});
    }
    return leakingFiles;
}

} // namespace

QList<QByteArray> encodingsOfPasswords(const QList<QByteArray> &passwordMarkers)
{
    QList<QByteArray> encodedPasswords;
    for (const QByteArray &passwordMarker : passwordMarkers)
        encodedPasswords +=
            QList{passwordMarker, passwordMarker.toHex(), passwordMarker.toHex().toUpper(),
                  toUtf16(passwordMarker, false), toUtf16(passwordMarker, true)} +
            base64Encodings(passwordMarker);
    return encodedPasswords;
}

bool containsPassword(const QByteArray &bytes, const QList<QByteArray> &encodedPasswords)
{
    return std::ranges::any_of(encodedPasswords, [&bytes](const QByteArray &encodedPassword) {
        return bytes.contains(encodedPassword);
    });
}

QList<FileWithPassword> findFilesWithPassword(const QString &folder,
                                              const QList<QByteArray> &encodedPasswords)
{
    QList<FileWithPassword> leakingFiles;
    QDirIterator iterator(folder,
                          QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                          QDirIterator::Subdirectories);
    while (iterator.hasNext()) {
        const QString path = iterator.next();
        const QString name = path.sliced(folder.size() + 1);
        QFile file(path);
        const bool isFile = iterator.fileInfo().isFile() && file.open(QIODevice::ReadOnly);
        if (containsPassword(name.toUtf8(), encodedPasswords) ||
            (isFile && containsPassword(file.readAll(), encodedPasswords)))
            leakingFiles.append(
                {name, filePermissionBits(path), isInOwnerOnlyFolder(path, folder)});
        if (!isFile || !name.endsWith(u".zip"_s))
            continue;
        for (FileWithPassword entry : findZipEntriesWithPassword(path, encodedPasswords)) {
            if ((filePermissionBits(path) & kGroupAndOtherBits) != 0)
                leakingFiles.append(
                    {name, filePermissionBits(path), isInOwnerOnlyFolder(path, folder)});
            entry.path.prepend(name + u'!');
            leakingFiles.append(entry);
        }
    }
    return leakingFiles;
}

} // namespace das::test
