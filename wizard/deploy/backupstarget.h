#pragma once

#include "deploy/deploytarget.h"
#include "deploy/foundbackups.h"

#include <QFutureWatcher>

class QPushButton;

namespace das {

/// The way back: the times that the homes on this machine can go back to, also after a restart and
/// for a plan that was only opened. Going back makes such a time too.
class BackupsTarget : public DeployTarget {
    Q_OBJECT

public:
    BackupsTarget(PlanPage &page, PlanSession &session);

    /// How many times there are.
    int timeCount() const { return int(m_found.times.size()); }
    /// Reads the backups anew.
    void readAnew();
    void chooseNewest() { read(kNewestTime); }
    /// Where a deployment is to be put back: the plan of that time, of the ticked nodes. That is
    /// done over SSH.
    std::optional<ClusterPlan> rolloutToPutBack() const;

    QWidget *fields() override { return m_fields; }
    PlanTable *table() override { return m_table; }
    QString reasonNotReady() const override;
    DeployMessage ready() const override;
    void remedy() override;
    bool needsPasswords() const override { return false; }
    bool needsPlan() const override { return false; }
    QString action() const override;
    void confirm(const std::function<void(bool)> &answer) override;
    void start() override;
    QString showProgress(int done) override;
    int count() const override { return int(chosenHomes().size()); }

private:
    void addFields();
    void read(const QString &name);
    void adopt(const FoundBackups &found);
    void follow();
    void toggleSelected();
    void showChanges();
    void finishWork(const Result<QStringList> &homes) override;
    QList<BackupHome> chosenHomes() const;
    QString chosenTime() const;

    RowsModel<BackupRow> *m_times;
    BackupsModel *m_model;
    QWidget *m_fields;
    PlanTable *m_timesTable;
    PlanTable *m_table;
    QPushButton *m_showChanges;
    QFutureWatcher<FoundBackups> m_watcher;
    FoundBackups m_found;
    QString m_wanted = kNewestTime; ///< the chosen time, as findBackups() takes it
};

} // namespace das
