#include "setup/run/phases.h"

#include "base/pack/drivers.h"
#include "base/support/remedy.h"
#include "base/support/text.h"
#include "operate/rollout/formernodes.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

constexpr qint64 kFreeMegabytesForServer = 1024;
constexpr qint64 kBytesPerMegabyte = qint64(1024) * 1024;

/// Marks each node as failed whose address and path lead to the folder of another node.
void checkHostFoldersDiffer(DeploymentRun &run)
{
    QHash<QString, QString> nodeByFolderId;
    for (const NodeState &node : std::as_const(run.state.nodes)) {
        QString &other = nodeByFolderId[node.folderId];
        if (!other.isEmpty() && !node.folderId.isEmpty())
            run.fail(node.node,
                     {Text::tr("Its address and its path lead to the installation folder of %1")
                          .arg(other),
                      Text::tr("Correct them, or remove one of the two nodes from the plan")});
        other = node.node;
    }
}

/// Compares the records again, with those of the former nodes that are still members. The node that
/// is about to be removed can be the only one that has the last deployment.
void addFormerMembersToAgreement(DeploymentRun &run)
{
    QMap<QString, NodeHistory> histories;
    for (const KnownNode &node : std::as_const(run.formerNodes)) {
        if (examineFormerNode(node, run.input.plan, run.state).kind ==
            FormerNodeIdentity::Kind::Member)
            histories[node.displayName()] = run.state.find(node.displayName())->history;
    }
    if (histories.isEmpty())
        return;
    for (const QString &node :
         run.agreement.referenceNodes + run.agreement.missedDeployments.keys())
        histories[node] = run.state.find(node)->history;
    const NodeAgreement agreement = compareNodeHistories(run.input.plan, histories);
    run.agreement.referenceNodes = agreement.referenceNodes;
    run.agreement.missedDeployments = agreement.missedDeployments;
}

/// The jars that nodes get from other places than the plan and their own folders.
struct JarsForNewNodes {
    QStringList ofProductPack;
    /// The peers in a run that only checks. They are looked for when a driver seems to be missing.
    std::optional<QHash<QString, CopiedPeer>> peers = {};
};

/// Returns the names of the JDBC drivers that `node` would lack after a deployment.
QStringList driversMissingOnNode(DeploymentRun &run, const NodePlan &node, JarsForNewNodes &known)
{
    const NodeState &state = *run.state.find(node.id);
    QStringList jars = state.isInstalled ? state.jarPaths : known.ofProductPack;
    const ChangeSet changes = run.comparison.pending.value(node.id).changes;
    for (const FileChange &file : changes.files)
        jars.append(file.path);
    if (run.isCheckOnly() && !missingDriverNames(run.input.plan, jars).isEmpty()) {
        if (!known.peers)
            known.peers = findPeersOfRun(run);
        const QString peerId =
            known.peers->contains(node.id) ? known.peers->value(node.id).id : node.templateNodeId;
        const NodeState *peer = run.state.find(peerId);
        if (peer != nullptr && peer->isInstalled)
            jars += peer->jarPaths;
        else if (!peerId.isEmpty())
            return {}; // The jars of that peer are unknown.
    }
    return missingDriverNames(run.input.plan, jars);
}

/// Marks `node` as failed if its server could not start after the deployment, because the product
/// pack or the JDBC driver is missing.
void checkPrerequisites(DeploymentRun &run, const NodePlan &node, JarsForNewNodes &known)
{
    const NodeState &state = *run.state.find(node.id);
    if (!state.isInstalled && !run.pack)
        return run.fail(node.id, {Text::tr("%1 does not contain the product").arg(node.home),
                                  Text::tr("Unpack the product pack there, or choose its zip")});
    if (state.isRunning() || !run.comparison.pending.value(node.id).changes.peerId.isEmpty() ||
        run.request.allowsMissingDriver)
        return;
    const QStringList missingDrivers = driversMissingOnNode(run, node, known);
    if (missingDrivers.isEmpty())
        return;
    // A download is offered only for the jars that this computer knows to be missing.
    const QString remedy = node.wasImportedFromElsewhere()
                               ? Text::tr("Add the driver's jar to the plan")
                               : remedyText(Remedy::AddDriver);
    run.fail(node.id, {Text::tr("Its JDBC driver is missing: %1").arg(missingDrivers.join(u", "_s)),
                       remedy});
}

QStringList jarsInPack(const DeploymentInput &input)
{
    const Result<std::unique_ptr<PackSource>> pack = openPack(input.source);
    return pack ? jarPathsIn(**pack, *input.profile) : QStringList();
}

