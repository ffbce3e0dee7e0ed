#include "review/changesjob.h"

#include "deploy/review.h"
#include "document/secretvalues.h"

#include <QFileInfo>
#include <QtConcurrentRun>

#include <algorithm>

namespace das {

namespace {

QList<FilePreview> createFilePreviews(const QString &node, const QList<FileChange> &files)
{
    QList<FilePreview> previews;
    for (const FileChange &file : files) {
        const FileDiff maskedDiff = unifiedDiff(node, file, PasswordVisibility::Masked);
        const bool diffContainsPassword = maskedDiff.unified.contains(kMaskedPassword);
        previews.append({file, maskedDiff,
                         diffContainsPassword
                             ? unifiedDiff(node, file, PasswordVisibility::Shown).unified
                             : maskedDiff.unified});
    }
    return previews;
}

/// Returns the passwords for configuring the nodes from `sources`. Imported nodes keep their
/// administrator's password, unless the user wants to change it.
DeploymentPasswords choosePreviewPasswords(const DeploymentInput &input,
                                           const QList<NodeSource> &sources)
{
    DeploymentPasswords passwords =
        selectDeploymentPasswords(input, sources, input.newPasswordNames);
    if (!input.newPasswordNames.contains(kAdminPasswordName) && canNodesKeepAdminPassword(input)) {
        passwords.secrets.remove(kAdminPasswordName);
        passwords.missing.removeAll(kAdminPasswordName);
    }
    return passwords;
}

Result<ClusterPreview> computeClusterPreview(DeploymentInput deploymentInput,
                                             const ProgressCallback &progress)
{
    const bool productPackExists = QFileInfo::exists(deploymentInput.source);
    const auto createComparison = [&] {
        OfflineComparison comparison(deploymentInput);
        if (!productPackExists)
            comparison.selectNodesWithLocalFiles();
        return comparison;
    };
    ClusterPreview preview;
    preview.passwords = choosePreviewPasswords(deploymentInput, createComparison().sources());
    preview.passwordsForNodeBundles =
        productPackExists
            ? choosePreviewPasswords(deploymentInput, nodeSourcesForBundles(deploymentInput))
            : preview.passwords;
    deploymentInput.secrets = preview.passwords.secrets;
    const OfflineComparison comparison = createComparison();
    const auto addNode = [&](int index, const NodeChanges &changes,
                             const CancelCheck & /*isCancelled*/) {
        preview.nodes.append({changes.nodeId, comparison.baseline(index),
                              createFilePreviews(changes.nodeId, changes.files),
                              changes.refusalReason, comparison.move(index),
                              comparison.changedSettingsOfNode(index),
                              comparison.startCommandChange(index, changes)});
        return Result<>();
    };
    return comparison.run(addNode, progress).map([&preview] { return preview; });
}

} // namespace

int ClusterPreview::fileCount() const
{
    qsizetype count = 0;
    for (const NodePreview &node : nodes)
        count += node.files.size();
    return int(count);
}

int ClusterPreview::changedNodeCount() const
{
    return int(std::ranges::count_if(
        nodes, [](const NodePreview &node) { return !node.files.isEmpty(); }));
}

int ClusterPreview::relocatedNodeCount() const
{
    return int(std::ranges::count_if(
        nodes, [](const NodePreview &node) { return node.move.has_value(); }));
}

bool ClusterPreview::hasChanges() const
{
    return fileCount() > 0 || relocatedNodeCount() > 0 ||
           std::ranges::any_of(nodes, &NodePreview::changesStartCommand);
}

int ClusterPreview::lineCount() const
{
    int count = 0;
    for (const NodePreview &node : nodes) {
        for (const FilePreview &file : node.files)
            count += file.maskedDiff.addedLineCount + file.maskedDiff.removedLineCount;
    }
    return count;
}

ClusterPreview previewOfReview(const Review &review)
{
    ClusterPreview preview;
    for (const NodeProgress &progress : review.nodes) {
        const auto node = review.filesByNode.constFind(progress.node);
        if (node != review.filesByNode.constEnd())
            preview.nodes.append({.nodeId = progress.node,
                                  .files = createFilePreviews(progress.node, node->files),
                                  .refusalReason = {},
                                  .move = node->move,
                                  .startCommand = node->startCommand});
    }
    return preview;
}

QFuture<Result<ClusterPreview>> computePreviewAsync(const DeploymentInput &deploymentInput)
{
    return QtConcurrent::run([deploymentInput](QPromise<Result<ClusterPreview>> &promise) {
        promise.addResult(computeClusterPreview(
            deploymentInput, [&promise](int /*node*/) { return !promise.isCanceled(); }));
    });
}

} // namespace das
