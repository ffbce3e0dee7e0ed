#pragma once

#include "deploy/deploytarget.h"
#include "deploy/folderbackups.h"

#include <QFutureWatcher>

class QLabel;
class QPushButton;

namespace das {

class FolderRun;
struct DeploymentResult;

/// The Backups tab for folders on this computer. It shows what the last deployment changed, and
/// undoes that deployment after a confirmation. The tab has its own Restore button, because the
/// wizard's Next button must never restore files.
class BackupsTarget : public DeployTarget {
    Q_OBJECT

public:
    BackupsTarget(PlanPage &page, PlanSession &session);

    /// Starts reading the backups in a worker thread. Does nothing during a restore.
    void reloadBackups();

    QWidget *fields() override { return m_fieldsWidget; }
    PlanTable *table() override { return m_table; }
    void refresh() override;
    QString reasonNotReady() const override;
    DeployMessage readyMessage() const override;
    void handleFixButtonClick() override;
    QStringList missingPasswords() const override { return {}; }
    QList<Risk> risks() const override { return {}; }
    bool requiresValidPlan() const override { return false; }
    QString nextButtonText() const override;
    void start() override;
    QString showProgress(int completedCount) override;
    QString stopButtonToolTip() const override;
    int count() const override { return int(selectedNodes().size()); }

private:
    void addFields();
    void restore();
    void showBackups(const FolderBackups &found);
    void toggleSelectedRows();
    void showRestorePreview();
    void finish(const DeploymentResult &result);
    QList<BackupRow> selectedNodes() const;

    FolderRun *m_run;
    BackupsModel *m_model;
    QWidget *m_fieldsWidget;
    PlanTable *m_table;
    QLabel *m_summaryLabel;
    QPushButton *m_showChangesButton;
    QPushButton *m_restoreButton;
    QFutureWatcher<FolderBackups> m_watcher;
    /// True while the backups are being read. The flag stays set after the worker thread has
    /// finished, until its result is shown.
    bool m_isReadingBackups = false;
    FolderBackups m_backups;
};

} // namespace das
