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

/// Delivers the cluster in one of the ways that there are for it: each is a DeployTarget.
class DeployPage : public PlanPage {
    Q_OBJECT

public:
    using FolderOpener = std::function<void(const QUrl &)>;

    explicit DeployPage(PlanSession &session);

    StepStatus status() const override;
    QString reasonNotReady() const override;
    QString helpText() const override;
    void focusConnectionTestButton() override;
    bool focusField(const QString &planKey) override;
    bool blocksNavigation() const override;
    /// Next does the deed first; once it is done it goes on. On the Backups tab it only leads to
    /// the Deploy tab.
    bool validatePage() override;

    /// In place of the desktop's file manager.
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
    void refresh();
    void showReady();
    void forget();
    void begin();
    void start();
    void showProgress(int done);
    void finish(DeployPhase end, const DeployMessage &message);
    void showDelivery();
    void showTab(int tab);
    void goToRemedy();
    /// Nothing is left to be done here.
    bool isDelivered() const;
    bool hasErrors() const;

    /// What was written, for as long as the plan is the same.
    struct Delivery {
        QString summary;
        DeployMessage message;
    };

    DeployTargets *m_ways = nullptr;
    DeployTarget *m_target = nullptr; ///< what is shown
    DeployTarget *m_chosen = nullptr; ///< of the ways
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
    DeployTarget *m_bundles = nullptr;
    RolloutTarget *m_rollout = nullptr;
    BackupsTarget *m_backups = nullptr;
};

} // namespace das
