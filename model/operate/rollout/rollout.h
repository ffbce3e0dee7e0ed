#pragma once

#include "operate/rollout/deployonhosts.h"
#include "operate/rollout/eventports.h"
#include "operate/rollout/schedule.h"
#include "operate/status/hostclient.h"
#include "setup/output/pause.h"
#include "setup/run/deploymentrun.h"
#include "setup/services/probe.h"

namespace das {

/// The passwords that must still change on their servers, which happens while the nodes are
/// stopped.
struct AwaitedPasswords {
    QStringList names = {};
    ProbeInput present = {}; ///< The plan, with the passwords that the running nodes have.
    ProbeInput next = {};
};

/// A run on the hosts of the nodes, which also observes, starts and stops their servers. The
/// options must outlive the object.
struct Rollout final : DeploymentRun {
    Rollout(const DeploymentInput &deploymentInput, const RunRequest &runRequest,
            const RolloutOptions &rolloutOptions, const RunCallbacks &runCallbacks,
            std::optional<HostOperation> hostOperation = {});

    const std::optional<HostOperation> operation; ///< Set in a run of operateHosts().
    const RolloutOptions &options;
    HostClient hosts;
    QHash<QString, NodeObservation> observations; ///< The latest one of each node in `installed`.
    ClusterState stateWhenScheduled;              ///< The state from which the steps were planned.
    Schedule schedule;
    QList<KnownNode> formerNodes;
    int batchCount = 0; ///< The number of batches so far, which makes job IDs unique.
    bool createsDatabases = false;
    /// True if the nodes have recorded that the search index may lack the events from now on.
    bool hasOpenIndexGap = false;
    bool isPaused = false; ///< True from the first stop of a full stop until its last start.
    AwaitedPasswords awaitedPasswords;
    std::optional<Pause> awaitedCopies; ///< Set if the run will wait for its tasks.
    EventPorts eventPorts{*this};
    QList<Risk> hostRisks; ///< The risks that the host check has found.
    // The following members become those of the RolloutResult.
    QString indexReport;
    bool hasIndexGap = false;
    ClusterDiagnosis diagnosis;
    QHash<QString, HostCheck> hostChecks;
    QHash<QString, NodeFailure> databaseRefusals;

    NodeClient &client() override { return hosts; }
    void inspectAll() override;
    bool hasStoredPlan(const QString &node) const override;
    bool hasOtherAdminPassword() const override;
    QStringList takeBatchOptions() override;
    QString operationName() const override;

    bool isCheckOnly() const { return operation == HostOperation::Check; }
    bool isControllingServers() const { return operation && !isCheckOnly(); }
    /// Returns true if no node had been deployed or started when the steps were planned.
    bool isNewCluster() const;

    /// Returns the latest installation and observation of each node.
    ClusterState state() const;
    void record(const NodeState &node);
    /// Inspects and records `nodes`. A node that cannot be inspected is marked as failed.
    void inspect(const QStringList &nodes);
    /// Inspects and records `nodes`. Those that do not respond do not fail the run.
    void refresh(const QStringList &nodes);
    /// Identifies the cluster of the inspected nodes, and gives it an ID if it has none.
    void identifyOrCreateCluster();
    void setSchedule(const Schedule &scheduled);
    /// Appends translated sentences to the warning of the result.
    void addWarning(const QString &sentences);

private:
    NodeAccess nodeAccess();
    bool trustHostKeys(const QList<HostKey> &keys);
};

/// Returns the error for a running node that is not in the same cluster as the node `member`.
NodeFailure notInClusterFailure(const QString &member);

/// Restarts each running node that is missing from the cluster's group of indexers, one at a
/// time (facts: clustering, analytics groups). Such nodes are found in the logs of the indexers
/// and of the nodes `observerNodes`.
///
/// If two restarts do not help, the node is marked as failed, but its files are not rolled back.
void rejoinIndexGroup(Rollout &run, const QStringList &observerNodes);

/// Appends `lines` to the history of each locked node. A node that fails is left out, because the
/// record of any one node suffices.
void recordInHistory(Rollout &run, const QString &lines);

/// Records on the nodes that the search index may lack the events from now on, if a receiver was
/// running. This function must be called before a server starts or stops.
void recordBeginningOfIndexGap(Rollout &run);

/// Adds to `review` whether the run has events indexed again at its end.
void addReindexingToReview(Review &review, const Rollout &run);

/// Runs one batch of parallel steps, and checks the cluster after it.
void runBatch(Rollout &run, const StepBatch &batch);

/// Runs one batch of parallel steps, records their results, and returns their outputs.
QList<NodeOutput> runAndRecordSteps(Rollout &run, const StepBatch &batch);

/// Gives `nodes` the files that they had before this run. It restarts no server.
void restorePreviousFiles(Rollout &run, const QStringList &nodes);

/// Inspects the failed `node`, and adds the state of its server to the advice that the user sees.
void appendServerStateToRemedy(Rollout &run, const QString &node);

} // namespace das
