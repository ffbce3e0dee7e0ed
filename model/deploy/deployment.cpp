#include "deploy/deployment.h"

#include "deploy/deploymentrecords.h"
#include "deploy/deploymentrun.h"
#include "pack/missingdrivers.h"
#include "pack/packarchive.h"
#include "support/fileio.h"
#include "support/text.h"
#include "verify/clusterverdict.h"
#include "verify/knownerrors.h"

#include <QFileInfo>
#include <QUuid>

#include <algorithm>
#include <array>
#include <span>

namespace das {

namespace {

using Outcome = DeploymentResult::Outcome;

constexpr qint64 kFreeMegabytesForServer = 1024;
constexpr qint64 kBytesPerMegabyte = qint64(1024) * 1024;

/// Inspects all nodes. If a deployment record or another node's history lists an earlier
/// installation folder for a node, the node is also searched for in that folder.
void inspectCurrentAndPreviousFolders(DeploymentRun &run)
{
    const auto registerPreviousFolder = [&run](const KnownNode &known) {
        const NodePlan *node = run.work.plan.node(known.id);
        const bool hasOtherInstallationFolder =
            node != nullptr && node->ip == known.address && node->home != known.home;
        if (hasOtherInstallationFolder)
            run.inspector.setPreviousInstallationFolder(known.id, known.home);
        return hasOtherInstallationFolder;
    };
    QList<DeploymentRecord> pastDeployments = deploymentRecords(run.work.plan);
    std::ranges::reverse(pastDeployments);
    for (const DeploymentRecord &record : std::as_const(pastDeployments)) {
        for (const NodePlan &node : record.plan.nodes)
            registerPreviousFolder({node.id, node.ip, node.home});
    }
    run.inspect(run.nodeIds());
    QStringList nodesNotFound;
    for (const KnownNode &known : nodesMissingFromPlan(run.work.plan, run.state)) {
        if (run.state.find(known.id) != nullptr && registerPreviousFolder(known))
            nodesNotFound.append(known.id);
    }
    if (!nodesNotFound.isEmpty() && run.canContinue())
        run.inspect(nodesNotFound);
}

Result<> inspectNodes(DeploymentRun &run)
{
    run.showActivity(run.nodeIds(), Text::tr("Checking..."));
    inspectCurrentAndPreviousFolders(run);
    if (!run.canContinue())
        return {};
    if (!run.isUndo() && !run.isCheckOnly()) {
        run.formerNodes = nodesMissingFromPlan(run.work.plan, run.state);
        QStringList names;
        for (const KnownNode &node : std::as_const(run.formerNodes)) {
            run.inspector.addFormerNode(node);
            names.append(node.displayName());
        }
        for (const NodeState &state : run.inspector.inspect(names))
            run.state.update(state);
    }
    for (const NodeState &state : std::as_const(run.state.nodes)) {
        if (run.isUndo() && state.history.isDamaged)
            run.fail(state.node,
                     {Text::tr("Its deployment history in das-setup-backup is damaged, so it is "
                               "unknown what to undo"),
                      Text::tr("Run \"node.sh undo\" on each node, or deploy the previous plan")});
    }
    return {};
}

/// Fetches a copy of the configuration files from each of `nodes`, and stores it in `run.state`.
Result<> takeSnapshots(DeploymentRun &run, const QStringList &nodes, bool withSecrets = false)
{
    const QByteArray salt = QUuid::createUuid().toByteArray(QUuid::Id128);
    const QList<NodeOutput> outputs = run.inspector.takeSnapshots(nodes, salt, withSecrets);
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        if (const std::optional<NodeFailure> &failure = outputs[i].failure) {
            run.fail(nodes[i], *failure);
            continue;
        }
        const Result<QList<Snapshot>> snapshots = readSnapshots(outputs[i].output, nodes[i]);
        if (!snapshots || snapshots->isEmpty())
            return fail(Text::tr("not all nodes returned a snapshot"), nodes[i]);
        NodeState state = *run.state.find(nodes[i]);
        state.snapshot = withKnownPasswordsUnmasked(snapshots->first(), salt, run.work.secrets);
        run.state.update(state);
    }
    return {};
}

/// Returns the existing nodes from which new nodes copy their passwords and keystores. Fails if the
/// user has excluded such an existing node from this deployment.
Result<QStringList> findNodesToCopySecretsFrom(const DeploymentRun &run, const ClusterPlan &sources)
{
    QStringList nodesToCopyFrom;
    for (const NodePlan &node : sources.nodes) {
        if (!node.snapshot.isEmpty() || node.templateNodeId.isEmpty() ||
            run.options.skippedNodes.contains(node.id))
            continue;
        if (run.options.skippedNodes.contains(node.templateNodeId))
            return fail(Text::tr("%1 cannot be skipped: a new node takes its settings")
                            .arg(node.templateNodeId));
        if (!run.work.isPreview && !nodesToCopyFrom.contains(node.templateNodeId))
            nodesToCopyFrom.append(node.templateNodeId);
    }
    return nodesToCopyFrom;
}

Result<DeploymentInput> chooseSourceFilesForNodes(DeploymentRun &run)
{
    const auto inputWithSourceFiles = [&run] {
        return run.canContinue() ? withSourceFilesForNodes(run.work, run.state, run.folder.path())
                                 : run.work;
    };
    return nodesNeedingSnapshots(run.work, run.state)
        .and_then([&run](const QStringList &nodes) { return takeSnapshots(run, nodes); })
        .and_then(inputWithSourceFiles)
        .and_then([&](const DeploymentInput &sources) {
            return findNodesToCopySecretsFrom(run, sources.plan)
                .and_then([&](const QStringList &nodes) {
                    return nodes.isEmpty() || !run.canContinue()
                               ? Result<DeploymentInput>(sources)
                               : takeSnapshots(run, nodes, true).and_then(inputWithSourceFiles);
                });
        });
}

Result<> scheduleChanges(DeploymentRun &run)
{
    if (run.isCheckOnly())
        return {};
    const bool areDatabasePasswordsTested = bool(run.options.prepareDatabases);
    if (run.isUndo()) {
        run.schedule = scheduleUndo(run.work.plan, run.state, areDatabasePasswordsTested);
        return {};
    }
    const Result<DeploymentInput> sources = chooseSourceFilesForNodes(run);
    if (!sources || !run.canContinue())
        return sources.map([](const DeploymentInput &) {});
    return pendingChanges(*sources, run.state)
        .and_then([&](const QList<PendingChanges> &allPending) {
            for (const PendingChanges &pending : allPending)
                run.pending.insert(pending.bundle.nodeId, pending);
            return schedule(run.work.plan, run.state,
                            {allPending, run.formerNodes, areDatabasePasswordsTested});
        })
        .map([&run](const Schedule &scheduled) { run.schedule = scheduled; });
}

/// Marks `node` as failed if its server could not start after the deployment, because the product
/// zip or the JDBC driver is missing.
void checkPrerequisites(DeploymentRun &run, const NodePlan &node,
                        const QStringList &productPackJarNames)
{
    const NodeState &state = *run.state.find(node.id);
    if (state.needsProductUnpacked && !QFileInfo(run.work.source).isFile())
        return run.fail(node.id, {Text::tr("%1 does not contain the product").arg(node.home),
                                  Text::tr("Unpack the product pack there, or choose its zip")});
    if (state.isRunning() || !node.templateNodeId.isEmpty())
        return;
    const QStringList missingDrivers =
        missingDriverNames(run.work.plan, state.isInstalled ? state.jarNames : productPackJarNames);
    if (!missingDrivers.isEmpty())
        run.fail(node.id,
                 {Text::tr("Its JDBC driver is missing: %1").arg(missingDrivers.join(u", "_s)),
                  Text::tr("Add the driver's jar to the plan, or download it with --fetch-jars")});
}

QStringList jarNamesInPack(const DeploymentInput &work)
{
    const Result<std::unique_ptr<PackSource>> pack = openPack(work.source);
    return pack ? (*pack)->fileNames(work.profile->driverFolder) +
                      (*pack)->fileNames(work.profile->osgiBundleFolder)
                : QStringList();
}

NodeCommandLine hostCheckCommand(const DeploymentRun &run, const QString &node)
{
    const NodeState &state = *run.state.find(node);
    qint64 requiredFreeMegabytes = kFreeMegabytesForServer;
    // The unpacked product needs more space than its zip, but less than twice as much.
    if (state.needsProductUnpacked)
        requiredFreeMegabytes += 2 * QFileInfo(run.work.source).size() / kBytesPerMegabyte;
    QStringList arguments{u"check"_s, u"--free-megabytes"_s,
                          QString::number(requiredFreeMegabytes)};
    // Skip the check of the host's prerequisites if the user has turned it off. A deployment also
    // skips it for a server that is already running. A check-only run does not.
    if (run.options.skipsHostChecks || (state.isRunning() && !run.isCheckOnly()))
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
                checks.append({node, {u"undo"_s, u"--check"_s, u"--to"_s, restoreTo}});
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
        else if (key == "system"_L1)
            facts.append(value);
        else if (key == "java"_L1)
            facts.append(u"Java "_s + value);
        else if (key == "free_megabytes"_L1)
            facts.append(Text::tr("%1 GB free").arg(value.toLongLong() / 1024));
    }
    progress.message = facts.join(u", "_s);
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
        outputs += run.inspector.run(batch);
    }
    return outputs;
}

