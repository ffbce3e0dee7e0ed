#pragma once

/// \file
/// Decides what a deployment or its undo does on each node, and in which order. These functions
/// contact no host. resources/node/operate/README.md shows the command for each action.

#include "operate/status/clusterstate.h"
#include "setup/review/pendingchanges.h"
#include "setup/run/resumption.h"
#include "setup/run/scheduleoutline.h"

#include <chrono>
#include <variant>

namespace das {

/// An action that only locks a node, so that no other deployment can change it at the same time.
struct LockNode {};
/// Installs the pending files, and unpacks the product pack first if necessary.
struct InstallFiles {
    RestartNeed restartNeed = RestartNeed::ThisServer;
};
struct StartServer {
    /// True for the first server of a stopped cluster. The deployment then waits only until its
    /// cluster port is open, because it may be unable to finish starting until other servers join.
    bool isFirstClusterMember = false;
    QString indexId = {}; ///< The search index ID to inherit from a replaced node, if any.
    /// True if the step ends only when the server has committed its artifacts to Subversion.
    bool makesFirstCommit = false;
    /// The nodes that start at the same time, and without which this start may never end.
    QStringList partnerIds = {};
    /// The node of the same batch whose cluster port must respond before this one is launched.
    /// Servers that start at the same moment can lose each other (facts: clustering, lost join).
    QString previousNodeId = {};
    /// The time after which this server is launched anyway, because the previous one may have
    /// failed.
    std::chrono::seconds latestLaunch = {};
};
struct StopServer {
    bool isPartOfFullStop = false; ///< True if no server of the cluster keeps running.
};
/// Stops the server, changes its files and starts it, as one job on the host.
struct RestartServer {
    /// The nodes that take over this node's roles during the restart.
    QStringList failoverNodeIds = {};
    /// Selects the files with which the server restarts:
    /// - An empty string installs the new files.
    /// - The name of a backup undoes all changes made after that backup.
    /// - "-" undoes all changes.
    QString restoreTo = {};
    bool keepsFiles = false; ///< True to restart with the current files, and to change none.
    /// The IDs of former indexers whose shards the node hands to the present ones meanwhile.
    QStringList releasedIndexIds = {};
    /// True for the first receiver if the second one restarts later, which makes it active again.
    bool awaitsTakeover = false;
};
/// An action that restarts a node that is missing from the cluster's group of indexers.
/// No files change. The action is never scheduled in advance; the deployment runs it when it
/// detects the dropout.
struct RejoinIndexGroup {};
/// An action that undoes all file changes made after the backup `restoreTo`. It neither stops nor
/// restarts the server.
struct RestoreFiles {
    QString restoreTo;
};
/// An action that stops the server, undoes all file changes made after the backup `restoreTo`, and
/// removes the system service.
struct RemoveNode {
    QString restoreTo;
    /// If false, a folder unpacked by a deployment is deleted.
    bool keepsInstallationFolder = false;
    /// True to start the server once more before the removal, so that it can hand its part of the
    /// search index to the other nodes.
    bool handsOverIndexShards = false;
};

using NodeAction = std::variant<LockNode, InstallFiles, StartServer, StopServer, RestartServer,
                                RejoinIndexGroup, RestoreFiles, RemoveNode>;

/// Returns the `restoreTo` member of `action`, which names the newest backup that is not undone.
/// Returns an empty string if the action restores no files.
QString backupNameToRestoreTo(const NodeAction &action);

/// Returns true if `action` changes the members of the cluster.
bool startsOrStopsServer(const NodeAction &action);

/// Returns true if `action` ends the server's process, even if it starts another one.
bool stopsServer(const NodeAction &action);

/// Returns the IDs of the two receivers that form the high-availability pair, or an empty list. The
/// publishers prefer the first one, so it must be the active one.
QStringList receiverPairOf(const ClusterPlan &plan);

struct NodeStep {
    QString node; ///< The name of the node, as in NodeState::node.
    NodeAction action;
};

/// A batch of deployment steps that run in parallel on different nodes. All have the same kind of
/// action. The cluster's health is checked before the next batch starts.
using StepBatch = QList<NodeStep>;

bool isPartOfFullStop(const StepBatch &batch);

struct Schedule : ScheduleOutline {
    /// The batches in order. The list is empty if there is nothing to do.
    QList<StepBatch> batches = {};
    QList<KnownNode> removedNodes = {};           ///< The nodes that leave the cluster's records.
    QList<KnownNode> unreachableFormerNodes = {}; ///< The nodes that could not be removed.
    bool stopsServers = false;    ///< True if a running server stops, even for a restart.
    bool stopsAllServers = false; ///< True if the whole cluster is down for a while.

