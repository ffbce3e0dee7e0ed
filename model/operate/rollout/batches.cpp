#include "operate/rollout/rolloutphases.h"

#include "base/support/text.h"
#include "operate/logs/nodelog.h"
#include "operate/rollout/copypause.h"
#include "operate/rollout/fullstop.h"
#include "operate/rollout/passwordpause.h"
#include "operate/rollout/serversteps.h"
#include "operate/status/clusterverdict.h"
#include "operate/status/verdictchecks.h"

#include <algorithm>

namespace das {

namespace {

/// Returns true while a full stop is under way after which the servers must run again.
bool isClusterDown(const Rollout &run)
{
    return run.isPaused && run.schedule.stopsAllServers;
}

/// Adds to the advice for `node` in which state its failed step has left the server. During a full
/// stop, that is known only after bringClusterBack().
void describeStateAfterFailure(Rollout &run, const QString &node, const NodeOutput &output)
{
    if (output.exitCode < 0)
        appendSentence(run.progressForNode(node).remedy,
                       Text::tr("The host finishes a step that it has begun. Run the same command "
                                "again when it responds"));
    else if (!isClusterDown(run))
        appendServerStateToRemedy(run, node);
}

/// Adds the cause of a failure that the server's log in NodeProgress::details shows, and its
/// remedy.
void addCauseFromLog(NodeProgress &node)
{
    NodeLog log;
    log.beginFile({});
    log.feed((node.details.join(u'\n') + u'\n').toUtf8());
    const LogFacts facts = log.facts();
    const auto knownError = std::ranges::find_if(facts.errors, [](const LoggedError &error) {
        return error.known->severity == Severity::Error &&
               (error.kind() == ErrorKind::Fault || error.kind() == ErrorKind::Permanent);
    });
    const auto addCause = [&node](const QString &cause) {
        node.message += u". "_s + Text::tr("According to the log: %1").arg(cause);
    };
    if (knownError != facts.errors.end()) {
        addCause(knownError->known->translatedExplanation());
        node.remedy = knownError->known->translatedFix();
    } else if (!facts.awaitedTaskTypes.isEmpty()) {
        // Earlier errors in the log did not stop the server, so they are not the cause.
        const Issue waiting = tooFewTaskExecutorsIssue(facts);
        addCause(waiting.message);
        node.remedy = waiting.fix.label;
    } else if (!facts.unknownErrors.isEmpty() && !facts.waitingForLeaderLogLine.isKnown()) {
        node.message += u". "_s + Text::tr("The last error in its log, which may be unrelated: %1")
                                      .arg(facts.unknownErrors.last().text());
    }
}

/// Adds what the script has reported about a successful step to the messages for the user.
void recordMessages(const DeploymentRun &run, const QList<KeyValueLine> &lines,
                    NodeProgress &progress)
{
    if (const QString seconds = valuesForKey(lines, "started_in"_L1).value(0);
        !seconds.isEmpty() && !progress.hasFailed)
        progress.message = Text::tr("started in %1 s").arg(seconds);
    if (!valuesForKey(lines, "repeated_start"_L1).isEmpty())
        appendSentence(progress.message,
                       Text::tr("it needed a second start, because it kept waiting for the other "
                                "task servers"));
    recordFileMessages(run, lines, progress);
    if (valuesForKey(lines, "released_shards"_L1).contains("no"_L1))
        appendSentence(progress.message,
                       Text::tr("its server did not start to hand its index shards back: the next "
                                "indexer that you add takes them over"));
}

void recordStepFailure(Rollout &run, const NodeStep &step, const NodeOutput &output,
                       bool isFirstFailure)
{
    if (NodeProgress &progress = run.progressForNode(step.node);
        progress.hasFailed && isFirstFailure)
        addCauseFromLog(progress);
    if (std::holds_alternative<LockNode>(step.action))
        return;
    run.result.hasInterruptedUndo = run.isUndo();
    if (output.exitCode < 0 || !std::holds_alternative<InstallFiles>(step.action))
        describeStateAfterFailure(run, step.node, output);
}

void recordStepResult(Rollout &run, const NodeStep &step, const NodeOutput &output)
{
    const bool hadFailed = run.progressForNode(step.node).hasFailed;
    if (!recordStep(run, commandOfStep(run, step), output))
        return recordStepFailure(run, step, output, !hadFailed);
    NodeProgress &progress = run.progressForNode(step.node);
    if (run.operation == HostOperation::Stop && std::holds_alternative<StopServer>(step.action))
        progress.step = DeploymentStep::Stopped;
    recordMessages(run, parseKeyValueOutput(output.output), progress);
    if (!startsOrStopsServer(step.action))
        return;
    NodeInstallation node = *run.installed.find(step.node);
    const bool stops = std::holds_alternative<StopServer>(step.action) ||
                       std::holds_alternative<RemoveNode>(step.action);
    // The process ID is known only after the next inspection.
    const QString server = stops ? QString() : u"started"_s;
    if (std::exchange(node.server, server) != server)
        run.observations[step.node].members.clear();
    run.installed.update(node);
}

/// Called when installing the files has failed on one node of `batch`. Rolls back every node on
/// which the batch has changed files.
void revertInstallation(Rollout &run, const StepBatch &batch, const QList<NodeOutput> &outputs)
{
    QStringList changedNodes;
    for (qsizetype i = 0; i < batch.size(); ++i) {
        if (hasChangedFiles(outputs[i]))
            changedNodes.append(batch[i].node);
    }
    restorePreviousFiles(run, changedNodes);
}

/// Returns true if a step has ended before its server's start, because a partner did not run.
bool awaitsPartner(const NodeOutput &output)
{
    return !valuesForKey(parseKeyValueOutput(output.output), "awaits_partner"_L1).isEmpty();
}

/// Waits for the starts of `batch` whose partners were only slow. After a failure, they may never
/// end, so they are not awaited.
void finishWaitingStarts(Rollout &run, const StepBatch &batch, const QList<NodeOutput> &outputs)
{
    StepBatch waiting;
    for (qsizetype i = 0; i < batch.size(); ++i) {
        if (std::holds_alternative<StartServer>(batch[i].action) && awaitsPartner(outputs[i])) {
            waiting.append({batch[i].node, StartServer{}});
            run.progressForNode(batch[i].node).step = DeploymentStep::Starting;
        }
    }
    if (!waiting.isEmpty() && run.result.status == DeploymentResult::Status::Done)
        runAndRecordSteps(run, waiting);
}

/// If `step` restarts a node, checks that the nodes which take over its work in the meantime are
/// running. Marks the step's node as failed if one is stopped. Returns whether the deployment can
/// continue.
bool areFailoverNodesRunning(Rollout &run, const NodeStep &step)
{
    const QStringList failoverNodes = failoverNodesOf(step);
    if (failoverNodes.isEmpty())
        return true;
    run.inspect(failoverNodes);
    for (const QString &takeoverNode : failoverNodes) {
        if (const NodeInstallation &state = *run.installed.find(takeoverNode);
            !state.failure && !state.isRunning())
            run.fail(step.node,
                     {Text::tr("It was not restarted, because %1 is not running and has to take "
                               "over in the meantime")
                          .arg(takeoverNode),
                      run.isControllingServers()
                          ? Text::tr("Start that node first")
                          : Text::tr("Run the same command again to start that node first")});
    }
    return run.canContinue();
}

/// Returns the node whose log is read to confirm that the nodes in `started` have joined the
/// cluster. A node that was already running is preferred.
QString chooseNodeToObserveJoins(const Rollout &run, const QStringList &started)
{
    for (const NodeProgress &node : initialProgress(run.input.plan)) {
        const NodeInstallation *state = run.installed.find(node.node);
        if (state != nullptr && state->isRunning() && !started.contains(node.node))
            return node.node;
    }
    return started.first();
}

/// Waits until the nodes in `started` have joined the cluster, according to the log of the node
/// `observerNode`. Returns the IDs of the nodes that did not join.
QStringList waitUntilJoined(Rollout &run, const QStringList &started, const QString &observerNode)
{
    QStringList nodesToWaitFor = started;
    nodesToWaitFor.removeAll(observerNode);
    if (nodesToWaitFor.isEmpty())
        return {};
    run.showActivity(nodesToWaitFor, Text::tr("joins the cluster"));
    const NodeState observerState = run.hosts.waitUntilJoined(observerNode, nodesToWaitFor);
    if (observerState.failure) {
        run.fail(observerNode, *observerState.failure);
        return {};
    }
    run.record(observerState);
    if (!observerState.isRunning()) {
        run.fail(observerNode, {Text::tr("Its server has ended while other nodes were joining")});
        return {};
    }
    nodesToWaitFor.removeIf([&](const QString &node) {
        return observerState.members.contains(run.hosts.node(node).endpoint());
    });
    // A server logs only the members that join after it. So a node that joined first is missing
    // from the log of `observerNode`. Look for `observerNode` in that node's log instead.
    run.inspect(nodesToWaitFor);
    nodesToWaitFor.removeIf([&](const QString &node) {
        return run.installed.find(node)->failure ||
               run.observations[node].members.contains(run.hosts.node(observerNode).endpoint());
    });
    return nodesToWaitFor;
}

void checkNodesJoinedCluster(Rollout &run, const StepBatch &batch)
{
    const QStringList started = nodesOfBatch(batch);
    const QString observerNode = chooseNodeToObserveJoins(run, started);
    const QStringList unjoinedNodes = waitUntilJoined(run, started, observerNode);
    const bool wasJoinCheckCompleted = run.result.status != DeploymentResult::Status::Failed;
    for (const QString &node : started) {
        NodeProgress &progress = run.progressForNode(node);
        if (unjoinedNodes.contains(node))
            run.fail(node, notInClusterFailure(observerNode));
        else if (wasJoinCheckCompleted)
            progress.step = std::max(progress.step, DeploymentStep::Joined);
    }
    const auto *restart = std::get_if<RestartServer>(&batch.first().action);
    if (unjoinedNodes.isEmpty() || run.request.kind != DeploymentKind::Deploy ||
        restart == nullptr || restart->keepsFiles)
        return;
    const QString &node = batch.first().node;
    const RestartServer restore{.restoreTo =
                                    run.stateWhenScheduled.find(node)->history.lastBackupName()};
    const NodeOutput output = runStepsInParallel(run, {{node, restore}}).first();
    run.progressForNode(node).hasChangedFiles = output.failure.has_value();
    describeStateAfterFailure(run, node, output);
}

bool wasShutDownBySpark(const NodeState &node)
{
    return node.log && std::ranges::any_of(node.log->errors, [](const LoggedError &error) {
               return error.known != nullptr && error.known->id == "server.spark-worker"_L1;
           });
}

/// Starts each failover node that Spark's worker has shut down during the restart `step` (facts:
/// spark, failover), and waits until the restarted server has completed its own start. `output` is
/// the result of the restart. A server that has ended for another reason stays stopped.
void reviveFailoverNodes(Rollout &run, const NodeStep &step, const NodeOutput &output)
{
    const QStringList partners = failoverNodesOf(step);
    if (partners.isEmpty() || output.failure)
        return;
    QStringList endedNodes;
    for (const NodeState &partner : run.hosts.observe(partners)) {
        if (!partner.wasInspected() || (partner.isRunning() && !isShuttingDown(partner)))
            continue;
        if (wasShutDownBySpark(partner))
            endedNodes.append(partner.node);
        else if (awaitsPartner(output))
            return run.fail(
                step.node,
                {Text::tr("Its start waits for %1, whose server has ended").arg(partner.node),
                 Text::tr("Start that node first")});
    }
    if (endedNodes.isEmpty() && !awaitsPartner(output))
        return;
    StepBatch starts;
    for (const QString &node : endedNodes + QStringList{step.node})
        starts.append({node, StartServer{}});
    const QList<NodeOutput> outputs = runStepsInParallel(run, starts);
    for (qsizetype i = 0; i < starts.size(); ++i) {
        recordStepResult(run, starts[i], outputs[i]);
        if (i < endedNodes.size() && !outputs[i].failure)
            run.addWarning(Text::tr("%1 was started again, because Spark's worker shut it down "
                                    "while %2 restarted. Their roles were interrupted meanwhile.")
                               .arg(endedNodes[i], step.node));
    }
}

/// Marks each former node of `batch` as failed that has the lock of this run. Only the nodes of the
/// plan were locked, so another host must have mounted one of their folders. Returns whether the
/// deployment can continue.
bool areFormerNodesUnlocked(Rollout &run, const StepBatch &batch)
{
    QStringList formerNodes = nodesOfBatch(batch);
    formerNodes.removeIf(
        [&run](const QString &node) { return run.input.plan.node(node) != nullptr; });
    if (formerNodes.isEmpty())
        return true;
    for (const NodeState &node : run.hosts.observe(formerNodes)) {
        if (node.lock && node.lock->runId == run.identity.id())
            run.fail(
                node.node,
                {Text::tr("It was not removed, because a node of the plan uses the same folder"),
                 Text::tr(
                     "Stop its server and unmount the folder on its host, then deploy again")});
    }
    return run.canContinue();
}

/// Returns true if `action` ends only when its server has completed a start.
bool completesServerStart(const NodeAction &action)
{
    if (const auto *start = std::get_if<StartServer>(&action))
        return !start->isFirstClusterMember;
    return std::holds_alternative<RestartServer>(action) ||
           std::holds_alternative<RejoinIndexGroup>(action);
}

/// Returns the ID of a node that is running but is missing from the cluster's group of
/// indexers. Returns an empty string if there is none.
///
/// Reads the logs of all indexers and of `observerNodes`. Pass recently started nodes as
/// `observerNodes`, because their logs have the newest member list.
QString findNodeOutsideIndexGroup(Rollout &run, const QStringList &observerNodes)
{
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&](const QString &node) {
        return !observerNodes.contains(node) &&
               !run.input.plan.node(node)->roles.testFlag(Role::Indexer);
    });
    const ClusterState state{{run.hosts.observe(nodes)}};
    for (const NodeDiagnosis &node : diagnose(*run.input.profile, run.input.plan, state).nodes) {
        if (node.hasIssue(kDroppedIndexerIssueId))
            return node.node;
    }
    return {};
}

