#pragma once

/// \file
/// Resolves the paths by which a plan refers to files and folders on this computer.

#include "base/plan/clusterplan.h"

namespace das {

/// Resolves `path` from the plan that is saved as `planFile`. A leading ~ expands to the user's
/// home folder, and a relative path starts at the folder of the plan file. An empty path stays
/// empty. If `planFile` is empty because the plan is unsaved, a relative path stays relative.
QString resolvePlanPath(const QString &path, const QString &planFile);

/// Applies resolvePlanPath() to the paths of the plan's jars, keystore, SSH key and
/// local folders. The path of the product pack stays as it is, because DeploymentInput holds the
/// resolved path separately. A downloadable jar that is not where the plan says gets its name
/// alone.
void resolvePlanPaths(ClusterPlan &plan, const QString &planFile);

/// Replaces the path of each jar that DAS Setup has downloaded, here or on the computer of the
/// plan's author, with its name. useDownloadedJars() does the reverse.
void nameDownloadedJars(ClusterPlan &plan, const QString &planFile);

/// Prepares `plan` for being saved as `newPlanFile` instead of `oldPlanFile`, which is empty for an
/// unsaved plan. If the folder changes, each relative path that refers to an existing file or
/// folder becomes absolute, so that it keeps its target.
void keepPathTargets(ClusterPlan &plan, const QString &oldPlanFile, const QString &newPlanFile);

} // namespace das
