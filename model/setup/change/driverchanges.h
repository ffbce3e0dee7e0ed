#pragma once

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"
#include "setup/change/changeset.h"

namespace das {

class PackSource;

/// Adjusts `changes` so that they add no second JDBC driver for a type of database, and sets
/// ChangeSet::drivers. A driver that the user has chosen replaces the others. Any other driver is
/// only given to a node that has none.
///
/// `installedJars` lists the node's jars as jarPathsIn() does. `files` may lack their contents.
void keepOneDriver(const ProductProfile &profile, const ClusterPlan &plan,
                   const QStringList &installedJars, const PackSource &files, ChangeSet &changes);

} // namespace das
