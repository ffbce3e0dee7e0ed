#pragma once

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"
#include "setup/change/changeset.h"

namespace das {

class PackSource;

/// Adjusts `changes` so that they add no second version of a JDBC driver or of an SVN client
/// library, and sets ChangeSet::drivers. A jar that the user has chosen replaces the other
/// versions. Any other jar is only given to a node that has none.
///
/// `installedJars` lists the node's jars as jarPathsIn() does. `files` may lack their contents.
void keepOneVersionOfLibraries(const ProductProfile &profile, const ClusterPlan &plan,
                               const QStringList &installedJars, const PackSource &files,
                               ChangeSet &changes);

} // namespace das
