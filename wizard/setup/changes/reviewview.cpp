#include "setup/changes/reviewview.h"

#include "frame/page/planpage.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/plansession.h"
#include "frame/widgets/controls.h"
#include "setup/changes/changesview.h"
#include "setup/changes/interactiverun.h"
#include "setup/changes/lossbox.h"
#include "setup/changes/runquestion.h"
#include "setup/changes/summaryview.h"
#include "setup/diagram/plandrawing.h"

#include <QBoxLayout>

namespace das {

ReviewView::ReviewView(PlanSession &session, PlanPage &page)
    : m_session(session),
      m_tabs(new ReviewTabs),
      m_drawing(new PlanDrawing(session, page, layoutTopology, u"topologyView"_s)),
      m_summary(new SummaryView(session, m_drawing)),
      m_changesView(new ChangesView),
      m_lossBox(new LossBox)
{
    constexpr qreal kMinDiffHeightLines = 14;
    constexpr qreal kMinSummaryHeightLines = 12;
    m_changesView->setMinimumHeight(Grid(this).lines(kMinDiffHeightLines));
    m_summary->setMinimumHeight(Grid(this).lines(kMinSummaryHeightLines));
    m_tabs->setContent(ReviewTab::Change, m_summary);
    m_tabs->setContent(ReviewTab::Drawing, m_summary);
    m_tabs->setContent(ReviewTab::Files, m_changesView);
    auto *column = newLayout<QVBoxLayout>(this);
    column->addWidget(m_tabs, 1);
    column->addWidget(m_lossBox);
}

QMap<ReviewTab, QString> ReviewView::tabTitles() const
{
    QMap<ReviewTab, QString> titles;
    if (m_describesChange)
        titles.insert(ReviewTab::Change, tr("Change", "noun"));
    else
        titles.insert(ReviewTab::Drawing, tr("Drawing"));
    if (m_changedFileCount > 0)
        titles.insert(ReviewTab::Files, tr("%n changed files", nullptr, m_changedFileCount));
    return titles;
}

void ReviewView::refresh(const ComparisonState &comparison, const NextSteps &nextSteps)
{
    m_nextSteps = nextSteps;
    showComparison(comparison);
    if (m_drawnChange)
        m_drawnChange->plan = m_session.plan();
    m_drawing->reload(m_drawnChange);
    m_drawing->show();
}

void ReviewView::showQuestion(const RunQuestion &question)
{
    m_nextSteps = {};
    m_diffsInView = &question.diffs;
    m_changesView->setDiffs(question.diffs);
    showSummary(question.review, true);
    m_drawing->hide();
    m_tabs->forgetChoice();
    m_tabs->offer(tabTitles(), ReviewTab::Change);
}

void ReviewView::reset()
{
    m_nextSteps = {};
    showComparison({});
}

/// Returns what follows from the plan alone, and from the plan that the nodes were seen to have.
Review ReviewView::reviewWithoutFiles() const
{
    const DeploymentState &state = m_session.deploymentState();
    const bool isPurgingNew = !state.isKnownAsDeployed() ||
                              std::ranges::count(state.pendingSettings(), u"eventStore/keepDays"_s,
                                                 &SettingChange::key) > 0;
    return {.settings = state.pendingSettings(),
            .newRetentionDays = isPurgingNew ? m_session.plan().eventStore.eventRetentionDays : 0};
}

/// While `comparison` is running, the previous summary stays, so that the page does not flicker
/// while the user types a password.
void ReviewView::showComparison(const ComparisonState &comparison)
{
    const auto &[review, diffs, isRunning] = comparison;
    if (std::exchange(m_diffsInView, diffs) != diffs)
        m_changesView->setDiffs(diffs == nullptr ? ReviewDiffs() : *diffs);
    if (review == nullptr && isRunning)
        return;
    const Review shown = review != nullptr ? *review : reviewWithoutFiles();
    const bool hasExistingNodes = hasDeployedNodes(shown) || !shown.changedHomeWarning.isEmpty() ||
                                  !shown.timeZoneWarning.isEmpty();
    showSummary(shown, m_nextSteps.isUnknown || ((review == nullptr || hasExistingNodes) &&
                                                 (shown.hasChanges() || shown.stopsServers)));
}

void ReviewView::showSummary(const Review &review, bool describesChange)
{
    m_describesChange = describesChange;
    m_drawnChange.reset();
    if (describesChange) {
        const auto &last = review.earlierBundles ? review.earlierBundles : review.lastDeployment;
        m_drawnChange = {.earlierPlan = last ? last->plan : std::nullopt,
                         .changedPasswordNames = review.changedPasswordNames};
    }
    m_summary->showReview(describesChange ? review : Review(),
                          describesChange ? m_nextSteps : NextSteps());
    m_lossBox->showReview(review);
    m_changedFileCount = review.changedFileCount();
}

QString ReviewView::summaryText() const
{
    return m_summary->changesText() + m_lossBox->accessibleDescription();
}

bool ReviewView::goToNextChange(bool forward)
{
    if (!m_changesView->isVisible())
        return false;
    m_changesView->goToNextChange(forward);
    return true;
}

} // namespace das
