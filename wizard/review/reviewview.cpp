#include "review/reviewview.h"

#include "diagram/plandrawing.h"
#include "page/planpage.h"
#include "review/changesummary.h"
#include "review/changesview.h"
#include "review/nodecheck.h"
#include "review/plannedchanges.h"
#include "widgets/controls.h"

#include <QBoxLayout>
#include <QPushButton>

namespace das {

ReviewView::ReviewView(PlanSession &session, PlanPage &page, const NodeCheck &nodeCheck)
    : m_changes(PlannedChanges::of(session)),
      m_nodeCheck(nodeCheck),
      m_summary(new ChangeSummary(page, session, nodeCheck)),
      m_drawing(new PlanDrawing(session, page)),
      m_changesView(new ChangesView),
      m_toggleDiffButton(newButton({}, u"showChangesButton"_s))
{
    constexpr qreal kMinDiffHeightLines = 18;
    m_summary->addButton(m_toggleDiffButton);
    m_changesView->setMinimumHeight(Grid(this).lines(kMinDiffHeightLines));
    auto *column = newLayout<QVBoxLayout>(this);
    column->addWidget(m_summary);
    column->addWidget(m_drawing, 1);
    column->addWidget(m_changesView, 1);
    setDiffShown(false);
    connect(m_toggleDiffButton, &QPushButton::clicked, this,
            [this] { setDiffShown(m_changesView->isHidden()); });
}

void ReviewView::addBelowSummary(QWidget *widget)
{
    static_cast<QBoxLayout *>(layout())->insertWidget(1, widget);
}

void ReviewView::refresh(bool showsSummary)
{
    m_drawing->reload();
    m_summary->setVisible(showsSummary);
    m_summary->refresh();
    const ReviewDiffs *shown =
        showsSummary && review() != nullptr
            ? &(m_nodeCheck.result().review ? m_nodeCheck.diffs() : m_changes.diffs())
            : nullptr;
    if (std::exchange(m_diffsInView, shown) != shown)
        m_changesView->setDiffs(shown == nullptr ? ReviewDiffs() : *shown);
    if (shown != nullptr || !showsSummary ||
        m_changes.state() == PlannedChanges::State::NotPossible) {
        const bool hasDiff = shown != nullptr && review()->changedFileCount() > 0;
        m_toggleDiffButton->setVisible(hasDiff);
        if (!hasDiff)
            setDiffShown(false);
    }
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

void ReviewView::testConnections()
{
    setDiffShown(false);
    m_drawing->testConnections();
}

bool ReviewView::isDiffShown() const
{
    return !m_changesView->isHidden();
}

void ReviewView::setDiffShown(bool isShown)
{
    const bool wasShown = isDiffShown();
    m_drawing->setVisible(!isShown);
    m_changesView->setVisible(isShown);
    m_toggleDiffButton->setText(isShown ? tr("&Show drawing") : tr("&Show changes"));
    if (isShown != wasShown)
        emit diffShownChanged();
}

} // namespace das
