#include "operate/rollout/rolloutphases.h"

#include "operate/status/indexgap.h"

namespace das {

namespace {

/// Returns the receivers that the run starts or restarts. A first deployment has none, because no
/// publisher waits for its servers yet.
QStringList startingReceivers(const Rollout &run)
{
    const bool isNewCluster =
        std::ranges::none_of(run.installed.nodes, [](const NodeInstallation &node) {
            return node.isRunning() || node.history.isDeployed() || !node.indexId.isEmpty();
        });
    QStringList receivers;
    for (const StepBatch &batch : isNewCluster ? QList<StepBatch>() : run.schedule.batches) {
        for (const auto &[node, action] : batch) {
            const bool starts =
                std::holds_alternative<StartServer>(action) &&
                (run.schedule.stopsServers || !run.installed.find(node)->isRunning());
            if ((starts || std::holds_alternative<RestartServer>(action)) &&
                run.hosts.node(node).roles.testFlag(Role::Receiver))
                receivers.append(node);
        }
    }
    receivers.removeDuplicates();
    return receivers;
}

/// Returns a warning about the events that may be lost while the deployment stops and starts
/// servers (facts: event processing, lost events).
QString eventLossWarning(const Rollout &run)
{
    QStringList sentences;
    QStringList openReceivers = startingReceivers(run);
    const qsizetype guardedCount = openReceivers.removeIf(
        [&run](const QString &node) { return run.guardedReceivers.contains(node); });
    if (!openReceivers.isEmpty())
        sentences +=
            {Text::tr("While a receiver starts, the events that reach it can be lost without an "
                      "error, including all that the publishers have queued."),
             run.mayCloseEventPorts() ? Text::tr("The event ports cannot be closed on %1.")
                                            .arg(openReceivers.join(u", "_s))
                                      : Text::tr("Closing the event ports prevents most of that.")};
    else if (guardedCount > 0)
        sentences.append(Text::tr("A temporary firewall rule keeps Thrift and binary clients away "
                                  "from each starting receiver. Events can still be lost if a "
                                  "client's queue fills up, or if they arrive in another way."));
    const auto stopsReceiver = [&run](const NodeStep &step) {
        return std::holds_alternative<StopServer>(step.action) &&
               run.hosts.node(step.node).roles.testFlag(Role::Receiver);
    };
    if (run.schedule.stopsServers && run.schedule.hasStep(stopsReceiver))
        sentences.append(Text::tr("Events can be lost until the receivers run again. Stop the "
                                  "clients first if every event counts."));
    if (run.schedule.stopsServers && !canReindex(*run.input.profile))
        sentences.append(
            Text::tr("Searches can miss events that arrive meanwhile, and this version "
                     "cannot index them again."));
    if (run.schedule.stopsServers)
        sentences.append(Text::tr("A running Spark script can fail."));
    return sentences.join(u' ');
}

void addNotesOfDeployment(Review &review, const Rollout &run)
{
    const auto copiesPeer = [](const NodeReview &node) { return !node.peerId.isEmpty(); };
    if (run.input.isPreview && std::ranges::any_of(review.filesByNode, copiesPeer))
        review.notes.append(Text::tr("Only the deployment reads all files that a new node copies, "
                                     "so its review can name further ones."));
    if (review.lastDeployment && run.schedule.hasSteps &&
        std::ranges::none_of(run.installed.nodes, &NodeInstallation::isRunning))
        review.notes.append(Text::tr("No server is running. The deployment starts them."));
}

/// Returns the value of Review::ownQuestion.
std::optional<QString> questionOfOperation(const Rollout &run)
{
    // A start needs no confirmation, because it stops only servers that failed to start.
    if (run.operation == HostOperation::Start)
        return QString();
    if (run.operation == HostOperation::Stop)
        return Text::tr("Stop these servers?");
    if (run.operation == HostOperation::Restart && run.schedule.stopsServers)
        return Text::tr("Restart these servers, one after another?");
    return std::nullopt;
}

} // namespace

Result<> reviewRollout(Rollout &run)
{
    const Schedule &schedule = run.schedule;
    run.stateWhenScheduled = run.state();
    Review review = beginReview(run, false);
    if (!run.isUndo() && !run.isControllingServers())
        addNotesOfDeployment(review, run);
    if (schedule.mixesDatabasePasswords)
        review.notes.prepend(
            Text::tr("Stop all servers before you continue. Otherwise they restart one at a time, "
                     "and the change of the database password can block their start."));
    if (run.operation == HostOperation::Restart && schedule.resumesOperation)
        review.notes.prepend(Text::tr("A restart was interrupted. This run only finishes it."));
    review.ownQuestion = questionOfOperation(run);
    for (const Restore &restore : schedule.restores)
        review.removedNodeCount += run.input.plan.node(restore.node) == nullptr ? 1 : 0;
    review.hasUnreachableFormerNodes = !schedule.unreachableFormerNodes.isEmpty();
    review.stopsServers = schedule.stopsServers;
    review.stopsAllServers = schedule.stopsAllServers;
    review.startsReceiver = !startingReceivers(run).isEmpty();
    review.eventLossWarning = eventLossWarning(run);
    review.risks += run.hostRisks;
    std::ranges::sort(review.risks);
    addRepairsToReview(review, run);
    confirmReview(run, review);
    return {};
}

} // namespace das
