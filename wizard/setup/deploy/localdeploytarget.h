#pragma once

#include "setup/deploy/folderchoice.h"
#include "setup/deploy/runtarget.h"

namespace das {

/// The deployment method that writes the reviewed changes into installation folders on this
/// computer, as `das-setup deploy --local` does. The run asks again if a file was edited after
/// the user reviewed it.
class LocalDeployTarget : public RunTarget {
    Q_OBJECT

public:
    LocalDeployTarget(DeployPage &page, PlanSession &session);

    /// Returns the form with the folder of each node. The page owns it.
    QWidget *table() const { return m_folders; }
    bool hasNoFolder() const;
    void focusFolder(qsizetype nodeIndex) { m_folders->focusRow(nodeIndex); }

    bool hasTable() const override { return true; }
    Suitability suitability() const override;
    void refresh() override;
    QString reasonNotReady() const override;
    QString title(bool describesChange) const override;
    QString subtitle(bool describesChange) const override;
    QString nextStepText() const override;
    std::optional<RunbookDetails> plannedHandover() const override;
    QList<CheckRow> checkRows() override;
    bool lacksProductPack() const override;
    QStringList missingPasswords() const override;
    bool isAlreadyDeployed() const override;
    QString nextButtonText(bool hasFailedTests) const override;
    Review review() const override;
    void start() override;
    QString progressHeadline(int completedCount) const override;
    QString progressDetail() const override;
    int count() const override;
    QString folder() const override;

signals:
    void bundlesRequested();

private:
    FolderRow rowForNode(const NodePlan &node, const QString &packRefusal) const;
    QStringList nodesIn(FolderRow::State state) const;
    QList<CheckRow> rowsForRefusedFolders();
    QList<CheckRow> rowsForGuessedFolders();
    CheckAction goToFolderAction(const QString &node);
    void reportProgress() override;
    void finish(const DeploymentResult &deployment) override;
    void describeWrittenFolders(DeployResult &result, const FolderHandover &handover,
                                int writtenCount);

    FolderChoice *m_folders;
};

} // namespace das
