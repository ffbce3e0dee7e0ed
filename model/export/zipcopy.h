#pragma once

#include "export/zipwriter.h"
#include "support/longwork.h"
#include "work/jobrun.h"

namespace das {

/// The folder that holds all of the pack's zip; empty: the files stand at the top.
Result<QString> topFolderOf(const QString &zip);

/// Reads every entry and compares its checksum; what copyZip() takes over would bring its damage
/// along.
Result<> checkZip(const QString &zip, const CancelCheck &isCancelled);

/// Writes the pack's zip with the files of `bundle` in place of those of the same path, or beside
/// them, to `path`: a new file that only its owner may read. All else is copied compressed as it
/// is. On failure nothing stays.
Result<> copyZip(const QString &zip, const Zip &bundle, const QString &path,
                 const CancelCheck &isCancelled);

} // namespace das
