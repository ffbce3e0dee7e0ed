#include "operate/rollout/serversteps.h"

#include "base/support/text.h"
#include "operate/rollout/logging.h"

namespace das {

namespace {

struct StepCommandVisitor {
    const Rollout &run;
    const QString &node;

    StepCommand operator()(const LockNode & /*action*/) const
    {
        return lockStep(run, node, serverGoalOf(run.schedule, node));
    }

    StepCommand operator()(const InstallFiles &action) const
    {
        return installStep(node, action.restartNeed);
    }

    StepCommand operator()(const StartServer &action) const
    {
        QStringList arguments{u"start"_s};
        if (action.isFirstClusterMember)
            arguments += {u"--until"_s, u"cluster"_s};
        if (!action.indexId.isEmpty())
            arguments += {u"--index-id"_s, action.indexId};
        if (!action.previousNodeId.isEmpty())
            arguments += {u"--after"_s, run.hosts.node(action.previousNodeId).endpoint(),
                          u"--latest"_s, QString::number(action.latestLaunch.count())};
        return {node, arguments,
                action.makesFirstCommit
                    ? Text::tr("starts, and fills the Subversion repository; this can take several "
                               "minutes")
                    : Text::tr("starts"),
                action.isFirstClusterMember ? DeploymentStep::Starting : DeploymentStep::Started};
    }
    StepCommand operator()(const StopServer & /*action*/) const
    {
        return {node, {u"stop"_s}, Text::tr("stops")};
    }
    StepCommand operator()(const RestartServer &action) const
    {
        if (!action.releasedIndexIds.isEmpty())
            return {node,
                    {u"restart"_s, u"--release-ids"_s, action.releasedIndexIds.join(u' ')},
                    Text::tr("restarts, and takes over the index shards of former indexers"),
                    DeploymentStep::Started};
        if (action.keepsFiles)
            return {node, {u"restart"_s}, Text::tr("restarts"), DeploymentStep::Started};
        if (action.restoreTo.isEmpty())
            return {node,
                    {u"restart"_s, u"--install"_s},
                    Text::tr("restarts with changed files"),
                    DeploymentStep::Started,
                    RestartNeed::ThisServer};
        return {.node = node,
                .arguments = {u"restart"_s, u"--undo"_s, u"--to"_s, action.restoreTo},
                .activity = Text::tr("restarts with its previous files"),
                .progressAfterwards = DeploymentStep::Restored,
                .restores = true};
    }
    StepCommand operator()(const RejoinIndexGroup & /*action*/) const
    {
        return {node,
                {u"restart"_s},
                Text::tr("restarts to join the group of indexers"),
                DeploymentStep::Reached};
    }
    StepCommand operator()(const RestoreFiles &action) const
    {
        return restoreStep(node, action.restoreTo);
    }
    StepCommand operator()(const RemoveNode &action) const
    {
        QStringList arguments{u"stop"_s, u"--undo"_s, u"--to"_s, action.restoreTo};
        if (action.keepsInstallationFolder)
            arguments.append(u"--keep-folder"_s);
        if (action.handsOverIndexShards)
            arguments.append(u"--release-shards"_s);
        return {.node = node,
                .arguments = arguments,
                .activity = Text::tr("stops, and its previous files are restored"),
                .progressAfterwards = action.keepsInstallationFolder ? DeploymentStep::Removed
                                                                     : DeploymentStep::Restored,
                .restores = true};
    }
};

/// Returns the nodes without which the server of `step` may be unable to finish its start.
QStringList partnersOf(const NodeStep &step)
{
    const auto *start = std::get_if<StartServer>(&step.action);
    return start == nullptr ? failoverNodesOf(step) : start->partnerIds;
}

/// Returns the command of `step` with the options that depend on the other nodes.
StepCommand completeCommandOf(const Rollout &run, const NodeStep &step)
{
    StepCommand command = commandOfStep(run, step);
    if (const QStringList partners = partnersOf(step); !partners.isEmpty())
        command.arguments += partnersOption(run, partners);
    if (startsOrStopsServer(step.action) && run.eventPorts.isClosed(step.node))
        command.arguments.append(u"--keep-ports-closed"_s);
    return command;
}

} // namespace

StepCommand commandOfStep(const Rollout &run, const NodeStep &step)
{
    return std::visit(StepCommandVisitor{run, step.node}, step.action);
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

QStringList partnersOption(const Rollout &run, const QStringList &nodes)
{
    QStringList endpoints;
    for (const QString &node : nodes)
        endpoints.append(run.hosts.node(node).endpoint());
    return {u"--partners"_s, endpoints.join(u' ')};
}

QList<NodeOutput> runStepsInParallel(Rollout &run, const StepBatch &batch)
{
    if (startsOrStopsServer(batch.first().action))
        recordBeginningOfIndexGap(run);
    if (const NodeResult<> closed = run.eventPorts.closeFor(batch); !closed) {
        const NodeOutput refusal{.failure = closed.error(), .exitCode = kExitCodeRefused};
        // NOLINTNEXTLINE(modernize-return-braced-init-list): braces would suggest two elements.
        return QList<NodeOutput>(batch.size(), refusal);
    }
    QList<StepCommand> steps;
    for (const NodeStep &step : batch)
        steps.append(completeCommandOf(run, step));
    run.showActivity(nodesOfBatch(batch), steps.first().activity);
    qCInfo(lcRollout).noquote() << steps.first().arguments.first()
                                << nodesOfBatch(batch).join(u", "_s);
    return run.eventPorts.sendAndReopen(batch, steps);
}

void recordInHistory(Rollout &run, const QString &lines)
{
    QList<StepCommand> steps;
    for (const QString &node : std::as_const(run.lockedNodes)) {
        if (run.installed.find(node)->isInstalled && !run.unreachableNodes.contains(node))
            steps.append({node, {u"lock"_s, u"--operation"_s, lines}});
    }
    sendSteps(run, steps);
}

} // namespace das
