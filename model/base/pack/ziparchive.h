#pragma once

#include "base/support/result.h"

#include <QHash>
#include <QString>

#include <zip.h>

#include <memory>

namespace das {

struct ZipDeleter {
    void operator()(zip_t *archive) const { zip_discard(archive); }
    void operator()(zip_source_t *source) const { zip_source_free(source); }
    void operator()(zip_file_t *file) const { zip_fclose(file); }
};
using ZipArchive = std::unique_ptr<zip_t, ZipDeleter>;
using ZipSource = std::unique_ptr<zip_source_t, ZipDeleter>;
using ZipFile = std::unique_ptr<zip_file_t, ZipDeleter>;

/// Returns libzip's message for `error`.
QString zipErrorText(zip_error_t *error);

/// Returns the error for the damaged product pack or entry at `path`, for which libzip has reported
/// `error`.
std::unexpected<Error> damagedPackError(zip_error_t *error, const QString &path);

/// Returns the entry's name with slashes, also if Windows has written backslashes, and without a
/// leading "./". The name of a folder ends with a slash.
QString nameOfEntry(zip_t *archive, zip_uint64_t index);

/// Returns the entry's Unix mode including the file type, or 0 if it was not created on Unix.
unsigned unixModeOfEntry(zip_t *archive, zip_uint64_t index);

/// Maps the files of a product pack to the entries of its zip.
struct ZipIndex {
    /// The folder of the product, such as "wso2das-3.0.0/". It may be empty.
    QString root;
    /// The entry index of each file, keyed by its path relative to `root`.
    QHash<QString, zip_uint64_t> entries;
};

/// Opens a zip for reading. Fails if the file is unreadable or not a zip.
Result<ZipArchive> openZip(const QString &path);

/// Builds the index of `archive`, which was opened from `path`. Fails if the zip is not a
/// product pack, a jar or a node bundle, or has unsafe, duplicate or inconsistent entries.
Result<ZipIndex> buildZipIndex(zip_t *archive, const QString &path);

} // namespace das
