#pragma once

/// \file
/// Works out which files a node's bundle holds. A node gives each file that its bundle lacks the
/// original back, so the bundle must also have the files that only earlier ones have changed.

#include "setup/change/baseline.h"
#include "setup/change/changeset.h"

namespace das {

/// Returns the value of ChangeSet::bundledFiles for `changes`, which start from `files`.
///
/// A zip from a copy also has the files that the plan would edit if they lacked its values. The
/// node then refuses the zip if somebody has edited one of them since the copy was made.
QList<BundledFile> findBundledFiles(const DeploymentInput &input, const Baseline &baseline,
                                    const NodeFiles &files, const ChangeSet &changes);

} // namespace das
