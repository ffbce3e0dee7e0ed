#pragma once

#include "deploy/deploymodel.h"
#include "deploy/deploytarget.h"
#include "deploy/homereviews.h"

#include <QFutureWatcher>

namespace das {

class LocalUndoController;

/// The deployment method that writes the reviewed changes into installation folders on this
/// computer, as `das-setup deploy --local` does. The deployment fails if a file was edited after
/// the user reviewed it.
class LocalDeployTarget : public DeployTarget {
    Q_OBJECT

public:
    LocalDeployTarget(PlanPage &page, PlanSession &session);
    ~LocalDeployTarget() override;

    QWidget *fields() override { return m_fields; }
    PlanTable *table() override { return m_table; }
    void refresh() override;
    QString reasonNotReady() const override;
    DeployMessage readyMessage() const override;
    void handleFixButtonClick() override;
    void handleSecondaryButtonClick() override;
    QStringList missingPasswords() const override;
    bool isAlreadyDeployed() const override;
    QString nextButtonText() const override;
    void confirm(const std::function<void(bool)> &answer) override;
    void start() override;
    QString showProgress(int completedCount) override;
    int count() const override { return int(m_foldersToWrite.size()); }

private:
    enum class InspectionState : quint8 { Outdated, Running, Done };

    void addFields();
    void addChooseFolderButtons();
    void chooseFolder(int row);
    void chooseParentFolder();
    void invalidateFolderInspections();
    void showFolderInspections(const QList<FolderInspection> &inspections);
    DeployMessage plannedChangesMessage() const;
    void finishWriting(const Result<QStringList> &paths) override;
    QStringList foldersWithInterruptedDeployment() const;

    LocalUndoController *m_backupRestorer;
    DeployModel *m_model;
    QWidget *m_fields;
    PlanTable *m_table;
    QFutureWatcher<QList<FolderInspection>> m_watcher;
    InspectionState m_inspectionState = InspectionState::Outdated;
    QList<FolderInspection> m_folderInspections; ///< The folders of all nodes, in plan order.
    /// The last deployment's messages for the user. The worker thread stores them before it ends.
    std::shared_ptr<QStringList> m_deploymentNotes = std::make_shared<QStringList>();
    QList<FolderInspection> m_foldersToWrite; ///< The folders that will change.
    bool m_isSuccessMessageShown = false; ///< True while the page shows a successful deployment.
};

} // namespace das
