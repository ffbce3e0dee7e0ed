#include "setup/deploy/deploypage.h"

#include "base/plan/secretsfile.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/connectiontests.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/recentplans.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/passwordfield.h"
#include "setup/changes/interactiverun.h"
#include "setup/changes/reviewview.h"
#include "setup/deploy/bundlestarget.h"
#include "setup/deploy/deploymethodchooser.h"
#include "setup/deploy/deployrun.h"
#include "setup/deploy/localdeploytarget.h"
#include "setup/deploy/missingview.h"
#include "setup/deploy/readinesspanel.h"
#include "setup/deploy/resultview.h"
#include "setup/deploy/reviewarea.h"
#include "setup/diagram/exportlinks.h"

#include <QHBoxLayout>
#include <QHideEvent>
#include <QKeyEvent>
#include <QPointer>
#include <QPushButton>
#include <QShowEvent>

using namespace std::chrono_literals;

namespace das {

namespace {

/// Adds `needs` to the `result` of a run that has written files. Its headline announces no success
/// above an error.
void addUnmetNeeds(DeployResult &result, const QList<CheckRow> &needs)
{
    result.problems = needs + result.problems;
    if (const auto count = int(std::ranges::count(result.problems, State::Error, &CheckRow::state)))
        result.headline =
            DeployPage::tr("The files were written, but %n errors remain", nullptr, count);
}

QList<DeployTarget *> createMethods(DeployPage &page, const QList<DeployMethodFactory> &factories)
{
    QList<DeployTarget *> methods;
    for (const DeployMethodFactory &create : factories)
        methods.append(create(page));
    return methods;
}

} // namespace

DeployPage::DeployPage(PlanSession &session, const QList<DeployMethodFactory> &moreMethods)
    : PlanPage(session, u"review"_s, {}),
      m_plannedChanges(session),
      m_localFoldersMethod(new LocalDeployTarget(*this, session)),
      m_bundlesMethod(new BundlesTarget(*this, session)),
      m_methods(createMethods(*this, moreMethods) << m_localFoldersMethod << m_bundlesMethod),
      m_target(m_bundlesMethod),
      m_review(new ReviewArea(session, *this, m_localFoldersMethod->table())),
      m_deployMethodChooser(new DeployMethodChooser(m_methods)),
      m_run(new DeployRun),
      m_resultView(new ResultView(session))
{
    arrangeWidgets();
    connectWidgets();
    connectSession();
    m_doubleClickGuard.setSingleShot(true);
    m_doubleClickGuard.setInterval(1s);
    connect(&m_doubleClickGuard, &QTimer::timeout, this, &PlanPage::statusChanged);
}

void DeployPage::arrangeWidgets()
{
    body()->addWidget(m_review, 1);
    body()->addWidget(m_deployMethodChooser);
    body()->addWidget(m_run);
    body()->addWidget(m_resultView);
    for (const DeployTarget *method : std::as_const(m_methods)) {
        if (QWidget *view = method->progressView())
            body()->addWidget(view, 1);
    }
    body()->addStretch();
    headerButtonLayout()->addWidget(m_review->exportLinks(), 0, Qt::AlignTop);
    headerButtonLayout()->addWidget(m_resultView->returnButton(), 0, Qt::AlignTop);
}

void DeployPage::connectWidgets()
{
    connect(m_deployMethodChooser, &DeployMethodChooser::chosen, this,
            &DeployPage::chooseDeployMethod);
    connect(m_localFoldersMethod, &LocalDeployTarget::bundlesRequested, this,
            [this] { chooseDeployMethod(m_bundlesMethod); });
    for (const DeployTarget *method : std::as_const(m_methods)) {
        connect(method, &DeployTarget::changed, this, &DeployPage::refresh);
        connect(method, &DeployTarget::deploymentResultOutdated, this, &DeployPage::returnToReview);
    }
    connect(m_run, &DeployRun::started, this, [this] {
        m_review->view().reset();
        m_review->view().tabs().forgetChoice();
        refresh();
    });
    connect(m_run, &DeployRun::progressChanged, this, &PlanPage::statusChanged);
    connect(m_run, &DeployRun::questionAsked, this, &DeployPage::showQuestion);
    connect(m_run, &DeployRun::finished, this, &DeployPage::showResult);
    connect(m_resultView->returnButton(), &QPushButton::clicked, this, [this] {
        checkAgain();
        focusInitialField();
    });
    // The main button is enabled during a comparison only while the user types.
    connect(qApp, &QApplication::focusChanged, this, [this] {
        if (isVisible() && phase() == DeployPhase::Ready && isComparing())
            emit statusChanged();
    });
    connect(m_review, &ReviewArea::changed, this, &DeployPage::refresh);
    connect(m_review, &ReviewArea::testRequested, this, &DeployPage::testConnections);
    connect(&session().passwords(), &SessionPasswords::entered, this, [this] {
        if (isVisible() && phase() == DeployPhase::Ready)
            m_target->handleEnteredPassword();
    });
}

void DeployPage::connectSession()
{
    connect(&session().connectionTests(), &ConnectionTests::changed, this,
            &DeployPage::finishEarlyClick, Qt::QueuedConnection);
    connect(&m_plannedChanges, &PlannedChanges::changed, this, &DeployPage::finishEarlyClick,
            Qt::QueuedConnection);
    connect(&session(), &PlanSession::planChanged, this, &DeployPage::returnToReview);
    // A change of the plan on this page, such as a new driver, can outdate the test results.
    const auto renewTests = [this] {
        if (isVisible() && phase() == DeployPhase::Ready)
            session().connectionTests().startMissing();
    };
    connect(&session(), &PlanSession::planChanged, this, renewTests, Qt::QueuedConnection);
    connect(&session().passwords(), &SessionPasswords::changed, this, &DeployPage::returnToReview);
    connect(&session(), &PlanSession::planReplaced, this, [this] {
        m_hasUserChosenDeployMethod = false;
        // No host is contacted before the new plan has chosen its method.
        m_target = m_bundlesMethod;
        m_review->reset();
    });
    // This connection is queued, because the session does not have the new plan yet.
    connect(&session(), &PlanSession::planReplaced, this, &DeployPage::beginReview,
            Qt::QueuedConnection);
    connect(&session().deploymentState(), &DeploymentState::nodesChanged, this,
            &DeployPage::returnToReview);
    connect(&m_plannedChanges, &PlannedChanges::changed, this, &DeployPage::refresh);
    connect(&session().clusterKeys(), &ClusterKeys::changed, this, &DeployPage::refresh);
}

void DeployPage::setFolderOpener(const std::function<void(const QUrl &)> &opener)
{
    m_resultView->setFolderOpener(opener);
}

StepStatus DeployPage::status() const
{
    if (phase() == DeployPhase::Writing)
        return m_run->status();
    if (m_run->hasEnded() && m_resultView->result().hasFailed)
        return {.summary = tr("Failed"), .state = State::Error};
    if (phase() == DeployPhase::Asking || isUndoing())
        return {.state = State::NotChecked};
    if (phase() == DeployPhase::Written)
        return m_resultView->status();
    // The other steps show their issues, and the review of a hidden page is not up to date.
    return isVisible() ? m_review->status(*m_target) : StepStatus{.state = State::NotChecked};
}

MainButton DeployPage::mainButton() const
{
    return chooseMainButton({.session = session(),
                             .target = *m_target,
                             .run = *m_run,
                             .review = *m_review,
                             .isUndoing = isUndoing(),
                             .isTyping = isTyping(),
                             .mayBeDoubleClick = m_doubleClickGuard.isActive()});
}

void DeployPage::showReasonNotReady()
{
    if (const Issue *error = m_target->blockingError();
        error != nullptr && phase() == DeployPhase::Ready)
        emit goToFieldRequested(QString(error->where));
    else
        m_review->showObstacle(*m_target);
}

QString DeployPage::helpText() const
{
    return QStringList{
        tr("The drawing shows the plan, and its arrows show the flow of events. Double-click a "
           "card "
           "to change its values, and click a range of nodes to unfold it."),
        tr("The tab \"Missing\" lists what this computer lacks, such as passwords and jars."),
        tr("The panel has a line for each test result and issue, which leads to its cause. Testing "
           "changes nothing."),
        tr("\"Is this intended?\" lists values that differ from those of the other nodes. They do "
           "not prevent a deployment. Click one to go to its field."),
        tr("The changed files show every line that will change, with the reason. Press F8 for the "
           "next change, Shift+F8 for the previous one, and Ctrl+F to search."),
        tr("Over SSH, DAS Setup configures all nodes or none, and starts them in order. You can "
           "stop and resume at any time."),
        tr("Into DAS_HOME folders, DAS Setup writes directly on this computer, and keeps a backup. "
           "Either all nodes change or none."),
        tr("A node bundle is a zip with the changed files and the instructions for its node. "
           "Bundles contain passwords, so only you can read them.")}
        .join(u"\n\n"_s);
}

/// The only settings on this page are the folders, whose keys have the form "nodes/1/localFolder".
bool DeployPage::focusField(const QString &planKey)
{
    chooseDeployMethod(m_localFoldersMethod);
    m_localFoldersMethod->focusFolder(planKey.section(u'/', 1, 1).toInt());
    return true;
}

bool DeployPage::goToNextItem(bool forward)
{
    return m_review->view().goToNextChange(forward);
}

void DeployPage::testConnections()
{
    if (phase() == DeployPhase::Writing || phase() == DeployPhase::Asking)
        return; // The footer says what the run is doing or waiting for.
                // These tabs hide the results.
    if (QList{ReviewTab::Files, ReviewTab::Network}.contains(m_review->view().tabs().current()))
        m_review->view().tabs().choose(m_review->view().describesChange() ? ReviewTab::Change
                                                                          : ReviewTab::Drawing);
    session().connectionTests().start();
    checkAgain();
}

void DeployPage::stopRun()
{
    m_target->stop();
}

bool DeployPage::blocksNavigation() const
{
    return phase() == DeployPhase::Writing;
}

std::optional<CheckAction> DeployPage::secondaryAction()
{
    if (phase() == DeployPhase::Writing)
        return std::nullopt;
    if (phase() == DeployPhase::Asking)
        return CheckAction{tr("Cancel"), u"cancelReviewButton"_s, [this] {
                               if (isUndoing())
                                   emit stepRequested(m_stepIdAfterUndo);
                               else
                                   checkAgain();
                           }};
    if (m_run->hasEnded())
        return m_resultView->result().secondaryAction;
    if (!session().deploymentState().isKnownAsDeployed() ||
        mainButton().action != MainButton::Action::Deploy)
        return std::nullopt;
    return CheckAction{tr("Cancel"), u"cancelReviewButton"_s,
                       [this] { emit openingStepRequested(); }};
}

bool DeployPage::validatePage()
{
    using enum MainButton::Action;
    const MainButton button = mainButton();
    switch (button.action) {
    case Wait:
    case Continue:
        break;
    case ConfirmRun:
        if (button.obstacle.isEmpty()) {
            m_review->reset();
            m_run->confirm();
        }
        break;
    case ShowHistory:
        emit stepRequested(m_stepIdAfterUndo);
        break;
    case CheckAgain:
        m_doubleClickGuard.start();
        checkAgain();
        focusInitialField();
        break;
    case OpenFolder:
        m_resultView->openFolder(m_target->folder());
        break;
    case Deploy:
        deployAfterClick();
        break;
    }
    return button.action == Continue;
}

void DeployPage::deployAfterClick()
{
    // The button leaves the focus where it is, but a password is tested when its field loses it.
    const bool wasTyping = isTyping();
    m_review->showNotice({});
    if (wasTyping) // This is not the second half of the double click that opened the page.
        m_doubleClickGuard.stop();
    if (wasTyping || qobject_cast<PasswordField *>(focusWidget()) != nullptr)
        m_review->view().tabs().setFocus();
    if (reasonNotReady().isEmpty())
        confirmFailedTestsAndDeploy();
    else if (wasTyping)
        m_summaryAtEarlyClick = m_review->view().summaryText();
    else
        reportDroppedClick();
}

/// Carries out a click that has come before the test or the comparison of what was just typed. It
/// is dropped if those have found a change or a loss that the page did not show.
void DeployPage::finishEarlyClick()
{
    const ConnectionTestCounts tests = session().connectionTests().counts();
    if (!m_summaryAtEarlyClick || tests.runningCount > 0 || isComparing())
        return;
    const bool isAsShown =
        std::exchange(m_summaryAtEarlyClick, {}) == m_review->view().summaryText();
    if (isAsShown && tests.stoppedCount == 0 && isVisible() && phase() == DeployPhase::Ready &&
        mainButton().action == MainButton::Action::Deploy && reasonNotReady().isEmpty())
        confirmFailedTestsAndDeploy();
    else
        reportDroppedClick();
}

void DeployPage::reportDroppedClick()
{
    m_review->showNotice(tr("Nothing was started, because the review has changed. Check it, and "
                            "click the button again."));
    emit statusChanged();
}

bool DeployPage::isTyping() const
{
    // On the hosts, a password leads to a new dry run, which the user must see first.
    const auto *field = qobject_cast<QLineEdit *>(focusWidget());
    return field != nullptr && field->hasFocus() && field->isModified() &&
           !m_target->contactsHosts();
}

/// Enter in a password field only has the password tested, so that the user sees the result first.
void DeployPage::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (!isEnter || qobject_cast<PasswordField *>(focusWidget()) == nullptr)
        PlanPage::keyPressEvent(event);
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
    if (event->spontaneous())
        return;
    if (phase() == DeployPhase::Asking)
        returnToReview();
    for (DeployTarget *method : std::as_const(m_methods))
        method->leave(); // The nodes may change before the user returns.
}

