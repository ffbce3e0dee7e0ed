#pragma once

#include "deploy/deploymodel.h"
#include "deploy/deploytarget.h"
#include "deploy/homereviews.h"

#include <QFutureWatcher>

namespace das {

class HomeRestore;

/// The homes of the plan that are on this machine, as `das-setup deploy --local` writes them. What
/// is written is what was read for the table: a file that changes in between is refused.
class HomesTarget : public DeployTarget {
    Q_OBJECT

public:
    HomesTarget(PlanPage &page, PlanSession &session);
    ~HomesTarget() override;

    PlanTable *table() override { return m_table; }
    void refresh() override;
    QString reasonNotReady() const override;
    DeployMessage ready() const override;
    void remedy() override;
    bool isDone() const override;
    QString action() const override;
    void confirm(const std::function<void(bool)> &answer) override;
    void start() override;
    QString showProgress(int done) override;
    int count() const override { return int(m_toWrite.size()); }
    QStringList paths() const override { return m_written; }

    /// The homes have to be read again before anything is written.
    void outdate();

private:
    enum class Reading : quint8 { Outdated, Running, Done };

    void adopt(const QList<HomeReview> &reviews);
    void finishWork(const Result<QStringList> &paths) override;
    QStringList interrupted() const;

    HomeRestore *m_restore;
    DeployModel *m_model;
    PlanTable *m_table;
    QFutureWatcher<QList<HomeReview>> m_watcher;
    Reading m_reading = Reading::Outdated;
    QList<HomeReview> m_reviews;  ///< in the order of the nodes
    QList<HomeChanges> m_toWrite; ///< those with something to write
    QStringList m_written;        ///< paths of the last write, for as long as it stands
};

} // namespace das
