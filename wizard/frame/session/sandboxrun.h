#pragma once

#include "base/plan/secrets.h"
#include "base/support/result.h"

#include <QFuture>
#include <QObject>
#include <QThreadPool>

namespace das {

class PlanSession;

/// Runs the sandbox, a trial cluster on this computer (see sandbox/sandbox.h), in the background.
/// The sandbox stops when the user switches to another plan, or when the session ends.
class SandboxRun : public QObject {
    Q_OBJECT

public:
    enum class State : quint8 {
        Stopped,
        Starting,
        Failed,
        Ready, ///< The servers are running, but their plan is not open in the wizard yet.
        Open,  ///< The servers are running, and the session has the sandbox's plan.
    };

    explicit SandboxRun(PlanSession &session);
    ~SandboxRun() override;

    /// Starts the trial cluster (sandbox) in `folder`. A new one has the sample pack.
    void start(const QString &folder);
    /// Opens the plan and passwords of the running trial cluster in the wizard.
    void openPlan();
    /// Asks the local trial cluster to stop, and returns without waiting for its servers to exit.
    void stop();

    State state() const { return m_state; }
    /// Returns a progress message while the trial cluster is starting, or an error message if it
    /// has failed to start.
    QString message() const { return m_statusMessage; }
    bool packContainsServer() const { return m_packContainsServer; }

signals:
    void changed();
    /// Emitted when the trial cluster's servers are running. The window then opens the cluster's
    /// plan by calling openPlan().
    void ready();

private:
    void runInThread(QPromise<void> &promise, int runId, const QString &folder);
    void setState(State state, const QString &message = {});

    PlanSession &m_session;
    State m_state = State::Stopped;
    QString m_statusMessage;
    QString m_planFile;
    Secrets m_secrets;
    bool m_packContainsServer = false;
    /// A counter that is incremented each time the trial cluster stops. A worker thread tags its
    /// progress reports with this number, so that late reports from an earlier run can be ignored.
    int m_currentRunId = 0;
    QFuture<void> m_run;
    /// Runs the trial cluster. The pool has only one thread, so that a new trial cluster cannot
    /// start before the previous one has stopped.
    QThreadPool m_threadPool;
};

} // namespace das
