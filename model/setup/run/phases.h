#pragma once

/// \file
/// Declares the phases from which deployment.cpp composes each kind of run. A phase reports a
/// problem on a node with DeploymentRun::fail(), and fails itself for a problem on this computer.
/// In both cases, the remaining phases are skipped.

#include "setup/run/deploymentrun.h"

namespace das {

// The phases of reviewphases.cpp.

/// Reads the state of the nodes of the plan.
Result<> inspectNodes(DeploymentRun &run);
/// Reads the state of the nodes that the history lists, but that the plan no longer has. If only
/// one host lists a node, the user must allow that first.
Result<> inspectFormerNodes(DeploymentRun &run);
/// Marks each node as failed whose history cannot be read.
Result<> requireIntactHistory(DeploymentRun &run);
Result<> scheduleUndoOfLastDeployment(DeploymentRun &run);
/// Sets PendingChanges::installsBundle.
void decideOnBundles(DeploymentRun &run);
/// Returns the files that an undo to `restoreTo` restores. Each has its path in the installation
/// folder as the key, and the path of its previous version as the value.
QMap<QString, QString> previousVersionsOfFiles(const NodeHistory &history,
                                               const QString &restoreTo);
/// Fails if a node lacks the backup that the scheduled undo needs. If all nodes lack it, the undo
/// restores their original files instead, which the user must confirm.
Result<> requireBackups(DeploymentRun &run);
/// Reads the files that an undo changes, so that its review can show their diffs.
Result<> readFilesToRestore(DeploymentRun &run);
/// Reads the state of the nodes, and derives the cluster's history from it.
Result<> readHistory(DeploymentRun &run);
/// Sets DeploymentRun::pack if a node needs the product and the product pack exists. Fails if that
/// pack cannot be copied into an installation folder.
Result<> preparePack(DeploymentRun &run);
/// Checks that each host can carry out its scheduled actions, and changes nothing.
Result<> checkHosts(DeploymentRun &run);
/// Reports the nodes that would run in different time zones. It marks one as failed if the run
/// would start it that way, or would change its zone without those of the skipped nodes.
Result<> checkTimeZones(DeploymentRun &run);
/// Finds the receivers whose hosts can close the event ports, if the user consents to that. The
/// others get a warning.
Result<> checkFirewalls(DeploymentRun &run);
/// Shows the scheduled actions, and asks the user for each confirmation that they need.
Result<> reviewChanges(DeploymentRun &run);

// The phase of signinphase.cpp.

/// Signs in to each database server from the checked hosts, with the node's driver and its
/// Java, so that the node's address and time zone count (facts: databases, time zone). A server
/// whose password or driver is not at hand is left out.
Result<> signInToDatabases(DeploymentRun &run);

// The phases of servicephases.cpp. They follow the review, so that its question cannot outdate
// them.

/// Asks the services from the hosts of the nodes if running servers are about to restart. That
/// needs no password. The user must accept each failure; a service that cannot be asked is none.
Result<> testServices(DeploymentRun &run);
/// Lets the user accept the failed tests of RunRequest::readiness if deployed folders are about to
/// change. A new password is tried now, unless a test has done so.
Result<> confirmFailedTests(DeploymentRun &run);

// The phases of comparephase.cpp.

/// Compares the nodes with the plan, over SSH or in folders. A deployment also asks for the
/// passwords that the changes need, and fails if a node cannot take its changes.
Result<> compareFiles(DeploymentRun &run);
/// Returns the peers that new nodes would copy, for a run that does not compare the files. Over
/// SSH, the function reads the files of the nodes.
QHash<QString, CopiedPeer> findPeersOfRun(DeploymentRun &run);
/// Schedules a deployment over SSH, and decides whether it creates databases.
Result<> scheduleChanges(DeploymentRun &run);
/// Compares the nodes whose files were changed with the plan again. A difference is a failure.
Result<> compareFilesAgain(DeploymentRun &run);

// The phases of changephases.cpp.

/// When a deployment is resumed, checks that all running nodes are members of the same cluster. The
/// earlier attempt may have failed because a server formed a cluster of its own. The check is
/// skipped if this deployment stops or restarts servers.
Result<> checkRunningNodesFormOneCluster(DeploymentRun &run);
/// Creates the databases. This also verifies the database passwords, so that a wrong password is
/// detected before any server is stopped. If no databases are created, a changed password is still
/// tested.
Result<> createDatabases(DeploymentRun &run);
/// Carries out the schedule.
Result<> changeNodes(DeploymentRun &run);
/// Diagnoses the cluster after a deployment. If the deployment has changed anything, it also
/// restarts the indexers that have dropped out of their cluster group.
Result<> diagnoseCluster(DeploymentRun &run);
/// Performs the final check of a deployment. Marks a node as joined if the server logs show that it
/// is a cluster member. Marks it as failed if its server is stopped or its search index shards are
/// unavailable.
Result<> checkClusterAfterDeployment(DeploymentRun &run);
/// Appends the end of the deployment to the history of each node, and releases its lock.
Result<> recordDeploymentAndUnlockNodes(DeploymentRun &run);
/// Records the end of an undo, releases the locks, and judges the diagnosis. Nothing may follow
/// this phase, because the next undo now goes back another deployment. A node that cannot record
/// the end causes only a warning.
Result<> finishUndo(DeploymentRun &run);
/// Diagnoses the servers that should be running after an undo. The plan still describes the
/// deployment that was undone, so only the issues that do not compare a node with it are kept.
Result<> diagnoseRestoredServers(DeploymentRun &run);
/// Derives the outcome from the final diagnosis. Nodes that the user has skipped do not count.
Result<> judgeDiagnosis(DeploymentRun &run);

// The phases of repairphases.cpp.

/// Restarts Spark's leader if an analyzer's stop has left it without an application (facts: spark,
/// lost application), and checks the result. The review must have announced that.
Result<> repairSpark(DeploymentRun &run);
/// Has the events indexed again that arrived while servers started or stopped. If that is not
/// possible, the nodes keep the record of that period, and the run does not fail.
Result<> repairIndex(DeploymentRun &run);
/// Locks the inspected nodes, and has the events indexed again that the search index may lack.
/// Fails if the product cannot do that.
Result<> reindexOnRequest(DeploymentRun &run);

// The phases of serverphases.cpp, which start, stop and restart servers.

/// Reads the state of all nodes, and leaves those out of the run that cannot be used.
Result<> inspectServers(DeploymentRun &run);
Result<> scheduleServers(DeploymentRun &run);
/// Derives the outcome from the nodes' progress. If the whole cluster should be running now, its
/// diagnosis counts too.
Result<> judgeServers(DeploymentRun &run);

// The phases of folderphases.cpp, which only install files into folders on this computer.

/// Reads the state of the folders, and finds those of other clusters. Fails if two nodes have the
/// same one.
Result<> inspectFolders(DeploymentRun &run);
/// Finishes each installation or undo that was interrupted, so that half-written changes are not
/// mistaken for the node's own files. A dry run only reports them.
Result<> finishInterruptedChanges(DeploymentRun &run);
/// Schedules the installation into the folders that have changes.
Result<> scheduleFolderChanges(DeploymentRun &run);
/// Checks that every folder can take its changes, before the first one is written.
Result<> checkFolders(DeploymentRun &run);
/// Carries out the schedule, compares the folders again, and records the deployment in the folders.
Result<> installInFolders(DeploymentRun &run);
/// Sets DeploymentRun::clusterDocuments.
Result<> prepareFolderDocuments(DeploymentRun &run);
/// Records the runbook's path and the start order of `newNodes` in the result of a deployment.
void describeFolderHandover(DeploymentRun &run, const QStringList &newNodes);
Result<> scheduleFolderUndo(DeploymentRun &run);

} // namespace das
