#include "deploy/homereviews.h"

#include "apply/restorehomes.h"
#include "deploy/localdeploytarget.h"
#include "pack/packinspection.h"

#include <QDir>
#include <QFileInfo>
#include <QtConcurrentRun>

#include <algorithm>

namespace das {

namespace {

Result<> inspectFolder(FolderReview &review, const ProductProfile &profile)
{
    const Result<QStringList> interruptedFolders = interruptedHomes({review.changes.home});
    if (!interruptedFolders)
        return tl::unexpected(interruptedFolders.error());
    review.isInterrupted = !interruptedFolders->isEmpty();
    return openPackOfProduct(profile, review.changes.home).map([&](const auto &folder) {
        review.serverPid = serverProcessId(*folder, profile);
    });
}

Result<> checkCanUnpack(const NodePlan &node, const DeploymentInput &work)
{
    if (!node.snapshot.isEmpty())
        return fail(
            LocalDeployTarget::tr("Choose a folder that contains the configuration of this node"));
    if (!QFileInfo(work.source).isFile())
        return fail(LocalDeployTarget::tr(
            "Choose the zip of the product pack, which is unpacked into this folder"));
    return {};
}

Result<> addPlannedChangesFromPreview(FolderReview &review, const ClusterPreview &preview)
{
    const auto found =
        std::ranges::find(preview.nodes, review.changes.nodeId, &NodePreview::nodeId);
    if (found == preview.nodes.end() || (found->baseline == DiffBaseline::Folder) != review.exists)
        return fail(LocalDeployTarget::tr("The folder has changed since the review"));
    const NodePreview &node = *found;
    QList<FileChange> files;
    for (const FilePreview &file : node.files)
        files.append(file.change);
    review.changes = {node.nodeId, review.changes.home, files};
    return node.refusalReason.isEmpty() ? Result<>() : fail(node.refusalReason);
}

/// Redirects the planned changes in `review` to the node's new installation folder, `move.to`.
/// Records a problem in `review` if the node cannot move there yet.
void applyFolderMove(FolderReview &review, const FolderMove &move, const DeploymentInput &work)
{
    review.previousHome = move.from;
    review.changes.home = move.to;
    review.needsUnpacking = isMissingOrEmpty(move.to);
    if (review.serverPid != 0)
        review.problem = {
            LocalDeployTarget::tr("Stop the server in %1 before the node moves").arg(move.from)};
    else if (review.needsUnpacking && !QFileInfo(work.source).isFile())
        review.problem = {LocalDeployTarget::tr(
            "Choose the zip of the product pack, which is unpacked into this folder")};
}

FolderReview reviewNodeFolder(const NodeSource &source, const Result<ClusterPreview> &preview,
                              const DeploymentInput &work)
{
    const QString &folder = source.node.folderOnThisComputer();
    FolderReview review{.changes = {source.node.id, folder, {}},
                        .exists = !folder.isEmpty() && source.path == folder,
                        .needsUnpacking = needsUnpacking(source.node)};
    if (!review.isChosen())
        return review;
    const Result<> inspectionResult =
        (review.exists ? inspectFolder(review, *work.profile) : checkCanUnpack(source.node, work))
            .and_then([&] {
                return preview.and_then([&](const ClusterPreview &clusterPreview) {
                    return addPlannedChangesFromPreview(review, clusterPreview);
                });
            });
    if (const std::optional<FolderMove> move = localFolderMove(source, work.plan))
        applyFolderMove(review, *move, work);
    if (!inspectionResult)
        review.problem = inspectionResult.error();
    return review;
}

} // namespace

QFuture<QList<FolderReview>> reviewNodeFoldersAsync(const DeploymentInput &work,
                                                    const Result<ClusterPreview> &preview)
{
    return QtConcurrent::run([work, preview](QPromise<QList<FolderReview>> &promise) {
        QList<FolderReview> reviews;
        for (const NodeSource &source : currentNodeSources(work)) {
            if (promise.isCanceled())
                break;
            reviews.append(reviewNodeFolder(source, preview, work));
        }
        promise.addResult(reviews);
    });
}

void assignLocalFolders(ClusterPlan &plan, const QString &parent)
{
    const auto homeName = [](const NodePlan &node) { return QDir(node.home).dirName(); };
    const QDir folder(parent);
    for (NodePlan &node : plan.nodes) {
        QStringList candidates{node.id, node.id + u'/' + homeName(node)};
        if (std::ranges::count(plan.nodes, homeName(node), homeName) == 1)
            candidates.append(homeName(node));
        const auto found = std::ranges::find_if(candidates, [&folder](const QString &name) {
            return folder.exists(name + u"/bin/version.txt"_s);
        });
        node.localFolder =
            QDir::cleanPath(folder.filePath(found == candidates.end() ? node.id : *found));
    }
}

void confirmIfServersRunning(const QList<NodeFolder> &folders, const ProductProfile *profile,
                             Dialogs &dialogs, const std::function<void(bool)> &answer)
{
    QStringList runningServers;
    for (const NodeFolder &folder : profile == nullptr ? QList<NodeFolder>() : folders) {
        const Result<std::unique_ptr<PackSource>> pack = openPack(folder.path);
        const qint64 process = pack ? serverProcessId(**pack, *profile) : 0;
        if (process != 0)
            runningServers.append(LocalDeployTarget::tr("%1, process %2")
                                      .arg(folder.nodeId, QString::number(process)));
    }
    if (runningServers.isEmpty())
        return answer(true);
    dialogs.confirm(
        LocalDeployTarget::tr("%n servers are running", nullptr,
                              static_cast<int>(runningServers.size())),
        LocalDeployTarget::tr(
            "%1. Stop them first: a running server would use old and new values at once.")
            .arg(runningServers.join(u"; "_s)),
        LocalDeployTarget::tr("&Continue anyway"), DeployTarget::tr("Cancel"), answer);
}

} // namespace das
