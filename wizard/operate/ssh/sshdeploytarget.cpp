#include "operate/ssh/sshdeploytarget.h"

#include "base/pack/jardownloads.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/connectiontests.h"
#include "frame/session/deploymentstate.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/logdialog.h"
#include "frame/widgets/wrappingcheckbox.h"
#include "operate/rollout/progressmarks.h"
#include "operate/ssh/hostcheckrows.h"
#include "operate/ssh/nodecheck.h"
#include "operate/status/diagnosismarks.h"
#include "setup/changes/reviewview.h"
#include "setup/deploy/deploypage.h"
#include "setup/diagram/diagramview.h"
#include "setup/services/probecatalog.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QPushButton>

#include <QStandardPaths>
#include <algorithm>

namespace das {

namespace {

/// Shows the lines of the log that were read when `node` failed.
void openLogOfFailure(const NodeProgress &node, QWidget *window)
{
    auto *dialog = new LogDialog(node.node, window);
    dialog->showExcerpt(node.details.join(u'\n'));
    dialog->open();
}

} // namespace

SshDeployTarget::SshDeployTarget(DeployPage &page, PlanSession &session, HostAccess &access,
                                 NodeCheck &nodeCheck)
    : RunTarget(page, session,
                {u"rollout"_s, PlanOutput::Ssh, PlanUse::Hosts, tr("Over SSH"),
                 tr("Configure and start the nodes.")}),
      m_access(access),
      m_nodeCheck(nodeCheck),
      m_fields(new QWidget),
      m_progressDiagram(new DiagramView)
{
    m_progressDiagram->setObjectName(u"sshDeployView"_s);
    m_progressDiagram->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::MinimumExpanding);
    addFields();
    nodeCheck.setPage(page);
    connect(&nodeCheck, &NodeCheck::changed, this, &DeployTarget::changed);
    connect(&session, &PlanSession::planChanged, this, [this] {
        m_skippedNodeIds.clear();
        m_skipsHostChecks = false;
    });
}

void SshDeployTarget::addFields()
{
    m_createDatabasesCheckBox = new QCheckBox(tr("Create d&atabases and tables"));
    m_createDatabasesCheckBox->setObjectName(u"sshDeployDatabasesCheck"_s);
    setHelp(*m_createDatabasesCheckBox, tr("Creates missing databases and tables before the first "
                                           "start. This computer must reach the database server."));
    m_createDatabasesCheckBox->setChecked(true);
    m_giveUpCheckBox = new WrappingCheckBox(tr("Give up the removed nodes that cannot be reached"),
                                            u"sshDeployGiveUpCheck"_s,
                                            tr("Select this if their hosts are gone for good. "
                                               "Otherwise, each deployment tries to remove them."));
    m_rollingCheckBox = new WrappingCheckBox(
        tr("Restart one server at a time"), u"sshDeployRollingCheck"_s,
        tr("Select this only if the cluster cannot pause. It can damage Spark and the search "
           "index."));
    QPushButton *settingsButton = newLinkButton(tr("Change SSH settings"), u"sshSettingsButton"_s);
    connect(settingsButton, &QPushButton::clicked, this,
            [this] { emit page().goToFieldRequested(u"ssh/user"_s); });
    auto *row = newLayout<QHBoxLayout>(m_fields);
    row->addWidget(m_createDatabasesCheckBox, 1);
    row->addWidget(settingsButton);
    for (QCheckBox *option : {m_giveUpCheckBox, m_rollingCheckBox}) {
        option->setParent(m_fields); // A row of checkRows() shows the box when it is needed.
        option->hide();
    }
    for (const QCheckBox *option : {m_createDatabasesCheckBox, m_giveUpCheckBox, m_rollingCheckBox})
        connect(option, &QCheckBox::clicked, &m_nodeCheck, &NodeCheck::invalidate);
    connect(&session(), &PlanSession::planReplaced, this, [this] {
        m_createDatabasesCheckBox->setChecked(true);
        m_giveUpCheckBox->setChecked(false);
        m_rollingCheckBox->setChecked(false);
        m_stopsAllServers = false;
        m_hasUnreachableFormerNodes = false;
    });
}

void SshDeployTarget::checkAgain()
{
    m_nodeCheck.forgetDatabaseRefusals();
    leave();
}

void SshDeployTarget::leave()
{
    m_skippedNodeIds.clear();
    m_skipsHostChecks = false;
    m_nodeCheck.invalidate();
}

QWidget *SshDeployTarget::progressView() const
{
    return m_progressDiagram;
}

