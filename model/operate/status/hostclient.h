#pragma once

#include "operate/ssh/lastingshell.h"
#include "operate/ssh/sshtransport.h"
#include "operate/status/clusterstate.h"
#include "operate/status/remotelog.h"
#include "operate/status/serviceobserver.h"
#include "setup/output/nodeneeds.h"
#include "setup/script/nodeclient.h"

#include <map>
#include <optional>

namespace das {

/// Returns true if the address of each node belongs to this computer.
bool areAllNodeAddressesLocal(const ClusterPlan &plan);

/// Returns the SSH settings from the `ssh` section of the plan.
SshAccess sshAccessFromPlan(const ClusterPlan &plan);

/// Describes how the nodes are reached.
struct NodeAccess {
    SshAccess access = {};
    /// True if the servers run on this computer, so that SSH is not used.
    bool isLocal = false;
    /// True to let the script also maintain the hosts file and the service, if the plan allows
    /// that.
    bool managesHost = false;
    SignInCallbacks signIn = {};
    /// Returns true to stop. Any thread may call it.
    CancelCheck isCancelled = [] { return false; };
};

/// Runs the script of resources/node/operate/ on the hosts of the nodes, and observes their
/// servers. `input` must outlive the object.
class HostClient final : public NodeClient {
public:
    using PreparedCommand = std::function<NodeOutput(const CancelCheck &)>;

    HostClient(const DeploymentInput &input, NodeAccess access);

    /// Registers a node that is no longer in the plan, under the name KnownNode::displayName().
    void addFormerNode(const KnownNode &node);
    /// Makes later commands close `ports` of the node `name` together with those of the plan.
    void setOtherEventPorts(const QString &name, const QStringList &ports)
    {
        m_otherEventPortsByNode.insert(name, ports);
    }

    /// Returns the current state of each of `nodes` for monitoring. Unlike inspect(), it does not
    /// wait for a restart in progress to finish, and it leaves the members, the other
    /// folder and the folder's ID empty.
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
    /// restarted, the function first waits for the restart to finish. A node has a failure if it
    /// is found in another folder than the plan names.
    QList<NodeState> inspect(const QStringList &nodes);
    /// Waits until all of `nodes` have joined the cluster, or until the timeout expires. The joins
    /// are read from the server log of the running node `observerNode`, whose state is returned.
    NodeState waitUntilJoined(const QString &observerNode, const QStringList &nodes);
    /// Returns a function that runs the script's `command` on the node `name`, which must have been
    /// reached. Any thread may call it while this object exists.
    PreparedCommand prepare(const QString &name, const QString &command,
                            std::chrono::seconds timeout);

private:
    ScriptCall scriptOf(const QString &name) const override;
    QList<NodeOutput> execute(const QList<ScriptCall> &calls,
                              const CancelCheck &isCancelled) override;
    HostCommand hostCommandOf(const ScriptCall &call) const;
    /// Returns the result of SshTransport::bashCommandLine() for the host of the node `name`, or an
    /// empty list if the nodes are on this computer.
    QStringList bashCommandLine(const QString &name);
    QList<NodeState> queryNodeStates(const QStringList &nodes, const QStringList &options);
    NodeState stateOf(const QString &name, const NodeOutput &result);

    NodeAccess m_access;
    std::optional<SshTransport> m_ssh; ///< Unset if the nodes are on this computer.
    const NodeNeeds m_needs;
    QHash<QString, bool> m_areRolesSetInStartScriptByNode;
    QHash<QString, QStringList> m_otherEventPortsByNode;
    std::map<QString, LastingShell> m_shellByHost;
    QHash<QString, RemoteLog> m_serverLogByNode;
    ServiceObserver m_serviceObserver;
};

} // namespace das
