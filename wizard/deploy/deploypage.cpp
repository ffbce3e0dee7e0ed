#include "deploy/deploypage.h"

#include "connections/connectionstatus.h"
#include "deploy/bundlestarget.h"
#include "deploy/deploypanel.h"
#include "deploy/deploypasswords.h"
#include "deploy/deployrisks.h"
#include "deploy/deploytargets.h"
#include "deploy/localdeploytarget.h"
#include "deploy/sshdeploytarget.h"
#include "diagram/diagramview.h"
#include "look/grid.h"
#include "review/plannedchanges.h"
#include "session/clusterkeys.h"
#include "session/deploymentstate.h"
#include "session/generatedpasswords.h"
#include "session/sandboxrun.h"
#include "widgets/plantable.h"

#include <QAbstractButton>
#include <QDesktopServices>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QHideEvent>
#include <QPointer>
#include <QStackedWidget>
#include <QStandardPaths>

using namespace std::chrono_literals;

namespace das {

DeployPage::DeployPage(PlanSession &session)
    : PlanPage(session, u"write"_s,
               tr("Deploy to the nodes, or create files for someone else to deploy.")),
      m_fields(new QStackedWidget(this)),
      m_tableStack(new QStackedWidget(this)),
      m_passwordFields(new DeployPasswords(session)),
      m_risks(new DeployRisks(this)),
      m_panel(new DeployPanel),
      m_openFolder([](const QUrl &url) { QDesktopServices::openUrl(url); })
{
    m_fields->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    // Set the parent before addDeployMethods() runs. Otherwise, the password fields would appear as
    // a separate window.
    m_passwordFields->setParent(this);
    addDeployMethods();
    body()->addSpacing(Grid(this).lines(1.0 / 3));
    body()->addWidget(m_fields);
    body()->addWidget(m_passwordFields);
    body()->addWidget(m_risks);
    QList<QWidget *> fieldWidgets{m_passwordFields, m_risks};
    for (int i = 0; i < m_fields->count(); ++i)
        fieldWidgets.append(m_fields->widget(i));
    DeployTarget::alignLabels(fieldWidgets);
    body()->addSpacing(Grid(this).lines(1.0 / 3));
    body()->addWidget(m_panel);
    body()->addSpacing(Grid(this).lines(1.0 / 3));
    body()->addWidget(m_tableStack, 1);
    connect(m_panel, &DeployPanel::stopRequested, this, [this] { m_target->stop(); });
    connect(m_panel, &DeployPanel::openFolderRequested, this,
            [this] { m_openFolder(QUrl::fromLocalFile(m_target->folder())); });
    connect(m_panel, &DeployPanel::fixButtonClicked, this, &DeployPage::onFixButtonClicked);
    connect(m_panel, &DeployPanel::secondaryButtonClicked, this,
            [this] { m_target->handleSecondaryButtonClick(); });
    connect(m_risks, &DeployRisks::changed, this, &DeployPage::statusChanged);
    const auto refreshAfterEdit = [this] {
        discardDeploymentResult();
        if (isVisible())
            refresh();
    };
    connect(&session, &PlanSession::planChanged, this, refreshAfterEdit);
    connect(&session, &PlanSession::secretsChanged, this, refreshAfterEdit);
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_hasUserChosenDeployMethod = false;
        m_risks->setRisks({});
        m_passwordFields->hideAll();
    });
    connect(&PlannedChanges::of(session), &PlannedChanges::changed, this,
            &DeployPage::onPlannedChangesUpdated);
    connect(&DeploymentState::of(session), &DeploymentState::nodesChanged, this,
            &DeployPage::discardDeploymentResult);
    connect(&ClusterKeys::of(session), &ClusterKeys::changed, this, &DeployPage::statusChanged);
    // Progress is shown after a delay, so that a quick deployment shows only its result.
    m_progressDelayTimer.setInterval(400ms);
    m_progressDelayTimer.setSingleShot(true);
    connect(&m_progressDelayTimer, &QTimer::timeout, this,
            [this] { showProgress(m_deployedItemCount); });
}

StepStatus DeployPage::status() const
{
    if (m_phase == DeployPhase::Writing)
        return {.summary = tr("%1 of %2")
                               .arg(m_deployedItemCount)
                               .arg(m_target->formatItemCount(m_target->count())),
                .state = StepState::Running};
    if (m_lastSuccessfulDeployment && m_lastSuccessfulDeployment->message.icon == "error"_L1)
        return {.summary = m_lastSuccessfulDeployment->summary, .state = StepState::Error};
    if (m_lastSuccessfulDeployment)
        return {.summary = m_lastSuccessfulDeployment->summary};
    if (isDeployed())
        return {.summary = tr("Up to date")};
    if (m_phase == DeployPhase::Failed)
        return {.summary = tr("Failed"), .state = StepState::Error};
    if (const ClusterPreview &preview = PlannedChanges::of(session()).preview();
        preview.nodes.size() == plan().nodes.size() && !preview.nodes.isEmpty() &&
        !preview.hasChanges() && !DeploymentState::of(session()).isKnownAsDeployed())
        return {.summary = tr("No pending changes")};
    return {.state = StepState::NotVisited};
}