bool SshDeployTarget::isOffered() const
{
    return !hasOnlySampleNodes(plan());
}

/// A plan without SSH settings contacts no host, unless the user has chosen SSH before.
Suitability SshDeployTarget::suitability() const
{
    if (QStandardPaths::findExecutable(u"ssh"_s).isEmpty() || !checkSshDeploymentSupport(plan()))
        return Suitability::Impossible;
    if (session().deploymentState().isKnownAsDeployed())
        return Suitability::Required;
    // The owner alone says nothing about SSH, because the test of HDFS enters it too.
    SshAccess access = sshAccessFromPlan(plan());
    access.owner.clear();
    return access != SshAccess() ? Suitability::Prepared : Suitability::Possible;
}

/// The dry run also compares the passwords of the nodes with those of this computer.
void SshDeployTarget::handleEnteredPassword()
{
    m_nodeCheck.invalidate();
}

void SshDeployTarget::refresh()
{
    m_resumeAtNodeId.clear();
    if (m_nodeCheck.state() > NodeCheck::State::Running) {
        m_hasUnreachableFormerNodes = review().hasUnreachableFormerNodes;
        m_stopsAllServers = review().stopsAllServers;
        m_giveUpCheckBox->setChecked(m_hasUnreachableFormerNodes && m_giveUpCheckBox->isChecked());
    }
    // The dry run signs in to the databases too, so it waits to learn whether they refuse that.
    const ConnectionTests &tests = session().connectionTests();
    if (!m_nodeCheck.needsDryRun() || !reasonImpossible().isEmpty() || blockingError() != nullptr ||
        !session().clusterKeys().reasonNotReady().isEmpty() ||
        tests.counts(ServiceId::Databases).runningCount > 0)
        return;
    RolloutOptions options = createOptions();
    options.withholdsPasswords = !tests.maySignInByItself(ServiceId::Databases);
    m_nodeCheck.startDryRun(createRequest(DeploymentKind::DryRun), options);
}

/// Returns why the plan cannot be deployed over SSH at all, or an empty string.
QString SshDeployTarget::reasonImpossible() const
{
    if (const Result<> supported = checkSshDeploymentSupport(plan()); !supported)
        return supported.error().text();
    if (hasOnlySampleNodes(plan()))
        return tr("The sample pack contains no server to start.");
    return m_nodeCheck.canConnect() ? QString()
                                    : tr("Enter the address and folder of each node first.");
}

QString SshDeployTarget::reasonNotReady() const
{
    if (!m_resumeAtNodeId.isEmpty() ||
        (m_nodeCheck.state() == NodeCheck::State::Passed && !m_nodeCheck.needsDryRun()))
        return {};
    if (!reasonImpossible().isEmpty())
        return tr("This plan cannot be deployed over SSH");
    return m_nodeCheck.state() > NodeCheck::State::Passed ? tr("The hosts are not ready")
                                                          : tr("Checking the hosts");
}

Review SshDeployTarget::review() const
{
    return m_nodeCheck.result().review.value_or(DeployTarget::review());
}

ComparisonState SshDeployTarget::comparison() const
{
    if (const std::optional<Review> &review = m_nodeCheck.result().review)
        return {&*review, &m_nodeCheck.diffs()};
    return {.isRunning = m_nodeCheck.state() == NodeCheck::State::Running};
}

QString SshDeployTarget::title(bool describesChange) const
{
    if (!describesChange)
        return titleUnlessUpToDate(
            tr("Deploy %1 to %n nodes?", nullptr, count()).arg(session().name()));
    const Review *review = comparison().review;
    const auto count =
        int(review != nullptr ? review->settings.size()
                              : session().deploymentState().pendingSettings().size());
    return (count == 0 ? tr("Deploy the changes to %1?")
                       : tr("Deploy %n changes to %1?", nullptr, count))
        .arg(session().name());
}

void SshDeployTarget::addLastHostCheck(QList<CheckRow> &rows)
{
    // The issues of an earlier check may still exist, but its successes are not recent.
    QList<CheckRow> problems = hostCheckRows(m_nodeCheck, page());
    problems.removeIf([](const CheckRow &row) { return !row.isProblem(); });
    rows = problems + rows;
}

