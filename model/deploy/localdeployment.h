#pragma once

/// \file
/// Deploys to installation folders on this computer, and undoes that. The command line and the
/// window both call these functions. model/apply/ writes the files, and node.sh moves a node to a
/// new folder, as it does on a host.

#include "apply/applyhomes.h"
#include "apply/restorehomes.h"
#include "home/previoushome.h"
#include "work/deploymentinput.h"

namespace das {

/// The planned changes to one installation folder on this computer.
struct LocalFolderChanges {
    HomeChanges changes;
    bool needsUnpacking = false; ///< True if the product pack must be unpacked there first.
    QString previousHome = {};   ///< The folder from which the node moves here, if any.
};

struct LocalDeploymentResult {
    QList<DeployedFolder> homes; ///< The folders in which files were written.
    QStringList notes;           ///< Messages for the user, each beginning with its node ID.
};

/// Returns the old and the new folder if the node's files are not yet in the installation folder
/// that the plan names.
std::optional<FolderMove> localFolderMove(const NodeSource &source, const ClusterPlan &plan);

/// Unpacks the product pack where it is missing, moves nodes one at a time, and then writes the
/// changes to all folders or to none.
///
/// Fails without changing anything if the pack must be unpacked but is not a zip, or if a node that
/// must move is running. Also fails if unpacking, moving or writing fails. Folders that were
/// already unpacked or moved then stay as they are.
Result<LocalDeploymentResult> deployLocally(const DeploymentInput &work,
                                            const QList<LocalFolderChanges> &folders,
                                            const ProgressCallback &progress = {});

/// Undoes the last deployment to the installation folders `homes`. If that deployment moved a node,
/// the node moves back, and the result lists its previous folder.
///
/// Fails in the same cases as restoreInstallationFolders(). Also fails if a node that must move
/// back is running, or if `homes` lists the old folder of a node that has moved.
Result<RestoreOutcome> undoLocally(const QStringList &homes, EditedFilePolicy editedFilePolicy);

} // namespace das
