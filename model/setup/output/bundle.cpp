#include "setup/output/bundle.h"

#include "base/plan/planjson.h"
#include "base/plan/storedplan.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "setup/change/changecalculator.h"
#include "setup/output/stagedfolder.h"
#include "setup/output/wholepack.h"
#include "setup/output/zipwriter.h"
#include "setup/services/databasesql.h"

#include <QHash>
#include <QJsonArray>
#include <QLocale>
#include <QStorageInfo>

#include <atomic>
#include <future>
#include <optional>
#include <utility>

namespace das {

namespace {

const QString kClusterFolderName = u"cluster"_s;

/// Returns the temporary path to which each node's bundle (NODE.zip) is written, in the order of
/// the nodes. Fails if a node's name is not a valid file name or is not unique.
Result<QStringList> temporaryBundlePaths(StagedFolder &stage, const ClusterPlan &plan)
{
    QStringList paths;
    for (const NodePlan &node : plan.nodes) {
        if (node.id.isEmpty() || node.id.startsWith(u'.') || node.id.contains(u'/'))
            return fail(Text::tr("\"%1\" is not a valid node name; use letters, digits and -")
                            .arg(node.id));
        const QString name = node.id + u".zip"_s;
        if (stage.isStaged(name))
            return fail(Text::tr("duplicate node name \"%1\"; rename one").arg(node.id));
        paths.append(stage.stage(name));
    }
    return paths;
}

/// Fails if the disk has no room for one copy of the product pack per node. Copying takes a long
/// time, so the space is checked before it starts.
Result<> checkFreeDiskSpace(const StagedFolder &stage, const ProductPackZip &pack, qsizetype nodes)
{
    const qint64 requiredBytes = pack.size * nodes;
    const QStorageInfo outputVolume(stage.target());
    if (!outputVolume.isValid() || outputVolume.bytesAvailable() >= requiredBytes)
        return {};
    const QLocale locale = QLocale::c();
    return fail(
        Text::tr("not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or "
                 "choose another folder")
            .arg(locale.formattedDataSize(outputVolume.bytesAvailable(), 1,
                                          QLocale::DataSizeSIFormat),
                 QString::number(nodes),
                 locale.formattedDataSize(requiredBytes, 1, QLocale::DataSizeSIFormat)),
        stage.target());
}

/// The data that is still needed after all node bundles have been written. The runbook describes
/// each node's changes, and the original files are used to verify that the product pack was not
/// modified during the export.
struct WrittenBundlesSummary {
    QList<ChangeSet> changes;                 ///< The changes of each node, without their files.
    QHash<QString, QByteArray> originalFiles; ///< The unmodified file contents, by path.

