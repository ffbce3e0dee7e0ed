#pragma once

#include "export/bundle.h"
#include "pack/ziparchive.h"

namespace das {

/// The highest zip (deflate) compression level. libzip compresses replaced entries at this level
/// even if another one is requested.
inline constexpr zip_uint32_t kBestCompressionLevel = 9;

/// Adds a deflated entry with a fixed date, so that the same input always gives the same zip. If
/// `compressed` is set, it provides the data instead of `file`. libzip reads the data only when the
/// archive is closed, so it must remain valid until then.
Result<> addToZip(zip_t *archive, const QString &name, const BundleFile &file,
                  zip_uint32_t compressionLevel = kBestCompressionLevel,
                  ZipSource compressed = nullptr);

/// Replaces the contents of an entry with those of `file`. The entry keeps its name and date. It
/// also keeps its permissions, unless `file` is private.
Result<> replaceInZip(zip_t *archive, zip_uint64_t index, const BundleFile &file);

/// Converts a libzip error into a failure that names the file at `path`.
tl::unexpected<Error> zipFailure(zip_error_t *error, const QString &path = {});

} // namespace das
