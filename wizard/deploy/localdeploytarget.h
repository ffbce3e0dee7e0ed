#pragma once

#include "deploy/deploymodel.h"
#include "deploy/deploytarget.h"
#include "deploy/interruptionmarker.h"

class QCheckBox;

namespace das {

class PlanTable;
class FolderRun;
struct DeploymentResult;

/// The deployment method that writes the reviewed changes into installation folders on this
/// computer, as `das-setup deploy --local` does. The deployment fails if a file was edited after
/// the user reviewed it.
class LocalDeployTarget : public DeployTarget {
    Q_OBJECT

public:
    LocalDeployTarget(PlanPage &page, PlanSession &session);

    QWidget *fields() override { return m_fields; }
    QWidget *resultView() override;
    bool showsViewBeforeDeployment() const override;
    void refresh() override;
    QString reasonNotReady() const override;
    DeployMessage readyMessage() const override;
    void handleFixButtonClick() override;
    void handleSecondaryButtonClick() override;
    QStringList missingPasswords() const override;
    bool isAlreadyDeployed() const override;
    QString nextButtonText() const override;
    void start() override;
    QString showProgress(int completedCount) override;
    int count() const override { return int(m_nodesToChange.size()); }
    QString folder() const override;

signals:
    void bundlesRequested();

private:
    void addFields();
    void addChooseFolderButtons();
    void chooseFolder(int row);
    void chooseParentFolder();
    void addRowForNode(const NodePlan &node, QList<DeployRow> &rows);
    DeployMessage plannedChangesMessage() const;
    void finish(const DeploymentResult &result);

    FolderRun *m_run;
    DeployModel *m_model;
    QWidget *m_fields;
    PlanTable *m_table;
    QCheckBox *m_showFoldersCheckBox = nullptr;
    QString m_runbookPath;
    QStringList m_nodesToChange;
    QStringList m_nodesWithoutFolder;
    int m_countOfFoldersToUnpack = 0;
    /// The reason why the product pack cannot be copied into missing folders, or an empty string.
    QString m_packRefusalReason;
    InterruptionMarker m_deploymentInProgressMarker;
};

} // namespace das