void DeployPage::load(const ClusterPlan & /*plan*/)
{
    refresh();
}

void DeployPage::chooseDeployMethod(DeployTarget *target)
{
    m_hasUserChosenDeployMethod = true;
    m_target = target;
    for (DeployTarget *method : std::as_const(m_methods)) {
        if (method != target)
            method->leave();
    }
    m_review->reset();
    returnToReview();
    if (target->hasTable())
        m_review->view().tabs().choose(ReviewTab::Folders);
}

void DeployPage::beginReview()
{
    if (!isVisible() || phase() == DeployPhase::Writing)
        return;
    emit folderScanRequested();
    if (!m_hasUserChosenDeployMethod)
        m_target = m_deployMethodChooser->mostSuitableMethod();
    m_doubleClickGuard.start();
    m_summaryAtEarlyClick.reset();
    m_review->reset();
    m_review->view().tabs().forgetChoice();
    {
        // Files may have been edited since the last review. The page is refreshed once, below.
        const QSignalBlocker blocker(m_plannedChanges);
        m_plannedChanges.invalidate();
    }
    returnToReview();
    session().connectionTests().repeat();
}

/// Discards the question or the result of the last run, which no longer matches the plan or the
/// fields.
void DeployPage::returnToReview()
{
    if (std::exchange(m_summaryAtEarlyClick, {}))
        reportDroppedClick();
    if (phase() == DeployPhase::Writing)
        return;
    if (phase() == DeployPhase::Asking)
        m_review->reset();
    m_run->discard();
    if (isUndoing()) {
        m_target = m_deployMethodChooser->mostSuitableMethod();
        m_doubleClickGuard.start(); // A click that was meant for the undo must not deploy.
    }
    refresh();
}

