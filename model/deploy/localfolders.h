#pragma once

/// \file
/// Prepares the input for a run of deploy() in installation folders on this computer.

#include "change/deploymentinput.h"
#include "node/previoushome.h"

namespace das {

/// Returns where the current files of the nodes `nodeIds` are: in the node's folder on this
/// computer, or in the product zip if that folder is still missing or empty.
QList<NodeSource> localNodeSources(const DeploymentInput &work, const QStringList &nodeIds);

/// Returns the old and the new folder if the node's files are not yet in the installation folder
/// that the plan names.
std::optional<FolderMove> localFolderMove(const NodeSource &source, const ClusterPlan &plan);

/// Returns an input with one node for each of `folders`, whose ID is the folder's path. It is
/// enough for an undo, which needs no plan. Fails if the first folder does not contain a supported
/// product.
Result<DeploymentInput> inputForFolders(const QStringList &folders);

/// Deletes the backups of undone deployments in the folders of `work`. They are no longer needed,
/// but contain passwords. Returns their paths. Fails if a folder is locked or cannot be changed.
Result<QStringList> removeRestoredBackups(const DeploymentInput &work);

} // namespace das
