#include "deploy/deploypage.h"

#include "bundle/ansible.h"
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
#include "product/jardownloadbox.h"
#include "review/changetexts.h"
#include "review/interactiverun.h"
#include "review/nodecheck.h"
#include "review/plannedchanges.h"
#include "review/reviewview.h"
#include "session/clusterkeys.h"
#include "session/deploymentstate.h"
#include "session/generatedpasswords.h"
#include "session/sandboxrun.h"
#include "widgets/controls.h"
#include "widgets/plantable.h"

#include <QAbstractButton>
#include <QDesktopServices>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QHideEvent>
#include <QPointer>
#include <QResizeEvent>
#include <QShowEvent>
#include <QStandardPaths>

using namespace std::chrono_literals;

namespace das {

DeployPage::DeployPage(PlanSession &session)
    : PlanPage(session, u"review"_s, {}),
      m_nodeCheck(&NodeCheck::of(session, *this)),
      m_jarDownload(new JarDownloadBox(*this, session)),
      m_sshMethod(new SshDeployTarget(*this, session, *m_nodeCheck, *m_jarDownload)),
      m_localFoldersMethod(new LocalDeployTarget(*this, session)),
      m_bundlesMethod(new BundlesTarget(*this, session)),
      m_target(m_bundlesMethod),
      m_columns(newLayout<QVBoxLayout>(nullptr, 2.0 / 3)),
      m_choices(new QWidget),
      m_deployMethodChooser(new DeployTargets(deployMethods())),
      m_passwordFields(new DeployPasswords(session)),
      m_panel(new DeployPanel),
      m_reviewView(new ReviewView(session, *this, *m_nodeCheck)),
      m_risks(new DeployRisks),
      m_openFolder([](const QUrl &url) { QDesktopServices::openUrl(url); })
{
    arrangeWidgets();
    connectWidgets();
    connectSession();
    m_doubleClickGuard.setSingleShot(true);
    m_doubleClickGuard.setInterval(1s);
    connect(&m_doubleClickGuard, &QTimer::timeout, this, &PlanPage::statusChanged);
}

QList<DeployTarget *> DeployPage::deployMethods() const
{
    return {m_sshMethod, m_localFoldersMethod, m_bundlesMethod};
}

void DeployPage::arrangeWidgets()
{
    auto *choices = newLayout<QVBoxLayout>(m_choices);
    auto *content = newLayout<QVBoxLayout>();
    choices->addWidget(m_deployMethodChooser);
    content->addWidget(m_panel);
    for (DeployTarget *target : deployMethods()) {
        choices->addWidget(target->fields());
        content->addWidget(target->resultView(), target == m_sshMethod ? 1 : 0);
    }
    choices->addWidget(m_passwordFields);
    choices->addWidget(m_jarDownload);
    choices->addStretch(1);
    m_reviewView->addBelowSummary(m_risks);
    content->addWidget(m_reviewView, 1);
    content->addStretch();
    m_columns->addWidget(m_choices);
    m_columns->addLayout(content, 1);
    body()->addLayout(m_columns, 1);
}

void DeployPage::connectWidgets()
{
    connect(m_deployMethodChooser, &DeployTargets::chosen, this, &DeployPage::chooseDeployMethod);
    connect(m_localFoldersMethod, &LocalDeployTarget::bundlesRequested, this,
            [this] { chooseDeployMethod(m_bundlesMethod); });
    for (const DeployTarget *target : deployMethods()) {
        connect(target, &DeployTarget::changed, this, &DeployPage::refresh);
        connect(target, &DeployTarget::deploymentResultOutdated, this, &DeployPage::returnToReview);
        connect(target, &DeployTarget::progressChanged, this, &DeployPage::showProgress);
        connect(target, &DeployTarget::finished, this, &DeployPage::finish);
    }
    connect(m_panel, &DeployPanel::stopRequested, this, [this] { m_target->stop(); });
    connect(m_panel, &DeployPanel::openFolderRequested, this,
            [this] { m_openFolder(QUrl::fromLocalFile(m_target->folder())); });
    connect(m_panel, &DeployPanel::fixButtonClicked, this, &DeployPage::onFixButtonClicked);
    connect(m_panel, &DeployPanel::secondaryButtonClicked, this,
            [this] { m_target->handleSecondaryButtonClick(); });
    connect(m_jarDownload, &JarDownloadBox::finished, this, [this](bool hasAllJars) {
        m_deploysAfterDownload = m_deploysAfterDownload && hasAllJars;
        refresh();
    });
    connect(this, &PlanPage::statusChanged, this, &DeployPage::continueAfterDownload,
            Qt::QueuedConnection);
    connect(m_reviewView, &ReviewView::diffShownChanged, this, &DeployPage::refresh);
    connect(m_risks, &DeployRisks::changed, this, &DeployPage::statusChanged);
}

void DeployPage::connectSession()
{
    connect(&session(), &PlanSession::planChanged, this, &DeployPage::returnToReview);
    connect(&session(), &PlanSession::secretsChanged, this, &DeployPage::returnToReview);
    connect(&session(), &PlanSession::planReplaced, this, [this] {
        m_hasUserChosenDeployMethod = false;
        m_target =
            m_bundlesMethod; // No host is contacted before the new plan has chosen its method.
        m_risks->showRisksOf({});
    });
    // This connection is queued, because the session does not have the new plan yet.
    connect(&session(), &PlanSession::planReplaced, this, &DeployPage::beginReview,
            Qt::QueuedConnection);
    connect(&DeploymentState::of(session()), &DeploymentState::nodesChanged, this,
            &DeployPage::returnToReview);
    connect(&PlannedChanges::of(session()), &PlannedChanges::changed, this, &DeployPage::refresh);
    connect(&ClusterKeys::of(session()), &ClusterKeys::changed, this, &DeployPage::refresh);
}

StepStatus DeployPage::status() const
{
    if (m_phase == DeployPhase::Writing)
        return {.summary = tr("%1 of %2").arg(m_deployedItemCount).arg(m_target->count()),
                .state = StepState::Running};
    if (m_phase != DeployPhase::Ready && m_result.icon == "error"_L1)
        return {.summary = tr("Failed"), .state = StepState::Error};
    if (m_phase == DeployPhase::Written)
        return {.summary = tr("Done")};
    if (isVisible() && isComparing())
        return {.summary = tr("Comparing"), .state = StepState::Running};
    const Review *review = hasComparison() ? m_reviewView->review() : nullptr;
    if (review == nullptr)
        return {.state = StepState::NotVisited};
    if (review->changedFileCount() > 0)
        return {.summary = tr("%n files will change", nullptr, review->changedFileCount()),
                .state = StepState::NotVisited};
    if (review->hasChanges())
        return {.summary = tr("Pending changes"), .state = StepState::NotVisited};
    if (review->filesByNode.size() < plan().nodes.size())
        return {.state = StepState::NotVisited};
    return {.summary = pendingChangesHeadline(*review)};
}

QString DeployPage::reasonNotReady() const
{
    if (m_phase == DeployPhase::Writing)
        return tr("Deployment in progress");
    if (isDeployed())
        return {};
    if (m_jarDownload->isDownloading())
        return tr("Downloading the jars...");
    if (errorCount() > 0)
        return tr("Fix %n errors in the plan", nullptr, errorCount());
    if (const QString reason = ClusterKeys::of(session()).reasonNotReady(); !reason.isEmpty())
        return reason;
    if (const QString reason = m_target->reasonNotReady(); !reason.isEmpty())
        return reason;
    if (isComparing())
        return tr("Comparing the files...");
    const QString missing = m_target->missingPasswords().value(0);
    if (missing == kAdminPasswordName)
        return tr("Enter or generate the administrator password");
    if (missing == kKeystorePasswordName)
        return tr("Enter the keystore password");
    if (!missing.isEmpty())
        return tr("Enter the %1 password").arg(serviceTitlesForPasswords(plan(), {missing}));
    if (ConnectionTests::of(session()).counts().runningCount > 0)
        return tr("Testing the connections...");
    return m_doubleClickGuard.isActive() ? tr("Check what the next deployment will change.")
                                         : m_risks->reasonNotReady();
}

QString DeployPage::helpText() const
{
    return QStringList{
        tr("The drawing shows the plan, and its arrows show the flow of events. Select a card with "
           "the mouse or the arrow keys to see its issues. To change its values, press Enter or "
           "double-click. Test all tests the connections to all services and changes nothing. "
           "Export creates an SVG or PNG picture, or an HTML report."),
        tr("Show changes lists every line that will change, with the reason. Press F8 for the next "
           "change, Shift+F8 for the previous one, and Ctrl+F to search. Nodes keep their "
           "passwords unless you choose Change password."),
        tr("Over SSH, the page first checks the hosts and compares them with the plan, which "
           "changes nothing. DAS Setup then configures all nodes or none, and starts them in "
           "order. You can stop and resume at any time."),
        tr("Into DAS_HOME folders, DAS Setup writes directly on this computer. Press Enter in a "
           "row to choose its folder. DAS Setup keeps a backup. Either all nodes change or none. A "
           "node bundle is a zip with the changed files, and a script that installs or restores "
           "them. "
           "The cluster folder contains the runbook and the SQL. "
           "Bundles contain passwords, so only you can read them.")}
        .join(u"\n\n"_s);
}

bool DeployPage::goToNextItem(bool forward)
{
    return m_reviewView->goToNextChange(forward);
}

void DeployPage::testConnections()
{
    if (m_phase == DeployPhase::Ready)
        m_reviewView->testConnections();
}

void DeployPage::stopRun()
{
    m_deploysAfterDownload = false;
    if (m_phase == DeployPhase::Writing)
        m_target->stop();
    refresh();
}

bool DeployPage::blocksNavigation() const
{
    return m_phase == DeployPhase::Writing || m_deploysAfterDownload;
}

QString DeployPage::nextButtonText() const
{
    if (!isDeployed())
        return m_target->nextButtonText();
    return hasOnlySampleNodes(plan()) ? QString() : tr("Show &cluster");
}

bool DeployPage::validatePage()
{
    if (isDeployed())
        return true;
    if (!reasonNotReady().isEmpty())
        return false;
    if (m_phase == DeployPhase::Ready && m_jarDownload->isDownloadDue()) {
        // New jars restart running servers, which the user has not seen in the review yet.
        m_deploysAfterDownload = !hasDeployedNodes(m_target->review());
        m_jarDownload->download();
        refresh();
    } else {
        savePasswordsAndDeploy();
    }
    return false;
}

void DeployPage::showEvent(QShowEvent *event)
{
    PlanPage::showEvent(event);
    if (!event->spontaneous())
        beginReview();
}

void DeployPage::hideEvent(QHideEvent *event)
{
    PlanPage::hideEvent(event);
    if (!event->spontaneous())
        m_sshMethod->reset(); // The nodes may change before the user returns.
}

void DeployPage::resizeEvent(QResizeEvent *event)
{
    constexpr qreal kMinWidthForColumnsLines = 44;
    constexpr qreal kChoicesWidthLines = 14;
    PlanPage::resizeEvent(event);
    const Grid grid(this);
    const bool isWide = width() >= grid.lines(kMinWidthForColumnsLines);
    m_columns->setDirection(isWide ? QBoxLayout::RightToLeft : QBoxLayout::TopToBottom);
    m_deployMethodChooser->setOrientation(isWide ? Qt::Vertical : Qt::Horizontal);
    m_choices->setMinimumWidth(isWide ? std::max(grid.lines(kChoicesWidthLines),
                                                 m_deployMethodChooser->minimumSizeHint().width())
                                      : 0);
    m_choices->setMaximumWidth(isWide ? m_choices->minimumWidth() : QWIDGETSIZE_MAX);
}

void DeployPage::load(const ClusterPlan & /*plan*/)
{
    refresh();
}

/// Returns the deployment method to preselect. What the plan says about its nodes comes before the
/// user's last choice. A plan without SSH settings contacts no host unless the user has chosen
/// SSH before.
DeployTarget *DeployPage::defaultDeployMethod() const
{
    const bool hasSsh =
        !QStandardPaths::findExecutable(u"ssh"_s).isEmpty() && checkSshDeploymentSupport(plan());
    if (hasSsh && DeploymentState::of(session()).isKnownAsDeployed())
        return m_sshMethod;
    const bool hasAnyLocalFolder = std::ranges::any_of(plan().nodes, [](const NodePlan &node) {
        return node.snapshot.isEmpty() && QFileInfo(node.folderOnThisComputer()).isDir();
    });
    if (SandboxRun::of(session()).state() == SandboxRun::State::Open ||
        (hasAnyLocalFolder && plan().source.isEmpty()) ||
        !std::ranges::all_of(plan().nodes, &QString::isEmpty, &NodePlan::localFolder))
        return m_localFoldersMethod;
    if (hasSsh && sshAccessFromPlan(plan()) != SshAccess())
        return m_sshMethod;
    if (DeployTarget *lastUsed = m_deployMethodChooser->lastUsedMethod();
        lastUsed != nullptr && (hasSsh || lastUsed != m_sshMethod))
        return lastUsed;
    return hasAnyLocalFolder ? m_localFoldersMethod : m_bundlesMethod;
}

void DeployPage::chooseDeployMethod(DeployTarget *target)
{
    m_hasUserChosenDeployMethod = true;
    m_target = target;
    if (target != m_sshMethod)
        m_sshMethod->reset();
    m_passwordFields->hideAll();
    returnToReview();
}

void DeployPage::beginReview()
{
    if (!isVisible() || m_phase == DeployPhase::Writing)
        return;
    if (!m_hasUserChosenDeployMethod)
        m_target = defaultDeployMethod();
    m_doubleClickGuard.start();
    m_passwordFields->hideAll();
    PlannedChanges::of(session()).invalidate(); // Files may have been edited since the last review.
    returnToReview();
    m_reviewView->setDiffShown(false);
    ConnectionTests::of(session()).startMissing();
}

/// Discards the result of the last deployment, which no longer matches the plan or the fields.
void DeployPage::returnToReview()
{
    if (m_phase == DeployPhase::Writing)
        return;
    m_phase = DeployPhase::Ready;
    refresh();
}

void DeployPage::refresh()
{
    if (!isVisible())
        return emit statusChanged();
    const bool isReviewing = m_phase == DeployPhase::Ready;
    if (isReviewing)
        refreshReview();
    refreshHeader();
    const bool showsDiff =
        isReviewing && m_reviewView->isDiffShown(); // The diff needs all the room.
    m_panel->setVisible(!showsDiff);
    m_deployMethodChooser->setChosen(m_target);
    for (DeployTarget *target : deployMethods()) {
        target->fields()->setVisible(target == m_target);
        target->resultView()->setVisible(target == m_target && !showsDiff &&
                                         (!isReviewing || target->showsViewBeforeDeployment()));
    }
    m_choices->setVisible(m_phase != DeployPhase::Writing && !showsDiff);
    m_reviewView->setVisible(isReviewing);
    // The inputs are disabled while jars are downloaded, so that the confirmed plan cannot change.
    for (QWidget *input : std::initializer_list<QWidget *>{
             m_deployMethodChooser, m_target->fields(), m_passwordFields, m_panel, m_reviewView})
        input->setEnabled(!m_deploysAfterDownload);
    emit statusChanged();
}

void DeployPage::refreshReview()
{
    PlannedChanges::of(session()).request();
    m_deployMethodChooser->setOffered(m_sshMethod, !hasOnlySampleNodes(plan()));
    m_target->refresh();
    m_reviewView->refresh(hasComparison());
    m_passwordFields->showMissingPasswordFields(m_target->missingPasswords());
    // The comparison after a download must not clear what the user has accepted.
    if (!m_deploysAfterDownload || hasComparison())
        m_risks->showRisksOf(isDeployed() ? Review() : m_target->review());
    if (errorCount() == 0)
        return m_panel->showMessage(m_target->readyMessage());
    m_panel->showMessage({u"error"_s,
                          tr("Fix %n errors in the plan to deploy it", nullptr, errorCount()),
                          session().issues().first().message, tr("Show")});
}

void DeployPage::refreshHeader()
{
    if (m_phase != DeployPhase::Ready)
        return setHeader(m_phase == DeployPhase::Writing ? tr("Deployment in progress")
                                                         : tr("Result"),
                         withoutMnemonic(m_target->methodDescription().title));
    const auto count = int(m_target->review().settings.size());
    setHeader(count == 0 ? heading() : tr("Deploy %n changes?", nullptr, count),
              tr("Check what the next deployment will change."));
}

void DeployPage::continueAfterDownload()
{
    if (m_jarDownload->isDownloading() || isComparing() ||
        !std::exchange(m_deploysAfterDownload, false))
        return;
    refresh();
    if (reasonNotReady().isEmpty() && !hasDeployedNodes(m_target->review()))
        savePasswordsAndDeploy();
}

/// Saves the generated passwords, and then deploys. Saving first ensures that no node receives a
/// password of which the user has no copy.
void DeployPage::savePasswordsAndDeploy()
{
    GeneratedPasswords::of(session()).saveAsync([page = QPointer(this), target = m_target,
                                                 confirmedPlan = plan()](const Result<> &saved) {
        // The keyring may have kept the user waiting, who has meanwhile chosen something else.
        if (page.isNull() || !page->isVisible() || page->blocksNavigation() ||
            page->m_target != target || page->plan() != confirmedPlan)
            return;
        if (!saved)
            return page->m_panel->showMessage(
                {u"error"_s, tr("The generated passwords are not saved, so nothing was deployed"),
                 saved.error().text()});
        target->confirm([page](bool isConfirmed) {
            if (isConfirmed && page->reasonNotReady().isEmpty())
                page->start();
        });
    });
}

void DeployPage::start()
{
    m_phase = DeployPhase::Writing;
    m_reviewView->setDiffShown(false);
    refresh();
    m_target->resultView()->setFocus(); // The main button is disabled now.
    m_target->start();
    showProgress(0);
}

void DeployPage::showProgress(int completedCount)
{
    if (m_phase != DeployPhase::Writing)
        return;
    m_deployedItemCount = completedCount;
    m_panel->showProgress(completedCount, m_target->count(), m_target->showProgress(completedCount),
                          m_target->progressDetail());
    m_panel->setStopToolTip(m_target->stopButtonToolTip());
    emit statusChanged();
}

void DeployPage::finish(DeployPhase finalPhase, const DeployMessage &message)
{
    m_phase = finalPhase;
    m_result = message;
    const bool hasSucceeded = finalPhase == DeployPhase::Written;
    if (hasSucceeded && m_target != m_bundlesMethod) {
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
    m_panel->showMessage(message, hasSucceeded && !m_target->folder().isEmpty());
    if (hasSucceeded && m_target->resultView()->hasFocus())
        emit nextButtonFocusRequested();
}

void DeployPage::onFixButtonClicked()
{
    if (m_phase == DeployPhase::Ready && errorCount() > 0)
        emit goToFieldRequested(session().issues().first().where);
    else
        m_target->handleFixButtonClick();
}

bool DeployPage::isComparing() const
{
    if (!m_target->requiresOfflineReview())
        return m_nodeCheck->state() == NodeCheck::State::Running;
    const PlannedChanges::State state = PlannedChanges::of(session()).state();
    return state == PlannedChanges::State::Outdated || state == PlannedChanges::State::Running;
}

bool DeployPage::hasComparison() const
{
    if (m_target ==
        m_localFoldersMethod) // That method names the folder that prevents a comparison.
        return PlannedChanges::of(session()).state() != PlannedChanges::State::NotPossible;
    return m_target->requiresOfflineReview() || m_nodeCheck->result().review;
}

bool DeployPage::isDeployed() const
{
    return m_phase == DeployPhase::Written ||
           (m_phase == DeployPhase::Ready && m_target->isAlreadyDeployed() && errorCount() == 0);
}

int DeployPage::errorCount() const
{
    return int(countIssues(session().issues()).errors);
}

} // namespace das
