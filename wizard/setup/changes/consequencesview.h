#pragma once

#include "setup/changes/nextsteps.h"

#include <QWidget>

class QLabel;

namespace das {

class ChipRow;
class SecondaryLabel;
struct ClusterPlan;
struct Review;

/// Shows what a change means for the servers: the order of their restarts, the other actions of the
/// run, and its remarks.
class ConsequencesView : public QWidget {
    Q_OBJECT

public:
    ConsequencesView();

    /// Shows `nextSteps` and the consequences of `review`, and hides the view if there are none.
    void showReview(const Review &review, const ClusterPlan &plan, const NextSteps &nextSteps);

private:
    QLabel *m_heading;
    SecondaryLabel *m_restartLabel;
    ChipRow *m_restartOrder;
    CheckList *m_steps;
    CheckList *m_remarks;
};

} // namespace das
