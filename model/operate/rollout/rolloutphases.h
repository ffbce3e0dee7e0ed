#pragma once

/// \file
/// Declares the phases that only a run on the hosts has. deployonhosts.cpp composes each kind of
/// run from these and from the shared ones.

#include "operate/rollout/rollout.h"
#include "setup/run/phases.h"

namespace das {

// The phases of schedulephases.cpp.

/// Reads the state of the nodes that the history lists, but that the plan no longer has. If only
/// one host lists a node, the user must allow that first.
Result<> inspectFormerNodes(Rollout &run);
/// Sets the baselines. A node that is known to have the files of the product pack need not send
/// them.
Result<> readBaselinesFromNodes(Rollout &run);
/// Reads all files of the peers that new nodes copy, and compares the nodes again.
Result<> addFilesOfPeers(Rollout &run);
/// Returns the peers that new nodes would copy, for a run that does not compare the files. Over
/// SSH, the function reads the files of the nodes.
QHash<QString, CopiedPeer> findPeersOfRun(Rollout &run);
/// Schedules a deployment over SSH, and decides whether it creates databases.
Result<> scheduleChanges(Rollout &run);
Result<> scheduleUndoOfLastDeployment(Rollout &run);
/// Reads the files of the changed nodes, and compares them with the plan again.
Result<> compareHostsAgain(Rollout &run);

// The phase of rolloutreview.cpp.

/// Shows the scheduled actions, and asks the user for each confirmation that they need.
Result<> reviewRollout(Rollout &run);

// The phases of checkphases.cpp.

/// Calls preparePack() for the hosts.
Result<> preparePackForHosts(Rollout &run);
/// Checks that each host can carry out its scheduled actions, and changes nothing.
Result<> checkHosts(Rollout &run);
/// Reports the nodes that would run in different time zones. It marks one as failed if the run
/// would start it that way, or would change its zone without those of the skipped nodes.
Result<> checkTimeZones(Rollout &run);
/// Finds the receivers whose hosts can close the event ports.
Result<> checkFirewalls(Rollout &run);

// The phases of servicephases.cpp.

/// Signs in to each database server from the checked hosts, with the node's driver and its
/// Java, so that the node's address and time zone count (facts: databases, time zone). A server
/// whose password or driver is not at hand is left out.
Result<> signInToDatabases(Rollout &run);
/// Asks the services from the hosts of the nodes if running servers are about to restart. That
/// needs no password. The user must accept each failure; a service that cannot be asked is none.
/// This phase follows the review, so that its question cannot outdate it.
Result<> testServices(Rollout &run);

// The phase of batches.cpp.

/// Runs the scheduled batches, and checks the cluster between them. Stops at the first batch in
/// which a node fails. Whatever happens, it opens the event ports that it has closed.
Result<> changeNodes(Rollout &run);

// The phases of changephases.cpp.

/// When a deployment is resumed, checks that all running nodes are members of the same cluster. The
/// earlier attempt may have failed because a server formed a cluster of its own. The check is
/// skipped if this deployment stops or restarts servers.
Result<> checkRunningNodesFormOneCluster(Rollout &run);
/// Creates the databases. This also verifies the database passwords, so that a wrong password is
/// detected before any server is stopped. If no databases are created, a changed password is still
/// tested.
Result<> createDatabases(Rollout &run);
/// Diagnoses the cluster after a deployment. If the deployment has changed anything, it also
/// restarts the nodes that are not in the group of indexers.
Result<> diagnoseCluster(Rollout &run);
/// Performs the final check of a deployment. Marks a node as joined if the server logs show that it
/// is a cluster member. Marks it as failed if its server is stopped or its search index shards are
/// unavailable.
Result<> checkClusterAfterDeployment(Rollout &run);
/// Appends the end of the deployment to the history of each node, and releases its lock.
Result<> recordDeploymentAndUnlockNodes(Rollout &run);
/// Records the end of an undo, releases the locks, and judges the diagnosis. Nothing may follow
/// this phase, because the next undo now goes back another deployment. A node that cannot record
/// the end causes only a warning.
Result<> finishUndo(Rollout &run);
/// Diagnoses the servers that should be running after an undo. The plan still describes the
/// deployment that was undone, so only the issues that do not compare a node with it are kept.
Result<> diagnoseRestoredServers(Rollout &run);
/// Derives the outcome from the final diagnosis. Nodes that the user has skipped do not count.
Result<> judgeDiagnosis(Rollout &run);

// The phases of indexphases.cpp.

/// Has the events indexed again that arrived while servers started or stopped. If that is not
/// possible, the nodes keep the record of that period, and the run does not fail.
Result<> repairIndex(Rollout &run);
/// Locks the inspected nodes, and has the events indexed again that the search index may lack.
/// Fails if the product cannot do that, or if a shard is closed.
Result<> reindexOnRequest(Rollout &run);

// The phases of serverphases.cpp, which start, stop and restart servers.

/// Reads the state of all nodes, and leaves those out of the run that cannot be used.
Result<> inspectServers(Rollout &run);
Result<> scheduleServers(Rollout &run);
/// Derives the outcome from the nodes' progress. The diagnosis counts too if the whole cluster
/// should be running now, or if the restart of one node has left a fault that needs a full stop.
Result<> judgeServers(Rollout &run);

} // namespace das