void DeployPage::checkAgain()
{
    emit folderScanRequested();
    m_target->checkAgain();
    returnToReview();
    session().connectionTests().repeat();
}

void DeployPage::refresh()
{
    if (!isVisible())
        return emit statusChanged();
    const bool isReviewing = phase() == DeployPhase::Ready;
    const bool isAsking = phase() == DeployPhase::Asking;
    if (isReviewing)
        refreshReview();
    else
        showHeaderOfRun();
    const bool showsReview = isReviewing || isAsking;
    m_review->exportLinks()->setVisible(isReviewing);
    m_review->setVisible(showsReview);
    m_deployMethodChooser->setVisible(isReviewing);
    m_run->setVisible(phase() == DeployPhase::Writing);
    m_resultView->setVisible(m_run->hasEnded());
    m_resultView->returnButton()->setVisible(m_run->hasEnded() && !isUndoing());
    for (const DeployTarget *method : std::as_const(m_methods)) {
        if (QWidget *view = method->progressView())
            view->setVisible(!showsReview && method == m_target);
    }
    emit statusChanged();
}

void DeployPage::showHeaderOfRun()
{
    const std::optional<PastDeployment> &undone = m_run->question().review.lastDeployment;
    if (m_run->hasEnded())
        setHeader(m_resultView->result().headline, m_resultView->result().summary);
    else if (phase() == DeployPhase::Writing)
        setHeader(reasonNotReady(), withoutMnemonic(m_target->methodDescription().title));
    else if (isUndoing())
        setHeader(m_target->title(true),
                  undone ? tr("Last deployment: %1.").arg(undone->timeAndAuthor()) : QString());
    else
        setHeader(tr("Review this again before you deploy"),
                  tr("The deployment has found something that the review did not show, and waits "
                     "for you."));
}

