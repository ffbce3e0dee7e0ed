#include "setup/change/baseline.h"

#include "base/pack/packproduct.h"
#include "base/pack/partialhome.h"
#include "base/support/text.h"
#include "setup/records/previoushome.h"

#include <QDir>
#include <QRegularExpression>

namespace das {

namespace {

Baseline knownBaselineOf(const NodePlan &node, const DeploymentInput &input)
{
    const QString &folder = node.folderOnThisComputer();
    const bool hasFolder = node.wasImportedFromElsewhere()
                               ? isFolderOfNode(folder, *input.profile, input.plan, node)
                               : QFileInfo(folder).isDir() && !needsUnpacking(node);
    if (hasFolder)
        return {node, folder,
                isCopyOfConfiguration(folder) ? BaselineKind::Copy : BaselineKind::Folder};
    if (node.wasImportedFromElsewhere() && node.importedFrom.startsWith(u'/') &&
        QFileInfo(node.importedFrom).isDir())
        return {node, node.importedFrom, BaselineKind::Copy};
    if (node.wasImported() && node.templateNodeId.isEmpty())
        return {node, {}, BaselineKind::Missing};
    return {node, input.source};
}

Result<std::unique_ptr<PackSource>> openFolderOfNode(const Baseline &baseline,
                                                     const ProductProfile &profile)
{
    if (std::unique_ptr<PackSource> part =
            openPack(baseline.path) ? nullptr : PartialHome::open(baseline.path, profile))
        return part;
    return openPackOfProduct(profile, baseline.path);
}

/// Returns true if `folder` does not exist or contains no complete product and no files of the
/// user.
bool isMissingOrEmpty(const QString &folder)
{
    // These are the rules of is_home_empty in resources/node/run/home.sh.
    static const QRegularExpression ignoredName(uR"(\A(\.?das-setup-.*|lost\+found)\z)"_s);
    const QString state = folder + u'/' + kStateFolderName;
    const QFileInfo info(folder);
    const QStringList names =
        QDir(folder).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
    return !info.exists() || QFileInfo::exists(state + u"/pack.ready"_s) ||
           QFileInfo::exists(state + u"/deleting"_s) ||
           (info.isDir() && names.filter(ignoredName).size() == names.size());
}

} // namespace

QString describeBaseline(BaselineKind kind)
{
    switch (kind) {
    case BaselineKind::Folder:
        return Text::tr("Compared with the installation folders on this computer.");
    case BaselineKind::Copy:
        return Text::tr(
            "Compared with copies of the nodes' configuration. The nodes were not asked.");
    case BaselineKind::Node:
        return Text::tr("Compared with the nodes.");
    case BaselineKind::Pack:
    case BaselineKind::Missing:
        break;
    }
    return Text::tr(
        "Compared with the original files of the product pack. The nodes were not asked.");
}

QList<Baseline> bundleBaselines(const DeploymentInput &input)
{
    QList<Baseline> baselines = knownBaselines(input);
    for (Baseline &baseline : baselines) {
        if (baseline.kind == BaselineKind::Folder && !baseline.node.wasImported())
            baseline = {baseline.node, input.source};
        baseline.isForBundle = true;
    }
    return baselines;
}

QList<Baseline> knownBaselines(const DeploymentInput &input)
{
    QList<Baseline> baselines;
    for (const NodePlan &node : input.plan.nodes)
        baselines.append(knownBaselineOf(node, input));
    return baselines;
}

QList<Baseline> folderBaselines(const DeploymentInput &input)
{
    QList<Baseline> baselines = knownBaselines(input);
    for (Baseline &baseline : baselines) {
        const NodePlan node = baseline.node;
        const QString &folder = node.folderOnThisComputer();
        const bool lacksItsCopy =
            baseline.kind == BaselineKind::Missing && !node.localFolder.isEmpty();
        const bool isElsewhere =
            node.wasImportedFromElsewhere() && baseline.kind != BaselineKind::Folder;
        if (baseline.kind == BaselineKind::Copy || lacksItsCopy || isElsewhere)
            baseline = {node, {}, BaselineKind::Missing};
        else if (isMissingOrEmpty(folder))
            baseline = {node, input.source};
        else
            baseline = {node, folder, BaselineKind::Folder};
    }
    return baselines;
}

bool isCopyOfConfiguration(const QString &folder)
{
    return !folder.isEmpty() && QFileInfo::exists(folder + u'/' + kCopyOriginFileName);
}

Error missingFilesError(const NodePlan &node)
{
    const QString &folder = node.currentConfigurationPath();
    if (isCopyOfConfiguration(folder) ||
        (node.wasImportedFromElsewhere() && QFileInfo(folder).isDir()))
        return {Text::tr("This is only a copy of the configuration of %1. Create bundles, deploy "
                         "over SSH, or choose its installation folder under \"Into DAS_HOME "
                         "folders\" (\"localFolder\" in the plan file)")
                    .arg(node.id),
                folder};
    return {Text::tr("The files of the imported node %1 are not on this computer. Deploy over SSH, "
                     "or choose an unpacked copy of its configuration under \"Into DAS_HOME "
                     "folders\" (\"localFolder\" in the plan file)")
                .arg(node.id),
            folder};
}

Result<NodeFiles> openBaseline(const Baseline &baseline, const ProductProfile &profile)
{
    if (baseline.kind == BaselineKind::Missing)
        return std::unexpected(missingFilesError(baseline.node));
    if (baseline.kind == BaselineKind::Node)
        return findProductMismatch(*baseline.sentFiles, profile)
            .and_then([&baseline](const std::optional<Error> &mismatch) -> Result<NodeFiles> {
                return mismatch ? std::unexpected(*mismatch) : NodeFiles::read(baseline.sentFiles);
            });
    return (baseline.kind != BaselineKind::Pack ? openFolderOfNode(baseline, profile)
                                                : openPackOfProduct(profile, baseline.path))
        .and_then(NodeFiles::read);
}

Result<std::optional<Error>> findProductMismatch(const PackSource &pack,
                                                 const ProductProfile &profile)
{
    const Result<RecognisedPack> recognisedPack = recognisePack(pack, profile.id);
    if (!recognisedPack)
        return std::unexpected(recognisedPack.error());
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
        return std::unexpected(mismatchError.error());
    if (*mismatchError)
        return std::unexpected(**mismatchError);
    return pack;
}

bool needsUnpacking(const NodePlan &node)
{
    return !node.localFolder.isEmpty() && isMissingOrEmpty(node.localFolder);
}

} // namespace das
