#include "change/baseline.h"

#include "node/previoushome.h"
#include "pack/packfiles.h"
#include "pack/packproduct.h"
#include "pack/partialhome.h"
#include "support/text.h"

#include <QDir>
#include <QRegularExpression>

namespace das {

namespace {

/// Returns true if the node's snapshot (the saved copy of its configuration) is older than the last
/// deployment to the node. The time of that deployment is the modification time of the node's
/// backup folder. Always returns false for a node on another computer.
bool isSnapshotOutdatedByLocalDeployment(const NodePlan &node)
{
    const QFileInfo backupFolderInfo(node.folderOnThisComputer() + u'/' + kBackupFolderName);
    if (!backupFolderInfo.isReadable() ||
        backupFolderInfo.lastModified() < QFileInfo(node.snapshot).lastModified())
        return false;
    const Result<Snapshot> snapshot = openSnapshot(node.snapshot);
    return snapshot && snapshot->host == QSysInfo::machineHostName();
}

Result<std::unique_ptr<PackSource>> openFolderOfNode(const Baseline &baseline,
                                                     const ProductProfile &profile)
{
    // A folder with the same path on this computer would not be the node's installation folder.
    const NodePlan &node = baseline.node;
    if (const QString host = readSnapshotOrigin(node.snapshot).host;
        !host.isEmpty() && host != QSysInfo::machineHostName() && node.localFolder.isEmpty())
        return fail(Text::tr("%1 is on another host, %2; deploy over SSH, or create bundles")
                        .arg(node.id, host));
    if (std::unique_ptr<PackSource> part =
            openPack(baseline.path) ? nullptr : PartialHome::open(baseline.path, profile))
        return part;
    return openPackOfProduct(profile, baseline.path);
}

} // namespace

QString describeBaseline(BaselineKind kind)
{
    switch (kind) {
    case BaselineKind::Folder:
        return Text::tr("Compared with the installation folders on this computer.");
    case BaselineKind::Snapshot:
        return Text::tr("Compared with the files that were last read from the nodes. The nodes "
                        "were not asked.");
    case BaselineKind::Node:
        return Text::tr("Compared with the nodes.");
    case BaselineKind::Pack:
        break;
    }
    return Text::tr(
        "Compared with the original files of the product pack. The nodes were not asked.");
}

QList<Baseline> bundleBaselines(const DeploymentInput &input)
{
    QList<Baseline> baselines;
    for (const NodePlan &node : input.plan.nodes)
        baselines.append(
            {.node = node,
             .path = node.snapshot.isEmpty() ? input.source : node.snapshot,
             .kind = node.snapshot.isEmpty() ? BaselineKind::Pack : BaselineKind::Snapshot,
             .isForBundle = true});
    return baselines;
}

QList<Baseline> knownBaselines(const DeploymentInput &input)
{
    QList<Baseline> baselines = bundleBaselines(input);
    for (Baseline &baseline : baselines) {
        const NodePlan node = baseline.node;
        baseline.isForBundle = false;
        if (needsUnpacking(node))
            continue;
        const QString folder = node.folderOnThisComputer();
        const bool prefersFolder = node.snapshot.isEmpty() || !node.localFolder.isEmpty();
        if (prefersFolder ? QFileInfo(folder).isDir() : isSnapshotOutdatedByLocalDeployment(node))
            baseline = {node, folder, BaselineKind::Folder};
    }
    return baselines;
}

QList<Baseline> folderBaselines(const DeploymentInput &input)
{
    QList<Baseline> baselines;
    for (const NodePlan &node : input.plan.nodes) {
        const QString folder = node.folderOnThisComputer();
        const bool needsPack = node.snapshot.isEmpty() && isMissingOrEmpty(folder);
        baselines.append(needsPack ? Baseline{node, input.source}
                                   : Baseline{node, folder, BaselineKind::Folder});
    }
    return baselines;
}

Result<NodeFiles> openBaseline(const Baseline &baseline, const ProductProfile &profile)
{
    if (baseline.kind == BaselineKind::Node)
        return findProductMismatch(*baseline.sentFiles, profile)
            .and_then([&baseline](const std::optional<Error> &mismatch) -> Result<NodeFiles> {
                return mismatch ? tl::unexpected(*mismatch) : NodeFiles::read(baseline.sentFiles);
            });
    return (baseline.kind == BaselineKind::Folder ? openFolderOfNode(baseline, profile)
                                                  : openPackOfProduct(profile, baseline.path))
        .and_then(NodeFiles::read);
}

Result<std::optional<Error>> findProductMismatch(const PackSource &pack,
                                                 const ProductProfile &profile)
{
    const Result<RecognisedPack> recognisedPack = recognisePack(pack, profile.id);
    if (!recognisedPack)
        return tl::unexpected(recognisedPack.error());
    const QString versionFilePath = pack.describe(u"bin/version.txt"_s);
    if (recognisedPack->profile == nullptr)
        return Error{recognisedPack->errorMessage, versionFilePath};
    if (recognisedPack->profile->id != profile.id)
        return Error{
            Text::tr("the pack is %1, but the plan is for %2; choose another pack or product")
                .arg(recognisedPack->profile->id, profile.id),
            versionFilePath};
    return std::nullopt;
}

Result<std::unique_ptr<PackSource>> openPackOfProduct(const ProductProfile &profile,
                                                      const QString &path)
{
    Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (!pack)
        return pack;
    const Result<std::optional<Error>> mismatchError = findProductMismatch(**pack, profile);
    if (!mismatchError)
        return tl::unexpected(mismatchError.error());
    if (*mismatchError)
        return tl::unexpected(**mismatchError);
    return pack;
}

bool wasSetUpFromPack(const NodeFiles &files, const ProductProfile &profile)
{
    const OverlayPack original = files.original();
    return PackFiles(original, profile).editedFiles().isEmpty();
}

bool isMissingOrEmpty(const QString &folder)
{
    // These are the rules of is_home_empty in resources/node/home.sh.
    static const QRegularExpression ignoredName(uR"(\A(das-setup-.*|lost\+found)\z)"_s);
    const QString backups = folder + u'/' + kBackupFolderName;
    const QFileInfo info(folder);
    const QStringList names =
        QDir(folder).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
    return !info.exists() || QFileInfo::exists(backups + u"/pack.ready"_s) ||
           QFileInfo::exists(backups + u"/deleting"_s) ||
           (info.isDir() && names.filter(ignoredName).size() == names.size());
}

bool needsUnpacking(const NodePlan &node)
{
    return !node.localFolder.isEmpty() && isMissingOrEmpty(node.localFolder);
}

} // namespace das
