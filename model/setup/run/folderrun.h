#pragma once

/// \file
/// Declares the run that only changes files in installation folders on this computer, and its own
/// phases. deployment.cpp composes each kind of run from these and from the shared ones.

#include "setup/run/phases.h"

namespace das {

struct FolderRun final : DeploymentRun {
    FolderRun(const DeploymentInput &deploymentInput, const RunRequest &runRequest,
              const RunCallbacks &runCallbacks);

    NodeClient folders;
    QStringList nodesToLock; ///< The nodes that are locked before the first folder changes.
    QStringList nodesToInstall;
    RestartNeed restartNeed =
        RestartNeed::ThisServer; ///< The bundles record this for a later run over SSH.

    NodeClient &client() override { return folders; }
    void inspectAll() override;
    bool hasStoredPlan(const QString &node) const override;

    QString folderOf(const QString &node) const
    {
        return folders.node(node).folderOnThisComputer();
    }
};

// The phases of folderrun.cpp.

/// Reads the state of the folders, and finds those of other clusters. Fails if two nodes have the
/// same one.
Result<> inspectFolders(FolderRun &run);
/// Compares the folders with the plan.
Result<> compareFolders(FolderRun &run);
/// Schedules the installation into the folders that have changes.
Result<> scheduleFolderChanges(FolderRun &run);
/// Schedules the undo of the last deployment, or the rest of an interrupted undo.
Result<> scheduleFolderUndo(FolderRun &run);
/// Prepares the product pack, and checks that every folder can take its changes, before the first
/// one is written.
Result<> checkFolders(FolderRun &run);
/// Shows the changes, and asks the user for each confirmation that they need.
Result<> reviewFolders(FolderRun &run);
/// Lets the user accept the failed tests of RunRequest::readiness if deployed folders are about to
/// change. A new password is tried now, unless a test has done so.
Result<> confirmFailedTests(FolderRun &run);
/// Carries out the schedule, compares the folders again, and records the deployment in the folders.
Result<> installInFolders(FolderRun &run);
/// Restores the files, and records the end of the undo.
Result<> restoreFolders(FolderRun &run);

// The functions of folderhandover.cpp.

/// Sets FolderRun::clusterDocuments.
void prepareFolderDocuments(FolderRun &run);
/// Records the runbook's path and the start order of the new nodes in the result of a deployment.
void describeFolderHandover(FolderRun &run);

} // namespace das
