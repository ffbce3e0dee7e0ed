#pragma once

#include "base/plan/clusterplan.h"
#include "support/faultserver.h"
#include "support/sshserver.h"
#include "support/sshwrapper.h"
#include "support/standinjava.h"
#include "support/treesnapshot.h"

#include <QMap>
#include <QTemporaryDir>

#include <list>
#include <map>
#include <optional>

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
    /// Makes kServerUserName the owner of `folder` and its contents. Aborts on failure.
    static void chownToServerUser(const QString &folder);

    /// Simulates the host of `node`: starts an SSH server and creates a file that plays the role of
    /// the host's /etc/hosts.
    void addHost(const NodePlan &node);
    /// Starts `server` as the SSH server of the host of the node `nodeId`.
    void startServer(SshServer &server, const QString &nodeId) const;

    /// Enables the host checks that run before a deployment. Listens on the ports of the plan's
    /// external services, except the database, so that the checks can connect to them. Call
    /// NetworkSandbox::enterNamespaces() first.
    void enablePreDeploymentChecks();

    /// Writes the file ssh_config, which redirects each node's address to the node's SSH server.
    void writeSshConfiguration() const;
    /// Makes ssh read the file ssh_config instead of the user's configuration.
    void useSshConfiguration();
    /// Returns the options of `das-setup COMMAND` that the simulated hosts need.
    QStringList optionsFor(const QString &command) const;

    /// Records the files in the node's installation folder for a later comparison. The logs, the
    /// PID file and empty folders, which an undo does not remove, are left out.
    static FolderSnapshot snapshotHome(const NodePlan &node);
    void snapshotHomes();
    /// Describes what has changed on the simulated hosts since snapshotHomes() was called. Returns
    /// an empty string if nothing has changed.
    QString changesSinceSnapshot() const;

    StandInJava java;
    ClusterPlan plan;
    std::list<SshServer> servers;
    /// The installation folders as snapshotHomes() recorded them, keyed by node ID.
    QMap<QString, FolderSnapshot> homeSnapshots;

private:
    QTemporaryDir m_folder;
    std::optional<SshWrapper> m_sshWrapper;
    /// The IP addresses of the nodes. The nth address belongs to the nth SSH server in `servers`.
    QStringList m_nodeAddresses;
    std::map<int, FaultServer> m_fakeServiceListeners; ///< The key is the port.
};

} // namespace das::test
