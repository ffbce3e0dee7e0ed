#pragma once

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"

namespace das {

/// Returns a plan for a trial cluster on this computer, with its installation folders in `folder`.
/// The plan has seven nodes if `pack` is the sample pack, and otherwise two. All ports in the plan
/// are currently free.
ClusterPlan sandboxPlan(const ProductProfile &profile, const QString &pack, const QString &folder);

/// Returns false if the user has pointed `plan` to a database server, a repository or an
/// installation folder that does not belong to the sandbox in `folder`.
bool isSandboxPlan(const ClusterPlan &plan, const QString &folder);

/// Replaces each port in the sandbox's `plan` that is already in use on this computer. This covers
/// the database server, the Subversion server and the nodes.
void useFreePorts(ClusterPlan &plan, const ProductProfile &profile);

} // namespace das
