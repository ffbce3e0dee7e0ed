#pragma once

#include "cluster/clusterinspector.h"
#include "deploy/ansiblerunner.h"
#include "deploy/deployment.h"
#include "deploy/runidentity.h"
#include "deploy/schedule.h"

namespace das {

/// The data that all stages of one deployment share, such as the SSH session, the nodes' state and
/// the schedule. `runOptions` must outlive the object.
struct DeploymentRun {
    DeploymentRun(DeploymentInput clusterWork, const DeploymentOptions &runOptions,
                  SshAccess access, HostSettings hostSettings);
    Q_DISABLE_COPY_MOVE(DeploymentRun)
    ~DeploymentRun() = default;

    DeploymentInput work;
    const DeploymentOptions &options;
    HostSettings settings;
    SshSession ssh;
    ClusterInspector inspector;
    AnsibleRunner ansible{ssh};
    RunIdentity identity;

    ClusterState clusterStateAtReview; ///< The state from which the schedule was made.
    ClusterState state;                ///< The latest state of each node.
    QList<KnownNode> formerNodes;
    QHash<QString, PendingChanges> pending; ///< The pending changes, by node ID.
    Schedule schedule;
    QStringList lockedNodes; ///< The nodes on which this run has tried to take the lock.
    QStringList unreachableNodes;
    bool hasReleasedLocks = false;
    bool closesEventPorts = false; ///< True if the user allows the temporary firewall rule.
    int batchCount = 0;            ///< The number of batches so far, which makes job IDs unique.
    DeploymentResult result;

    bool isUndo() const { return options.kind == DeploymentKind::Undo; }
    bool isCheck() const
    {
        return options.kind == DeploymentKind::Check ||
               options.kind == DeploymentKind::CheckLocally;
    }
    /// Returns the IDs of the plan's nodes that are not skipped.
    QStringList nodeIds() const;
    /// Returns true if no node has failed, and the user has neither declined nor stopped the run.
    bool canContinue();
    StopRequest stopRequest() const;

    NodeProgress &progressOf(const QString &node);
    /// Displays the progress text `activity`, such as "Checking...", for each of `nodes`, and
    /// clears the progress text of all other nodes.
    void showActivity(const QStringList &nodes, const QString &activity);
    void fail(const QString &node, const NodeFailure &failure);
    /// Inspects `nodes` and updates `state`. A node that cannot be inspected fails.
    void inspect(const QStringList &nodes);

private:
    SignInQuestions signInQuestions();
};

/// Returns the error for a running node that is not in the same cluster as the node `member`.
NodeFailure notInClusterFailure(const QString &member);

/// Restarts each running indexer that has dropped out of the indexers' cluster group, one at a time
/// (facts: clustering, analytics groups). The logs of the nodes `witnesses` are also searched for
/// such indexers. If two restarts do not help, the node is marked as failed and keeps its files.
/// The function itself fails only if Ansible cannot be run.
Result<> rejoinDroppedIndexers(DeploymentRun &run, const QStringList &witnesses);

/// Runs the scheduled batches of parallel steps, and checks the cluster between them. Stops
/// at the first batch in which a node fails. The function itself fails only if Ansible cannot be
/// run.
Result<> runBatches(DeploymentRun &run);

/// Releases the lock on all nodes that can be reached. If `isFinished` is true, their history
/// records that the deployment is complete. Fails if Ansible cannot be run.
Result<> unlockNodes(DeploymentRun &run, bool isFinished);

} // namespace das
