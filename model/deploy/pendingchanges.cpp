#include "deploy/pendingchanges.h"

#include "change/adminpassword.h"
#include "pack/jars.h"
#include "pack/packfiles.h"
#include "plan/storedplan.h"
#include "support/fileio.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// The hashes that one file has had across earlier deployments. An empty hash means that the file
/// did not exist.
struct FileHashHistory {
    /// The file's hash before the first deployment. If the file was edited by hand between two
    /// deployments, this is the hash after the last such edit.
    QString original;
    QStringList deployed;
};

QHash<QString, FileHashHistory> revisionsByPath(const NodeHistory &history)
{
    QHash<QString, FileHashHistory> revisions;
    for (const Backup &backup : history.backups) {
        for (const BackupFileRecord &file : backup.files) {
            FileHashHistory &hashHistory = revisions[file.path];
            if (hashHistory.deployed.isEmpty() || hashHistory.deployed.last() != file.before)
                hashHistory = {file.before, {}};
            hashHistory.deployed.append(file.after);
        }
    }
    return revisions;
}

/// The result of comparing the hashes of a node's current files with the files to be deployed.
struct FileHashComparison {
    QStringList differingFilePaths;
    /// True if a user has edited a file on the node by hand. install.sh then refuses to overwrite
    /// the edited file with one that was generated from the product pack.
    bool hasEditedFiles = false;
};

/// Finds out by their hashes which files on the node differ from the files in `bundle`, and whether
/// a user has edited any. Keep the rules in sync with resources/node/install.sh.
FileHashComparison compareHashes(const NodeChanges &bundle, const NodeState &state)
{
    FileHashComparison result;
    QHash<QString, FileHashHistory> revisions = revisionsByPath(state.history);
    const auto compareFileHash = [&](const QString &path, const QString &before,
                                     const QString &after, const FileHashHistory &hashHistory) {
        const QString current = state.fileHashes.value(path, before);
        if (current == after)
            return;
        result.differingFilePaths.append(path);
        if (current != before &&
            (!hashHistory.deployed.contains(current) || hashHistory.original != before))
            result.hasEditedFiles = true;
    };
    for (const FileChange &file : bundle.files)
        compareFileHash(file.path, file.isNew ? QString() : sha256HexDigest(file.before),
                        sha256HexDigest(file.after), revisions.take(file.path));
    // A file that the plan no longer changes gets its original content back. Added jars stay.
    for (const auto &[path, hashHistory] : revisions.asKeyValueRange()) {
        if (!hashHistory.original.isEmpty() || !path.endsWith(".jar"_L1))
            compareFileHash(path, hashHistory.original, hashHistory.original, hashHistory);
    }
    return result;
}

bool isPlanBasedOnNodeFiles(const DeploymentInput &work)
{
    return work.source.isEmpty() || std::ranges::any_of(work.plan.nodes, [](const NodePlan &node) {
               return !node.snapshot.isEmpty() || !node.templateNodeId.isEmpty() ||
                      node.startsFromDeployedFiles;
           });
}

/// Returns true if the changes for `node` are based on a copy of its current files (its snapshot)
/// rather than on the original files of the product pack.
Result<bool> shouldBaseChangesOnNodeFiles(const NodePlan &node, const NodeState &state,
                                          const DeploymentInput &work,
                                          DeploymentChangeCalculator &packChangeCalculator)
{
    if (!isPlanBasedOnNodeFiles(work)) {
        if (!state.snapshot)
            return false;
        return packChangeCalculator.changesFor({node, work.source})
            .map([&state](const NodeChanges &bundle) {
                return compareHashes(bundle, state).hasEditedFiles;
            });
    }
    const bool isNew =
        !state.snapshot || PackFiles(*state.snapshot, *work.profile).editedFiles().isEmpty();
    // A single server can have been imported with its original configuration.
    const auto wasImportedUnchanged = [&] {
        const Result<Snapshot> imported = openSnapshot(node.snapshot);
        return state.snapshot && imported &&
               PackFiles(*imported, *work.profile).editedFiles().isEmpty();
    };
    if (isNew && !node.snapshot.isEmpty() && node.templateNodeId.isEmpty() &&
        !wasImportedUnchanged())
        return fail(Text::tr("%1 has lost its configuration; choose the node whose settings it "
                             "takes (\"like\")")
                        .arg(node.id));
    return state.snapshot && (!isNew || node.templateNodeId.isEmpty());
}

/// Returns true if every line of `masked` also occurs in `content`. Lines with a password
/// placeholder are ignored.
bool containsAllNonPasswordLines(const QByteArray &masked, const QByteArray &content)
{
    const QList<QByteArray> lines = content.split('\n');
    return std::ranges::all_of(masked.split('\n'), [&lines](const QByteArray &line) {
        return lines.contains(line) || !secretPlaceholdersIn(line).isEmpty();
    });
}