/// Returns false if only Java and the folder of `node` are checked: the user has turned the host
/// check off, or a deployment finds the server running.
bool checksWholeHost(const DeploymentRun &run, const QString &node)
{
    return !run.request.skipsHostChecks &&
           (run.isCheckOnly() || !run.state.find(node)->isRunning());
}

NodeCommandLine hostCheckCommand(const DeploymentRun &run, const QString &node)
{
    const NodeState &state = *run.state.find(node);
    qint64 requiredFreeMegabytes = kFreeMegabytesForServer;
    if (!state.isInstalled && run.pack)
        requiredFreeMegabytes += run.pack->size / kBytesPerMegabyte;
    QStringList arguments{u"check"_s, u"--message-keys"_s, u"--free-megabytes"_s,
                          QString::number(requiredFreeMegabytes)};
    if (!checksWholeHost(run, node))
        arguments.append(u"--no-host-check"_s);
    return {node, arguments};
}

/// Returns the commands that check each affected host before anything is changed. For an undo, they
/// check whether a user has edited the files to be restored.
QList<NodeCommandLine> hostCheckCommands(const DeploymentRun &run)
{
    QList<NodeCommandLine> checks;
    for (const StepBatch &batch : run.schedule.batches) {
        for (const auto &[node, action] : batch) {
            const QString restoreTo = backupNameToRestoreTo(action);
            if (!restoreTo.isEmpty())
                checks.append({node, QStringList{u"undo"_s, u"--check"_s, u"--to"_s, restoreTo} +
                                         run.undoOptions(node)});
            else if (std::holds_alternative<InstallFiles>(action) ||
                     std::holds_alternative<RestartServer>(action))
                checks.append(hostCheckCommand(run, node));
        }
    }
    if (run.isCheckOnly()) {
        for (const QString &node : run.nodeIds())
            checks.append(hostCheckCommand(run, node));
    }
    return checks;
}

void showCheckResults(NodeProgress &progress, const QList<KeyValueLine> &lines)
{
    QStringList facts;
    for (const auto &[key, value] : lines) {
        if (key == "failed"_L1)
            progress.details.append(key.leftJustified(9) + value);
        else if (key == "suitable_java"_L1)
            progress.suitableJava = value;
        else if (key == "system"_L1)
            facts.append(value);
        else if (key == "java"_L1)
            facts.append(u"Java "_s + value);
        else if (key == "free_megabytes"_L1)
            facts.append(Text::tr("%1 GB free").arg(value.toLongLong() / 1024));
    }
    progress.message = facts.join(u", "_s);
}

/// Announces the removal of the node's installation folder, in place of its list of restored files.
void announceFolderRemoval(DeploymentRun &run, const QString &node)
{
    run.progressForNode(node).details.clear();
    const QString note = Text::tr("The folders that this deployment created are deleted, or "
                                  "renamed if they contain more than the product pack.");
    if (!run.notes.contains(note))
        run.notes.append(note);
}

/// Runs the host checks, and passes this computer's time to each so that it can detect a wrong
/// clock. The checks run in small batches, each with a fresh timestamp. A single timestamp would be
/// outdated by the time the last checks start.
QList<NodeOutput> runHostChecksWithTimestamp(DeploymentRun &run,
                                             const QList<NodeCommandLine> &checks)
{
    constexpr qsizetype kMaxParallelHostChecks = 20;
    QList<NodeOutput> outputs;
    for (qsizetype i = 0; i < checks.size(); i += kMaxParallelHostChecks) {
        QList<NodeCommandLine> batch = checks.mid(i, kMaxParallelHostChecks);
        for (NodeCommandLine &check : batch)
            check.arguments += {u"--time"_s, QString::number(QDateTime::currentSecsSinceEpoch())};
        outputs += run.nodeClient.run(batch);
    }
    return outputs;
}

bool isKeystoreOrJar(const QString &path)
{
    return path.endsWith(".jks"_L1) || path.endsWith(".jar"_L1);
}

/// Reads the current and the previous version of each file in `versions` from `node`. A file whose
/// text cannot be shown is returned as a binary one, with its hash in place of its contents.
QList<FileChange> readRestoredFiles(DeploymentRun &run, const QString &node,
                                    const QMap<QString, QString> &versions)
{
    QStringList paths = versions.keys() + versions.values();
    paths.removeIf(isKeystoreOrJar);
    const HomeInMemory texts =
        run.nodeClient.readFiles({node}, {.furtherPaths = paths}).first().value_or(HomeInMemory());
    QList<FileChange> files;
    for (const auto &[path, previousPath] : versions.asKeyValueRange()) {
        FileChange file{
            path, bytesOrEmpty(texts, path), bytesOrEmpty(texts, previousPath), {}, false, false,
            {}};
        file.isBinary = file.before == file.after || (file.before + file.after).contains('\0');
        if (file.isBinary) {
            file.before = run.state.find(node)->fileHashes.value(path).toLatin1();
            file.after.clear();
        }
        files.append(file);
    }
    return files;
}

} // namespace

