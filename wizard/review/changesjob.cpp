#include "review/changesjob.h"

#include "document/secretvalues.h"

#include <QFileInfo>
#include <QtConcurrentRun>

#include <algorithm>

namespace das {

namespace {

/// Returns the diffs of the node at `index` in `review`.
NodePreview createNodePreview(const ChangeReview &review, int index, const NodeChanges &changes)
{
    NodePreview node{
        changes.nodeId, review.baseline(index), {}, changes.refusalReason, review.move(index)};
    for (const FileChange &file : changes.files) {
        const FileDiff maskedDiff = unifiedDiff(changes.nodeId, file, PasswordVisibility::Masked);
        const bool diffContainsPassword = maskedDiff.unified.contains(kMaskedPassword);
        node.files.append(
            {file, maskedDiff,
             diffContainsPassword
                 ? unifiedDiff(changes.nodeId, file, PasswordVisibility::Shown).unified
                 : maskedDiff.unified});
    }
    return node;
}

Result<ClusterPreview> computeClusterPreview(DeploymentInput deploymentInput,
                                             const QStringList &replacedPasswords,
                                             const ProgressCallback &progress)
{
    const bool productPackExists = QFileInfo::exists(deploymentInput.source);
    const auto createChangeReview = [&] {
        ChangeReview review(deploymentInput, replacedPasswords);
        if (!productPackExists)
            review.selectNodesWithLocalFiles();
        return review;
    };
    ClusterPreview preview;
    preview.passwords = selectDeploymentPasswords(deploymentInput, createChangeReview().sources(),
                                                  replacedPasswords);
    preview.passwordsForNodeBundles =
        productPackExists
            ? selectDeploymentPasswords(deploymentInput, nodeSourcesForBundles(deploymentInput),
                                        replacedPasswords)
            : preview.passwords;
    deploymentInput.secrets = preview.passwords.secrets;
    const ChangeReview review = createChangeReview();
    const auto addNode = [&](int index, const NodeChanges &changes,
                             const CancelCheck & /*isCancelled*/) {
        preview.nodes.append(createNodePreview(review, index, changes));
        return Result<>();
    };
    return review.run(addNode, progress).map([&preview] { return preview; });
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

int ClusterPreview::lineCount() const
{
    int count = 0;
    for (const NodePreview &node : nodes) {
        for (const FilePreview &file : node.files)
            count += file.maskedDiff.addedLineCount + file.maskedDiff.removedLineCount;
    }
    return count;
}

QFuture<Result<ClusterPreview>> computePreviewAsync(const DeploymentInput &deploymentInput,
                                                    const QStringList &replacedPasswords)
{
    return QtConcurrent::run(
        [deploymentInput, replacedPasswords](QPromise<Result<ClusterPreview>> &promise) {
            promise.addResult(
                computeClusterPreview(deploymentInput, replacedPasswords,
                                      [&promise](int /*node*/) { return !promise.isCanceled(); }));
        });
}

} // namespace das
