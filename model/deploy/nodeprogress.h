#pragma once

#include "cluster/clusterstate.h"

namespace das {

struct Announcement;

/// The last step that a node has completed. A deployment goes from Waiting to Joined. An undo ends
/// with Restored, and a node that the plan no longer has ends with Removed.
enum class DeploymentStep : quint8 {
    Waiting,
    Reached,
    Configured,
    Starting, ///< The first server has opened its cluster port, and the others may start.
    Started,
    Joined,
    Restored,
    Removed
};

/// The progress of one node during a deployment. All texts are translated.
struct NodeProgress {
    QString node = {};
    /// The position in the start order, from 1. Nodes of one group start together. It is 0 if the
    /// server is left as it is.
    int group = 0;
    DeploymentStep step = DeploymentStep::Waiting;
    QString activity = {}; ///< The action that is in progress. Empty if the node is idle.
    bool hasFailed = false;
    bool hasChangedFiles = false;
    QString plannedAction = {}; ///< The next action and its reason. Empty in a first deployment.
    QString message = {};       ///< The latest result, or the cause of the failure.
    QString remedy = {};        ///< The advice for correcting the failure. It may be empty.
    QStringList details = {};   ///< The end of the server's log, or the results of the host check.
    QString newHostKey = {};    ///< The fingerprint of a host key that the user has not trusted.

    bool isBusy() const { return !activity.isEmpty(); }
    bool hasNewHostKey() const { return !newHostKey.isEmpty(); }
    /// Marks the node as failed. If the log lines in `details` contain a recognized server error,
    /// that error is reported as the cause instead of `failure`.
    void fail(const NodeFailure &failure);
    bool operator==(const NodeProgress &) const = default;
};

/// Returns the nodes of `plan` in start order, before anything has happened.
QList<NodeProgress> initialProgress(const ClusterPlan &plan);

/// Sorts `nodes` into the deployment order given by `announcements`, the planned action of each
/// node. Adds an entry for each announced node that `nodes` lacks.
void applyAnnouncements(QList<NodeProgress> &nodes, const QList<Announcement> &announcements);

} // namespace das