    void add(ChangeSet node)
    {
        for (const FileChange &file : std::as_const(node.files)) {
            if (!file.isNew)
                originalFiles.insert(file.path, file.before);
        }
        node.files.clear();
        node.bundledFiles.clear();
        changes.append(std::move(node));
    }
};

void noteEarlierHandover(StagedFolder &stage, const std::optional<EarlierHandover> &earlier)
{
    if (earlier)
        stage.addNote({{u"plan"_s, QString::fromUtf8(planToJson(earlier->plan))},
                       {u"unchanged"_s, QJsonArray::fromStringList(earlier->unchangedFiles)}});
}

} // namespace

PackInspectionResults packsBehindBundles(const ClusterPlan &plan, PackInspectionResults packs)
{
    for (const NodePlan &node : plan.nodes) {
        if (!node.wasImported())
            packs.homes.remove(node.folderOnThisComputer());
    }
    return packs;
}

Result<QStringList> writeBundles(const DeploymentInput &input, const QString &folder,
                                 const ProgressCallback &progress, BundleKind kind,
                                 ForeignExportPolicy foreignExportPolicy,
                                 const RunbookDetails &details)
{
    std::optional<ProductPackZip> pack;
    if (kind == BundleKind::WholePack) {
        for (const NodePlan &node : input.plan.nodes) {
            if (node.wasImported())
                return fail(Text::tr("%1 is installed already; create bundles without the whole "
                                     "product")
                                .arg(node.id));
        }
        const Result<ProductPackZip> opened = openProductPackZip(input.source);
        if (!opened)
            return tl::unexpected(opened.error());
        pack = *opened;
    }
    StagedFolder stage(folder, input, foreignExportPolicy);
    if (const Result<> ready = stage.check(); !ready)
        return tl::unexpected(ready.error());
    const QList<NodePlan> &nodes = input.plan.nodes;
    const Result<QStringList> paths = temporaryBundlePaths(stage, input.plan);
    if (!paths)
        return tl::unexpected(paths.error());
    if (const Result<> spaceCheck =
            pack ? checkFreeDiskSpace(stage, *pack, nodes.size()) : Result<>();
        !spaceCheck)
        return tl::unexpected(spaceCheck.error());

    // The product pack is copied into the bundles without being unpacked, so a damaged zip would go
    // unnoticed. Verify its checksums in a second thread while the bundles are written.
    std::atomic<bool> isIntegrityCheckCancelled = false;
    std::future<Result<>> packIntegrityFuture;
    if (pack)
        packIntegrityFuture = std::async(std::launch::async, [&] {
            return checkPackIntegrity(
                *pack, [&isIntegrityCheckCancelled] { return isIntegrityCheckCancelled.load(); });
        });
    WrittenBundlesSummary bundlesSummary;
    const NodeBundles bundles(*input.profile, input.plan);
    const BundleStamp stamp = newBundleStamp();
    const auto writeBundle = [&](int index, const ChangeSet &changes,
                                 const CancelCheck &isCancelled) {
        bundlesSummary.add(changes);
        const QString &path = paths->at(index);
        if (pack)
            return copyZipWithFiles(pack->zip,
                                    bundles.filesForNode(nodes[index], changes, stamp,
                                                         pack->topFolder.isEmpty()
                                                             ? Delivery::WholePackWithoutTopFolder
                                                             : Delivery::WholePack),
                                    path, isCancelled, changes.deletedPaths());
        return createZipInMemory(bundles.filesForNode(nodes[index], changes, stamp))
            .and_then(
                [&](const QByteArray &zip) { return writeFile(path, zip, kPrivateFileMode); });
    };
    ChangeCalculator calculator(input);
    const Result<> written = forEachNode(calculator, bundleBaselines(input), writeBundle, progress);
    isIntegrityCheckCancelled = !written;
    const Result<> packIntegrityResult =
        packIntegrityFuture.valid() ? packIntegrityFuture.get() : Result<>();
    if (!written)
        return tl::unexpected(written.error());
    if (!packIntegrityResult)
        return tl::unexpected(packIntegrityResult.error());
    if (const Result<> unchanged =
            pack ? checkPackUnchanged(*pack, bundlesSummary.originalFiles) : Result<>();
        !unchanged)
        return tl::unexpected(unchanged.error());
    for (const BundleFile &file :
         clusterWideFiles(*input.profile, input.plan, bundlesSummary.changes, details))
        stage.add(kClusterFolderName + u'/' + file.path, file.bytes);
    stage.markFilesAsOutdated({}, u"*.zip"_s); // Any other zip is the bundle of a removed node.
    // Version 3.0 wrote the last two files, which runbook.html has replaced.
    for (const QString &pattern : {kCreationSqlFilePattern, u"RUNBOOK.md"_s, u"report.html"_s})
        stage.markFilesAsOutdated(kClusterFolderName + u'/', pattern);
    noteEarlierHandover(stage, details.earlier);
    return stage.place();
}

std::optional<EarlierHandover> readEarlierHandover(const QString &folder)
{
    const QJsonObject note = readExportNote(folder);
    const std::optional<ClusterPlan> plan = readStoredPlan(note[u"plan"_s].toString().toUtf8());
    if (!plan)
        return std::nullopt;
    return EarlierHandover{*plan, note[u"unchanged"_s].toVariant().toStringList()};
}

} // namespace das
