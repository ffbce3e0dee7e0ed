#include "operate/rollout/eventports.h"

#include "base/plan/storedplan.h"
#include "base/profile/startline.h"
#include "base/support/text.h"
#include "operate/rollout/serversteps.h"
#include "setup/output/nodebundles.h"

#include <QThread>

#include <algorithm>
#include <ranges>

namespace das {

namespace {

/// The time in which the receivers store and index the events that they have accepted.
constexpr std::chrono::seconds kDrainTime{5};
/// A publisher tries a closed port every 30 seconds, and gives its queue to the first open one.
constexpr std::chrono::minutes kHeadStart{1};
/// A publisher checks every 30 seconds whether a receiver that it does not use is still reachable.
constexpr std::chrono::seconds kClosingLead{35};
/// After this time, a standby has seen the whole minute that execution plans are counting.
constexpr std::chrono::minutes kStandbyWarmUp{2};

/// Returns the next moment that is `lead` before one at which the counts of a minute have just been
/// written.
QDeadlineTimer nextFullMinute(std::chrono::seconds lead)
{
    constexpr int kFirstSecond = 3;
    constexpr int kToleratedSeconds = 3;
    const auto elapsed = (QTime::currentTime().second() + lead.count() + 60 - kFirstSecond) % 60;
    return {std::chrono::seconds(elapsed < kToleratedSeconds ? 0 : 60 - elapsed)};
}

QString reportedValue(const NodeOutput &output, QLatin1StringView key)
{
    return valuesForKey(parseKeyValueOutput(output.output), key).value(0);
}

QList<NodeOutput> sendToEach(Rollout &run, const QStringList &nodes, const QString &command)
{
    QList<StepCommand> steps;
    for (const QString &node : nodes)
        steps.append({node, {command}});
    return steps.isEmpty() ? QList<NodeOutput>() : sendSteps(run, steps);
}

/// Returns the event ports that the server of `node` has now, and those that an undo gives it.
QStringList deployedEventPorts(const Rollout &run, const NodePlan &node)
{
    const NodeInstallation &state = *run.installed.find(node.id);
    const QList<InstalledBundle> &bundles = state.history.bundles;
    QStringList names{state.history.lastBackupName(), run.schedule.restoreTargetOf(node.id)};
    if (state.openRestart != RestartNeed::None) // The server still runs with the previous bundle.
        names.append(bundles.value(bundles.size() - 2).name);
    QStringList ports;
    for (const InstalledBundle &bundle : bundles) {
        const std::optional<ClusterPlan> plan =
            names.contains(bundle.name) ? readStoredPlan(bundle.plan) : std::nullopt;
        if (!plan)
            continue;
        if (const NodePlan *deployed = findSameNode(*plan, node))
            ports += eventPortsOf(PortAllocator(*plan, run.input.profile), *deployed);
    }
    return ports;
}

} // namespace

void EventPorts::checkFirewalls()
{
    QList<NodeCommandLine> checks;
    for (const NodePlan &node : receiversInPreferredOrder(m_run.input.plan)) {
        if (!m_run.nodeIds().contains(node.id))
            continue;
        m_run.hosts.setOtherEventPorts(node.id, deployedEventPorts(m_run, node));
        checks.append({node.id, {u"close"_s, u"--check"_s}});
    }
    const QList<NodeOutput> outputs = m_run.hosts.run(checks);
    for (qsizetype i = 0; i < checks.size(); ++i) {
        if (!outputs[i].failure)
            m_closable.append(checks[i].node);
    }
}

bool EventPorts::disturbsEvents(const NodeStep &step) const
{
    if (!stopsServer(step.action) || isOnlyDashboard(m_run.hosts.node(step.node)))
        return false;
    const NodeState state{*m_run.installed.find(step.node), m_run.observations[step.node]};
    // A server that is only stopped may be one whose start has failed.
    return state.isRunning() &&
           !(std::holds_alternative<StopServer>(step.action) &&
             (serverStateOf(state) == ServerState::Failed || isShuttingDown(state)));
}

bool EventPorts::waitForTimeOf(const StepBatch &batch)
{
    const QStringList receivers = runningReceivers();
    if (isPartOfFullStop(batch) && !m_run.isPaused && !receivers.isEmpty())
        waitUntil(nextFullMinute(closingLeadOf(receivers)), receivers,
                  Text::tr("waits for the full minute"));
    else if (stopsPartnerOf(m_standby, batch))
        waitUntil(m_standbyWarmUp, {m_standby},
                  Text::tr("runs for two minutes before it takes over"));
    else
        return true;
    return m_run.canContinue();
}

QStringList EventPorts::receiversToClose(const StepBatch &batch, bool closesAll) const
{
    const auto starts = [&batch](const QString &node) {
        const auto step = std::ranges::find(batch, node, &NodeStep::node);
        return step != batch.end() && (std::holds_alternative<StartServer>(step->action) ||
                                       std::holds_alternative<RestartServer>(step->action));
    };
    // Closed ports are closed again, which gives the current size of the log.
    QStringList nodes = m_closable;
    nodes.removeIf([&](const QString &node) {
        return m_run.unreachableNodes.contains(node) ||
               !(isClosed(node) || starts(node) ||
                 (closesAll && m_run.installed.find(node)->isRunning()));
    });
    return nodes;
}

NodeResult<> EventPorts::closeFor(const StepBatch &batch)
{
    const auto disturbs = [this](const NodeStep &step) { return disturbsEvents(step); };
    const bool closesAll = isPartOfFullStop(batch) || std::ranges::any_of(batch, disturbs);
    const QStringList nodes = receiversToClose(batch, closesAll);
    // The first receiver closes last. Its publishers would otherwise turn to the standby, which
    // loses alerts, and can send it events twice (facts: event processing, full stop).
    const qsizetype lastCount = closesAll && !isClosed(nodes.value(0)) ? 1 : 0;
    const QList<NodeOutput> earlier = sendToEach(m_run, nodes.mid(lastCount), u"close"_s);
    if (lastCount > 0)
        waitUntil(QDeadlineTimer(closingLeadOf(nodes)), nodes.mid(0, lastCount),
                  Text::tr("closes its event ports within a minute"), StopRequest::Now);
    const QList<NodeOutput> outputs =
        sendToEach(m_run, nodes.mid(0, lastCount), u"close"_s) + earlier;
    QStringList drainingNodes;
    NodeResult<> result;
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        const bool wasOpen = !isClosed(nodes[i]);
        if (const std::optional<NodeFailure> &failure = outputs[i].failure; failure && wasOpen) {
            const QString text = Text::tr("The event ports of %1 could not be closed: %2")
                                     .arg(nodes[i], failure->cause);
            if (closesAll && m_run.result.status == DeploymentResult::Status::Done)
                result = std::unexpected(NodeFailure{text, failure->remedy});
            else
                m_run.progressForNode(nodes[i]).warnings.append(text);
            continue;
        }
        recordClosing(nodes[i], outputs[i]);
        if (wasOpen && closesAll)
            drainingNodes.append(nodes[i]);
    }
    if (result && !drainingNodes.isEmpty()) {
        m_run.showActivity(drainingNodes, Text::tr("closes its event ports"));
        if (!qEnvironmentVariableIsSet(kSkipWaitsVariable))
            QThread::sleep(kDrainTime.count());
    }
    return result;
}

