#pragma once

/// \file
/// Answers whether a plan may be written. `das-setup check`, the window and every command that
/// writes judge a plan by the same files and the same rules.

#include "base/pack/packinspection.h"
#include "base/plan/issue.h"
#include "setup/change/deploymentinput.h"

namespace das {

struct PlanInspection {
    PackInspectionResults files;
    QList<Issue> issues; ///< The result of validate() with `files`.

    QList<Issue> errorsThatBlock(PlanUse use) const;
};

/// Reads the product pack, the nodes' folders on this computer, the jars, the keystore and the
/// other plans, and runs all rules. The function blocks on file access, and runs keytool for a PKCS
/// #12 keystore.
PlanInspection inspectPlan(const DeploymentInput &input);

/// Fails with the first error of inspectPlan() that blocks `use`.
Result<> refuseErrors(const DeploymentInput &input, PlanUse use);

/// Returns the places in which inspectFoldersAndJars() looks. The paths of `plan` may be relative
/// to `planFile`.
JarSearchPaths folderAndJarPaths(const ClusterPlan &plan, const QString &planFile);

/// Reads the part of PlanInspection::files that is neither the product pack nor the keystore. The
/// window reads each of the three again when it has changed.
PackInspectionResults inspectFoldersAndJars(const JarSearchPaths &paths,
                                            const DeploymentInput &input);

/// Applies the plan to `files` in memory, and returns an error for the first one that cannot be
/// edited, such as a start script without its java command. Whatever computes the changes finds
/// this by itself.
std::optional<Issue> findUneditableFile(DeploymentInput input, const PackInspectionResults &files);

} // namespace das
