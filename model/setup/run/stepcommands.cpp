#include "setup/run/stepcommands.h"

#include "base/support/text.h"
#include "operate/rollout/formernodes.h"

namespace das {

namespace {

struct NodeActionDetailsVisitor {
    NodeActionDetails operator()(const LockNode & /*action*/) const
    {
        return {{u"lock"_s}, Text::tr("Checking...")};
    }
    NodeActionDetails operator()(const InstallFiles &action) const
    {
        return {{u"install"_s},
                Text::tr("its files change"),
                DeploymentStep::Configured,
                true,
                false,
                action.restartNeed};
    }
    NodeActionDetails operator()(const StartServer &action) const
    {
        QStringList arguments{u"start"_s};
        if (action.isFirstClusterMember)
            arguments += {u"--until"_s, u"cluster"_s};
        if (!action.indexId.isEmpty())
            arguments += {u"--index-id"_s, action.indexId};
        return {arguments,
                action.makesFirstCommit
                    ? Text::tr("starts, and fills the Subversion repository; this can take several "
                               "minutes")
                    : Text::tr("starts"),
                action.isFirstClusterMember ? DeploymentStep::Starting : DeploymentStep::Started,
                false, !action.isFirstClusterMember};
    }
    NodeActionDetails operator()(const StopServer & /*action*/) const
    {
        return {{u"stop"_s}, Text::tr("stops")};
    }
    NodeActionDetails operator()(const RestartServer &action) const
    {
        if (!action.releasedIndexIds.isEmpty())
            return {{u"restart"_s, u"--release-ids"_s, action.releasedIndexIds.join(u' ')},
                    Text::tr("restarts, and takes over the index shards of former indexers"),
                    DeploymentStep::Started,
                    false,
                    true};
        if (action.keepsFiles)
            return {{u"restart"_s}, Text::tr("restarts"), DeploymentStep::Started, false, true};
        if (action.restoreTo.isEmpty())
            return {{u"restart"_s, u"--install"_s},
                    Text::tr("restarts with changed files"),
                    DeploymentStep::Started,
                    true,
                    true};
        return {{u"restart"_s, u"--undo"_s, u"--to"_s, action.restoreTo},
                Text::tr("restarts with its previous files"),
                DeploymentStep::Restored,
                false,
                true};
    }
    NodeActionDetails operator()(const RejoinIndexer & /*action*/) const
    {
        return {{u"restart"_s},
                Text::tr("restarts to join the other indexers"),
                DeploymentStep::Reached,
                false,
                true};
    }
    NodeActionDetails operator()(const RestoreFiles &action) const
    {
        return {{u"undo"_s, u"--to"_s, action.restoreTo},
                Text::tr("its previous files are restored"),
                DeploymentStep::Restored};
    }
    NodeActionDetails operator()(const RemoveNode &action) const
    {
        QStringList arguments{u"stop"_s, u"--undo"_s, u"--to"_s, action.restoreTo};
        if (action.keepsInstallationFolder)
            arguments.append(u"--keep-folder"_s);
        if (action.handsOverIndexShards)
            arguments.append(u"--release-shards"_s);
        return {arguments, Text::tr("stops, and its previous files are restored"),
                action.keepsInstallationFolder ? DeploymentStep::Removed
                                               : DeploymentStep::Restored};
    }
    NodeActionDetails operator()(const HoldClientsUntilReceiverIsActive & /*action*/) const
    {
        return {{u"standby"_s}, {}};
    }
};

/// Returns the locking options for the helper script node.sh. With them, the script fails if
/// another deployment has locked or changed `node` since the user reviewed the changes.
QStringList lockArguments(DeploymentRun &run, const QString &node)
{
    if (run.input.plan.node(node) == nullptr)
        return {};
    const NodeState &stateWhenScheduled = *run.clusterStateWhenScheduled.find(node);
    QStringList arguments{u"--run"_s, run.identity.id(), u"--seen-record"_s,
                          stateWhenScheduled.recordStamp};
    // The first step on a node acquires the node's deployment lock. A node cannot be locked until
    // its installation folder exists, so later steps try again while that folder is missing.
    if (!run.lockedNodes.contains(node) || !run.state.find(node)->isInstalled) {
        arguments += u"--acquire"_s;
        if (stateWhenScheduled.lock)
            arguments += {u"--take-over"_s, stateWhenScheduled.lock->runId};
    }
    if (!run.lockedNodes.contains(node)) {
        run.lockedNodes.append(node);
        run.identity.setHoldsLocks(true);
    }
    return arguments;
}

/// Returns the option with which `node` records the beginning of an undo or a restart. A run that
/// finishes an interrupted one keeps its records.
QStringList beginOperationArguments(const DeploymentRun &run, const QString &node)
{
    const QString operation = operationName(run.request.kind);
    if (operation.isEmpty() || run.schedule.resumesOperation)
        return {};
    const NodeState &state = *run.clusterStateWhenScheduled.find(node);
    OperationRecord record{run.identity.id(), state.history.lastBackupName(), state.server};
    record.serverGoal = serverGoalOf(run.schedule, node);
    record.restoreTo = restoreTargetOf(run.schedule, node);
    return {u"--operation"_s, u"begun=%1\t%2"_s.arg(operation, record.toHistoryRecord())};
}

NodeCommandLine commandForStep(DeploymentRun &run, const QString &node,
                               const NodeActionDetails &details)
{
    NodeCommandLine command{node,
                            details.arguments + lockArguments(run, node) + run.undoOptions(node)};
    command.arguments += {u"--job"_s,        u"%1.%2"_s.arg(run.identity.id()).arg(run.batchCount),
                          u"--deployment"_s, run.schedule.deployment,
                          u"--by"_s,         run.identity.holder()};
    if (details.installsFiles) {
        const PendingChanges &pending = *run.comparison.pending.constFind(node);
        if (pending.installsBundle)
            command.bundle = bundleArchive(run, node, details.restartNeed);
        if (pending.cloneOrigin)
            command.arguments +=
                {u"--clone"_s,
                 pending.changesIndexId() ? pending.cloneOrigin->sharedIndexId : u"-"_s};
        if (!run.clusterStateWhenScheduled.find(node)->isInstalled)
            command.pack = run.pack;
    }
    return command;
}

/// Runs the commands of one batch. Those whose connection was lost are sent once more, because
/// every command of node.sh can be repeated, and a repeated job only waits for the first.
QList<NodeOutput> runCommands(DeploymentRun &run, const QList<NodeCommandLine> &commands)
{
    ++run.batchCount;
    QList<NodeOutput> outputs = run.nodeClient.run(commands);
    QList<NodeCommandLine> lostCommands;
    for (qsizetype i = 0; i < commands.size(); ++i) {
        if (outputs[i].wasConnectionLost)
            lostCommands.append(commands[i]);
    }
    QList<NodeOutput> repeatedOutputs = run.nodeClient.run(lostCommands);
    for (NodeOutput &output : outputs) {
        if (output.wasConnectionLost)
            output = repeatedOutputs.takeFirst();
    }
    return outputs;
}

/// Returns the ID of the other event receiver in the high-availability pair of `node`. Returns an
/// empty string if `node` is not part of such a pair, or if its partner is not running.
QString findPartnerReceiver(const DeploymentRun &run, const QString &node)
{
    const ClusterPlan &plan = run.input.plan;
    if (!isHaWorker(plan, *plan.node(node)))
        return {};
    for (const NodePlan &other : plan.nodesWith(Role::Receiver)) {
        const NodeState *state = run.state.find(other.id);
        if (other.id != node && isHaWorker(plan, other) && state != nullptr && state->isRunning())
            return other.id;
    }
    return {};
}

/// Returns the lines from which a later run can tell that a node has missed this one.
QStringList coverageRecords(const DeploymentRun &run)
{
    QStringList records;
    for (const StepBatch &batch : run.isUndo() ? run.schedule.batches : QList<StepBatch>()) {
        for (const auto &[node, action] : batch) {
            const QString restoreTo = backupNameToRestoreTo(action);
            for (const InstalledBundle &bundle :
                 run.clusterStateWhenScheduled.find(node)->history.bundles) {
                if (!restoreTo.isEmpty() && bundle.name > restoreTo)
                    records.append(u"undone="_s + bundle.deployment);
            }
        }
    }
    records.removeDuplicates();
    return records;
}

QStringList deploymentHistoryArguments(const DeploymentRun &run)
{
    QStringList records = coverageRecords(run);
    for (const NodeState &state : run.state.nodes) {
        if (run.input.plan.node(state.node) == nullptr)
            continue;
        if (!state.installationId.isEmpty() && !run.isUndo())
            records.append(u"installation=%1\t%2"_s.arg(state.node, state.installationId));
        if (!state.indexId.isEmpty())
            records.append(u"index=%1\t%2"_s.arg(state.node, state.indexId));
    }
    // New nodes learn of a former node too, so that its record outlasts the nodes that knew it.
    for (const KnownNode &node : run.schedule.unreachableFormerNodes) {
        if (evidenceForFormerNode(node, run.input.plan, run.clusterStateWhenScheduled) ==
            FormerNodeEvidence::Sufficient)
            records.append(u"former="_s + node.toHistoryRecord());
    }
    for (const KnownNode &node : run.schedule.removedNodes) {
        const bool wasRemoved =
            run.isUndo() || !restoreTargetOf(run.schedule, node.displayName()).isEmpty();
        records.append((wasRemoved ? u"removed="_s : u"forgotten="_s) + node.toHistoryRecord());
    }
    QStringList arguments{u"--finished"_s};
    for (const QString &record : std::as_const(records))
        arguments += {u"--record"_s, record};
    return arguments;
}

/// Returns the options with which a node records that the run has ended. An undo in folders may
/// have no plan, so it cannot add an entry that names the cluster.
QStringList finishingArguments(const DeploymentRun &run)
{
    QStringList arguments;
    if (run.request.kind == DeploymentKind::Deploy || (run.isUndo() && !run.isFilesOnly()))
        arguments = deploymentHistoryArguments(run);
    if (const QString operation = operationName(run.request.kind); !operation.isEmpty())
        arguments += {u"--operation"_s, u"ended=%1\t%2"_s.arg(operation, run.identity.id())};
    return arguments;
}

} // namespace

NodeActionDetails actionDetails(const NodeStep &step)
{
    return std::visit(NodeActionDetailsVisitor(), step.action);
}

QStringList nodesOfBatch(const StepBatch &batch)
{
    QStringList nodes;
    for (const NodeStep &step : batch)
        nodes.append(step.node);
    return nodes;
}

QStringList failoverNodesOf(const NodeStep &step)
{
    const auto *restart = std::get_if<RestartServer>(&step.action);
    return restart == nullptr ? QStringList() : restart->failoverNodeIds;
}

QList<NodeOutput> runStepsInParallel(DeploymentRun &run, const StepBatch &batch)
{
    if (startsOrStopsServer(batch.first().action) && !run.isFilesOnly())
        recordBeginningOfIndexGap(run);
    run.showActivity(nodesOfBatch(batch), actionDetails(batch.first()).activity);
    QList<NodeCommandLine> steps;
    for (const NodeStep &step : batch) {
        steps.append(commandForStep(run, step.node, actionDetails(step)));
        if (std::holds_alternative<LockNode>(step.action))
            steps.last().arguments += beginOperationArguments(run, step.node);
    }
    QStringList partners;
    for (const QString &node : failoverNodesOf(batch.first()))
        partners.append(run.nodeClient.node(node).endpoint());
    if (!partners.isEmpty())
        steps.first().arguments += {u"--partners"_s, partners.join(u' ')};
    if (steps.first().arguments.first() == "restart"_L1) {
        if (const QString partner = findPartnerReceiver(run, batch.first().node);
            run.guardedReceivers.contains(partner))
            steps.append(commandForStep(
                run, partner, actionDetails({partner, HoldClientsUntilReceiverIsActive{}})));
    }
    return runCommands(run, steps);
}

void recordInHistory(DeploymentRun &run, const QString &lines)
{
    QList<NodeCommandLine> commands;
    for (const QString &node : QStringList(run.lockedNodes)) {
        if (run.state.find(node)->isInstalled && !run.unreachableNodes.contains(node))
            commands.append(commandForStep(run, node, {{u"lock"_s, u"--operation"_s, lines}, {}}));
    }
    runCommands(run, commands);
}

QMap<QString, NodeFailure> unlockNodes(DeploymentRun &run, bool isFinished)
{
    const NodeActionDetails unlockAction{
        QStringList{u"unlock"_s} + (isFinished ? finishingArguments(run) : QStringList()), {}};
    QMap<QString, NodeFailure> failures;
    QList<NodeCommandLine> steps;
    for (const QString &node : QStringList(run.lockedNodes)) {
        if (run.unreachableNodes.contains(node) || run.stopRequest() == StopRequest::Now)
            failures.insert(node, {Text::tr("It is still locked")});
        else
            steps.append(commandForStep(run, node, unlockAction));
    }
    const QList<NodeOutput> outputs = runCommands(run, steps);
    for (qsizetype i = 0; i < steps.size(); ++i) {
        if (const std::optional<NodeFailure> &failure = outputs[i].failure)
            failures.insert(steps[i].node, *failure);
    }
    run.identity.setHoldsLocks(!failures.isEmpty());
    return failures;
}

} // namespace das