void EventPorts::recordClosing(const QString &node, const NodeOutput &output)
{
    m_closedByNode.try_emplace(node, m_run.hosts, node);
    if (!output.failure)
        m_closedByNode.at(node).logSize = reportedValue(output, "closed_at"_L1);
}

QList<NodeOutput> EventPorts::sendAndReopen(const StepBatch &batch, QList<StepCommand> commands)
{
    const QString receiver = chooseReceiverToReopen(batch);
    if (!receiver.isEmpty()) {
        warnIfRuleHasLapsed(receiver);
        QStringList leaving;
        for (const NodeStep &step : batch) {
            if (disturbsEvents(step))
                leaving.append(step.node);
        }
        QStringList arguments{u"open"_s, u"--closed-at"_s, m_closedByNode.at(receiver).logSize};
        if (stopsPartnerOf(receiver, batch))
            arguments += {u"--until"_s, u"active"_s};
        commands.append({receiver, arguments + partnersOption(m_run, leaving)});
        m_headStart = QDeadlineTimer(kHeadStart);
    }
    QList<NodeOutput> outputs = sendSteps(m_run, commands);
    if (!receiver.isEmpty()) {
        const NodeOutput reopening = outputs.takeLast();
        if (!reportedValue(reopening, "opened"_L1).isEmpty())
            m_closedByNode.erase(receiver);
        if (reportedValue(reopening, "copied_state"_L1) == "no"_L1)
            m_run.progressForNode(receiver).warnings.append(
                Text::tr("Its log does not show that it had copied the state of the execution "
                         "plans when it took over"));
    }
    const auto *restart = std::get_if<RestartServer>(&batch.first().action);
    if (restart != nullptr && restart->awaitsTakeover) {
        m_standby = batch.first().node;
        m_standbyWarmUp = QDeadlineTimer(kStandbyWarmUp);
    } else if (stopsPartnerOf(m_standby, batch)) {
        m_standby.clear();
    }
    return outputs;
}

