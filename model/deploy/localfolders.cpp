#include "deploy/localfolders.h"

#include "cluster/clusterinspector.h"
#include "pack/packproduct.h"
#include "support/literals.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>

namespace das {

QList<NodeSource> localNodeSources(const DeploymentInput &work, const QStringList &nodeIds)
{
    QList<NodeSource> sources = currentNodeSources(work);
    sources.removeIf(
        [&nodeIds](const NodeSource &source) { return !nodeIds.contains(source.node.id); });
    for (auto &[node, path] : sources) {
        const bool needsPack = node.snapshot.isEmpty() && QFileInfo(work.source).isFile() &&
                               isMissingOrEmpty(node.folderOnThisComputer());
        path = needsPack ? work.source : node.folderOnThisComputer();
    }
    return sources;
}

std::optional<FolderMove> localFolderMove(const NodeSource &source, const ClusterPlan &plan)
{
    if (source.node.localFolder == plan.node(source.node.id)->localFolder)
        return std::nullopt;
    return FolderMove{source.node.localFolder, source.node.home};
}

Result<DeploymentInput> inputForFolders(const QStringList &folders)
{
    for (const QString &folder : folders) {
        if (!QFileInfo(folder).isDir())
            return fail(Text::tr("is not a folder; choose the installation folder of a node"),
                        folder);
    }
    const Result<RecognisedPack> product =
        openPack(folders.first()).and_then([](const auto &pack) { return recognisePack(*pack); });
    if (!product)
        return tl::unexpected(product.error());
    if (product->profile == nullptr)
        return fail(product->errorMessage, folders.first());
    DeploymentInput work{{}, {}, {}, product->profile};
    for (const QString &folder : folders) {
        const QString path = QDir(folder).absolutePath();
        if (work.plan.node(path) != nullptr)
            continue;
        NodePlan &node = work.plan.nodes.emplaceBack();
        node.id = path;
        node.home = path;
    }
    return work;
}

Result<QStringList> removeRestoredBackups(const DeploymentInput &work)
{
    QList<NodeCommandLine> commands;
    for (const NodePlan &node : work.plan.nodes)
        commands.append({node.id, {u"prune"_s}});
    QStringList paths;
    for (const NodeOutput &output :
         ClusterInspector(work, {.isLocal = true, .scope = HostScope::Files}).run(commands)) {
        if (output.failure)
            return fail(output.failure->cause);
        paths += valuesForKey(parseKeyValueOutput(output.output), "removed"_L1);
    }
    return paths;
}

} // namespace das
