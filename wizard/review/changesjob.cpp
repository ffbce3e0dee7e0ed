#include "review/changesjob.h"

#include "document/secretvalues.h"
#include "session/plansession.h"

#include <QFileInfo>
#include <QtConcurrentRun>

#include <algorithm>

namespace das {

namespace {

/// Returns the function that is run for each node to compute the diffs of the node's changed files.
/// The results are appended to `preview`.
NodeTask createNodeDiffTask(ClusterPreview &preview, const ChangeReview &review)
{
    return [&preview, &review, maskedDiffs = NodeDiffCache(PasswordVisibility::Masked),
            unmaskedDiffs = NodeDiffCache(PasswordVisibility::Shown)](
               int index, const NodeChanges &changes,
               const CancelCheck & /*isCancelled*/) mutable -> Result<JobCompletion> {
        NodePreview node{
            changes.nodeId, review.baseline(index), {}, changes.refusalReason, review.move(index)};
        for (const FileChange &file : changes.files) {
            const FileDiff masked = maskedDiffs.cachedUnifiedDiff(changes.nodeId, file);
            const bool diffContainsPassword = masked.unified.contains(kMaskedPassword);
            node.files.append({file, masked,
                               diffContainsPassword
                                   ? unmaskedDiffs.cachedUnifiedDiff(changes.nodeId, file).unified
                                   : masked.unified});
        }
        return [&preview, node] { preview.nodes.append(node); };
    };
}

Result<ClusterPreview> computeClusterPreview(DeploymentInput work,
                                             const QStringList &replacedPasswords,
                                             const ProgressCallback &progress)
{
    const bool productPackExists = QFileInfo::exists(work.source);
    const auto createChangeReview = [&] {
        ChangeReview review(work, replacedPasswords);
        if (!productPackExists)
            review.selectNodesWithLocalFiles();
        return review;
    };
    ClusterPreview preview;
    preview.passwords = choosePasswords(work, createChangeReview().sources(), replacedPasswords);
    preview.bundlePasswords = productPackExists
                                  ? choosePasswords(work, bundleSources(work), replacedPasswords)
                                  : preview.passwords;
    work.secrets = preview.passwords.secrets;
    const ChangeReview review = createChangeReview();
    return review.run([&] { return createNodeDiffTask(preview, review); }, progress)
        .map([&preview] { return preview; });
}

} // namespace

DeploymentInput sessionDeploymentInput(const PlanSession &session)
{
    DeploymentInput work{session.plan(), session.secrets(),
                         session.resolvePath(session.plan().source), session.profile(),
                         session.filePath()};
    work.draftId = session.openPlanId();
    for (DatabaseConnection &connection : work.plan.connections)
        connection.driverJar = session.resolvePath(connection.driverJar);
    for (QString &jar : work.plan.deploymentSync.clientJars)
        jar = session.resolvePath(jar);
    work.plan.ssh.keyFile = session.resolvePath(work.plan.ssh.keyFile);
    if (hasKeystoreFile(work.plan))
        work.plan.security.keystore = session.resolvePath(work.plan.security.keystore);
    return work;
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

int ClusterPreview::movingNodeCount() const
{
    return int(std::ranges::count_if(
        nodes, [](const NodePreview &node) { return node.move.has_value(); }));
}

int ClusterPreview::lineCount() const
{
    int count = 0;
    for (const NodePreview &node : nodes) {
        for (const FilePreview &file : node.files)
            count += file.masked.addedLineCount + file.masked.removedLineCount;
    }
    return count;
}

QFuture<Result<ClusterPreview>> computePreviewAsync(const DeploymentInput &work,
                                                    const QStringList &replacedPasswords)
{
    return QtConcurrent::run([work, replacedPasswords](QPromise<Result<ClusterPreview>> &promise) {
        promise.addResult(computeClusterPreview(
            work, replacedPasswords, [&promise](int /*node*/) { return !promise.isCanceled(); }));
    });
}

} // namespace das
