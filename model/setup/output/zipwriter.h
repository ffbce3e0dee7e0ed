#pragma once

#include "setup/output/bundle.h"

namespace das {

/// Returns a zip of `files` in the given order, with their Unix modes. The same input always gives
/// the same bytes. Fails if libzip cannot write an entry.
Result<QByteArray> createZipInMemory(const QList<BundleFile> &files);

/// Copies the pack's zip to `path`, a new file that only its owner may read. Each of `files`
/// replaces the entry with the same path, or is added. All other entries but `omittedPaths` are
/// copied without recompressing them. If writing fails or is cancelled, the new file is removed.
Result<> copyZipWithFiles(const QString &zip, const QList<BundleFile> &files, const QString &path,
                          const CancelCheck &isCancelled, const QStringList &omittedPaths = {});

} // namespace das
