#include "support/leakhunt.h"

#include "pack/ziparchive.h"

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

/// Returns the three substrings as which `marker` can appear inside Base64-encoded data, one for
/// each byte offset modulo 3. Characters that also depend on neighbouring bytes are left out.
QList<QByteArray> base64FormsOf(const QByteArray &marker)
{
    QList<QByteArray> forms;
    for (int padding = 0; padding < 3; ++padding) {
        const QByteArray encoded = (QByteArray(padding, ' ') + marker).toBase64();
        const qsizetype begin = (padding * 8 + 5) / 6;
        const qsizetype end = (padding + marker.size()) * 8 / 6;
        forms.append(encoded.mid(begin, end - begin));
    }
    return forms;
}

QByteArray toUtf16(const QByteArray &marker, bool bigEndian)
{
    QByteArray text;
    for (const char c : marker)
        text += bigEndian ? QByteArray("\0", 1) + c : c + QByteArray("\0", 1);
    return text;
}

int modeOf(const QString &path)
{
    struct stat status {};
    return ::stat(QFile::encodeName(path).constData(), &status) == 0
               ? int(status.st_mode & kPermissionBits)
               : 0;
}

bool isInPrivateFolder(const QString &path, const QString &folder)
{
    for (QString parentFolder = QFileInfo(path).path(); parentFolder.size() > folder.size();
         parentFolder = QFileInfo(parentFolder).path()) {
        if ((modeOf(parentFolder) & kGroupAndOtherBits) == 0)
            return true;
    }
    return false;
}

QByteArray bytesOf(zip_t *archive, zip_uint64_t index)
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

QList<SecretFile> entriesWithSecret(const QString &path, const QList<QByteArray> &forms)
{
    const Result<ZipArchive> archive = openZip(path);
    if (!archive)
        return {}; // The caller has already searched the raw bytes of the invalid zip.
    QList<SecretFile> found;
    for (zip_int64_t i = 0; i < zip_get_num_entries(archive->get(), 0); ++i) {
        const auto index = zip_uint64_t(i);
        if (!holdsSecret(bytesOf(archive->get(), index), forms))
            continue;
        zip_uint8_t system = 0;
        zip_uint32_t attributes = 0;
        zip_file_get_external_attributes(archive->get(), index, 0, &system, &attributes);
        found.append({QString::fromUtf8(zip_get_name(archive->get(), index, 0)),
                      int(attributes >> 16U) & kPermissionBits, false});
    }
    return found;
}

} // namespace

QList<QByteArray> secretForms(const QList<QByteArray> &markers)
{
    QList<QByteArray> forms;
    for (const QByteArray &marker : markers)
        forms += QList{marker, marker.toHex(), marker.toHex().toUpper(), toUtf16(marker, false),
                       toUtf16(marker, true)} +
                 base64FormsOf(marker);
    return forms;
}

bool holdsSecret(const QByteArray &bytes, const QList<QByteArray> &forms)
{
    return std::ranges::any_of(forms,
                               [&bytes](const QByteArray &form) { return bytes.contains(form); });
}

QList<SecretFile> filesWithSecret(const QString &folder, const QList<QByteArray> &forms)
{
    QList<SecretFile> found;
    QDirIterator iterator(folder,
                          QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                          QDirIterator::Subdirectories);
    while (iterator.hasNext()) {
        const QString path = iterator.next();
        const QString name = path.sliced(folder.size() + 1);
        QFile file(path);
        const bool isFile = iterator.fileInfo().isFile() && file.open(QIODevice::ReadOnly);
        if (holdsSecret(name.toUtf8(), forms) || (isFile && holdsSecret(file.readAll(), forms)))
            found.append({name, modeOf(path), isInPrivateFolder(path, folder)});
        if (!isFile || !name.endsWith(u".zip"_s))
            continue;
        for (SecretFile entry : entriesWithSecret(path, forms)) {
            if ((modeOf(path) & kGroupAndOtherBits) != 0)
                found.append({name, modeOf(path), isInPrivateFolder(path, folder)});
            entry.path.prepend(name + u'!');
            found.append(entry);
        }
    }
    return found;
}

} // namespace das::test
