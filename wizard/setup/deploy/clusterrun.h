#pragma once

#include "frame/page/clustertasks.h"
#include "frame/page/interruptionmarker.h"
#include "setup/review/interactiverun.h"
#include "setup/review/runquestion.h"

namespace das {

/// Carries out a deployment or an undo in a worker thread, and describes its progress.
class ClusterRun : public QObject {
    Q_OBJECT

public:
    ClusterRun(PlanSession &session, PlanPage &page);

    /// Starts `run` with the open plan. The run emits
    /// questionAsked() unless `confirmedReview` covers what it finds.
    void start(const InteractiveRun &run, const Review &confirmedReview = {});
    /// Ends the run after its current step.
    void stop();
    bool isStopping() const { return m_isStopping; }

    /// Returns the progress of the nodes in the current or last run.
    const QList<NodeProgress> &nodes() const { return m_nodes; }
    /// Returns what the run is doing, such as "Starting group 2 of 3".
    QString headline() const;

signals:
    void progressChanged();
    void questionAsked(const das::RunQuestion &question);
    void finished(const das::DeploymentResult &result);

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
