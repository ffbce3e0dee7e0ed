#pragma once

/// \file
/// Declares the base class of all wizard pages. The window (SetupWizard) creates the pages from
/// its WindowContents, and controls them through this interface.
#include "base/plan/serviceid.h"
#include "frame/page/dialogs.h"
#include "frame/session/plansession.h"
#include "frame/steps/stepnames.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/checklist.h"

#include <QLineEdit>
#include <QPointer>
#include <QWidget>

#include <functional>

class QHBoxLayout;
class QLabel;
class QVBoxLayout;

namespace das {

class ConnectionPanel;
class Form;

/// A page of the wizard. A page shows part of the session's plan and changes it through
/// PlanSession::update(). Validation rules belong to the model, not to the page.
///
/// To add a page, derive from this class, build the widgets in the constructor, implement load()
/// and status(), and register the page in setuppages.cpp and steps/stepnames.cpp. A page that
/// consists of a form needs little more than its fields:
///
///     class SparkPage : public PlanPage {
///         Q_OBJECT
///     public:
///         explicit SparkPage(PlanSession &session)
///             : PlanPage(session, u"spark"_s, tr("What analyzers run on."))
///         {
///             m_form = addForm();
///             FormRow *row = m_form->addRow();
///             row->addSetting(u"spark/masterCount"_s, u"sparkMasterCountEdit"_s);
///             row->setExplanation(tr("One master is active, the others are on standby."));
///         }
///         StepStatus status() const override
///         {
///             return {.summary = tr("%n Spark master(s)", nullptr, plan().spark.masterCount)};
///         }
///         QString helpText() const override { return tr("Configure the Spark masters."); }
///     protected:
///         void load(const ClusterPlan &plan) override { m_form->load(plan); }
///     private:
///         Form *m_form = nullptr;
///     };
///
/// A page with a table adds the table to body() with a stretch factor of 1, calls addIssueList(),
/// and overrides focusField().
class PlanPage : public QWidget {
    Q_OBJECT

public:
    /// Creates the page for a step that is registered in steps/stepnames.cpp. `subtitle` is one
    /// line that explains the purpose of the page.
    PlanPage(PlanSession &session, const QString &stepId, const QString &subtitle);
    /// Creates a page for the plan settings whose paths start with one of `settingPathPrefixes`,
    /// such as "spark". The page also shows the validation issues of these settings.
    PlanPage(PlanSession &session, QString heading, QString subtitle,
             QStringList settingPathPrefixes);

    const QString &heading() const { return m_heading; }
    const QStringList &settingPathPrefixes() const { return m_settingPathPrefixes; }
    /// Returns the part of PlanIssues::all() that concerns the settings on this page.
    QList<Issue> pageIssues() const;
    /// Returns the number of validation errors on this page, which the user must fix to continue.
    int blockingErrorCount() const;
    /// Returns the issues of this page's required fields that the user has not filled in yet.
    QList<Issue> missingValueIssues() const;

    /// Returns true if the user may continue: the page has no errors and no missing values, and
    /// reasonNotReady() is empty.
    bool isComplete() const;
    /// Loads the plan into the widgets and marks the page as visited.
    void initializePage();
    /// Called when the user clicks Next. Returns false to stay on the page.
    virtual bool validatePage() { return true; }
    /// Returns false for a page that ends the wizard, and so needs neither Back nor Next.
    virtual bool hasFooter() const { return true; }
    /// Returns the text of the Next button, or an empty string for the usual one.
    virtual QString nextButtonText() const { return {}; }
    /// Returns true if Next would go on in spite of a failure. The button is then not filled.
    virtual bool continuesAnyway() const { return false; }
    /// Returns a button that takes the place of Back, if the page has one.
    virtual std::optional<CheckAction> secondaryAction() { return std::nullopt; }

    /// Returns this page's summary for the side panel's list of steps, such as "2 Spark masters".
    /// The summary does not include the page's validation issues.
    virtual StepStatus status() const = 0;
    /// Returns a message if something other than a validation error keeps the user from continuing,
    /// such as an unsupported product pack. Returns an empty string otherwise.
    virtual QString reasonNotReady() const { return {}; }
    /// Focuses the field for the plan setting `planKey`, such as "cluster/domain". Returns false if
    /// the page has no such field.
    virtual bool focusField(const QString &planKey);
    /// Focuses the first field whose required value is missing, or else the first empty password.
    /// Otherwise the page itself takes the focus, so that no key changes anything.
    virtual void focusInitialField();
    /// Shows the place that reasonNotReady() refers to. Called for a click on that text.
    virtual void showReasonNotReady() { focusInitialField(); }
    /// Starts the connection tests of this page. The shortcut is Ctrl+T.
    virtual void testConnections();
    /// Called when the user presses F8 or Shift+F8. A page can override it to step through its own
    /// items, such as changed files. If it returns false, the wizard steps through the issues.
    virtual bool goToNextItem(bool /*forward*/) { return false; }
    /// Returns whether the user must not leave the page right now, for example during a deployment.
    virtual bool blocksNavigation() const { return false; }
    /// Asks the work that blocks navigation to end after its current step.
    virtual void stopRun() {}

