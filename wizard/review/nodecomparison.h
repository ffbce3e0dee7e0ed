#pragma once

#include "deploy/review.h"
#include "page/clustertasks.h"
#include "review/changesjob.h"

namespace das {

struct DeploymentResult;

/// Compares the open plan with its nodes over SSH, as `das-setup diff` does. It changes nothing.
class NodeComparison : public QObject {
    Q_OBJECT

public:
    enum class State : quint8 { NotAsked, Running, Ready, Failed };

    NodeComparison(PlanSession &session, PlanPage &page);

    /// Returns true if the plan has no errors, and has nodes that may be deployed and need SSH.
    bool isPossible() const;
    /// Returns true if update() signs in: the plan is known to be deployed, or the user has already
    /// asked for a comparison. Otherwise, failed sign-ins could trigger security alerts.
    bool isAutomatic() const;
    /// Starts the comparison if it is possible and automatic, and has no current result.
    void update();
    /// Compares again, because the user has asked for that.
    void request();
    /// Discards the result. Call this when the plan or the nodes may have changed.
    void invalidate();

    State state() const { return m_state; }
    /// Returns what was observed. It is empty unless the state is Ready.
    const Review &review() const { return m_review; }
    /// Returns the diffs of review().
    const ClusterPreview &preview() const { return m_preview; }
    /// Returns why the nodes could not be compared. Valid if the state is Failed.
    const QString &failureText() const { return m_failureText; }

signals:
    void changed();

private:
    void finish(const DeploymentResult &result, const ClusterPreview &preview);

    PlanSession &m_session;
    State m_state = State::NotAsked;
    bool m_wasRequested = false;
    Review m_review;
    ClusterPreview m_preview;
    QString m_failureText;
    /// This member is declared last so that its worker threads end before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
