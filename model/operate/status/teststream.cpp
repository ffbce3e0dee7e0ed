#include "operate/status/teststream.h"

#include "base/support/oneline.h"
#include "base/support/text.h"
#include "operate/status/eventclient.h"

#include <QUuid>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kTestStreamFileCount = 3;
constexpr QLatin1StringView kEventReceiverFolder{"eventreceivers"};

} // namespace

TestStream::TestStream(ClusterMonitor &monitor, QStringList receivers,
                       const TestEventOptions &options, TestEventRecorder &log)
    : m_monitor(monitor),
      m_options(options),
      m_recorder(log),
      m_receivers(std::move(receivers)),
      m_nodesToDeployTo(m_receivers)
{
    const ClusterPlan &plan = monitor.input().plan;
    const DeploymentSyncPlan &deploymentSyncPlan = plan.deploymentSync;
    if (deploymentSyncPlan.kind == DeploymentSyncKind::Svn &&
        plan.node(deploymentSyncPlan.autoCommitNodeId) != nullptr)
        m_nodesToDeployTo = QStringList{deploymentSyncPlan.autoCommitNodeId};
}

bool TestStream::checkAndConfirmDeployment()
{
    m_recorder.restartStepTimer();
    for (const NodePlan &receiver : m_monitor.input().plan.nodesWith(Role::Receiver)) {
        const NodeState *state = m_monitor.state().find(receiver.id);
        if (state == nullptr || state->failure) {
            m_recorder.end({TestEventStepKind::DeployStream, receiver.id},
                           TestEventStepOutcome::Skipped,
                           {Text::tr("No event is sent while the state of a receiver is unknown, "
                                     "because each running receiver needs the test stream")});
            return false;
        }
    }
    const TestEventStep eventStep{TestEventStepKind::DeployStream, m_nodesToDeployTo.first()};
    const NodeState *state = m_monitor.state().find(m_nodesToDeployTo.first());
    if (state == nullptr || !state->isRunning()) {
        m_recorder.end(
            eventStep, TestEventStepOutcome::Failed,
            {Text::tr("This node commits the artifacts to Subversion, and was not seen running"),
             Text::tr("Start it, because only this node can deploy the test stream")});
        return false;
    }
    const QString question =
        Text::tr("The test needs the stream %1. Its three files are written to %2 and removed "
                 "afterwards. No server restarts. The table %1 stays in the event store, with one "
                 "record for each receiver. Deploy the test stream?")
            .arg(kTestStreamName, m_nodesToDeployTo.join(u", "_s));
    if (m_options.confirmDeployment && m_options.confirmDeployment(question) &&
        !m_recorder.isCancelled())
        return true;
    m_recorder.restartStepTimer();
    m_recorder.end(eventStep, TestEventStepOutcome::Skipped,
                   {Text::tr("Deploying the test stream was not confirmed")});
    return false;
}

bool TestStream::deploy()
{
    m_recorder.restartStepTimer();
    for (const QString &node : std::as_const(m_receivers))
        m_recorder.begin({TestEventStepKind::DeployStream, node},
                         Text::tr("Waiting for the test stream"));
    removeLeftoverStream();
    const QString id = QUuid::createUuid().toString(QUuid::Id128).left(8);
    const QList<NodeOutput> outputs =
        m_recorder.isCancelled() ? QList<NodeOutput>()
                                 : runStreamCommandOnNodes({u"--install"_s, u"--deployment"_s, id});
    QStringList failedNodes;
    for (qsizetype i = 0; i < outputs.size(); ++i) {
        if (const std::optional<NodeFailure> &failure = outputs[i].failure) {
            m_recorder.end({TestEventStepKind::DeployStream, m_nodesToDeployTo[i]},
                           TestEventStepOutcome::Failed, *failure);
            failedNodes.append(m_nodesToDeployTo[i]);
        }
    }
    if (failedNodes.isEmpty())
        return waitForStream();
    for (const QString &node : std::as_const(m_receivers)) {
        if (!failedNodes.contains(node))
            m_recorder.end(
                {TestEventStepKind::DeployStream, node}, TestEventStepOutcome::Skipped,
                {Text::tr("The test stream could not be written to %1").arg(failedNodes.first())});
    }
    return false;
}

/// Removes the event stream that an earlier test has left behind, and waits until the receivers
/// have undeployed it. Otherwise the old stream could be mistaken for the new one, and then
/// disappear in the middle of this test.
void TestStream::removeLeftoverStream()
{
    const auto isRemovedEverywhere = [&] {
        return std::ranges::all_of(inspect(m_receivers), [](const StreamState &state) {
            return state.deployedFileFolders.isEmpty();
        });
    };
    if (isRemovedEverywhere())
        return;
    removeFiles(); // A failure is ignored here, because cleanUp() reports it.
    m_recorder.pollUntil(m_options.deploymentTimeout, isRemovedEverywhere);
}

