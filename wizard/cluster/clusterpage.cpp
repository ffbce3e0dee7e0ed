#include "cluster/clusterpage.h"

#include "bundle/clientsteps.h"
#include "cluster/clusterpanel.h"
#include "cluster/diagnosismarks.h"
#include "cluster/livecluster.h"
#include "cluster/verdictbar.h"
#include "cluster/verdicts.h"
#include "diagram/diagramview.h"
#include "drawing/primitives.h"
#include "drawing/topologylayout.h"
#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/screenreader.h"
#include "widgets/stateicon.h"
#include "widgets/textviewer.h"

#include <QDesktopServices>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QTextBrowser>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

StepState stepStateForStatusIcon(StatusMark mark)
{
    switch (mark) {
    case StatusMark::None:
    case StatusMark::Unknown:
        break;
    case StatusMark::Busy:
        return StepState::Running;
    case StatusMark::Passed:
        return StepState::Complete;
    case StatusMark::Warning:
        return StepState::Warning;
    case StatusMark::Error:
        return StepState::Error;
    }
    return StepState::NotVisited;
}

} // namespace

ClusterPage::ClusterPage(PlanSession &session)
    : PlanPage(session, u"cluster"_s, tr("The live state of the nodes.")),
      m_cluster(new LiveCluster(session, *this)),
      m_diagramView(new DiagramView)
{
    m_cluster->setParent(this);
    m_diagramView->setObjectName(u"clusterView"_s);
    addHeaderButtons();
    addSummaryRow();
    body()->addWidget(m_diagramView, 1);
    m_detailsPanel = new ClusterPanel(session, *m_cluster);
    body()->addWidget(m_detailsPanel);
    connect(m_cluster, &LiveCluster::changed, this, &ClusterPage::handleClusterChange);
    connect(m_cluster, &LiveCluster::logTailReceived, this, &ClusterPage::showLog);
    connect(m_diagramView, &DiagramView::selectionChanged, this,
            &ClusterPage::showSelectedNodeDetails);
    connect(m_diagramView, &DiagramView::selectionActivated, this, [this] { focusNextChild(); });
    connect(m_detailsPanel, &ClusterPanel::nodeCommandRequested, this,
            &ClusterPage::confirmAndRunNodeCommand);
    connect(m_detailsPanel, &ClusterPanel::goToFieldRequested, this, &PlanPage::goToFieldRequested);
}

StepStatus ClusterPage::status() const
{
    const ClusterDiagnosis &lastKnownDiagnosis = m_cluster->lastDiagnosis();
    if (lastKnownDiagnosis.nodes.isEmpty())
        return {.summary = tr("Not checked"), .state = StepState::NotVisited};
    const auto runningCount =
        std::ranges::count(lastKnownDiagnosis.nodes, ServerState::Running, &NodeDiagnosis::state);
    const QString summary =
        tr("%1 of %2 running").arg(runningCount).arg(lastKnownDiagnosis.nodes.size());
    const StatusMark mark = clusterStatusMark(lastKnownDiagnosis);
    if (!m_cluster->diagnosis().nodes.isEmpty())
        return {.summary = summary, .state = stepStateForStatusIcon(mark)};
    // The nodes have not been checked recently. Show the time of the last check, and no success
    // icon, because their state may have changed since.
    return {.summary = tr("%1 at %2").arg(summary, m_cluster->observedAt().toString(u"HH:mm"_s)),
            .state = mark == StatusMark::Error ? StepState::Error : StepState::NotVisited};
}

QString ClusterPage::helpText() const
{
    return tr("While this page is open, DAS Setup asks each node for its state every few seconds. "
              "It uses the SSH settings of the Deploy page, and changes nothing. Select a node "
              "with the mouse or the arrow keys to see its issues, to read its log, or to start "
              "it. F8 selects the next node with an issue.") +
           u"\n\n"_s +
           tr("Send test event sends one event to each receiver, and reads it back from the event "
              "store and the index. The arrows show how far it has come.");
}

