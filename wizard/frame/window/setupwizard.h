#pragma once

/// \file
/// Declares the main window of das-setup-wizard, which connects the pages to the side panel, the
/// footer and the plan menu. WizardWindow creates it, and wizard tests drive it directly.
#include "frame/page/dialogs.h"
#include "frame/session/plansession.h"
#include "frame/window/windowcontents.h"

#include <QDialog>
#include <QUndoGroup>

#include <memory>

namespace das {

class FolderScanner;
class PendingBar;
class PlanFiles;
class PlanPage;
class SidePanel;
class StartPage;
class StepModel;
class WizardFooter;
class WizardPages;

/// The main window, with a side panel, the pages and a footer. Pages can be visited in any order.
/// A new plan leads through them with Back and Next. A deployed plan has a PendingBar instead.
class SetupWizard : public QDialog {
    Q_OBJECT

public:
    SetupWizard(PlanSession &session, const WindowContents &contents);
    ~SetupWizard() override;

    PlanSession &session() const { return m_session; }
    QStringList stepIds() const;
    /// Returns the ID of the current step, or an empty string if no page is shown yet.
    QString currentStepId() const;
    /// Returns the page of the current step, or nullptr if no page is shown yet.
    PlanPage *currentPage() const;
    /// Returns the page of a step, creating it if necessary, or nullptr if the ID is unknown.
    PlanPage *page(const QString &stepId) const;
    /// Shows a step. Returns false if the ID is unknown or the current page blocks navigation.
    bool goToStep(const QString &stepId);
    /// Shows the step in `row` of the side list, counted from 0.
    void goToListedStep(int row);
    bool isReachable(const QString &stepId) const;
    /// Shows the page for the setting `settingPath`, such as "cluster/domain", and focuses its
    /// field.
    void goToField(const QString &settingPath);
    /// Goes to the first page of StepSection::Operate if the opened plan is known as deployed, and
    /// otherwise to the first step that is not finished.
    void showOpenedPlan();
    /// Shows the start page in place of the open plan, until the next call of goToStep(). Does
    /// nothing while navigation is blocked.
    void showStartPage();
    bool isStartPageShown() const;

    /// Replaces the object that shows message boxes and file dialogs, for example with a fake in
    /// tests. Does not take ownership.
    void setDialogs(Dialogs &dialogs);
    Dialogs &dialogs() const { return *m_dialogs; }
    PlanFiles &files() const { return *m_planFiles; }

    void newPlan();
    /// Reports deployments that an earlier run of the program left unfinished, and offers to
    /// recover a plan that was not saved.
    void offerRecovery();

    /// Goes to the next or previous page, skipping pages that do not apply to the plan. Does not go
    /// forward from an incomplete page. A deployed plan follows the side list instead.
    void goToAdjacentStep(bool forward);
    /// Goes to the next or previous validation issue. On a page with its own list, such as the list
    /// of changed files, goes to the next or previous item of that list instead.
    void goToAdjacentIssue(bool forward);
    /// Returns the widgets that F6 cycles through: step list, page, footer and help.
    QList<QWidget *> focusCycleWidgets() const;
    void showHelp();
    void showAbout();

    /// Does what the Next button does.
    void next();
    /// Shows the first page, unless a step has been chosen already.
    void setVisible(bool isVisible) override;
    /// Ignores Enter unless a single-line field or a button has the focus. Escape closes an open
    /// popover or the help instead of the window.
    void keyPressEvent(QKeyEvent *event) override;
    /// Returns whether the user must stay on the current page, for example during a deployment.
    bool isNavigationBlocked() const;
    void reject() override { close(); }
    void accept() override { close(); }

signals:
    /// Emitted once, when the window is visible and all of its pages have been created.
    void opened();
    /// Emitted when the user chooses a language. An empty `code` means the system language.
    void languageChosen(const QString &code);

protected:
    void closeEvent(QCloseEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void showFirstStep();
    void connectPages();
    void connectPage(PlanPage &page);
    void addSidePanel();
    void setStartPageShown(bool isShown);
    void arrangeWidgets();
    void connectSession();
    void onPageEntered(int id);
    void refresh();
    void refreshSidePanel();
    void refreshFooter();
    void refreshTitle();
    void updateTabOrder();
    void focusFirstIssue();
    void closeOpenPopover();
    void askToStopAndClose();

    PlanSession &m_session;
    std::unique_ptr<Dialogs> m_defaultDialogs;
    Dialogs *m_dialogs;
    PlanFiles *m_planFiles;
    std::unique_ptr<FolderScanner> m_installationFolderWatcher;
    WizardPages *m_pages;
    StepModel *m_stepModel;
    StartPage *m_startPage;
    PendingBar *m_pendingBar;
    SidePanel *m_sidePanel = nullptr;
    WizardFooter *m_footer = nullptr;
    QUndoGroup m_undoGroup; ///< Disables Undo and Redo while a run uses the plan.
    bool m_isCloseConfirmed = false;
    bool m_closesAfterRun = false;
    bool m_hasBeenPainted = false;
};

} // namespace das