/// Like DeploymentRun::canContinue(), but a request to stop after the current step does not leave
/// the cluster down.
bool mayBeginNextBatch(Rollout &run)
{
    if (isClusterDown(run) && run.stopRequest() != StopRequest::Now)
        return run.result.status == DeploymentResult::Status::Done;
    return run.canContinue();
}

/// Returns true if `next`, which may be empty, continues the full stop or the start of `batch`.
bool keepsEventPortsClosed(const Rollout &run, const StepBatch &batch, const StepBatch &next)
{
    if (next.isEmpty())
        return false;
    const NodeAction &action = next.first().action;
    if (std::holds_alternative<StartServer>(action))
        return run.isPaused || std::holds_alternative<StartServer>(batch.first().action);
    return run.isPaused && (isPartOfFullStop(next) || std::holds_alternative<RestoreFiles>(action));
}

void awaitTasksOfPause(Rollout &run)
{
    awaitCopies(run);
    if (run.result.status == DeploymentResult::Status::Done)
        awaitPasswords(run);
}

} // namespace

NodeFailure notInClusterFailure(const QString &member)
{
    return {Text::tr("It runs, but is not in one cluster with %1").arg(member),
            Text::tr("Let each node reach the other's cluster port, and stop servers that were "
                     "started with older files")};
}

