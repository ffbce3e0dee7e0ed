#include "export/zipsplice.h"

#include "export/zipdirectory.h"
#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QBuffer>
#include <QFile>

#include <fcntl.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

namespace das {

namespace {

constexpr qint64 kBlock = 4096;
constexpr qint64 kStride = 16 * kBlock;
constexpr qint64 kCopiedPiece = 16LL * 1024 * 1024; // between two questions whether to go on
constexpr quint16 kUtf8 = 0x800;                    // a flag
constexpr quint16 kPadding = 0xd935;                // an extra field, as zipalign writes it
constexpr qint64 kFieldHead = 4;                    // of an extra field: what it is, and its size

QByteArray bytesOf(quint16 number)
{
    QByteArray bytes(sizeof(number), Qt::Uninitialized);
    setNumber(bytes, 0, number);
    return bytes;
}

/// An extra field that takes so many bytes; a block more where it would not fit into them.
QByteArray paddingOf(qint64 size)
{
    if (size == 0)
        return {};
    const qint64 rest = size - kFieldHead + (size < kFieldHead ? kBlock : 0);
    return bytesOf(kPadding) + bytesOf(quint16(rest)) + QByteArray(rest, '\0');
}

/// Extra fields without the padding of an earlier copy, which is the last of them.
QByteArray withoutPadding(const QByteArray &fields)
{
    for (qsizetype at = 0; at + kFieldHead <= fields.size();
         at += kFieldHead + numberAt<quint16>(fields, at + 2)) {
        if (numberAt<quint16>(fields, at) == kPadding)
            return fields.first(at);
    }
    return fields;
}

/// Gives a record the content of another one. Name, date and comment stay, and the mode unless the
/// content is its owner's alone.
void setContent(QByteArray &record, const QByteArray &content, bool isPrivate)
{
    const auto take = [&](qsizetype field, qsizetype next) {
        record.replace(field, next - field, content.sliced(field, next - field));
    };
    const auto utf8 = quint16(numberAt<quint16>(record, ZipField::Flags) & kUtf8);
    take(ZipField::Needed, ZipField::Time);
    setNumber(record, ZipField::Flags, quint16(numberAt<quint16>(record, ZipField::Flags) | utf8));
    take(ZipField::Sum, ZipField::NameSize);
    if (isPrivate) {
        take(ZipField::System, ZipField::Needed);
        take(ZipField::Attributes, ZipField::Place);
    }
}

/// Puts the name of a folder before that in a record.
void moveBelow(const QByteArray &folder, QByteArray &record)
{
    const auto size = numberAt<quint16>(record, ZipField::NameSize);
    record.insert(ZipField::Name, folder);
    setNumber(record, ZipField::NameSize, quint16(size + folder.size()));
    if (std::ranges::any_of(folder, [](char c) { return quint8(c) > 0x7f; }))
        setNumber(record, ZipField::Flags,
                  quint16(numberAt<quint16>(record, ZipField::Flags) | kUtf8));
}

/// Writes a zip that takes most entries from another one.
class Splice {
public:
    Splice(QFile &from, QFile &to, const CancelCheck &isCancelled)
        : m_from(from),
          m_to(to),
          m_isCancelled(isCancelled)
    {
    }

    /// Copies all that was neither copied nor replaced yet, up to a place in the other zip.
    Result<> copyUntil(qint64 end);
    /// Leaves an entry as it is; copyUntil() brings it.
    void keep(ZipEntry &entry) const;
    /// Writes `content` in place of an entry. What stands behind that one keeps its place in the
    /// blocks of a disk.
    Result<> replace(ZipEntry &entry, const ZipEntry &content, const QByteArray &packed,
                     bool isPrivate);
    Result<> add(ZipEntry &entry, const QByteArray &packed, const QByteArray &fields = {});
    Result<> finish(const ZipDirectory &directory);

private:
    Result<> write(const QByteArray &bytes);
    tl::unexpected<Error> cannotWrite() const;

