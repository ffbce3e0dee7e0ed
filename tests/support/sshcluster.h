#pragma once

#include "plan/clusterplan.h"
#include "support/sshserver.h"
#include "support/standinjava.h"
#include "support/treesnapshot.h"

#include <QMap>
#include <QTemporaryDir>

#include <list>
#include <memory>

class QTcpServer;

namespace das::test {

/// The user that runs the simulated servers. This user exists on every Debian system.
inline constexpr char kServerUserName[] = "daemon";

/// Simulates the sample cluster on this computer. Each node has its own SSH server, and a fake
/// `java` program replaces the DAS server. Requires root.
class SshCluster {
public:
    /// Creates the installation folders, SSH servers and sample pack, and saves the plan. `nodes`
    /// lists the node IDs to keep; an empty list keeps all seven nodes.
    void start(const QStringList &nodes = {});

    QString path(const QString &name) const { return m_folder.filePath(name); }
    void createFile(const QString &name, const QByteArray &bytes) const;
    /// Gives `folder` to the Unix user that runs the servers, so that its owner is not the SSH
    /// user.
    static void chownToServerUser(const QString &folder);

    /// Starts an SSH server and creates a hosts file for an additional node.
    void addHost(const NodePlan &node);

    /// Enables the host checks that run before a deployment. Listens on the ports of the plan's
    /// external services, such as databases, so that the checks can connect to them. Call
    /// NetworkSandbox::enter() first.
    void enableHostChecks();

    /// Returns the Ansible settings (settings.yml) for the simulated hosts, without SSH addresses.
    QByteArray settings() const;
    /// Writes the Ansible settings and an SSH configuration that redirects each node's address to
    /// the node's local SSH server.
    void writeAnsibleAndSshSettings() const;

    /// Records the files in the node's installation folder for a later comparison. The logs and the
    /// PID file are left out.
    static Tree snapshotHome(const NodePlan &node);
    void snapshotHomes();
    /// Describes what has changed on the simulated hosts since snapshotHomes() was called. Returns
    /// an empty string if nothing has changed.
    QString changesSinceSnapshot() const;

    StandInJava java;
    /// The Unix user that runs the servers. If this is empty, the SSH user runs them, which makes
    /// the tests three times faster.
    QByteArray owner = kServerUserName;
    ClusterPlan plan;
    std::list<SshServer> servers;
    QMap<QString, Tree> before; ///< The contents of each installation folder, keyed by node ID.

private:
    QTemporaryDir m_folder;
    QStringList m_nodeAddresses; ///< The IP addresses from the plan, in the order of `servers`.
    std::list<std::shared_ptr<QTcpServer>> m_fakeServiceListeners;
};

} // namespace das::test
