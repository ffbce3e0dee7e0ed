#include "review/changesjob.h"

#include "document/secretvalues.h"
#include "session/plansession.h"
#include "work/planpaths.h"

#include <QFileInfo>
#include <QtConcurrentRun>

#include <algorithm>

namespace das {

namespace {

/// Returns a function that computes the file diffs of one node and appends them to `preview`. The
/// caller runs this function once for each node.
NodeTask createNodeDiffTask(ClusterPreview &preview, const ChangeReview &review)
{
    return [&preview, &review, maskedDiffs = NodeDiffCache(PasswordVisibility::Masked),
            unmaskedDiffs = NodeDiffCache(PasswordVisibility::Shown)](
               int index, const NodeChanges &changes,
               const CancelCheck & /*isCancelled*/) mutable -> Result<> {
        NodePreview node{
            changes.nodeId, review.baseline(index), {}, changes.refusalReason, review.move(index)};
        for (const FileChange &file : changes.files) {
            const FileDiff maskedDiff = maskedDiffs.cachedUnifiedDiff(changes.nodeId, file);
            const bool diffContainsPassword = maskedDiff.unified.contains(kMaskedPassword);
            node.files.append({file, maskedDiff,
                               diffContainsPassword
                                   ? unmaskedDiffs.cachedUnifiedDiff(changes.nodeId, file).unified
                                   : maskedDiff.unified});
        }
        preview.nodes.append(node);
        return {};
    };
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
    return review.run(createNodeDiffTask(preview, review), progress).map([&preview] {
        return preview;
    });
}

} // namespace

DeploymentInput deploymentInputFromSession(const PlanSession &session)
{
    DeploymentInput deploymentInput{session.plan(), session.secrets(),
                                    session.resolvePath(session.plan().source), session.profile(),
                                    session.filePath()};
    deploymentInput.unsavedPlanId = session.currentPlanId();
    resolvePlanPaths(deploymentInput.plan, session.filePath());
    return deploymentInput;
}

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
