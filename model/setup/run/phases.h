#pragma once

/// \file
/// Declares the phases that all ways to deploy share, and the parts from which they build their
/// own.

#include "setup/run/deploymentrun.h"

namespace das {

// The functions of inspectphases.cpp.

/// Reads the state of the nodes of the plan.
Result<> inspectNodes(DeploymentRun &run);
/// Finishes each installation or undo that was interrupted, so that half-written changes are not
/// mistaken for the node's own files. A dry run only reports them.
Result<> finishInterruptedChanges(DeploymentRun &run);
/// Reads the state of the nodes, and derives the cluster's history from it.
Result<> readHistory(DeploymentRun &run);

// The functions of comparephase.cpp.

/// Asks each of `nodes` for its files, and makes them its baseline.
void readFilesOfNodes(DeploymentRun &run, const QStringList &nodes,
                      const FileSelection &selection = {});
/// Compares `nodes` with the plan, and stores the result in `comparison`.
Result<> compareNodes(DeploymentRun &run, const QStringList &nodes, Comparison &comparison);
/// Asks for the passwords of `request`, and adds them to those of the run.
Result<> requestPasswords(DeploymentRun &run, const PasswordRequest &request);
/// Compares DeploymentRun::baselines with the plan. Fails if a node has lost its configuration.
Result<> compareFiles(DeploymentRun &run);
/// Adds what follows from the records of the nodes, and decides which of them get a bundle. A
/// deployment first asks for the passwords that it needs, and fails if a node cannot take its
/// changes.
Result<> completeComparison(DeploymentRun &run);
/// Sets DeploymentRun::pack if a node needs the product and the product pack exists. Fails if that
/// pack cannot be copied into an installation folder, such as one of `localFolders`.
Result<> preparePack(DeploymentRun &run, const QStringList &localFolders);
/// Returns the changed nodes whose inspection does not prove that they have the planned files, and
/// makes their folders on this computer their baselines.
QStringList chooseNodesToCompareAgain(DeploymentRun &run);
/// Compares the baselines of `nodes` with the plan again. A difference is a failure.
void compareFilesAgain(DeploymentRun &run, const QStringList &nodes);

// The functions of undophases.cpp.

/// Marks each node as failed whose history cannot be read.
Result<> requireIntactHistory(DeploymentRun &run);
/// Returns the files that an undo to `restoreTo` restores. Each has its path in the installation
/// folder as the key, and the path of its previous version as the value.
QMap<QString, QString> previousVersionsOfFiles(const NodeHistory &history,
                                               const QString &restoreTo);
/// Fails if a node lacks the backup that the scheduled undo needs. If all nodes lack it, the undo
/// restores their original files instead, which the user must confirm.
Result<> requireBackups(DeploymentRun &run);
/// Reads the files that an undo changes, so that its review can show their diffs.
Result<> readFilesToRestore(DeploymentRun &run);
/// Checks that each node can restore its files, and changes nothing.
Result<> checkRestores(DeploymentRun &run);

// The functions of runreview.cpp.

/// Fixes the state that the steps rest on, and returns the review of their changes to files.
/// `isFilesOnly` is described at Review.
Review beginReview(DeploymentRun &run, bool isFilesOnly);
/// Shows `review`, and asks the user for each confirmation that it needs.
void confirmReview(DeploymentRun &run, const Review &review);
/// Returns the names of the passwords that get another value on a deployed node.
QStringList replacedPasswordNames(const DeploymentRun &run);
/// Returns the present passwords of the first node that gets another one.
Secrets replacedPasswords(const DeploymentRun &run);
/// Declines the run unless the user accepts all of DeploymentResult::failedTests.
void declineUnlessFailuresAreAccepted(DeploymentRun &run);

// The functions of folderhandover.cpp, for a deployment in folders.

/// Sets DeploymentRun::folderChanges and DeploymentRun::clusterDocuments.
void prepareFolderDocuments(DeploymentRun &run);
/// Records the runbook's path and the remaining work in the result of a deployment.
void describeFolderHandover(DeploymentRun &run);

} // namespace das
