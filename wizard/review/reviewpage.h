#pragma once

#include "page/planpage.h"

class QLabel;
class QPushButton;

namespace das {

class ChangesView;
class PlanDrawing;
class PlannedChanges;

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

protected:
    void load(const ClusterPlan &plan) override;
    void showEvent(QShowEvent *event) override;

private:
    QWidget *createMissingDriversRow();
    void handlePendingChanges();
    void setDiffShown(bool isShown);

    PlannedChanges &m_changes;
    PlanDrawing *m_clusterDiagram;
    ChangesView *m_changesView;
    QPushButton *m_toggleDiffButton;
    QLabel *m_missingDriversLabel = nullptr;
};

} // namespace das
