#pragma once

/// \file
/// Provides the built-in product profiles, which are compiled in as Qt resources.
#include "base/profile/productprofile.h"
#include "base/support/result.h"

namespace das {

/// Reads all built-in profiles, sorted by ID. Fails if a profile is invalid, if its ID differs from
/// its file name, or if two profiles expect the same text in bin/version.txt.
Result<QList<ProductProfile>> loadProfiles();

/// Returns all built-in profiles, sorted by ID. Aborts the program if a profile is invalid; the
/// tests and `das-setup products --check` verify that none is.
const QList<ProductProfile> &builtInProfiles();

/// Returns the built-in profile with the ID `id`, or nullptr if there is none. This function is
/// thread-safe. It loads each profile on first use, because loading all would
/// slow down most commands.
const ProductProfile *profileById(QStringView id);

/// Returns the built-in profile whose bin/version.txt has `versionLine`, or nullptr if there is
/// none.
const ProductProfile *profileByVersionLine(const QString &versionLine);

} // namespace das
