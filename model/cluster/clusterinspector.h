#pragma once

#include "cluster/clusterstate.h"
#include "cluster/hostsettings.h"
#include "cluster/remotelog.h"
#include "export/nodescript.h"
#include "remote/sshtransport.h"
#include "work/deploymentinput.h"

namespace das {

/// Returns the SSH settings from the `ssh` section of the plan.
SshAccess sshAccessFromPlan(const ClusterPlan &plan);

/// The exit code and output of one invocation of the helper script node.sh on a node.
struct NodeOutput {
    /// Set if node.sh could not be run or has exited with an error.
    std::optional<NodeFailure> failure = {};
    int exitCode = -1; ///< The exit code, or -1 if node.sh did not finish.
    QByteArray output = {};
};

/// Converts the exit code and output of the helper script node.sh to a NodeOutput. If the script
/// failed without printing a reason, the last line of `otherErrors` becomes the reason.
NodeOutput parseNodeOutput(int exitCode, const QByteArray &output, const QString &otherErrors = {});

/// Runs a command on this computer as the current user, in the way that SshTransport runs it on a
/// host.
NodeOutput runOnThisComputer(const HostCommand &command, const CancelCheck &isCancelled);

/// One invocation of the helper script node.sh: the node to run it on, and its arguments.
struct NodeCommandLine {
    QString node;
    QStringList arguments; ///< The name of the command, followed by its options.
};

/// Queries the nodes by running the helper script node.sh on them, either over SSH or on this
/// computer. Unlike a deployment, it does not need Ansible. The constructor's arguments must
/// outlive the object.
class ClusterInspector {
public:
    ClusterInspector(const DeploymentInput &work, const HostSettings &settings, SshTransport &ssh,
                     CancelCheck isCancelled);

    /// Registers a node that is no longer in the plan, under the name KnownNode::displayName().
    void addFormerNode(const KnownNode &node);
    /// Records that `node` was earlier installed in the folder `home`. The helper script node.sh
    /// looks in that folder if it cannot find the node's installation otherwise.
    void setPreviousInstallationFolder(const QString &node, const QString &home)
    {
        m_previousFolderByNode[node] = home;
    }
    /// Returns the node with that ID or display name, which must exist.
    NodePlan node(const QString &name) const { return m_nodes.value(name); }

    /// Returns the current state of each of `nodes` for monitoring. Unlike inspect(), it does not
    /// wait for a restart in progress to finish, and it leaves NodeState::members empty.
    QList<NodeState> observe(const QStringList &nodes);
    /// Returns the state of each of `nodes` for planning a deployment. If a server is being
    /// restarted, the function first waits for the restart to finish.
    QList<NodeState> inspect(const QStringList &nodes);
    /// Waits until all of `nodes` have joined the cluster, or until the timeout expires. The joins
    /// are read from the server log of the running node `observerNode`, whose state is returned.
    NodeState waitUntilJoined(const QString &observerNode, const QStringList &nodes);
    /// Downloads a copy of the configuration files from each node. Passwords are masked unless
    /// `includeSecrets` is true. If `salt` is not empty, the copy includes salted hashes of the
    /// passwords, so that changed passwords can be detected.
    QList<NodeOutput> takeSnapshots(const QStringList &nodes, const QByteArray &salt,
                                    bool includeSecrets = false);
    /// Runs each command of the helper script node.sh on its node, in parallel, and returns the
    /// results in the same order. commonArguments() is added to each command.
    QList<NodeOutput> run(const QList<NodeCommandLine> &commands);
    /// Runs the commands like run(), but ignores a request to cancel.
    QList<NodeOutput> runUncancellable(const QList<NodeCommandLine> &commands);

    /// Returns the arguments that every node.sh command for the node `name` needs. The last one is
    /// the installation folder.
    QStringList commonArguments(const QString &name) const;
    /// Generates the shell script node.sh for the node `name`, with `changes` as the files to
    /// install.
    QByteArray script(const QString &name, const NodeChanges &changes);
    /// Generates the shell script node.sh for the node `name`. This overload makes a shorter script
    /// by leaving out the subcommands `install` and `snapshot`.
    QByteArray script(const QString &name);

private:
    HostCommand remoteCommand(const QString &name, const QByteArray &text,
                              const QStringList &arguments) const;
    QList<NodeOutput> runScripts(const QList<HostCommand> &commands);
    QList<NodeState> queryNodeStates(const QStringList &nodes, const QStringList &options);
    NodeState parseStatusOutput(const QString &name, const NodeOutput &result);

    const DeploymentInput &m_work;
    const HostSettings &m_settings;
    SshTransport &m_ssh;
    CancelCheck m_isCancelled;
    NodeScripts m_scripts;
    FileHashCache m_fileHashCache;
    QHash<QString, NodePlan> m_nodes;
    QHash<QString, QString> m_ansibleHostNameByNode;
    QHash<QString, QString> m_previousFolderByNode;
    /// The installation folder that the last inspection found, by node ID.
    QHash<QString, QString> m_currentFolderByNode;
    QHash<QString, NodeChanges> m_predictedStartScriptChangesByNode;
    QHash<QString, QByteArray> m_scriptCache;
    QHash<QString, RemoteLog> m_serverLogByNode;
};

} // namespace das
