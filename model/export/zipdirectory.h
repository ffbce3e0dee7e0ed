#pragma once

#include <QByteArray>
#include <QIODevice>
#include <QList>
#include <QtEndian>

#include <optional>

namespace das {

/// Where the fields stand in a record of a zip's directory (APPNOTE 4.3.12). Those from Needed to
/// NameSize stand in the entry's own header, too.
namespace ZipField {
inline constexpr qsizetype System = 5;
inline constexpr qsizetype Needed = 6;
inline constexpr qsizetype Flags = 8;
inline constexpr qsizetype Time = 12;
inline constexpr qsizetype Sum = 16;
inline constexpr qsizetype PackedSize = 20;
inline constexpr qsizetype NameSize = 28;
inline constexpr qsizetype ExtraSize = 30;
inline constexpr qsizetype CommentSize = 32;
inline constexpr qsizetype Attributes = 38;
inline constexpr qsizetype Place = 42;
inline constexpr qsizetype Name = 46;
} // namespace ZipField

/// Where the fields stand in the record at the end of a zip (APPNOTE 4.3.16).
namespace ZipEnd {
inline constexpr qsizetype CountHere = 8;
inline constexpr qsizetype Count = 10;
inline constexpr qsizetype DirectorySize = 12;
inline constexpr qsizetype DirectoryPlace = 16;
inline constexpr qsizetype CommentSize = 20;
inline constexpr qsizetype Comment = 22;
} // namespace ZipEnd

inline constexpr qint64 kZipHeaderSize = 30; ///< of an entry, without its name and extra fields

template <typename Number>
Number numberAt(const QByteArray &record, qsizetype field)
{
    return qFromLittleEndian<Number>(record.constData() + field);
}

template <typename Number>
void setNumber(QByteArray &record, qsizetype field, Number value)
{
    qToLittleEndian(value, record.data() + field);
}

/// An entry of a zip: its record in the directory, and where it stands.
struct ZipEntry {
    QByteArray record;
    qint64 begin = 0;
    qint64 data = 0; ///< behind its header
    qint64 end = 0;  ///< where the next one begins, or the directory

    QByteArray name() const;
};

struct ZipDirectory {
    QList<ZipEntry> entries; ///< in the order of their records
    qint64 begin = 0;
    QByteArray end; ///< the record at the end of the zip, with the zip's comment

    /// In the order in which they stand in the zip.
    QList<ZipEntry *> byPlace();
};

/// Reads where everything stands. Nothing for an odd zip: Zip64, one with bytes before its first
/// entry or behind its directory, or with entries that overlap.
std::optional<ZipDirectory> directoryOf(QIODevice &zip);

} // namespace das