const FileChange *findFileChange(const NodeChanges &changes, const QString &path)
{
    const auto found = std::ranges::find(changes.files, path, &FileChange::path);
    return found == changes.files.end() ? nullptr : &*found;
}

/// Determines how changing the file at `path` affects a running server, for example whether the
/// server must restart. `edits` lists the settings that differ from the node's current files.
PendingFileChange describeFileChange(const QString &path, const NodeChanges &edits,
                                     const NodeChanges &bundle)
{
    const FileChange *edited = findFileChange(edits, path);
    const FileChange *installed = findFileChange(bundle, path);
    if (edited == nullptr || installed == nullptr || edited->changes.isEmpty())
        return {path};
    const auto countEdits = [edited](EditEffect effect) {
        return std::ranges::count(edited->changes, effect, &Change::effect);
    };
    const auto changesUrlOrUser = [](const Change &change) {
        return change.editId.endsWith(".url"_L1) || change.editId.endsWith(".user"_L1);
    };
    PendingFileChange file{path};
    // Some edits prevent a restarted server from rejoining the nodes that still run with the old
    // settings. This does not matter if clustering is only now being enabled, because there is no
    // cluster yet.
    const bool enablesClustering = std::ranges::find(edited->changes, u"clustering.enable"_s,
                                                     &Change::editId) != edited->changes.end();
    if (countEdits(EditEffect::SplitsCluster) > 0 && !enablesClustering)
        file.effect = EditEffect::SplitsCluster;
    else if (countEdits(EditEffect::NeedsRestart) == 0 &&
             containsAllNonPasswordLines(edited->after, installed->after))
        file.effect = EditEffect::NextStart;
    file.replacesPassword = path.endsWith("-datasources.xml"_L1) &&
                            std::ranges::any_of(edited->changes, &Change::secret) &&
                            std::ranges::none_of(edited->changes, changesUrlOrUser);
    return file;
}

/// Removes from `bundle` the files that are already up to date on the node. Returns the paths of
/// the remaining files.
///
/// `edits` lists the files that need a change. That list is used instead of comparing file
/// contents, because the copy of the node's files has its passwords masked.
QStringList dropUnchangedFiles(NodeChanges &bundle, const NodeChanges &edits)
{
    QStringList paths;
    for (const FileChange &file : std::exchange(bundle.files, {})) {
        if (findFileChange(edits, file.path) == nullptr) {
            bundle.unchangedFiles->append(
                {file.path, file.before, file.before, file.mode, false, false, {}});
        } else {
            bundle.files.append(file);
            paths.append(file.path);
        }
    }
    return paths;
}

Result<PendingChanges> computeNodePendingChanges(NodeChanges bundle, NodePlan node,
                                                 const NodeState &state,
                                                 const DeploymentInput &work)
{
    node.templateNodeId.clear();
    // computeChanges() normally leaves the admin password of a configured node unchanged. If the
    // bundle sets that password, enable `hasCustomAdminPassword` so that the change is reported.
    ClusterPlan plan = work.plan;
    plan.security.hasCustomAdminPassword |= std::ranges::any_of(bundle.files, setsAdminPassword);
    // A plan without a mount mode leaves existing registry mounts unchanged. But a bundle that
    // starts from the product pack replaces the deleting mounts that version 2.0 wrote. Report that
    // edit too, because it needs no restart.
    if (!bundle.unchangedFiles && !plan.registry.mount)
        plan.registry.mount = RegistryMountMode::HideExisting;
    const Result<NodeChanges> edits =
        state.snapshot ? computeChanges(*work.profile, plan, node, work.secrets, *state.snapshot)
                       : NodeChanges();
    if (!edits)
        return tl::unexpected(edits.error());
    const QStringList paths = bundle.unchangedFiles
                                  ? dropUnchangedFiles(bundle, *edits)
                                  : compareHashes(bundle, state).differingFilePaths;
    PendingChanges pending{bundle};
    for (const QString &path : paths)
        pending.files.append(describeFileChange(path, *edits, bundle));
    for (const QString &path : paths) {
        if (const FileChange *file = findFileChange(bundle.unchangedFiles ? *edits : bundle, path))
            pending.displayedFiles.append(*file);
    }
    pending.replacesAdminPassword =
        std::ranges::any_of(edits->files, [&paths](const FileChange &file) {
            return paths.contains(file.path) && replacesAdminPassword(file);
        });
    pending.startCommand =
        findStartCommandChange(*work.profile, node, bundle, state.history.startCommand(),
                               bundle.unchangedFiles.has_value());
    if (!state.currentHome.isEmpty())
        pending.move = {state.currentHome, node.home};
    return pending;
}

