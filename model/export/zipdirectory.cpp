#include "export/zipdirectory.h"

#include <algorithm>

namespace das {

namespace {

constexpr qint64 kMaxCommentLength = 0xffff;
constexpr quint16 kZip64 = 45; // the version that an entry needs

QByteArray bytesAt(QIODevice &zip, qint64 place, qint64 size)
{
    return zip.seek(place) ? zip.read(size) : QByteArray();
}

/// The records of the directory; nothing if other bytes are among them.
std::optional<QList<ZipEntry>> recordsIn(const QByteArray &directory)
{
    QList<ZipEntry> entries;
    for (qsizetype at = 0; at < directory.size();) {
        const QByteArray fields = directory.mid(at, ZipField::Name);
        if (!fields.startsWith("PK\1\2") || fields.size() < ZipField::Name)
            return {};
        const qsizetype size = ZipField::Name + numberAt<quint16>(fields, ZipField::NameSize) +
                               numberAt<quint16>(fields, ZipField::ExtraSize) +
                               numberAt<quint16>(fields, ZipField::CommentSize);
        if (size > directory.size() - at || numberAt<quint16>(fields, ZipField::Needed) == kZip64)
            return {};
        entries.append({directory.sliced(at, size), numberAt<quint32>(fields, ZipField::Place)});
        at += size;
    }
    return entries;
}

/// Finds where each entry ends; false if they are not one behind the other from the first byte on.
bool findEnds(QIODevice &zip, ZipDirectory &directory)
{
    const QList<ZipEntry *> entries = directory.byPlace();
    if (entries.isEmpty() || entries.first()->begin != 0)
        return false;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        ZipEntry &entry = *entries[i];
        const QByteArray header = bytesAt(zip, entry.begin, kZipHeaderSize);
        if (header.size() < kZipHeaderSize || !header.startsWith("PK\3\4"))
            return false;
        entry.data = entry.begin + kZipHeaderSize + numberAt<quint16>(header, 26) +
                     numberAt<quint16>(header, 28);
        entry.end = i + 1 < entries.size() ? entries[i + 1]->begin : directory.begin;
        if (entry.data + numberAt<quint32>(entry.record, ZipField::PackedSize) > entry.end)
            return false;
    }
    return true;
}

} // namespace

QByteArray ZipEntry::name() const
{
    return record.sliced(ZipField::Name, numberAt<quint16>(record, ZipField::NameSize));
}

QList<ZipEntry *> ZipDirectory::byPlace()
{
    QList<ZipEntry *> sorted;
    for (ZipEntry &entry : entries)
        sorted.append(&entry);
    std::ranges::sort(sorted, {}, &ZipEntry::begin);
    return sorted;
}

std::optional<ZipDirectory> directoryOf(QIODevice &zip)
{
    const qint64 searched = std::min(zip.size(), ZipEnd::Comment + kMaxCommentLength);
    const QByteArray tail = bytesAt(zip, zip.size() - searched, searched);
    const qsizetype found = tail.lastIndexOf("PK\5\6");
    if (found < 0 || tail.size() - found < ZipEnd::Comment)
        return {};
    ZipDirectory directory{{}, 0, tail.sliced(found)};
    directory.begin = numberAt<quint32>(directory.end, ZipEnd::DirectoryPlace);
    const qint64 size = numberAt<quint32>(directory.end, ZipEnd::DirectorySize);
    if (directory.begin + size != zip.size() - directory.end.size() ||
        directory.end.size() !=
            ZipEnd::Comment + numberAt<quint16>(directory.end, ZipEnd::CommentSize))
        return {};
    const std::optional<QList<ZipEntry>> entries = recordsIn(bytesAt(zip, directory.begin, size));
    if (!entries || entries->size() != numberAt<quint16>(directory.end, ZipEnd::Count))
        return {};
    directory.entries = *entries;
    return findEnds(zip, directory) ? std::optional(directory) : std::nullopt;
}

} // namespace das
