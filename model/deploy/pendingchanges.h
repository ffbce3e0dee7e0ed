#pragma once

#include "change/deploymentinput.h"
#include "cluster/clusterstate.h"
#include "deploy/startcommand.h"
#include "node/previoushome.h"

namespace das {

/// A file on a node that a deployment will change.
struct PendingFileChange {
    QString path;
    EditEffect effect = EditEffect::NeedsRestart;
    /// True if the change sets a new database password, but keeps the database user and URL.
    bool replacesPassword = false;
};

/// The difference between the plan and the observed state of one node.
struct PendingChanges {
    NodeChanges bundle; ///< The files to install. node.sh skips those that are already current.
    QList<PendingFileChange> files = {};
    std::optional<StartCommandChange> startCommand = {};
    /// True if the node lacks the cluster's ID, or has stored a plan with other settings or none.
    bool changesStoredPlan = false;
    std::optional<FolderMove> move = {}; ///< Set if the node moves to another installation folder.
    /// True if the administrator's password of a configured node changes.
    bool replacesAdminPassword = false;
    /// For a local folder, the paths of the files in which an edited value is overwritten.
    QStringList overwrittenPaths = {};

    /// The changes for display. They start from the node's current files, in which the passwords
    /// may be masked.
    QList<FileChange> displayedFiles = {};

    bool hasEffect(EditEffect effect) const;
    bool changesStartCommand() const { return startCommand && startCommand->isCertain(); }
};

/// The files that earlier deployments have written, relative to the product pack, by node ID.
using DeployedFilesByNode = QHash<QString, QList<FileChange>>;

/// Computes the files of each deployed node again, from its stored plan and from the pack, the
/// keystore and the passwords in `work`. Returns them only if every node has exactly these files.
/// That proves that a deployment which starts from the pack loses no password, key or edit.
std::optional<DeployedFilesByNode> reproduceDeployedFiles(const DeploymentInput &work,
                                                          const ClusterState &state);

/// Returns a copy of `work` in which the deployed nodes start from their own files, and each new
/// node from those of a deployed one. The nodes then keep their passwords, their key and their
/// edits, and this computer needs none of them.
DeploymentInput withDeployedFilesAsSource(DeploymentInput work, const ClusterState &state);

/// Returns the changes that turn the `deployed` files into the `planned` ones. Both are relative to
/// the product pack.
QList<FileChange> fileChangesSinceDeployment(const QList<FileChange> &deployed,
                                             QList<FileChange> planned);

/// Returns the IDs of the nodes whose configuration files must be downloaded before
/// pendingChanges() is called. For other nodes, the file hashes are enough. A download is needed if
/// files were edited by hand, if a running node will change, or if the plan is not based on a
/// product zip. Fails if the changes cannot be computed.
Result<QStringList> nodesNeedingSnapshots(const DeploymentInput &work, const ClusterState &state);

/// Returns a copy of `work` that specifies, for each node, the files to which the plan is applied.
/// A node that was imported or edited by hand starts from a copy of its own files, which is saved
/// in `folder`. Other nodes start from the product zip. Fails if a node has lost its configuration,
/// or needs a product zip that the plan does not name.
Result<DeploymentInput> withSourceFilesForNodes(DeploymentInput work, const ClusterState &state,
                                                const QString &folder);

/// Returns the pending changes of each plan node that `state` contains, in the order of the plan.
/// `work` is the result of withSourceFilesForNodes(). Fails if the changes cannot be computed.
Result<QList<PendingChanges>> pendingChanges(const DeploymentInput &work,
                                             const ClusterState &state);

} // namespace das