bool TestStream::waitForStream()
{
    QStringList receiversWithoutStream = m_receivers;
    qsizetype readyReceiverCount = 0;
    QHash<QString, StreamState> lastStreamStateByNode;
    m_recorder.pollUntil(m_options.deploymentTimeout, [&] {
        const QStringList polledNodes = receiversWithoutStream;
        const QList<StreamState> states = inspect(polledNodes);
        for (qsizetype i = 0; i < polledNodes.size(); ++i) {
            const TestEventStep eventStep{TestEventStepKind::DeployStream, polledNodes[i]};
            lastStreamStateByNode.insert(polledNodes[i], states[i]);
            if (const std::optional<NodeFailure> &failure = states[i].failure) {
                m_recorder.end(eventStep, TestEventStepOutcome::Failed, *failure);
                receiversWithoutStream.removeOne(polledNodes[i]);
            } else if (states[i].deployedFileFolders.size() == kTestStreamFileCount) {
                m_recorder.recordPassedStep(
                    eventStep,
                    Text::tr("The server has deployed the stream %1").arg(kTestStreamName));
                receiversWithoutStream.removeOne(polledNodes[i]);
                ++readyReceiverCount;
            }
        }
        return receiversWithoutStream.isEmpty();
    });
    for (const QString &node : std::as_const(receiversWithoutStream))
        m_recorder.end({TestEventStepKind::DeployStream, node}, TestEventStepOutcome::Failed,
                       streamNotDeployedFailure(node, lastStreamStateByNode.value(node)));
    return readyReceiverCount == m_receivers.size();
}

NodeFailure TestStream::streamNotDeployedFailure(const QString &receiver,
                                                 const StreamState &state) const
{
    const QString cause = Text::tr("The log does not show within %1 s that the test stream is "
                                   "deployed")
                              .arg(m_options.deploymentTimeout.count());
    if (!state.lastError.isEmpty())
        return {cause, Text::tr("Read the log at this line: %1").arg(oneLine(state.lastError))};
    if (state.deployedFileFolders.isEmpty() && !m_nodesToDeployTo.contains(receiver))
        return {cause, Text::tr("Check that %1 commits to Subversion, and that %2 updates from it")
                           .arg(m_nodesToDeployTo.first(), receiver)};
    return {cause, Text::tr("Check that the server has finished starting, and that it logs "
                            "messages of the level INFO")};
}

void TestStream::cleanUp()
{
    m_recorder.restartStepTimer();
    for (const QString &node : std::as_const(m_nodesToDeployTo))
        m_recorder.begin({TestEventStepKind::CleanUp, node}, Text::tr("Removing the test stream"));
    const QList<NodeOutput> outputs = removeFiles();
    for (qsizetype i = 0; i < m_nodesToDeployTo.size(); ++i) {
        const TestEventStep eventStep{TestEventStepKind::CleanUp, m_nodesToDeployTo[i]};
        if (const std::optional<NodeFailure> &failure = outputs[i].failure)
            m_recorder.end(eventStep, TestEventStepOutcome::Failed,
                           {failure->cause, Text::tr("Delete the three files named %1 below "
                                                     "repository/deployment/server on this node")
                                                .arg(kTestStreamName)});
        else
            m_recorder.recordPassedStep(eventStep,
                                        Text::tr("The files of the test stream are removed"));
    }
}

/// Removes the files of the test stream. The event receiver definition goes first, because a server
/// logs errors if a stream disappears while a receiver still uses it (facts: clients, test stream).
/// If the user has cancelled, the function does not wait for the servers to unload that definition.
QList<NodeOutput> TestStream::removeFiles()
{
    // Wait for all running nodes, not only the receivers, because Subversion copies the files of
    // the test stream to every node.
    QStringList running;
    for (const NodeState &state : m_monitor.state().nodes) {
        if (state.isRunning())
            running.append(state.node);
    }
    const QList<NodeOutput> outputs =
        runStreamCommandOnNodes({u"--undo"_s, u"--only"_s, kEventReceiverFolder});
    if (std::ranges::none_of(outputs,
                             [](const NodeOutput &output) { return bool(output.failure); }))
        m_recorder.pollUntil(m_options.deploymentTimeout, [&] {
            const QList<StreamState> states = inspect(running);
            for (qsizetype i = states.size() - 1; i >= 0; --i) {
                if (!states[i].deployedFileFolders.contains(kEventReceiverFolder))
                    running.removeAt(i);
            }
            return running.isEmpty();
        });
    return runStreamCommandOnNodes({u"--undo"_s});
}

QList<TestStream::StreamState> TestStream::inspect(const QStringList &nodes)
{
    QList<NodeCommandLine> commands;
    for (const QString &node : nodes)
        commands.append({node, {u"stream"_s}});
    QList<StreamState> states;
    for (const NodeOutput &output : m_monitor.nodeClient().run(commands)) {
        const QList<KeyValueLine> lines = parseKeyValueOutput(output.output);
        states.append({.failure = output.failure,
                       .deployedFileFolders = valuesForKey(lines, "deployed"_L1),
                       .lastError = valuesForKey(lines, "log"_L1).value(0)});
    }
    return states;
}

/// Runs `node.sh stream` with `options` on each node that receives the files of the test stream.
/// The command cannot be cancelled, because the cleanup could otherwise run while the files are
/// still being installed.
QList<NodeOutput> TestStream::runStreamCommandOnNodes(const QStringList &options)
{
    QList<NodeCommandLine> commands;
    for (const QString &node : std::as_const(m_nodesToDeployTo))
        commands.append({node, QStringList{u"stream"_s} + options});
    return m_monitor.nodeClient().runUncancellable(commands);
}

} // namespace das
