#pragma once

#include "page/planpage.h"

namespace das {

class ChangesView;
class PlannedChanges;

/// Shows what the next deployment will change.
class ChangesPage : public PlanPage {
    Q_OBJECT

public:
    explicit ChangesPage(PlanSession &session);

    StepStatus status() const override;
    bool goToNextItem(bool forward) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;
    void showEvent(QShowEvent *event) override;

private:
    PlannedChanges &m_changes;
    ChangesView *m_changesView;
};

} // namespace das
