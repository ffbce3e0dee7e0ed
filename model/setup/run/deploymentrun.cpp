#include "setup/run/deploymentrun.h"

#include "base/support/text.h"

#include <QUuid>

#include <algorithm>

namespace das {

DeploymentRun::DeploymentRun(DeploymentInput deploymentInput, const RunRequest &runRequest,
                             const RunCallbacks &runCallbacks)
    : input(std::move(deploymentInput)),
      request(runRequest),
      callbacks(runCallbacks),
      nodeClient(input, nodeAccess()),
      result{.nodes = initialProgress(input.plan)}
{
}

QStringList DeploymentRun::nodeIds() const
{
    QStringList ids;
    for (const NodePlan &node : input.plan.nodes) {
        if (!skippedNodes.contains(node.id))
            ids.append(node.id);
    }
    return ids;
}

bool DeploymentRun::canContinue()
{
    if (result.status == DeploymentResult::Status::Done &&
        stopRequest() >= (hasMadeAllChanges ? StopRequest::Now : StopRequest::AfterStep))
        result.status = DeploymentResult::Status::Stopped;
    return result.status == DeploymentResult::Status::Done;
}

StopRequest DeploymentRun::stopRequest() const
{
    return callbacks.stopRequest ? callbacks.stopRequest() : StopRequest::None;
}

QStringList DeploymentRun::undoOptions(const QString &node) const
{
    QStringList options;
    if (request.restoresEditedFiles ||
        (request.restoresReviewedEdits && !state.find(node)->editedPaths().isEmpty()))
        options.append(u"--force"_s);
    if (isUndo() && isFilesOnly())
        options.append(u"--remove-folder"_s);
    return options;
}

NodeProgress &DeploymentRun::progressForNode(const QString &node)
{
    const auto found = std::ranges::find(result.nodes, node, &NodeProgress::node);
    return found == result.nodes.end() ? result.nodes.emplaceBack(NodeProgress{.node = node})
                                       : *found;
}

void DeploymentRun::showActivity(const QStringList &nodes, const QString &activity)
{
    for (NodeProgress &node : result.nodes)
        node.activity = nodes.contains(node.node) ? activity : QString();
    if (callbacks.reportProgress)
        callbacks.reportProgress(result.nodes);
}

std::optional<QString> DeploymentRun::otherLockHolder() const
{
    const QStringList nodes = nodeIds();
    const auto lockedNode = std::ranges::find_if(nodes, [this](const QString &node) {
        const std::optional<DeploymentLock> &lock = state.find(node)->lock;
        return lock && !RunIdentity::isFinishedLocalRun(lock->runId);
    });
    if (lockedNode == nodes.end())
        return std::nullopt;
    const DeploymentLock lock = state.find(*lockedNode)->lock.value_or(DeploymentLock());
    return lock.holder.isEmpty() ? lock.runId : lock.holder;
}

bool DeploymentRun::confirmTakeOver()
{
    const std::optional<QString> holder = otherLockHolder();
    if (m_isTakeOverConfirmed || !holder)
        return true;
    m_isTakeOverConfirmed = callbacks.confirmTakeOver && callbacks.confirmTakeOver(*holder);
    if (!m_isTakeOverConfirmed)
        result.status = DeploymentResult::Status::Declined;
    return m_isTakeOverConfirmed;
}

void DeploymentRun::fail(const QString &node, const NodeFailure &failure)
{
    if (lockedNodes.isEmpty() && stopRequest() != StopRequest::None)
        return; // The command failed only because the stop request has cancelled it.
    if (failure.isUnreachable)
        unreachableNodes.append(node);
    NodeProgress &progress = progressForNode(node);
    if (!progress.hasFailed)
        progress.fail(failure);
    if (result.status != DeploymentResult::Status::Declined)
        result.status = DeploymentResult::Status::Failed;
}

void DeploymentRun::inspect(const QStringList &nodes)
{
    for (const NodeState &observed : nodeClient.inspect(nodes)) {
        state.update(observed);
        if (!observed.failure || !observed.failure->isUnreachable) {
            NodeProgress &progress = progressForNode(observed.node);
            progress.step = std::max(progress.step, DeploymentStep::Reached);
        }
        if (observed.failure)
            fail(observed.node, *observed.failure);
    }
}

void DeploymentRun::identifyCluster()
{
    if (isFilesOnly() && input.plan.cluster.domain.isEmpty())
        return; // The user has named folders instead of a plan.
    agreement =
        findAgreement(input.plan, state, isFilesOnly() ? NodePlace::Folders : NodePlace::Hosts);
    for (const QStringList &nodes : std::as_const(agreement.rivalClusters)) {
        for (const QString &node : nodes)
            fail(node, {agreement.rivalsText(), NodeAgreement::rivalsRemedy()});
    }
    if (agreement.clusterId.isEmpty() && !isFilesOnly())
        agreement.clusterId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    separateOtherClusters(state, agreement);
}

void DeploymentRun::reportForeignNodes()
{
    for (const QString &node : std::as_const(agreement.foreignNodes))
        progressForNode(node).warnings.append(Text::tr("It belongs to another cluster"));
    if (isUndo())
        skipForeignNodes();
}

void DeploymentRun::skipForeignNodes()
{
    skippedNodes += agreement.foreignNodes;
    state.nodes.removeIf(
        [this](const NodeState &node) { return agreement.foreignNodes.contains(node.node); });
}

NodeAccess DeploymentRun::nodeAccess()
{
    // Before the first node is locked, nothing has been changed, so any stop request cancels a
    // command at once. Later, only StopRequest::Now does.
    const auto isCancelled = [this] {
        return stopRequest() >= (lockedNodes.isEmpty() ? StopRequest::AfterStep : StopRequest::Now);
    };
    HostScope scope = isControllingServers() ? HostScope::Servers : HostScope::Host;
    if (isFilesOnly())
        scope = HostScope::Files;
    return {request.access,    request.isLocal, scope,
            signInCallbacks(), isCancelled,     request.closesEventPorts};
}

SignInCallbacks DeploymentRun::signInCallbacks()
{
    const auto trustHostKeys = [this](const QList<HostKey> &keys) {
        if (callbacks.signIn.trustHostKeys && callbacks.signIn.trustHostKeys(keys))
            return true;
        for (const NodePlan &node : std::as_const(input.plan.nodes)) {
            const auto key = std::ranges::find_if(keys, [&node](const HostKey &candidate) {
                return candidate.isJumpHost || candidate.host == node.ip;
            });
            if (key != keys.end()) {
                progressForNode(node.id).newHostKey = *key;
                result.status = DeploymentResult::Status::Declined;
            }
        }
        return false;
    };
    return {trustHostKeys, callbacks.signIn.askForPassword};
}

} // namespace das
