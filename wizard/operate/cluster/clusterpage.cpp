#include "operate/cluster/clusterpage.h"

#include "base/pack/jardownloads.h"
#include "frame/look/appstyle.h"
#include "frame/session/deploymentstate.h"
#include "frame/widgets/controls.h"
#include "operate/cluster/addressview.h"
#include "operate/cluster/clusterpanel.h"
#include "operate/cluster/livecluster.h"
#include "operate/cluster/verdictbar.h"
#include "operate/status/diagnosismarks.h"
#include "operate/status/verdicts.h"
#include "operate/steps/operatesteps.h"
#include "setup/diagram/diagramview.h"
#include "setup/drawing/groups.h"
#include "setup/drawing/services.h"
#include "setup/output/clientsteps.h"

#include <QDesktopServices>
#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

QString activityOfCommand(HostOperation kind)
{
    if (kind == HostOperation::Start)
        return ClusterPage::tr("Starting");
    return kind == HostOperation::Stop ? ClusterPage::tr("Stopping")
                                       : ClusterPage::tr("Restarting");
}

QString sentenceForCommand(const ServerCommand &command)
{
    if (command.kind == HostOperation::Start)
        return ClusterPage::tr("A start is in progress.");
    if (command.kind == HostOperation::Reindex)
        return ClusterPage::tr("The events are being indexed again.");
    if (!command.isConfirmed)
        return ClusterPage::tr("Checking the nodes...");
    return command.kind == HostOperation::Stop ? ClusterPage::tr("A stop is in progress.")
                                               : ClusterPage::tr("A restart is in progress.");
}

/// Returns an unknown verdict for each job. They have no reason, because the headline gives it.
QList<FunctionVerdict> unobservedVerdicts(const ClusterPlan &plan)
{
    QList<FunctionVerdict> verdicts = judgeFunctions({}, plan, {});
    for (FunctionVerdict &job : verdicts)
        job.reason.clear();
    return verdicts;
}

/// Removes the state of each card of `shown` for which `polled` has other addresses. That state was
/// observed on another server than the card shows.
void dropStatesOfOtherServers(TopologyState &state, const ClusterPlan &shown,
                              const ClusterPlan &polled, const ProductProfile *profile)
{
    const QStringList boxIds = nodeBoxIds(shown);
    for (qsizetype i = 0; i < shown.nodes.size(); ++i) {
        const NodePlan *node = polled.node(shown.nodes[i].id);
        if (node != nullptr && (node->ip != shown.nodes[i].ip || node->home != shown.nodes[i].home))
            state.elements[boxIds[i]] = diagramStateForDiagnosis({});
    }
    const QList<TopologyService> polledServices = topologyServices(polled, profile, {});
    for (const TopologyService &service : topologyServices(shown, profile, {})) {
        const auto same = std::ranges::find(polledServices, service.boxId, &TopologyService::boxId);
        if (same == polledServices.end() || same->addresses != service.addresses)
            state.elements.remove(service.boxId);
    }
}

} // namespace

