#pragma once

#include "deploy/deployment.h"
#include "page/planpage.h"

class QLabel;
class QPushButton;

namespace das {

class ClusterPanel;
class DiagramView;
class ElidedLabel;
class LiveCluster;
class StateIcon;
class VerdictBar;

/// The wizard's last page. It shows the live state of each node in a diagram of the cluster.
class ClusterPage : public PlanPage {
    Q_OBJECT

public:
    explicit ClusterPage(PlanSession &session);

    StepStatus status() const override;
    QString helpText() const override;
    /// Selects the next node that has an error or a warning.
    bool goToNextItem(bool forward) override;

protected:
    void load(const ClusterPlan &plan) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void addHeaderButtons();
    void addSummaryRow();
    void handleClusterChange();
    void showClusterSummary();
    void updateDiagram();
    void selectNewlyFailedNode();
    void showSelectedNodeDetails();
    void confirmAndRunNodeCommand(const QString &node, DeploymentKind command);
    void showLog(const QString &node, const QString &text);

    LiveCluster *m_cluster;
    QPushButton *m_openDashboardButton = nullptr;
    QPushButton *m_openConsoleButton = nullptr;
    QPushButton *m_sendTestEventButton = nullptr;
    StateIcon *m_summaryIcon = nullptr;
    QLabel *m_summaryHeadline = nullptr;
    ElidedLabel *m_summaryDetail = nullptr;
    QPushButton *m_checkStatusButton = nullptr;
    VerdictBar *m_verdictBar = nullptr;
    DiagramView *m_diagramView;
    ClusterPanel *m_detailsPanel = nullptr;
    StepStatus m_lastEmittedStepStatus;
    QStringList m_failedNodes; ///< The nodes that had an error at the previous status check.
};

} // namespace das