QList<CheckRow> SshDeployTarget::checkRows()
{
    if (const QString reason = reasonImpossible(); !reason.isEmpty())
        return {{u"hosts"_s, State::Error, tr("This plan cannot be deployed over SSH"), reason}};
    QList<CheckRow> rows = hostCheckRows(m_nodeCheck, page());
    if (m_skipsHostChecks && m_nodeCheck.state() == NodeCheck::State::Passed)
        rows = {{u"hosts"_s, State::Warning, tr("The host check is skipped"),
                 tr("Servers may fail to start or to join.")}};
    if (const std::optional<CheckAction> skip = skipAction())
        rows.first().actions.append(*skip);
    for (const QString &failure : m_nodeCheck.result().failedTests)
        rows.append({.id = u"outage:"_s + failure,
                     .state = State::Error,
                     .title = failure,
                     .isOfService = true});
    if (m_hasUnreachableFormerNodes)
        rows.append({.id = u"formerNodes"_s,
                     .state = State::Hint,
                     .title = tr("Some removed nodes cannot be reached"),
                     .field = m_giveUpCheckBox});
    if (m_rollingCheckBox->isChecked() || m_stopsAllServers)
        rows.append({.id = u"fullStop"_s,
                     .state = State::Hint,
                     .title = m_rollingCheckBox->isChecked()
                                  ? tr("The cluster keeps running")
                                  : tr("The cluster pauses for some minutes"),
                     .field = m_rollingCheckBox});
    if (!m_skippedNodeIds.isEmpty())
        rows.append({u"skippedNodes"_s, State::Warning,
                     tr("These nodes are skipped: %1").arg(m_skippedNodeIds.join(u", "_s))});
    return rows + rowsForChangesToHosts();
}

/// Returns the button that lets the user deploy in spite of the failed check, if that is possible.
std::optional<CheckAction> SshDeployTarget::skipAction()
{
    const NodeCheck::State state = m_nodeCheck.state();
    if (state == NodeCheck::State::HostErrors && !m_skipsHostChecks)
        return CheckAction{tr("Skip the host check"), u"skipButton"_s, [this] {
                               m_skipsHostChecks = true;
                               m_nodeCheck.invalidate();
                           }};
    QStringList unreachableNodes;
    for (const NodeProgress &node : m_nodeCheck.result().nodes) {
        if (node.isUnreachable())
            unreachableNodes.append(node.node);
    }
    if (state != NodeCheck::State::Unreachable || unreachableNodes.size() >= count())
        return std::nullopt;
    return CheckAction{tr("Skip th&ose nodes"), u"skipButton"_s, [this, unreachableNodes] {
                           m_skippedNodeIds += unreachableNodes;
                           m_nodeCheck.invalidate();
                       }};
}

/// Returns what a first deployment changes outside the installation folders.
QList<CheckRow> SshDeployTarget::rowsForChangesToHosts() const
{
    QStringList sentences;
    if (plan().ssh.managesHostsFile)
        sentences.append(tr("Missing names of the cluster are added to /etc/hosts."));
    if (plan().ssh.installsService)
        sentences.append(tr("Each server becomes a systemd service."));
    if (sentences.isEmpty() || session().deploymentState().isKnownAsDeployed())
        return {};
    return {{u"changesToHosts"_s, State::Hint,
             tr("With root or sudo, the deployment also changes the hosts"), sentences.join(u' ')}};
}

/// Deployed nodes have their jars already, unless the kind of a service changes. A failed check can
/// also be due to a missing driver.
bool SshDeployTarget::mayNodesLackJars() const
{
    const DeploymentState &state = session().deploymentState();
    return !state.isKnownAsDeployed() || m_nodeCheck.state() == NodeCheck::State::HostErrors ||
           std::ranges::any_of(state.pendingSettings(), [](const SettingChange &change) {
               return matchesAnySettingPrefix(change.key,
                                              {u"deploymentSync/kind"_s, u"connections/*/type"_s});
           });
}

bool SshDeployTarget::createsDatabases() const
{
    return m_createDatabasesCheckBox->isChecked();
}

QString SshDeployTarget::nextButtonText(bool hasFailedTests) const
{
    if (hasFailedTests)
        return tr("&Deploy to %n nodes anyway", nullptr, count());
    return m_resumeAtNodeId.isEmpty() ? tr("&Deploy to %n nodes", nullptr, count())
                                      : tr("&Resume from %1").arg(m_resumeAtNodeId);
}

RolloutOptions SshDeployTarget::createOptions() const
{
    return {.skipsHostChecks = m_skipsHostChecks,
            .isRolling = m_rollingCheckBox->isChecked(),
            .createsDatabases = createsDatabases(),
            .givesUpFormerNodes = m_giveUpCheckBox->isChecked()};
}