Result<> checkHosts(DeploymentRun &run)
{
    constexpr int kExitCodeHasChanges = 1;
    const QList<NodeCommandLine> checks = hostCheckCommands(run);
    if (checks.isEmpty())
        return {};
    const QStringList productPackJarNames = jarNamesInPack(run.work);
    const QList<NodeOutput> outputs = runHostChecksWithTimestamp(run, checks);
    for (qsizetype i = 0; i < checks.size(); ++i) {
        const QString &node = checks[i].node;
        const bool isUndoCheck = checks[i].arguments.first() == "undo"_L1;
        const std::optional<NodeFailure> &failure = outputs[i].failure;
        const QList<KeyValueLine> lines = parseKeyValueOutput(outputs[i].output);
        run.progressForNode(node).warnings = valuesForKey(lines, "warning"_L1);
        if (!valuesForKey(lines, "runs_as_root"_L1).isEmpty())
            run.result.hostRisks = {Risk::RootServer};
        if (!isUndoCheck && (failure || run.isCheckOnly()))
            showCheckResults(run.progressForNode(node), lines);
        if (failure && (!isUndoCheck || outputs[i].exitCode != kExitCodeHasChanges))
            run.fail(node, *failure);
        else if (!isUndoCheck)
            checkPrerequisites(run, run.inspector.node(node), productPackJarNames);
    }
    return {};
}

