#pragma once

#include "frame/page/clustertasks.h"
#include "frame/page/interruptionmarker.h"
#include "setup/changes/interactiverun.h"
#include "setup/deploy/deploytarget.h"

namespace das {

/// The base class of the targets that carry out a run, which is a deployment or an undo, in a
/// worker thread.
class RunTarget : public DeployTarget {
    Q_OBJECT

public:
    RunTarget(DeployPage &page, PlanSession &session, DeployMethodDescription methodDescription);

    /// Ends the run after its current step.
    void stop() override;
    /// Returns what the run is doing, such as "Starting group 2 of 3".
    QString progressHeadline(int completedCount) const override;

protected:
    /// Starts `run` with the open plan. The run emits questionAsked() unless `confirmedReview`
    /// covers what it finds.
    void startRun(const InteractiveRun &run, const Review &confirmedReview = {});
    /// Emits progressChanged() for the current nodes().
    virtual void reportProgress() = 0;
    /// Emits finished() for the run that has ended with `result`.
    virtual void finish(const DeploymentResult &result) = 0;

    bool isStopping() const { return m_isStopping; }
    /// Returns the progress of the nodes in the current or last run.
    const QList<NodeProgress> &nodes() const { return m_nodes; }

private:
    bool askToConfirm(ClusterTask &task, const Review &review);
    void reportProgressTo(ClusterTask &task, RunCallbacks &callbacks);

    QList<NodeProgress> m_nodes;
    QString m_phaseTitle;
    std::atomic_bool m_isStopping = false;
    InterruptionMarker m_interruptionMarker;
    /// This member is declared last so that its worker thread ends before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