void DeployPage::refreshReview()
{
    m_deployMethodChooser->setChosen(m_target);
    m_target->refresh();
    {
        // The signal of this request would only repeat the refresh that is under way.
        const QSignalBlocker blocker(m_plannedChanges);
        m_plannedChanges.request();
    }
    m_review->refresh(*m_target);
    const bool describesChange = m_review->view().describesChange();
    const int missingCount = m_review->missing().count();
    setHeader(m_target->title(describesChange),
              missingCount > 0 && !describesChange
                  ? tr("This computer lacks %n things that the nodes need.", nullptr, missingCount)
                  : m_target->subtitle(describesChange));
}

void DeployPage::confirmFailedTestsAndDeploy()
{
    refresh(); // The panel learns of a result only after a delay.
    if (!continuesAnyway())
        return savePasswordsAndDeploy();
    const auto answer = [this](bool isConfirmed) {
        if (isConfirmed)
            savePasswordsAndDeploy();
    };
    const QString driverWarning =
        tr("The servers do not start until each administrator has added the database driver.");
    QStringList failures = m_review->panel().failedTests();
    if (failures.isEmpty())
        return dialogs().confirm(tr("Continue without the database driver?"), driverWarning,
                                 nextButtonText(), tr("Cancel"), answer);
    if (m_review->missing().lacksDriver())
        failures.append(driverWarning);
    askAboutFailedTests(dialogs(), failures, nextButtonText(), answer);
}

