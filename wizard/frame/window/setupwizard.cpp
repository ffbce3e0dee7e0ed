#include "frame/window/setupwizard.h"

#include "base/profile/productprofile.h"
#include "frame/page/interruptionmarker.h"
#include "frame/session/connectiontests.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/folderscanner.h"
#include "frame/session/startplan.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/helppanel.h"
#include "frame/widgets/inputguard.h"
#include "frame/widgets/popover.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/sidepanel.h"
#include "frame/widgets/steplist.h"
#include "frame/window/pendingbar.h"
#include "frame/window/planfiles.h"
#include "frame/window/sandboxbanner.h"
#include "frame/window/startpage.h"
#include "frame/window/wizardactions.h"
#include "frame/window/wizardfooter.h"
#include "frame/window/wizardgeometry.h"
#include "frame/window/wizardpages.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QCloseEvent>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

namespace das {

SetupWizard::SetupWizard(PlanSession &session, const WindowContents &contents)
    : m_session(session),
      m_defaultDialogs(std::make_unique<Dialogs>(this)),
      m_dialogs(m_defaultDialogs.get()),
      m_planFiles(new PlanFiles(session, *m_dialogs, this)),
      m_installationFolderWatcher(std::make_unique<FolderScanner>(session)),
      m_pages(new WizardPages(*this, contents.pages)),
      m_stepModel(new StepModel(this)),
      m_startPage(new StartPage(*this, contents.startCards)),
      m_pendingBar(new PendingBar)
{
    installAccessibilityWorkarounds();
    new InputGuard(this);
    setWindowFlags(Qt::Window);
    setAcceptDrops(true);
    installEventFilter(m_planFiles); // PlanFiles opens plan files that are dropped on the window.
    m_footer = new WizardFooter;
    connect(m_footer, &WizardFooter::nextClicked, this, &SetupWizard::next);
    connect(m_footer, &WizardFooter::issueButtonClicked, this, &SetupWizard::focusFirstIssue);
    connect(m_footer, &WizardFooter::backClicked, this, [this] { goToAdjacentStep(false); });
    connect(m_pendingBar->reviewButton(), &QPushButton::clicked, this,
            [this] { goToStep(u"review"_s); });
    connect(m_planFiles, &PlanFiles::opened, this, &SetupWizard::showOpenedPlan);
    connect(m_planFiles, &PlanFiles::copyStarted, this, &SetupWizard::showFirstStep);
    addSidePanel();
    arrangeWidgets();
    connectPages();
    addWizardActions(*this, *m_pages);
    connectSession();
    restoreWizardGeometry(*this);
    refreshSidePanel();
    refreshTitle();
}

SetupWizard::~SetupWizard()
{
    // Hide the window now, before its members are destroyed. Hiding makes the focused field lose
    // the focus, and that field's handlers still use the page and this window.
    hide();
}

QStringList SetupWizard::stepIds() const
{
    QStringList ids;
    for (const PageEntry &entry : m_pages->entries())
        ids.append(entry.id);
    return ids;
}

QString SetupWizard::currentStepId() const
{
    const int id = m_pages->currentId();
    return id < 0 ? QString() : m_pages->entries()[id].id;
}

PlanPage *SetupWizard::page(const QString &stepId) const
{
    const int id = m_pages->pageIdForStep(stepId);
    return id < 0 ? nullptr : m_pages->ensurePage(id);
}

bool SetupWizard::isReachable(const QString &stepId) const
{
    const int id = m_pages->pageIdForStep(stepId);
    return id >= 0 && m_pages->isPageReachable(id);
}

bool SetupWizard::isNavigationBlocked() const
{
    return m_pages->currentId() >= 0 && currentPage()->blocksNavigation();
}

bool SetupWizard::goToStep(const QString &stepId)
{
    if (stepId == currentStepId() && !isStartPageShown())
        return true;
    if (!isReachable(stepId))
        return false;
    m_pages->showPage(m_pages->pageIdForStep(stepId));
    setStartPageShown(false);
    onPageEntered(m_pages->currentId());
    return true;
}

void SetupWizard::goToListedStep(int row)
{
    goToStep(m_stepModel->index(row).data(StepModel::IdRole).toString());
}

void SetupWizard::goToField(const QString &settingPath)
{
    const int id = m_pages->pageIdForSetting(settingPath);
    if (id >= 0 && goToStep(stepIds()[id]))
        m_pages->ensurePage(id)->focusField(settingPath);
}

void SetupWizard::showOpenedPlan()
{
    const QList<PageEntry> &entries = m_pages->entries();
    const auto operation = std::ranges::find(entries, StepSection::Operate, &PageEntry::section);
    if (m_session.deploymentState().isKnownAsDeployed() && operation != entries.end())
        goToStep(operation->id);
    else
        goToStep(entries[m_pages->firstUnfinishedPageId()].id);
    currentPage()->focusInitialField(); // The previous plan may have been on the same page.
}

void SetupWizard::showStartPage()
{
    if (isNavigationBlocked())
        return;
    if (currentPage() == nullptr)
        goToStep(stepIds().first());
    closeOpenPopover();
    m_planFiles->saveAutomatically();
    setStartPageShown(true);
}

bool SetupWizard::isStartPageShown() const
{
    return !m_startPage->isHidden();
}

void SetupWizard::setStartPageShown(bool isShown)
{
    m_sidePanel->setVisible(!isShown);
    m_pages->setVisible(!isShown);
    m_startPage->setVisible(isShown);
    refreshFooter();
    refreshTitle();
}

void SetupWizard::setDialogs(Dialogs &dialogs)
{
    m_dialogs = &dialogs;
    m_planFiles->setDialogs(dialogs);
    for (PlanPage *page : findChildren<PlanPage *>())
        page->setDialogs(dialogs);
}

void SetupWizard::offerRecovery()
{
    // Report interrupted deployments before offering to recover an unsaved plan. The recovery
    // dialog then opens last and on top, so that the user answers it first.
    InterruptionMarker::reportInterruptedDeployment(*m_dialogs, [this](const QString &planFile) {
        if (m_session.filePath() != planFile)
            m_planFiles->open(planFile);
        // If the previous plan has unsaved changes, open() asks about them and returns before it
        // has opened `planFile`. Go to the Review page only if `planFile` is open.
        if (m_session.filePath() == planFile)
            goToStep(u"review"_s);
    });
    m_planFiles->offerRecovery();
}

void SetupWizard::newPlan()
{
    m_planFiles->offerToSave([this] {
        m_session.start(das::createDefaultPlan());
        showFirstStep();
    });
}

void SetupWizard::showFirstStep()
{
    goToStep(stepIds().first());
    currentPage()->focusInitialField(); // The previous plan may have been on the same page.
}

void SetupWizard::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->key() == Qt::Key_Escape) {
        closeOpenPopover();
        return event->accept();
    }
    if (!isEnter)
        return QDialog::keyPressEvent(event);
    event->accept();
    if (event->isAutoRepeat())
        return; // A key that is held down must not click its way through the pages.
    QWidget *focused = QApplication::focusWidget();
    auto *button = qobject_cast<QAbstractButton *>(focused);
    if (qobject_cast<QPushButton *>(button) != nullptr ||
        qobject_cast<QToolButton *>(button) != nullptr)
        return button->click();
    // Review is left out, because its main button writes.
    const bool isOnForm = (focused == currentPage() || button != nullptr) &&
                          m_pages->entries()[m_pages->currentId()].section == StepSection::Plan;
    if (isOnForm || qobject_cast<QLineEdit *>(focused) != nullptr ||
        qobject_cast<QAbstractSpinBox *>(focused) != nullptr)
        QDialog::keyPressEvent(event);
}