bool ClusterPage::goToNextItem(bool forward)
{
    const QList<DiagramBox> &cards = m_diagramView->cards();
    const TopologyState state = topologyStateForDiagnosis(plan(), m_cluster->diagnosis(), {});
    qsizetype index = m_diagramView->indexOfCard(m_diagramView->selectedCard().id);
    for (qsizetype attempt = 0; attempt < cards.size(); ++attempt) {
        index =
            (forward ? index + 1 : std::max<qsizetype>(index, 0) + cards.size() - 1) % cards.size();
        if (state.element(cards[index].id).mark >= StatusMark::Warning) {
            m_diagramView->setFocus(Qt::ShortcutFocusReason);
            m_diagramView->selectCard(cards[index].id);
            return true;
        }
    }
    return false;
}

void ClusterPage::load(const ClusterPlan & /*plan*/)
{
    showClusterSummary();
    updateDiagram();
    showSelectedNodeDetails();
}

void ClusterPage::showEvent(QShowEvent *event)
{
    PlanPage::showEvent(event);
    m_cluster->setPollingEnabled(true);
}

void ClusterPage::hideEvent(QHideEvent *event)
{
    PlanPage::hideEvent(event);
    m_cluster->setPollingEnabled(isVisible());
}

void ClusterPage::addHeaderButtons()
{
    m_sendTestEventButton = newButton(tr("Send &test event"), u"sendTestEventButton"_s);
    m_openDashboardButton = newButton(tr("Open &dashboard"), u"openDashboardButton"_s);
    m_openConsoleButton = newButton(tr("&Open console"), u"openConsoleButton"_s);
    for (QPushButton *button : {m_sendTestEventButton, m_openDashboardButton, m_openConsoleButton})
        headerButtonLayout()->addWidget(button, 0, Qt::AlignBottom);
    connect(m_sendTestEventButton, &QPushButton::clicked, this, [this] {
        m_diagramView->selectCard({});
        // Move the focus away from the button, which is disabled until the test has ended.
        m_diagramView->setFocus();
        m_cluster->sendTestEvent();
    });
    connect(m_openDashboardButton, &QPushButton::clicked, this, [this] {
        QDesktopServices::openUrl(QUrl(dashboardUrl(*session().profile(), plan())));
    });
    connect(m_openConsoleButton, &QPushButton::clicked, this,
            [this] { QDesktopServices::openUrl(QUrl(consoleUrl(*session().profile(), plan()))); });
}

void ClusterPage::addSummaryRow()
{
    m_summaryIcon = new StateIcon;
    m_summaryIcon->setObjectName(u"clusterIcon"_s);
    m_summaryIcon->setAlignedToFirstLine(false);
    m_summaryIcon->setIconSize(Grid(this).lines(1.2));
    m_summaryHeadline = newHeading({}, 1.15);
    m_summaryHeadline->setObjectName(u"clusterHeadline"_s);
    m_summaryDetail = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    m_summaryDetail->setObjectName(u"clusterObservation"_s);
    m_summaryDetail->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_checkStatusButton = newButton({}, u"checkClusterButton"_s);
    auto *row = newLayout<QHBoxLayout>();
    row->addWidget(m_summaryIcon);
    row->addWidget(m_summaryHeadline);
    row->addWidget(m_summaryDetail, 1);
    row->addWidget(m_checkStatusButton);
    body()->addLayout(row);
    m_verdictBar = new VerdictBar;
    body()->addWidget(m_verdictBar);
    connect(m_checkStatusButton, &QPushButton::clicked, m_cluster, &LiveCluster::checkStatusNow);
}

void ClusterPage::handleClusterChange()
{
    if (isVisible()) {
        load(plan());
        selectNewlyFailedNode();
    }
    if (const StepStatus current = status();
        std::exchange(m_lastEmittedStepStatus, current) != current)
        emit statusChanged();
}