void rejoinIndexGroup(Rollout &run, const QStringList &observerNodes)
{
    constexpr int kMaxRestarts = 2;
    QHash<QString, int> restartCounts;
    while (run.result.status == DeploymentResult::Status::Done) {
        const QString node = findNodeOutsideIndexGroup(run, observerNodes);
        if (node.isEmpty())
            break;
        // A start has no permission to stop a server that was running. The diagnosis names it.
        if (run.operation == HostOperation::Start && run.stateWhenScheduled.find(node)->isRunning())
            break;
        if (run.stopRequest() != StopRequest::None) {
            run.result.status = DeploymentResult::Status::Stopped;
            break;
        }
        if (++restartCounts[node] > kMaxRestarts) {
            run.fail(node, {Text::tr("It is still not in the group of indexers after two "
                                     "restarts, so searches may miss events"),
                            fullStopAdvice()});
            break;
        }
        const NodeStep step{node, RejoinIndexGroup{}};
        const NodeOutput output = runStepsInParallel(run, {step}).first();
        recordStepResult(run, step, output);
        run.eventPorts.open();
        if (!output.failure)
            run.progressForNode(node).message =
                Text::tr("restarted, because it was not in the group of indexers");
    }
}

void appendServerStateToRemedy(Rollout &run, const QString &node)
{
    const NodeState now = run.hosts.inspect({node}).first();
    const NodeState &before = *run.stateWhenScheduled.find(node);
    if (now.failure)
        return;
    run.record(now);
    QString &remedy = run.progressForNode(node).remedy;
    if (!now.isRunning())
        appendSentence(remedy, Text::tr("Its server is not running"));
    else if (now.server == before.server)
        appendSentence(remedy, Text::tr("Its server is still running"));
    else if (!run.isControllingServers() && before.isRunning() &&
             now.history.lastBackupName() == before.history.lastBackupName())
        appendSentence(remedy, Text::tr("It is running again with its previous files"));
}

