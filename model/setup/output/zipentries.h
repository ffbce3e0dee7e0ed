#pragma once

#include "base/pack/ziparchive.h"
#include "setup/output/bundle.h"

namespace das {

/// The highest zip (deflate) compression level. libzip compresses replaced entries at this level
/// even if another one is requested.
inline constexpr zip_uint32_t kBestCompressionLevel = 9;

/// Adds `file` to the archive as a compressed entry called `name`. The entry has a fixed date, so
/// that the same input always gives the same zip.
///
/// libzip reads the data only when the archive is closed, so the data must stay valid until then.
/// Fails if libzip rejects the entry, for example because its name already exists.
Result<> addToZip(zip_t *archive, const QString &name, const BundleFile &file,
                  zip_uint32_t compressionLevel = kBestCompressionLevel);

/// Replaces the contents of the entry at `index` with those of `file`. The entry keeps its name,
/// date and permissions. As an exception, it gets the permissions of `file` if only the owner may
/// access `file`. Fails if libzip cannot find or change the entry.
Result<> replaceInZip(zip_t *archive, zip_uint64_t index, const BundleFile &file);

/// Converts a libzip error into a failure that names the file at `path`.
tl::unexpected<Error> zipFailure(zip_error_t *error, const QString &path = {});

} // namespace das
