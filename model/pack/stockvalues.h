#pragma once

#include "pack/packsource.h"
#include "profile/productprofile.h"

#include <QStringList>

namespace das {

/// The files of `pack` in which a value differs from what every stock pack has there. A file
/// that was edited elsewhere is not noticed.
QStringList editedFiles(const PackSource &pack, const ProductProfile &profile);

/// Whether there is a home or a snapshot at that path, and has such files.
bool isConfigured(const QString &path, const ProductProfile &profile);

} // namespace das
