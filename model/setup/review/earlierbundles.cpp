#include "setup/review/earlierbundles.h"

#include "base/pack/homeinmemory.h"
#include "base/pack/zippack.h"
#include "base/profile/profilecatalog.h"
#include "base/support/text.h"
#include "setup/change/changecalculator.h"
#include "setup/change/secretchoice.h"
#include "setup/output/bundle.h"
#include "setup/review/reviewedchange.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

using BundleFilesByNode = QHash<QString, std::shared_ptr<const PackSource>>;

NodeHistory historyOfFiles(const PackSource &files, const ClusterPlan &plan, const NodePlan &node)
{
    return readHistoryOfFiles(
        files, {.domain = plan.cluster.domain, .address = node.ip, .home = node.home});
}

/// Adds `files` if they are a bundle of `node`, which may have had another name.
void addEarlierBundle(EarlierBundles &earlier, const ClusterPlan &plan, const NodePlan &node,
                      const std::shared_ptr<const PackSource> &files)
{
    const NodeHistory history = historyOfFiles(*files, plan, node);
    const std::optional<ClusterPlan> stored = history.storedPlan();
    const NodePlan *before = stored ? findSameNode(*stored, node) : nullptr;
    if (before == nullptr || before->id != history.installed().nodeId ||
        !compareNodeHistories(plan, {{node.id, history}}, NodePlace::Hosts).foreignNodes.isEmpty())
        return;
    earlier.state.nodes.append({.node = node.id, .history = history});
    earlier.zipByNode.insert(node.id, files);
}

/// Adds the folders that were written for the nodes, whose servers may run in copies of them.
void addWrittenFolders(EarlierBundles &earlier, const ClusterPlan &plan)
{
    for (const NodePlan &node : plan.nodes) {
        const QString &folder = node.folderOnThisComputer();
        if (node.wasImported() || !QFileInfo(folder + u'/' + kRecordPath).isFile())
            continue;
        std::unique_ptr<PackSource> files = folderAsPack(folder);
        const NodeHistory history = historyOfFiles(*files, plan, node);
        // People often try folders with other addresses or another version at first.
        if (history.isDeployed() && history.installed().identity.address == node.ip &&
            history.storedPlan().value_or(plan).product == plan.product)
            addEarlierBundle(earlier, plan, node, std::move(files));
    }
}

/// Adds the zips in `folder`, whose last set has `lastPlan`. Returns true if there are any bundles,
/// even those of another cluster.
bool addZips(EarlierBundles &earlier, const ClusterPlan &plan, const ClusterPlan &lastPlan,
             const QString &folder)
{
    bool hasBundles = false;
    for (const NodePlan &node : plan.nodes) {
        const NodePlan *before = findSameNode(lastPlan, node);
        const QString path =
            folder + u'/' + handedOverPath(before == nullptr ? node : *before, Delivery::Bundle);
        if (folder.isEmpty() || !QFileInfo(path).isFile())
            continue;
        Result<std::unique_ptr<PackSource>> zip = openZipPack(path);
        // A zip with backups is no bundle, and its newest deployment may lack a plan.
        if (!zip || historyOfFiles(**zip, plan, node).bundles.size() != 1)
            continue;
        hasBundles = true;
        addEarlierBundle(earlier, plan, node, std::move(*zip));
    }
    return hasBundles;
}

struct PreviousZip {
    std::shared_ptr<const PackSource> files;
    NodeRecord record;
    ClusterPlan plan;
};

Result<PreviousZip> openPreviousZip(const QString &path, const ClusterPlan &plan)
{
    Result<std::unique_ptr<PackSource>> zip = openZipPack(path);
    const auto bytesOf = [&zip](const QString &name) {
        return zip ? bytesOrEmpty(**zip, name) : QByteArray();
    };
    const std::optional<NodeRecord> record = parseNodeRecord(bytesOf(kRecordPath));
    const std::optional<ClusterPlan> stored = readStoredPlan(bytesOf(kStoredPlanPath));
    if (!record || !stored || stored->node(record->nodeId) == nullptr)
        return fail(
            Text::tr("This is no node bundle. Choose one of the zips that the nodes last got"),
            path);
    if (stored->cluster.domain != plan.cluster.domain &&
        std::ranges::none_of(plan.nodes, [&stored](const NodePlan &node) {
            return std::ranges::contains(stored->nodes, node.ip, &NodePlan::ip);
        }))
        return fail(Text::tr("This is a bundle of another cluster. Choose one of the zips that the "
                             "nodes last got"),
                    path);
    return PreviousZip{.files = std::move(*zip), .record = *record, .plan = *stored};
}

