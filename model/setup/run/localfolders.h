#pragma once

/// \file
/// Prepares the input for a run of deployInFolders().

#include "setup/change/deploymentinput.h"

namespace das {

/// Returns an input with one node for each of `folders`, whose ID is the folder's path. It is
/// enough for an undo, which needs no plan. Fails if the first folder does not contain a supported
/// product.
Result<DeploymentInput> inputForFolders(const QStringList &folders);

/// Deletes the backups of undone deployments in the folders of `input`. They are no longer needed,
/// but contain passwords. Returns their paths. Fails if a folder is locked or cannot be changed.
Result<QStringList> removeRestoredBackups(const DeploymentInput &input);

} // namespace das
