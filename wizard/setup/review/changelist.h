#pragma once

#include "frame/widgets/checklist.h"

namespace das {

class PlanSession;
struct Review;

/// Lists what changes on nodes that are deployed already. A changed setting has a link that gives
/// the plan the deployed value back.
class ChangeList : public CheckList {
    Q_OBJECT

public:
    explicit ChangeList(PlanSession &session);

    void showReview(const Review &review);

private:
    CheckAction discardAction(const ClusterPlan &deployedPlan, const QString &key);

    PlanSession &m_session;
};

} // namespace das