void SetupWizard::closeEvent(QCloseEvent *event)
{
    if (isNavigationBlocked()) {
        event->ignore();
        return askToStopAndClose();
    }
    if (m_isCloseConfirmed || !m_session.isModified()) {
        saveWizardGeometry(*this);
        event->accept();
        return;
    }
    event->ignore();
    m_planFiles->offerToSave([this] {
        m_isCloseConfirmed = true;
        // Queue the call, because Qt ignores close() while it is delivering a close event.
        QMetaObject::invokeMethod(this, &QWidget::close, Qt::QueuedConnection);
    });
}

void SetupWizard::askToStopAndClose()
{
    m_dialogs->confirm(tr("Stop after this node?"),
                       tr("DAS Setup finishes the current step, and then closes. Running servers "
                          "keep running."),
                       tr("&Stop and close"), tr("&Continue"), [this](bool shouldStop) {
                           if (!shouldStop)
                               return;
                           m_closesAfterRun = true;
                           if (isNavigationBlocked())
                               currentPage()->stopRun();
                           refresh();
                       });
}

void SetupWizard::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    updateTabOrder();
    refreshFooter();
}

void SetupWizard::paintEvent(QPaintEvent *event)
{
    QDialog::paintEvent(event);
    if (std::exchange(m_hasBeenPainted, true))
        return;
    QMetaObject::invokeMethod(&m_session, &PlanSession::resumeValidation, Qt::QueuedConnection);
    m_pages->startCreatingRemainingPages();
}

