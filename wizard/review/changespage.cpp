#include "review/changespage.h"

#include "review/changesummary.h"
#include "review/changesview.h"
#include "review/changetexts.h"
#include "review/plannedchanges.h"

#include <QShowEvent>
#include <QVBoxLayout>

namespace das {

ChangesPage::ChangesPage(PlanSession &session)
    : PlanPage(session, u"changes"_s, tr("Check what the next deployment will change.")),
      m_changes(PlannedChanges::of(session)),
      m_changesView(new ChangesView(m_changes))
{
    body()->addWidget(new ChangeSummary(*this, session));
    body()->addWidget(m_changesView, 1);
    connect(&m_changes, &PlannedChanges::changed, this, [this] {
        if (isVisible())
            m_changes.request();
        emit statusChanged();
    });
}

StepStatus ChangesPage::status() const
{
    switch (m_changes.state()) {
    case PlannedChanges::State::Outdated:
    case PlannedChanges::State::NotPossible:
        return {.state = StepState::NotVisited};
    case PlannedChanges::State::Running:
        return {.summary = tr("Comparing"), .state = StepState::Running};
    case PlannedChanges::State::Ready:
        break;
    }
    return {.summary = pendingChangesHeadline(m_changes.preview())};
}

bool ChangesPage::goToNextItem(bool forward)
{
    if (m_changes.preview().fileCount() == 0)
        return false;
    m_changesView->goToNextChange(forward);
    return true;
}

QString ChangesPage::helpText() const
{
    return tr("The tree lists the changed files of each node, with the reason for each change. "
              "Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search. "
              "Passwords are hidden until you select Show passwords.");
}

void ChangesPage::load(const ClusterPlan & /*plan*/)
{
    if (isVisible())
        m_changes.request();
}

void ChangesPage::showEvent(QShowEvent *event)
{
    PlanPage::showEvent(event);
    if (!event->spontaneous())
        m_changes.outdate(); // Files may have been edited since the last review.
    m_changes.request();
}

} // namespace das