QList<NodeOutput> runAndRecordSteps(Rollout &run, const StepBatch &batch)
{
    QList<NodeOutput> outputs = runStepsInParallel(run, batch);
    for (qsizetype i = 0; i < batch.size(); ++i)
        recordStepResult(run, batch[i], outputs[i]);
    return outputs;
}

void restorePreviousFiles(Rollout &run, const QStringList &nodes)
{
    StepBatch rollbackSteps;
    for (const QString &node : nodes) {
        const NodeState &before = *run.stateWhenScheduled.find(node);
        const QString restoreTo = before.history.lastBackupName();
        rollbackSteps.append({node, before.isRunning() ? NodeAction(RestoreFiles{restoreTo})
                                                       : NodeAction(RemoveNode{restoreTo})});
    }
    if (rollbackSteps.isEmpty() || run.stopRequest() == StopRequest::Now)
        return;
    const QList<NodeOutput> results = runAndRecordSteps(run, rollbackSteps);
    for (qsizetype i = 0; i < rollbackSteps.size(); ++i) {
        NodeProgress &progress = run.progressForNode(rollbackSteps[i].node);
        progress.hasChangedFiles = results[i].failure.has_value();
        if (!progress.hasFailed)
            progress.message = Text::tr("has its previous files again");
    }
}