void SetupWizard::setVisible(bool isVisible)
{
    if (isVisible && currentPage() == nullptr)
        goToStep(stepIds().first());
    // QDialog would move the focus from a page that holds it itself to the Next button.
    const bool hasPageFocus = isVisible && focusWidget() == currentPage();
    QDialog::setVisible(isVisible);
    if (hasPageFocus)
        currentPage()->focusInitialField();
}

void SetupWizard::connectPages()
{
    connect(m_pages, &WizardPages::pageCreated, this,
            [this](PlanPage *page) { connectPage(*page); });
    connect(m_pages, &WizardPages::allPagesCreated, this, [this] {
        // Set the tab order again, to include widgets that the first page created after it
        // appeared.
        updateTabOrder();
        refresh();
        refreshTitle();
        emit opened();
    });
    m_pages->ensurePage(0);
}

void SetupWizard::connectPage(PlanPage &page)
{
    page.setDialogs(*m_dialogs);
    connect(&page, &PlanPage::statusChanged, this, &SetupWizard::refresh);
    connect(&page, &PlanPage::widgetsReloaded, this, &SetupWizard::refreshFooter);
    connect(&page, &PlanPage::nextButtonFocusRequested, this,
            [this] { m_footer->buttonToFocus()->setFocus(); });
    connect(&page, &PlanPage::goToFieldRequested, this, &SetupWizard::goToField);
    connect(&page, &PlanPage::stepRequested, this, &SetupWizard::goToStep);
    connect(&page, &PlanPage::openingStepRequested, this, &SetupWizard::showOpenedPlan);
    connect(&page, &PlanPage::folderScanRequested, m_installationFolderWatcher.get(),
            &FolderScanner::startFolderAndJarScan);
}

void SetupWizard::addSidePanel()
{
    m_undoGroup.addStack(&m_session.undoStack());
    auto *menu = createPlanMenu(*this, *m_pages, m_undoGroup);
    m_sidePanel = new SidePanel(*m_stepModel, menu, this);
    connect(m_sidePanel, &SidePanel::stepChosen, this, &SetupWizard::goToStep);
    connect(m_sidePanel, &SidePanel::startPageRequested, this, &SetupWizard::showStartPage);
    connect(m_sidePanel, &SidePanel::helpRequested, this, &SetupWizard::showHelp);
}

