#pragma once

#include "export/bundle.h"

namespace das {

/// A zip archive in memory, together with the files from which it was created.
struct Zip {
    QList<BundleFile> files;
    QByteArray bytes;
};

/// Creates a zip of `files` in the given order, with their Unix modes. The same input always gives
/// the same bytes. Files that `previous` also contains are copied from it without compressing them
/// again.
Result<Zip> createZipInMemory(const QList<BundleFile> &files, const Zip &previous = {});

} // namespace das