void runBatch(Rollout &run, const StepBatch &batch)
{
    if (!run.eventPorts.waitForTimeOf(batch) || !areFailoverNodesRunning(run, batch.first()) ||
        !areFormerNodesUnlocked(run, batch))
        return;
    run.isPaused = run.isPaused || isPartOfFullStop(batch);
    const QList<NodeOutput> outputs = runAndRecordSteps(run, batch);
    reviveFailoverNodes(run, batch.first(), outputs.first());
    finishWaitingStarts(run, batch, outputs);
    const bool hasFailed = run.result.status == DeploymentResult::Status::Failed;
    if (!hasFailed && completesServerStart(batch.first().action))
        checkNodesJoinedCluster(run, batch);
    else if (hasFailed && std::holds_alternative<InstallFiles>(batch.first().action))
        revertInstallation(run, batch, outputs);
    if (std::holds_alternative<RestartServer>(batch.first().action))
        rejoinIndexGroup(run, nodesOfBatch(batch));
}

Result<> changeNodes(Rollout &run)
{
    const QList<StepBatch> &batches = run.schedule.batches;
    for (qsizetype i = 0; i < batches.size() && mayBeginNextBatch(run); ++i) {
        if (run.isPaused && std::holds_alternative<StartServer>(batches[i].first().action))
            awaitTasksOfPause(run);
        if (run.result.status != DeploymentResult::Status::Done)
            break;
        runBatch(run, batches[i]);
        if (i + 1 == batches.size())
            restartAfterRaceForTables(run);
        if (run.result.status != DeploymentResult::Status::Done ||
            keepsEventPortsClosed(run, batches[i], batches.value(i + 1)))
            continue;
        run.isPaused = false;
        run.eventPorts.open();
    }
    if (isClusterDown(run) && run.result.status == DeploymentResult::Status::Failed)
        bringClusterBack(run);
    run.isPaused = false;
    run.eventPorts.openAll();
    if (run.schedule.resumesOperation)
        rejoinIndexGroup(run, run.nodeIds());
    run.hasMadeAllChanges =
        run.schedule.hasSteps && run.result.status == DeploymentResult::Status::Done;
    return {};
}

} // namespace das