void SetupWizard::arrangeWidgets()
{
    auto *cells = newLayout<QGridLayout>(this, 0);
    cells->addWidget(m_sidePanel, 0, 0, 3, 1);
    cells->addWidget(new SandboxBanner(*this), 0, 1);
    cells->addWidget(m_pages, 1, 1);
    cells->addWidget(m_startPage, 1, 1);
    m_startPage->hide();
    cells->addWidget(m_footer, 2, 1);
    cells->addWidget(m_pendingBar, 2, 1);
    m_pendingBar->hide();
    cells->setRowStretch(1, 1);
    cells->setColumnStretch(1, 1);
    // A page adapts to the size of the window, and never enlarges it.
    m_pages->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_footer->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

void SetupWizard::connectSession()
{
    connect(&m_session, &PlanSession::planChanged, this, &SetupWizard::refresh);
    connect(&m_session.issues(), &PlanIssues::changed, this, &SetupWizard::refresh);
    connect(&m_session.connectionTests(), &ConnectionTests::changed, this, &SetupWizard::refresh);
    connect(&m_session.deploymentState(), &DeploymentState::changed, this, &SetupWizard::refresh);
    connect(&m_session.passwords(), &SessionPasswords::changed, this, &SetupWizard::refreshFooter);
    connect(&m_session.undoStack(), &QUndoStack::canUndoChanged, this, &SetupWizard::refreshFooter);
    connect(&m_session.visitedSteps(), &VisitedSteps::changed, this,
            &SetupWizard::refreshSidePanel);
    connect(m_planFiles, &PlanFiles::saveAttempted, this, &SetupWizard::refreshTitle);
    connect(&m_session, &PlanSession::fileStateChanged, this, &SetupWizard::refreshTitle);
    connect(&m_session, &PlanSession::planChanged, this, &SetupWizard::refreshTitle);
}

void SetupWizard::onPageEntered(int id)
{
    m_session.endUndoMerging();
    m_planFiles->saveAutomatically();
    if (m_pages->entries()[id].section != StepSection::Plan)
        // The user has moved past the pages for entering the plan. From now on, show an error for
        // each required field that is still empty.
        m_session.issues().revealMissingValues();
    refresh();
    updateTabOrder();
    if (HelpPanel::ifOpenIn(*this) != nullptr)
        showHelp();
    currentPage()->focusInitialField();
}

void SetupWizard::refresh()
{
    m_planFiles->setPlanInUse(isNavigationBlocked());
    m_undoGroup.setActiveStack(isNavigationBlocked() ? nullptr : &m_session.undoStack());
    refreshSidePanel();
    refreshFooter();
    // The window stays open after a failure, so that the user learns of it.
    if (!isNavigationBlocked() && std::exchange(m_closesAfterRun, false) &&
        currentPage()->status().state != State::Error)
        QMetaObject::invokeMethod(this, &QWidget::close, Qt::QueuedConnection);
}

void SetupWizard::refreshSidePanel()
{
    m_stepModel->setSteps(m_pages->steps());
    // Move the keyboard cursor of the step list to the page being shown, so that the arrow keys
    // start from there.
    if (!m_sidePanel->stepList()->hasFocus())
        m_sidePanel->stepList()->setCurrentIndex(m_stepModel->indexOfStep(currentStepId()));
}

void SetupWizard::refreshFooter()
{
    PlanPage *page = currentPage();
    if (page == nullptr)
        return;
    const int id = m_pages->currentId();
    QString nextText = page->nextButtonText();
    if (nextText.isEmpty() && m_pages->entries()[id].section == StepSection::Plan) {
        // Before the window has appeared, the next page is not created only to learn its title.
        const int nextId = m_hasBeenPainted ? m_pages->nextPageId(id) : id + 1;
        if (nextId >= 0 && nextId < m_pages->entries().size())
            nextText = WizardFooter::tr("&Next: %1").arg(m_pages->entries()[nextId].title());
    }
    const DeploymentState &deployment = m_session.deploymentState();
    // A page with settings always has the bar, so that nothing moves when the user begins to type.
    const bool hasBar = deployment.isKnownAsDeployed() &&
                        (m_pages->entries()[id].section == StepSection::Plan ||
                         (!page->hasFooter() && !deployment.pendingSettings().isEmpty()));
    m_pendingBar->showSettings(deployment.pendingSettings(), m_session.undoStack().canUndo());
    m_pendingBar->setEnabled(!page->blocksNavigation());
    m_pendingBar->setVisible(hasBar && !isStartPageShown());
    m_footer->setVisible(!hasBar && page->hasFooter() && !isStartPageShown());
    m_footer->setWizardMode(!deployment.isKnownAsDeployed(), page->secondaryAction());
    m_footer->setNextButtonText(nextText);
    m_footer->updateButtonsForPage(*page, m_pages->issuesForStep(id), id > 0);
}

void SetupWizard::refreshTitle()
{
    const ProductProfile *profile =
        m_session.isValidationDeferred() ? nullptr : m_session.profile();
    const QString product = profile == nullptr ? QString() : profile->title;
    m_sidePanel->showPlanName(m_session.name(),
                              m_planFiles->hasUnsavedChanges() ? tr("Not saved") : product);
    setWindowTitle(tr("%1 - DAS Setup")
                       .arg(isStartPageShown() ? m_startPage->accessibleName() : m_session.name()));
}

void SetupWizard::updateTabOrder()
{
    const PlanPage *page = currentPage();
    if (page == nullptr)
        return;
    // Make Tab go through the page, then the footer, then the side panel. Qt's default order would
    // put the footer before the page.
    QList<QWidget *> tabOrderWidgets = page->tabStops();
    tabOrderWidgets.append(m_pendingBar->reviewButton());
    tabOrderWidgets += m_footer->tabStops() + m_sidePanel->tabStops();
    for (qsizetype i = 0; i + 1 < tabOrderWidgets.size(); ++i)
        setTabOrder(tabOrderWidgets[i], tabOrderWidgets[i + 1]);
}

void SetupWizard::goToAdjacentStep(bool forward)
{
    if (m_session.deploymentState().isKnownAsDeployed()) {
        const QModelIndex row = m_stepModel->indexOfStep(currentStepId());
        return goToListedStep(row.isValid() ? row.row() + (forward ? 1 : -1) : 0);
    }
    // On Review, validatePage() would start the deployment.
    const bool isForm = m_pages->entries()[m_pages->currentId()].section == StepSection::Plan;
    if (forward && (!currentPage()->isComplete() || (isForm && !currentPage()->validatePage())))
        return;
    const int id = m_pages->adjacentPageId(m_pages->currentId(), forward);
    if (id >= 0)
        goToStep(stepIds()[id]);
}

void SetupWizard::next()
{
    // Save the plan on every click of Next, even if the wizard stays on the same page. On the
    // Review page, Next can start a deployment, and the plan should be saved before that.
    m_planFiles->saveAutomatically();
    if (!currentPage()->validatePage())
        return;
    const int nextId = m_pages->nextPageId(m_pages->currentId());
    for (int id = m_pages->currentId(); id < nextId; ++id)
        m_session.visitedSteps().add(stepIds()[id]);
    goToStep(stepIds().value(nextId));
}

void SetupWizard::focusFirstIssue()
{
    PlanPage *page = currentPage();
    if (!page->missingValueIssues().isEmpty())
        m_session.issues().revealMissingValues();
    // Errors are listed first, so an error gets the focus before a warning.
    const QList<Issue> issues = m_pages->issuesForStep(m_pages->currentId());
    if (!issues.isEmpty())
        page->focusField(issues.first().where);
    else
        page->showReasonNotReady();
}

void SetupWizard::goToAdjacentIssue(bool forward)
{
    if (currentPage()->goToNextItem(forward))
        return;
    if (const QString key = m_pages->adjacentIssueKey(forward); !key.isEmpty())
        goToField(key);
}

QList<QWidget *> SetupWizard::focusCycleWidgets() const
{
    QList<QWidget *> focusCycleWidgets{m_sidePanel->stepList(), currentPage()};
    if (m_footer->isVisible())
        focusCycleWidgets.append(m_footer->buttonToFocus());
    if (m_pendingBar->isVisible())
        focusCycleWidgets.append(m_pendingBar->reviewButton());
    if (const HelpPanel *help = HelpPanel::ifOpenIn(*this))
        focusCycleWidgets.append(help->focusProxy());
    return focusCycleWidgets;
}

void SetupWizard::showHelp()
{
    if (isStartPageShown())
        return m_dialogs->showGuide();
    const PlanPage *page = currentPage();
    m_dialogs->showHelp(page->heading(), page->helpText(), collectFieldHelp(page->tabStops()));
}

void SetupWizard::showAbout()
{
    m_dialogs->showText(tr("DAS Setup %1").arg(QApplication::applicationVersion()),
                        tr("Sets up clusters of WSO2 DAS and EI Analytics."));
}

void SetupWizard::closeOpenPopover()
{
    for (Popover *popover : findChildren<Popover *>()) {
        if (popover->isVisible())
            return popover->closeAndReturnFocus();
    }
    if (HelpPanel *help = HelpPanel::ifOpenIn(*this))
        help->closeAndReturnFocus();
}

PlanPage *SetupWizard::currentPage() const
{
    const int id = m_pages->currentId();
    return id < 0 ? nullptr : m_pages->ensurePage(id);
}

} // namespace das
