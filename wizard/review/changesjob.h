#pragma once

#include "change/linediff.h"
#include "deploy/changereview.h"
#include "support/result.h"
#include "work/nodepasswords.h"

#include <QFuture>
#include <QList>

namespace das {

class PlanSession;

/// Collects the input for a deployment from `session`: the plan, with its file paths made absolute,
/// and the passwords that the user has entered.
DeploymentInput sessionDeploymentInput(const PlanSession &session);

/// The change that the next deployment will make to one file, and the diff that shows it.
struct FilePreview {
    FileChange change;
    FileDiff masked;      ///< The diff with masked passwords.
    QString unmaskedDiff; ///< The unified diff with visible passwords.
};

/// The changes that the next deployment will make to the files of one node.
struct NodePreview {
    QString nodeId;
    DiffBaseline baseline = DiffBaseline::OriginalFiles;
    QList<FilePreview> files;
    QString refusalReason; ///< The reason why the changes cannot be deployed, if there is one.
    /// The node's old and new installation folder, if the deployment will change that folder.
    std::optional<FolderMove> move = {};
};

/// The changes that the next deployment will make to each node, in the order of the plan.
///
/// A node's changes are found by comparison with its installation folder on this computer, a saved
/// copy of its files, or the zip from WSO2. A node for which none of these exists is omitted.
struct ClusterPreview {
    QList<NodePreview> nodes;
    /// The passwords that were used to compute the file changes in `nodes`.
    DeploymentPasswords passwords;
    /// The passwords to use when creating node bundles (zips for manual installation) or deploying
    /// over SSH. They can differ from `passwords`, because bundles start from the zip from WSO2 or
    /// a saved copy of the node's files, not from an installation folder on this computer.
    DeploymentPasswords bundlePasswords;

    int fileCount() const;
    int changedNodeCount() const;
    int movingNodeCount() const;
    bool hasChanges() const { return fileCount() > 0 || movingNodeCount() > 0; }
    int lineCount() const; ///< Returns the number of added and removed lines.
};

/// Computes in a worker thread which files the next deployment will change. `replacedPasswords`
/// names the passwords for which the user's new value must overwrite the value on the nodes.
/// Cancelling the future stops the work before the next node.
QFuture<Result<ClusterPreview>> computePreviewAsync(const DeploymentInput &work,
                                                    const QStringList &replacedPasswords);

} // namespace das