QMap<QString, QString> previousVersionsOfFiles(const NodeHistory &history, const QString &restoreTo)
{
    QMap<QString, QString> versions;
    const InstalledBundle installed = history.installed();
    for (const RecordedFile &file : installed.files) {
        if (restoreTo == "-"_L1 && file.installed != file.original)
            versions.insert(file.path, kOriginalsFolder + u'/' + file.path);
    }
    for (const InstalledBundle &bundle : history.bundles) {
        for (const QString &path : bundle.changedPaths) {
            if (bundle.name > restoreTo && !versions.contains(path))
                versions.insert(path, bundle.savedFilePath(path));
        }
    }
    return versions;
}

Result<> inspectNodes(DeploymentRun &run)
{
    run.showActivity(run.nodeIds(), Text::tr("Checking..."));
    run.inspect(run.nodeIds());
    run.identifyCluster();
    checkHostFoldersDiffer(run);
    run.reportForeignNodes();
    return {};
}

Result<> inspectFormerNodes(DeploymentRun &run)
{
    run.formerNodes = nodesMissingFromPlan(run.input.plan, run.state);
    QStringList names;
    QStringList namesFromOneHost;
    for (const KnownNode &node : std::as_const(run.formerNodes)) {
        run.nodeClient.addFormerNode(node);
        const FormerNodeEvidence evidence = evidenceForFormerNode(node, run.input.plan, run.state);
        if (evidence == FormerNodeEvidence::Sufficient)
            names.append(node.displayName());
        else if (evidence == FormerNodeEvidence::OneHost)
            namesFromOneHost.append(node.displayName());
    }
    if (!namesFromOneHost.isEmpty()) {
        if (run.callbacks.confirmSignIn && run.callbacks.confirmSignIn(namesFromOneHost))
            names += namesFromOneHost;
        else if (run.request.kind == DeploymentKind::Deploy)
            run.result.status = DeploymentResult::Status::Declined;
    }
    for (const NodeState &state : run.nodeClient.inspect(names))
        run.state.update(state);
    addFormerMembersToAgreement(run);
    return {};
}

Result<> requireIntactHistory(DeploymentRun &run)
{
    for (const NodeState &state : std::as_const(run.state.nodes)) {
        if (state.history.isDamaged)
            run.fail(
                state.node,
                {Text::tr("One of its records is damaged, so it is unknown what to undo"),
                 Text::tr("Run \"node.sh undo ID\" on each node, or deploy the previous plan")});
    }
    return {};
}

Result<> scheduleUndoOfLastDeployment(DeploymentRun &run)
{
    if (const QStringList missing = deployedNodesMissingFromPlan(run.input.plan, run.state);
        !missing.isEmpty())
        return fail(Text::tr("Nothing was undone, because these nodes of the cluster are not in "
                             "the plan: %1. Get the current plan, or import it from the nodes")
                        .arg(missing.join(u", "_s)));
    run.schedule = scheduleUndo(run.input.plan, run.state, run.request.createsDatabases,
                                findInterruptedOperation(run.state, DeploymentKind::Undo));
    return {};
}

Result<> requireBackups(DeploymentRun &run)
{
    QStringList nodesWithoutBackup;
    bool hasOtherNodes = false;
    for (const NodeState &node : std::as_const(run.state.nodes)) {
        if (!node.history.isDeployed())
            continue;
        if (restoreTargetOf(run.schedule, node.node) != "-"_L1)
            hasOtherNodes = true;
        else if (!node.history.bundles.first().hasBackup)
            nodesWithoutBackup.append(node.node);
    }
    if (nodesWithoutBackup.isEmpty())
        return {};
    const QString nodes = nodesWithoutBackup.join(u", "_s);
    if (hasOtherNodes)
        return fail(Text::tr("Nothing was undone, because these nodes have no backup of the last "
                             "deployment: %1. Deploy an earlier plan instead")
                        .arg(nodes));
    run.notes.append(Text::tr("These nodes have no backup of the last deployment: %1. The undo "
                              "therefore takes back all deployments, and restores the original "
                              "files. To take back less, deploy an earlier plan instead.")
                         .arg(nodes));
    return {};
}

Result<> readFilesToRestore(DeploymentRun &run)
{
    for (const StepBatch &batch : std::as_const(run.schedule.batches)) {
        for (const auto &[node, action] : batch) {
            const QString restoreTo = backupNameToRestoreTo(action);
            const NodeHistory &history = run.state.find(node)->history;
            if (!restoreTo.isEmpty() &&
                (restoreTo != "-"_L1 || !std::holds_alternative<RemoveNode>(action)))
                run.restoredFiles[node] =
                    readRestoredFiles(run, node, previousVersionsOfFiles(history, restoreTo));
        }
    }
    return {};
}

