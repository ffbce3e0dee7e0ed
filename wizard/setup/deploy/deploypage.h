#pragma once

#include "frame/page/planpage.h"
#include "setup/deploy/deploytarget.h"
#include "setup/review/plannedchanges.h"

#include <QTime>
#include <QTimer>
#include <QUrl>

#include <functional>

class QPushButton;
class QShowEvent;

namespace das {

class LocalDeployTarget;
class ReviewView;
class DeployPanel;
class ReadinessPanel;
class ResultView;
class DeployRisks;
class DeployTargets;

using DeployMethodFactory = std::function<DeployTarget *(DeployPage &page)>;

/// The page "Review and deploy". On entering, it runs the connection tests and compares the
/// plan with what the chosen deployment method (a DeployTarget) would change. Its main button then
/// deploys, and the progress and the result take the place of the review.
///
/// If a run finds something that the user has not seen, the page shows that run's review, and the
/// run waits for the main button. An undo always takes this way.
class DeployPage : public PlanPage {
    Q_OBJECT

public:
    using FolderOpener = std::function<void(const QUrl &)>;

    /// The page offers `moreMethods`, followed by folders and bundles.
    explicit DeployPage(PlanSession &session, const QList<DeployMethodFactory> &moreMethods = {});

    const QList<DeployTarget *> &deployMethods() const { return m_methods; }
    PlannedChanges &plannedChanges() { return m_plannedChanges; }

    StepStatus status() const override;
    QString reasonNotReady() const override;
    QString helpText() const override;
    bool focusField(const QString &planKey) override;
    bool goToNextItem(bool forward) override;
    void testConnections() override;
    bool blocksNavigation() const override;
    void stopRun() override;
    QString nextButtonText() const override;
    bool continuesAnyway() const override;
    std::optional<CheckAction> secondaryAction() override;
    /// Handles the main button. Returns true to continue to the next page. Otherwise, opens the
    /// folder with the result or starts the deployment if it is ready, and returns false.
    bool validatePage() override;

    /// Starts `undo`, which changes nothing before the user has confirmed it here. The page then
    /// leads back to the step `returnStepId`.
    void startUndo(DeployTarget &undo, const QString &returnStepId);

    /// Sets the function that opens a folder, so that tests do not start a real file manager.
    void setFolderOpener(const FolderOpener &opener) { m_openFolder = opener; }

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void load(const ClusterPlan &plan) override;

private:
    void arrangeWidgets();
    void connectTarget(const DeployTarget &target);
    void connectWidgets();
    void connectSession();
    void chooseDeployMethod(DeployTarget *target);
    void beginReview();
    void returnToReview();
    void refresh();
    void refreshReview();
    void checkAgain();
    void finishEarlyClick();
    /// Returns true while the user types a path or a password for the folders or the bundles.
    bool isTyping() const;
    void confirmFailedTestsAndDeploy();
    void savePasswordsAndDeploy();
    void start();
    void showQuestion(const RunQuestion &question);
    void answerQuestion(bool isConfirmed);
    void enterWritingPhase();
    void showHeaderOfRun();
    void recordSuccess();
    void showProgress(int completedCount);
    void finish(DeployPhase finalPhase, DeployResult result);
    StepStatus statusOfReview() const;
    bool isComparing() const;
    /// Returns the widget that has the focus during a run.
    QWidget *progressWidget() const;
    /// Returns true if nothing is left to deploy.
    bool isDeployed() const;
    /// Returns true if the main button opens the folder with the result.
    bool opensFolder() const;
    /// Returns true if the last deployment has not succeeded, and cannot be resumed.
    bool needsNewReview() const;
    bool hasPlanErrors() const;
    bool isUndoing() const { return !m_methods.contains(m_target); }
    bool hasEnded() const { return m_phase >= DeployPhase::Written; }

    PlannedChanges m_plannedChanges;
    LocalDeployTarget *m_localFoldersMethod;
    DeployTarget *m_bundlesMethod;
    QList<DeployTarget *> m_methods;
    DeployTarget *m_target; ///< The chosen deployment method, or an undo.
    QString m_stepIdAfterUndo;
    bool m_hasUserChosenDeployMethod = false;

    ReviewView *m_reviewView;
    ReadinessPanel *m_readinessPanel;
    QWidget *m_reviewArea;
    DeployTargets *m_deployMethodChooser;
    CheckList *m_consentList; ///< The confirmations that m_question needs.
    DeployRisks *m_consents;
    DeployPanel *m_progressPanel;
    ResultView *m_resultView;
    QPushButton *m_returnButton;

    DeployPhase m_phase = DeployPhase::Ready;
    RunQuestion m_question; ///< Valid in the phase Asking.
    DeployResult m_result;
    QTime m_finishedAt;
    int m_deployedItemCount = 0;
    QTimer m_doubleClickGuard; ///< Keeps the click that has opened the page from also deploying.
    FolderOpener m_openFolder;
    /// ReviewView::summaryText() at a click that waits for finishEarlyClick().
    std::optional<QString> m_summaryAtEarlyClick;
};

} // namespace das