    bool hasStep(const auto &condition) const
    {
        return std::ranges::any_of(batches, [&condition](const StepBatch &batch) {
            return std::ranges::any_of(batch, condition);
        });
    }
};

/// The input of schedule(), besides the plan and the cluster's state.
struct ScheduleInput {
    QList<PendingChanges> pending;
    /// The nodes that were deployed earlier but are no longer in the plan. Each is removed if
    /// examineFormerNode() finds that it is a member.
    QList<KnownNode> formerNodes = {};
    bool isRolling = false;          ///< The value of RolloutOptions::isRolling.
    bool givesUpFormerNodes = false; ///< The value of RolloutOptions::givesUpFormerNodes.
};

/// Returns the steps that make the cluster match the plan. Nodes that `state` lacks are skipped.
///
/// If a receiver, an analyzer or an indexer must restart, all servers stop and start again (facts:
/// event processing, full stop). Otherwise, and in a rolling deployment, new nodes start first,
/// then removed nodes stop, and then changed nodes restart one at a time. A new indexer inherits
/// the search index shards of a removed one.
///
/// While the Subversion repository lacks the pack's artifacts, the committing node starts or
/// restarts before all others, and they wait for its commit (facts: subversion, first commit).
///
/// If a database password changes, even a rolling deployment gets a full stop, because servers with
/// the old password would block the others (facts: databases, a changed password). The same applies
/// to the cluster domain and the membership settings, because a restarted server could not join the
/// others.
Schedule schedule(const ClusterPlan &plan, const ClusterState &state, const ScheduleInput &input);

/// Returns the steps that undo the last deployment. A server that ran before that deployment runs
/// again with its previous files, and a server that it added stops. If `interrupted` has the
/// records of an earlier undo, the steps only finish that one.
Schedule scheduleUndo(const ClusterPlan &plan, const ClusterState &state, bool isRolling,
                      const OperationRecords &interrupted = {});

/// Returns the steps that start those of `nodes` that are stopped, in the start order. If a single
/// server of a stopped cluster starts, the step ends as soon as others can join it.
Schedule scheduleStart(const ClusterPlan &plan, const ClusterState &state,
                       const QStringList &nodes);

/// Returns the steps that stop those of `nodes` that run, in the reverse of the start order.
Schedule scheduleStop(const ClusterPlan &plan, const ClusterState &state, const QStringList &nodes);

/// Returns the steps that stop all of `nodes`, and start them again. Fails if `state` lacks a node
/// that the others may need for their start. If `interrupted` is a restart of the same nodes that
/// has stopped each of them, the steps only finish it.
Result<Schedule> scheduleFullStop(const ClusterPlan &plan, const ClusterState &state,
                                  const QStringList &nodes, const OperationRecords &interrupted);

/// Returns the steps that start those of `nodes` that are stopped, and then restart the others one
/// at a time. Fails if the plan has other nodes for a role of a restarting node, but none of them
/// runs, or if the servers must restart together. If `interrupted` is a restart of the same nodes,
/// the servers that it has restarted are left alone, unless that is all of them.
Result<Schedule> scheduleRollingRestart(const ClusterPlan &plan, const ClusterState &state,
                                        const QStringList &nodes,
                                        const OperationRecords &interrupted);

/// Returns the state in which the steps of `schedule` leave the server of `node`.
OperationRecord::ServerGoal serverGoalOf(const Schedule &schedule, const QString &node);

} // namespace das
