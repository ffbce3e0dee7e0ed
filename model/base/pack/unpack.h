#pragma once

#include "base/support/progresscallbacks.h"
#include "base/support/result.h"

namespace das {

/// Unpacks the product pack `zip` as the new installation folder `folder`, without the top folder
/// of the zip. Missing parent folders are created.
///
/// The folder appears only when it is complete. Fails if it exists and is not empty, if the zip is
/// not a product pack, is damaged or contains a symbolic link, or if the call is cancelled.
Result<> unpackPack(const QString &zip, const QString &folder, const CancelCheck &isCancelled = {});

} // namespace das
