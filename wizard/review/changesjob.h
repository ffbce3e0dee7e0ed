#pragma once

#include "change/linediff.h"
#include "change/nodepasswords.h"
#include "deploy/changereview.h"
#include "support/result.h"

#include <QFuture>
#include <QList>

namespace das {

/// The change that the next deployment will make to one file, and the diff that shows it.
struct FilePreview {
    FileChange change;
    FileDiff maskedDiff;  ///< The diff with masked passwords.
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
/// Computing a node's changes requires its current files. They are read from the node's
/// installation folder on this computer, from an imported copy, or from the product zip. A node is
/// omitted if none of the three is available.
struct ClusterPreview {
    QList<NodePreview> nodes;
    /// The passwords that were used to compute this preview.
    DeploymentPasswords passwords;
    /// The passwords to use when deploying over SSH or creating node bundles (zips for manual
    /// installation). They are kept separately, because ClusterPreview::passwords may also contain
    /// passwords that were read from installation folders on this computer.
    DeploymentPasswords passwordsForNodeBundles;

    int fileCount() const;
    int changedNodeCount() const;
    int relocatedNodeCount() const;
    bool hasChanges() const { return fileCount() > 0 || relocatedNodeCount() > 0; }
    int lineCount() const; ///< Returns the number of added and removed lines.
};

/// Computes in a worker thread which files the next deployment will change. `replacedPasswords`
/// names the passwords that the user wants to overwrite on the nodes.
///
/// The result is an error if a file of the product pack or of a node cannot be read or edited.
/// Cancelling the future stops the computation before the next node.
QFuture<Result<ClusterPreview>> computePreviewAsync(const DeploymentInput &deploymentInput,
                                                    const QStringList &replacedPasswords);

} // namespace das
