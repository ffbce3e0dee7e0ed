#pragma once

#include "operate/rollout/schedule.h"
#include "setup/output/bundle.h"
#include "setup/run/deployment.h"
#include "setup/run/runidentity.h"
#include "setup/script/nodeclient.h"

#include <algorithm>

namespace das {

/// The data that all stages of one deployment share, such as the connections, the nodes' state and
/// the schedule. The request and the callbacks must outlive the object.
struct DeploymentRun {
    DeploymentRun(DeploymentInput deploymentInput, const RunRequest &runRequest,
                  const RunCallbacks &runCallbacks);
    Q_DISABLE_COPY_MOVE(DeploymentRun)
    ~DeploymentRun() = default;

    DeploymentInput input;
    const RunRequest &request;
    const RunCallbacks &callbacks;
    RunIdentity identity; ///< Marks the run as active until `nodeClient` has disconnected.
    NodeClient nodeClient;
    QStringList skippedNodes = request.skippedNodes; ///< The nodes that take no part in the run.

    /// The state of the nodes at the time when the deployment's steps were planned.
    ClusterState clusterStateWhenScheduled;
    ClusterState state; ///< The latest state of each node.
    QList<KnownNode> formerNodes;
    NodeAgreement agreement;   ///< The comparison of the nodes' records before any change.
    QList<Baseline> baselines; ///< The newest files of the nodes that the run knows.
    Comparison comparison;
    /// The files that an undo restores, for display, by node ID.
    QHash<QString, QList<FileChange>> restoredFiles;
    Schedule schedule;
    QList<BundleFile> clusterDocuments; ///< The runbook and the other files that each folder gets.
    QStringList notes;                  ///< Translated sentences for the review.
    bool restsOnOneNode = false;        ///< True if a new node copies a password that others lack.
    bool createsDatabases = false;
    std::optional<InputStream> pack; ///< The product pack, if a node needs it.
    QStringList lockedNodes;         ///< The nodes on which this run has tried to take the lock.
    QStringList unreachableNodes;
    bool hasMadeAllChanges = false; ///< True once the last step of the schedule has succeeded.
    bool hasReleasedLocks = false;
    /// True if the nodes have recorded that the search index may lack the events from now on.
    bool hasOpenIndexGap = false;
    bool hasLostSparkApplication = false; ///< True if repairSpark() has not cured that loss.
    /// The receivers whose hosts can close the event ports. Empty without the consent of the user.
    QStringList guardedReceivers;
    int batchCount = 0; ///< The number of batches so far, which makes job IDs unique.
    DeploymentResult result;

    bool isUndo() const { return request.kind == DeploymentKind::Undo; }
    bool isCheckOnly() const { return request.kind == DeploymentKind::Check; }
    bool isControllingServers() const
    {
        return request.kind == DeploymentKind::Start || request.kind == DeploymentKind::Stop ||
               request.kind == DeploymentKind::Restart || request.kind == DeploymentKind::Reindex;
    }
    bool isFilesOnly() const { return changesOnlyFiles(request); }
    bool mayCloseEventPorts() const
    {
        return request.closesEventPorts || input.plan.cluster.closesEventPorts;
    }
    /// Returns true if the schedule has an `Action`, such as RestartServer, for a receiver.
    template <typename Action>
    bool isReceiverScheduledFor() const
    {
        return std::ranges::any_of(schedule.batches, [this](const StepBatch &batch) {
            return std::ranges::any_of(batch, [this](const NodeStep &step) {
                return std::holds_alternative<Action>(step.action) &&
                       nodeClient.node(step.node).roles.testFlag(Role::Receiver);
            });
        });
    }
    /// Returns the IDs of the plan's nodes that are not skipped.
    QStringList nodeIds() const;
    /// Returns true if no node has failed, and the user has neither declined nor stopped the run.
    /// A request to stop after the current step has no effect once the last step is done.
    bool canContinue();
    StopRequest stopRequest() const;
    /// Returns the options with which node.sh also restores edited files, if the user wants that,
    /// and with which an undo on this computer removes the folders that the deployment created.
    QStringList undoOptions(const QString &node) const;

    NodeProgress &progressForNode(const QString &node);
    /// Displays the progress text `activity`, such as "Checking...", for each of `nodes`, and
    /// clears the progress text of all other nodes.
    void showActivity(const QStringList &nodes, const QString &activity);
    /// Describes the other deployment that has locked a node, if there is one. Locks of ended runs
    /// from this computer do not count.
    std::optional<QString> otherLockHolder() const;
    /// Returns true if no other deployment has locked a node, or if the user agrees to take its
    /// locks over. Otherwise, the run is declined.
    bool confirmTakeOver();
    void fail(const QString &node, const NodeFailure &failure);
    /// Inspects `nodes` and updates `state`. A node that cannot be inspected is marked as failed.
    void inspect(const QStringList &nodes);
    /// Sets `agreement` from `state`, which must have just been inspected. A cluster without an ID
    /// gets a new one, except in local folders. Nodes are marked as failed if it is unknown which
    /// cluster the plan means.
    void identifyCluster();
    /// Warns of each node of another cluster. An undo also skips them.
    void reportForeignNodes();
    /// Leaves the nodes of other clusters out of the run, so that they are not even locked.
    void skipForeignNodes();

private:
    SignInCallbacks signInCallbacks();
    NodeAccess nodeAccess();

    bool m_isTakeOverConfirmed = false;
};

/// Returns the error for a running node that is not in the same cluster as the node `member`.
NodeFailure notInClusterFailure(const QString &member);

/// Restarts each running indexer that has dropped out of the cluster's group of indexers, one at a
/// time (facts: clustering, analytics groups). Such indexers are found in the logs of the indexers
/// and of the nodes `observerNodes`.
///
/// If two restarts do not help, the node is marked as failed, but its files are not rolled back.
void rejoinDroppedIndexers(DeploymentRun &run, const QStringList &observerNodes);

/// Appends `lines` to the history of each locked node. A node that fails is left out, because the
/// record of any one node suffices.
void recordInHistory(DeploymentRun &run, const QString &lines);

/// Records on the nodes that the search index may lack the events from now on, if a receiver was
/// running. This function must be called before a server starts or stops.
void recordBeginningOfIndexGap(DeploymentRun &run);

/// Asks Spark's masters for their state. If one is taking over, the function waits for the result.
void observeSettledSpark(DeploymentRun &run);

/// Adds to `review` the steps with which the run repairs Spark and the search index at its end.
void addRepairsToReview(Review &review, const DeploymentRun &run);

/// Runs one batch of parallel steps, and checks the cluster after it.
void runBatch(DeploymentRun &run, const StepBatch &batch);

/// Runs the scheduled batches of parallel steps, and checks the cluster between them. Stops at the
/// first batch in which a node fails.
void runBatches(DeploymentRun &run);

/// Releases the lock on all nodes that can be reached. If `isFinished` is true, their history
/// records that the deployment, the undo or the restart has ended. Returns the failure of each node
/// that may still be locked, by node ID.
QMap<QString, NodeFailure> unlockNodes(DeploymentRun &run, bool isFinished);

enum class BundleContents : quint8 {
    All,
    ForCheck, ///< Only what "node.sh install --check" needs, which is no file with a password.
};

/// Returns the bundle with the pending changes of `node`, as a tar archive. It exists only in
/// memory.
QByteArray bundleArchive(const DeploymentRun &run, const QString &node, RestartNeed restartNeed,
                         BundleContents contents = BundleContents::All);

} // namespace das
