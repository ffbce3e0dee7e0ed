#pragma once

#include "deploy/deploymodel.h"
#include "deploy/deploytarget.h"
#include "export/stagedfolder.h"

class QCheckBox;
class QLineEdit;

namespace das {

/// Creates one bundle for each node and the cluster folder, as `das-setup bundle` does.
class BundlesTarget : public DeployTarget {
    Q_OBJECT

public:
    BundlesTarget(PlanPage &page, PlanSession &session);

    QWidget *fields() override { return m_fields; }
    PlanTable *table() override { return m_table; }
    void refresh() override;
    QString reasonNotReady() const override;
    DeployMessage readyMessage() const override;
    void remedy() override;
    void alternative() override;
    QString actionText() const override;
    void confirm(const std::function<void(bool)> &answer) override;
    void start() override;
    QString showProgress(int completedCount) override;
    int count() const override { return int(plan().nodes.size()); }
    QString countText(int n) const override;
    QString folder() const override;

private:
    void addFields();
    void proposeFolder();
    QStringList entryNames() const;
    void showPlannedRows();
    bool lacksPack() const;
    void finishWriting(const Result<QStringList> &paths) override;
    DeployMessage showCreatedRows();

    DeployModel *m_model;
    QWidget *m_fields;
    QLineEdit *m_folder = nullptr;
    QCheckBox *m_wholePackCheck = nullptr;
    /// The last folder that was proposed. If the field has a different text, the user has changed
    /// it.
    QString m_proposedFolder;
    PlanTable *m_table;
    /// The user's answer in confirm(), which applies to the next start().
    OtherPlanFiles m_otherPlanPolicy = OtherPlanFiles::Refuse;
};

} // namespace das
