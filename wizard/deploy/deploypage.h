#pragma once

#include "deploy/deploytarget.h"
#include "page/planpage.h"

#include <QTimer>
#include <QUrl>

#include <functional>

class QResizeEvent;
class QShowEvent;

class QBoxLayout;

namespace das {

class JarDownloadBox;
class LocalDeployTarget;
class NodeCheck;
class ReviewView;
class SshDeployTarget;
class DeployPanel;
class DeployPasswords;
class DeployRisks;
class DeployTargets;

/// The page "Review and deploy". On entering, it runs the missing connection tests and compares the
/// plan with what the chosen deployment method (a DeployTarget) would change. Its main button then
/// deploys, and the progress and the result take the place of the review.
class DeployPage : public PlanPage {
    Q_OBJECT

public:
    using FolderOpener = std::function<void(const QUrl &)>;

    explicit DeployPage(PlanSession &session);

    StepStatus status() const override;
    QString reasonNotReady() const override;
    QString helpText() const override;
    bool goToNextItem(bool forward) override;
    void testConnections() override;
    bool blocksNavigation() const override;
    void stopRun() override;
    QString nextButtonText() const override;
    /// Handles the main button. Returns true if nothing is left to deploy. Otherwise, starts the
    /// deployment if it is ready, and returns false.
    bool validatePage() override;

    /// Sets the function that opens a folder, so that tests do not start a real file manager.
    void setFolderOpener(const FolderOpener &opener) { m_openFolder = opener; }

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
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
    void refreshHeader();
    void continueAfterDownload();
    void savePasswordsAndDeploy();
    void start();
    void showProgress(int completedCount);
    void finish(DeployPhase finalPhase, const DeployMessage &message);
    void onFixButtonClicked();
    /// Returns true if the comparison that the chosen method needs is under way or due.
    bool isComparing() const;
    /// Returns false if the chosen method lacks the comparison that it needs, and says so itself.
    bool hasComparison() const;
    /// Returns true if nothing is left to deploy.
    bool isDeployed() const;
    int errorCount() const;

    NodeCheck *m_nodeCheck;
    JarDownloadBox *m_jarDownload;
    SshDeployTarget *m_sshMethod;
    LocalDeployTarget *m_localFoldersMethod;
    DeployTarget *m_bundlesMethod;
    DeployTarget *m_target; ///< The chosen deployment method.
    bool m_hasUserChosenDeployMethod = false;

    QBoxLayout *m_columns;
    QWidget *m_choices;
    DeployTargets *m_deployMethodChooser;
    DeployPasswords *m_passwordFields;
    DeployPanel *m_panel;
    ReviewView *m_reviewView;
    DeployRisks *m_risks;

    DeployPhase m_phase = DeployPhase::Ready;
    DeployMessage m_result;
    int m_deployedItemCount = 0;
    /// True from a click on the main button until the comparison with the downloaded jars has
    /// ended.
    bool m_deploysAfterDownload = false;
    QTimer m_doubleClickGuard; ///< Keeps the click that has opened the page from also deploying.
    FolderOpener m_openFolder;
};

} // namespace das