/// If another deployment has locked one of the nodes, returns who started that deployment, for
/// display. Otherwise returns an empty string. Stale locks of finished deployments from this
/// computer are ignored.
QString findConflictingLockHolder(const DeploymentRun &run)
{
    for (const QString &node : run.nodeIds()) {
        const std::optional<DeploymentLock> &lock = run.state.find(node)->lock;
        if (lock && !RunIdentity::isFinishedLocalRun(lock->runId))
            return lock->holder.isEmpty() ? lock->runId : lock->holder;
    }
    return {};
}

/// Returns the IDs of the receiver nodes that are scheduled for an `Action`, such as RestartServer.
template <typename Action>
QStringList receiversWithAction(const DeploymentRun &run)
{
    QStringList receivers;
    for (const StepBatch &batch : run.schedule.batches) {
        for (const auto &[node, action] : batch) {
            if (std::holds_alternative<Action>(action) &&
                run.inspector.node(node).roles.testFlag(Role::Receiver))
                receivers.append(node);
        }
    }
    return receivers;
}

/// If a receiver will restart, asks the user whether a firewall rule may block its event ports
/// during the restart. Blocking them reduces event loss. If the user agrees, checks that the
/// receivers' hosts support the rule.
Result<> offerToCloseEventPorts(DeploymentRun &run)
{
    const std::function<bool()> &confirm = run.options.confirmClosingEventPorts;
    run.closesEventPorts =
        !receiversWithAction<RestartServer>(run).isEmpty() && confirm && confirm();
    if (!run.closesEventPorts)
        return {};
    QList<NodeCommandLine> checks;
    for (const NodePlan &node : run.work.plan.nodesWith(Role::Receiver)) {
        if (run.state.find(node.id) != nullptr)
            checks.append({node.id, {u"standby"_s, u"--check"_s}});
    }
    const QList<NodeOutput> outputs = run.inspector.run(checks);
    for (qsizetype i = 0; i < checks.size(); ++i) {
        if (const std::optional<NodeFailure> &failure = outputs[i].failure)
            run.fail(checks[i].node, *failure);
    }
    return {};
}

