#pragma once

#include <QString>
#include <QStringList>

namespace das::test {

/// Writes a zip of the sample product files to `path` by running packzip.py with `options`. Returns
/// false if the script fails.
bool makePackZip(const QString &path, const QStringList &options);

/// The differences between two zip files, according to Python's zipfile module.
struct ZipDifference {
    /// The names of the source zip's entries whose attributes or compressed bytes changed.
    QStringList changedEntryNames;
    QStringList addedEntryNames;
    /// True if the order of the entries and the archive comment are unchanged.
    bool keepsEntryOrderAndZipComment = false;
};
/// Compares two zip files. Returns a default-constructed value if the comparison script fails.
ZipDifference compareZips(const QString &originalZipPath, const QString &modifiedZipPath);

} // namespace das::test
