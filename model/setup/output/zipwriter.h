#pragma once

#include "setup/output/bundle.h"

namespace das {

/// Returns a zip of `files` in the given order, with their Unix modes. The same input always gives
/// the same bytes. Fails if libzip cannot write an entry.
Result<QByteArray> createZipInMemory(const QList<BundleFile> &files);

} // namespace das
