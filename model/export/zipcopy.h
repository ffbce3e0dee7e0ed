#pragma once

#include "export/bundle.h"
#include "support/longwork.h"

namespace das {

/// The folder that holds all of the pack's zip; empty: the files stand at the top.
Result<QString> topFolderOf(const QString &zip);

/// Reads every entry and compares its checksum; what copyZip() takes over would bring its damage
/// along.
Result<> checkZip(const QString &zip, const CancelCheck &isCancelled);

/// Copies the pack's zip to `path`, a new file that only its owner may read. Each of `files`
/// replaces the entry with the same path, or is added. All other entries are copied without
/// recompressing them. If writing fails or is cancelled, the new file is removed.
Result<> copyZip(const QString &zip, const QList<BundleFile> &files, const QString &path,
                 const CancelCheck &isCancelled);

} // namespace das
