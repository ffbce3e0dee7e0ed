#pragma once

#include "setup/deploy/deploytarget.h"
#include "setup/run/deployment.h"

namespace das {

class ClusterRun;
class HostAccess;

/// Undoes the last deployment on the Review page, as `das-setup undo` does. It is not among the
/// ways that the user can choose there: the History page starts it, and its run always asks.
class UndoTarget : public DeployTarget {
    Q_OBJECT

public:
    UndoTarget(DeployPage &page, PlanSession &session, HostAccess &access);

    /// Sets the run that start() carries out, which is an undo over SSH or in folders.
    void setRequest(const RunRequest &request, bool isInFolders);

    QString title(bool describesChange) const override;
    QString nextButtonText(bool hasFailedTests) const override;
    void start() override;
    void stop() override;
    QString progressHeadline(int completedCount) const override;
    int count() const override;

private:
    HostAccess &m_access;
    ClusterRun *m_run;
    RunRequest m_request;
    bool m_isInFolders = false;
};

} // namespace das
