#pragma once

#include "operate/rollout/anyrun.h"
#include "setup/deploy/deploytarget.h"

namespace das {

class ClusterRun;

/// Undoes the last deployment on the Review page, as `das-setup undo` does. It is not among the
/// ways that the user can choose there: the History page starts it, and its run always asks.
class UndoTarget : public DeployTarget {
    Q_OBJECT

public:
    UndoTarget(DeployPage &page, PlanSession &session);

    /// Sets the run that start() carries out, which is an undo over SSH or in folders.
    void setRequest(const AnyRequest &request) { m_request = request; }

    QString title(bool describesChange) const override;
    QString nextButtonText(bool hasFailedTests) const override;
    void start() override;
    void stop() override;
    QString progressHeadline(int completedCount) const override;
    int count() const override;

private:
    ClusterRun *m_run;
    AnyRequest m_request;
};

} // namespace das
