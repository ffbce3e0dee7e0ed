#pragma once

#include "change/computechanges.h"

namespace das {

/// Returns the changes that deploy the plan to the installation folder of `node`, which is read
/// through `home`. Fails if the backups cannot be read or the changes cannot be computed.
///
/// Files that were deployed earlier and not edited since are computed from their originals in the
/// backups, so the result matches a fresh installation. Files that only an earlier plan needed are
/// reverted or removed (FileChange::after is empty). Added jars stay, as they may be in use.
/// Call PackChanges::setPack() before using `changeBuilder` again.
Result<NodeChanges> changesOfHome(PackChanges &changeBuilder, const NodePlan &node,
                                  const PackSource &home);

} // namespace das
