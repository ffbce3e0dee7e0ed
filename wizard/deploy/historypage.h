#pragma once

#include "deploy/deployment.h"
#include "deploy/deploymentkind.h"
#include "deploy/deploypanel.h"
#include "page/clustertasks.h"
#include "page/planpage.h"

class QCheckBox;
class QPushButton;
class QTabBar;

namespace das {

class ClusterRun;

/// Lists the deployments that are in effect, as `das-setup undo --list` does, and undoes the last
/// one. The page reads them from the nodes, or from the installation folders on this computer.
class HistoryPage : public PlanPage {
    Q_OBJECT

public:
    explicit HistoryPage(PlanSession &session);

    StepStatus status() const override;
    bool hasFooter() const override { return false; }
    bool blocksNavigation() const override;
    void stopRun() override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;
    void hideEvent(QHideEvent *event) override;

private:
    QStringList nodesWithoutFolder() const;
    void showChosenPlace();
    RunRequest createRequest(DeploymentKind kind) const;
    void readHistory(const std::optional<DeployMessage> &resultOfUndo = {});
    DeployMessage messageForHistory(const DeploymentResult &result) const;
    void showHistory(const QList<PastDeployment> &history, const DeployMessage &message);
    void showProgress();

    ClusterRun *m_undo;
    DeployPanel *m_panel;
    QPushButton *m_undoButton;
    QCheckBox *m_restoreEditedCheckBox;
    QTabBar *m_placeTabs; ///< Chooses between the hosts and the folders, if the plan has both.
    QWidget *m_list = nullptr;
    std::optional<ClusterPlan> m_listedPlan; ///< The plan whose history the visible page shows.
    /// This member is declared last so that its worker thread ends before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