    QFile &m_from;
    QFile &m_to;
    const CancelCheck &m_isCancelled;
    qint64 m_read = 0;
    qint64 m_written = 0;
};

Result<> Splice::copyUntil(qint64 end)
{
    while (m_read < end) {
        if (m_isCancelled())
            return fail(Text::tr("stopped; nothing was changed"));
        // Whole blocks can be shared, and the kernel copies so many bytes at a time: what is before
        // such a place goes by itself.
        const qint64 most = m_written % kStride == 0 ? kCopiedPiece : kStride - m_written % kStride;
        const auto size = size_t(std::min(most, end - m_read));
        off_t from = m_read;
        off_t to = m_written;
        ssize_t copied = ::copy_file_range(m_from.handle(), &from, m_to.handle(), &to, size, 0);
        if (copied < 0 && m_to.seek(m_written)) // not every pair of file systems can do it
            copied = ::sendfile(m_to.handle(), m_from.handle(), &from, size);
        if (copied < 0)
            return systemFailure(Text::tr("cannot be written"), m_to.fileName(), errno);
        if (copied == 0)
            return fail(Text::tr("was changed while it was read; try again"), m_from.fileName());
        m_read += copied;
        m_written += copied;
    }
    return {};
}

void Splice::keep(ZipEntry &entry) const
{
    setNumber(entry.record, ZipField::Place, quint32(m_written + entry.begin - m_read));
}

Result<> Splice::replace(ZipEntry &entry, const ZipEntry &content, const QByteArray &packed,
                         bool isPrivate)
{
    if (Result<> copied = copyUntil(entry.begin); !copied)
        return copied;
    setContent(entry.record, content.record, isPrivate);
    const qint64 fieldsBegin = entry.begin + kZipHeaderSize + entry.name().size();
    m_from.seek(fieldsBegin);
    const QByteArray fields = withoutPadding(m_from.read(entry.data - fieldsBegin));
    const qint64 end = m_written + fieldsBegin - entry.begin + fields.size() + packed.size();
    const qint64 shift = (entry.end - end) % kBlock;
    m_read = entry.end;
    const QByteArray padding = paddingOf(shift < 0 ? shift + kBlock : shift);
    return add(entry, packed, fields.size() + padding.size() > 0xffff ? fields : fields + padding);
}

Result<> Splice::add(ZipEntry &entry, const QByteArray &packed, const QByteArray &fields)
{
    setNumber(entry.record, ZipField::Place, quint32(m_written));
    return write("PK\3\4" +
                 entry.record.sliced(ZipField::Needed, ZipField::ExtraSize - ZipField::Needed) +
                 bytesOf(quint16(fields.size())) + entry.name() + fields + packed);
}

Result<> Splice::finish(const ZipDirectory &directory)
{
    QByteArray records;
    for (const ZipEntry &entry : directory.entries)
        records += entry.record;
    QByteArray end = directory.end;
    setNumber(end, ZipEnd::CountHere, quint16(directory.entries.size()));
    setNumber(end, ZipEnd::Count, quint16(directory.entries.size()));
    setNumber(end, ZipEnd::DirectorySize, quint32(records.size()));
    setNumber(end, ZipEnd::DirectoryPlace, quint32(m_written));
    if (Result<> put = write(records + end); !put)
        return put;
    if (!m_to.resize(m_written)) // more was reserved, if the new files are the smaller ones
        return cannotWrite();
    return {};
}

Result<> Splice::write(const QByteArray &bytes)
{
    if (!m_to.seek(m_written) || m_to.write(bytes) != bytes.size())
        return cannotWrite();
    m_written += bytes.size();
    return {};
}

tl::unexpected<Error> Splice::cannotWrite() const
{
    return fail(Text::tr("cannot be written: %1").arg(m_to.errorString()), m_to.fileName());
}

/// By the files of the bundle: the entry that each replaces, or nullptr. Nothing where libzip sees
/// other entries than directoryOf() does.
std::optional<QList<ZipEntry *>> replacedBy(const Zip &bundle, ZipDirectory &pack,
                                            const ZipIndex &index)
{
    QList<ZipEntry *> replaced;
    for (const BundleFile &file : bundle.files) {
        const auto entry =
            std::ranges::find(pack.entries, (index.root + file.path).toUtf8(), &ZipEntry::name);
        replaced.append(entry == pack.entries.end() ? nullptr : &*entry);
        if (index.entries.contains(file.path) != (replaced.last() != nullptr))
            return {};
    }
    return replaced;
}

Result<> writeInto(Splice &splice, ZipDirectory &pack, const QList<ZipEntry *> &replaced,
                   const ZipDirectory &contents, const Zip &bundle, const QByteArray &root)
{
    const auto packed = [&](const ZipEntry &entry) {
        return bundle.bytes.sliced(entry.data,
                                   numberAt<quint32>(entry.record, ZipField::PackedSize));
    };
    for (ZipEntry *entry : pack.byPlace()) {
        const qsizetype file = replaced.indexOf(entry);
        if (file < 0) {
            splice.keep(*entry);
            continue;
        }
        const bool isPrivate = (bundle.files[file].mode & (S_IRWXG | S_IRWXO)) == 0;
        const ZipEntry &content = contents.entries[file];
        if (Result<> put = splice.replace(*entry, content, packed(content), isPrivate); !put)
            return put;
    }
    if (Result<> copied = splice.copyUntil(pack.begin); !copied)
        return copied;
    for (qsizetype file = 0; file < replaced.size(); ++file) {
        if (replaced[file] != nullptr)
            continue;
        ZipEntry entry = contents.entries[file];
        moveBelow(root, entry.record);
        if (Result<> put = splice.add(entry, packed(entry)); !put)
            return put;
        pack.entries.append(entry);
    }
    return splice.finish(pack);
}

/// Whether the format without Zip64 can count what comes out.
bool fits(const QFile &zip, const ZipDirectory &pack, const Zip &bundle)
{
    constexpr qint64 kMaxAround = 2 * kBlock; // an entry's header and padding
    return pack.entries.size() + bundle.files.size() < 0xffff &&
           zip.size() + bundle.bytes.size() + kMaxAround * bundle.files.size() < 0xffffffff;
}

} // namespace

Result<bool> spliceZip(const QString &zip, const ZipIndex &index, const Zip &bundle,
                       const QString &path, const CancelCheck &isCancelled)
{
    QFile from(zip);
    if (!from.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return fail(Text::tr("cannot be read: %1").arg(from.errorString()), zip);
    QBuffer files;
    files.setData(bundle.bytes);
    files.open(QIODevice::ReadOnly);
    std::optional<ZipDirectory> pack = directoryOf(from);
    const std::optional<ZipDirectory> contents = directoryOf(files);
    if (!pack || !contents || !fits(from, *pack, bundle))
        return false;
    const std::optional<QList<ZipEntry *>> replaced = replacedBy(bundle, *pack, index);
    if (!replaced)
        return false;
    QFile to(path);
    if (!to.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered, kPrivateFile))
        return fail(Text::tr("cannot be written: %1").arg(to.errorString()), path);
    // Blocks that are reserved at once are filled in three quarters of the time. Where it cannot be
    // done, it is not needed.
    ::fallocate(to.handle(), 0, 0, from.size());
    Splice splice(from, to, isCancelled);
    const Result<> written =
        writeInto(splice, *pack, *replaced, *contents, bundle, index.root.toUtf8());
    if (written)
        return true;
    to.remove();
    return tl::unexpected(written.error());
}

} // namespace das
