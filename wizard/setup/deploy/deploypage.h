#pragma once

#include "frame/page/planpage.h"
#include "setup/deploy/deploytarget.h"

#include <QTime>
#include <QTimer>
#include <QUrl>

#include <functional>

class QPushButton;
class QShowEvent;

namespace das {

class LocalDeployTarget;
class NodeCheck;
class ReviewView;
class SshDeployTarget;
class DeployPanel;
class ReadinessPanel;
class ResultView;
class DeployRisks;
class DeployTargets;
class UndoTarget;
struct AnyRequest;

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

    explicit DeployPage(PlanSession &session);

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
    /// Handles the main button. Returns true if the Cluster page comes next. Otherwise, opens the
    /// folder with the result or starts the deployment if it is ready, and returns false.
    bool validatePage() override;

    /// Begins the undo `request`, which changes nothing before the user has confirmed it here.
    void startUndo(const AnyRequest &request);

    /// Sets the function that opens a folder, so that tests do not start a real file manager.
    void setFolderOpener(const FolderOpener &opener) { m_openFolder = opener; }

signals:
    /// Emitted when the installation folders should be inspected again for the issues of the plan.
    void folderScanRequested();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void load(const ClusterPlan &plan) override;

private:
    QList<DeployTarget *> deployMethods() const;
    void arrangeWidgets();
    void connectWidgets();
    void connectSession();
    DeployTarget *defaultDeployMethod() const;
    void chooseDeployMethod(DeployTarget *target);
    void beginReview();
    void returnToReview();
    void refresh();
    void refreshReview();
    QString reviewTitle() const;
    QString reviewSubtitle() const;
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
    /// Returns true if the comparison that the chosen method needs is under way or due.
    bool isComparing() const;
    /// Returns false if the chosen method lacks the comparison that it needs, and says so itself.
    bool hasComparison() const;
    /// Returns the comparison that the chosen method needs, or nullptr if it is not at hand.
    const Review *comparison() const;
    /// Returns true if nothing is left to deploy.
    bool isDeployed() const;
    /// Returns true if the main button opens the folder with the result.
    bool opensFolder() const;
    /// Returns true if the last deployment has not succeeded, and cannot be resumed.
    bool needsNewReview() const;
    bool hasPlanErrors() const;
    bool isUndoing() const;
    bool hasEnded() const { return m_phase >= DeployPhase::Written; }

    NodeCheck *m_nodeCheck;
    SshDeployTarget *m_sshMethod;
    LocalDeployTarget *m_localFoldersMethod;
    DeployTarget *m_bundlesMethod;
    UndoTarget *m_undo;
    DeployTarget *m_target; ///< The chosen deployment method, or m_undo.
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
