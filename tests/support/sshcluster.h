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

/// The sample cluster on this computer, with one SSH server for each node and with StandInJava in
/// place of the DAS servers. Requires root.
class SshCluster {
public:
    /// Creates the installation folders, SSH servers and sample pack, and saves the plan. `nodes`
    /// lists the node IDs to keep; an empty list keeps all seven nodes.
    void start(const QStringList &nodes = {});

    QString path(const QString &name) const { return m_folder.filePath(name); }
    void createFile(const QString &name, const QByteArray &bytes) const;
    /// Makes kServerUserName the owner of `folder`, so that the owner differs from the SSH user.
    static void chownToServerUser(const QString &folder);

    /// Starts an SSH server and creates a hosts file for an additional node.
    void addHost(const NodePlan &node);

    /// Enables the checks that a deployment runs on each host, and opens the ports of the plan's
    /// external services so that they are reachable. The test must first call
    /// NetworkSandbox::enter().
    void enableHostChecks();

    /// Returns the Ansible settings (settings.yml) for the simulated hosts, without SSH addresses.
    QByteArray settings() const;
    /// Writes settings.yml and an SSH configuration that maps the plan's addresses to the servers.
    void writeAnsibleAndSshSettings() const;

    /// Returns a snapshot of the node's installation folder without the logs and the PID file.
    static Tree snapshotHome(const NodePlan &node);
    void snapshotHomes();
    /// Describes how the installation folders differ from their snapshots, and whether the hosts
    /// files or the Spark link changed. Returns an empty string if nothing changed.
    QString changesSinceSnapshot() const;

    StandInJava java;
    /// The Unix user that runs the servers. If this is empty, the SSH user runs them, which makes
    /// the tests three times faster.
    QByteArray owner = kServerUserName;
    ClusterPlan plan;
    std::list<SshServer> servers;
    QMap<QString, Tree> before; ///< The snapshots of the installation folders, keyed by node ID.

private:
    QTemporaryDir m_folder;
    QStringList m_nodeAddresses; ///< The IP addresses from the plan, in the order of `servers`.
    std::list<std::shared_ptr<QTcpServer>> m_fakeServiceListeners;
};

} // namespace das::test
