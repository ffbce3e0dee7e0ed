#include "review/reviewpage.h"

#include "diagram/plandrawing.h"
#include "product/jarbutton.h"
#include "review/changesummary.h"
#include "review/changesview.h"
#include "review/changetexts.h"
#include "review/plannedchanges.h"
#include "widgets/controls.h"

#include <QLabel>
#include <QShowEvent>
#include <QVBoxLayout>

namespace das {

ReviewPage::ReviewPage(PlanSession &session)
    : PlanPage(session, u"review"_s, tr("Check what the next deployment will change.")),
      m_changes(PlannedChanges::of(session)),
      m_clusterDiagram(new PlanDrawing(session, *this)),
      m_changesView(new ChangesView(m_changes)),
      m_toggleDiffButton(newButton({}, u"showChangesButton"_s))
{
    headerButtonLayout()->addWidget(createMissingDriversRow(), 0, Qt::AlignBottom);
    auto *summary = new ChangeSummary(*this, session);
    summary->addButton(m_toggleDiffButton);
    body()->addWidget(summary);
    body()->addWidget(m_clusterDiagram, 1);
    body()->addWidget(m_changesView, 1);
    setDiffShown(false);
    connect(m_toggleDiffButton, &QPushButton::clicked, this,
            [this] { setDiffShown(m_changesView->isHidden()); });
    connect(&m_changes, &PlannedChanges::changed, this, &ReviewPage::handlePendingChanges);
    connect(&session, &PlanSession::planReplaced, this, [this] { setDiffShown(false); });
}

StepStatus ReviewPage::status() const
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
    const int fileCount = m_changes.preview().fileCount();
    const QString summary = fileCount == 0 ? pendingChangesHeadline(m_changes.preview())
                                           : tr("%n files will change", nullptr, fileCount);
    return {.summary = summary};
}

bool ReviewPage::goToNextItem(bool forward)
{
    if (m_changesView->isHidden())
        return false;
    m_changesView->goToNextChange(forward);
    return true;
}

QString ReviewPage::helpText() const
{
    return tr("The drawing shows the plan, and its arrows show the flow of events. Select a card "
              "with the mouse or the arrow keys to see its issues. To change its values, press "
              "Enter or double-click. Test all tests the connections to all services and changes "
              "nothing. Export creates an SVG or PNG picture, or an HTML report.") +
           u"\n\n"_s +
           tr("Show changes lists every line that will change, with the reason. Press F8 for the "
              "next change, Shift+F8 for the previous one, and Ctrl+F to search. Nodes keep their "
              "passwords unless you choose Change password.");
}

void ReviewPage::testConnections()
{
    setDiffShown(false);
    m_clusterDiagram->testConnections();
}

void ReviewPage::load(const ClusterPlan & /*plan*/)
{
    m_clusterDiagram->reload();
    const auto missingJarCount = int(missingJarNames(session()).size());
    m_missingDriversLabel->setText(tr("Drivers: %n files are missing.", nullptr, missingJarCount));
    m_missingDriversLabel->setVisible(missingJarCount > 0);
    if (isVisible())
        m_changes.request();
}

void ReviewPage::showEvent(QShowEvent *event)
{
    PlanPage::showEvent(event);
    if (!event->spontaneous())
        m_changes.invalidate(); // Files may have been edited since the last review.
    m_changes.request();
}

QWidget *ReviewPage::createMissingDriversRow()
{
    auto *row = new QWidget;
    m_missingDriversLabel = new QLabel;
    m_missingDriversLabel->setObjectName(u"missingDriversLabel"_s);
    auto *layout = newLayout<QHBoxLayout>(row);
    layout->addWidget(m_missingDriversLabel);
    layout->addWidget(new JarButton(*this, session()));
    return row;
}

void ReviewPage::handlePendingChanges()
{
    using enum PlannedChanges::State;
    if (isVisible())
        m_changes.request();
    if (m_changes.state() == Ready || m_changes.state() == NotPossible) {
        const bool hasDiff = m_changes.preview().fileCount() > 0;
        m_toggleDiffButton->setVisible(hasDiff);
        if (!hasDiff)
            setDiffShown(false);
    }
    emit statusChanged();
}

void ReviewPage::setDiffShown(bool isShown)
{
    m_clusterDiagram->setVisible(!isShown);
    m_changesView->setVisible(isShown);
    m_toggleDiffButton->setText(isShown ? tr("&Show drawing") : tr("&Show changes"));
}

} // namespace das
