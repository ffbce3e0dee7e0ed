#include "operate/cluster/livecluster.h"

#include "base/pack/jardownloads.h"
#include "frame/page/dialogs.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/recentplans.h"
#include "frame/widgets/logdialog.h"
#include "operate/status/diagnosismarks.h"
#include "operate/status/verdicts.h"
#include "setup/changes/interactiverun.h"

#include <algorithm>

namespace das {

namespace {

/// The status of the nodes counts as outdated if no newer status arrives within this time, for
/// example because a host hangs.
constexpr std::chrono::milliseconds kMaxNodeStatusAge = std::chrono::seconds(30);
constexpr int kShownLogLines = 1000;

bool askToAcceptRisks(ClusterTask &task, const QList<Risk> &risks)
{
    return std::ranges::all_of(risks, [&task](Risk risk) {
        return task.ask<bool>([&task, texts = riskTexts(risk)](const auto &answer) {
            task.owner().dialogs().confirm(texts.question, texts.explanation,
                                           LiveCluster::tr("&Continue anyway"),
                                           LiveCluster::tr("Cancel"), answer);
        });
    });
}

bool haveSameServerStates(const ClusterDiagnosis &a, const ClusterDiagnosis &b)
{
    return std::ranges::equal(
               a.nodes, b.nodes,
               [](const NodeDiagnosis &x, const NodeDiagnosis &y) { return x.state == y.state; }) &&
           std::ranges::equal(a.services, b.services, {}, &ServiceState::health,
                              &ServiceState::health);
}

} // namespace

LiveCluster::LiveCluster(PlanSession &session, HostAccess &access, const PlanPage &page)
    : m_session(session),
      m_access(access),
      m_plan(session.plan()),
      m_tasks(session, &page)
{
    m_diagnosisExpiryTimer.setSingleShot(true);
    connect(&m_diagnosisExpiryTimer, &QTimer::timeout, this, &LiveCluster::discardNodeStatus);
    connect(&session, &PlanSession::planReplaced, this, &LiveCluster::resetForNewPlan);
    connect(&session.deploymentState(), &DeploymentState::nodesChanged, this,
            &LiveCluster::forgetObservation);
    connect(&session, &PlanSession::planChanged, this, &LiveCluster::handlePlanChange);
    connect(&session.passwords(), &SessionPasswords::changed, this, &LiveCluster::restartPolling);
}

bool LiveCluster::canConnect() const
{
    return m_access.canConnect() && !hasOnlySampleNodes(m_session.plan());
}

void LiveCluster::setPollingEnabled(bool isPollingEnabled)
{
    if (std::exchange(m_isPollingEnabled, isPollingEnabled) != isPollingEnabled)
        restartPolling();
}

void LiveCluster::checkStatusNow()
{
    if (std::ranges::count(m_lastKnownDiagnosis.nodes, ServerState::Unreachable,
                           &NodeDiagnosis::state) > 0)
        // A node may be unreachable because a password was mistyped, so ask for the passwords
        // again.
        m_access.forgetPasswords();
    m_wasStatusCheckRequested = true;
    restartPolling();
}

ClusterPlan LiveCluster::shownPlan() const
{
    if (!m_deployedPlan)
        return m_session.plan();
    // A stored plan does not say which nodes were imported, and may have settings of their own.
    ClusterPlan plan = *m_deployedPlan;
    for (NodePlan &node : plan.nodes) {
        if (const NodePlan *planned = m_session.plan().node(node.id))
            node.importedFrom = planned->importedFrom;
    }
    return plan;
}

bool LiveCluster::isShownPlanDeployed() const
{
    return m_deployedPlan && m_currentDiagnosis.isObserved();
}

QDateTime LiveCluster::observedAt() const
{
    QDateTime oldestObservationTime;
    for (const NodeDiagnosis &node : m_lastKnownDiagnosis.nodes) {
        if (node.observedAt.isValid() &&
            (!oldestObservationTime.isValid() || node.observedAt < oldestObservationTime))
            oldestObservationTime = node.observedAt;
    }
    return oldestObservationTime.toLocalTime();
}

void LiveCluster::controlServers(const ServerCommand &command)
{
    m_runningCommand = command;
    m_isCommandCancelled = false;
    const auto finish = [this, command](const Outcome &outcome) {
        m_runningCommand.reset();
        emit m_session.deploymentState().nodesChanged();
        if (outcome.severity == Outcome::Severity::Error ||
            outcome.severity == Outcome::Severity::Warning ||
            (command.kind == HostOperation::Reindex && outcome.isComplete()))
            m_tasks.dialogs().showText(outcome.headline, outcomeText(outcome));
    };
    const HostAccess::HostRun run =
        m_access.runOperation(command.kind, {.isLocal = m_access.areNodesLocal(),
                                             .isRolling = command.isRolling,
                                             .selectedNode = command.node});
    m_tasks.start(
        [this, run, finish, kind = command.kind](ClusterTask &task, const DeploymentInput &input) {
            RunCallbacks callbacks;
            callbacks.acceptRisks = std::bind_front(askToAcceptRisks, std::ref(task));
            callbacks.confirmChanges = [this, &task, kind](const Review &review) {
                return task.ask<bool>([this, kind, review](const auto &answer) {
                    confirmCommand(kind, review, answer);
                });
            };
            callbacks.stopRequest = [this, &task] {
                if (task.isCancelled())
                    return StopRequest::Now;
                return m_isCommandCancelled ? StopRequest::AfterStep : StopRequest::None;
            };
            const Outcome outcome = run(task, input, callbacks).outcome;
            task.postToGuiThread([finish, outcome] { finish(outcome); });
        });
    emit changed();
}

void LiveCluster::cancelCommand()
{
    m_isCommandCancelled = true;
    emit changed();
}

void LiveCluster::confirmCommand(HostOperation kind, const Review &review,
                                 const std::function<void(bool)> &answer)
{
    const auto proceed = [this, answer](bool isConfirmed) {
        if (m_runningCommand)
            m_runningCommand->isConfirmed = isConfirmed;
        emit changed();
        answer(isConfirmed);
    };
    if (review.question().isEmpty())
        return proceed(true);
    const auto count = int(std::ranges::count_if(
        review.nodes, [](const NodeProgress &node) { return node.group > 0; }));
    m_tasks.dialogs().confirm(review.question(), review.summary().join(u'\n'),
                              kind == HostOperation::Stop ? tr("&Stop %n nodes", nullptr, count)
                                                          : tr("&Restart %n nodes", nullptr, count),
                              tr("Cancel"), proceed);
}

void LiveCluster::followLog(const QString &node, LogDialog &dialog)
{
    const std::shared_ptr<ClusterTask> reader =
        m_tasks.start([node, &dialog, accessOf = m_access.nodeAccess()](
                          ClusterTask &task, const DeploymentInput &input) {
            HostClient nodeClient(input, accessOf(task));
            while (!task.isCancelled()) {
                const Result<QString> log = readServerLog(nodeClient, node, kShownLogLines);
                task.postToGuiThread([&dialog, log] { dialog.showLog(log); });
                task.sleepUnlessCancelled(kClusterPollInterval);
            }
        });
    // A cancelled task delivers nothing any more, so it never uses the deleted dialog.
    connect(&dialog, &QObject::destroyed, this, [reader] { reader->cancel(); });
    connect(&m_session, &PlanSession::planReplaced, &dialog, &QDialog::reject);
}

void LiveCluster::sendTestEvent()
{
    m_latestEventTest = TestEventState{QDateTime::currentDateTime()};
    const auto finish = [this](const TestEventResult &result) {
        m_latestEventTest->result = result;
        m_latestEventTest->isRunning = false;
        m_currentDiagnosis = withTestEvent(m_currentDiagnosis, result.eventSteps);
        emit changed();
    };
    m_tasks.start([this, finish, accessOf = m_access.nodeAccess()](ClusterTask &task,
                                                                   const DeploymentInput &input) {
        ClusterMonitor monitor(input, accessOf(task));
        monitor.refresh();
        const TestEventResult result = das::sendTestEvent(monitor, createTestEventOptions(task));
        task.postToGuiThread([finish, result] { finish(result); });
    });
    emit changed();
}

void LiveCluster::forgetObservation()
{
    m_lastKnownDiagnosis = {};
    rememberClusterState(m_session.filePath(), m_plan, State::NotChecked,
                         QDateTime::currentDateTime());
    restartPolling();
}

void LiveCluster::handlePlanChange()
{
    if (m_plan == m_session.plan())
        return;
    m_plan = m_session.plan();
    // Editing the plan mends nothing, so an error stays until the nodes are observed again.
    if (clusterStatusMark(m_lastKnownDiagnosis) != State::Error)
        m_lastKnownDiagnosis = {};
    restartPolling();
}

void LiveCluster::resetForNewPlan()
{
    m_tasks.cancelAll();
    m_plan = m_session.plan();
    m_wasStatusCheckRequested = false;
    m_hasAccess = false;
    m_deployedPlan.reset();
    m_runningCommand.reset();
    m_latestEventTest.reset();
    m_lastKnownDiagnosis = {};
    restartPolling();
}

void LiveCluster::restartPolling()
{
    if (m_pollingTask != nullptr)
        std::exchange(m_pollingTask, nullptr)->cancel();
    if (m_isPollingEnabled && canConnect() &&
        (m_wasStatusCheckRequested || m_session.deploymentState().isKnownAsDeployed() ||
         m_access.areNodesLocal())) {
        m_pollingTask = m_tasks.start([this, accessOf = m_access.nodeAccess()](
                                          ClusterTask &task, const DeploymentInput &input) {
            const NodeAccess access = accessOf(task);
            ClusterMonitor monitor(input, access);
            while (!task.isCancelled()) {
                const ClusterDiagnosis diagnosis = withFirstStartAsHint(monitor.poll());
                task.postToGuiThread(
                    [this, diagnosis, plans = monitor.storedPlans(), isLocal = access.isLocal] {
                        storeDeployedPlans(plans, isLocal);
                        storeDiagnosis(diagnosis);
                    });
                task.sleepUnlessCancelled(kClusterPollInterval);
            }
        });
    }
    discardNodeStatus();
}

void LiveCluster::storeDeployedPlans(const QList<ClusterPlan> &plans, bool areNodesLocal)
{
    const bool isUsable = plans.size() == 1 && plans.first().product == m_plan.product;
    m_deployedPlan = isUsable ? std::optional(plans.first()) : std::nullopt;
    if (!areNodesLocal)
        m_session.deploymentState().setStoredPlans(plans);
}

void LiveCluster::storeDiagnosis(const ClusterDiagnosis &diagnosis)
{
    if (m_latestEventTest && !m_latestEventTest->isRunning &&
        !haveSameServerStates(diagnosis, m_lastKnownDiagnosis))
        m_latestEventTest.reset();
    // The cause of a failed test event can end without a trace, so it counts only for a while.
    constexpr qint64 kTestEventValiditySeconds = 600;
    const bool isTestRecent =
        m_latestEventTest && m_latestEventTest->startedAt.secsTo(QDateTime::currentDateTime()) <
                                 kTestEventValiditySeconds;
    m_currentDiagnosis = m_lastKnownDiagnosis =
        isTestRecent ? withTestEvent(diagnosis, m_latestEventTest->result.eventSteps) : diagnosis;
    rememberClusterState(m_session.filePath(), m_plan, clusterStatusMark(m_currentDiagnosis),
                         observedAt());
    m_hasAccess = diagnosis.isObserved();
    m_diagnosisExpiryTimer.start(kMaxNodeStatusAge);
    emit changed();
}

void LiveCluster::discardNodeStatus()
{
    m_diagnosisExpiryTimer.stop();
    m_currentDiagnosis = {};
    if (m_latestEventTest && !m_latestEventTest->isRunning)
        m_latestEventTest.reset();
    emit changed();
}

/// Returns the options for sending a test event. Their callbacks use `task` to reach the GUI
/// thread. This function runs in the task's worker thread.
TestEventOptions LiveCluster::createTestEventOptions(ClusterTask &task)
{
    TestEventOptions options;
    options.askPassword = [this, &task](const QString &user) {
        return task.ask<QString>([this, user](const auto &answer) {
            m_tasks.dialogs().askForPassword(tr("Password of the DAS user %1").arg(user),
                                             tr("&Sign in"), answer);
        });
    };
    options.confirmDeployment = [this, &task](const QString &question) {
        return task.ask<bool>([this, question](const auto &answer) {
            m_tasks.dialogs().ask(tr("Send a test event?"), question, tr("&Send test event"),
                                  tr("Cancel"), answer);
        });
    };
    options.reportStep = [this, &task](const TestEventStep &eventStep) {
        task.postToGuiThread([this, eventStep] { recordTestEventStep(eventStep); });
    };
    options.isCancelled = [&task] { return task.isCancelled(); };
    return options;
}

/// Records the progress of one step of the end-to-end event test. The new report replaces an
/// earlier "running" report for that step.
void LiveCluster::recordTestEventStep(const TestEventStep &eventStep)
{
    m_latestEventTest.value().result.eventSteps.removeIf([&eventStep](const TestEventStep &other) {
        return other.outcome == TestEventStepOutcome::Running && other.kind == eventStep.kind &&
               other.receiver == eventStep.receiver &&
               (!eventStep.receiver.isEmpty() || other.node == eventStep.node);
    });
    m_latestEventTest.value().result.eventSteps.append(eventStep);
    emit changed();
}

} // namespace das
