#pragma once

#include "frame/page/clustertasks.h"
#include "setup/deploy/deploytarget.h"
#include "setup/run/bundlerun.h"

#include <QFileInfo>

#include <atomic>

class QLineEdit;

namespace das {

/// The deployment method that creates a zip file (bundle) for each node, and a "cluster" folder
/// with the shared files, as `das-setup bundle` does.
class BundlesTarget : public DeployTarget {
    Q_OBJECT

public:
    BundlesTarget(DeployPage &page, PlanSession &session);

    QWidget *fields() override { return m_fields; }
    Suitability suitability() const override;
    void refresh() override;
    QString reasonNotReady() const override;
    QString title(bool describesChange) const override;
    std::optional<RunbookDetails> plannedHandover() const override;
    QList<CheckRow> checkRows() override;
    PackInspectionResults packs() const override;
    bool lacksProductPack() const override;
    bool lacksLastSet() const override;
    Review review() const override;
    QString nextButtonText(bool hasFailedTests) const override;
    void confirm(const std::function<void(bool)> &answer) override;
    void start() override;
    void stop() override { m_isStopRequested = true; }
    QString progressHeadline(int completedCount) const override;
    int count() const override { return int(plan().nodes.size()); }
    QString folder() const override;

private:
    void addFields();
    void prefillOutputFolder();
    QStringList outputFileNames() const;
    QFileInfoList existingBundles() const;
    QList<CheckRow> rowsForSecretWarnings() const;
    bool isFolderOfOtherPlan() const;
    void finishWriting(const Result<BundleResult> &bundles);
    DeployResult resultForBundles(const BundleResult &bundles) const;

    std::atomic_bool m_isStopRequested = false;
    QWidget *m_fields = new QWidget;
    QLineEdit *m_folder = nullptr;
    QList<CheckRow> m_secretWarnings; ///< The warnings about the last bundles.
    /// The output folder that was last filled in automatically. If the folder field has a different
    /// text, the user has changed it.
    QString m_prefilledOutputFolder;
    /// This member is declared last so that its worker thread ends before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