/// Returns the edits in `planned` that `deployed` does not contain. The old value of each edit is
/// set to the deployed value.
QList<Change> settingChangesSinceDeployment(const QList<Change> &deployed, QList<Change> planned)
{
    planned.removeIf([&deployed](const Change &change) {
        return std::ranges::any_of(deployed, [&change](const Change &earlier) {
            return earlier.editId == change.editId && earlier.after == change.after;
        });
    });
    for (Change &change : planned) {
        if (const auto earlier = std::ranges::find(deployed, change.editId, &Change::editId);
            earlier != deployed.end())
            change.before = earlier->after;
    }
    return planned;
}

Result<> checkPackExists(const DeploymentInput &work, const NodePlan &newNode)
{
    if (work.source.isEmpty())
        return fail(Text::tr("%1 is a new node; choose a product pack").arg(newNode.id));
    if (!QFileInfo::exists(work.source))
        return fail(Text::tr("%1 is a new node, and needs the product pack, which is missing: %2")
                        .arg(newNode.id, work.source));
    return {};
}

bool isDeployed(const NodePlan &node, const ClusterState &state)
{
    const NodeState *nodeState = state.find(node.id);
    return nodeState != nullptr && nodeState->history.isDeployed();
}

/// Returns the stored plan of the last deployment that has changed a file of the node. A later plan
/// can lack a setting whose value is still in the files.
std::optional<ClusterPlan> planOfDeployedFiles(const NodeHistory &history)
{
    QString lastBackupWithFiles;
    for (const Backup &backup : history.backups) {
        if (!backup.files.isEmpty())
            lastBackupWithFiles = backup.name;
    }
    const std::optional<ClusterPlan> plan = history.storedPlan(lastBackupWithFiles);
    return plan ? plan : history.storedPlan();
}

/// Returns the plan with which a node was deployed, together with the local files that it needs.
/// The current plan stands in for one that version 2.0 has not stored.
ClusterPlan previousPlanOf(const NodeState &node, const DeploymentInput &work)
{
    ClusterPlan plan = planOfDeployedFiles(node.history).value_or(planToStore(work.plan));
    plan.source = work.plan.source;
    if (hasDeployedKeystore(node.history.backups))
        plan.security.keystore = work.plan.security.keystore;
    return plan;
}

/// Returns the ID of the deployed node from which the new `node` takes its files, preferably one
/// with the same roles.
QString chooseTemplateNode(const NodePlan &node, const QList<NodePlan> &deployedNodes)
{
    const auto peer = std::ranges::find(deployedNodes, node.roles, &NodePlan::roles);
    return (peer == deployedNodes.end() ? deployedNodes.first() : *peer).id;
}

} // namespace

std::optional<DeployedFilesByNode> reproduceDeployedFiles(const DeploymentInput &work,
                                                          const ClusterState &state)
{
    const auto isMissing = [](const QString &jar) {
        return !jar.isEmpty() && !QFileInfo::exists(jar);
    };
    if (isPlanBasedOnNodeFiles(work) || std::ranges::any_of(jarPathsInPlan(work.plan), isMissing))
        return std::nullopt;
    DeploymentInput previous = work;
    std::optional<DeploymentChangeCalculator> calculator;
    DeployedFilesByNode files;
    for (const NodePlan &node : work.plan.nodes) {
        if (!isDeployed(node, state))
            continue;
        const NodeState &nodeState = *state.find(node.id);
        if (ClusterPlan plan = previousPlanOf(nodeState, work);
            !calculator || plan != previous.plan) {
            previous.plan = std::move(plan);
            calculator.emplace(previous);
        }
        if (previous.plan.node(node.id) == nullptr)
            return std::nullopt;
        const Result<NodeChanges> deployed =
            calculator->changesFor({*previous.plan.node(node.id), work.source});
        if (!deployed || !compareHashes(*deployed, nodeState).differingFilePaths.isEmpty())
            return std::nullopt;
        files.insert(node.id, deployed->files);
    }
    return files;
}

DeploymentInput withDeployedFilesAsSource(DeploymentInput work, const ClusterState &state)
{
    QList<NodePlan> deployedNodes = work.plan.nodes;
    deployedNodes.removeIf([&state](const NodePlan &node) { return !isDeployed(node, state); });
    const bool isImported =
        work.source.isEmpty() ||
        !std::ranges::all_of(work.plan.nodes, &QString::isEmpty, &NodePlan::snapshot);
    if (isImported || deployedNodes.isEmpty())
        return work;
    // This is what a deployment from the pack writes. It replaces the mounts of version 2.0.
    if (!work.plan.registry.mount)
        work.plan.registry.mount = RegistryMountMode::HideExisting;
    for (NodePlan &node : work.plan.nodes) {
        node.startsFromDeployedFiles = true;
        if (node.templateNodeId.isEmpty() && !isDeployed(node, state))
            node.templateNodeId = chooseTemplateNode(node, deployedNodes);
    }
    return work;
}