ClusterPage::ClusterPage(PlanSession &session, HostAccess &access)
    : PlanPage(session, kClusterStep.title(), tr("The live state of the nodes."), {}),
      m_cluster(new LiveCluster(session, access, *this)),
      m_addressView(new AddressView(session, *m_cluster)),
      m_liveView(new QWidget),
      m_verdictBar(new VerdictBar),
      m_drawingAndDetails(newLayout<QHBoxLayout>()),
      m_diagramView(new DiagramView)
{
    m_cluster->setParent(this);
    m_diagramView->setObjectName(u"clusterView"_s);
    addHeaderButtons();
    m_detailsPanel = new ClusterPanel(session, *m_cluster);
    body()->addWidget(m_addressView, 1);
    body()->addWidget(m_liveView, 1);
    auto *liveColumn = newLayout<QVBoxLayout>(m_liveView);
    liveColumn->addWidget(m_verdictBar);
    liveColumn->addLayout(m_drawingAndDetails, 1);
    m_drawingAndDetails->addWidget(m_diagramView, 1);
    m_drawingAndDetails->addWidget(m_detailsPanel);

    connect(m_cluster, &LiveCluster::changed, this, &ClusterPage::handleClusterChange);
    connect(&session.deploymentState(), &DeploymentState::changed, this,
            &ClusterPage::handleClusterChange);
    connect(m_addressView, &AddressView::goToFieldRequested, this, &PlanPage::goToFieldRequested);
    connect(m_detailsPanel, &ClusterPanel::overviewRequested, this,
            [this] { m_diagramView->selectCard({}); });
    connect(m_diagramView, &DiagramView::selectionChanged, this, &ClusterPage::showDetails);
    connect(m_diagramView, &DiagramView::selectionActivated, this, [this] {
        const QList<QWidget *> tabStops = tabStopsIn(*m_detailsPanel);
        if (const auto first = std::ranges::find_if(tabStops, &QWidget::isVisible);
            first != tabStops.end())
            (*first)->setFocus(Qt::TabFocusReason);
    });
    connect(m_diagramView, &DiagramView::markClicked, this, &PlanPage::goToFieldRequested);
    connect(m_detailsPanel, &ClusterPanel::commandRequested, this, &ClusterPage::runCommand);
    connect(m_detailsPanel, &ClusterPanel::goToFieldRequested, this, &PlanPage::goToFieldRequested);
}

StepStatus ClusterPage::status() const
{
    if (hasOnlySampleNodes(plan()))
        return {.summary = tr("No servers"), .state = State::None};
    if (const std::optional<ServerCommand> &command = m_cluster->runningCommand())
        return {.summary = activityOfCommand(command->kind), .state = State::Running};
    const ClusterDiagnosis &lastKnownDiagnosis = m_cluster->lastDiagnosis();
    if (!lastKnownDiagnosis.isObserved())
        return {.summary = tr("Not observed"), .state = State::NotChecked};
    const auto runningCount =
        std::ranges::count(lastKnownDiagnosis.nodes, ServerState::Running, &NodeDiagnosis::state);
    const QString summary =
        tr("%1 of %2 running").arg(runningCount).arg(lastKnownDiagnosis.nodes.size());
    const State mark = clusterStatusMark(lastKnownDiagnosis);
    if (!m_cluster->diagnosis().nodes.isEmpty())
        return {.summary = summary, .state = std::max(mark, State::NotChecked)};
    // The nodes have not been checked recently. Show the time of the last check, and no success
    // icon, because their state may have changed since.
    return {.summary = tr("%1 at %2").arg(summary, m_cluster->observedAt().toString(u"HH:mm"_s)),
            .state = mark == State::Error ? State::Error : State::NotChecked};
}

void ClusterPage::stopRun()
{
    m_cluster->cancelCommand();
}

bool ClusterPage::blocksNavigation() const
{
    return m_cluster->runningCommand().has_value();
}

QString ClusterPage::helpText() const
{
    return tr("While this page is open, DAS Setup asks each node for its state every few seconds. "
              "It uses the SSH settings of the Nodes page, and changes nothing.") +
           u"\n\n"_s +
           tr("Select a node "
              "with the mouse or the arrow keys to see its issues, to read its log, or to start "
              "it. F8 selects the next node with an issue.") +
           u"\n\n"_s +
           tr("Send test event sends one event to each receiver, and reads it back from the event "
              "store and the index. The arrows show how far it has come.");
}

