#pragma once

#include "frame/page/planpage.h"
#include "frame/session/recentplans.h"
#include "setup/changes/runquestion.h"
#include "setup/output/handover.h"
#include "setup/review/review.h"
#include "setup/review/risk.h"

namespace das {

struct ComparisonState;
class DeployPage;
class PlannedChanges;
struct Outcome;

/// The ID of the row that says why the plan cannot be compared.
inline const QString kComparisonRowId = QStringLiteral("comparison");

/// Steps that only some users need, so that the result shows only their title at first.
struct FoldedSteps {
    QString title;
    QList<CheckRow> steps;
};

/// The texts, rows and button that the Review page shows after a deployment has ended.
struct DeployResult {
    QString headline;
    QString summary = {};          ///< The sentences below the headline.
    QList<CheckRow> problems = {}; ///< The errors and warnings above the steps.
    bool hasFailed = false;
    /// True if the nodes have got the password and the key that the user must now keep.
    bool isFirstDeployment = false;
    bool isInstalled = true;  ///< False if the nodes have yet to install what was written.
    QStringList changes = {}; ///< The lines that name the change, above its steps.
    QString stepsHeading = {};
    QList<CheckRow> steps = {};
    QList<FoldedSteps> foldedSteps = {};
    std::optional<CheckAction> secondaryAction = {}; ///< The button beside the main button.
};

/// Returns the result that shows `outcome`. It has no steps and no button.
DeployResult resultForOutcome(const Outcome &outcome);

/// Returns `status` with the numbers of errors and warnings among `problems`, if there are any.
StepStatus statusWithProblems(const StepStatus &status, const QList<CheckRow> &problems);

/// Describes the button with which the user chooses a deployment method.
struct DeployMethodDescription {
    QString id; ///< An ID such as "bundles", which is used in object names and in the settings.
    PlanOutput output;
    PlanUse use;
    QString title;
    QString explanation = {};
};

/// The phase of a deployment: not started (Ready), in progress (Writing), waiting for the
/// answer to a RunQuestion (Asking), succeeded (Written), stopped or failed.
enum class DeployPhase : quint8 { Ready, Writing, Asking, Written, Stopped, Failed };

/// Says how well a deployment method suits the plan. The Review page preselects the method with the
/// highest value, and the first of equal ones.
enum class Suitability : quint8 {
    Impossible,
    Possible,
    Fallback,
    LastChosen, ///< The user has last chosen the method, for any plan. The page sets this value.
    Prepared,   ///< The plan has settings that only this method needs.
    Intended,   ///< The plan names what the method writes.
    Required,   ///< No other method reaches the nodes.
    LastUsed,   ///< The last output of this plan was written in this way.
};

/// The base class of a deployment method, such as SSH or node bundles. Each method has its own
/// fields, rows in the ReadinessPanel and result. The Review page provides everything else.
///
/// To add a method, derive from this class and pass a DeployMethodFactory to the DeployPage.
class DeployTarget : public QObject {
    Q_OBJECT

public:
    DeployTarget(DeployPage &page, PlanSession &session, DeployMethodDescription methodDescription);

    const DeployMethodDescription &methodDescription() const { return m_methodDescription; }
    /// Returns the first error of the plan that blocks this method, or nullptr.
    const Issue *blockingError() const;

