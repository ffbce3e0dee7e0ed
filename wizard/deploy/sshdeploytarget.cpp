#include "deploy/sshdeploytarget.h"

#include "bundle/ansible.h"
#include "cluster/diagnosismarks.h"
#include "deploy/nodecheckrun.h"
#include "deploy/nodeprogressmodel.h"
#include "deploy/progressmarks.h"
#include "diagram/diagramview.h"
#include "drawing/topologylayout.h"
#include "review/changesjob.h"
#include "review/plannedchanges.h"
#include "services/preparedatabases.h"
#include "session/sessioninput.h"
#include "support/text.h"
#include "widgets/plantable.h"

#include <QtConcurrent>

#include <algorithm>

namespace das {

namespace {

DeployMessage withWarning(DeployMessage message, const QString &warning)
{
    if (!warning.isEmpty()) {
        if (message.icon != "error"_L1)
            message.icon = u"warning"_s;
        message.detail += u' ' + warning;
    }
    return message;
}

/// Turns the `message` about a finished run into an error if the cluster is not working afterwards.
DeployMessage withDiagnosis(DeployMessage message, const DeploymentResult &result)
{
    if (result.status != DeploymentResult::Status::NotWorking)
        return message;
    message.icon = u"error"_s;
    message.headline = result.diagnosis.summary();
    message.detail = Text::tr("All changes were made, but the cluster is not working.");
    const auto node = std::ranges::find_if(result.diagnosis.nodes, &NodeDiagnosis::hasError);
    if (node != result.diagnosis.nodes.end())
        message.detail += u" %1: %2"_s.arg(node->node, node->issues.first().message);
    return message;
}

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

QString prefixPathWithNodeId(const QString &node, const QString &path)
{
    return node + u": "_s + path;
}

/// Returns the files that the deployment would write although the user has not reviewed them.
QStringList findUnreviewedFiles(const QSet<QString> &reviewedFiles, const Review &review)
{
    QStringList files;
    for (const auto &[node, changes] : review.filesByNode.asKeyValueRange()) {
        for (const FileChange &file : changes.files) {
            const QString &path = file.path;
            if (!reviewedFiles.contains(prefixPathWithNodeId(node, path)))
                files.append(prefixPathWithNodeId(node, path));
        }
    }
    return files;
}

} // namespace

SshDeployTarget::SshDeployTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(
          page, session,
          {u"rollout"_s, tr("Over SSH"), tr("Configures the nodes and starts their servers.")}),
      m_model(new NodeProgressModel(this)),
      m_nodeCheck(new NodeCheckRun(this)),
      m_fields(new SshFields(session)),
      m_table(newReadOnlyTable(m_model, u"sshDeployTable"_s, tr("Nodes"), {14, 9, 9, 9, 9, 20},
                               NodeProgressModel::TextColumn)),
      m_progressDiagram(new DiagramView)
{
    m_progressDiagram->setObjectName(u"sshDeployView"_s);
    connect(m_table, &QAbstractItemView::activated, this,
            [this](const QModelIndex &index) { showLog(index.row()); });
    connect(m_fields, &SshFields::passwordEdited, this, &DeployTarget::changed);
    connect(m_nodeCheck, &NodeCheckRun::changed, this, &DeployTarget::changed);
    connect(&m_watcher, &QFutureWatcherBase::resultReadyAt, this, [this](int index) {
        if (const Result<DeploymentResult> progress = m_watcher.resultAt(index); progress)
            showNodeProgress(progress->nodes);
    });
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &SshDeployTarget::finish);
    // The scrolling is queued, because the page has to fill and show the table first.
    connect(m_nodeCheck, &NodeCheckRun::changed, this, &SshDeployTarget::scrollToFailedNode,
            Qt::QueuedConnection);
    connect(this, &DeployTarget::finished, this, &SshDeployTarget::scrollToFailedNode,
            Qt::QueuedConnection);
}

SshDeployTarget::~SshDeployTarget()
{
    DeployTarget::stop();
    m_watcher.waitForFinished(); // Wait until the deployment has finished its current step.
}

