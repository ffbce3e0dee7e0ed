#pragma once

#include "bundle/readiness.h"
#include "deploy/review.h"
#include "deploy/risk.h"
#include "page/planpage.h"
#include "session/plansession.h"
#include "support/progresscallbacks.h"

#include <QFutureWatcher>
#include <QObject>
#include <QStringList>

#include <atomic>
#include <memory>

namespace das {

class PlannedChanges;
struct Outcome;

/// A message in the panel of the Review page.
struct DeployMessage {
    QString icon; ///< The name of an icon, such as "error", or an empty string.
    QString headline;
    QString detail = {};
    /// The text of an optional button that resolves the problem in the message. Clicking it calls
    /// DeployTarget::handleFixButtonClick().
    QString fixButtonText = {};
    /// The text of an optional second button, for example to skip nodes or to show a log. Clicking
    /// it calls DeployTarget::handleSecondaryButtonClick().
    QString secondaryButtonText = {};
};

/// Returns the message that shows `outcome`. It has no buttons.
DeployMessage messageForOutcome(const Outcome &outcome);
/// Makes `message` a warning that names each known reason why the nodes will not start, if any.
void addFailingRows(DeployMessage &message, const Readiness &readiness);

/// Describes the card with which the user chooses a deployment method.
struct DeployMethodDescription {
    QString id; ///< An ID such as "bundles", which is used in object names and in the settings.
    QString title;
    QString explanation = {};
};

/// The phase of a deployment: not started (Ready), in progress (Writing), succeeded (Written),
/// stopped or failed.
enum class DeployPhase : quint8 { Ready, Writing, Written, Stopped, Failed };

/// The base class of a deployment method, such as SSH or node bundles. Each method has its own
/// fields and table. The Review page provides the shared parts: the cards, the password fields, the
/// message panel and the Next button.
///
/// To add a method, derive from this class and add it in DeployPage::deployMethods().
class DeployTarget : public QObject {
    Q_OBJECT

public:
    DeployTarget(PlanPage &page, PlanSession &session, DeployMethodDescription methodDescription);
    ~DeployTarget() override;

    const DeployMethodDescription &methodDescription() const { return m_methodDescription; }

    /// Returns the widget with this deployment method's input fields. The page owns it.
    virtual QWidget *fields() = 0;
    /// Returns the table or drawing that shows the progress and the result. The page owns it.
    virtual QWidget *resultView() = 0;
    /// Returns true if the page should show resultView() before the deployment too.
    virtual bool showsViewBeforeDeployment() const { return false; }
    /// Updates the fields and the table from the plan. Called while the page shows this target.
    virtual void refresh() {}
    /// Returns the reason why this deployment method cannot start, or an empty string if it can.
    /// Errors in the plan and missing passwords are not included; the Review page checks those.
    virtual QString reasonNotReady() const = 0;
    /// Returns the message that the panel shows before the deployment.
    virtual DeployMessage readyMessage() const = 0;
    /// Handles a click on the message panel's button that resolves a problem, for example by
    /// trusting new host keys. The button's text is DeployMessage::fixButtonText.
    virtual void handleFixButtonClick() {}
    /// Handles a click on the message panel's second button, which may skip unreachable nodes or
    /// show a log. The button's text is DeployMessage::secondaryButtonText.
    virtual void handleSecondaryButtonClick() {}
    /// Returns the names of the passwords that the user must enter first.
    virtual QStringList missingPasswords() const;
    /// Returns the review whose risks the user must accept. The page does not deploy before that.
    virtual Review review() const { return {.risks = risksOfPlan(plan())}; }
    /// Returns whether start() depends on the offline comparison in PlannedChanges.
    virtual bool requiresOfflineReview() const { return true; }

    /// Returns true if the nodes already match the plan. The Next button then goes to the next page
    /// without deploying.
    virtual bool isAlreadyDeployed() const { return false; }
    /// Returns the text of the Next button, such as "Create 7 bundles".
    virtual QString nextButtonText() const = 0;
    /// Asks for any confirmation that the deployment needs, and passes the decision to `answer`.
    virtual void confirm(const std::function<void(bool)> &answer) { answer(true); }
    virtual void start() = 0;
    /// Stops the deployment before the next node.
    virtual void stop() { *m_isStopRequested = true; }
    /// Marks the first `completedCount` nodes or bundles as done in the table, and returns the
    /// headline to show above the progress bar.
    virtual QString showProgress(int completedCount) = 0;
    /// Returns the tool tip of the Stop button, which explains what stopping does.
    virtual QString stopButtonToolTip() const;
    /// Returns the text below the progress bar, such as an estimate of the remaining time.
    virtual QString progressDetail() const { return {}; }
    /// Returns the number of nodes or bundles to deploy, which is the maximum of the progress bar.
    virtual int count() const = 0;
    /// Returns the folder that contains everything that was written, if there is one.
    virtual QString folder() const { return {}; }

signals:
    /// Emitted when the result of readyMessage() or reasonNotReady() changes.
    void changed();
    /// Emitted when the user's input has changed, so that the page should stop showing the result
    /// of the last deployment.
    void deploymentResultOutdated();
    void progressChanged(int completedCount);
    void finished(das::DeployPhase end, const das::DeployMessage &message);

protected:
    /// A function that writes files and returns their paths. It runs in a worker thread, so it must
    /// capture everything by value.
    using WriteFunction = std::function<Result<QStringList>(const ProgressCallback &progress)>;

    /// Runs `work` in a worker thread, and then calls finishWriting() with its result.
    void startWriting(const WriteFunction &work);
    virtual void finishWriting(const Result<QStringList> & /*paths*/) {}
    /// Resets the stop request, and returns a thread-safe function that returns true once stop()
    /// has been called.
    CancelCheck resetStopAndCreateCancelCheck();
    bool isStopRequested() const { return *m_isStopRequested; }

    PlanSession &session() const { return m_session; }
    const ClusterPlan &plan() const { return m_session.plan(); }
    PlanPage &page() const { return m_page; }
    PlannedChanges &changes() const;

private:
    PlanPage &m_page;
    PlanSession &m_session;
    DeployMethodDescription m_methodDescription;
    QFutureWatcher<Result<QStringList>> m_writeWatcher;
    std::shared_ptr<std::atomic_bool> m_isStopRequested = std::make_shared<std::atomic_bool>(false);
};

} // namespace das
