#pragma once

/// \file
/// Asks the servers around a running cluster whether they work. HostClient calls it for the
/// status and at the end of a deployment.

#include "base/plan/clusterplan.h"
#include "base/support/progresscallbacks.h"
#include "operate/status/servicestate.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QMutex>

#include <memory>
#include <optional>

namespace das {

class ServiceRequest;
struct ProbeError;

/// A node from whose host the services can be asked.
struct ObservingNode {
    QString id;
    /// A result of SshTransport::bashCommandLine(). It is empty if the node is on this computer.
    QStringList bashCommandLine = {};
    /// True to ask from this node even if a server has responded to another one, because the node
    /// has logged a failed connection.
    bool isSuspect = false;
};

/// Observes the databases, ZooKeeper, HBase, HDFS and Subversion of a plan with the pings of
/// services/pings.h. Use it from one thread only.
class ServiceObserver {
public:
    /// `isCancelled` is called in several threads.
    ServiceObserver(ClusterPlan plan, CancelCheck isCancelled);

    /// Returns the state of each server, which takes a few seconds if one does not respond.
    ///
    /// The first of `nodes` asks, and a second one confirms a failed connection. This computer asks
    /// only if no node can, and a server that it cannot reach is then unknown instead of down.
    QList<ServiceState> observe(const QList<ObservingNode> &nodes);

private:
    struct Target;

    QList<Target> databaseTargets() const;
    QList<Target> otherTargetsOfPlan() const;
    QList<ServiceState> observeHBase(const QList<ServiceState> &services);
    void observeDataNodes(const QList<ServiceState> &services);
    QList<ServiceState> askAll(const QList<Target> &targets);
    ServiceState ask(const Target &target);
    ServiceState askFromThisComputer(const Target &target);
    std::optional<ProbeError> ping(const Target &target, const ObservingNode &node);

    ClusterPlan m_plan;
    CancelCheck m_isCancelled;
    QList<ObservingNode> m_nodes;
    /// The DataNodes. A NameNode learns slowly of their state, so it is not asked every time.
    QList<ServiceState> m_dataNodes;
    QDeadlineTimer m_nextDataNodeObservation;
    QMutex m_waitingRequestsMutex;
    /// The requests to which a database has not responded yet. They are kept, and no others are
    /// made, because MySQL can count each abandoned one (facts: databases, blocked hosts).
    QHash<QStringList, std::shared_ptr<ServiceRequest>> m_waitingRequests;
};

} // namespace das
