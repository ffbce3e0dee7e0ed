#pragma once

#include "deploy/deploytarget.h"
#include "page/planpage.h"

#include <QTimer>
#include <QUrl>

#include <functional>

class QStackedWidget;

namespace das {

class SshDeployTarget;
class DeployPanel;
class DeployPasswords;
class DeployRisks;
class DeployTargets;
struct Review;

/// The page on which the user deploys the cluster. Each deployment method is a DeployTarget.
class DeployPage : public PlanPage {
    Q_OBJECT

public:
    using FolderOpener = std::function<void(const QUrl &)>;

    explicit DeployPage(PlanSession &session);

    StepStatus status() const override;
    QString reasonNotReady() const override;
    QString helpText() const override;
    bool blocksNavigation() const override;
    QString nextButtonText() const override;
    /// Handles the Next button. Returns true if nothing is left to deploy. Otherwise, starts the
    /// deployment if it is ready, and returns false. If the Backups tab is open, the function only
    /// switches to the Deploy tab.
    bool validatePage() override;
    /// Deploys over SSH what the user has confirmed on the Review page.
    void deployReviewed(const Review &review);

    /// Sets the function that opens a folder, so that tests do not start a real file manager.
    void setFolderOpener(const FolderOpener &opener) { m_openFolder = opener; }

protected:
    void hideEvent(QHideEvent *event) override;
    void load(const ClusterPlan &plan) override;

private:
    void addDeployMethods();
    void addDeployMethod(DeployTarget *target);
    DeployTarget *defaultDeployMethod() const;
    void showDeployMethod(DeployTarget *target);
    void onDeployMethodChosen(DeployTarget *target);
    void onPlannedChangesUpdated();
    void setProgressDiagramVisible(bool isShown);
    void refresh();
    void showPreDeploymentMessage();
    void discardDeploymentResult();
    void savePasswordsAndDeploy(const std::function<void()> &deploy);
    void confirmAndStartDeployment();
    void start();
    void showProgress(int completedCount);
    void finish(DeployPhase finalPhase, const DeployMessage &message);
    void showDeploymentResult();
    void onFixButtonClicked();
    /// Returns true if nothing is left to deploy.
    bool isDeployed() const;
    bool hasErrors() const;

    /// The result of a successful deployment. It is kept until the plan changes.
    struct SuccessfulDeployment {
        QString summary;
        DeployMessage message;
    };

    DeployTargets *m_deployMethodChooser = nullptr;
    /// The deployment method whose fields and table are shown. While the Backups tab is open, this
    /// is m_folderBackups or m_nodeHistory.
    DeployTarget *m_target = nullptr;
    QStackedWidget *m_fields;
    QStackedWidget *m_tableStack;
    DeployPasswords *m_passwordFields;
    DeployRisks *m_risks;
    DeployPanel *m_panel;
    QTimer m_progressDelayTimer;
    FolderOpener m_openFolder;
    DeployPhase m_phase = DeployPhase::Ready;
    int m_deployedItemCount = 0;
    std::optional<SuccessfulDeployment> m_lastSuccessfulDeployment;
    /// True once the user has chosen a deployment method for this plan.
    bool m_hasUserChosenDeployMethod = false;
    DeployTarget *m_localFoldersMethod = nullptr;
    DeployTarget *m_bundlesMethod = nullptr;
    SshDeployTarget *m_sshMethod = nullptr;
};

} // namespace das
