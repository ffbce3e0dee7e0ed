#pragma once

#include "base/pack/homeinmemory.h"
#include "operate/ssh/lastingshell.h"
#include "operate/ssh/sshtransport.h"
#include "operate/status/clusterstate.h"
#include "operate/status/remotelog.h"
#include "operate/status/serviceobserver.h"
#include "setup/change/deploymentinput.h"
#include "setup/script/operatescript.h"

#include <map>

namespace das {

/// Returns true if the address of each node belongs to this computer.
bool areAllNodeAddressesLocal(const ClusterPlan &plan);

/// Returns the SSH settings from the `ssh` section of the plan.
SshAccess sshAccessFromPlan(const ClusterPlan &plan);

/// The exit code and output of one invocation of the script of resources/node/operate/ on a node.
struct NodeOutput {
    /// Set if the script could not be run or has exited with an error.
    std::optional<NodeFailure> failure = {};
    int exitCode = -1; ///< The exit code, or -1 if the script did not finish.
    QByteArray output = {};
    bool wasConnectionLost = false; ///< True if the connection ended after the command had begun.
};

/// Selects what the script may change.
enum class HostScope : quint8 {
    Files,   ///< The script changes nothing outside the installation folder.
    Servers, ///< The script may also start and stop the server, but does not set up the host.
    Host,    ///< The script also maintains the hosts file and the service, if the plan allows that.
};

/// Describes how the nodes are reached.
struct NodeAccess {
    SshAccess access = {};
    /// True if the nodes are in folders on this computer, so that SSH is not used.
    bool isLocal = false;
    HostScope scope = HostScope::Servers;
    SignInCallbacks signIn = {};
    /// Returns true to stop. Any thread may call it.
    CancelCheck isCancelled = [] { return false; };
    /// True if the user consents to closed event ports, even if the plan does not say so.
    bool closesEventPorts = false;
};

/// One invocation of the script of resources/node/operate/: the node to run it on, and its
/// arguments.
struct NodeCommandLine {
    QString node;
    QStringList arguments;  ///< The name of the command, followed by its options.
    QByteArray bundle = {}; ///< The bundle that the command installs, as a tar archive, if any.
    std::optional<InputStream> pack = {}; ///< The product pack to unpack first, as a tar archive.
    QByteArray input = {}; ///< The standard input of a command that gets neither files nor a pack.
};

/// The files that a node has sent, or the reason why it has not.
using SentFiles = tl::expected<HomeInMemory, NodeFailure>;

/// Runs that script on the nodes, either over SSH or on this computer, and reads their state from
/// its output. `input` must outlive the object.
class NodeClient {
public:
    NodeClient(const DeploymentInput &input, NodeAccess access);

    /// Registers a node that is no longer in the plan, under the name KnownNode::displayName().
    void addFormerNode(const KnownNode &node);
    /// Returns the node with that ID or display name, which must exist.
    NodePlan node(const QString &name) const { return m_nodes.value(name); }

    /// Returns the current state of each of `nodes` for monitoring. Unlike inspect(), it does not
    /// wait for a restart in progress to finish, and it leaves NodeState::members empty.
    QList<NodeState> observe(const QStringList &nodes);
    /// Returns true if the servers in `state`, which observe() has returned, are known to be still
    /// running, and their logs show nothing of importance since. This costs the hosts much less
    /// than observe(). It does not use sudo, so it skips a log that the SSH user cannot read.
    bool areServersUnchanged(const ClusterState &state);
    /// Returns the nodes that were reached in `state`, in the order in which they ask a service.
    QList<ObservingNode> observingNodes(const ClusterState &state);
    /// Asks the services of the plan, from the hosts of observingNodes().
    QList<ServiceState> observeServices(const ClusterState &state);
    /// Asks the Spark master of each running server in `state`, and sets NodeState::sparkMaster.
    void observeSpark(ClusterState &state);
    /// Returns the state of each of `nodes` for planning a deployment. If a server is being
    /// restarted, the function first waits for the restart to finish. Unless only files are in
    /// scope, a node has a failure if it is found in another folder than the plan names.
    QList<NodeState> inspect(const QStringList &nodes);
    /// Waits until all of `nodes` have joined the cluster, or until the timeout expires. The joins
    /// are read from the server log of the running node `observerNode`, whose state is returned.
    NodeState waitUntilJoined(const QString &observerNode, const QStringList &nodes);
    /// Reads the real files of each of `nodes` into memory, in parallel, and returns them in the
    /// same order.
    QList<SentFiles> readFiles(const QStringList &nodes, const FileSelection &selection = {});
    /// Runs each command of the script of resources/node/operate/ on its node, in parallel, and
    /// returns the results in the same order.
    QList<NodeOutput> run(const QList<NodeCommandLine> &commands);
    /// Runs the commands like run(), but ignores a request to cancel.
    QList<NodeOutput> runUncancellable(const QList<NodeCommandLine> &commands);

private:
    QString installationFolder(const QString &name) const;
    QStringList commonArguments(const QString &name) const;
    HostCommand nodeScriptCommand(const NodeCommandLine &command);
    HostCommand hostCommand(const QString &name, const QByteArray &text,
                            const QStringList &arguments) const;
    QList<NodeOutput> runScripts(const QList<HostCommand> &commands);
    QList<NodeState> queryNodeStates(const QStringList &nodes, const QStringList &options);
    NodeState parseStatusOutput(const QString &name, const NodeOutput &result);

    const DeploymentInput &m_input;
    NodeAccess m_access;
    std::unique_ptr<Transport> m_transport;
    std::map<QString, LastingShell> m_shellByHost;
    NodeNeeds m_needs;
    QHash<QString, NodePlan> m_nodes;
    QHash<QString, bool> m_areRolesSetInStartScriptByNode;
    QHash<QString, RemoteLog> m_serverLogByNode;
    ServiceObserver m_serviceObserver;
};

} // namespace das
