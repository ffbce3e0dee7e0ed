#pragma once

#include "export/bundle.h"
#include "pack/ziparchive.h"

namespace das {

/// What libzip compresses a replaced entry with, whatever it is told.
inline constexpr zip_uint32_t kBestLevel = 9;

/// Puts a new file into a zip, deflated and with a fixed date, so that the same input gives the
/// same bytes. libzip reads `file`, or `compressed` in its place, when the archive is closed.
Result<> addToZip(zip_t *archive, const QString &name, const BundleFile &file,
                  zip_uint32_t level = kBestLevel, ZipSource compressed = nullptr);

/// Gives an entry the bytes of `file`; its name, attributes and date stay.
Result<> replaceInZip(zip_t *archive, zip_uint64_t index, const BundleFile &file);

/// What libzip could not do with the file at `path`.
tl::unexpected<Error> failInZip(zip_error_t *error, const QString &path = {});

} // namespace das
