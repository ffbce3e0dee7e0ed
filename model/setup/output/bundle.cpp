#include "setup/output/bundle.h"

#include "base/support/fileio.h"
#include "base/support/log.h"
#include "base/support/text.h"
#include "setup/change/changecalculator.h"
#include "setup/output/firewall.h"
#include "setup/output/stagedfolder.h"
#include "setup/output/zipwriter.h"
#include "setup/prerequisites/databasesql.h"

#include <optional>

namespace das {

DAS_LOGGING_CATEGORY(lcOutput, "output")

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

/// Returns `changes` without the contents of the files, which the runbook does not need.
ChangeSet withoutFiles(ChangeSet changes)
{
    changes.files.clear();
    changes.bundledFiles.clear();
    return changes;
}

} // namespace

PackInspectionResults packsBehindBundles(const ClusterPlan &plan, PackInspectionResults packs)
{
    for (const NodePlan &node : plan.nodes) {
        if (!node.wasImported())
            packs.homes.remove(node.folderOnThisComputer());
    }
    if (packs.source && packs.source->wasDeployed) {
        packs.source->driverPaths.clear();
        packs.source->installedJarNames.clear();
    }
    return packs;
}

namespace {

Result<QStringList> stageAndPlaceBundles(const DeploymentInput &input, const QString &folder,
                                         const ProgressCallback &progress, RunbookDetails details)
{
    StagedFolder stage(folder, input);
    if (const Result<> ready = stage.check(); !ready)
        return std::unexpected(ready.error());
    const QList<NodePlan> &nodes = input.plan.nodes;
    const Result<QStringList> paths = temporaryBundlePaths(stage, input.plan);
    if (!paths)
        return std::unexpected(paths.error());

    QList<ChangeSet> changesOfNodes;
    BundleStamp stamp = newBundleStamp();
    if (details.changes.isEmpty())
        details.changes.append(changeOfPlanAlone(input.plan));
    ClusterChange &change = details.changes.last();
    change.id = stamp.deployment;
    if (!input.reason.isEmpty()) // Bundles that repeat a set keep its reason.
        change.reason = input.reason;
    stamp.reason = change.reason;
    const NodeBundles bundles(*input.profile, input.plan, details.changes, details.readiness);
    const auto writeBundle = [&](int index, const ChangeSet &changes) {
        changesOfNodes.append(withoutFiles(changes));
        return createZipInMemory(bundles.filesForNode(nodes[index], changes, stamp))
            .and_then([&](const QByteArray &zip) {
                return writeFile(paths->at(index), zip, kPrivateFileMode);
            });
    };
    ChangeCalculator calculator(input);
    const Result<> written = forEachNode(calculator, bundleBaselines(input), writeBundle, progress);
    if (!written)
        return std::unexpected(written.error());
    for (const BundleFile &file :
         clusterWideFiles(*input.profile, input.plan, changesOfNodes, details))
        stage.add(kClusterFolderName + u'/' + file.path, file.bytes);
    stage.markFilesAsOutdated({}, u"*.zip"_s); // Any other zip is the bundle of a removed node.
    stage.markFilesAsOutdated(kClusterFolderName + u'/', kCreationSqlFilePattern);
    stage.markFilesAsOutdated(kClusterFolderName + u'/', kChangedPortsFileName);
    stage.addNote(changesToJson(details.changes));
    return stage.place();
}

} // namespace

Result<QStringList> writeBundles(const DeploymentInput &input, const QString &folder,
                                 const ProgressCallback &progress, const RunbookDetails &details)
{
    const LoggedTask task(lcOutput(), u"create the bundles in "_s + folder);
    task.logStart();
    return task.logged(stageAndPlaceBundles(input, folder, progress, details));
}

QList<ClusterChange> readBundleSets(const DeploymentInput &input, const QString &folder)
{
    if (folder.isEmpty() || belongsToOtherPlan(folder, input))
        return {};
    return changesFromJson(readExportNote(folder));
}

} // namespace das
