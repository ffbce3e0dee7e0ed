#pragma once

#include "setup/output/handover.h"

#include <QWidget>

class QLineEdit;

namespace das {

class CauseList;
class PlanSession;
struct Review;

/// The top of the Review page's panel. It says what a change costs, and takes its reason.
class CostView : public QWidget {
    Q_OBJECT

public:
    explicit CostView(PlanSession &session);

    /// Shows the costs of `work`, which people do, or else those of the run that has `review`.
    void refresh(const std::optional<RemainingWork> &work, const Review &review);

private:
    PlanSession &m_session;
    CauseList *m_costs;
    QLineEdit *m_reason;
};

} // namespace das
