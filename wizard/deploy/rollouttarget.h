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

    /// Asks for confirmation, and then undoes the last deployment of `plan` on its nodes.
    void restoreNodes(const ClusterPlan &plan);

    /// Returns the drawing that shows the progress of the nodes. The page owns the widget.
    DiagramView *drawing() const { return m_drawing; }

    RolloutFields *fields() override { return m_fields; }
    PlanTable *table() override { return m_table; }
    void refresh() override;
    QString reasonNotReady() const override;
    DeployMessage readyMessage() const override;
    void remedy() override;
    void alternative() override;
    QString actionText() const override;
    void confirm(const std::function<void(bool)> &answer) override;
    void start() override;
    void stop() override;
    QString showProgress(int completedCount) override;
    QString stopText() const override;
    QString progressDetail() const override;
    int count() const override;

private:
    /// The questions that were declined during a deployment because the user had not answered them
    /// yet.
    struct OpenQuestions {
        QString holder; ///< The owner of an unfinished deployment. Empty if there is none.
        std::optional<DeploymentReview> review;
    };

    DeploymentOptions takeOptions();
    QSet<QString> agreedFiles() const;
    void showNodeProgress(const QList<NodeProgress> &nodes);
    void finish();
    void finishEarly(const DeploymentResult &result, DeploymentKind kind);
    void confirmRestore();
    DeployMessage reviewMessage() const;
    void showLog(int row);
    void scrollToFailedNode();
    bool canCheckHosts() const;
    DeployMessage takeOverMessage(const QString &holder) const;
    DeployMessage deployedMessage() const;
    DeployMessage restoredMessage() const;
    DeployMessage stoppedMessage() const;
    DeployMessage failureMessage(const NodeProgress &node) const;
    QString remedyButtonText() const;
    /// Returns true if the deployment has found running servers, which it changes one at a time.
    bool isRunningCluster() const;
    int
    changingNodeCount() const; ///< Returns the number of nodes that change in a running cluster.
    int countNodesAtStep(DeploymentStep step) const;

    RolloutModel *m_model;
    NodeCheckRun *m_hostCheck;
    RolloutFields *m_fields;
    PlanTable *m_table;
    DiagramView *m_drawing;
    /// The deployed plan to undo. If it is not set, the session's plan is used.
    std::optional<ClusterPlan> m_planToRestore;
    /// The kind of the current run, or of the next one if none is in progress.
    DeploymentKind m_kind = DeploymentKind::Deploy;
    bool m_canRestore = false;    ///< True if the last run has left changes that can be undone.
    bool m_isReviewShown = false; ///< True if the user has seen which servers will restart.
    QString m_acceptedHolder; ///< The owner of the deployment that the user has agreed to replace.
    /// The worker thread writes this value. Read it only while no run is in progress.
    OpenQuestions m_openQuestions;
    /// The files, as "node: path", that an earlier run has found to differ from the review.
    QStringList m_unreviewedFiles;
    int m_removedNodeCount = 0; ///< Nodes that the next run removes from the cluster.
    QString m_resumeNode;       ///< The node at which a stopped deployment resumes.
    QString m_phaseTitle;       ///< The title of the phase that the present run has reached.
    RolloutMarker m_inProgressMarker;
    QFutureWatcher<Result<DeploymentResult>> m_watcher;
};

} // namespace das
