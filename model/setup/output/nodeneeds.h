#pragma once

/// \file
/// Works out what each node needs of its host and of the other nodes. The record of a bundle, its
/// documents and the script of a deployment all take these values from here.

#include "base/plan/clusterplan.h"
#include "base/profile/ports.h"
#include "setup/change/changeset.h"
#include "setup/topology/connections.h"

namespace das {

/// A symbolic link that Spark needs on an analyzer (facts: spark, symbolic link).
struct SparkLink {
    QString path;
    /// True if the link leads to the server's folder, and false if to the installation folder. The
    /// two differ only in Enterprise Integrator.
    bool leadsToServer = false;

    QString kind() const { return leadsToServer ? u"server"_s : u"home"_s; }
};

/// Returns the numbers of the ports on which `node` receives events.
QStringList eventPortsOf(const PortAllocator &ports, const NodePlan &node);

/// NodeNeeds computes the values that all nodes of a plan share only once. It refers to the profile
/// and the plan, which must outlive it.
class NodeNeeds {
public:
    NodeNeeds(const ProductProfile &profile, const ClusterPlan &plan);

    const ProductProfile &profile() const { return m_profile; }
    const ClusterPlan &plan() const { return m_plan; }
    /// Returns the result of hostsFileLines(), without its last line break.
    const QString &hostsLines() const { return m_hostsLines; }
    /// Returns the external services to which every node connects.
    const QList<ExternalServer> &services() const { return m_services; }
    const QList<Connection> &connections() const { return m_connections; }
    /// Returns the position of `node` in the plan, by which connections() know it, or else -1.
    qsizetype indexOf(const NodePlan &node) const;
    const PortAllocator &ports() const { return m_ports; }

    QStringList eventPorts(const NodePlan &node) const { return eventPortsOf(m_ports, node); }
    /// Returns up to three nodes, of which one must run before the first start of `node`. The list
    /// is empty for the node that starts first.
    QList<NodePlan> earlierNodes(const NodePlan &node) const;
    /// Returns the node directly before `node` in the start order, or null for the first one.
    const NodePlan *previousNode(const NodePlan &node) const;
    QList<SparkLink> sparkLinks(const NodePlan &node) const;
    /// Returns the folder of the JDK that the plan names for `node`, or an empty string.
    QString javaHome(const NodePlan &node) const;
    /// Returns the beginnings of the Java versions on which the product runs, such as "1.7 1.8".
    QString javaVersions() const;
    /// Returns true if the unit of `node` keeps its event ports closed while the server starts.
    bool hasPortGuard(const NodePlan &node) const;
    /// Returns the umask with which the servers start, or an empty string for that of their user.
    QString umask() const;

private:
    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    PortAllocator m_ports;
    QList<Connection> m_connections;
    QList<ExternalServer> m_services;
    QList<NodePlan> m_nodesInStartOrder;
    QString m_hostsLines;
    QString m_preferredReceiverId;
};

} // namespace das