    /// Returns the help text that F1 shows for the page. The default is the subtitle.
    virtual QString helpText() const { return m_subtitle; }
    /// Returns the page's widgets in tab order, including hidden widgets.
    QList<QWidget *> tabStops() const;

    /// Sets the object through which the page opens file dialogs and message boxes. The wizard
    /// calls this function when it adds the page.
    void setDialogs(Dialogs &dialogs) { m_dialogs = &dialogs; }
    Dialogs &dialogs() const;
    /// Loads the current plan into the widgets and emits widgetsReloaded(). This happens
    /// automatically when the plan or its issues change while the page is visible.
    void reload();

signals:
    /// Emitted when status() or reasonNotReady() changes although the plan has not changed.
    void statusChanged();
    void widgetsReloaded();
    void nextButtonFocusRequested();
    /// Asks the wizard to focus the field for the plan setting `planKey`, such as "cluster/domain".
    /// The field may be on another page.
    void goToFieldRequested(const QString &planKey);
    /// Asks the wizard to switch to the step `stepId`, such as "review".
    void stepRequested(const QString &stepId);
    /// Asks the wizard to switch to the step with which it would open the plan.
    void openingStepRequested();
    /// Emitted when the installation folders should be inspected again for the issues of the plan.
    void folderScanRequested();

protected:
    PlanSession &session() const { return m_session; }
    const ClusterPlan &plan() const { return m_session.plan(); }
    /// Updates the widgets from `plan`. Implementations must not reset a widget that already shows
    /// the right value, because the user may be typing in it.
    virtual void load(const ClusterPlan &plan) = 0;

    /// Replaces the two lines at the top of the page. Screen readers announce a new title.
    void setHeader(const QString &title, const QString &subtitle);
    /// Returns the layout for the page's content, below the title and subtitle.
    QVBoxLayout *body() const { return m_bodyLayout; }
    /// Returns the layout beside the title, for buttons that apply to the whole page.
    QHBoxLayout *headerButtonLayout() const { return m_headerButtonLayout; }
    /// Adds a form to body(). The form takes all remaining space, and focusField() looks for fields
    /// in it.
    Form *addForm();
    /// Places the panel for the connection tests of `services` beside the form, which must be
    /// complete and the last widget of body().
    ConnectionPanel *addConnectionPanel(ServiceIds services);
    /// Returns the status of a page with a connection panel. It has `summary` once all services of
    /// the panel are ready.
    StepStatus statusWithTests(const QString &summary) const;
    /// Adds a list of the validation issues of some settings to body(). For example, the prefix
    /// "nodes" selects the issues of "nodes/1/port".
    void addIssueList(const QStringList &settingPathPrefixes, const QString &objectName);

    /// Starts the connection tests when the user presses Enter in a password field. Once all tests
    /// have passed, Enter has its normal effect.
    void keyPressEvent(QKeyEvent *event) override;
    /// Takes the focus from a widget that disappears or becomes disabled. Qt would pass it on to
    /// the next field, which the user has not chosen.
    bool focusNextPrevChild(bool next) override;
    void changeEvent(QEvent *event) override;

private:
    void leaveFilledInPassword();
    void buildHeader();
    void updateMetrics();

    PlanSession &m_session;
    QString m_heading;
    QString m_subtitle;
    QStringList m_settingPathPrefixes;
    Dialogs *m_dialogs = nullptr;
    QLabel *m_titleLabel = nullptr;
    QLabel *m_subtitleLabel = nullptr;
    QHBoxLayout *m_headerButtonLayout = nullptr;
    QVBoxLayout *m_headerTextLayout = nullptr;
    QVBoxLayout *m_bodyLayout = nullptr;
    QPointer<QLineEdit> m_initialPasswordField; ///< The one that focusInitialField() has focused.
    Form *m_form = nullptr;
    ConnectionPanel *m_connectionPanel = nullptr;
};

} // namespace das