QString DeployPage::reasonNotReady() const
{
    if (m_phase == DeployPhase::Writing)
        return tr("Deployment in progress");
    if (isDeployed())
        return {};
    if (hasErrors())
        return tr("Fix %n errors in the plan", nullptr,
                  static_cast<int>(countIssues(session().issues()).errors));
    if (const QString reason = ClusterKeys::of(session()).reasonNotReady(); !reason.isEmpty())
        return reason;
    if (const QString reason = m_target->reasonNotReady(); !reason.isEmpty())
        return reason;
    if (const PlannedChanges::State state = PlannedChanges::of(session()).state();
        m_target->requiresOfflineComparison() &&
        (state == PlannedChanges::State::Outdated || state == PlannedChanges::State::Running))
        return tr("Comparing the files...");
    const QStringList missing = m_target->missingPasswords();
    if (missing.isEmpty())
        return m_risks->reasonNotReady();
    if (missing.first() == kAdminPasswordName)
        return tr("Enter or generate the administrator password");
    if (missing.first() == kKeystorePasswordName)
        return tr("Enter the keystore password");
    return tr("Enter the %1 password").arg(serviceTitlesForPasswords(plan(), missing.first(1)));
}

QString DeployPage::helpText() const
{
    return tr("Over SSH, DAS Setup configures all nodes or none, then starts them "
              "in order. It signs in with your SSH key or password. Before it changes a running "
              "cluster, it shows what it has found on the nodes, and asks. It also asks for any "
              "password that it needs. You can stop and resume at any time.") +
           u"\n\n"_s +
           tr("Into DAS_HOME folders, DAS Setup writes directly on this computer. Press Enter in a "
              "row to choose its folder. DAS Setup keeps a "
              "backup. Either all nodes change or none. A node bundle is a zip with the changed "
              "files, a script that deploys them, and one that restores the previous files. The "
              "cluster folder contains the runbook and the SQL. Bundles contain passwords, so only "
              "you can read them.");
}

bool DeployPage::blocksNavigation() const
{
    return m_phase == DeployPhase::Writing;
}

QString DeployPage::nextButtonText() const
{
    const bool onlyContinues = isDeployed() || m_phase == DeployPhase::Writing;
    return onlyContinues ? QString() : m_target->nextButtonText();
}

bool DeployPage::validatePage()
{
    if (isDeployed())
        return true;
    if (m_phase != DeployPhase::Writing && reasonNotReady().isEmpty())
        savePasswordsAndDeploy([this] { confirmAndStartDeployment(); });
    return false;
}

void DeployPage::deployReviewed(const Review &review)
{
    m_deployMethodChooser->choose(m_sshMethod);
    savePasswordsAndDeploy([this, review] {
        if (isVisible() && m_target == m_sshMethod)
            m_sshMethod->deployReviewed(review);
    });
}

void DeployPage::hideEvent(QHideEvent *event)
{
    PlanPage::hideEvent(event);
    if (!event->spontaneous() && m_phase != DeployPhase::Writing) {
        setProgressDiagramVisible(false);
        m_passwordFields->hideAll();
    }
}

void DeployPage::load(const ClusterPlan & /*plan*/)
{
    if (m_phase == DeployPhase::Ready && !m_hasUserChosenDeployMethod)
        showDeployMethod(defaultDeployMethod());
    refresh();
}

/// Returns the deployment method to preselect. The method that writes into local folders is
/// preselected in these cases:
/// - The plan is the trial cluster.
/// - The plan assigns a local folder to a node.
/// - The plan has no product pack, and a node's folder exists on this computer.
///
/// Otherwise, the method that the user chose last is preselected, if there is one.
DeployTarget *DeployPage::defaultDeployMethod() const
{
    const auto hasLocalFolder = [](const NodePlan &node) {
        return node.snapshot.isEmpty() && QFileInfo(node.folderOnThisComputer()).isDir();
    };
    const bool hasAnyLocalFolder = std::ranges::any_of(plan().nodes, hasLocalFolder);
    const bool isTrialCluster = SandboxRun::of(session()).state() == SandboxRun::State::Open;
    if (isTrialCluster || (hasAnyLocalFolder && plan().source.isEmpty()) ||
        !std::ranges::all_of(plan().nodes, &QString::isEmpty, &NodePlan::localFolder))
        return m_localFoldersMethod;
    if (DeployTarget *lastUsedMethod = m_deployMethodChooser->lastUsedMethod();
        lastUsedMethod != nullptr)
        return lastUsedMethod;
    if (hasAnyLocalFolder)
        return m_localFoldersMethod;
    return QStandardPaths::findExecutable(u"ssh"_s).isEmpty() ? m_bundlesMethod : m_sshMethod;
}