/// Saves the generated passwords, and then deploys. Saving first ensures that no node receives a
/// password of which the user has no copy.
void DeployPage::savePasswordsAndDeploy()
{
    session().generatedPasswords().saveAsync([page = QPointer(this), target = m_target,
                                              confirmedPlan = plan()](const Result<> &saved) {
        // The keyring may have kept the user waiting, who has meanwhile chosen something else.
        if (page.isNull() || page->blocksNavigation())
            return;
        if (!page->isVisible() || page->m_target != target || page->plan() != confirmedPlan)
            return page->reportDroppedClick();
        if (!saved)
            return page->m_run->finish(
                DeployPhase::Failed,
                {.headline = tr("The generated passwords are not saved, so nothing was deployed"),
                 .problems = {{u"cause"_s, State::Error, saved.error().text()}},
                 .hasFailed = true});
        target->confirm([page](bool isConfirmed) {
            if (isConfirmed && page->reasonNotReady().isEmpty())
                page->m_run->start(*page->m_target);
            else if (isConfirmed)
                page->reportDroppedClick();
        });
    });
}

void DeployPage::startUndo(DeployTarget &undo, const QString &returnStepId)
{
    m_target = &undo;
    m_stepIdAfterUndo = returnStepId;
    m_run->start(undo);
}

void DeployPage::showQuestion()
{
    m_review->showQuestion(m_run->question());
    refresh();
    m_review->view().tabs().setFocus(); // With the focus on a button, Enter would confirm.
}

void DeployPage::showResult(DeployResult result, bool takesFocus)
{
    const bool hasSucceeded = phase() == DeployPhase::Written;
    // On the hosts, the deployment has seen the servers start, which the tests could only predict.
    if (hasSucceeded && !m_target->contactsHosts() && !isUndoing())
        addUnmetNeeds(result, m_review->missing().unmetNeeds() +
                                  m_review->panel().unmetNeeds(result.isFirstDeployment));
    m_resultView->setResult(result);
    if (hasSucceeded)
        rememberLastOutput(session().filePath(), m_target->methodDescription().output);
    if (hasSucceeded && !isUndoing())
        recordSuccess();
    // Compare again, because the folders may have changed.
    m_plannedChanges.invalidate();
    m_plannedChanges.request();
    emit folderScanRequested();
    refresh();
    if (takesFocus && (hasSucceeded || isUndoing()))
        emit nextButtonFocusRequested();
    else if (takesFocus)
        m_resultView->returnButton()->setFocus();
}

/// Updates the session after a deployment that has succeeded.
void DeployPage::recordSuccess()
{
    if (m_resultView->result().isInstalled) {
        // Importing the cluster may have reported issues in the nodes' configuration files. The
        // deployment has just replaced those files, so clear the issues.
        session().issues().setOfImport({});
        // The nodes have the new passwords now. A later deployment must not write them again,
        // because a colleague may change them in the meantime.
        session().passwords().clearNewNames();
    }
    session().deploymentState().markAsUsed();
    // Saving records in the plan file that the cluster and its passwords exist. If it fails, the
    // nodes still refuse other passwords.
    if (ClusterPlan recorded = plan();
        (recordPasswords(recorded, generatedPasswordNames(recorded)) || !recorded.cluster.exists) &&
        !session().filePath().isEmpty() && !session().isModified() &&
        !session().hasFileChangedOnDisk())
        std::ignore = session().save(session().filePath());
}

bool DeployPage::isComparing() const
{
    return m_target->comparison().isRunning;
}

DeployPhase DeployPage::phase() const
{
    return m_run->phase();
}

} // namespace das
