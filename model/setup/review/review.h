#pragma once

/// \file
/// Declares what the user sees before a run changes anything. `diff`, `deploy`, `bundle`, `undo`
/// and the window all show this value. The run then carries out exactly what it describes, and
/// node.sh refuses if a node has changed in the meantime.

#include "setup/change/baseline.h"
#include "setup/change/changeset.h"
#include "setup/review/deploymenthistory.h"
#include "setup/review/deploymentkind.h"
#include "setup/review/nodeprogress.h"
#include "setup/review/risk.h"

namespace das {

struct Comparison;

/// A change of the command that starts a server. That command selects the node's roles, and appears
/// in no diff, so every review names its change.
struct StartCommandChange {
    QString before; ///< Empty if the node was set up by hand, so that its command is unknown.
    QString after;

    /// Returns true if the command is known to differ from the present one.
    bool isCertain() const { return !before.isEmpty(); }
    /// Returns a translated sentence about the change on `node`.
    QString describe(const QString &node) const;
};

/// Describes the changes that a deployment or an undo makes to the files of one node.
struct NodeReview {
    /// The changes of the files. An undo has them only for the nodes that stay in the cluster.
    QList<FileChange> files = {};
    /// The paths of the deployed files that somebody has edited on the node since.
    QStringList editedPaths = {};
    /// The paths of the files in which the run overwrites an edited value.
    QStringList overwrittenPaths = {};
    std::optional<StartCommandChange> startCommand = {};
    /// True if the node gets its whole configuration, because it has none so far.
    bool isNew = false;
    BaselineKind baseline = BaselineKind::Node; ///< The files with which the plan was compared.
    QString peerId = {};                        ///< The node whose files a new node copies.
    QStringList notes = {};                     ///< Translated remarks on the node.
    QString refusalReason = {}; ///< The reason why the node cannot take its changes, if any.
    bool hasStoredPlan = false;
    /// True if the node needs a deployment even if no file differs: it has missed one, or has the
    /// IDs of another node.
    bool isOutOfStep = false;
    RestartNeed restartNeed = RestartNeed::None; ///< See PendingChanges::restartNeed().
    /// The risks that node.sh need not ask about once the user has confirmed the review. Their
    /// names are in change/settingrisks.h.
    QStringList coveredRisks = {};

    bool changesStartCommand() const { return startCommand && startCommand->isCertain(); }
};

/// The state of the nodes as it was observed, and what a run will do with them.
struct Review {
    DeploymentKind kind = DeploymentKind::Deploy;
    bool isFilesOnly = false;      ///< True if the run only changes folders on this computer.
    bool resumesOperation = false; ///< True if it only finishes an interrupted operation.
    QDateTime observedAt = {};
    /// The deployment that is in effect. For an undo, this is the one that is undone.
    std::optional<PastDeployment> lastDeployment = {};
    /// The set of zips, or the written folders, with which new bundles were compared, if any.
    std::optional<PastDeployment> earlierBundles = {};
    QList<SettingChange> settings = {};
    /// The keys of the `settings` that return to a value which a later deployment has replaced. If
    /// there are any, the plan may be older than the cluster.
    QStringList revertedKeys = {};
    /// The names of the passwords that change on nodes which have them already.
    QStringList changedPasswordNames = {};
    Passwords passwords = {}; ///< The passwords of all nodes.
    /// The age in days from which events will be deleted, if the run turns purging on or shortens
    /// that time. Otherwise 0.
    int newRetentionDays = 0;
    bool purgesSparkResults = false; ///< True if that purging covers all tables.
    QList<NodeProgress> nodes = {};  ///< The planned action of each node, in the order of the run.
    QMap<QString, NodeReview> filesByNode = {};
    QStringList notes = {}; ///< Translated sentences about what stays as it is.
    /// Translated tasks of other people, which must be done before the user confirms the run.
    QStringList tasksBeforeRun = {};
    /// Translated tasks for which the run waits when all servers have stopped.
    QStringList tasksInPause = {};
    /// Translated sentences about the repairs that follow the planned actions of the nodes.
    QStringList laterSteps = {};
    /// The number of nodes that stop because they are no longer in the plan.
    int removedNodeCount = 0;
    /// True if a node that is no longer in the plan cannot be reached, so that it can be given up.
    bool hasUnreachableFormerNodes = false;
    /// True if a node gets passwords or files for which only one other node vouches.
    bool restsOnOneNode = false;
    bool stopsServers = false;    ///< True if a running server stops, even for a restart.
    bool stopsAllServers = false; ///< True if the whole cluster is down for a while.
    /// A warning about the events and the state that a restart may lose, if there are any.
    QString eventLossWarning = {};
    /// A warning about the data of the nodes that get another installation folder, if any do.
    QString changedHomeWarning = {};
    /// A warning about Spark's sums if a server that may have run gets another time zone.
    QString timeZoneWarning = {};
    /// Translated sentences about the databases and the nodes that are replaced, and about the
    /// nodes that another cluster loses.
    QStringList replacementWarnings = {};
    /// The nodes whose files change under a running server that the run does not restart.
    QStringList unmanagedServers = {};
    QList<Risk> risks = {}; ///< The dangers that each need their own confirmation.
    /// The risks of change/settingrisks.h that question() asks about.
    QStringList settingRisks = {};
    /// If set, question() returns this translated text, which is empty if nothing is to be asked.
    std::optional<QString> ownQuestion = {};
    bool leavesFilesInPack = false; ///< True if `notes` names own files that no bundle carries.

