#pragma once

#include "deploy/deploytarget.h"
#include "page/planpage.h"

#include <QTimer>
#include <QUrl>

#include <functional>

class QStackedWidget;
class QTabBar;

namespace das {

class BackupsTarget;
class RolloutTarget;
class DeployPanel;
class DeployPasswords;
class DeployTargets;

/// The page on which the user deploys the cluster. Each way to do so is a DeployTarget.
class DeployPage : public PlanPage {
    Q_OBJECT

public:
    using FolderOpener = std::function<void(const QUrl &)>;

    explicit DeployPage(PlanSession &session);

    StepStatus status() const override;
    QString reasonNotReady() const override;
    QString helpText() const override;
    bool focusField(const QString &planKey) override;
    bool blocksNavigation() const override;
    /// Starts the deployment, and returns true only once it is complete. On the Backups tab, it
    /// switches to the Deploy tab instead.
    bool validatePage() override;

    /// Replaces the desktop's file manager, for tests.
    void setFolderOpener(const FolderOpener &opener) { m_openFolder = opener; }

protected:
    void hideEvent(QHideEvent *event) override;
    void load(const ClusterPlan &plan) override;

private:
    void addTargets();
    void addTarget(DeployTarget *target);
    DeployTarget *presetTarget() const;
    void choose(DeployTarget *target);
    void chooseAnew(DeployTarget *target);
    void followChanges();
    void setDrawingShown(bool isShown);
    void refresh();
    void showReady();
    void forget();
    void begin();
    void confirmAndStart();
    void start();
    void showProgress(int done);
    void finish(DeployPhase end, const DeployMessage &message);
    void showDelivery();
    void showTab(int tab);
    void goToRemedy();
    /// Returns true if nothing is left to deploy.
    bool isDelivered() const;
    bool hasErrors() const;

    /// The result of a successful deployment. It is kept until the plan changes.
    struct Delivery {
        QString summary;
        DeployMessage message;
    };

    DeployTargets *m_ways = nullptr;
    DeployTarget *m_target = nullptr; ///< The target that the page shows.
    DeployTarget *m_chosen = nullptr; ///< The target of the Deploy tab.
    QStackedWidget *m_fields;
    QStackedWidget *m_tables;
    DeployPasswords *m_passwords;
    DeployPanel *m_panel;
    QTimer m_progressDelay;
    FolderOpener m_openFolder;
    DeployPhase m_phase = DeployPhase::Ready;
    int m_done = 0;
    std::optional<Delivery> m_delivery;
    QTabBar *m_tabs;
    bool m_hasUserChosenWay = false; ///< True once the user has chosen a way for this plan.
    DeployTarget *m_homes = nullptr;
    DeployTarget *m_bundles = nullptr;
    RolloutTarget *m_rollout = nullptr;
    BackupsTarget *m_backups = nullptr;
};

} // namespace das