void SshDeployTarget::refresh()
{
    m_resumeAtNodeId.clear();
    m_canRestore = false;
    m_hasShownRestartOrder = false;
    m_pendingConfirmations = {};
    m_authorOfDeploymentToReplace.clear();
    m_unreviewedFiles.clear();
    m_countOfNodesToRemove = 0;
    if (changes().state() == PlannedChanges::State::Ready)
        m_fields->setCanCreateDatabases(
            session().secrets().contains(kDatabasePasswordName) ||
            changes().remoteDeploymentInput().secrets.contains(kDatabasePasswordName));
    if (canCheckNodes())
        m_nodeCheck->update(deploymentInputFromSession(session()),
                            DeploymentState::of(session()).access());
    m_model->setRows(canCheckNodes() ? m_nodeCheck->nodes() : initialProgress(plan()));
}

bool SshDeployTarget::canCheckNodes() const
{
    return !plan().nodes.isEmpty() && (!plan().source.isEmpty() || !needsProductPack(plan())) &&
           checkSshDeploymentSupport(plan()) && countIssues(session().issues()).errors == 0;
}

QString SshDeployTarget::reasonNotReady() const
{
    if (plan().nodes.isEmpty())
        return tr("Add nodes to the plan");
    if (plan().source.isEmpty() && needsProductPack(plan()))
        return tr("Choose a product pack");
    if (!checkSshDeploymentSupport(plan()))
        return isStandalone(plan()) ? tr("This plan cannot be deployed over SSH")
                                    : tr("Not available with Secure Vault");
    return m_nodeCheck->reasonNotReady();
}

QList<Risk> SshDeployTarget::risks() const
{
    return DeployTarget::risks() + m_nodeCheck->hostRisks();
}

DeployMessage SshDeployTarget::readyMessage() const
{
    if (const Result<> supported = checkSshDeploymentSupport(plan()); !supported)
        return {u"error"_s, tr("This plan cannot be deployed over SSH"), supported.error().text()};
    if (!canCheckNodes())
        return {{}, tr("%n nodes will be configured and started", nullptr, count())};
    return m_nodeCheck->message();
}

void SshDeployTarget::handleFixButtonClick()
{
    if (m_canRestore)
        return confirmRestore();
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
    if (m_pendingConfirmations.review && !m_unreviewedFiles.isEmpty())
        return page().dialogs().showText(tr("Files that were not in the review"),
                                         m_unreviewedFiles.join(u'\n'));
    const auto failedRow = std::ranges::find_if(m_model->rows(), &NodeProgress::hasFailed);
    if (m_canRestore && failedRow != m_model->rows().end())
        return showLog(int(failedRow - m_model->rows().begin()));
    m_nodeCheck->skipUnreachableNodes();
    emit deploymentResultOutdated();
}

void SshDeployTarget::showLog(int row)
{
    const NodeProgress &node = m_model->rows()[row];
    if (const QString details = NodeProgressModel::detailsText(node); !details.isEmpty())
        page().dialogs().showText(node.node, details);
}

void SshDeployTarget::scrollToFailedNode()
{
    const auto failedRow = std::ranges::find_if(m_model->rows(), &NodeProgress::hasFailed);
    if (failedRow == m_model->rows().end())
        return;
    const QModelIndex index = m_model->index(int(failedRow - m_model->rows().begin()), 0);
    m_table->setCurrentIndex(index);
    m_table->scrollTo(index, QAbstractItemView::PositionAtTop);
}

void SshDeployTarget::confirm(const std::function<void(bool)> &answer)
{
    if (!m_pendingConfirmations.unfinishedDeploymentAuthor.isEmpty())
        return page().dialogs().confirm(
            tr("Replace the unfinished deployment?"),
            tr("Continue only if nobody else is deploying to these nodes now."),
            tr("&Replace deployment"), tr("Cancel"), answer);
    if (m_countOfNodesToRemove > 0)
        return page().dialogs().confirm(
            tr("Remove %n nodes from the cluster?", nullptr, m_countOfNodesToRemove),
            tr("The servers of nodes that are not in the plan are stopped, and their original "
               "files are restored."),
            tr("&Remove nodes"), tr("Cancel"), answer);
    const int count = m_nodeCheck->countNodesNotReady();
    if (count == 0 || !m_resumeAtNodeId.isEmpty())
        return answer(true);
    page().dialogs().confirm(tr("%n nodes have issues. Deploy anyway?", nullptr, count),
                             tr("Servers may fail to start or to join."), tr("&Deploy"),
                             tr("Cancel"), answer);
}

void SshDeployTarget::restoreNodes(const ClusterPlan &plan)
{
    m_planToRestore = plan;
    confirmRestore();
}

