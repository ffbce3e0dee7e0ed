#include "review/reviewview.h"

#include "diagram/plandrawing.h"
#include "page/planpage.h"
#include "review/changesummary.h"
#include "review/changesview.h"
#include "review/interactiverun.h"
#include "review/nodecheck.h"
#include "review/plannedchanges.h"
#include "session/deploymentstate.h"
#include "widgets/controls.h"
#include "widgets/pagebody.h"

#include <QBoxLayout>
#include <QPushButton>

namespace das {

ReviewView::ReviewView(PlanSession &session, PlanPage &page, const NodeCheck &nodeCheck)
    : m_session(session),
      m_changes(PlannedChanges::of(session)),
      m_nodeCheck(nodeCheck),
      m_drawing(new PlanDrawing(session, page)),
      m_summary(new ChangeSummary(session)),
      m_summaryArea(new PageBody),
      m_changesView(new ChangesView),
      m_links(new QWidget),
      m_toggleDiffButton(newLinkButton({}, u"showChangesButton"_s)),
      m_toggleDrawingButton(newLinkButton({}, u"showDrawingButton"_s))
{
    constexpr qreal kMinDiffHeightLines = 18;
    m_changesView->setMinimumHeight(Grid(this).lines(kMinDiffHeightLines));
    m_summaryArea->contentLayout()->addWidget(m_summary);
    auto *column = newLayout<QVBoxLayout>(this);
    for (QWidget *part : std::initializer_list<QWidget *>{m_drawing, m_summaryArea, m_changesView})
        column->addWidget(part, 1);
    auto *links = newLayout<QHBoxLayout>(m_links);
    for (QPushButton *link : {m_toggleDiffButton, m_toggleDrawingButton, m_drawing->exportButton()})
        links->addWidget(link);
    connect(m_toggleDiffButton, &QPushButton::clicked, this,
            [this] { setDiffShown(!m_isDiffShown); });
    connect(m_toggleDrawingButton, &QPushButton::clicked, this, [this] {
        m_prefersDrawing = !m_prefersDrawing;
        showChosenPart();
    });
    showChosenPart();
}

void ReviewView::addTable(QWidget *table)
{
    m_table = table;
    static_cast<QBoxLayout *>(layout())->addWidget(table, 1);
    showChosenPart();
}

void ReviewView::refresh(bool hasComparison, bool showsTable)
{
    m_drawing->reload();
    m_isTableShown = showsTable;
    showComparison(hasComparison ? review() : nullptr,
                   m_nodeCheck.state() == NodeCheck::State::Running ||
                       (hasComparison && m_changes.state() != PlannedChanges::State::NotPossible));
    showChosenPart();
}

void ReviewView::reset()
{
    m_prefersDrawing = false;
    m_isDiffShown = false;
    showComparison(nullptr, false);
}

/// Shows `comparison`, which may be nullptr. If one `isExpected` shortly, the previous summary
/// stays until then, so that the page does not flicker while the user types a password.
void ReviewView::showComparison(const Review *comparison, bool isExpected)
{
    const ReviewDiffs *diffs =
        comparison == nullptr
            ? nullptr
            : &(m_nodeCheck.result().review ? m_nodeCheck.diffs() : m_changes.diffs());
    if (std::exchange(m_diffsInView, diffs) != diffs)
        m_changesView->setDiffs(diffs == nullptr ? ReviewDiffs() : *diffs);
    if (comparison == nullptr && isExpected)
        return;
    // Before the nodes have responded, the settings are known from the plan that they have stored.
    const Review shown = comparison != nullptr
                             ? *comparison
                             : Review{.settings = DeploymentState::of(m_session).pendingSettings()};
    const bool hasExistingNodes = hasDeployedNodes(shown) || !shown.changedHomeWarning.isEmpty() ||
                                  !shown.timeZoneWarning.isEmpty();
    m_describesChange =
        (comparison == nullptr || hasExistingNodes) && (shown.hasChanges() || shown.stopsServers);
    m_summary->showReview(m_describesChange ? shown : Review());
    m_changedFileCount = shown.changedFileCount();
    if (m_changedFileCount == 0)
        setDiffShown(false);
}

void ReviewView::showChosenPart()
{
    const bool showsTable = m_isTableShown && !m_isDiffShown;
    const bool showsOverview = !m_isTableShown && !m_isDiffShown;
    const bool showsDrawing = showsOverview && (!m_describesChange || m_prefersDrawing);
    m_drawing->setVisible(showsDrawing);
    m_summaryArea->setVisible(showsOverview && !showsDrawing);
    m_changesView->setVisible(m_isDiffShown);
    if (m_table != nullptr)
        m_table->setVisible(showsTable);
    m_toggleDiffButton->setText(
        m_isDiffShown ? tr("Hide the changed file&s")
                      : tr("&Show the %n changed files", nullptr, m_changedFileCount));
    m_toggleDiffButton->setVisible(m_changedFileCount > 0);
    m_toggleDrawingButton->setText(m_prefersDrawing ? tr("Show summary") : tr("Show drawing"));
    m_toggleDrawingButton->setVisible(showsOverview && m_describesChange);
    m_drawing->exportButton()->setVisible(showsDrawing);
}

const Review *ReviewView::review() const
{
    if (const std::optional<Review> &observed = m_nodeCheck.result().review)
        return &*observed;
    return m_changes.state() == PlannedChanges::State::Ready ? &m_changes.review() : nullptr;
}

bool ReviewView::goToNextChange(bool forward)
{
    if (!m_changesView->isVisible())
        return false;
    m_changesView->goToNextChange(forward);
    return true;
}

void ReviewView::setDiffShown(bool isShown)
{
    if (std::exchange(m_isDiffShown, isShown) == isShown)
        return;
    showChosenPart();
    emit diffShownChanged();
}

} // namespace das