void EventPorts::open()
{
    auto nodes = std::views::keys(m_closedByNode) | std::ranges::to<QStringList>();
    nodes.removeOne(m_standby);
    QStringList running = runningReceivers();
    running.removeOne(m_standby);
    const auto isRunning = [&running](const QString &node) { return running.contains(node); };
    // No publisher has queued events for a new cluster.
    if (!m_run.isNewCluster() && std::ranges::count_if(nodes, isRunning) > 1 &&
        nodes.removeOne(running.first())) {
        openNow({running.first()});
        m_headStart = QDeadlineTimer(kHeadStart);
    }
    if (std::ranges::any_of(nodes, isRunning))
        waitUntil(m_headStart, nodes, Text::tr("opens its event ports within a minute"),
                  StopRequest::Now);
    openNow(nodes);
}

void EventPorts::openAll()
{
    m_standby.clear();
    open();
}

QStringList EventPorts::runningReceivers() const
{
    QStringList nodes;
    for (const NodePlan &node : receiversInPreferredOrder(m_run.input.plan)) {
        if (const NodeInstallation *state = m_run.installed.find(node.id);
            state != nullptr && state->isRunning())
            nodes.append(node.id);
    }
    return nodes;
}

std::chrono::seconds EventPorts::closingLeadOf(const QStringList &receivers) const
{
    const auto willClose = [this](const QString &node) {
        return canClose(node) && !isClosed(node);
    };
    return std::ranges::count_if(receivers, willClose) > 1 ? kClosingLead : std::chrono::seconds(0);
}

bool EventPorts::stopsPartnerOf(const QString &node, const StepBatch &batch) const
{
    QStringList pair = receiverPairOf(m_run.input.plan);
    return pair.removeOne(node) && std::ranges::any_of(batch, [&](const NodeStep &step) {
               return step.node == pair.first() && disturbsEvents(step);
           });
}

QString EventPorts::chooseReceiverToReopen(const StepBatch &batch) const
{
    if (m_run.isPaused ||
        std::ranges::none_of(batch, [this](const NodeStep &step) { return disturbsEvents(step); }))
        return {};
    QStringList candidates = runningReceivers();
    candidates.removeIf([&](const QString &node) {
        return !isClosed(node) || nodesOfBatch(batch).contains(node) ||
               (node == m_standby && !stopsPartnerOf(node, batch));
    });
    return candidates.value(0);
}

void EventPorts::warnIfRuleHasLapsed(const QString &node)
{
    const QString warning =
        Text::tr("Its event ports may have opened too early, so events may be lost");
    QStringList &warnings = m_run.progressForNode(node).warnings;
    if (m_closedByNode.at(node).renewal.hasLapsed() && !warnings.contains(warning))
        warnings.append(warning);
}

void EventPorts::openNow(const QStringList &nodes)
{
    for (const QString &node : nodes) {
        warnIfRuleHasLapsed(node);
        m_closedByNode.erase(node);
    }
    const QList<NodeOutput> outputs = sendToEach(m_run, nodes, u"open"_s);
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        if (outputs[i].failure)
            m_run.addWarning(Text::tr("The event ports of %1 may still be closed. They open by "
                                      "themselves five minutes after the last step on its host.")
                                 .arg(nodes[i]));
    }
}

void EventPorts::waitUntil(QDeadlineTimer deadline, const QStringList &nodes,
                           const QString &activity, StopRequest endedBy)
{
    constexpr unsigned long kPollMilliseconds = 200;
    if (deadline.hasExpired())
        return;
    m_run.showActivity(nodes, activity);
    while (!deadline.hasExpired() && m_run.stopRequest() < endedBy &&
           !qEnvironmentVariableIsSet(kSkipWaitsVariable))
        QThread::msleep(kPollMilliseconds);
}

} // namespace das