Result<> readHistory(DeploymentRun &run)
{
    // This is one phase, so that the other nodes are listed even if one cannot be reached.
    return inspectNodes(run).map([&run] {
        run.result.history = deploymentHistory(run.state);
        run.result.hasInterruptedUndo =
            !findInterruptedOperation(run.state, DeploymentKind::Undo).isEmpty();
        if (run.result.hasInterruptedUndo)
            run.result.warning =
                Text::tr("An undo was interrupted. The next undo only finishes it.");
    });
}

Result<> checkHosts(DeploymentRun &run)
{
    constexpr int kExitCodeHasChanges = 1;
    const QList<NodeCommandLine> checks = hostCheckCommands(run);
    if (checks.isEmpty())
        return {};
    JarsForNewNodes jarsForNewNodes{jarsInPack(run.input)};
    const QList<NodeOutput> outputs = runHostChecksWithTimestamp(run, checks);
    for (qsizetype i = 0; i < checks.size(); ++i) {
        const QString &node = checks[i].node;
        const bool isUndoCheck = checks[i].arguments.first() == "undo"_L1;
        const std::optional<NodeFailure> &failure = outputs[i].failure;
        const QList<KeyValueLine> lines = parseKeyValueOutput(outputs[i].output);
        run.progressForNode(node).warnings += valuesForKey(lines, "warning"_L1);
        run.progressForNode(node).warnings.removeDuplicates();
        if (!valuesForKey(lines, "runs_as_root"_L1).isEmpty())
            run.result.hostRisks = {Risk::RootServer};
        if (!valuesForKey(lines, "removes_folder"_L1).isEmpty())
            announceFolderRemoval(run, node);
        if (!isUndoCheck) {
            run.progressForNode(node).isHostChecked = checksWholeHost(run, node);
            run.progressForNode(node).checkMessages = parseHostCheckMessages(outputs[i].output);
        }
        if (!isUndoCheck && (failure || run.isCheckOnly()))
            showCheckResults(run.progressForNode(node), lines);
        if (failure && (!isUndoCheck || outputs[i].exitCode != kExitCodeHasChanges))
            run.fail(node, *failure);
        else if (!isUndoCheck)
            checkPrerequisites(run, run.nodeClient.node(node), jarsForNewNodes);
    }
    return {};
}

Result<> checkFirewalls(DeploymentRun &run)
{
    if (!run.mayCloseEventPorts() || run.request.kind == DeploymentKind::Stop ||
        run.schedule.batches.isEmpty())
        return {};
    QList<NodeCommandLine> checks;
    for (const NodePlan &node : run.input.plan.nodesWith(Role::Receiver)) {
        if (run.state.find(node.id) != nullptr)
            checks.append({node.id, {u"standby"_s, u"--check"_s}});
    }
    const QList<NodeOutput> outputs = run.nodeClient.run(checks);
    for (qsizetype i = 0; i < checks.size(); ++i) {
        if (const std::optional<NodeFailure> &failure = outputs[i].failure)
            run.progressForNode(checks[i].node).warnings.append(failure->cause);
        else
            run.guardedReceivers.append(checks[i].node);
    }
    return {};
}

Result<> reviewChanges(DeploymentRun &run)
{
    applyPlannedActions(run.result.nodes, run.schedule.plannedActionMessages);
    run.clusterStateWhenScheduled = run.state;
    run.showActivity({}, {});
    const RunRequest &request = run.request;
    const RunCallbacks &callbacks = run.callbacks;
    const bool isOnlyShown =
        request.kind == DeploymentKind::DryRun || request.kind == DeploymentKind::Compare;
    if (const std::optional<QString> holder = run.otherLockHolder(); holder && isOnlyShown)
        run.notes.prepend(
            Text::tr("Another deployment has not finished (%1), so the nodes may still change.")
                .arg(*holder));
    const Review &review = run.result.review.emplace(reviewOfRun(run));
    if (callbacks.reportReview)
        callbacks.reportReview(review);
    if (isOnlyShown)
        return {};
    if (!run.confirmTakeOver() ||
        (!review.risks.isEmpty() &&
         !(callbacks.acceptRisks && callbacks.acceptRisks(review.risks))) ||
        (!run.schedule.batches.isEmpty() && callbacks.confirmChanges &&
         !callbacks.confirmChanges(review)))
        run.result.status = DeploymentResult::Status::Declined;
    return {};
}

} // namespace das