void DeployPage::addDeployMethods()
{
    auto *localFolders = new LocalDeployTarget(*this, session());
    connect(localFolders, &LocalDeployTarget::bundlesRequested, this,
            [this] { onDeployMethodChosen(m_bundlesMethod); });
    m_localFoldersMethod = localFolders;
    m_bundlesMethod = new BundlesTarget(*this, session());
    m_sshMethod = new SshDeployTarget(*this, session());
    m_deployMethodChooser = new DeployTargets({m_sshMethod, m_localFoldersMethod, m_bundlesMethod});
    body()->addWidget(m_deployMethodChooser);
    for (DeployTarget *target :
         std::initializer_list<DeployTarget *>{m_sshMethod, m_localFoldersMethod, m_bundlesMethod})
        addDeployMethod(target);
    m_tableStack->addWidget(m_sshMethod->progressDiagram());
    connect(m_deployMethodChooser, &DeployTargets::chosen, this, &DeployPage::onDeployMethodChosen);
    // Show the fields for node bundles as a placeholder. load() selects the right deployment method
    // once a plan exists.
    showDeployMethod(m_bundlesMethod);
}

void DeployPage::addDeployMethod(DeployTarget *target)
{
    QWidget *fields = target->fields();
    m_fields->addWidget(fields != nullptr ? fields : new QWidget);
    m_tableStack->addWidget(target->table());
    connect(target, &DeployTarget::changed, this, [this, target] {
        if (target == m_target)
            refresh();
    });
    connect(target, &DeployTarget::deploymentResultOutdated, this, [this, target] {
        if (target == m_target)
            discardDeploymentResult();
        refresh();
    });
    connect(target, &DeployTarget::startRequested, this, &DeployPage::start);
    connect(target, &DeployTarget::progressChanged, this, &DeployPage::showProgress);
    connect(target, &DeployTarget::finished, this, &DeployPage::finish);
}

void DeployPage::showDeployMethod(DeployTarget *target)
{
    m_target = target;
    const int index = m_tableStack->indexOf(target->table());
    m_deployMethodChooser->setChosen(target);
    m_fields->setCurrentIndex(index);
    // Ignore the size hints of the hidden widgets, so that the stacked widget is only as tall as
    // its current one.
    for (int i = 0; i < m_fields->count(); ++i)
        m_fields->widget(i)->setSizePolicy(
            QSizePolicy::Preferred, i == index ? QSizePolicy::Preferred : QSizePolicy::Ignored);
    setProgressDiagramVisible(false);
}

/// Shows the diagram with the progress of an SSH deployment if `isShown` is true. Otherwise, shows
/// the page's input fields and table in its place.
void DeployPage::setProgressDiagramVisible(bool isShown)
{
    QWidget *progressDiagram = m_sshMethod->progressDiagram();
    m_tableStack->setCurrentWidget(isShown ? progressDiagram : m_target->table());
    m_fields->setVisible(!isShown && m_target->fields() != nullptr);
    m_passwordFields->setVisible(!isShown);
    m_deployMethodChooser->setExplanationsVisible(!isShown);
}

void DeployPage::onDeployMethodChosen(DeployTarget *target)
{
    m_hasUserChosenDeployMethod = true;
    discardDeploymentResult();
    showDeployMethod(target);
    m_passwordFields->hideAll();
    refresh();
}

/// Refreshes the page after the list of file changes to deploy has been recomputed. Does not
/// refresh it while it shows a running deployment or its result.
void DeployPage::onPlannedChangesUpdated()
{
    if (!isVisible() && m_target == m_localFoldersMethod &&
        PlannedChanges::of(session()).preview().hasChanges())
        // There are new changes to deploy, so the last result is outdated.
        discardDeploymentResult();
    if (isVisible() && m_phase == DeployPhase::Ready)
        refresh();
    else
        emit statusChanged();
}

void DeployPage::refresh()
{
    const bool isDeploying = m_phase == DeployPhase::Writing;
    m_deployMethodChooser->setEnabled(!isDeploying);
    m_passwordFields->setEnabled(!isDeploying);
    if (m_phase == DeployPhase::Ready) {
        PlannedChanges::of(session()).request();
        m_target->refresh();
        m_passwordFields->showMissingPasswordFields(m_target->missingPasswords());
        showPreDeploymentMessage();
    }
    const bool isAlreadyDeployed = isDeployed();
    m_risks->setRisks(isAlreadyDeployed ? QList<Risk>() : m_target->risks());
    m_risks->setEnabled(!isDeploying);
    emit statusChanged();
}