/// Returns the set that `zip` belongs to. Its other bundles are made again from its plan and its
/// passwords, but count only if the same work gives the files of `zip` itself.
BundleFilesByNode wholeSetOf(const PreviousZip &zip, DeploymentInput input)
{
    const QString &knownNode = zip.record.nodeId;
    QStringList keys;
    for (const SettingChange &change : changedSettings(zip.plan, input.plan))
        keys.append(change.key);
    input.plan = withSettingsOf(input.plan, zip.plan, keys);
    input.secrets.insert(installedPasswords(input, *zip.plan.node(knownNode), *zip.files));
    const NodeBundles bundles(*input.profile, input.plan);
    BundleFilesByNode set;
    const auto addBundle = [&](int index, const ChangeSet &changes) {
        const auto home = std::make_shared<HomeInMemory>();
        for (const BundleFile &file : bundles.filesForNode(input.plan.nodes.at(index), changes,
                                                           {.deployment = zip.record.deployment}))
            home->files.insert(file.path, {.bytes = file.bytes, .mode = file.mode});
        set.insert(changes.nodeId, home);
        return Result<>();
    };
    ChangeCalculator calculator(input);
    if (!forEachNode(calculator, bundleBaselines(input), addBundle) || !set.contains(knownNode) ||
        parseNodeRecord(bytesOrEmpty(*set[knownNode], kRecordPath)).value_or(NodeRecord()).files !=
            zip.record.files)
        set.clear();
    set.insert(knownNode, zip.files);
    return set;
}

Result<> addPreviousSet(EarlierBundles &earlier, const DeploymentInput &input)
{
    return openPreviousZip(input.previousZip, input.plan)
        .and_then([&](const PreviousZip &zip) -> Result<> {
            const BundleFilesByNode set = wholeSetOf(zip, input);
            for (const NodePlan &node : input.plan.nodes) {
                if (const NodePlan *before = findSameNode(zip.plan, node);
                    before != nullptr && set.contains(before->id))
                    addEarlierBundle(earlier, input.plan, node, set[before->id]);
            }
            if (earlier.zipByNode.isEmpty())
                return fail(
                    Text::tr("This bundle fits no node of the plan. Choose that of another node"),
                    input.previousZip);
            return {};
        });
}

/// Fails if the nodes that have the `earlier` bundles would refuse those of `input`.
Result<> requireSameProduct(const DeploymentInput &input, const EarlierBundles &earlier,
                            const QString &folder)
{
    QString product = earlier.changes.isEmpty() ? QString() : earlier.changes.last().plan.product;
    if (earlier.newest && earlier.newest->plan)
        product = earlier.newest->plan->product;
    const ProductProfile *profile = profileById(product);
    if (profile == nullptr || product == input.plan.product)
        return {};
    return fail(
        Text::tr(
            "The bundles in this folder are for %1, and their nodes would refuse those for %2. "
            "Another version is a new cluster, so choose another folder")
            .arg(profile->title, input.profile->title),
        input.previousZip.isEmpty() ? folder : input.previousZip);
}

} // namespace

Result<EarlierBundles> readEarlierBundles(const DeploymentInput &input, const QString &folder)
{
    const ClusterPlan &plan = input.plan;
    EarlierBundles earlier{
        .state = {}, .zipByNode = {}, .newest = {}, .changes = readBundleSets(input, folder)};
    if (!input.previousZip.isEmpty()) {
        if (const Result<> added = addPreviousSet(earlier, input); !added)
            return std::unexpected(added.error());
    } else if (addZips(earlier, plan,
                       earlier.changes.isEmpty() ? plan : earlier.changes.last().plan, folder) &&
               earlier.zipByNode.isEmpty()) {
        // The changes outlast zips that were moved away, but not those of another cluster.
        earlier.changes.clear();
    }
    const bool usesFolders = earlier.zipByNode.isEmpty() && earlier.changes.isEmpty();
    if (usesFolders)
        addWrittenFolders(earlier, plan);
    if (const QList<PastDeployment> history = deploymentHistory(earlier.state); !history.isEmpty())
        earlier.newest = history.last();
    if (usesFolders && earlier.newest)
        earlier.changes = readChangesOfFolder(
            plan.node(earlier.newest->backups.firstKey())->folderOnThisComputer());
    return requireSameProduct(input, earlier, folder).transform([&earlier] { return earlier; });
}

Result<> checkPreviousZip(const QString &zip, const ClusterPlan &plan)
{
    return openPreviousZip(zip, plan).transform([](const PreviousZip & /*opened*/) {});
}

} // namespace das
