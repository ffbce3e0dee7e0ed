#pragma once

#include "deploy/deployment.h"
#include "deploy/deploytarget.h"

#include <QFutureWatcher>

namespace das {

/// A server takes about a minute, and not all of a group start at once.
inline constexpr int kMinutesPerGroup = 3;

/// Looks from the nodes whether they are ready for a deployment, beside everything else; changes
/// nothing there.
class NodeCheckRun : public QObject {
    Q_OBJECT

public:
    explicit NodeCheckRun(QObject *parent = nullptr);
    ~NodeCheckRun() override;

    /// Drops what was seen of another plan or access. Connects only if the user has asked for it
    /// since the last call: a failed sign-in can raise an alarm.
    void follow(const ClusterWork &work, const SshAccess &access);
    /// What was seen is out of date.
    void forget();
    /// The next follow() looks at all nodes.
    void ask();

    /// As far as it is seen.
    const QList<NodeProgress> &nodes() const { return m_nodes; }
    /// Why nothing can be deployed yet; empty: it can.
    QString reasonNotReady() const;
    /// How many nodes lack something that a deployment does not bring.
    int countNotReady() const;
    DeployMessage message() const;

    /// Leaves out the nodes that cannot be reached; the next follow() looks again.
    void leaveOut();
    const QStringList &leftOut() const { return m_leftOut; }
    /// Trusts the hosts that SSH does not know yet; the next follow() looks again.
    void acceptKeys();
    bool hasNewKeys() const { return std::ranges::any_of(m_nodes, &NodeProgress::hasNewHostKey); }
    /// Returns options with the user's decisions so far: the trusted host keys and the skipped
    /// nodes. Any other host key is declined, and appears in NodeProgress::newHostKey.
    DeploymentOptions optionsFor(DeploymentKind kind, const SshAccess &access) const;

signals:
    void changed();

private:
    int countNotReached() const;
    DeployMessage allReady() const;

    ClusterPlan m_plan;
    std::optional<SshAccess> m_access;
    QList<NodeProgress> m_nodes;
    QStringList m_acceptedKeys;
    QStringList m_leftOut;
    bool m_isAsked = false;
    bool m_isBegun = false; ///< for m_plan and m_access
    QString m_failure;      ///< why it could not look
    QFutureWatcher<Result<DeploymentResult>> m_watcher;
};

} // namespace das