void DeployPage::showPreDeploymentMessage()
{
    if (!hasErrors())
        return m_panel->showMessage(m_target->readyMessage());
    const auto errors = static_cast<int>(countIssues(session().issues()).errors);
    m_panel->showMessage({u"error"_s, tr("Fix %n errors in the plan to deploy it", nullptr, errors),
                          session().issues().first().message, tr("&Show")});
}

/// Discards the result of the last deployment, which no longer matches the plan or the fields.
void DeployPage::discardDeploymentResult()
{
    if (m_phase == DeployPhase::Writing)
        return;
    m_phase = DeployPhase::Ready;
    m_lastSuccessfulDeployment.reset();
    setProgressDiagramVisible(false);
}

/// Saves the generated passwords, and then calls `deploy`. Saving first ensures that no node
/// receives a password of which the user has no copy.
void DeployPage::savePasswordsAndDeploy(const std::function<void()> &deploy)
{
    GeneratedPasswords::of(session()).saveAsync(
        [page = QPointer(this), deploy](const Result<> &saved) {
            if (page.isNull() || page->m_phase == DeployPhase::Writing)
                return;
            if (saved)
                return deploy();
            page->m_panel->showMessage(
                {u"error"_s, tr("The generated passwords are not saved, so nothing was deployed"),
                 saved.error().text()});
        });
}

void DeployPage::confirmAndStartDeployment()
{
    m_target->confirm([this](bool isConfirmed) {
        if (isConfirmed && m_phase != DeployPhase::Writing && reasonNotReady().isEmpty())
            start();
    });
}

void DeployPage::start()
{
    m_phase = DeployPhase::Writing;
    m_deployedItemCount = 0;
    m_progressDelayTimer.start();
    setProgressDiagramVisible(m_target == m_sshMethod);
    // Move the focus away from the Next button, which is about to be disabled.
    m_tableStack->currentWidget()->setFocus();
    refresh();
    m_target->start();
}

void DeployPage::showProgress(int completedCount)
{
    if (m_phase != DeployPhase::Writing)
        return;
    m_deployedItemCount = completedCount;
    if (m_progressDelayTimer.isActive())
        return;
    m_panel->showProgress(completedCount, m_target->count(), m_target->showProgress(completedCount),
                          m_target->progressDetail());
    m_panel->setStopToolTip(m_target->stopButtonToolTip());
    emit statusChanged();
}

void DeployPage::finish(DeployPhase finalPhase, const DeployMessage &message)
{
    m_progressDelayTimer.stop();
    m_phase = finalPhase;
    if (finalPhase != DeployPhase::Written)
        // After a stop or a failure, show the table, which lists the causes and the remaining
        // steps.
        setProgressDiagramVisible(false);
    m_lastSuccessfulDeployment.reset();
    if (finalPhase == DeployPhase::Written)
        m_lastSuccessfulDeployment = {tr("%1, today %2")
                                          .arg(m_target->formatItemCount(m_target->count()),
                                               QTime::currentTime().toString(u"HH:mm"_s)),
                                      message};
    if (finalPhase == DeployPhase::Written && m_target != m_bundlesMethod) {
        // Importing the cluster may have reported issues in the nodes' configuration files. The
        // deployment has just replaced those files, so clear the issues.
        session().setImportIssues({});
        // The nodes have the new passwords now. A later deployment must not write them again,
        // because a colleague may change them in the meantime.
        session().clearNewPasswordNames();
    }
    // Compare again, because the folders or the snapshots may have changed.
    PlannedChanges::of(session()).invalidate();
    PlannedChanges::of(session()).request();
    refresh();
    if (finalPhase != DeployPhase::Written)
        return m_panel->showMessage(message);
    showDeploymentResult();
    if (m_tableStack->currentWidget()->hasFocus())
        emit nextButtonFocusRequested();
}

void DeployPage::showDeploymentResult()
{
    m_panel->showMessage(m_lastSuccessfulDeployment->message, !m_target->folder().isEmpty());
}

void DeployPage::onFixButtonClicked()
{
    if (m_phase == DeployPhase::Ready && hasErrors())
        emit goToFieldRequested(session().issues().first().where);
    else
        m_target->handleFixButtonClick();
}

bool DeployPage::isDeployed() const
{
    return m_phase == DeployPhase::Written ||
           (m_phase == DeployPhase::Ready && m_target->isAlreadyDeployed() && !hasErrors());
}

bool DeployPage::hasErrors() const
{
    const QList<Issue> &issues = session().issues();
    return !issues.isEmpty() && issues.first().severity == Severity::Error;
}

} // namespace das
