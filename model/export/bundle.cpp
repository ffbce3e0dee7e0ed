#include "export/bundle.h"

#include "export/databasesql.h"
#include "export/stagedfolder.h"
#include "export/wholepack.h"
#include "export/zipcopy.h"
#include "export/zipwriter.h"
#include "home/previoushome.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QHash>
#include <QLocale>
#include <QStorageInfo>

#include <atomic>
#include <future>
#include <optional>
#include <utility>

namespace das {

namespace {

const QString kClusterFolder = u"cluster"_s;

/// Where each NODE.zip is staged, in the order of the nodes.
Result<QStringList> stagedPaths(StagedFolder &stage, const ClusterPlan &plan)
{
    QStringList paths;
    for (const NodePlan &node : plan.nodes) {
        if (node.id.isEmpty() || node.id.startsWith(u'.') || node.id.contains(u'/'))
            return fail(Text::tr("\"%1\" is not a valid node name; use letters, digits and -")
                            .arg(node.id));
        const QString name = node.id + u".zip"_s;
        if (stage.holds(name))
            return fail(Text::tr("duplicate node name \"%1\"; rename one").arg(node.id));
        paths.append(stage.stage(name));
    }
    return paths;
}

/// Whole packs are long: what has no room is better not begun.
Result<> checkSpace(const StagedFolder &stage, const WholePack &pack, qsizetype nodes)
{
    const qint64 needed = pack.size * nodes;
    const QStorageInfo storage(stage.target());
    if (!storage.isValid() || storage.bytesAvailable() >= needed)
        return {};
    const QLocale locale = QLocale::c();
    return fail(
        Text::tr("not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or "
                 "choose another folder")
            .arg(locale.formattedDataSize(storage.bytesAvailable(), 1, QLocale::DataSizeSIFormat),
                 QString::number(nodes),
                 locale.formattedDataSize(needed, 1, QLocale::DataSizeSIFormat)),
        stage.target());
}

/// Writes the NODE.zip of one node after the other, on one thread.
class BundleWriter {
public:
    BundleWriter(const ClusterWork &work, const std::optional<WholePack> &pack)
        : m_pack(pack),
          m_bundles(*work.profile, work.plan)
    {
    }

    Result<> write(const NodePlan &node, const NodeChanges &changes, const QString &path,
                   const CancelCheck &isCancelled)
    {
        if (m_pack)
            return copyZip(m_pack->zip, m_bundles.of(node, changes, m_pack->topFolder), path,
                           isCancelled);
        Result<Zip> zip = zipOf(m_bundles.of(node, changes), m_last);
        if (!zip)
            return tl::unexpected(zip.error());
        m_last = std::move(*zip);
        return writeFile(path, m_last.bytes, kPrivateFileMode);
    }

private:
    const std::optional<WholePack> &m_pack;
    NodeBundles m_bundles;
    Zip m_last;
};

/// What of the nodes' changes is still needed once their bundles are written.
struct Remaining {
    QList<NodeChanges> changes;      ///< without files
    QHash<QString, QByteArray> read; ///< files of the pack, as they were

    void add(NodeChanges node)
    {
        for (const FileChange &file : std::as_const(node.files)) {
            if (!file.isNew)
                read.insert(file.path, file.before);
        }
        node.files.clear();
        changes.append(std::move(node));
    }
};

QStringList notesOfMoves(const ClusterPlan &plan)
{
    QStringList notes;
    for (const NodePlan &node : plan.nodes) {
        if (const std::optional<FolderMove> move = moveSinceSnapshot(node))
            notes.append(node.id + u": "_s + move->description());
    }
    return notes;
}

} // namespace

QStringList notesOfNodes(const QList<NodeChanges> &changes)
{
    QStringList notes;
    for (const NodeChanges &node : changes) {
        for (const QString &note : node.notes)
            notes.append(node.nodeId + u": "_s + note);
    }
    return notes;
}

Result<WrittenExport> writeBundles(const ClusterWork &work, const QString &folder,
                                   const Progress &progress, BundleKind kind,
                                   OtherPlanFiles otherPlan)
{
    std::optional<WholePack> pack;
    if (kind == BundleKind::WholePack) {
        for (const NodePlan &node : work.plan.nodes) {
            if (!node.snapshot.isEmpty())
                return fail(Text::tr("%1 is installed already; create bundles without the whole "
                                     "product")
                                .arg(node.id));
        }
        const Result<WholePack> opened = openWholePack(work.source);
        if (!opened)
            return tl::unexpected(opened.error());
        pack = *opened;
    }
    StagedFolder stage(folder, work, otherPlan);
    if (const Result<> ready = stage.check(); !ready)
        return tl::unexpected(ready.error());
    const QList<NodePlan> &nodes = work.plan.nodes;
    const Result<QStringList> paths = stagedPaths(stage, work.plan);
    if (!paths)
        return tl::unexpected(paths.error());
    if (const Result<> room = pack ? checkSpace(stage, *pack, nodes.size()) : Result<>(); !room)
        return tl::unexpected(room.error());

    // Whole packs are copied as they are: whether they are sound is found beside that.
    std::atomic<bool> isStopped = false;
    std::future<Result<>> sound;
    if (pack)
        sound = std::async(std::launch::async, [&] {
            return checkEntries(*pack, [&isStopped] { return isStopped.load(); });
        });
    Remaining remaining;
    const auto newTask = [&]() -> NodeTask {
        return [&, writer = std::make_shared<BundleWriter>(work, pack)](
                   int index, const NodeChanges &changes,
                   const CancelCheck &isCancelled) -> Result<JobEnd> {
            return writer->write(nodes[index], changes, paths->at(index), isCancelled).map([&] {
                return JobEnd([&remaining, changes] { remaining.add(changes); });
            });
        };
    };
    const Result<> done = forEachNode(work, startsOfBundles(work), newTask, progress);
    isStopped = !done;
    const Result<> whole = sound.valid() ? sound.get() : Result<>();
    if (!done)
        return tl::unexpected(done.error());
    if (!whole)
        return tl::unexpected(whole.error());
    if (const Result<> same = pack ? checkUnchanged(*pack, remaining.read) : Result<>(); !same)
        return tl::unexpected(same.error());
    for (const BundleFile &file : clusterFolder(*work.profile, work.plan, remaining.changes))
        stage.add(kClusterFolder + u'/' + file.path, file.bytes, kPublicFileMode);
    stage.setAside({}, u"*.zip"_s); // of nodes that the plan has no more
    stage.setAside(kClusterFolder + u'/', kDatabasesFiles);
    return stage.place().map([&](const QStringList &placed) {
        return WrittenExport{placed, notesOfMoves(work.plan) + notesOfNodes(remaining.changes)};
    });
}

} // namespace das
