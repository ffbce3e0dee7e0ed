#pragma once

#include "frame/page/planpage.h"
#include "operate/ssh/hostaccess.h"
#include "setup/deploy/deploypanel.h"
#include "setup/output/clusterchange.h"

class QPushButton;

namespace das {

/// Lists the deployments that are in effect on the nodes and in the folders on this computer, as
/// `das-setup undo --list` does, and offers to undo the newest one. It also lists the sets of
/// bundles.
class HistoryPage : public PlanPage {
    Q_OBJECT

public:
    HistoryPage(PlanSession &session, HostAccess &access);

    StepStatus status() const override { return {.state = StepState::NotVisited}; }
    bool hasFooter() const override { return false; }
    QString helpText() const override;

signals:
    /// Asks the window to show the undo `request` on the Review page.
    void undoRequested(const das::RunRequest &request, bool isInFolders);

protected:
    void load(const ClusterPlan &plan) override;
    void hideEvent(QHideEvent *event) override;

private:
    /// The deployments that were read from each place. A place that was not asked has no value.
    struct Histories {
        std::optional<DeploymentResult> ofNodes;
        std::optional<DeploymentResult> ofFolders;
        QList<ClusterChange> bundleSets;
    };

    RunRequest requestForFolders(DeploymentKind kind) const;
    QString reasonNotToAskNodes() const;
    void readHistories(bool asksNodes);
    void showHistories(const Histories &histories);
    void showCards(const Histories &histories);

    HostAccess &m_access;
    DeployPanel *m_panel;
    QPushButton *m_undoButton;
    QWidget *m_list = nullptr;
    bool m_isNewestInFolders = false;
    std::optional<ClusterPlan> m_listedPlan; ///< The plan whose history the visible page shows.
    /// This member is declared last so that its worker thread ends before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
