#pragma once

/// \file
/// Finds the passwords and the keys in which the nodes differ, for example because one of them has
/// missed a deployment. The plan contains neither, and DAS Setup never chooses between the values
/// of the nodes, so the user must supply the right one.

#include "deploy/deploymentrun.h"

namespace das {

/// Adds a note to `run` for each password that will differ between the nodes after the changes in
/// `run.comparison`, and a note that says how to correct that. Returns true if any differs.
bool noteDifferingPasswords(DeploymentRun &run);

/// Returns the translated reason why `node` would keep another keystore than a reference node, or
/// an empty string if it would not.
QString describeMissedKey(const DeploymentRun &run, const QString &node);

} // namespace das