bool ClusterPage::goToNextItem(bool forward)
{
    if (!m_cluster->hasAccess())
        return false;
    const QList<DiagramBox> &cards = m_diagramView->cards();
    const TopologyState state =
        topologyStateForDiagnosis(m_cluster->shownPlan(), m_cluster->diagnosis(), {});
    qsizetype index = m_diagramView->indexOfCard(m_diagramView->selectedCard().id);
    for (qsizetype attempt = 0; attempt < cards.size(); ++attempt) {
        index =
            (forward ? index + 1 : std::max<qsizetype>(index, 0) + cards.size() - 1) % cards.size();
        if (state.element(cards[index].foldedIds.value(0, cards[index].id)).mark >=
            State::Warning) {
            m_diagramView->setFocus(Qt::ShortcutFocusReason);
            m_diagramView->selectCard(cards[index].id);
            return true;
        }
    }
    return false;
}

void ClusterPage::load(const ClusterPlan & /*plan*/)
{
    updateHeader();
    updateHeaderButtons();
    const bool isLive = m_cluster->hasAccess();
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    m_liveView->setVisible(isLive);
    if (isLive) {
        m_addressView->hide();
        updateDiagram();
        showDetails();
    } else {
        m_addressView->refresh();
    }
    if (hadFocus && !isAncestorOf(QApplication::focusWidget())) // The other view has had it.
        focusInitialField();
}

void ClusterPage::showEvent(QShowEvent *event)
{
    PlanPage::showEvent(event);
    m_cluster->setPollingEnabled(true);
}

void ClusterPage::resizeEvent(QResizeEvent *event)
{
    constexpr qreal kMinWidthForColumnLines = 44;
    PlanPage::resizeEvent(event);
    const bool isWide = width() >= Grid(this).lines(kMinWidthForColumnLines);
    m_drawingAndDetails->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_detailsPanel->setOrientation(isWide ? Qt::Vertical : Qt::Horizontal);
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
    m_startAndStopButton = createStartAndStopButton();
    m_cancelButton = newButton(tr("Cancel after this step"), u"cancelCommandButton"_s);
    connect(m_cancelButton, &QPushButton::clicked, m_cluster, &LiveCluster::cancelCommand);
    for (QPushButton *button :
         {m_sendTestEventButton, m_openDashboardButton, m_startAndStopButton, m_cancelButton})
        headerButtonLayout()->addWidget(button, 0, Qt::AlignTop);
    connect(m_sendTestEventButton, &QPushButton::clicked, this, [this] {
        m_diagramView->selectCard({});
        // Move the focus away from the button, which is disabled until the test has ended.
        m_diagramView->setFocus();
        m_cluster->sendTestEvent();
    });
    connect(m_openDashboardButton, &QPushButton::clicked, this, [this] {
        QDesktopServices::openUrl(QUrl(dashboardUrl(*session().profile(), m_cluster->shownPlan())));
    });
}

QPushButton *ClusterPage::createStartAndStopButton()
{
    QPushButton *button = newButton(tr("Start &and stop"), u"startAndStopButton"_s);
    auto *menu = new QMenu(button);
    menu->addAction(tr("&Start all"), this, [this] { runCommand({HostOperation::Start}); });
    menu->addAction(tr("&Restart all..."), this, [this] { runCommand({HostOperation::Restart}); });
    menu->addAction(tr("Restart one server at a &time..."), this,
                    [this] { runCommand({.kind = HostOperation::Restart, .isRolling = true}); });
    menu->addAction(tr("St&op all..."), this, [this] { runCommand({HostOperation::Stop}); });
    button->setMenu(menu);
    return button;
}

void ClusterPage::handleClusterChange()
{
    if (isVisible())
        load(plan());
    if (const StepStatus current = status();
        std::exchange(m_lastEmittedStepStatus, current) != current)
        emit statusChanged();
}