QList<FileChange> fileChangesSinceDeployment(const QList<FileChange> &deployed,
                                             QList<FileChange> planned)
{
    for (const FileChange &earlier : deployed) {
        const auto file = std::ranges::find(planned, earlier.path, &FileChange::path);
        if (file != planned.end()) {
            file->before = earlier.after;
            file->isNew = false;
            file->changes = settingChangesSinceDeployment(earlier.changes, file->changes);
            // The plan no longer changes this file, so revert it. Jars that an earlier deployment
            // added are kept.
        } else if (!earlier.isNew || !earlier.path.endsWith(".jar"_L1)) {
            planned.append({earlier.path,
                            earlier.after,
                            earlier.before,
                            earlier.mode,
                            false,
                            earlier.isBinary,
                            {}});
        }
    }
    planned.removeIf([](const FileChange &file) { return file.before == file.after; });
    return planned;
}

bool PendingChanges::hasEffect(EditEffect effect) const
{
    return std::ranges::find(files, effect, &PendingFileChange::effect) != files.end();
}

Result<QStringList> nodesNeedingSnapshots(const DeploymentInput &work, const ClusterState &state)
{
    DeploymentChangeCalculator packChangeCalculator(work);
    const bool allNodesNeedSnapshots = isPlanBasedOnNodeFiles(work);
    QStringList ids;
    for (const NodePlan &node : work.plan.nodes) {
        const NodeState *nodeState = state.find(node.id);
        if (nodeState == nullptr || !nodeState->isInstalled)
            continue;
        // A new node takes all its files from a peer, or it would have another key than the others.
        if (node.startsFromDeployedFiles && !nodeState->history.isDeployed())
            continue;
        if (!allNodesNeedSnapshots) {
            if (const Result<> hasPack = checkPackExists(work, node); !hasPack)
                return tl::unexpected(hasPack.error());
            const Result<NodeChanges> bundle = packChangeCalculator.changesFor({node, work.source});
            if (!bundle)
                return tl::unexpected(bundle.error());
            const FileHashComparison hashComparison = compareHashes(*bundle, *nodeState);
            if (!hashComparison.hasEditedFiles &&
                (hashComparison.differingFilePaths.isEmpty() || !nodeState->isRunning()))
                continue;
        }
        ids.append(node.id);
    }
    return ids;
}

Result<DeploymentInput> withSourceFilesForNodes(DeploymentInput work, const ClusterState &state,
                                                const QString &folder)
{
    const DeploymentInput planned = work;
    DeploymentChangeCalculator packChangeCalculator(planned);
    int fileCount = 0;
    for (NodePlan &node : work.plan.nodes) {
        const NodeState *nodeState = state.find(node.id);
        if (nodeState == nullptr)
            continue;
        const Result<bool> usesSnapshot =
            shouldBaseChangesOnNodeFiles(node, *nodeState, planned, packChangeCalculator);
        if (!usesSnapshot)
            return tl::unexpected(usesSnapshot.error());
        node.snapshot.clear();
        if (!*usesSnapshot || !nodeState->snapshot) {
            if (const Result<> hasPack = checkPackExists(work, node); !hasPack)
                return tl::unexpected(hasPack.error());
            continue;
        }
        node.snapshot = folder + u'/' + QString::number(++fileCount) + kSnapshotSuffix;
        if (const Result<> saved =
                writeFile(node.snapshot, nodeState->snapshot->bytes, kPrivateFileMode);
            !saved)
            return tl::unexpected(saved.error());
    }
    return work;
}

Result<QList<PendingChanges>> pendingChanges(const DeploymentInput &work, const ClusterState &state)
{
    DeploymentChangeCalculator changes(work);
    QList<PendingChanges> pendingChangesPerNode;
    for (const NodeSource &source : nodeSourcesForBundles(work)) {
        const NodeState *nodeState = state.find(source.node.id);
        if (nodeState == nullptr)
            continue;
        const Result<PendingChanges> pending =
            changes.changesFor(source).and_then([&](const NodeChanges &bundle) {
                return computeNodePendingChanges(bundle, source.node, *nodeState, work);
            });
        if (!pending)
            return tl::unexpected(pending.error());
        pendingChangesPerNode.append(*pending);
    }
    return pendingChangesPerNode;
}

} // namespace das
