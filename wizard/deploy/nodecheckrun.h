#pragma once

#include "deploy/deployment.h"
#include "deploy/deploytarget.h"

#include <QFutureWatcher>

namespace das {

/// A deployment starts the servers in groups, one group after another. This is the estimated time
/// for one group. It is longer than the minute that one server needs, because the servers of a
/// group do not all start at once.
inline constexpr int kStartMinutesPerServerGroup = 3;

/// Checks over SSH whether the nodes are ready for a deployment. The check runs in a worker thread
/// and changes nothing on the nodes.
class NodeCheckRun : public QObject {
    Q_OBJECT

public:
    explicit NodeCheckRun(QObject *parent = nullptr);
    ~NodeCheckRun() override;

    /// Discards the results of the node check if the plan or the SSH settings have changed. Starts
    /// a new check only if requestCheck() was called. The check never starts by itself, because
    /// failed SSH sign-ins could trigger security alerts on the hosts.
    void update(const DeploymentInput &work, const SshAccess &access);
    /// Marks the results as outdated, so that the next update() discards them.
    void discardResults();
    /// Makes the next update() check all nodes, including the skipped ones.
    void requestCheck();

    /// Returns the state of each node as far as it has been checked.
    const QList<NodeProgress> &nodes() const { return m_nodes; }
    /// Returns the risks that the check has found on the hosts.
    const QList<Risk> &hostRisks() const { return m_hostRisks; }
    /// Returns why the deployment cannot start yet, or an empty string if it can.
    QString reasonNotReady() const;
    /// Returns the number of nodes that can be reached over SSH but have failed the readiness
    /// check. The user must fix these hosts, because the deployment cannot.
    int countNodesNotReady() const;
    int countUnreachableNodes() const;
    DeployMessage message() const;
    /// Returns the JDK that the check proposes for each node whose Java is unsuitable, by node ID.
    QMap<QString, QString> proposedJavaFolders() const;

    /// Skips the nodes that cannot be reached, and makes the next update() check again.
    void skipUnreachableNodes();
    const QStringList &skippedNodeIds() const { return m_skippedNodeIds; }
    /// Trusts the unknown host keys, and makes the next update() check again.
    void trustNewHostKeys();
    bool hasUnknownHostKeys() const
    {
        return std::ranges::any_of(m_nodes, &NodeProgress::hasNewHostKey);
    }
    /// Returns the options for a deployment, including the user's decisions during the node check:
    /// which SSH host keys to trust, and which nodes to skip. The deployment rejects any other
    /// unknown host key, and reports it in NodeProgress::newHostKey.
    DeploymentOptions createDeploymentOptions(DeploymentKind kind, const SshAccess &access) const;

signals:
    void changed();

private:
    DeployMessage allNodesReadyMessage() const;

    ClusterPlan m_plan;
    std::optional<SshAccess> m_access;
    QList<NodeProgress> m_nodes;
    QList<Risk> m_hostRisks;
    QStringList m_trustedHostKeys;
    QStringList m_skippedNodeIds;
    bool m_isCheckRequested = false;
    bool m_hasCheckStarted = false; ///< True if a check has been started for m_plan and m_access.
    QString m_failure;              ///< The reason why the check could not run. Empty if it ran.
    /// True until the result has arrived. The watcher stops running before its signal is delivered.
    bool m_isAwaitingResult = false;
    QFutureWatcher<Result<DeploymentResult>> m_watcher;
};

} // namespace das