/// Returns a warning about the events that may be lost while the deployment stops servers
/// (facts: event processing, lost events).
QString eventLossWarning(const DeploymentRun &run)
{
    if (!run.schedule.stopsServers)
        return {};
    QStringList warningSentences;
    if (run.closesEventPorts)
        warningSentences.append(
            Text::tr("A temporary firewall rule keeps Thrift and binary clients away from "
                     "each restarting receiver. Events can still be lost if a client's "
                     "queue fills up, or if they arrive in another way."));
    else if (!receiversWithAction<RestartServer>(run).isEmpty())
        warningSentences.append(
            Text::tr("While a receiver restarts, the events of up to a minute can be lost "
                     "without an error. Closing the event ports prevents most of that."));
    else if (!receiversWithAction<StopServer>(run).isEmpty())
        warningSentences.append(
            Text::tr("Events can be lost until the receivers run again. Stop the clients "
                     "first if every event counts."));
    warningSentences.append(
        Text::tr("Searches can miss events for a while, and a running Spark script can "
                 "fail."));
    return warningSentences.join(u' ');
}

/// Returns true if the run has no risks, or if the user accepts them. An undo has none, because it
/// returns to an earlier state.
bool areRisksAccepted(const DeploymentRun &run)
{
    const QList<Risk> risks = risksOfPlan(run.work.plan) + run.result.hostRisks;
    return run.isUndo() || run.schedule.batches.isEmpty() || risks.isEmpty() ||
           (run.options.acceptRisks && run.options.acceptRisks(risks));
}

Result<> reviewChanges(DeploymentRun &run)
{
    applyPlannedActions(run.result.nodes, run.schedule.plannedActionMessages);
    run.clusterStateWhenScheduled = run.state;
    run.showActivity({}, {});
    if (run.work.isPreview && !run.isUndo()) {
        run.result.warning = eventLossWarning(run);
        return {};
    }
    const DeploymentOptions &options = run.options;
    if (const QString holder = findConflictingLockHolder(run);
        (!holder.isEmpty() && !(options.confirmTakeOver && options.confirmTakeOver(holder))) ||
        !areRisksAccepted(run)) {
        run.result.outcome = Outcome::Declined;
        return {};
    }
    DeploymentReview review{run.result.nodes, 0, run.schedule.stopsServers};
    review.eventLossWarning = eventLossWarning(run);
    for (const PendingChanges &pending : std::as_const(run.pending)) {
        for (const PendingFileChange &file : pending.files)
            review.files[pending.bundle.nodeId].append(file.path);
        if (pending.move)
            review.nodesMovingToNewFolder.append(pending.bundle.nodeId);
    }
    for (const StepBatch &batch : std::as_const(run.schedule.batches))
        review.removedNodeCount += int(std::ranges::count_if(
            batch, [&run](const NodeStep &step) { return !run.work.plan.node(step.node); }));
    if (!run.schedule.batches.isEmpty() && options.confirmChanges &&
        !options.confirmChanges(review))
        run.result.outcome = Outcome::Declined;
    return {};
}

/// Creates the databases. This also verifies the database passwords, so that a wrong password is
/// detected before any server is stopped.
Result<> createDatabases(DeploymentRun &run)
{
    if (run.isUndo() || !run.options.prepareDatabases || run.schedule.batches.isEmpty())
        return {};
    const QString node = run.schedule.batches.first().first().node;
    run.showActivity({node}, Text::tr("creating databases and tables"));
    const Result<QString> summary =
        run.options.prepareDatabases([&run] { return run.stopRequest() != StopRequest::None; });
    if (summary)
        run.progressForNode(node).message = *summary;
    else
        run.fail(node, {summary.error().text()});
    return {};
}

/// When a deployment is resumed, checks that all running nodes are members of the same cluster. The
/// earlier attempt may have failed because a server formed a cluster of its own. The check is
/// skipped if this deployment stops or restarts servers.
Result<> checkRunningNodesFormOneCluster(DeploymentRun &run)
{
    if (!run.schedule.resumesDeployment || run.schedule.stopsServers)
        return {};
    QStringList running = run.nodeIds();
    running.removeIf([&run](const QString &node) {
        const NodeState &state = *run.state.find(node);
        return !state.isRunning() || !state.logContainsServerStart;
    });
    const QSet<QString> members = nodesInClusterWith(running.value(0), run.work.plan, run.state);
    for (const QString &node : std::as_const(running)) {
        if (!members.contains(node))
            run.fail(node, notInClusterFailure(running.first()));
    }
    return {};
}

