#pragma once

#include "base/support/progresscallbacks.h"
#include "setup/output/bundle.h"

namespace das {

/// Returns the folder that contains all entries of the pack's zip, or an empty string if the files
/// are at the top. Fails if the zip cannot be read.
Result<QString> findZipTopFolder(const QString &zip);

/// Reads every entry of the zip, and fails if a checksum is wrong. copyZipWithFiles() would copy a
/// damaged entry without noticing.
Result<> verifyZipChecksums(const QString &zip, const CancelCheck &isCancelled);

/// Copies the pack's zip to `path`, a new file that only its owner may read. Each of `files`
/// replaces the entry with the same path, or is added. All other entries but `omittedPaths` are
/// copied without recompressing them. If writing fails or is cancelled, the new file is removed.
Result<> copyZipWithFiles(const QString &zip, const QList<BundleFile> &files, const QString &path,
                          const CancelCheck &isCancelled, const QStringList &omittedPaths = {});

} // namespace das
