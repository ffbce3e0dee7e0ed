#include "deploy/sshdeploytarget.h"

#include "bundle/ansible.h"
#include "cluster/diagnosismarks.h"
#include "deploy/nodecheckrun.h"
#include "deploy/nodeprogressmodel.h"
#include "deploy/progressmarks.h"
#include "diagram/diagramview.h"
#include "drawing/topologylayout.h"
#include "pack/jardownloads.h"
#include "review/interactiverun.h"
#include "services/preparedatabases.h"
#include "session/deploymentstate.h"
#include "session/sessioninput.h"
#include "widgets/controls.h"
#include "widgets/plantable.h"

#include <QBoxLayout>
#include <QCheckBox>

#include <algorithm>

namespace das {

namespace {

/// Stores `folders`, which are keyed by node ID, in the plan: once for the cluster if all nodes
/// have the same one, and otherwise for each node.
void useJavaFolders(ClusterPlan &plan, const QMap<QString, QString> &folders)
{
    const bool isSameEverywhere = folders.values().count(folders.first()) == plan.nodes.size();
    if (isSameEverywhere)
        plan.cluster.javaHome = folders.first();
    for (NodePlan &node : plan.nodes)
        node.javaHome = isSameEverywhere ? QString() : folders.value(node.id, node.javaHome);
}

/// Returns `options` with the sign-in of a task. The host keys that the user has trusted during the
/// node check stay trusted, and a dialog asks about any other.
DeploymentOptions withSignInOfTask(DeploymentOptions options, const NodeAccess &access)
{
    options.access = access.access;
    options.signIn.askForPassword = access.signIn.askForPassword;
    options.signIn.trustHostKeys = [areTrusted = options.signIn.trustHostKeys,
                                    ask = access.signIn.trustHostKeys](const QList<HostKey> &keys) {
        return areTrusted(keys) || ask(keys);
    };
    return options;
}

} // namespace

SshDeployTarget::SshDeployTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(
          page, session,
          {u"rollout"_s, tr("Over SSH"), tr("Configures the nodes and starts their servers.")}),
      m_model(new NodeProgressModel(this)),
      m_nodeCheck(new NodeCheckRun(this)),
      m_fields(new QWidget),
      m_table(newReadOnlyTable(m_model, u"sshDeployTable"_s, tr("Nodes"), {14, 9, 9, 9, 9, 20},
                               NodeProgressModel::TextColumn)),
      m_progressDiagram(new DiagramView),
      m_tasks(session, page)
{
    m_progressDiagram->setObjectName(u"sshDeployView"_s);
    connect(m_table, &QAbstractItemView::activated, this,
            [this](const QModelIndex &index) { showLog(index.row()); });
    addFields();
    connect(m_nodeCheck, &NodeCheckRun::changed, this, &DeployTarget::changed);
    // The scrolling is queued, because the page has to fill and show the table first.
    connect(m_nodeCheck, &NodeCheckRun::changed, this, &SshDeployTarget::scrollToFailedNode,
            Qt::QueuedConnection);
    connect(this, &DeployTarget::finished, this, &SshDeployTarget::scrollToFailedNode,
            Qt::QueuedConnection);
}

void SshDeployTarget::addFields()
{
    m_createDatabasesCheckBox = new QCheckBox(tr("Create d&atabases and tables"));
    m_createDatabasesCheckBox->setObjectName(u"sshDeployDatabasesCheck"_s);
    m_createDatabasesCheckBox->setChecked(true);
    setHelp(*m_createDatabasesCheckBox, tr("Creates missing databases and tables before the first "
                                           "start. This computer must reach the database server."));
    m_closeEventPortsCheckBox = new QCheckBox(
        tr("Keep publishers away from a restarting receiver with a temporary firewall rule"));
    m_closeEventPortsCheckBox->setObjectName(u"sshDeployEventPortsCheck"_s);
    setHelp(*m_closeEventPortsCheckBox,
            tr("A restarting receiver accepts events and loses them. A temporary firewall rule "
               "keeps clients away until it stores events again. It needs root, and nft or "
               "iptables on the host."));
    auto *column = newLayout<QVBoxLayout>(m_fields);
    column->addWidget(m_createDatabasesCheckBox);
    column->addWidget(m_closeEventPortsCheckBox);
    connect(&session(), &PlanSession::planReplaced, this, [this] {
        m_createDatabasesCheckBox->setChecked(true);
        m_closeEventPortsCheckBox->setChecked(false);
    });
}

void SshDeployTarget::refresh()
{
    m_resumeAtNodeId.clear();
    m_canRestore = false;
    if (canCheckNodes())
        m_nodeCheck->update(deploymentInputFromSession(session()),
                            DeploymentState::of(session()).access());
    m_model->setRows(canCheckNodes() ? m_nodeCheck->nodes() : initialProgress(plan()));
}

bool SshDeployTarget::canCheckNodes() const
{
    return !plan().nodes.isEmpty() && session().profile() != nullptr &&
           checkSshDeploymentSupport(plan()) && countIssues(session().issues()).errors == 0;
}

QString SshDeployTarget::reasonNotReady() const
{
    if (plan().nodes.isEmpty())
        return tr("Add nodes to the plan");
    if (hasOnlySampleNodes(plan()))
        return tr("This plan cannot be deployed over SSH");
    if (!checkSshDeploymentSupport(plan()))
        return isStandalone(plan()) ? tr("This plan cannot be deployed over SSH")
                                    : tr("Not available with Secure Vault");
    return m_resumeAtNodeId.isEmpty() ? m_nodeCheck->reasonNotReady() : QString();
}

QList<Risk> SshDeployTarget::risks() const
{
    return DeployTarget::risks() + m_nodeCheck->hostRisks();
}

DeployMessage SshDeployTarget::readyMessage() const
{
    if (const Result<> supported = checkSshDeploymentSupport(plan()); !supported)
        return {u"error"_s, tr("This plan cannot be deployed over SSH"), supported.error().text()};
    if (hasOnlySampleNodes(plan()))
        return {u"hint"_s, reasonNotReady(), tr("The sample pack contains no server to start.")};
    if (!canCheckNodes())
        return {{}, tr("%n nodes will be configured and started", nullptr, count())};
    return m_nodeCheck->message();
}

void SshDeployTarget::handleFixButtonClick()
{
    if (m_canRestore)
        return undoLastDeployment();
    if (m_nodeCheck->hasUnknownHostKeys()) {
        m_nodeCheck->trustNewHostKeys();
    } else if (canCheckNodes()) {
        if (const QMap<QString, QString> folders = m_nodeCheck->proposedJavaFolders();
            !folders.isEmpty() && m_nodeCheck->countUnreachableNodes() == 0)
            session().update(tr("change of the Java folder"), [&folders](ClusterPlan &changed) {
                useJavaFolders(changed, folders);
            });
        m_nodeCheck->requestCheck();
    }
    emit deploymentResultOutdated();
}

void SshDeployTarget::handleSecondaryButtonClick()
{
    if (m_canRestore && rowOfFailedNode() >= 0)
        return showLog(rowOfFailedNode());
    m_nodeCheck->skipUnreachableNodes();
    emit deploymentResultOutdated();
}

void SshDeployTarget::showLog(int row)
{
    const NodeProgress &node = m_model->rows()[row];
    if (const QString details = NodeProgressModel::detailsText(node); !details.isEmpty())
        page().dialogs().showText(node.node, details);
}

/// Returns the row of the first node that has failed, or -1 if there is none.
int SshDeployTarget::rowOfFailedNode() const
{
    const auto node = std::ranges::find_if(m_model->rows(), &NodeProgress::hasFailed);
    return node == m_model->rows().end() ? -1 : int(node - m_model->rows().begin());
}

void SshDeployTarget::scrollToFailedNode()
{
    const QModelIndex index = m_model->index(rowOfFailedNode(), 0);
    if (!index.isValid())
        return;
    m_table->setCurrentIndex(index);
    m_table->scrollTo(index, QAbstractItemView::PositionAtTop);
}

void SshDeployTarget::confirm(const std::function<void(bool)> &answer)
{
    const int count = m_nodeCheck->countNodesNotReady();
    if (count == 0 || !m_resumeAtNodeId.isEmpty())
        return answer(true);
    page().dialogs().confirm(tr("%n nodes have issues. Deploy anyway?", nullptr, count),
                             tr("Servers may fail to start or to join."), tr("&Deploy"),
                             tr("Cancel"), answer);
}

void SshDeployTarget::undoLastDeployment()
{
    m_kind = DeploymentKind::Undo;
    emit startRequested();
}

void SshDeployTarget::deployReviewed(const Review &review)
{
    m_nodeCheck->discardResults(); // An earlier check must neither skip nodes nor waive checks.
    refresh();
    m_confirmedReview = review;
    emit startRequested();
}

QString SshDeployTarget::nextButtonText() const
{
    return m_resumeAtNodeId.isEmpty() ? tr("&Deploy to %n nodes", nullptr, count())
                                      : tr("&Resume from %1").arg(m_resumeAtNodeId);
}

DeploymentOptions SshDeployTarget::createRunOptions()
{
    DeploymentOptions options =
        m_nodeCheck->createDeploymentOptions(m_kind, DeploymentState::of(session()).access());
    // If some nodes failed the readiness check, confirm() has already asked the user whether to
    // deploy anyway. Skip the checks in that case, so that they do not stop the deployment.
    options.skipsHostChecks = m_nodeCheck->countNodesNotReady() > 0;
    if (m_createDatabasesCheckBox->isChecked())
        options.prepareDatabases = createDatabasesForDeployment;
    options.testDatabasePasswords = testDatabasePasswords;
    options.confirmClosingEventPorts = [isAllowed = m_closeEventPortsCheckBox->isChecked()] {
        return isAllowed;
    };
    return options;
}

void SshDeployTarget::start()
{
    m_progressDiagram->setDiagram(
        layoutTopology(plan(), session().profile(), topologyStateForProgress(plan(), {})));
    m_deploymentPhaseTitle = tr("Starting the deployment");
    m_fields->setEnabled(false);
    m_deploymentInProgressMarker.begin(session().filePath());
    // The page has had its check boxes selected only if the user has clicked Next.
    const QList<Risk> acceptedRisks =
        m_kind == DeploymentKind::Deploy && !m_confirmedReview ? risks() : QList<Risk>();
    m_tasks.start([this, acceptedRisks, confirmedReview = std::exchange(m_confirmedReview, {}),
                   work = deploymentInputFromSession(session()), baseOptions = createRunOptions(),
                   isStopped = resetStopAndCreateCancelCheck()](
                      ClusterTask &task, const DeploymentInput & /*inputWithoutPasswords*/,
                      const NodeAccess &access) {
        DeploymentOptions options = withSignInOfTask(baseOptions, access);
        options.reportProgress = [this, &task](const QList<NodeProgress> &nodes) {
            task.postToGuiThread([this, nodes] { showNodeProgress(nodes); });
        };
        options.reportPhase = [this, &task](const QString &title) {
            task.postToGuiThread([this, title] {
                m_deploymentPhaseTitle = title;
                showNodeProgress(m_model->rows());
            });
        };
        options.stopRequest = [&task, isStopped] {
            return isStopped() || task.isCancelled() ? StopRequest::AfterStep : StopRequest::None;
        };
        const DeploymentResult result =
            InteractiveRun(m_tasks, task, acceptedRisks, confirmedReview).deploy(work, options);
        task.postToGuiThread([this, result] { finish(result); });
    });
}

void SshDeployTarget::stop()
{
    DeployTarget::stop();
    showNodeProgress(m_model->rows()); // Show at once that the deployment is stopping.
}

QString SshDeployTarget::showProgress(int /*done*/)
{
    if (isStopRequested())
        return tr("Stopping after the current step");
    if (m_kind == DeploymentKind::Undo)
        return m_deploymentPhaseTitle;
    const QList<NodeProgress> &nodes = m_model->rows();
    const auto isStarting = [](const NodeProgress &node) {
        return node.isBusy() && node.step >= DeploymentStep::Configured;
    };
    const auto startingNode = std::ranges::find_if(nodes, isStarting);
    if (startingNode == nodes.end())
        return m_deploymentPhaseTitle;
    if (isClusterAlreadyRunning())
        return tr("Changing %1: %2 of %3")
            .arg(startingNode->node)
            .arg(startingNode->group)
            .arg(nodes.last().group);
    if (nodes.last().group == 1)
        return tr("Starting the servers");
    return tr("Starting group %1 of %2").arg(startingNode->group).arg(nodes.last().group);
}

QString SshDeployTarget::stopButtonToolTip() const
{
    return tr("Stops after the current step. Running servers keep running.");
}

QString SshDeployTarget::progressDetail() const
{
    QSet<int> groups;
    for (const NodeProgress &node : m_model->rows()) {
        if (node.group > 0 && node.step < DeploymentStep::Joined)
            groups.insert(node.group);
    }
    return groups.isEmpty() || isStopRequested() || m_kind == DeploymentKind::Undo
               ? QString()
               : tr("About %n minutes left.", nullptr,
                    int(groups.size()) * kStartMinutesPerServerGroup);
}

int SshDeployTarget::count() const
{
    return int(plan().nodes.size() - m_nodeCheck->skippedNodeIds().size());
}

void SshDeployTarget::showNodeProgress(const QList<NodeProgress> &nodes)
{
    m_model->setRows(nodes);
    m_progressDiagram->setDiagram(
        layoutTopology(plan(), session().profile(), topologyStateForProgress(plan(), nodes)));
    emit progressChanged(countNodesThatReachedStep(
        m_kind == DeploymentKind::Undo ? DeploymentStep::Restored : DeploymentStep::Joined));
}

void SshDeployTarget::finish(const DeploymentResult &result)
{
    m_fields->setEnabled(true);
    m_deploymentInProgressMarker.end();
    const DeploymentKind kind = std::exchange(m_kind, DeploymentKind::Deploy);
    prepareNextRun(result, kind);
    DeploymentState &state = DeploymentState::of(session());
    if (m_canRestore || (result.review && hasDeployedNodes(*result.review)))
        state.markAsDeployed();
    emit state.nodesChanged();
    DeployMessage message = messageForOutcome(result.outcome);
    message.fixButtonText = m_canRestore ? tr("&Undo deployment...") : tr("Chec&k again");
    if (m_canRestore && rowOfFailedNode() >= 0 &&
        !m_model->rows()[rowOfFailedNode()].details.isEmpty())
        message.secondaryButtonText = tr("Show lo&g");
    const bool isNotWorking = result.status == DeploymentResult::Status::NotWorking;
    if (isNotWorking)
        m_progressDiagram->setDiagram(layoutTopology(
            plan(), session().profile(), topologyStateForDiagnosis(plan(), result.diagnosis, {})));
    if (kind == DeploymentKind::Deploy && (isNotWorking || result.outcome.isComplete())) {
        state.setStoredPlans({plan()});
        return emit finished(DeployPhase::Written, message);
    }
    emit finished(result.outcome.severity == Outcome::Severity::Error ? DeployPhase::Failed
                                                                      : DeployPhase::Stopped,
                  message);
}

/// Decides whether the page offers to undo or to resume the run that has ended with `result`.
void SshDeployTarget::prepareNextRun(const DeploymentResult &result, DeploymentKind kind)
{
    using enum DeploymentResult::Status;
    const bool isUnfinished = result.status == Failed || result.status == Stopped;
    if (result.status == Failed)
        DeploymentState::of(session()).forgetPasswords(); // One of them may be mistyped.
    m_resumeAtNodeId.clear();
    if (kind == DeploymentKind::Undo) {
        m_canRestore = isUnfinished;
        if (!isUnfinished && result.status != Declined)
            m_nodeCheck->discardResults();
        return;
    }
    m_canRestore = countNodesThatReachedStep(DeploymentStep::Configured) > 0;
    const auto next = std::ranges::find_if(result.nodes, [this](const NodeProgress &node) {
        return node.group > 0 && node.step < DeploymentStep::Joined &&
               !m_nodeCheck->skippedNodeIds().contains(node.node);
    });
    if (isUnfinished && next != result.nodes.end())
        m_resumeAtNodeId = next->node;
}

bool SshDeployTarget::isClusterAlreadyRunning() const
{
    return std::ranges::any_of(
        m_model->rows(), [](const NodeProgress &node) { return !node.plannedAction.isEmpty(); });
}

int SshDeployTarget::countNodesThatReachedStep(DeploymentStep step) const
{
    // Restored and Removed come after Joined in the enum, but Joined is the last step of a
    // deployment. A restored or removed node must not count as having reached an earlier step.
    const DeploymentStep last = std::max(step, DeploymentStep::Joined);
    return int(std::ranges::count_if(m_model->rows(), [step, last](const NodeProgress &node) {
        return node.step >= step && node.step <= last;
    }));
}

} // namespace das
