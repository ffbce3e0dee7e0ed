#pragma once

#include "deploy/review.h"
#include "page/planpage.h"

#include <QTimer>

class QLabel;
class QPushButton;

namespace das {

class ChangeSummary;
class ChangesView;
class NodeComparison;
class PlanDrawing;
class PlannedChanges;
struct ClusterPreview;

/// Shows what the next deployment will change: a summary above the drawing of the cluster. On
/// request, the diff of the pending changes takes the place of the drawing.
class ReviewPage : public PlanPage {
    Q_OBJECT

public:
    explicit ReviewPage(PlanSession &session);

    StepStatus status() const override;
    bool goToNextItem(bool forward) override;
    QString helpText() const override;
    void testConnections() override;
    QString reasonNotReady() const override;
    QString nextButtonText() const override;
    /// Emits deploymentConfirmed() and returns false if the page offers a deployment.
    bool validatePage() override;

signals:
    void deploymentConfirmed(const das::Review &review);

protected:
    void load(const ClusterPlan &plan) override;
    void showEvent(QShowEvent *event) override;

private:
    QWidget *createMissingDriversRow();
    const ClusterPreview *shownPreview() const;
    bool offersDeployment() const;
    void handlePendingChanges();
    void setDiffShown(bool isShown);

    PlannedChanges &m_changes;
    NodeComparison *m_comparison;
    ChangeSummary *m_summary;
    PlanDrawing *m_clusterDiagram;
    ChangesView *m_changesView;
    QPushButton *m_toggleDiffButton;
    /// The preview that m_changesView has. It is only compared, to detect that another one is due.
    const ClusterPreview *m_previewInView = nullptr;
    QLabel *m_missingDriversLabel = nullptr;
    QTimer m_doubleClickGuard; ///< Keeps the click that has opened the page from also deploying.
};

} // namespace das
