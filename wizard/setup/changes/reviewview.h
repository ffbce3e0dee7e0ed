#pragma once

#include "setup/changes/nextsteps.h"
#include "setup/changes/reviewtabs.h"
#include "setup/output/clusterchange.h"

namespace das {

class ChangesView;
class LossBox;
class PlanDrawing;
class PlanPage;
class PlanSession;
class SummaryView;
struct Review;
struct ReviewDiffs;
struct RunQuestion;

/// The comparison of the plan with the nodes, the folders or the last bundles.
struct ComparisonState {
    const Review *review = nullptr; ///< It is nullptr, like `diffs`, while there is no result.
    const ReviewDiffs *diffs = nullptr;
    bool isRunning = false; ///< True if the comparison is under way or due.
};

/// Fills the tabs that show the plan and its comparison: the drawing with its change, and
/// the changed files. "What may be lost" is below the tabs, so that it is always in sight.
class ReviewView : public QWidget {
    Q_OBJECT

public:
    ReviewView(PlanSession &session, PlanPage &page);

    ReviewTabs &tabs() const { return *m_tabs; }
    /// Returns the titles of those of the view's own tabs that have something to show.
    QMap<ReviewTab, QString> tabTitles() const;

    /// Shows the current plan and `comparison`. `nextSteps` are shown below a change.
    void refresh(const ComparisonState &comparison, const NextSteps &nextSteps);
    /// Shows what a run has found, until the next refresh(). The drawing is hidden, because it
    /// cannot show an undo.
    void showQuestion(const RunQuestion &question);
    /// Forgets the last comparison.
    void reset();

    /// Returns true if the plan changes nodes that are deployed already.
    bool describesChange() const { return m_describesChange; }
    /// Returns the changes and the losses that the view lists.
    QString summaryText() const;
    /// Moves to the next change. Returns false if the changed files are not shown.
    bool goToNextChange(bool forward);

private:
    Review reviewWithoutFiles() const;
    void showComparison(const ComparisonState &comparison);
    void showSummary(const Review &review, bool describesChange);

    PlanSession &m_session;
    ReviewTabs *m_tabs;
    PlanDrawing *m_drawing;
    SummaryView *m_summary;
    ChangesView *m_changesView;
    LossBox *m_lossBox;
    /// The preview that m_changesView has. It is only compared, to detect that another one is due.
    const ReviewDiffs *m_diffsInView = nullptr;
    NextSteps m_nextSteps;
    std::optional<ClusterChange> m_drawnChange;
    int m_changedFileCount = 0;
    bool m_describesChange = false;
};

} // namespace das