/// Diagnoses the cluster after a deployment. If the deployment has changed anything, it also
/// restarts the indexers that have dropped out of their cluster group.
Result<> diagnoseCluster(DeploymentRun &run)
{
    if (run.isUndo())
        return {};
    const auto inspectAndDiagnose = [&run] {
        if (!run.schedule.batches.isEmpty())
            run.inspect(run.nodeIds());
        run.result.diagnosis = diagnose(*run.work.profile, run.work.plan, run.state);
    };
    inspectAndDiagnose();
    const auto hasIndexerLeftCluster = [](const NodeDiagnosis &node) {
        return node.hasIssue(kDroppedIndexerIssueId);
    };
    if (run.schedule.batches.isEmpty() ||
        std::ranges::none_of(run.result.diagnosis.nodes, hasIndexerLeftCluster))
        return {};
    rejoinDroppedIndexers(run, run.nodeIds());
    inspectAndDiagnose();
    return {};
}

/// Performs the final check of a deployment. Marks a node as joined if the server logs show that it
/// is a cluster member. Marks it as failed if its server is stopped or its search index shards are
/// unavailable.
Result<> checkClusterAfterDeployment(DeploymentRun &run)
{
    if (run.isUndo())
        return {};
    for (const NodeDiagnosis &node : std::as_const(run.result.diagnosis.nodes)) {
        for (const Issue &issue : node.issues) {
            if (issue.id == kDroppedIndexerIssueId || issue.id == kUnownedShardsIssueId)
                run.fail(node.node, {issue.message, issue.fix.label});
        }
    }
    const QString first = run.nodeIds().value(0);
    const QSet<QString> members = nodesInClusterWith(first, run.work.plan, run.state);
    for (const QString &node : run.nodeIds()) {
        const NodeState &state = *run.state.find(node);
        NodeProgress &progress = run.progressForNode(node);
        if (state.failure)
            continue;
        if (!state.isRunning()) {
            run.fail(node, {Text::tr("Its server is not running")});
        } else if (progress.step == DeploymentStep::Joined ||
                   (members.contains(node) && (members.size() > 1 || run.nodeIds().size() == 1))) {
            progress.step = DeploymentStep::Joined;
        } else {
            progress.step = DeploymentStep::Started;
            progress.message = Text::tr("runs, but the logs do not show whether it has joined");
        }
    }
    return {};
}

Result<> recordDeploymentAndUnlockNodes(DeploymentRun &run)
{
    run.hasReleasedLocks = true;
    unlockNodes(run, true);
    return {};
}

Result<> changeNodes(DeploymentRun &run)
{
    if (!run.isUndo() && std::ranges::any_of(run.state.nodes, &NodeState::needsProductUnpacked) &&
        QFileInfo(run.work.source).isFile()) {
        const Result<InputStream> pack = packAsTarArchive(run.work.source);
        if (!pack)
            return tl::unexpected(pack.error());
        run.pack = *pack;
    }
    runBatches(run);
    return {};
}

/// Updates the plan's snapshot files (local copies of the nodes' configuration), which are out of
/// date after a deployment. A failure is only a warning.
Result<> updateSnapshotFiles(DeploymentRun &run)
{
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&run](const QString &node) {
        return run.schedule.batches.isEmpty() || !isSnapshotFile(run.inspector.node(node).snapshot);
    });
    // An undo may have moved nodes back to their previous installation folders. Inspect them again,
    // so that the configuration is copied from the right folder.
    if (run.isUndo())
        std::ignore = run.inspector.inspect(nodes);
    const QList<NodeOutput> outputs = run.inspector.takeSnapshots(nodes, {});
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        const std::optional<NodeFailure> &failure = outputs[i].failure;
        const Result<> saved = failure ? fail(failure->cause, nodes[i])
                                       : writeFile(run.inspector.node(nodes[i]).snapshot,
                                                   outputs[i].output, kPrivateFileMode);
        if (!saved)
            run.result.warning = Text::tr("The snapshots of the plan were not updated (%1). Import "
                                          "the cluster again to update them.")
                                     .arg(saved.error().text());
    }
    return {};
}

/// Returns true if the server of `node` should be running after an undo.
bool shouldRunAfterUndo(const DeploymentRun &run, const QString &node)
{
    const NodeState *before = run.clusterStateWhenScheduled.find(node);
    bool shouldRun = before != nullptr && before->isRunning();
    for (const StepBatch &batch : run.schedule.batches) {
        for (const NodeStep &step : batch) {
            if (step.node == node && !std::holds_alternative<LockNode>(step.action))
                shouldRun = !std::holds_alternative<RemoveNode>(step.action);
        }
    }
    return shouldRun;
}

