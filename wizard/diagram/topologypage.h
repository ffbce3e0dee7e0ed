#pragma once

#include "page/planpage.h"

namespace das {

class PlanDrawing;

/// The page that shows the drawing of the plan.
class TopologyPage : public PlanPage {
    Q_OBJECT

public:
    explicit TopologyPage(PlanSession &session);

    StepStatus status() const override;
    QString helpText() const override;
    void testConnections() override;
    void focusConnectionTestButton() override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    PlanDrawing *m_drawing;
};

} // namespace das
