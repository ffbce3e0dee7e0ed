#pragma once

#include "frame/page/planpage.h"
#include "frame/widgets/checklist.h"
#include "operate/ssh/hostaccess.h"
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

    StepStatus status() const override { return {.state = State::NotChecked}; }
    bool hasFooter() const override { return false; }
    QString helpText() const override;
    /// Shows the `outcome` of a successful undo above the list, from when the page opens until the
    /// user leaves it.
    void showUndoResult(const Outcome &outcome);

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
    void showSource(bool wasRead);
    QList<CheckRow> noticesFor(const std::optional<DeploymentResult> &newest, bool isListEmpty);
    void showLists(const QList<CheckRow> &notices, const QList<CheckRow> &rows);
    QList<CheckRow> rowsForHistories(const Histories &histories, const QDateTime &timeToUndo);
    CheckAction undoAction();

    HostAccess &m_access;
    QPushButton *m_readButton;
    CheckList *m_noticeList;
    CheckList *m_list;
    QList<CheckRow> m_undoResult;
    bool m_isNewestInFolders = false;
    std::optional<ClusterPlan> m_listedPlan; ///< The plan whose history the visible page shows.
    /// This member is declared last so that its worker thread ends before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
