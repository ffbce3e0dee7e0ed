#pragma once

#include <QWidget>

class QCheckBox;
class QLabel;

namespace das {

class CheckList;
class ChipRow;
class PlanSession;
class ReviewSummaryView;
struct Review;

/// Shows what a deployment will change on nodes that are deployed already, in which order their
/// servers restart, and what may be lost.
class ChangeSummary : public QWidget {
    Q_OBJECT

public:
    explicit ChangeSummary(PlanSession &session);

    void showReview(const Review &review);

private:
    QWidget *createLossBox();
    void showConsequences(const Review &review);
    void showLosses(const Review &review);

    PlanSession &m_session;
    CheckList *m_changes;
    QLabel *m_consequencesHeading;
    QLabel *m_restartLabel;
    ChipRow *m_restartOrder;
    ReviewSummaryView *m_remarks;
    QLabel *m_lossLabel;
    QCheckBox *m_closeEventPortsCheckBox = nullptr;
    QWidget *m_lossBox;
};

} // namespace das
