#pragma once

#include "base/support/text.h"
#include "setup/output/bundle.h"
#include "setup/run/deployment.h"
#include "setup/run/logging.h"
#include "setup/run/runidentity.h"
#include "setup/run/scheduleoutline.h"
#include "setup/script/nodeclient.h"

namespace das {

/// The data that the phases of one run share. Each way to deploy derives from it, and adds its
/// connection to the nodes and its own steps. The request and the callbacks must outlive the
/// object.
struct DeploymentRun {
    DeploymentRun(DeploymentInput deploymentInput, const RunRequest &runRequest,
                  const RunCallbacks &runCallbacks);
    Q_DISABLE_COPY_MOVE(DeploymentRun)
    virtual ~DeploymentRun() = default;

    DeploymentInput input;
    const RunRequest &request;
    const RunCallbacks &callbacks;
    RunIdentity identity; ///< Marks the run as active until client() has disconnected.
    QStringList skippedNodes = request.skippedNodes; ///< The nodes that take no part in the run.
    Readiness readiness = request.readiness; ///< Includes the passwords that the run has tried.

    Installations installed;              ///< The latest state of each node.
    Installations installedWhenScheduled; ///< The state from which the steps were planned.
    NodeAgreement agreement;   ///< The comparison of the nodes' records before any change.
    QList<Baseline> baselines; ///< The newest files of the nodes that the run knows.
    Comparison comparison;
    /// The files that an undo restores, for display, by node ID.
    QHash<QString, QList<FileChange>> restoredFiles;
    ScheduleOutline outline;
    QList<BundleFile> clusterDocuments; ///< The runbook and the other files that each folder gets.
    /// The changes of the folders, oldest first, with that of this run. Empty in other runs.
    QList<ClusterChange> folderChanges;
    QStringList notes;               ///< Translated sentences for the review.
    bool restsOnOneNode = false;     ///< True if a new node copies a password that others lack.
    std::optional<InputStream> pack; ///< The product pack, if a node needs it.
    QStringList lockedNodes;         ///< The nodes on which this run has tried to take the lock.
    QStringList unreachableNodes;
    bool hasMadeAllChanges = false; ///< True once the last step of the schedule has succeeded.
    bool hasReleasedLocks = false;
    bool removesCreatedFolders = false; ///< True if an undo removes the folders that it empties.
    DeploymentResult result;

    virtual NodeClient &client() = 0;
    /// Inspects the nodes of nodeIds(), and identifies their cluster.
    virtual void inspectAll() = 0;
    /// Returns true if `node` has stored the plan of this run, so that it needs no new record.
    virtual bool hasStoredPlan(const QString &node) const = 0;
    /// Returns true if the user database is known to have another administrator's password already.
    virtual bool hasOtherAdminPassword() const { return false; }
    /// Returns further options for the steps that are sent next.
    virtual QStringList takeBatchOptions() { return {}; }
    /// Returns the name under which the nodes record this run, so that its repetition can finish it
    /// (see resumption.h). Returns an empty string if the run needs no such record.
    virtual QString operationName() const;

    bool isUndo() const { return request.kind == DeploymentKind::Undo; }
    /// Returns the IDs of the plan's nodes that are not skipped.
    QStringList nodeIds() const;
    /// Returns true if no node has failed, and the user has neither declined nor stopped the run.
    /// A request to stop after the current step has no effect once the last step is done.
    bool canContinue();
    /// Returns the untranslated name of the run's status, for the log.
    QString statusName() const;
    StopRequest stopRequest() const;
    /// Returns true if a command that is under way must end. Before the first node is locked,
    /// nothing has been changed, so any stop request has that effect. Later, only StopRequest::Now
    /// has.
    bool shouldCancelCommands() const;
    /// Returns the options with which node.sh also restores edited files, if the user wants that,
    /// and with which it removes the folders that the deployment created.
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
    /// Updates `installed`, and marks the node as failed if it could not be inspected.
    void recordInspection(const NodeInstallation &node);
    /// Sets `agreement` from `installed`, which must have just been inspected. Nodes are marked as
    /// failed if it is unknown which cluster the plan means.
    void identifyCluster(NodePlace place);
    /// Warns of each node of another cluster. An undo also skips them.
    void reportForeignNodes();
    /// Leaves the nodes of other clusters out of the run, so that they are not even locked.
    void skipForeignNodes();

private:
    bool m_isTakeOverConfirmed = false;
};

/// One stage of a run: the title that the user sees meanwhile, and the function that performs it.
///
/// A phase reports a problem on a node with DeploymentRun::fail(), and fails itself for a problem
/// on this computer. In both cases, the remaining phases are skipped.
template <typename Run>
struct Phase {
    const char *title;
    std::function<Result<>(Run &run)> perform;
};

inline constexpr const char *kInspecting = QT_TRANSLATE_NOOP("das", "Inspecting the nodes");
inline constexpr const char *kComparing = QT_TRANSLATE_NOOP("das", "Comparing the files");
inline constexpr const char *kReviewing = QT_TRANSLATE_NOOP("das", "Reviewing the changes");
inline constexpr const char *kConfiguring = QT_TRANSLATE_NOOP("das", "Configuring the nodes");

template <typename Run>
Result<> runPhases(Run &run, const QList<Phase<Run>> &phases)
{
    for (const Phase<Run> &phase : phases) {
        if (!run.canContinue())
            break;
        if (run.callbacks.reportPhase)
            run.callbacks.reportPhase(Text::tr(phase.title));
        const LoggedTask task(lcRun(), u"phase \"%1\""_s.arg(QString::fromUtf8(phase.title)));
        if (Result<> finished = phase.perform(run); !finished)
            return task.logged(finished);
        task.logResult(run.statusName());
    }
    return {};
}

} // namespace das
