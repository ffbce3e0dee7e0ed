#pragma once

#include "setup/script/nodeinstallation.h"

namespace das {

/// A message that tells the user what a deployment will do with a node.
struct PlannedActionMessage {
    QString node;
    /// The node's position in the deployment order, starting at 1. The value is 0 if the deployment
    /// neither starts nor stops the node's server.
    int positionInDeploymentOrder = 0;
    QString text;
};

/// The last step that a node has completed. A deployment goes from Waiting to Joined. An undo ends
/// with Restored, and a node that the plan no longer has ends with Removed.
enum class DeploymentStep : quint8 {
    Waiting,
    Reached,
    Configured,
    /// The cluster's first server is still starting, but its cluster port is open, so the other
    /// servers can be started.
    Starting,
    Started,
    Joined,
    Restored,
    Removed,
    Stopped, ///< The server has stopped because the user asked for that.
};

/// The progress of one node during a deployment. All texts are translated.
struct NodeProgress {
    QString node = {};
    /// The node's position in the start order, beginning at 1. Nodes with the same number start
    /// together. It is 0 if the deployment does not start the server.
    int group = 0;
    DeploymentStep step = DeploymentStep::Waiting;
    QString activity = {}; ///< The action that is in progress. Empty if the node is idle.
    bool hasFailed = false;
    bool hasChangedFiles = false;
    QString plannedAction = {}; ///< The next action and its reason. Empty in a first deployment.
    QString message = {};       ///< The latest result, or the cause of the failure.
    QString remedy = {};        ///< The advice for correcting the failure. It may be empty.
    QStringList details = {};   ///< The end of the server's log, or the results of the host check.
    QStringList warnings = {};  ///< The warnings of the host check. They are not translated.
    QStringList checkErrors = {};  ///< The errors of a check that can find several of them.
    bool dependsOnSshUser = false; ///< True if the failure is that ssh or sudo refused the user.

    bool isBusy() const { return !activity.isEmpty(); }
    bool isUnreachable() const { return hasFailed && step == DeploymentStep::Waiting; }
    /// Marks the node as failed, and sets the members `message` and `remedy` from `failure`.
    void fail(const NodeFailure &failure);
    bool operator==(const NodeProgress &) const = default;
};

/// Returns an initial progress entry for each node of `plan`, in the order in which the nodes
/// start.
QList<NodeProgress> initialProgress(const ClusterPlan &plan);

/// Sorts `nodes` into the order of `plannedActionMessages`, which describe what the deployment will
/// do with each node. A node that has a message but is missing from `nodes` is added.
void applyPlannedActions(QList<NodeProgress> &nodes,
                         const QList<PlannedActionMessage> &plannedActionMessages);

} // namespace das