void SshDeployTarget::confirmRestore()
{
    const auto nodes = static_cast<int>(m_planToRestore.value_or(plan()).nodes.size());
    page().dialogs().confirm(
        tr("Restore %n nodes?", nullptr, nodes),
        tr("Restores the previous files. Servers that ran before are restarted, "
           "the others are stopped. If a file was edited later, nothing changes.") +
            u' ' + tr("Events can be lost while a receiver restarts."),
        tr("&Restore"), tr("Cancel"), [this](bool isConfirmed) {
            if (!isConfirmed || m_watcher.isRunning())
                return m_planToRestore.reset();
            m_kind = DeploymentKind::Undo;
            emit startRequested();
        });
}

QString SshDeployTarget::nextButtonText() const
{
    if (m_hasShownRestartOrder && m_resumeAtNodeId.isEmpty() && rollingUpdateNodeCount() > 0)
        return tr("&Change %n nodes", nullptr, rollingUpdateNodeCount());
    return m_resumeAtNodeId.isEmpty() ? tr("&Deploy to %n nodes", nullptr, count())
                                      : tr("&Resume from %1").arg(m_resumeAtNodeId);
}

/// Returns the files, as "node: path", whose changes the user has already been told about: either
/// on the Review page, or in the warning after an earlier deployment attempt.
QSet<QString> SshDeployTarget::filesShownToUser() const
{
    QSet<QString> files(m_unreviewedFiles.begin(), m_unreviewedFiles.end());
    for (const NodePreview &node : changes().preview().nodes) {
        for (const FilePreview &file : node.files)
            files.insert(prefixPathWithNodeId(node.nodeId, file.change.path));
    }
    return files;
}