    /// Returns the widget with this deployment method's input fields, which is one line high. The
    /// page owns it. Returns nullptr if there are no such fields.
    virtual QWidget *fields() { return nullptr; }
    /// Returns the drawing that shows the progress and the result, or nullptr. The page owns it.
    virtual QWidget *progressView() const { return nullptr; }
    /// Returns true if the review shows the table of the folders.
    virtual bool hasTable() const { return false; }
    virtual Suitability suitability() const { return Suitability::Impossible; }
    /// Returns false if the user cannot choose this method for the plan.
    virtual bool isOffered() const { return true; }
    /// Updates the fields and the table from the plan. Called while the page shows this target.
    virtual void refresh() {}
    /// Returns the reason why this deployment method cannot start, or an empty string if it can.
    /// Errors in the plan and missing passwords are not included; the Review page checks those.
    virtual QString reasonNotReady() const { return {}; }
    /// Returns the title of the page, such as "Create 7 bundles for Orders?". `describesChange` is
    /// true if the page shows a change to deployed nodes.
    virtual QString title(bool describesChange) const = 0;
    /// Returns the line below the title, which says what the plan was compared with.
    virtual QString subtitle(bool describesChange) const;
    /// Returns how a change reaches the nodes after this method, unless it does that itself.
    virtual QString nextStepText() const { return {}; }
    /// Returns the changes and the kind of files that this method will hand over, if it knows them.
    virtual std::optional<RunbookDetails> plannedHandover() const { return std::nullopt; }
    /// Returns the work that the result of this method will list for a change, unless the method
    /// does it itself.
    std::optional<RemainingWork> plannedWork() const;
    /// Returns what the connection tests say. A method with a pause expects the refusal of a
    /// password that changes.
    Readiness readiness() const;
    /// Returns what this method adds to the ReadinessPanel.
    virtual QList<CheckRow> checkRows() { return {}; }
    /// Adds what this method has last seen on the hosts to the `rows` of a method that contacts no
    /// host.
    virtual void addLastHostCheck(QList<CheckRow> & /*rows*/) {}
    /// Called when the user leaves the page, or chooses another method.
    virtual void leave() {}
    /// Called when the user has entered a password while the page reviews this method.
    virtual void handleEnteredPassword() {}
    /// Discards what is known about the nodes or folders, so that refresh() reads them again.
    virtual void checkAgain();
    /// Returns the packs and folders whose jars the nodes will have.
    virtual PackInspectionResults packs() const { return m_session.packs(); }
    /// Returns false if the nodes have their jars, whatever packs() contains.
    virtual bool mayNodesLackJars() const { return true; }
    /// Returns true if the deployment creates the databases that are missing.
    virtual bool createsDatabases() const { return false; }
    /// Returns true if the method needs the product pack, and this computer lacks it.
    virtual bool lacksProductPack() const { return false; }
    /// Returns true if the change is unknown, because this computer lacks the last set of bundles.
    virtual bool lacksLastSet() const { return false; }
    /// Returns true if the plan's keystore is among the files without which nothing can be
    /// compared.
    bool needsKeystore() const;
    /// Returns the names of the passwords that the user must enter first.
    virtual QStringList missingPasswords() const;
    /// Returns the review whose risks the user must accept. The page does not deploy before that.
    virtual Review review() const { return {.risks = risksOfPlan(plan())}; }
    /// Returns the comparison that this method needs. The default is that of PlannedChanges.
    virtual ComparisonState comparison() const;
    /// Returns true if the method checks the hosts and sees their servers start.
    virtual bool contactsHosts() const { return false; }

    /// Returns true if the nodes already match the plan. The Next button then goes to the next page
    /// without deploying.
    virtual bool isAlreadyDeployed() const { return false; }
    /// Returns true if start() would continue the deployment that has just stopped or failed. Any
    /// other deployment needs a new review.
    virtual bool canResume() const { return false; }
    /// Returns the text of the Next button, such as "Create 7 bundles", or "Create 7 bundles
    /// anyway" after a failed test.
    virtual QString nextButtonText(bool hasFailedTests) const = 0;
    /// Asks for any confirmation that the deployment needs, and passes the decision to `answer`.
    virtual void confirm(const std::function<void(bool)> &answer) { answer(true); }
    virtual void start() = 0;
    /// Stops the deployment before the next node.
    virtual void stop() = 0;
    /// Returns the headline above the progress bar, after `completedCount` nodes or bundles.
    virtual QString progressHeadline(int completedCount) const = 0;
    /// Returns the tool tip of the Stop button, which explains what stopping does.
    virtual QString stopButtonToolTip() const;
    /// Returns the text below the progress bar, such as an estimate of the remaining time.
    virtual QString progressDetail() const { return {}; }
    /// Returns the number of nodes or bundles to deploy, which is the maximum of the progress bar.
    virtual int count() const = 0;
    /// Returns the folder that contains everything that was written, if there is one.
    virtual QString folder() const { return {}; }

signals:
    /// Emitted when the result of checkRows() or reasonNotReady() changes.
    void changed();
    /// Emitted when the user's input has changed, so that the page should stop showing the result
    /// of the last deployment.
    void deploymentResultOutdated();
    void progressChanged(int completedCount);
    void questionAsked(const das::RunQuestion &question);
    void finished(das::DeployPhase end, const das::DeployResult &result);

protected:
    /// Returns true if this method has written the last output of the plan.
    bool wasLastUsed() const;
    /// Returns `question`, unless the comparison has found that the nodes are up to date.
    QString titleUnlessUpToDate(const QString &question) const;
    /// Returns the issues that another method has found on the hosts, for one that contacts none.
    QList<CheckRow> rowsForUncontactedHosts() const;
    /// Returns the row that says why the offline comparison is not possible.
    CheckRow rowForImpossibleComparison(const QString &title) const;
    /// Adds the steps of the hand-over to `result`, with the button that opens the runbook.
    /// `pathOfNode` returns a node's zip or folder.
    void addHandover(DeployResult &result, const RemainingWork &work, const QString &runbookPath,
                     const std::function<QString(const NodePlan &)> &pathOfNode) const;

    PlanSession &session() const { return m_session; }
    const ClusterPlan &plan() const { return m_session.plan(); }
    PlanPage &page() const;
    PlannedChanges &changes() const;

private:
    DeployPage &m_page;
    PlanSession &m_session;
    DeployMethodDescription m_methodDescription;
};

} // namespace das
