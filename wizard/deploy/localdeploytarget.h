#pragma once

#include "deploy/deploymodel.h"
#include "deploy/deploytarget.h"

namespace das {

class PlanTable;
class ClusterRun;
struct DeploymentResult;

/// The deployment method that writes the reviewed changes into installation folders on this
/// computer, as `das-setup deploy --local` does. The run asks again if a file was edited after
/// the user reviewed it.
class LocalDeployTarget : public DeployTarget {
    Q_OBJECT

public:
    LocalDeployTarget(PlanPage &page, PlanSession &session);

    QWidget *fields() override { return m_fields; }
    QCheckBox *rareOption() override { return m_showFoldersCheckBox; }
    /// Returns the table with the folder of each node. The page owns it.
    QWidget *table() const;
    bool isTableRequested() const;
    void refresh() override;
    QString reasonNotReady() const override;
    QString question() const override;
    QList<CheckRow> checkRows() override;
    QStringList missingPasswords() const override;
    bool isAlreadyDeployed() const override;
    QString nextButtonText(bool hasFailedTests) const override;
    Review review() const override;
    void start() override;
    void stop() override;
    QString progressHeadline(int completedCount) const override;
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
    bool isReading() const;
    bool hasNoFolder() const;
    QList<CheckRow> rowsForRefusedFolders();
    QList<CheckRow> rowsForPlannedChanges();
    CheckAction showTableAction();
    void finish(const DeploymentResult &deployment);
    void addNextSteps(DeployResult &result, const DeploymentResult &deployment);

    ClusterRun *m_run;
    DeployModel *m_model;
    QWidget *m_fields = nullptr;
    PlanTable *m_table;
    QCheckBox *m_showFoldersCheckBox = nullptr;
    QLineEdit *m_parentFolderEdit = nullptr;
    QStringList m_nodesToChange;
    QStringList m_nodesWithoutFolder;
    int m_countOfFoldersToUnpack = 0;
    /// The reason why the product pack cannot be copied into missing folders, or an empty string.
    QString m_packRefusalReason;
};

} // namespace das
