#pragma once

#include "deploy/deploytarget.h"
#include "deploy/rolloutfields.h"
#include "deploy/rolloutmarker.h"
#include "session/deploymentstate.h"

#include <QFutureWatcher>

namespace das {

class NodeCheckRun;
class RolloutModel;

/// The nodes themselves, over SSH: their files, their starts, and the way back, as `das-setup
/// rollout` does it.
class RolloutTarget : public DeployTarget {
    Q_OBJECT

public:
    RolloutTarget(PlanPage &page, PlanSession &session);
    ~RolloutTarget() override;

    /// Puts back the nodes of that plan, which was deployed before, once the user agrees.
    void putBack(const ClusterPlan &plan);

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
    void stop() override;
    QString showProgress(int done) override;
    QString stopText() const override;
    int count() const override;

private:
    void show(const QList<NodeProgress> &nodes);
    void finish();
    void askToPutBack();
    DeployMessage told() const;
    void showLog(int row);
    bool canLook() const;
    DeployMessage taken(const QString &other) const;
    DeployMessage rolledOut() const;
    DeployMessage putBack() const;
    DeployMessage stopped() const;
    DeployMessage failed(const NodeProgress &node) const;
    QString afterwards() const;
    /// A run from here has seen that servers run, which it changes one after another.
    bool isRunningCluster() const;
    int changing() const; ///< nodes, in such a run
    int countAt(RolloutStep step) const;

    RolloutModel *m_model;
    NodeCheckRun *m_look;
    RolloutFields *m_fields;
    PlanTable *m_table;
    std::optional<ClusterPlan> m_toPutBack;    ///< none: that of the session
    RolloutKind m_kind = RolloutKind::Rollout; ///< of the next run, or of the present one
    bool m_canPutBack = false;                 ///< a run from here has written something
    bool m_isTold = false;                     ///< which servers that run will change
    bool m_takesOver = false;                  ///< the place of a run that has not ended
    int m_removedNodeCount = 0; ///< Nodes that the next run removes from the cluster.
    QString m_goesOnFrom;       ///< the node that an earlier run ended at
    RolloutMarker m_underWay;
    QFutureWatcher<Result<RolloutEnd>> m_watcher;
};

} // namespace das
