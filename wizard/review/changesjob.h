#pragma once

#include "change/linediff.h"
#include "change/nodepasswords.h"
#include "deploy/offlinecomparison.h"
#include "support/result.h"

#include <QFuture>
#include <QList>

namespace das {

struct Review;

/// The change that the next deployment will make to one file, and the diff that shows it.
struct FilePreview {
    FileChange change;
    FileDiff maskedDiff;  ///< The diff with masked passwords.
    QString unmaskedDiff; ///< The unified diff with visible passwords.
};

/// The changes that the next deployment will make to the files of one node.
struct NodePreview {
    QString nodeId;
    /// The files with which an offline comparison has compared the plan.
    DiffBaseline baseline = DiffBaseline::OriginalFiles;
    QList<FilePreview> files;
    QString refusalReason; ///< The reason why the changes cannot be deployed, if there is one.
    /// The node's old and new installation folder, if the deployment will change that folder.
    std::optional<FolderMove> move = {};
    /// The settings that differ from the plan that the node has stored, in an offline comparison.
    QList<SettingChange> settings = {};
    std::optional<StartCommandChange> startCommand = {};

    bool changesStartCommand() const { return startCommand && startCommand->isCertain(); }
};

/// The changes that the next deployment will make to each node, in the order of the plan.
///
/// An offline comparison reads the current files from the node's
/// installation folder on this computer, from an imported copy, or from the product zip. A node is
/// omitted if none of the three is available.
struct ClusterPreview {
    QList<NodePreview> nodes;
    /// The passwords that were used to compute this preview.
    DeploymentPasswords passwords;
    /// The passwords to use when creating node bundles. They are kept separately, because
    /// ClusterPreview::passwords are chosen for the installation folders on this computer.
    DeploymentPasswords passwordsForNodeBundles;

    int fileCount() const;
    int changedNodeCount() const;
    int relocatedNodeCount() const;
    bool hasChanges() const;
    int lineCount() const; ///< Returns the number of added and removed lines.
};

/// Returns the diffs of what a run has observed on the nodes.
ClusterPreview previewOfReview(const Review &review);

/// Compares the plan with the files on this computer, in a worker thread.
///
/// The result is an error if a file of the product pack or of a node cannot be read or edited.
/// Cancelling the future stops the computation before the next node.
QFuture<Result<ClusterPreview>> computePreviewAsync(const DeploymentInput &deploymentInput);

} // namespace das
