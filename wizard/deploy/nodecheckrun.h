#pragma once

#include "deploy/deployment.h"
#include "deploy/deploytarget.h"

#include <QFutureWatcher>

namespace das {

/// The estimated time to start one group of servers. A server starts in about a minute, but the
/// servers of a group do not all start at once.
inline constexpr int kStartMinutesPerServerGroup = 3;

/// Checks over SSH whether the nodes are ready for a deployment. The check runs in a worker thread
/// and changes nothing on the nodes.
class NodeCheckRun : public QObject {
    Q_OBJECT

public:
    explicit NodeCheckRun(QObject *parent = nullptr);
    ~NodeCheckRun() override;

    /// Discards the results of the node check if the plan or the SSH settings have changed. Starts
    /// a new check only after requestCheck(): unrequested SSH sign-ins that fail could trigger
    /// security alerts on the hosts.
    void update(const DeploymentInput &work, const SshAccess &access);
    /// Marks the results as outdated, so that the next update() discards them.
    void discardResults();
    /// Makes the next update() check all nodes, including the skipped ones.
    void requestCheck();

    /// Returns the state of each node as far as it has been checked.
    const QList<NodeProgress> &nodes() const { return m_nodes; }
    /// Returns why the deployment cannot start yet, or an empty string if it can.
    QString reasonNotReady() const;
    /// Returns the number of reachable nodes that lack a prerequisite which the user must provide,
    /// because the deployment does not install it.
    int countNodesNotReady() const;
    DeployMessage message() const;

    /// Skips the nodes that cannot be reached, and makes the next update() check again.
    void skipUnreachableNodes();
    const QStringList &skippedNodeIds() const { return m_skippedNodeIds; }
    /// Trusts the unknown host keys, and makes the next update() check again.
    void trustNewHostKeys();
    bool hasUnknownHostKeys() const
    {
        return std::ranges::any_of(m_nodes, &NodeProgress::hasNewHostKey);
    }
    /// Returns deployment options that contain the host keys that the user has trusted and the
    /// nodes that the user has skipped. A deployment with these options rejects any other unknown
    /// host key, and reports it in NodeProgress::newHostKey.
    DeploymentOptions optionsFor(DeploymentKind kind, const SshAccess &access) const;

signals:
    void changed();

private:
    int countUnreachableNodes() const;
    DeployMessage allReadyMessage() const;

    ClusterPlan m_plan;
    std::optional<SshAccess> m_access;
    QList<NodeProgress> m_nodes;
    QStringList m_trustedHostKeys;
    QStringList m_skippedNodeIds;
    bool m_isCheckRequested = false;
    bool m_hasStarted = false; ///< True if a check has been started for m_plan and m_access.
    QString m_failure;         ///< The reason why the check could not run. Empty if it ran.
    QFutureWatcher<Result<DeploymentResult>> m_watcher;
};

} // namespace das