/// Diagnoses the servers that should be running after an undo. The plan still describes the
/// deployment that was undone, so only the issues that do not compare a node with it are kept.
Result<> diagnoseRestoredServers(DeploymentRun &run)
{
    if (!run.isUndo())
        return {};
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&run](const QString &node) { return !shouldRunAfterUndo(run, node); });
    for (const NodeState &state : run.inspector.inspect(nodes))
        run.state.update(state);
    const auto mayDependOnPlan = [](const Issue &issue) {
        return !issue.id.startsWith("start."_L1) && !issue.id.startsWith("node."_L1) &&
               std::ranges::find(knownErrors(), issue.id, &KnownError::id) == knownErrors().end();
    };
    run.result.diagnosis = diagnose(*run.work.profile, run.work.plan, run.state);
    run.result.diagnosis.nodes.removeIf(
        [&nodes](const NodeDiagnosis &node) { return !nodes.contains(node.node); });
    for (NodeDiagnosis &node : run.result.diagnosis.nodes)
        node.issues.removeIf(mayDependOnPlan);
    return {};
}

/// Derives the outcome from the final diagnosis. Nodes that the user has skipped do not count.
Result<> judgeDiagnosis(DeploymentRun &run)
{
    for (const NodeDiagnosis &node : std::as_const(run.result.diagnosis.nodes)) {
        if (!node.isWorking() && !run.options.skippedNodes.contains(node.node))
            run.result.outcome = Outcome::NotWorking;
    }
    return {};
}

/// One stage of a deployment: its title and the function that performs it. The function reports a
/// problem on a node with DeploymentRun::fail(), which skips the remaining stages.
struct Phase {
    const char *title;
    Result<> (*run)(DeploymentRun &run);
};

/// The first stages of a deployment, which only inspect the nodes and ask for confirmation. A host
/// check or a dry run performs only these stages.
constexpr Phase kReviewPhases[]{
    {QT_TRANSLATE_NOOP("das", "Inspecting the nodes"), inspectNodes},
    {QT_TRANSLATE_NOOP("das", "Comparing the files"), scheduleChanges},
    {QT_TRANSLATE_NOOP("das", "Checking the hosts"), checkHosts},
    {QT_TRANSLATE_NOOP("das", "Checking the hosts"), offerToCloseEventPorts},
    {QT_TRANSLATE_NOOP("das", "Reviewing the changes"), reviewChanges},
};
constexpr Phase kChangePhases[]{
    {QT_TRANSLATE_NOOP("das", "Checking the running servers"), checkRunningNodesFormOneCluster},
    {QT_TRANSLATE_NOOP("das", "Preparing the databases"), createDatabases},
    {QT_TRANSLATE_NOOP("das", "Configuring the nodes"), changeNodes},
    {QT_TRANSLATE_NOOP("das", "Checking the cluster"), diagnoseCluster},
    {QT_TRANSLATE_NOOP("das", "Checking the cluster"), checkClusterAfterDeployment},
    {QT_TRANSLATE_NOOP("das", "Recording the deployment"), recordDeploymentAndUnlockNodes},
    {QT_TRANSLATE_NOOP("das", "Updating the snapshots"), updateSnapshotFiles},
    {QT_TRANSLATE_NOOP("das", "Checking the cluster"), diagnoseRestoredServers},
    {QT_TRANSLATE_NOOP("das", "Checking the cluster"), judgeDiagnosis},
};

Result<> runPhases(DeploymentRun &run, std::span<const Phase> phases)
{
    for (const Phase &phase : phases) {
        if (!run.canContinue())
            break;
        if (run.options.reportPhase)
            run.options.reportPhase(Text::tr(phase.title));
        if (Result<> finished = phase.run(run); !finished)
            return finished;
    }
    return {};
}

} // namespace

Result<DeploymentResult> deploy(const DeploymentInput &work, const DeploymentOptions &options)
{
    const bool isDeployOrUndo =
        options.kind == DeploymentKind::Deploy || options.kind == DeploymentKind::Undo;
    DeploymentRun run(work, options);
    run.work.isPreview = options.kind != DeploymentKind::Deploy;
    Result<> finished =
        run.folder.check().and_then([&run] { return runPhases(run, kReviewPhases); });
    if (finished && isDeployOrUndo && run.canContinue()) {
        finished = runPhases(run, kChangePhases);
        // Release the nodes' deployment locks. A failure can be ignored, because the next
        // deployment from this computer takes over any lock that remains.
        if (!run.hasReleasedLocks)
            unlockNodes(run, false);
        recordDeployment(work.plan, options.kind, run.result.nodes);
    }
    run.showActivity({}, {});
    return finished.map([&run] { return run.result; });
}

} // namespace das
