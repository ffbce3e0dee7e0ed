#include "setup/run/deployment.h"

#include "base/support/folderpaths.h"
#include "base/support/posixfile.h"
#include "setup/change/knownfiles.h"
#include "setup/run/phases.h"
#include "setup/run/stepcommands.h"
#include "setup/services/trypasswords.h"

#include <QDir>
#include <QFileInfo>
#include <QStorageInfo>

#include <unistd.h>

namespace das {

namespace {

/// A run that only changes files in installation folders on this computer.
struct FolderRun final : DeploymentRun {
    FolderRun(const DeploymentInput &deploymentInput, const RunRequest &runRequest,
              const RunCallbacks &runCallbacks);

    NodeClient folders;
    QStringList nodesToLock; ///< The nodes that are locked before the first folder changes.
    QStringList nodesToInstall;
    /// The restart that the bundles record as necessary, for a later run over SSH.
    RestartNeed restartNeed = RestartNeed::ThisServer;

    NodeClient &client() override { return folders; }
    void inspectAll() override;
    bool hasStoredPlan(const QString &node) const override;

    QString folderOf(const QString &node) const
    {
        return folders.node(node).folderOnThisComputer();
    }
};

FolderRun::FolderRun(const DeploymentInput &deploymentInput, const RunRequest &runRequest,
                     const RunCallbacks &runCallbacks)
    : DeploymentRun(deploymentInput, runRequest, runCallbacks),
      folders(input, [this] { return shouldCancelCommands(); })
{
    removesCreatedFolders = isUndo();
}

void FolderRun::inspectAll()
{
    for (const NodeInstallation &node : folders.readInstallations(nodeIds()))
        recordInspection(node);
    if (!input.plan.cluster.domain.isEmpty()) // The user may have named folders instead of a plan.
        identifyCluster(NodePlace::Folders);
}

bool FolderRun::hasStoredPlan(const QString &node) const
{
    // The plan of an imported folder was read from its files, so any stored plan will do there.
    const std::optional<ClusterPlan> plan = installed.find(node)->history.storedPlan();
    return plan && (!input.plan.node(node)->importedFrom.isEmpty() ||
                    changedSettings(*plan, input.plan).isEmpty());
}

/// Fails if the folders of two nodes are the same or nested, even under different paths.
Result<> checkFoldersDiffer(const FolderRun &run)
{
    const QStringList nodesOfRun = run.nodeIds();
    QMap<QString, QString> folderByNode;
    for (const NodePlan &node : run.input.plan.nodes) {
        if (node.localFolder.isEmpty() && !nodesOfRun.contains(node.id))
            continue;
        const QString folder = realFolderPath(node.folderOnThisComputer());
        for (const auto &[other, otherFolder] : folderByNode.asKeyValueRange()) {
            if (doFoldersOverlap(folder, otherFolder))
                return fail(Text::tr("%1 and %2 have the same installation folder, or one is "
                                     "inside the other; choose another one")
                                .arg(other, node.id),
                            node.folderOnThisComputer());
        }
        folderByNode.insert(node.id, folder);
    }
    return {};
}

QString describeFolderChanges(const PendingChanges &pending, const NodeInstallation &state,
                              const QString &folder)
{
    QStringList phrases;
    if (!state.isInstalled)
        phrases.append(Text::tr("gets the product pack"));
    if (!pending.files.isEmpty())
        phrases.append(Text::tr("gets %n changed files in %1", nullptr, int(pending.files.size()))
                           .arg(folder));
    if (pending.changesStartCommand())
        phrases.append(Text::tr("gets another start command"));
    if (pending.cloneOrigin)
        phrases.append(Text::tr("gets its own ID"));
    if (phrases.isEmpty() && pending.installsBundle)
        phrases.append(Text::tr("needs no change, and records that it is up to date"));
    return phrases.join(u"; "_s);
}

void warnIfServerRuns(FolderRun &run, const QString &node)
{
    if (run.installed.find(node)->isRunning())
        run.progressForNode(node).warnings.append(
            Text::tr("Its server is running, and reads the changed files when it restarts"));
}

void lockFolders(FolderRun &run)
{
    QList<StepCommand> steps;
    for (const QString &node : std::as_const(run.nodesToLock))
        steps.append(lockStep(run, node));
    runSteps(run, steps);
}

/// Restores the previous files in each folder that an installation has changed. `outputs` are those
/// of FolderRun::nodesToInstall.
void revertInstallation(FolderRun &run, const QList<NodeOutput> &outputs)
{
    QList<StepCommand> steps;
    for (qsizetype i = 0; i < outputs.size(); ++i) {
        const NodeInstallation &before = *run.installedWhenScheduled.find(run.nodesToInstall[i]);
        if (hasChangedFiles(outputs[i]))
            steps.append(restoreStep(before.node, before.history.lastBackupName()));
    }
    const QList<NodeOutput> results = runSteps(run, steps);
    for (qsizetype i = 0; i < steps.size(); ++i) {
        NodeProgress &progress = run.progressForNode(steps[i].node);
        progress.hasChangedFiles = results[i].failure.has_value();
        if (!progress.hasFailed)
            progress.message = run.installedWhenScheduled.find(progress.node)->isInstalled
                                   ? Text::tr("has its previous files again")
                                   : Text::tr("contains the unchanged product pack");
    }
}

/// Decompresses the product pack once for all new folders, into a tar archive beside the first one.
/// TMPDIR is not used, because it can be in memory. Returns nullptr if only one folder is new, or
/// if the archive cannot be written. Each folder then gets a stream, which reports a damaged pack.
std::unique_ptr<UnnamedFile> decompressPack(FolderRun &run)
{
    QStringList nodes = run.nodesToInstall;
    nodes.removeIf([&run](const QString &node) { return run.installed.find(node)->isInstalled; });
    if (!run.pack || nodes.size() < 2)
        return nullptr;
    const QString place = nearestExistingPath(realFolderPath(run.folderOf(nodes.first())));
    // The archive must not take space that the folders need. Their files round up to whole blocks.
    if (QStorageInfo(place).bytesAvailable() < 2 * (nodes.size() + 1) * run.pack->size)
        return nullptr;
    run.showActivity(nodes, installStep({}, run.restartNeed).activity);
    auto archive = std::make_unique<UnnamedFile>(place);
    const Result<> sent = run.pack.value().send([&](QByteArrayView bytes) {
        return !run.shouldCancelCommands() && archive->append(bytes);
    });
    return sent && archive->size() == run.pack.value().size ? std::move(archive) : nullptr;
}

/// Installs the bundles. If one folder fails, all get their previous files again.
void installBundles(FolderRun &run)
{
    const std::unique_ptr<UnnamedFile> packArchive = decompressPack(run);
    if (packArchive)
        run.pack.reset();
    QList<StepCommand> steps;
    for (const QString &node : std::as_const(run.nodesToInstall)) {
        steps.append(installStep(node, run.restartNeed));
        if (packArchive)
            steps.last().arguments += {u"--pack"_s, packArchive->path()};
    }
    const qsizetype portionSize =
        run.request.writesInPortions ? (steps.size() + 3) / 4 : steps.size();
    QList<NodeOutput> outputs;
    while (outputs.size() < steps.size())
        outputs += runSteps(run, steps.mid(outputs.size(), portionSize));
    if (run.result.status == DeploymentResult::Status::Failed &&
        run.stopRequest() != StopRequest::Now)
        revertInstallation(run, outputs);
}

/// Reads the state of the folders, and finds those of other clusters. Fails if two nodes have the
/// same one.
Result<> inspectFolders(FolderRun &run)
{
    run.result.nodes.removeIf(
        [&run](const NodeProgress &node) { return run.skippedNodes.contains(node.node); });
    return checkFoldersDiffer(run).transform([&run] {
        run.inspectAll();
        // The review of a deployment names the folders of other clusters.
        if (run.isUndo())
            run.reportForeignNodes();
    });
}

Result<> compareFolders(FolderRun &run)
{
    run.baselines = folderBaselines(run.input);
    return compareFiles(run);
}

/// Schedules the installation into the folders that have changes.
Result<> scheduleFolderChanges(FolderRun &run)
{
    run.outline.assignDeploymentId(run.installed);
    for (const QString &node : run.nodeIds()) {
        const NodeInstallation &state = *run.installed.find(node);
        const PendingChanges &pending = run.comparison.pending[node];
        if (!state.isInstalled && !QFileInfo::exists(run.input.source))
            run.fail(node, {Text::tr("%1 does not contain the product").arg(run.folderOf(node)),
                            Text::tr("Unpack the product pack there, or choose its zip")});
        const QString description = describeFolderChanges(pending, state, run.folderOf(node));
        run.outline.plannedActionMessages.append(
            {node, 0, description.isEmpty() ? Text::tr("is up to date") : description});
        NodeProgress &progress = run.progressForNode(node);
        if (description.isEmpty()) {
            // The lock finishes an interrupted deployment, and gives an installation its ID.
            if (state.lock || run.outline.resumesDeployment ||
                (state.history.isDeployed() && state.installationId.isEmpty()))
                run.nodesToLock.append(node);
            continue;
        }
        run.nodesToInstall.append(node);
        if (pending.timeZoneChange)
            run.restartNeed = RestartNeed::AllServersTogether;
        if (pending.changesNode())
            warnIfServerRuns(run, node);
        for (const FileChange &file : pending.changes.files)
            progress.details.append(run.folderOf(node) + u'/' + file.path);
    }
    run.outline.hasSteps = !run.nodesToLock.isEmpty() || !run.nodesToInstall.isEmpty();
    return {};
}

/// Schedules the undo of the last deployment, or the rest of an interrupted undo.
Result<> scheduleFolderUndo(FolderRun &run)
{
    const OperationRecords interrupted =
        findInterruptedOperation(run.installed, kUndoOperationName);
    const QHash<QString, QList<InstalledBundle>> bundlesByNode =
        bundlesToTakeBack(run.installed, interrupted);
    ScheduleOutline &outline = run.outline;
    for (const NodeInstallation &node : std::as_const(run.installed.nodes)) {
        if (node.history.isDeployed() || interrupted.contains(node.node))
            run.nodesToLock.append(node.node);
        const QList<InstalledBundle> bundles = bundlesByNode.value(node.node);
        QString description = Text::tr("does not change");
        if (!bundles.isEmpty()) {
            outline.restores.append({node.node, bundleBefore(bundles, node)});
            description = Text::tr("the previous files are restored");
        } else if (node.isHalfUnpacked || node.isHalfDeleted) {
            outline.restores.append({node.node, u"-"_s});
            description = Text::tr("the incomplete product is removed");
        } else if (interrupted.value(node.node).restoreTo == "-"_L1) {
            // The files are restored, but the folder may still have to be removed.
            outline.restores.append({node.node, u"-"_s});
        }
        outline.plannedActionMessages.append({node.node, 0, description});
    }
    outline.resumesOperation = !interrupted.isEmpty();
    outline.hasSteps = !outline.restores.isEmpty() || outline.resumesOperation;
    for (const Restore &restore : std::as_const(outline.restores)) {
        const NodeHistory &history = run.installed.find(restore.node)->history;
        for (const QString &path : previousVersionsOfFiles(history, restore.restoreTo).keys())
            run.progressForNode(restore.node)
                .details.append(run.folderOf(restore.node) + u'/' + path);
        warnIfServerRuns(run, restore.node);
    }
    return {};
}

/// Returns true if this user owns `path` and may read and write it, and no symbolic link leads to
/// it. For a missing path, the nearest folder above it counts.
bool isOwnWritablePath(const QString &path)
{
    const QFileInfo info(nearestExistingPath(path));
    return info.canonicalFilePath() == info.filePath() && info.ownerId() == ::geteuid() &&
           info.isReadable() && info.isWritable();
}

/// Returns true if "install --check" has nothing to find in the folder of `changes`: it is this
/// user's own, has no links or edits, and has never run. That check costs half as much as the
/// installation, which makes all of its checks again in any case.
bool isOrdinaryFolder(const FolderRun &run, const ChangeSet &changes)
{
    const NodeInstallation &state = *run.installed.find(changes.nodeId);
    if (!state.isInstalled || state.hasRun || !state.editedPaths().isEmpty())
        return false;
    QSet<QString> paths{QString(),         kRecordPath,        kOriginalsFolder,
                        kBackupFolderName, kStartHereFileName, kUpdateFileName};
    for (const BundledFile &file : changes.bundledFiles)
        paths += {file.record.path, file.record.path.section(u'/', 0, -2)};
    const QString home = realFolderPath(run.folderOf(changes.nodeId));
    return std::ranges::all_of(paths, [&home](const QString &path) {
        return isOwnWritablePath(QDir::cleanPath(home + u'/' + path));
    });
}

/// Prepares the product pack, and checks that every folder can take its changes, before the first
/// one is written.
Result<> checkFolders(FolderRun &run)
{
    QStringList paths;
    for (const QString &node : run.nodeIds())
        paths.append(run.folderOf(node));
    if (Result<> prepared = preparePack(run, paths); !prepared)
        return prepared;
    QList<NodeCommandLine> checks;
    for (const PendingChanges &pending : std::as_const(run.comparison.pending)) {
        if (run.request.kind == DeploymentKind::Deploy && isOrdinaryFolder(run, pending.changes))
            continue;
        if (pending.changesNode() || !run.installed.find(pending.changes.nodeId)->isInstalled)
            checks.append({pending.changes.nodeId,
                           {u"install"_s, u"--check"_s},
                           bundleArchive(run, pending.changes.nodeId, RestartNeed::ThisServer,
                                         BundleContents::ForCheck)});
    }
    const QList<NodeOutput> outputs = run.folders.run(checks);
    for (qsizetype i = 0; i < checks.size(); ++i) {
        const std::optional<NodeFailure> &failure = outputs[i].failure;
        if (failure && outputs[i].exitCode != kExitCodeHasChanges)
            run.fail(checks[i].node, *failure);
    }
    return {};
}

Result<> reviewFolders(FolderRun &run)
{
    Review review = beginReview(run, true);
    for (const NodeInstallation &node : std::as_const(run.installed.nodes)) {
        if (node.isRunning() && (run.nodesToInstall.contains(node.node) ||
                                 !run.outline.restoreTargetOf(node.node).isEmpty()))
            review.unmanagedServers.append(node.node);
    }
    confirmReview(run, review);
    return {};
}

/// Lets the user accept the failed tests of RunRequest::readiness if deployed folders are about to
/// change. A new password is tried now, unless a test has done so.
Result<> confirmFailedTests(FolderRun &run)
{
    if (std::ranges::any_of(run.comparison.pending, [](const PendingChanges &pending) {
            return !pending.changes.isNew && !pending.changes.files.isEmpty();
        }))
        run.result.failedTests = failuresAgainstChange(
            {.names = replacedPasswordNames(run),
             .input = {.plan = run.input.plan,
                       .profile = run.input.profile,
                       .secrets = run.input.secrets},
             .earlierPasswords = replacedPasswords(run)},
            run.readiness, [&run] { return run.stopRequest() != StopRequest::None; });
    declineUnlessFailuresAreAccepted(run);
    return {};
}

/// Returns the written nodes whose folders lack the planned bytes of a file. Comparing the others
/// with the plan again would only compute the same files once more.
QStringList findNodesWithoutPlannedBytes(FolderRun &run)
{
    QStringList nodes = chooseNodesToCompareAgain(run);
    nodes.removeIf([&run](const QString &node) {
        const std::unique_ptr<PackSource> folder = folderAsPack(run.folderOf(node));
        return std::ranges::all_of(run.comparison.pending[node].changes.files,
                                   [&folder](const FileChange &file) {
                                       return bytesOrEmpty(*folder, file.path) == file.after;
                                   });
    });
    return nodes;
}

/// Carries out the schedule, compares the folders again, and records the deployment in the folders.
Result<> installInFolders(FolderRun &run)
{
    // This is one phase, so that a late request to stop cannot leave a complete deployment
    // unrecorded.
    const auto hasSucceeded = [&run] {
        return run.result.status == DeploymentResult::Status::Done;
    };
    prepareFolderDocuments(run);
    if (run.outline.hasSteps && run.canContinue())
        lockFolders(run);
    if (!run.nodesToInstall.isEmpty() && run.canContinue())
        installBundles(run);
    if (hasSucceeded())
        compareFilesAgain(run, findNodesWithoutPlannedBytes(run));
    if (hasSucceeded())
        finishRun(run, installationRecords(run));
    if (hasSucceeded())
        describeFolderHandover(run);
    return {};
}

/// Restores the files, and records the end of the undo.
Result<> restoreFolders(FolderRun &run)
{
    if (!run.outline.hasSteps)
        return {};
    QList<StepCommand> steps;
    for (const Restore &restore : std::as_const(run.outline.restores))
        steps.append(restoreStep(restore.node, restore.restoreTo));
    lockFolders(run);
    run.hasMadeAllChanges = steps.isEmpty();
    if (!run.canContinue())
        return {};
    runSteps(run, steps);
    run.result.hasInterruptedUndo = run.result.status == DeploymentResult::Status::Failed;
    run.hasMadeAllChanges = !run.result.hasInterruptedUndo;
    // An undo may have no plan, so it cannot add an entry to the history that names the cluster.
    if (run.canContinue())
        finishRun(run, std::nullopt);
    return {};
}

using FolderPhases = QList<Phase<FolderRun>>;

FolderPhases folderDryRunPhases()
{
    return {{kInspecting, inspectFolders},       {kInspecting, finishInterruptedChanges},
            {kComparing, compareFolders},        {kComparing, completeComparison},
            {kComparing, scheduleFolderChanges}, {kComparing, checkFolders},
            {kReviewing, reviewFolders}};
}

FolderPhases folderPhasesOf(DeploymentKind kind)
{
    switch (kind) {
    case DeploymentKind::Compare:
        return {{kInspecting, inspectFolders},
                {kComparing, compareFolders},
                {kComparing, completeComparison},
                {kComparing, scheduleFolderChanges},
                {kReviewing, reviewFolders}};
    case DeploymentKind::History:
        return {{kInspecting, readHistory}};
    case DeploymentKind::DryRun:
        return folderDryRunPhases();
    case DeploymentKind::Undo:
        return {{kInspecting, inspectFolders},       {kInspecting, finishInterruptedChanges},
                {kInspecting, requireIntactHistory}, {kComparing, scheduleFolderUndo},
                {kComparing, requireBackups},        {kComparing, checkRestores},
                {kComparing, readFilesToRestore},    {kReviewing, reviewFolders},
                {kConfiguring, restoreFolders}};
    case DeploymentKind::Deploy:
        break;
    }
    return folderDryRunPhases() +
           FolderPhases{{kReviewing, confirmFailedTests}, {kConfiguring, installInFolders}};
}

Outcome outcomeOfFinishedFolderRun(const DeploymentResult &result, DeploymentKind kind)
{
    if (kind == DeploymentKind::Deploy)
        return outcomeInFolders(result);
    if (kind != DeploymentKind::Undo)
        return {.headline = Text::tr("Nothing was changed")};
    const bool keepsNodes = result.review && !result.review->risks.contains(Risk::RemoveCluster);
    return outcomeOfUndo(
        result, keepsNodes
                    ? Text::tr("To restart a running node, follow its das-setup-backup/UNDO.txt.")
                    : QString());
}

} // namespace

Result<DeploymentResult> deployInFolders(const DeploymentInput &input, const RunRequest &request,
                                         const RunCallbacks &callbacks)
{
    FolderRun run(input, request, callbacks);
    const Result<> finished = runPhases(run, folderPhasesOf(request.kind));
    // A failure to release the locks can be ignored, because the next run from this computer takes
    // over any lock that remains.
    if (!run.hasReleasedLocks)
        unlockNodes(run);
    run.showActivity({}, {});
    run.result.outcome = outcomeOfRun(run.result, request.kind,
                                      outcomeOfFinishedFolderRun(run.result, request.kind));
    return finished.transform([&run] { return run.result; });
}

} // namespace das