void ClusterPage::showClusterSummary()
{
    const ClusterDiagnosis &diagnosis = m_cluster->diagnosis();
    const bool canConnect = m_cluster->canConnect();
    StatusMark mark = clusterStatusMark(diagnosis);
    QString headline = tr("Nodes not checked yet");
    QString detail = canConnect ? tr("Checking connects over SSH and changes nothing.")
                                : tr("Enter the address and folder of each node first.");
    if (!diagnosis.nodes.isEmpty()) {
        headline = diagnosis.summary();
        detail = tr("Observed at %1").arg(m_cluster->observedAt().toString(u"HH:mm:ss"_s));
    } else if (m_cluster->isPolling()) {
        mark = StatusMark::Busy;
        headline = tr("Checking the nodes...");
        detail.clear();
    }
    m_summaryIcon->setIcon(statusMarkIconName(mark));
    m_summaryDetail->setText(detail);
    m_verdictBar->setVerdicts(diagnosis.nodes.isEmpty() ? judgeFunctions({}, plan(), {})
                                                        : diagnosis.verdicts);
    if (headline != m_summaryHeadline->text()) {
        m_summaryHeadline->setText(headline);
        announce(*m_summaryHeadline, headline);
    }
    m_checkStatusButton->setText(m_cluster->isPolling() ? tr("Chec&k again") : tr("Chec&k nodes"));
    m_checkStatusButton->setEnabled(canConnect);
    m_openConsoleButton->setEnabled(canConnect);
    m_openDashboardButton->setEnabled(canConnect &&
                                      !dashboardUrl(*session().profile(), plan()).isEmpty());
    const std::optional<TestEventState> &event = m_cluster->latestEventTest();
    m_sendTestEventButton->setEnabled(
        !(event && event->isRunning) &&
        std::ranges::count(diagnosis.nodes, ServerState::Running, &NodeDiagnosis::state) > 0);
}

void ClusterPage::updateDiagram()
{
    const std::optional<TestEventState> &event = m_cluster->latestEventTest();
    TopologyState state = topologyStateForDiagnosis(
        plan(), m_cluster->diagnosis(), event ? event->result.eventSteps : QList<TestEventStep>());
    const QStringList boxIds = nodeBoxIds(plan());
    const QHash<QString, DeploymentKind> &commands = m_cluster->runningCommands();
    for (qsizetype i = 0; i < boxIds.size(); ++i) {
        if (const auto command = commands.find(plan().nodes[i].id); command != commands.end())
            state.elements[boxIds[i]] = {StatusMark::Busy, *command == DeploymentKind::Start
                                                               ? tr("Starting")
                                                               : tr("Restarting")};
    }
    m_diagramView->setDiagram(layoutTopology(plan(), session().profile(), state));
}

/// Selects a node that has just failed in the cluster diagram, so that the user notices it. An
/// existing selection is kept. Nothing is selected while the details panel shows a test event.
void ClusterPage::selectNewlyFailedNode()
{
    const QList<NodeDiagnosis> &nodes = m_cluster->diagnosis().nodes;
    if (nodes.isEmpty())
        return;
    const QStringList previouslyFailedNodes = std::exchange(m_failedNodes, {});
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        if (diagramStateForDiagnosis(nodes[i]).mark != StatusMark::Error)
            continue;
        m_failedNodes.append(nodes[i].node);
        if (!previouslyFailedNodes.contains(nodes[i].node) &&
            m_diagramView->selectedCard().id.isEmpty() && !m_cluster->latestEventTest())
            m_diagramView->selectCard(nodeBoxIds(plan()).value(i));
    }
}

void ClusterPage::showSelectedNodeDetails()
{
    m_detailsPanel->showNode(
        plan().nodes.value(nodeBoxIds(plan()).indexOf(m_diagramView->selectedCard().id)).id);
}

void ClusterPage::confirmAndRunNodeCommand(const QString &node, DeploymentKind command)
{
    const auto runIfConfirmed = [this, node, command](bool isConfirmed) {
        if (!isConfirmed)
            return;
        // Move the focus away from the button, which is disabled while the command runs.
        m_diagramView->setFocus();
        m_cluster->startOrRestartServer(node, command);
    };
    if (command == DeploymentKind::Start)
        return runIfConfirmed(true);
    dialogs().confirm(tr("Restart %1?").arg(node),
                      tr("The server stops, and does no work until it has started again. This can "
                         "take several minutes."),
                      tr("&Restart"), tr("Cancel"), runIfConfirmed);
}

void ClusterPage::showLog(const QString &node, const QString &text)
{
    QTextBrowser *logViewer = openTextViewer(window(), tr("End of the log of %1").arg(node));
    logViewer->window()->resize(window()->size() * 0.9);
    logViewer->setFont(monospaceFont());
    logViewer->setPlainText(text.isEmpty() ? tr("The server has not written a log.") : text);
    logViewer->moveCursor(QTextCursor::End);
}

} // namespace das
