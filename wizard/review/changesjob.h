#pragma once

#include "change/linediff.h"
#include "deploy/changereview.h"
#include "support/result.h"
#include "work/nodepasswords.h"

#include <QFuture>
#include <QList>

namespace das {

class PlanSession;

/// Returns the session's plan, with absolute paths, and the passwords that the user has entered.
DeploymentInput sessionDeploymentInput(const PlanSession &session);

/// A pending change of one file, with its diff.
struct FilePreview {
    FileChange change;
    FileDiff masked;      ///< The diff with masked passwords.
    QString unmaskedDiff; ///< The unified diff with visible passwords.
};

/// The pending changes of one node.
struct NodePreview {
    QString nodeId;
    Baseline baseline = Baseline::OriginalFiles;
    QList<FilePreview> files;
    QString refusalReason; ///< The reason why the changes cannot be deployed, if there is one.
    std::optional<FolderMove> move = {}; ///< Set if the node moves to another installation folder.
};

/// The pending changes of the nodes, in plan order. If the product pack is missing, a node is
/// omitted unless it has a local folder or a saved copy of its files to compare with.
struct ClusterPreview {
    QList<NodePreview> nodes;
    DeploymentPasswords passwords; ///< The passwords from which `nodes` were computed.
    /// The passwords to write into node bundles and SSH deployments. They can differ from
    /// `passwords`, because these methods ignore the installation folders on this computer.
    DeploymentPasswords bundlePasswords;

    int fileCount() const;
    int changedNodeCount() const;
    int movingNodeCount() const;
    bool hasChanges() const { return fileCount() > 0 || movingNodeCount() > 0; }
    int lineCount() const; ///< Returns the number of added and removed lines.
};

/// Computes the preview in a worker thread. `replacedPasswords` names the entered passwords that
/// replace those of the nodes. Cancelling the future stops the work before the next node.
QFuture<Result<ClusterPreview>> computePreviewAsync(const DeploymentInput &work,
                                                    const QStringList &replacedPasswords);

} // namespace das