void ClusterPage::updateHeader()
{
    const ClusterDiagnosis &diagnosis = m_cluster->diagnosis();
    m_verdictBar->setVerdicts(diagnosis.isObserved() ? diagnosis.verdicts
                                                     : unobservedVerdicts(plan()));
    if (hasOnlySampleNodes(plan()))
        return setHeader(
            tr("No servers"),
            tr("With a product pack from WSO2, this page shows whether the cluster works."));
    if (!m_cluster->canConnect())
        return setHeader(heading(), tr("Enter the address and folder of each node first."));
    if (diagnosis.nodes.isEmpty() && m_cluster->isPolling())
        return setHeader(tr("Checking the nodes..."), tr("Checking changes nothing on the nodes."));
    if (!diagnosis.isObserved())
        return setHeader(
            diagnosis.headline(),
            tr("These addresses are from the plan. Sign in over SSH to see whether the cluster "
               "works."));
    const std::optional<ServerCommand> &command = m_cluster->runningCommand();
    QStringList sentences{
        diagnosis.runningNodesSentence(),
        command ? sentenceForCommand(*command)
                : tr("Checked at %1.").arg(m_cluster->observedAt().toString(u"HH:mm:ss"_s))};
    if (!m_cluster->isShownPlanDeployed())
        sentences.append(tr("The drawing shows the plan, and the nodes may have other settings."));
    setHeader(diagnosis.headline(), sentences.join(u' '));
}

void ClusterPage::updateHeaderButtons()
{
    const ClusterDiagnosis &diagnosis = m_cluster->diagnosis();
    m_startAndStopButton->setEnabled(diagnosis.isObserved() && !m_cluster->runningCommand());
    m_startAndStopButton->setVisible(m_cluster->hasAccess() && !blocksNavigation());
    m_openDashboardButton->setVisible(m_cluster->hasAccess());
    m_sendTestEventButton->setVisible(m_cluster->hasAccess());
    m_cancelButton->setVisible(blocksNavigation());
    m_cancelButton->setEnabled(!m_cluster->isCommandCancelled());
    const bool isAnyRunning =
        std::ranges::count(diagnosis.nodes, ServerState::Running, &NodeDiagnosis::state) > 0;
    m_openDashboardButton->setEnabled(
        isAnyRunning && !dashboardUrl(*session().profile(), m_cluster->shownPlan()).isEmpty());
    const bool hasPendingBar = !session().deploymentState().pendingSettings().isEmpty();
    setEmphasis(*m_openDashboardButton, diagnosis.isWorking() && !hasPendingBar
                                            ? ButtonEmphasis::Main
                                            : ButtonEmphasis::Normal);
    const std::optional<TestEventState> &event = m_cluster->latestEventTest();
    m_sendTestEventButton->setEnabled(isAnyRunning && !(event && event->isRunning));
}

void ClusterPage::updateDiagram()
{
    const std::optional<TestEventState> &event = m_cluster->latestEventTest();
    const ClusterPlan shown = m_cluster->shownPlan();
    TopologyState state = topologyStateForDiagnosis(
        shown, m_cluster->diagnosis(), event ? event->result.eventSteps : QList<TestEventStep>());
    dropStatesOfOtherServers(state, shown, plan(), session().profile());
    if (!m_cluster->isShownPlanDeployed())
        state.elements[kEventStoreGroupId].mark = State::NotChecked;
    const QStringList boxIds = nodeBoxIds(shown);
    const std::optional<ServerCommand> &command = m_cluster->runningCommand();
    const bool isUnderWay =
        command && (command->isConfirmed || command->kind == HostOperation::Start);
    for (qsizetype i = 0; isUnderWay && i < boxIds.size(); ++i) {
        if (shown.nodes[i].id == command->node)
            state.elements[boxIds[i]] = {State::Running, activityOfCommand(command->kind)};
    }
    m_diagramView->setCluster(shown, session().profile(), state);
}

void ClusterPage::showDetails()
{
    m_detailsPanel->showCard(m_diagramView->selectedCard().id);
}

void ClusterPage::runCommand(const ServerCommand &command)
{
    // Move the focus away from the button, which is disabled while the command runs.
    m_diagramView->setFocus();
    m_cluster->controlServers(command);
}

} // namespace das
