#pragma once

#include "deploy/deployment.h"
#include "deploy/deploytarget.h"
#include "deploy/interruptionmarker.h"
#include "deploy/sshfields.h"
#include "session/deploymentstate.h"

#include <QFutureWatcher>

namespace das {

class DiagramView;
class NodeCheckRun;
class NodeProgressModel;

/// Deploys to the nodes over SSH, and undoes such a deployment, as the command line does.
///
/// deploy() runs in a worker thread, where its confirmation callbacks cannot show a dialog. The
/// callbacks therefore answer "no", which ends the run. This class then asks the user. If the user
/// agrees, the callbacks answer "yes" in the next run.
class SshDeployTarget : public DeployTarget {
    Q_OBJECT

public:
    SshDeployTarget(PlanPage &page, PlanSession &session);
    ~SshDeployTarget() override;

    /// Asks for confirmation, and then undoes the last deployment of `plan` on its nodes.
    void restoreNodes(const ClusterPlan &plan);

    /// Returns the diagram that shows the progress of the nodes. The page owns the widget.
    DiagramView *progressDiagram() const { return m_progressDiagram; }

    SshFields *fields() override { return m_fields; }
    PlanTable *table() override { return m_table; }
    void refresh() override;
    QString reasonNotReady() const override;
    QList<Risk> risks() const override;
    DeployMessage readyMessage() const override;
    void handleFixButtonClick() override;
    void handleSecondaryButtonClick() override;
    QString nextButtonText() const override;
    void confirm(const std::function<void(bool)> &answer) override;
    void start() override;
    void stop() override;
    QString showProgress(int completedCount) override;
    QString stopButtonToolTip() const override;
    QString progressDetail() const override;
    int count() const override;

private:
    /// The confirmations that the last deployment run needed, and that the user has yet to give.
    struct PendingConfirmations {
        /// The person who started an earlier deployment to these nodes that has not finished. Empty
        /// if there is no such deployment.
        QString unfinishedDeploymentAuthor;
        std::optional<Review> review;
        /// A risk that the deployment has found although the node check did not.
        std::optional<Risk> newRisk;
    };

    DeploymentOptions takeOptionsForNextDeployment();
    QSet<QString> filesShownToUser() const;
    void showNodeProgress(const QList<NodeProgress> &nodes);
    void finish();
    void handleStoppedOrFailedDeployment(const DeploymentResult &result, DeploymentKind kind);
    void confirmRestore();
    DeployMessage pendingConfirmationMessage() const;
    void showLog(int row);
    void scrollToFailedNode();
    bool canCheckNodes() const;
    DeployMessage unfinishedDeploymentWarning(const QString &unfinishedDeploymentAuthor) const;
    DeployMessage deployedMessage() const;
    DeployMessage restoredMessage() const;
    DeployMessage stoppedMessage() const;
    DeployMessage failureMessage(const NodeProgress &node) const;
    QString restoreOrRecheckButtonText() const;
    /// Returns true if the deployment has found running servers, and therefore does a rolling
    /// update.
    bool isClusterAlreadyRunning() const;
    /// Returns the number of nodes that a rolling update of the running cluster changes.
    int rollingUpdateNodeCount() const;
    int countNodesThatReachedStep(DeploymentStep step) const;

    NodeProgressModel *m_model;
    NodeCheckRun *m_nodeCheck;
    SshFields *m_fields;
    PlanTable *m_table;
    DiagramView *m_progressDiagram;
    /// The plan whose deployment is to be undone. If it is not set, the session's plan is used.
    std::optional<ClusterPlan> m_planToRestore;
    /// Whether the current or next run deploys the plan or undoes a deployment.
    DeploymentKind m_kind = DeploymentKind::Deploy;
    bool m_canRestore = false; ///< True if the last run has left changes that can be undone.
    bool m_hasShownRestartOrder = false; ///< True if the user has seen which servers will restart.
    /// The person who started another, unfinished deployment to these nodes. It is set once the
    /// user has agreed to replace that deployment.
    QString m_authorOfDeploymentToReplace;
    /// The questions for the user that came up during the last deployment run. The worker thread
    /// writes this member, so read it only while no run is in progress.
    PendingConfirmations m_pendingConfirmations;
    /// The files, as "node: path", that the deployment must change although the Review page did not
    /// list them.
    QStringList m_unreviewedFiles;
    int m_countOfNodesToRemove = 0; ///< Nodes that the next run removes from the cluster.
    QString m_resumeAtNodeId;       ///< The node at which a stopped deployment resumes.
    QString m_deploymentPhaseTitle; ///< The title of the deployment's current phase.
    InterruptionMarker m_deploymentInProgressMarker;
    QFutureWatcher<Result<DeploymentResult>> m_watcher;
};

} // namespace das
