#pragma once

#include "base/pack/packsource.h"

namespace das {

/// Opens a zip as a PackSource. Fails in the same cases as openZip() and buildZipIndex().
Result<std::unique_ptr<PackSource>> openZipPack(const QString &path);

} // namespace das
