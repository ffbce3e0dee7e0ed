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

Result<> inspectFolder(FolderInspection &inspection, const ProductProfile &profile)
{
    const Result<QStringList> interruptedFolders =
        foldersWithInterruptedDeployment({inspection.changes.home});
    if (!interruptedFolders)
        return tl::unexpected(interruptedFolders.error());
    inspection.isInterrupted = !interruptedFolders->isEmpty();
    return openPackOfProduct(profile, inspection.changes.home).map([&](const auto &folder) {
        inspection.serverPid = serverProcessId(*folder, profile);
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

Result<> addPlannedChangesFromPreview(FolderInspection &inspection, const ClusterPreview &preview)
{
    const auto found =
        std::ranges::find(preview.nodes, inspection.changes.nodeId, &NodePreview::nodeId);
    if (found == preview.nodes.end() ||
        (found->baseline == DiffBaseline::Folder) != inspection.exists)
        return fail(LocalDeployTarget::tr("The folder has changed since the review"));
    const NodePreview &node = *found;
    QList<FileChange> files;
    for (const FilePreview &file : node.files)
        files.append(file.change);
    inspection.changes = {node.nodeId, inspection.changes.home, files};
    return node.refusalReason.isEmpty() ? Result<>() : fail(node.refusalReason);
}

/// Redirects the planned changes in `inspection` to the node's new installation folder, `move.to`.
/// Records a problem in `inspection` if the node cannot move there yet.
void recordPlannedFolderMove(FolderInspection &inspection, const FolderMove &move,
                             const DeploymentInput &work)
{
    inspection.previousHome = move.from;
    inspection.changes.home = move.to;
    inspection.needsUnpacking = isMissingOrEmpty(move.to);
    if (inspection.serverPid != 0)
        inspection.problem = {
            LocalDeployTarget::tr("Stop the server in %1 before the node moves").arg(move.from)};
    else if (inspection.needsUnpacking && !QFileInfo(work.source).isFile())
        inspection.problem = {LocalDeployTarget::tr(
            "Choose the zip of the product pack, which is unpacked into this folder")};
}

FolderInspection inspectNodeFolder(const NodeSource &source, const Result<ClusterPreview> &preview,
                                   const DeploymentInput &work)
{
    const QString &folder = source.node.folderOnThisComputer();
    FolderInspection inspection{.changes = {source.node.id, folder, {}},
                                .exists = !folder.isEmpty() && source.path == folder,
                                .needsUnpacking = needsUnpacking(source.node)};
    if (!inspection.isChosen())
        return inspection;
    const Result<> inspectionResult =
        (inspection.exists ? inspectFolder(inspection, *work.profile)
                           : checkCanUnpack(source.node, work))
            .and_then([&] {
                return preview.and_then([&](const ClusterPreview &clusterPreview) {
                    return addPlannedChangesFromPreview(inspection, clusterPreview);
                });
            });
    if (const std::optional<FolderMove> move = localFolderMove(source, work.plan))
        recordPlannedFolderMove(inspection, *move, work);
    if (!inspectionResult)
        inspection.problem = inspectionResult.error();
    return inspection;
}

} // namespace

QFuture<QList<FolderInspection>> inspectNodeFoldersAsync(const DeploymentInput &work,
                                                         const Result<ClusterPreview> &preview)
{
    return QtConcurrent::run([work, preview](QPromise<QList<FolderInspection>> &promise) {
        QList<FolderInspection> inspections;
        for (const NodeSource &source : currentNodeSources(work)) {
            if (promise.isCanceled())
                break;
            inspections.append(inspectNodeFolder(source, preview, work));
        }
        promise.addResult(inspections);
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
    if (profile == nullptr)
        return answer(true);
    QStringList runningServers;
    for (const NodeFolder &folder : folders) {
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
