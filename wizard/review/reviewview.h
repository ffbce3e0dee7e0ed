#pragma once

#include <QWidget>

class QPushButton;

namespace das {

class ChangeSummary;
class ChangesView;
class NodeCheck;
class PlanDrawing;
class PlanPage;
class PlanSession;
class PlannedChanges;
struct Review;
struct ReviewDiffs;

/// Shows what the next deployment will change: a summary above the drawing of the cluster. On
/// request, the diff takes the place of the drawing.
///
/// The view shows the review of a NodeCheck if there is one, and otherwise the offline comparison.
class ReviewView : public QWidget {
    Q_OBJECT

public:
    ReviewView(PlanSession &session, PlanPage &page, const NodeCheck &nodeCheck);

    /// Adds `widget` between the summary and the drawing.
    void addBelowSummary(QWidget *widget);
    /// Shows the current plan and comparison. Pass false for `showsSummary` while the way to deploy
    /// needs another comparison than the one that is at hand.
    void refresh(bool showsSummary);
    /// Returns the diffs of the comparison, or nullptr if there are none yet.
    const Review *review() const;
    /// Moves to the next change. Returns false if the diff is not shown.
    bool goToNextChange(bool forward);
    void testConnections();
    bool isDiffShown() const;
    void setDiffShown(bool isShown);

signals:
    void diffShownChanged();

private:
    PlannedChanges &m_changes;
    const NodeCheck &m_nodeCheck;
    ChangeSummary *m_summary;
    PlanDrawing *m_drawing;
    ChangesView *m_changesView;
    QPushButton *m_toggleDiffButton;
    /// The preview that m_changesView has. It is only compared, to detect that another one is due.
    const ReviewDiffs *m_diffsInView = nullptr;
};

} // namespace das
