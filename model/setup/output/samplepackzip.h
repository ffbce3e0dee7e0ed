#pragma once

#include "base/support/result.h"

#include <QString>

namespace das {

/// Writes the sample pack into `folder` as a zip with one top folder, like a real product pack, and
/// returns the path of the zip. Creates `folder` if necessary. A non-empty `fileName` replaces the
/// default name. Fails if the folder or the zip cannot be written.
Result<QString> writeSamplePack(const QString &folder, const QString &fileName = {});

} // namespace das
