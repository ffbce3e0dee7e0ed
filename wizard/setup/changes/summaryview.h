#pragma once

#include "frame/widgets/pagebody.h"
#include "setup/changes/nextsteps.h"

namespace das {

class ChangeList;
class ConsequencesView;
class PlanSession;
struct Review;

/// Shows the drawing of the cluster. Below that of a change, it lists what the change does to nodes
/// that are deployed already, and what it means for their servers.
class SummaryView : public PageBody {
    Q_OBJECT

public:
    /// Adopts `drawing`.
    SummaryView(PlanSession &session, QWidget *drawing);

    /// Shows the changes of `review`. `nextSteps` say how they reach the nodes.
    void showReview(const Review &review, const NextSteps &nextSteps);
    /// Returns the listed changes as one text.
    QString changesText() const;

private:
    PlanSession &m_session;
    ChangeList *m_changeList;
    ConsequencesView *m_consequences;
};

} // namespace das
