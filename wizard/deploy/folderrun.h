#pragma once

#include "deploy/deployment.h"
#include "page/clustertasks.h"

namespace das {

/// Runs a deployment in folders on this computer. It calls deploy() in a worker thread,
/// and shows its questions as dialogs.
class FolderRun : public QObject {
    Q_OBJECT

public:
    FolderRun(PlanSession &session, const PlanPage &page, QObject *parent);

    /// Starts the run. `pageCallbacks.confirmChanges` is called in the worker thread. It must
    /// return whether the run would do what the user has seen. The page must have asked about the
    /// risks of the plan. The run itself asks about risks that it finds in the folders.
    void start(const DeploymentInput &input, const RunRequest &request,
               const RunCallbacks &pageCallbacks);

signals:
    void finished(const das::DeploymentResult &result);

private:
    bool confirmRunningServers(ClusterTask &task, const QStringList &nodes) const;
    bool confirmOverwrittenEdits(ClusterTask &task, const Review &review) const;

    /// This member is declared last so that its worker thread ends before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
