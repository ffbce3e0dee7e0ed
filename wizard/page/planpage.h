#pragma once

#include "page/dialogs.h"
#include "session/plansession.h"
#include "steps/stepnames.h"
#include "steps/stepstatus.h"

#include <QWizardPage>

#include <functional>

class QHBoxLayout;
class QVBoxLayout;

namespace das {

class ConnectionPanel;
class IssueStrip;
class Form;
struct ConnectionPanelSetup;

/// A page of the wizard. It shows a part of the session's plan and changes it through
/// PlanSession::update(); it has no rules of its own.
///
/// To write one: derive, build the widgets in the constructor, give load() and status(), and add
/// its rows in pagetable.cpp and steps/stepnames.cpp. A page that is a form needs little more than
/// its fields:
///
///     class SparkPage : public PlanPage {
///         Q_OBJECT
///     public:
///         explicit SparkPage(PlanSession &session)
///             : PlanPage(session, u"spark"_s, tr("What analyzers run on."))
///         {
///             m_form = addForm();                   // scrolls, never sideways
///             FormRow *row = m_form->addRow();
///             row->addNumber(u"spark/masterCount"_s, u"sparkMasterCountEdit"_s);
///             row->setExplanation(tr("One master is active, the others are on standby."));
///         }
///         StepStatus status() const override
///         {
///             return {.summary = tr("%n Spark master(s)", nullptr, plan().spark.masterCount)};
///         }
///         QString helpText() const override { return tr("The help of F1. Each page needs one."); }
///     protected:
///         void load(const ClusterPlan &plan) override { m_form->load(plan); }
///     private:
///         Form *m_form = nullptr;
///     };
///
/// A table page adds its table to body() with a stretch of 1 and a IssueStrip below it, and
/// overrides focusWhere().
class PlanPage : public QWizardPage {
    Q_OBJECT

public:
    /// The page of a step of steps/stepnames.cpp. `subtitle`: one line that says why it exists.
    PlanPage(PlanSession &session, const QString &stepId, const QString &subtitle);
    /// `prefixes`: the keys of the plan file that the page shows; their issues are its own.
    PlanPage(PlanSession &session, QString heading, QString subtitle, QStringList prefixes);

    const QString &heading() const { return m_heading; }
    const QStringList &prefixes() const { return m_prefixes; }
    QList<Issue> ownIssues() const;
    /// Issues of required fields that are still empty.
    QList<Issue> ownMissing() const;

    /// No error in the page's keys, found or missing, and nothing in reasonNotReady(). The footer
    /// asks for it. Never emit completeChanged(): QWizard would hide and show the whole window.
    bool isComplete() const final;
    /// load(), then the page counts as visited.
    void initializePage() final;
    /// Going back must not clear what was typed.
    void cleanupPage() final {}

    /// What the side list says, apart from issues.
    virtual StepStatus status() const = 0;
    /// What Next waits for although no issue says so ("Choose a supported pack"); empty: nothing.
    virtual QString reasonNotReady() const { return {}; }
    /// Puts the focus on the field of a key of the plan file. False if the page has none for it.
    virtual bool focusWhere(const QString &where);
    /// Where one begins: at the first value that is missing, else at the first field.
    void focusStart();
    /// Ctrl+T: tests the connections of this page.
    virtual void testConnections();
    /// Shows where connections that are not proved can be tested.
    virtual void focusConnections();
    /// F8 on a page that has changes to go through instead of issues; false: it has not.
    virtual bool stepThrough(bool /*forward*/) { return false; }
    /// Whether the page is left by no way at the moment (a write runs).
    virtual bool holdsWindow() const { return false; }

    /// F1: what a person needs to know to fill the page in; the subtitle unless overridden.
    virtual QString helpText() const { return m_subtitle; }
    /// The widgets inside the page that Tab visits, in order.
    QList<QWidget *> tabStops() const;

    /// Given by the wizard when it adds the page.
    void setDialogs(Dialogs &dialogs) { m_dialogs = &dialogs; }
    Dialogs &dialogs() const;
    /// Shows the plan; the wizard calls it when the plan changes while the page is on screen.
    void reload();

signals:
    /// What status() or reasonNotReady() says has changed without the plan changing.
    void statusChanged();
    void reloaded();
    /// The user wants to see the field of that key, which may be on another page.
    void goToRequested(const QString &where);
    /// The user wants another step ("changes").
    void stepRequested(const QString &stepId);
    /// The user wants to open that plan file, or to choose one if it is empty.
    void openPlanRequested(const QString &path);
    /// The page made another plan, which has no file yet. `begun` is called once it is the
    /// session's: the user may keep the present one.
    void beginPlanRequested(const das::ClusterPlan &plan, const std::function<void()> &begun);

protected:
    PlanSession &session() const { return m_session; }
    const ClusterPlan &plan() const { return m_session.plan(); }
    /// Plan -> widgets. Widgets that already show their value are left alone: the user may be
    /// typing in one.
    virtual void load(const ClusterPlan &plan) = 0;

    /// Below the header; the page's margins are set.
    QVBoxLayout *body() const { return m_body; }
    /// Buttons for the whole page, at the right of the title.
    QHBoxLayout *headerButtons() const { return m_headerButtons; }
    /// A form that takes the rest of the page, or of `layout`. focusWhere() then knows its fields.
    Form *addForm(QVBoxLayout *layout = nullptr);
    /// The panel that tests the connections of this page, at the end of its form or of body().
    ConnectionPanel *addConnectionPanel(const ConnectionPanelSetup &setup);
    /// The issues of these keys, for the place below their table; they lead to focusWhere().
    IssueStrip *newIssueStrip(const QStringList &prefixes, const QString &objectName);

    void changeEvent(QEvent *event) override;

private:
    void buildHeader();
    void applyGrid();

    PlanSession &m_session;
    QString m_heading;
    QString m_subtitle;
    QStringList m_prefixes;
    Dialogs *m_dialogs = nullptr;
    QWidget *m_title = nullptr;
    QHBoxLayout *m_headerButtons = nullptr;
    QVBoxLayout *m_headerTexts = nullptr;
    QVBoxLayout *m_body = nullptr;
    Form *m_form = nullptr;
    ConnectionPanel *m_connection = nullptr;
};

} // namespace das