    /// Returns true if a setting, a file, a start command or the set of nodes changes,
    /// or if a node is out of step.
    bool hasChanges() const;
    int changedFileCount() const;
    bool hasRefusedNodes() const;
    /// Returns translated sentences that say with which files the plan was compared.
    QString describeBaselines() const;
    /// Returns a translated sentence for each node on which an edited value is overwritten.
    QStringList describeOverwrittenEdits() const;
    /// Returns a translated line for each start command and each password that changes.
    QStringList describeChangesBesidesSettings() const;
    /// Returns a translated line for each of `tasksBeforeRun` and `tasksInPause`, with its time.
    QStringList describeTasks() const;
    /// Returns a translated paragraph for each thing that may be lost. A front end must show all of
    /// them before the user confirms.
    QStringList losses() const;
    /// Returns translated sentences about what else the user should know.
    QStringList remarks() const;
    /// Returns the review in plain words, as translated lines. The diffs are not included.
    QStringList summary() const;
    /// Returns the translated question with which the user confirms the run, or an empty string if
    /// the run stops no server and replaces nobody's work. It leaves out the `accepted` risks.
    QString question(const QList<Risk> &accepted = {}) const;
    /// Returns the translated text of a check box if a click on "Deploy" is not enough: the run
    /// removes a node, or changes an edited file or one in use. Returns an empty
    /// string otherwise.
    QString consent() const;
    /// Returns true if a user who has confirmed `shown` need not be asked about this review. Both
    /// must say the same and have the same diffs.
    bool isCoveredBy(const Review &shown) const;
};

/// Adds to `review` everything that follows from the files of the nodes of `comparison`. Every way
/// to deploy gets its changes, warnings and risks from this function.
void addComparison(Review &review, const DeploymentInput &input, const Installations &state,
                   const NodeAgreement &agreement, const Comparison &comparison);

/// Returns a translated warning if the receivers of `plan` can return to an old state when they
/// restart, and otherwise an empty string.
QString describeOldState(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the deployments that are in effect on the nodes of `plan`.
QList<PastDeployment> historyOfPlanNodes(Installations state, const ClusterPlan &plan);

/// Adds to `review` what an undo to the backup `restoreTo` changes on the node that has `state`.
/// `files` are the restored files, and `history` is the result of historyOfPlanNodes().
void addRestoredNode(Review &review, const ProductProfile &profile, const NodeInstallation &state,
                     const QString &restoreTo, const QList<FileChange> &files,
                     const QList<PastDeployment> &history);

/// Adds to `review` the risks of the settings that an undo to the backup `restoreTo` changes on the
/// node that has `state`.
void addRisksOfUndo(Review &review, const NodeInstallation &state, const QString &restoreTo);

} // namespace das
