#pragma once

#include "frame/page/planpage.h"
#include "setup/changes/plannedchanges.h"
#include "setup/deploy/deploytarget.h"
#include "setup/deploy/mainbutton.h"

#include <QTimer>

#include <functional>

class QShowEvent;
class QUrl;

namespace das {

class DeployRun;
class DeployMethodChooser;
class LocalDeployTarget;
class ResultView;
class ReviewArea;

using DeployMethodFactory = std::function<DeployTarget *(DeployPage &page)>;

/// The page "Review and deploy". On entering, it runs the connection tests and compares the
/// plan with what the chosen deployment method (a DeployTarget) would change. Its main button then
/// deploys, and the DeployRun and then the ResultView take the place of the ReviewArea.
///
/// If a run finds something that the user has not seen, the page shows that run's review, and the
/// run waits for the main button. An undo always takes this way.
class DeployPage : public PlanPage {
    Q_OBJECT

public:
    /// The page offers `moreMethods`, followed by folders and bundles.
    explicit DeployPage(PlanSession &session, const QList<DeployMethodFactory> &moreMethods = {});

    const QList<DeployTarget *> &deployMethods() const { return m_methods; }
    PlannedChanges &plannedChanges() { return m_plannedChanges; }

    StepStatus status() const override;
    QString reasonNotReady() const override { return mainButton().obstacle; }
    void showReasonNotReady() override;
    QString helpText() const override;
    bool focusField(const QString &planKey) override;
    bool goToNextItem(bool forward) override;
    void testConnections() override;
    bool blocksNavigation() const override;
    void stopRun() override;
    QString nextButtonText() const override { return mainButton().text; }
    bool continuesAnyway() const override { return mainButton().continuesAnyway; }
    std::optional<CheckAction> secondaryAction() override;
    /// Carries out the action of the main button. Returns true to continue to the next page.
    bool validatePage() override;

    /// Starts `undo`, which changes nothing before the user has confirmed it here. The page then
    /// leads back to the step `returnStepId`.
    void startUndo(DeployTarget &undo, const QString &returnStepId);

    /// Sets the function that opens a folder, so that tests do not start a real file manager.
    void setFolderOpener(const std::function<void(const QUrl &)> &opener);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void load(const ClusterPlan &plan) override;

private:
    void arrangeWidgets();
    void connectWidgets();
    void connectSession();
    void chooseDeployMethod(DeployTarget *target);
    void beginReview();
    void returnToReview();
    void refresh();
    void refreshReview();
    void checkAgain();
    MainButton mainButton() const;
    void deployAfterClick();
    void finishEarlyClick();
    void reportDroppedClick();
    /// Returns true while the user types a path or a password for the folders or the bundles.
    bool isTyping() const;
    void confirmFailedTestsAndDeploy();
    void savePasswordsAndDeploy();
    void showQuestion();
    void showHeaderOfRun();
    void showResult(DeployResult result, bool takesFocus);
    void recordSuccess();
    DeployPhase phase() const;
    bool isComparing() const;
    bool isUndoing() const { return !m_methods.contains(m_target); }

    PlannedChanges m_plannedChanges;
    LocalDeployTarget *m_localFoldersMethod;
    DeployTarget *m_bundlesMethod;
    QList<DeployTarget *> m_methods;
    DeployTarget *m_target; ///< The chosen deployment method, or an undo.
    QString m_stepIdAfterUndo;
    bool m_hasUserChosenDeployMethod = false;

    ReviewArea *m_review;
    DeployMethodChooser *m_deployMethodChooser;
    DeployRun *m_run;
    ResultView *m_resultView;

    QTimer m_doubleClickGuard; ///< Keeps the click that has opened the page from also deploying.
    /// ReviewView::summaryText() at a click that waits for finishEarlyClick().
    std::optional<QString> m_summaryAtEarlyClick;
};

} // namespace das
