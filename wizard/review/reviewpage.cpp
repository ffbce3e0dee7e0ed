#include "review/reviewpage.h"

#include "diagram/plandrawing.h"
#include "product/jarbutton.h"
#include "review/changesummary.h"
#include "review/changesview.h"
#include "review/changetexts.h"
#include "review/interactiverun.h"
#include "review/nodecomparison.h"
#include "review/plannedchanges.h"
#include "session/clusterkeys.h"
#include "widgets/controls.h"

#include <QLabel>
#include <QShowEvent>
#include <QVBoxLayout>

namespace das {

ReviewPage::ReviewPage(PlanSession &session)
    : PlanPage(session, u"review"_s, tr("Check what the next deployment will change.")),
      m_changes(PlannedChanges::of(session)),
      m_comparison(new NodeComparison(session, *this)),
      m_summary(new ChangeSummary(*this, session, *m_comparison)),
      m_clusterDiagram(new PlanDrawing(session, *this)),
      m_changesView(new ChangesView),
      m_toggleDiffButton(newButton({}, u"showChangesButton"_s))
{
    headerButtonLayout()->addWidget(createMissingDriversRow(), 0, Qt::AlignBottom);
    m_summary->addButton(m_toggleDiffButton);
    body()->addWidget(m_summary);
    body()->addWidget(m_clusterDiagram, 1);
    body()->addWidget(m_changesView, 1);
    setDiffShown(false);
    connect(m_toggleDiffButton, &QPushButton::clicked, this,
            [this] { setDiffShown(m_changesView->isHidden()); });
    connect(&m_changes, &PlannedChanges::changed, this, &ReviewPage::handlePendingChanges);
    connect(m_comparison, &NodeComparison::changed, this, &ReviewPage::handlePendingChanges);
    connect(&ClusterKeys::of(session), &ClusterKeys::changed, this,
            &ReviewPage::handlePendingChanges);
    connect(&session, &PlanSession::planReplaced, this, [this] { setDiffShown(false); });
    m_doubleClickGuard.setSingleShot(true);
    m_doubleClickGuard.setInterval(std::chrono::seconds(1));
    connect(&m_doubleClickGuard, &QTimer::timeout, this, &PlanPage::statusChanged);
}

/// Returns true if the page shows changes to deployed nodes, which its main button then deploys.
bool ReviewPage::offersDeployment() const
{
    const Review &review = m_comparison->review();
    return review.hasChanges() && hasDeployedNodes(review) && m_comparison->isPossible();
}

QString ReviewPage::reasonNotReady() const
{
    const bool isComparing = m_comparison->state() == NodeComparison::State::Running ||
                             (offersDeployment() && m_doubleClickGuard.isActive());
    return isComparing ? ChangeSummary::tr("Comparing with the nodes...") : QString();
}

QString ReviewPage::nextButtonText() const
{
    return offersDeployment() ? tr("Deploy over SSH") : QString();
}

bool ReviewPage::validatePage()
{
    if (!offersDeployment())
        return true;
    const Review review = m_comparison->review(); // A receiver may invalidate the comparison.
    emit deploymentConfirmed(review);
    return false;
}

StepStatus ReviewPage::status() const
{
    const NodeComparison::State state = m_comparison->state();
    if (state == NodeComparison::State::Failed)
        return {.summary = tr("Nodes not compared"), .state = StepState::Warning};
    // The offline comparison says nothing about a cluster that was deployed over SSH.
    if (state == NodeComparison::State::NotAsked && m_comparison->isAutomatic())
        return {.state = StepState::NotVisited};
    const ClusterPreview *preview = shownPreview();
    if (preview != nullptr && preview->fileCount() > 0)
        return {.summary = tr("%n files will change", nullptr, preview->fileCount())};
    if (preview != nullptr)
        return {.summary = m_comparison->review().hasChanges() ? tr("Pending changes")
                                                               : pendingChangesHeadline(*preview)};
    if (state == NodeComparison::State::Running ||
        m_changes.state() == PlannedChanges::State::Running)
        return {.summary = tr("Comparing"), .state = StepState::Running};
    return {.state = StepState::NotVisited};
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
           tr("If the cluster is deployed, the page signs in to the nodes and compares the plan "
              "with "
              "them. Otherwise, click Compare with nodes. The comparison changes nothing.") +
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
    handlePendingChanges();
}

void ReviewPage::showEvent(QShowEvent *event)
{
    PlanPage::showEvent(event);
    if (!event->spontaneous()) { // Files may have been edited since the last review.
        m_comparison->invalidate();
        m_changes.invalidate();
        m_doubleClickGuard.start();
    }
    handlePendingChanges();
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

/// Returns the diffs that the page shows, or nullptr if there are none yet.
const ClusterPreview *ReviewPage::shownPreview() const
{
    if (m_comparison->state() == NodeComparison::State::Ready)
        return &m_comparison->preview();
    const bool showsOfflineChanges = m_comparison->state() != NodeComparison::State::Running &&
                                     m_changes.state() == PlannedChanges::State::Ready;
    return showsOfflineChanges ? &m_changes.preview() : nullptr;
}

void ReviewPage::handlePendingChanges()
{
    if (isVisible()) {
        m_comparison->update();
        m_changes.request();
        m_summary->refresh();
    }
    const ClusterPreview *preview = shownPreview();
    if (std::exchange(m_previewInView, preview) != preview)
        m_changesView->setPreview(preview == nullptr ? ClusterPreview() : *preview);
    const bool cannotCompare = m_changes.state() == PlannedChanges::State::NotPossible &&
                               m_comparison->state() != NodeComparison::State::Running;
    if (preview != nullptr || cannotCompare) {
        const bool hasDiff = preview != nullptr && preview->fileCount() > 0;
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
