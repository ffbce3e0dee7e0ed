#pragma once

#include "deploy/deployment.h"
#include "deploy/deploytarget.h"
#include "deploy/interruptionmarker.h"
#include "page/clustertasks.h"

class QCheckBox;

namespace das {

class DiagramView;
class NodeCheckRun;
class NodeProgressModel;

/// Deploys to the nodes over SSH, and undoes such a deployment, as the command line does.
///
/// The run asks its questions in dialogs, and waits for the answers (see InteractiveRun).
class SshDeployTarget : public DeployTarget {
    Q_OBJECT

public:
    SshDeployTarget(PlanPage &page, PlanSession &session);

    /// Starts to undo the last deployment. The run shows its review before it changes anything.
    void undoLastDeployment();
    /// Starts the deployment that the user has confirmed as `review`. The run checks the hosts
    /// itself, and asks again if it finds a risk or anything that `review` does not show.
    void deployReviewed(const Review &review);

    /// Returns the diagram that shows the progress of the nodes. The page owns the widget.
    DiagramView *progressDiagram() const { return m_progressDiagram; }

    QWidget *fields() override { return m_fields; }
    PlanTable *table() override { return m_table; }
    void refresh() override;
    QString reasonNotReady() const override;
    QList<Risk> risks() const override;
    QStringList missingPasswords() const override { return {}; }
    bool requiresOfflineComparison() const override { return false; }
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
    void addFields();
    DeploymentOptions createRunOptions();
    void showNodeProgress(const QList<NodeProgress> &nodes);
    void finish(const DeploymentResult &result);
    void prepareNextRun(const DeploymentResult &result, DeploymentKind kind);
    void showLog(int row);
    int rowOfFailedNode() const;
    void scrollToFailedNode();
    bool canCheckNodes() const;
    /// Returns true if the deployment has found running servers, and therefore does a rolling
    /// update.
    bool isClusterAlreadyRunning() const;
    int countNodesThatReachedStep(DeploymentStep step) const;

    NodeProgressModel *m_model;
    NodeCheckRun *m_nodeCheck;
    QWidget *m_fields;
    QCheckBox *m_createDatabasesCheckBox = nullptr;
    QCheckBox *m_closeEventPortsCheckBox = nullptr;
    PlanTable *m_table;
    DiagramView *m_progressDiagram;
    /// Whether the current or next run deploys the plan or undoes a deployment.
    DeploymentKind m_kind = DeploymentKind::Deploy;
    bool m_canRestore = false;      ///< True if the last run has left changes that can be undone.
    QString m_resumeAtNodeId;       ///< The node at which a stopped deployment resumes.
    QString m_deploymentPhaseTitle; ///< The title of the deployment's current phase.
    std::optional<Review> m_confirmedReview; ///< Set only from deployReviewed() until start().
    InterruptionMarker m_deploymentInProgressMarker;
    /// This member is declared last so that its worker thread ends before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
