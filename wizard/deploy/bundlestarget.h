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
    DeployMessage ready() const override;
    void remedy() override;
    void alternative() override;
    QString action() const override;
    void confirm(const std::function<void(bool)> &answer) override;
    void start() override;
    QString showProgress(int done) override;
    int count() const override { return int(plan().nodes.size()); }
    QString countText(int n) const override;
    QString folder() const override;

private:
    void addFields();
    void proposeFolder();
    QStringList entryNames() const;
    void showPlannedRows();
    bool lacksPack() const;
    void finishWork(const Result<QStringList> &paths) override;
    DeployMessage showCreatedRows();

    DeployModel *m_model;
    QWidget *m_fields;
    QLineEdit *m_folder = nullptr;
    QCheckBox *m_wholePack = nullptr;
    QString m_proposedFolder; ///< The text of the folder field unless the user has changed it.
    PlanTable *m_table;
    /// The user's answer in confirm(), which applies to the next start().
    OtherPlanFiles m_otherPlan = OtherPlanFiles::Refuse;
};

} // namespace das
