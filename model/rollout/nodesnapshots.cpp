#include "rollout/nodesnapshots.h"

#include "export/ansiblevars.h"
#include "pack/packfiles.h"
#include "pack/snapshot.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// For each node of the plan; empty where there is none.
QStringList snapshotsIn(const QString &folder, const ClusterPlan &plan)
{
    QStringList files;
    for (const QString &host : ansibleHosts(plan)) {
        const QString file = folder + u'/' + host + kSnapshotSuffix;
        files.append(QFileInfo::exists(file) ? file : QString());
    }
    return files;
}

/// `file`: the node's snapshot; empty where it has no home yet.
Result<> startFrom(const QString &file, NodePlan &node, const ClusterWork &work)
{
    const Result<Snapshot> snapshot = file.isEmpty() ? fail({}) : openSnapshot(file);
    if (!snapshot && !file.isEmpty())
        return tl::unexpected(snapshot.error());
    const bool isNew = !snapshot || PackFiles(*snapshot, *work.profile).editedFiles().isEmpty();
    if (isNew && !node.snapshot.isEmpty() && node.templateNodeId.isEmpty()) {
        if (work.isPreview)
            return {};
        return fail(Text::tr("%1 has lost its configuration; choose the node whose settings it "
                             "takes (\"like\")")
                        .arg(node.id));
    }
    const bool startsFromPack = !snapshot || (isNew && !node.templateNodeId.isEmpty());
    if (startsFromPack && work.source.isEmpty())
        return fail(Text::tr("%1 is a new node; choose a product pack").arg(node.id));
    node.snapshot = startsFromPack ? QString() : file;
    return {};
}

} // namespace

bool needsSnapshots(const ClusterWork &work)
{
    return work.source.isEmpty() || std::ranges::any_of(work.plan.nodes, [](const NodePlan &node) {
               return !node.snapshot.isEmpty() || !node.templateNodeId.isEmpty();
           });
}

Result<> startFromSnapshots(ClusterWork &work, const QStringList &nodes, const QString &folder)
{
    const QStringList files = snapshotsIn(folder, work.plan);
    for (qsizetype i = 0; i < files.size(); ++i) {
        NodePlan &node = work.plan.nodes[i];
        if (!nodes.contains(node.id))
            continue;
        if (Result<> started = startFrom(files[i], node, work); !started)
            return started;
    }
    return {};
}

QStringList peersOfNewNodes(const ClusterPlan &plan)
{
    QStringList peers;
    for (const NodePlan &node : plan.nodes) {
        if (node.snapshot.isEmpty() && !node.templateNodeId.isEmpty() &&
            !peers.contains(node.templateNodeId))
            peers.append(node.templateNodeId);
    }
    return peers;
}

Result<> renewSnapshots(const ClusterPlan &plan, const QString &folder)
{
    const QStringList files = snapshotsIn(folder, plan);
    for (qsizetype i = 0; i < files.size(); ++i) {
        const QString &kept = plan.nodes[i].snapshot;
        if (files[i].isEmpty() || !isSnapshotFile(kept))
            continue;
        const Result<> written = readFile(files[i]).and_then(
            [&kept](const QByteArray &bytes) { return writeFile(kept, bytes, kPrivateFileMode); });
        if (!written)
            return written;
    }
    return {};
}

} // namespace das
