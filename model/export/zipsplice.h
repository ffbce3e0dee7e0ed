#pragma once

#include "export/zipwriter.h"
#include "pack/ziparchive.h"
#include "support/longwork.h"
#include "work/jobrun.h"

namespace das {

/// copyZip() as fast as the disk: what stays is copied within the kernel, and shares its blocks
/// where the file system can. `index` is that of the pack's zip. False, with nothing written, for
/// an odd zip, which needs more care.
Result<bool> spliceZip(const QString &zip, const ZipIndex &index, const Zip &bundle,
                       const QString &path, const CancelCheck &isCancelled);

} // namespace das
