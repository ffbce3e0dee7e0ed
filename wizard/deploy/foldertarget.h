#pragma once

#include "deploy/deploymodel.h"
#include "deploy/deploytarget.h"
#include "export/stagedfolder.h"

class QGridLayout;
class QLineEdit;

namespace das {

class PlannedChanges;
class PlanTable;

/// What differs between the targets that write into a folder.
struct FolderTargetNames {
    QString edit;      ///< object name of the field; also how the folder is remembered
    QString choose;    ///< object name of the button beside it
    QString table;     ///< object name of the table
    QString tableName; ///< for screen readers
    QString column;    ///< title of the first column
    QString dialog;    ///< title of the dialog that chooses the folder
    QString progress;  ///< "Creating bundle %1 of %2: %3"
    QString failure;   ///< the headline if nothing was written
};

/// A target that writes files of all nodes into a folder of the user's choice, from the stock pack.
class FolderTarget : public DeployTarget {
    Q_OBJECT

public:
    FolderTarget(PlanPage &page, PlanSession &session, const DeployChoice &choice,
                 const FolderTargetNames &names);

    QWidget *fields() override { return m_fields; }
    PlanTable *table() override { return m_table; }
    void refresh() override;
    QString reasonNotReady() const override;
    DeployMessage ready() const override;
    void remedy() override;
    void confirm(const std::function<void(bool)> &answer) override;
    void start() override;
    QString showProgress(int done) override;
    int count() const override { return int(plan().nodes.size()); }
    QString folder() const override;
    QStringList paths() const override;

protected:
    /// What will be in the folder, without its state.
    virtual QList<DeployRow> rows() const = 0;
    /// Writes into `folder`.
    virtual Work work(const QString &folder, OtherPlanFiles otherPlan) const = 0;
    virtual DeployMessage planned() const = 0;
    /// `size`: of all that was written, in words.
    virtual DeployMessage written(const QString &size) const = 0;

    const PlannedChanges &changes() const { return m_changes; }
    QGridLayout *fieldGrid() const { return m_grid; }

private:
    void addFolderField();
    void showRows();
    void proposeFolder();
    void finishWork(const Result<QStringList> &paths) override;
    DeployMessage showWritten();

    FolderTargetNames m_names;
    PlannedChanges &m_changes;
    DeployModel *m_model;
    QWidget *m_fields;
    QGridLayout *m_grid;
    QLineEdit *m_folder = nullptr;
    QString m_proposed; ///< what stands in it unless the user chose another
    PlanTable *m_table;
    OtherPlanFiles m_otherPlan =
        OtherPlanFiles::Refuse; ///< Decided by confirm(), for the next start().
};

} // namespace das
