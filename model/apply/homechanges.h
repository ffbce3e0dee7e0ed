#pragma once

#include "change/computechanges.h"

namespace das {

/// What the plan makes of the home of `node`, read through `home`. What earlier writes left there
/// and nobody edited since counts as the stock files, which das-setup-backup keeps: a changed plan
/// gives what it gives a fresh home. Files that only the old plan needed become stock again or go
/// (their `after` is empty), but for jars, which others may use by now.
/// `plan` is left turned to no pack.
Result<NodeChanges> changesOfHome(PackChanges &plan, const NodePlan &node, const PackSource &home);

} // namespace das