RunRequest SshDeployTarget::createRequest(DeploymentKind kind) const
{
    return {.kind = kind,

            .skippedNodes = m_skippedNodeIds,
            .readiness = session().connectionTests().readiness(packs()),
            .acceptedFailures = m_nodeCheck.result().failedTests};
}

void SshDeployTarget::start()
{
    if (std::exchange(m_resumeAtNodeId, {}).isEmpty())
        m_confirmedReview = review();
    const auto deploy =
        [this, run = m_access.runOnHosts(createRequest(DeploymentKind::Deploy), createOptions())](
            ClusterTask &task, const DeploymentInput &input, const RunCallbacks &callbacks) {
            RolloutResult result = run(task, input, callbacks);
            task.postToGuiThread([this, diagnosis = result.diagnosis] { m_diagnosis = diagnosis; });
            return result;
        };
    startRun(deploy, m_confirmedReview);
}

QString SshDeployTarget::stopButtonToolTip() const
{
    return tr(
        "Stops after the current step. Servers that have stopped for a restart start again first.");
}

QString SshDeployTarget::progressDetail() const
{
    // One server needs a minute, but those of a group do not all start at once.
    constexpr int kMinutesPerGroup = 3;
    QSet<int> groups;
    for (const NodeProgress &node : nodes()) {
        if (node.group > 0 && node.step < DeploymentStep::Joined)
            groups.insert(node.group);
    }
    return groups.isEmpty() || isStopping()
               ? QString()
               : tr("About %n minutes left.", nullptr, int(groups.size()) * kMinutesPerGroup);
}

int SshDeployTarget::count() const
{
    return int(plan().nodes.size() - m_skippedNodeIds.size());
}

void SshDeployTarget::reportProgress()
{
    m_progressDiagram->setCluster(plan(), session().profile(),
                                  topologyStateForProgress(plan(), nodes()));
    emit progressChanged(
        int(std::ranges::count(nodes(), DeploymentStep::Joined, &NodeProgress::step)));
}

void SshDeployTarget::finish(const DeploymentResult &deployment)
{
    using enum DeploymentResult::Status;
    m_access.forgetPasswordsIfUnreachable(deployment);
    // The test would otherwise still report the databases that the deployment has created.
    ConnectionTests &tests = session().connectionTests();
    if (createsDatabases() &&
        std::ranges::count(tests.readiness(packs()).rows, ReadinessRow::Action::CreateDatabases,
                           &ReadinessRow::action) > 0)
        tests.renew(ServiceId::Databases);
    if (deployment.status == NotWorking || deployment.outcome.isComplete())
        return finishCompleted(deployment);

    DeployResult result = resultForOutcome(deployment.outcome);
    for (const NodeProgress &node : deployment.nodes) {
        if (node.step >= DeploymentStep::Configured)
            session().deploymentState().markAsDeployed();
        if (node.hasFailed && !node.details.isEmpty() && !result.secondaryAction)
            result.secondaryAction = {tr("Show lo&g"), u"showFailureLogButton"_s,
                                      [this, node] { openLogOfFailure(node, page().window()); }};
        if (deployment.status != Declined && node.group > 0 && node.step < DeploymentStep::Joined &&
            !m_skippedNodeIds.contains(node.node) && m_resumeAtNodeId.isEmpty())
            m_resumeAtNodeId = node.node;
    }
    emit finished(deployment.status == Failed ? DeployPhase::Failed : DeployPhase::Stopped, result);
}

/// Reports a deployment that has made all of its changes, even if the cluster does not work.
void SshDeployTarget::finishCompleted(const DeploymentResult &deployment)
{
    session().deploymentState().setStoredPlans({plan()});
    m_progressDiagram->setCluster(plan(), session().profile(),
                                  topologyStateForDiagnosis(plan(), m_diagnosis, {}));
    DeployResult result = resultForOutcome(deployment.outcome);
    result.isFirstDeployment = !hasDeployedNodes(m_confirmedReview);
    result.stepsHeading = tr("What was done, and what comes next");
    result.steps = {{u"deployed"_s, State::Passed,
                     tr("%n nodes have the settings of the plan", nullptr, count())}};
    if (deployment.outcome.severity != Outcome::Severity::Success)
        result.steps.append(
            {.id = u"readIssues"_s,
             .title = tr("Read the issues and their remedies on the Cluster page")});
    result.steps.append(
        {.id = u"sendEvent"_s, .title = tr("Send a test event on the Cluster page")});
    emit finished(DeployPhase::Written, result);
}

} // namespace das
