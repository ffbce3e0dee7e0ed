#pragma once

#include "deploy/deployment.h"
#include "page/clustertasks.h"
#include "review/reviewdiffs.h"

namespace das {

class PlanPage;
class PlanSession;

/// Asks the nodes of the open plan over SSH, and changes nothing. It checks the hosts as `das-setup
/// deploy --check` does, or reviews a deployment as `--dry-run` does. The result is discarded when
/// the plan or the nodes change.
class NodeCheck : public QObject {
    Q_OBJECT

public:
    /// The states after Passed name the first thing that the user must resolve.
    enum class State : quint8 {
        NotAsked,
        Running,
        Passed,
        UnknownHostKeys,
        Unreachable,
        UnsuitableJava,
        HostErrors,
        FailedLocally
    };

    NodeCheck(PlanSession &session, PlanPage &page);

    /// Returns true if the plan says how to reach its nodes.
    bool canConnect() const;
    /// Starts a run of the kind Check or DryRun, and adds the sign-in to `request`. A host whose
    /// key is unknown gets no credentials before applyRemedy() was called.
    void start(const RunRequest &request);
    void invalidate();
    /// Trusts the unknown host keys or enters the proposed JDK in the plan, if that is what the
    /// result asks for. The result is discarded in any case.
    void applyRemedy();

    State state() const { return m_state; }
    const DeploymentResult &result() const { return m_result; }
    /// Returns the diffs of the result's review.
    const ReviewDiffs &diffs() const { return m_diffs; }
    /// Returns the JDK that the check proposes for each node whose Java is unsuitable, by node ID.
    QMap<QString, QString> proposedJavaFolders() const;

signals:
    void changed();

private:
    void finish(const DeploymentResult &result, const ReviewDiffs &diffs);
    State stateOfResult() const;

    PlanSession &m_session;
    State m_state = State::NotAsked;
    DeploymentResult m_result;
    ReviewDiffs m_diffs;
    QStringList m_trustedHostKeys;
    /// This member is declared last so that its worker threads end before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
