#pragma once

#include "operate/ssh/hostaccess.h"
#include "operate/ssh/hostissues.h"
#include "setup/changes/reviewdiffs.h"
#include "setup/services/probescope.h"

namespace das {

/// Asks the nodes of the open plan over SSH, and changes nothing. It checks the hosts as `das-setup
/// deploy --check` does, or reviews a deployment as `--dry-run` does. The result is discarded when
/// the plan or the nodes change. The pages Nodes and Review share one instance.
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

    NodeCheck(PlanSession &session, HostAccess &access);

    /// Makes the check ask its questions in the window of `page`, and end with that page. Call this
    /// before the first run.
    void setPage(const PlanPage &page);

    /// Returns true if the plan says how to reach its nodes.
    bool canConnect() const;
    /// Starts `request`, which is a dry run, and adds the sign-in to `options`. A host whose
    /// key is unknown gets no credentials before the user has trusted that key.
    void startDryRun(const RunRequest &request, RolloutOptions options);
    /// Starts a run that only checks the hosts, if the plan says how to reach them.
    void checkHosts();
    /// Lets the next dry run sign in to the databases again, although they have refused a host.
    void forgetDatabaseRefusals() { m_databaseRefusals.clear(); }
    /// Discards the state and the result. hosts() stays as it is.
    void invalidate();
    /// Trusts the unknown host keys, or enters the proposed JDKs in the plan, and checks again.
    void applyRemedyAndCheckAgain(HostIssue::Remedy remedy);

    State state() const { return m_state; }
    /// Returns true unless the state is that of a dry run.
    bool needsDryRun() const { return m_state == State::NotAsked || !m_isDryRun; }
    const RolloutResult &result() const { return m_result; }
    /// Returns the diffs of the result's review.
    const ReviewDiffs &diffs() const { return m_diffs; }
    /// Returns what the last run has found on each host. A change of the plan discards result(),
    /// but keeps this list unless the change concerns the hosts.
    const QList<CheckedHost> &hosts() const { return m_hosts; }
    /// Returns what hosts() was before a change of the plan, until the next run. The user can thus
    /// resolve one issue after the other.
    const QList<CheckedHost> &outdatedHosts() const { return m_outdatedHosts; }
    QTime checkedAt() const { return m_checkedAt; }

signals:
    void changed();

private:
    RolloutOptions withTrustedHostKeys(RolloutOptions options) const;
    void start(const HostAccess::HostRun &run);
    void discardOutdatedResults();
    void discardAllResults();
    void finish(const RolloutResult &result, const ReviewDiffs &diffs);
    State stateOfResult() const;

    PlanSession &m_session;
    HostAccess &m_access;
    State m_state = State::NotAsked;
    bool m_isDryRun = false;
    QList<CheckedHost> m_hosts;
    QList<CheckedHost> m_outdatedHosts;
    ClusterPlan m_checkedPlan; ///< The plan for which m_hosts was found.
    QTime m_checkedAt;
    QMetaObject::Connection m_pageConnection;
    RolloutResult m_result;
    QList<PlannedSignIn> m_signIns; ///< The sign-ins to the databases in the latest run.
    QHash<QString, NodeFailure> m_databaseRefusals; ///< The responses to m_signIns, by node ID.
    ReviewDiffs m_diffs;
    QStringList m_trustedHostKeys;
    /// This member is declared last so that its worker threads end before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
