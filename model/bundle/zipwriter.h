#pragma once

#include "bundle/bundle.h"

namespace das {

/// A zip archive in memory, together with the files from which it was created.
struct InMemoryZip {
    QList<BundleFile> files;
    QByteArray bytes;
};

/// Creates a zip of `files` in the given order, with their Unix modes. The same input always gives
/// the same bytes. Files that `previous` also contains are copied from it without compressing them
/// again.
///
/// Fails if `previous` is not a valid zip, or if libzip cannot write an entry.
Result<InMemoryZip> createZipInMemory(const QList<BundleFile> &files,
                                      const InMemoryZip &previous = {});

} // namespace das