DeploymentOptions SshDeployTarget::takeOptionsForNextDeployment()
{
    DeploymentOptions options =
        m_nodeCheck->createDeploymentOptions(m_kind, DeploymentState::of(session()).access());
    // If some nodes failed the readiness check, confirm() has already asked the user whether to
    // deploy anyway. Skip the checks in that case, so that they do not stop the deployment.
    options.skipsHostChecks = m_nodeCheck->countNodesNotReady() > 0;
    if (m_fields->createsDatabases())
        options.prepareDatabases = createDatabasesForDeployment;
    options.testDatabasePasswords = testDatabasePasswords;
    if (const QString unfinishedDeploymentAuthor =
            std::exchange(m_pendingConfirmations, {}).unfinishedDeploymentAuthor;
        !unfinishedDeploymentAuthor.isEmpty())
        m_authorOfDeploymentToReplace = unfinishedDeploymentAuthor;
    options.confirmTakeOver = [this, accepted = m_authorOfDeploymentToReplace](
                                  const QString &unfinishedDeploymentAuthor) {
        if (unfinishedDeploymentAuthor != accepted)
            m_pendingConfirmations.unfinishedDeploymentAuthor = unfinishedDeploymentAuthor;
        return unfinishedDeploymentAuthor == accepted;
    };
    options.confirmClosingEventPorts = [isAllowed = m_fields->closesEventPorts()] {
        return isAllowed;
    };
    options.acceptRisks = [this, accepted = risks()](const QList<Risk> &found) {
        for (const Risk risk : found) {
            if (!accepted.contains(risk))
                m_pendingConfirmations.newRisk = risk;
        }
        return !m_pendingConfirmations.newRisk;
    };
    options.confirmChanges = [this, isUndo = m_kind == DeploymentKind::Undo,
                              mayStopServers = m_hasShownRestartOrder, files = filesShownToUser(),
                              agreedRemovalCount = m_countOfNodesToRemove](const Review &review) {
        const bool hasUserApproved = isUndo || ((mayStopServers || !review.stopsServers) &&
                                                review.removedNodeCount <= agreedRemovalCount &&
                                                findUnreviewedFiles(files, review).isEmpty());
        if (!hasUserApproved)
            m_pendingConfirmations.review = review;
        return hasUserApproved;
    };
    options.reportPhase = [this](const QString &title) {
        QMetaObject::invokeMethod(this, [this, title] {
            m_deploymentPhaseTitle = title;
            showNodeProgress(m_model->rows());
        });
    };
    options.stopRequest = [isStopped = resetStopAndCreateCancelCheck()] {
        return isStopped() ? StopRequest::AfterStep : StopRequest::None;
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
    DeploymentInput work = m_kind == DeploymentKind::Undo ? deploymentInputFromSession(session())
                                                          : changes().remoteDeploymentInput();
    work.secrets.insert(session().secrets());
    work.newPasswordNames = changes().replacedPasswords();
    const std::optional<ClusterPlan> planToRestore = std::exchange(m_planToRestore, std::nullopt);
    if (m_kind == DeploymentKind::Undo)
        work.plan = planToRestore.value_or(work.plan);
    m_watcher.setFuture(QtConcurrent::run([work, baseOptions = takeOptionsForNextDeployment()](
                                              QPromise<Result<DeploymentResult>> &promise) {
        DeploymentOptions options = baseOptions;
        options.reportProgress = [&promise](const QList<NodeProgress> &nodes) {
            promise.addResult(DeploymentResult{.nodes = nodes});
        };
        promise.addResult(deploy(work, options));
    }));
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
        return tr("Stopping the servers and restoring the files");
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

void SshDeployTarget::finish()
{
    m_fields->setEnabled(true);
    m_deploymentInProgressMarker.end();
    DeploymentState::of(session()).reload();
    const Result<DeploymentResult> deploymentResult =
        m_watcher.resultAt(m_watcher.future().resultCount() - 1);
    const DeploymentKind kind = std::exchange(m_kind, DeploymentKind::Deploy);
    m_resumeAtNodeId.clear();
    m_countOfNodesToRemove = 0;
    if (!deploymentResult)
        return emit finished(DeployPhase::Failed, {u"error"_s, tr("Deployment not started"),
                                                   deploymentResult.error().text()});
    const bool isNotWorking = deploymentResult->status == DeploymentResult::Status::NotWorking;
    const bool isDone = isNotWorking || deploymentResult->status == DeploymentResult::Status::Done;
    m_canRestore = kind == DeploymentKind::Undo
                       ? !isDone
                       : countNodesThatReachedStep(DeploymentStep::Configured) > 0;
    if (!isDone)
        return handleStoppedOrFailedDeployment(*deploymentResult, kind);
    m_authorOfDeploymentToReplace.clear();
    m_hasShownRestartOrder = false;
    m_unreviewedFiles.clear();
    if (isNotWorking)
        m_progressDiagram->setDiagram(
            layoutTopology(plan(), session().profile(),
                           topologyStateForDiagnosis(plan(), deploymentResult->diagnosis, {})));
    const DeployMessage message = withWarning(
        withDiagnosis(kind == DeploymentKind::Deploy ? deployedMessage() : restoredMessage(),
                      *deploymentResult),
        deploymentResult->warning);
    if (kind == DeploymentKind::Deploy)
        return emit finished(DeployPhase::Written, message);
    m_nodeCheck->discardResults();
    emit finished(isNotWorking ? DeployPhase::Failed : DeployPhase::Stopped, message);
}

void SshDeployTarget::handleStoppedOrFailedDeployment(const DeploymentResult &result,
                                                      DeploymentKind kind)
{
    if (!m_pendingConfirmations.unfinishedDeploymentAuthor.isEmpty())
        return emit finished(
            DeployPhase::Stopped,
            unfinishedDeploymentWarning(m_pendingConfirmations.unfinishedDeploymentAuthor));
    if (m_pendingConfirmations.newRisk)
        return emit finished(DeployPhase::Stopped,
                             {u"warning"_s, tr("Check the nodes again. Nothing was changed"),
                              riskTexts(*m_pendingConfirmations.newRisk).explanation,
                              restoreOrRecheckButtonText()});
    if (m_pendingConfirmations.review) {
        m_hasShownRestartOrder = true;
        m_unreviewedFiles +=
            findUnreviewedFiles(filesShownToUser(), *m_pendingConfirmations.review);
        m_countOfNodesToRemove = m_pendingConfirmations.review->removedNodeCount;
        m_model->setRows(m_pendingConfirmations.review->nodes);
        return emit finished(DeployPhase::Stopped,
                             withWarning(pendingConfirmationMessage(),
                                         m_pendingConfirmations.review->eventLossWarning));
    }
    if (std::ranges::any_of(result.nodes, &NodeProgress::hasNewHostKey)) {
        // Offer the button "Check again" instead of "Restore all nodes". The user can trust the
        // unknown SSH host keys only by checking the nodes again.
        m_canRestore = false;
        return emit finished(DeployPhase::Stopped,
                             {u"hint"_s, tr("Some host keys are unknown"),
                              tr("Nothing was changed. Check the nodes to trust their keys."),
                              restoreOrRecheckButtonText()});
    }
    const auto hasNotJoinedCluster = [this](const NodeProgress &node) {
        return node.group > 0 && node.step < DeploymentStep::Joined &&
               !m_nodeCheck->skippedNodeIds().contains(node.node);
    };
    if (const auto next = std::ranges::find_if(result.nodes, hasNotJoinedCluster);
        next != result.nodes.end() && kind == DeploymentKind::Deploy)
        m_resumeAtNodeId = next->node;
    const auto failedNode = std::ranges::find_if(result.nodes, &NodeProgress::hasFailed);
    if (failedNode == result.nodes.end())
        return emit finished(DeployPhase::Stopped, stoppedMessage());
    emit finished(DeployPhase::Failed, failureMessage(*failedNode));
}

/// Returns the message that the user must see before the deployment continues. It warns about
/// unreviewed files that would change, or announces that running servers will be stopped.
DeployMessage SshDeployTarget::pendingConfirmationMessage() const
{
    if (!m_unreviewedFiles.isEmpty())
        return {
            u"warning"_s,
            tr("%n files that you have not reviewed would change", nullptr,
               int(m_unreviewedFiles.size())),
            tr("Nothing was changed. The nodes have other files or passwords than this "
               "computer expected. If you continue, running servers restart as the table shows."),
            {},
            tr("Show f&iles")};
    if (m_pendingConfirmations.review->stopsAllServers)
        return {u"warning"_s, tr("All servers will stop, and then start again"),
                tr("The cluster is down until they have started. The table shows the reason.")};
    return {u"hint"_s,
            tr("%n nodes will change, one after another", nullptr, rollingUpdateNodeCount()),
            tr("The table shows the order. Each node joins before the next one stops.")};
}

DeployMessage
SshDeployTarget::unfinishedDeploymentWarning(const QString &unfinishedDeploymentAuthor) const
{
    return {u"warning"_s,
            tr("Another deployment has not finished: %1").arg(unfinishedDeploymentAuthor),
            tr("Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment "
               "can replace it."),
            restoreOrRecheckButtonText()};
}

DeployMessage SshDeployTarget::deployedMessage() const
{
    return {u"ok"_s, tr("%n nodes have joined the cluster", nullptr, count()),
            tr("A backup is kept on each node."), tr("Restore all no&des...")};
}

DeployMessage SshDeployTarget::restoredMessage() const
{
    return {u"ok"_s,
            tr("%n nodes restored", nullptr, countNodesThatReachedStep(DeploymentStep::Restored)),
            isClusterAlreadyRunning() ? tr("Servers that ran before are running again.")
                                      : tr("Their servers are stopped.")};
}

DeployMessage SshDeployTarget::stoppedMessage() const
{
    return {u"hint"_s,
            tr("Stopped: %n nodes are running", nullptr,
               countNodesThatReachedStep(DeploymentStep::Starting)),
            tr("They keep running. You can resume the deployment at any time."),
            restoreOrRecheckButtonText()};
}

DeployMessage SshDeployTarget::failureMessage(const NodeProgress &node) const
{
    const QString nodesKeepRunningText =
        isClusterAlreadyRunning() ? tr("The other nodes keep running.")
                                  : tr("%n nodes keep running.", nullptr,
                                       countNodesThatReachedStep(DeploymentStep::Joined));
    return {u"error"_s, tr("%1: %2").arg(node.node, node.message),
            node.remedy.isEmpty() ? nodesKeepRunningText
                                  : node.remedy + u". "_s + nodesKeepRunningText,
            restoreOrRecheckButtonText(),
            m_canRestore && !node.details.isEmpty() ? tr("Show lo&g") : QString()};
}

/// Returns the text of the button that offers the next action after a stopped or failed deployment.
QString SshDeployTarget::restoreOrRecheckButtonText() const
{
    return m_canRestore ? tr("Restore all no&des...") : tr("Chec&k again");
}

bool SshDeployTarget::isClusterAlreadyRunning() const
{
    return std::ranges::any_of(
        m_model->rows(), [](const NodeProgress &node) { return !node.plannedAction.isEmpty(); });
}

int SshDeployTarget::rollingUpdateNodeCount() const
{
    return int(std::ranges::count_if(m_model->rows(), [](const NodeProgress &node) {
        return !node.plannedAction.isEmpty() && node.group > 0;
    }));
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
