#pragma once

#include "deploy/risk.h"

#include <QDialog>

class QCheckBox;
class QPushButton;

namespace das {

class ChangesView;
class ReviewSummaryView;
struct ReviewDiffs;
struct Review;

/// Asks the user to confirm what a run has found on the nodes. It shows the summary, the diffs on
/// request, and a check box for each risk. The dialog deletes itself when it is closed.
class ReviewDialog : public QDialog {
    Q_OBJECT

public:
    /// `preview` has the diffs of `review`. The user can accept only after selecting all `risks`.
    ReviewDialog(const Review &review, const ReviewDiffs &diffs, const QList<Risk> &risks,
                 QWidget *parent);

private:
    QLayout *createRiskRow(Risk risk);
    QLayout *createButtonRow(bool hasDiffs);
    void updateAcceptButton();
    void toggleChanges();

    ReviewSummaryView *m_summary;
    ChangesView *m_changesView;
    QPushButton *m_changesButton;
    QPushButton *m_acceptButton;
    QList<QCheckBox *> m_riskCheckBoxes;
};

} // namespace das
