#include "operate/rollout/rolloutphases.h"

#include "operate/rollout/copypause.h"
#include "operate/rollout/passwordpause.h"
#include "operate/status/indexgap.h"

#include <algorithm>

namespace das {

namespace {

/// Returns true if the run stops a working server that the flow of events depends on.
bool stopsWorkingServer(const Rollout &run)
{
    return run.schedule.hasStep(
        [&run](const NodeStep &step) { return run.eventPorts.disturbsEvents(step); });
}

/// Returns the receivers that run afterwards, and that can lose events unless their ports are
/// closed. A first deployment has none, because no publisher waits for its servers yet.
QStringList receiversAtRisk(const Rollout &run)
{
    using enum OperationRecord::ServerGoal;
    QStringList receivers = run.isNewCluster() ? QStringList() : run.nodeIds();
    receivers.removeIf([&run](const QString &node) {
        if (!run.hosts.node(node).roles.testFlag(Role::Receiver))
            return true;
        const OperationRecord::ServerGoal goal = serverGoalOf(run.schedule, node);
        if (!run.installed.find(node)->isRunning())
            return goal != Running;
        return goal == Stopped || !(run.schedule.stopsAllServers || stopsWorkingServer(run));
    });
    return receivers;
}

QStringList receiversWithOpenPorts(const Rollout &run)
{
    QStringList receivers = receiversAtRisk(run);
    receivers.removeIf([&run](const QString &node) { return run.eventPorts.canClose(node); });
    return receivers;
}

QString describeEventPorts(const Rollout &run)
{
    if (const QStringList receivers = receiversWithOpenPorts(run); !receivers.isEmpty())
        return Text::tr("The event ports cannot be closed on %1, because that needs root, and nft "
                        "or iptables. While servers stop and start, events can therefore be lost "
                        "without an error, including all that the publishers have queued.")
            .arg(receivers.join(u", "_s));
    if (receiversAtRisk(run).isEmpty()) {
        const auto stopsBehindRule = [&run](const NodeStep &step) {
            return run.eventPorts.disturbsEvents(step) && run.eventPorts.canClose(step.node);
        };
        return run.schedule.hasStep(stopsBehindRule)
                   ? Text::tr("A temporary firewall rule closes the event ports before the stop.")
                   : QString();
    }
    if (run.schedule.stopsAllServers || !stopsWorkingServer(run))
        return Text::tr("A temporary firewall rule closes the event ports until the servers have "
                        "started.");
    return Text::tr("A temporary firewall rule closes the event ports of all receivers around each "
                    "stop, so events and alerts can come a minute late.");
}

/// Returns a warning about what may be lost while the run stops and starts servers (facts: event
/// processing, full stop) (facts: event processing, rolling restart).
QString eventLossWarning(const Rollout &run)
{
    const bool stopsReceiver = run.schedule.hasStep([&run](const NodeStep &step) {
        return run.eventPorts.disturbsEvents(step) &&
               run.hosts.node(step.node).roles.testFlag(Role::Receiver);
    });
    const bool stopsOthers = run.schedule.stopsServers && stopsWorkingServer(run);
    const bool isFullStop = std::ranges::any_of(run.schedule.batches, isPartOfFullStop);
    QStringList sentences;
    if (run.schedule.stopsAllServers)
        sentences.append(Text::tr("All servers stop together, for some minutes."));
    sentences.append(describeEventPorts(run));
    // The sentences about the pause are those of resources/documents/parts/pause.txt.
    if (isFullStop && stopsReceiver)
        sentences.append(Text::tr(
            "WSO2's publishers keep up to 32,768 events each meanwhile, and drop the rest. Do not "
            "restart them. Senders over HTTP must pause. The counts of the last minute are lost, "
            "and execution plans start empty or with an old saved state."));
    else if (!isFullStop && stopsOthers)
        sentences.append(Text::tr(
            "When a server stops while the others run, Spark can lose its application, a shard of "
            "the index can close, and a receiver can stop storing events. Only a restart of all "
            "servers together cures that."));
    if (!isFullStop && stopsReceiver)
        sentences.append(Text::tr(
            "Execution plans can lose their state, and events that arrive over HTTP can be lost."));
    if (stopsOthers && !canReindex(*run.input.profile))
        sentences.append(
            Text::tr("Searches can miss events that arrive meanwhile, and this version "
                     "cannot index them again."));
    if (stopsOthers)
        sentences.append(Text::tr("A running Spark script can fail."));
    if (stopsReceiver && run.schedule.stopsServers)
        sentences.append(describeOldState(*run.input.profile, run.input.plan));
    sentences.removeAll(QString());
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
    if (run.operation == HostOperation::Restart && run.schedule.stopsAllServers)
        return Text::tr("Stop all servers, and start them again?");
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
    if (run.operation == HostOperation::Restart && schedule.resumesOperation)
        review.notes.prepend(Text::tr("A restart was interrupted. This run only finishes it."));
    review.ownQuestion = questionOfOperation(run);
    for (const Restore &restore : schedule.restores)
        review.removedNodeCount += run.input.plan.node(restore.node) == nullptr ? 1 : 0;
    review.hasUnreachableFormerNodes = !schedule.unreachableFormerNodes.isEmpty();
    review.stopsServers = schedule.stopsServers;
    review.stopsAllServers = schedule.stopsAllServers;
    planPauseForMoves(run, review);
    if (const Pause pause{.passwordNames = findPasswordsForPause(run, review)};
        !pause.passwordNames.isEmpty()) {
        review.tasksInPause += describeTasks(run.isUndo() ? pause.tasksOfUndo() : pause.tasks());
        review.notes.append(Text::tr("Do not change the password on its server yet. The run waits "
                                     "for that when all servers have stopped."));
    }
    review.eventLossWarning = eventLossWarning(run);
    // A mere start behind closed ports has no loss to warn of.
    if (!review.eventLossWarning.isEmpty() && !schedule.stopsAllServers &&
        !stopsWorkingServer(run) && receiversWithOpenPorts(run).isEmpty())
        review.notes.append(std::exchange(review.eventLossWarning, {}));
    review.risks += run.hostRisks;
    // Whoever asks for a stop expects the pause, and a start must not depend on an answer.
    if (run.operation != HostOperation::Start && run.operation != HostOperation::Stop &&
        stopsWorkingServer(run) && !receiversWithOpenPorts(run).isEmpty())
        review.risks.append(Risk::EventLoss);
    std::ranges::sort(review.risks);
    addReindexingToReview(review, run);
    confirmReview(run, review);
    return {};
}

} // namespace das
