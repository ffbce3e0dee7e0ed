#pragma once

#include "base/profile/productprofile.h"
#include "base/profile/templatevariables.h"
#include "base/support/result.h"
#include "setup/change/changeset.h"

namespace das {

class PackSource;

/// Returns the jars to copy from this computer to the node, skipping those that the node has
/// already. Fails if a file cannot be read.
Result<QList<FileChange>> jarsToCopy(const ProductProfile &profile,
                                     const TemplateVariables &templateVariables,
                                     const PackSource &pack);

} // namespace das
