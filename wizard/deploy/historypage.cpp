#include "deploy/historypage.h"

#include "deploy/clusterrun.h"
#include "deploy/deployment.h"
#include "deploy/deploypanel.h"
#include "review/interactiverun.h"
#include "session/deploymentstate.h"
#include "widgets/controls.h"
#include "widgets/secondarylabel.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QFileInfo>
#include <QHideEvent>
#include <QLabel>
#include <QPushButton>
#include <QTabBar>

#include <algorithm>

namespace das {

namespace {

constexpr int kHostsTab = 0;
constexpr int kFoldersTab = 1;

int undoableCount(const DeploymentResult &result)
{
    return int(std::ranges::count(result.history, true, &PastDeployment::hasBackups));
}

QWidget *newDeploymentCard(const PastDeployment &deployment)
{
    QStringList lines = deployment.describeChanges();
    lines.append(HistoryPage::tr("Nodes: %1").arg(deployment.backups.keys().join(u", "_s)));
    auto *card = new Panel;
    card->setObjectName(u"pastDeployment"_s);
    auto *column = newLayout<QVBoxLayout>(card, 1.0 / 6);
    for (QLabel *label : std::initializer_list<QLabel *>{newHeading(deployment.timeAndAuthor()),
                                                         new SecondaryLabel(lines.join(u'\n'))}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        column->addWidget(label);
    }
    return card;
}

} // namespace

HistoryPage::HistoryPage(PlanSession &session)
    : PlanPage(session, u"history"_s, tr("The deployments that are in effect, newest first.")),
      m_undo(new ClusterRun(session, *this)),
      m_panel(new DeployPanel),
      m_undoButton(newButton(tr("&Undo last deployment..."), u"undoDeploymentButton"_s)),
      m_restoreEditedCheckBox(new QCheckBox(tr("Also restore files that were edited since"))),
      m_placeTabs(
          newTabBar(u"historyTabs"_s, tr("View"), {tr("Over SSH"), tr("Into DAS_HOME folders")})),
      m_tasks(session, *this)
{
    m_restoreEditedCheckBox->setObjectName(u"restoreEditedCheck"_s);
    setHelp(*m_restoreEditedCheckBox, tr("The edited versions are kept in das-setup-backup."));
    headerButtonLayout()->addWidget(m_undoButton, 0, Qt::AlignTop);
    body()->addWidget(m_placeTabs);
    body()->addWidget(m_panel);
    body()->addWidget(m_restoreEditedCheckBox, 0, Qt::AlignLeading);
    body()->addStretch(1);

    connect(m_undoButton, &QPushButton::clicked, this,
            [this] { m_undo->start(createRequest(DeploymentKind::Undo)); });
    connect(m_placeTabs, &QTabBar::currentChanged, this, &HistoryPage::showChosenPlace);
    connect(m_panel, &DeployPanel::fixButtonClicked, this, [this] { readHistory(); });
    connect(m_panel, &DeployPanel::stopRequested, m_undo, &ClusterRun::stop);
    connect(m_undo, &ClusterRun::progressChanged, this, &HistoryPage::showProgress);
    connect(m_undo, &ClusterRun::finished, this, [this](const DeploymentResult &result) {
        readHistory(messageForOutcome(result.outcome));
        emit statusChanged();
    });
}

StepStatus HistoryPage::status() const
{
    return {.state = m_undo->isRunning() ? StepState::Running : StepState::NotVisited};
}

void HistoryPage::stopRun()
{
    m_undo->stop();
}

bool HistoryPage::blocksNavigation() const
{
    return m_undo->isRunning();
}

QString HistoryPage::helpText() const
{
    return tr("Each node keeps the backups of its last five deployments. An undo shows what it "
              "will do, and "
              "asks first. Repeat it to undo earlier deployments.");
}

void HistoryPage::load(const ClusterPlan &plan)
{
    if (m_undo->isRunning() || std::exchange(m_listedPlan, plan) == plan)
        return;
    const bool hasFolders = nodesWithoutFolder().size() < plan.nodes.size();
    const bool isDeployed = DeploymentState::of(session()).isKnownAsDeployed();
    const QSignalBlocker blocker(m_placeTabs);
    m_placeTabs->setCurrentIndex(hasFolders && !isDeployed ? kFoldersTab : kHostsTab);
    m_placeTabs->setVisible(hasFolders && (isDeployed || !m_tasks.areNodesLocal()));
    showChosenPlace();
}

void HistoryPage::showChosenPlace()
{
    m_tasks.cancelAll();
    if (createRequest(DeploymentKind::History).isLocal && session().profile() != nullptr)
        return readHistory();
    if (!m_tasks.canConnect())
        return showHistory({}, {u"todo"_s, tr("The nodes were not asked yet"),
                                tr("Enter the address and folder of each node first.")});
    if (const Result<> supported = checkSshDeploymentSupport(plan()); !supported)
        return showHistory(
            {}, {u"todo"_s, tr("The nodes were not asked yet"), supported.error().text()});
    if (DeploymentState::of(session()).isKnownAsDeployed())
        return readHistory();
    showHistory(
        {},
        {u"todo"_s, tr("The nodes were not asked yet"),
         tr("Each node keeps the backups of its last five deployments. Reading the list connects "
            "over SSH and changes nothing."),
         tr("S&ign in to the nodes")});
}

void HistoryPage::hideEvent(QHideEvent *event)
{
    PlanPage::hideEvent(event);
    if (event->spontaneous())
        return;
    m_tasks.cancelAll();
    m_listedPlan.reset();
}

QStringList HistoryPage::nodesWithoutFolder() const
{
    QStringList nodes;
    for (const NodePlan &node : plan().nodes) {
        if (!QFileInfo(node.folderOnThisComputer()).isDir())
            nodes.append(node.id);
    }
    return nodes;
}

RunRequest HistoryPage::createRequest(DeploymentKind kind) const
{
    if (m_placeTabs->currentIndex() == kFoldersTab)
        return {.kind = kind,
                .isLocal = true,
                .restoresEditedFiles = m_restoreEditedCheckBox->isChecked(),
                .skippedNodes = nodesWithoutFolder()};
    return {.kind = kind};
}

/// Starts reading the list. `resultOfUndo` stays on the page in place of the usual messages.
void HistoryPage::readHistory(const std::optional<DeployMessage> &resultOfUndo)
{
    const RunRequest request = createRequest(DeploymentKind::History);
    const auto finish = [this, resultOfUndo,
                         isLocal = request.isLocal](const DeploymentResult &result) {
        DeploymentState &state = DeploymentState::of(session());
        if (std::ranges::any_of(result.nodes, &NodeProgress::isUnreachable))
            state.forgetPasswords(); // One of them may be mistyped.
        if (!isLocal && !result.history.isEmpty())
            state.setLastDeployment(result.history.last());
        DeployMessage message = resultOfUndo.value_or(messageForHistory(result));
        message.fixButtonText = tr("Re&fresh");
        showHistory(result.history, message);
        m_undoButton->setEnabled(result.outcome.isComplete() &&
                                 (!result.history.isEmpty() || result.hasInterruptedUndo));
        m_restoreEditedCheckBox->setVisible(isLocal && m_undoButton->isEnabled());
    };
    m_tasks.cancelAll();
    m_tasks.start([this, request, finish](ClusterTask &task, const DeploymentInput &input,
                                          const NodeAccess &access) {
        RunRequest signedInRequest = request;
        signedInRequest.access = request.isLocal ? SshAccess() : access.access;
        task.postToGuiThread(std::bind_front(
            finish, InteractiveRun(m_tasks, task)
                        .deploy(input, signedInRequest, {.signIn = access.signIn})));
    });
    showHistory({}, resultOfUndo.value_or(DeployMessage{u"running"_s, tr("Reading the backups")}));
}

DeployMessage HistoryPage::messageForHistory(const DeploymentResult &result) const
{
    if (!result.outcome.isComplete())
        return messageForOutcome(result.outcome);
    if (result.hasInterruptedUndo)
        return {u"warning"_s, tr("The last undo is not finished"), result.warning};
    if (!result.history.isEmpty() && undoableCount(result) == 0)
        return {u"warning"_s, tr("The last deployment has no backup"),
                tr("To return to earlier settings, deploy an earlier plan.")};
    return {{},
            undoableCount(result) == 0
                ? tr("No deployment to undo")
                : tr("%n deployments can be undone", nullptr, undoableCount(result)),
            createRequest(DeploymentKind::History).isLocal
                ? tr("The list was read from the installation folders on this computer.")
                : tr("The list was read from the nodes.")};
}

void HistoryPage::showHistory(const QList<PastDeployment> &history, const DeployMessage &message)
{
    delete std::exchange(m_list, new QWidget);
    auto *column = newLayout<QVBoxLayout>(m_list);
    for (const PastDeployment &deployment : history)
        column->insertWidget(0, newDeploymentCard(deployment));
    body()->insertWidget(body()->count() - 1, m_list);
    m_list->show();
    m_panel->showMessage(message);
    m_undoButton->setEnabled(false);
    m_placeTabs->setEnabled(true);
    m_restoreEditedCheckBox->setChecked(false);
    m_restoreEditedCheckBox->hide();
}

void HistoryPage::showProgress()
{
    const QList<NodeProgress> &nodes = m_undo->nodes();
    m_panel->showProgress(
        int(std::ranges::count(nodes, DeploymentStep::Restored, &NodeProgress::step)),
        int(nodes.size()), m_undo->headline(), {});
    m_undoButton->setEnabled(false);
    m_placeTabs->setEnabled(false);
    emit statusChanged();
}

} // namespace das
