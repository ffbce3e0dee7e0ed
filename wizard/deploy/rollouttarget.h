#pragma once

#include "deploy/deployment.h"
#include "deploy/deploytarget.h"
#include "deploy/rolloutfields.h"
#include "deploy/rolloutmarker.h"
#include "session/deploymentstate.h"

#include <QFutureWatcher>

namespace das {

class DiagramView;
class NodeCheckRun;
class RolloutModel;

/// Deploys to the nodes over SSH, and undoes such a deployment, as the command line does.
///
/// deploy() asks its questions in a worker thread. This class declines every question to which the
/// user has not agreed yet, shows it when the run has ended, and agrees in the next run.
class RolloutTarget : public DeployTarget {
    Q_OBJECT

public:
    RolloutTarget(PlanPage &page, PlanSession &session);
    ~RolloutTarget() override;

    /// Puts back the nodes of that plan, which was deployed before, once the user agrees.
    void putBack(const ClusterPlan &plan);

    /// Returns the drawing that shows the progress of the nodes. The page owns the widget.
    DiagramView *drawing() const { return m_drawing; }

    RolloutFields *fields() override { return m_fields; }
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
    QString progressDetail() const override;
    int count() const override;

private:
    /// The questions that a run has declined.
    struct OpenQuestions {
        QString holder; ///< The owner of an unfinished deployment. Empty if there is none.
        std::optional<DeploymentReview> review;
    };

    DeploymentOptions takeOptions();
    QSet<QString> agreedFiles() const;
    void show(const QList<NodeProgress> &nodes);
    void finish();
    void finishEarly(const DeploymentResult &result, DeploymentKind kind);
    void askToPutBack();
    DeployMessage reviewMessage() const;
    void showLog(int row);
    void scrollToFailedNode();
    bool canCheckHosts() const;
    DeployMessage takeOverMessage(const QString &holder) const;
    DeployMessage rolledOut() const;
    DeployMessage putBack() const;
    DeployMessage stopped() const;
    DeployMessage failed(const NodeProgress &node) const;
    QString afterwards() const;
    /// A run from here has seen that servers run, which it changes one after another.
    bool isRunningCluster() const;
    int changing() const; ///< nodes, in such a run
    int countAt(DeploymentStep step) const;

    RolloutModel *m_model;
    NodeCheckRun *m_hostCheck;
    RolloutFields *m_fields;
    PlanTable *m_table;
    DiagramView *m_drawing;
    std::optional<ClusterPlan> m_toPutBack;         ///< none: that of the session
    DeploymentKind m_kind = DeploymentKind::Deploy; ///< of the next run, or of the present one
    bool m_canPutBack = false;                      ///< a run from here has written something
    bool m_isReviewShown = false; ///< True if the user has seen which servers will restart.
    QString m_acceptedHolder; ///< The owner of the deployment that the user has agreed to replace.
    /// The worker thread writes this value. Read it only while no run is in progress.
    OpenQuestions m_openQuestions;
    /// The files, as "node: path", that an earlier run has found to differ from the review.
    QStringList m_unreviewedFiles;
    int m_removedNodeCount = 0; ///< Nodes that the next run removes from the cluster.
    QString m_resumeNode;       ///< the node that an earlier run ended at
    QString m_phaseTitle;       ///< The title of the phase that the present run has reached.
    RolloutMarker m_underWay;
    QFutureWatcher<Result<DeploymentResult>> m_watcher;
};

} // namespace das
