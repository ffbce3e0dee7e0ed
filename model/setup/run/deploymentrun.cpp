#include "setup/run/deploymentrun.h"

#include "setup/run/logging.h"
#include "setup/run/resumption.h"

#include <algorithm>

namespace das {

DeploymentRun::DeploymentRun(DeploymentInput deploymentInput, const RunRequest &runRequest,
                             const RunCallbacks &runCallbacks)
    : input(std::move(deploymentInput)),
      request(runRequest),
      callbacks(runCallbacks),

      result{.nodes = initialProgress(input.plan)}
{
    input.isPreview = request.kind != DeploymentKind::Deploy;
}

QString DeploymentRun::operationName() const
{
    return isUndo() ? QString(kUndoOperationName) : QString();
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

QString DeploymentRun::statusName() const
{
    switch (result.status) {
    case DeploymentResult::Status::Done:
        return u"done"_s;
    case DeploymentResult::Status::NotWorking:
        return u"not working"_s;
    case DeploymentResult::Status::Failed:
        return u"failed"_s;
    case DeploymentResult::Status::Stopped:
        return u"stopped"_s;
    case DeploymentResult::Status::Declined:
        break;
    }
    return u"declined"_s;
}

StopRequest DeploymentRun::stopRequest() const
{
    return callbacks.stopRequest ? callbacks.stopRequest() : StopRequest::None;
}

bool DeploymentRun::shouldCancelCommands() const
{
    return stopRequest() >= (lockedNodes.isEmpty() ? StopRequest::AfterStep : StopRequest::Now);
}

QStringList DeploymentRun::undoOptions(const QString &node) const
{
    QStringList options;
    if (request.restoresEditedFiles ||
        (request.restoresReviewedEdits && !installed.find(node)->editedPaths().isEmpty()))
        options.append(u"--force"_s);
    if (removesCreatedFolders)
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
        const std::optional<DeploymentLock> &lock = installed.find(node)->lock;
        return lock && !RunIdentity::isFinishedLocalRun(lock->runId);
    });
    if (lockedNode == nodes.end())
        return std::nullopt;
    const DeploymentLock lock = installed.find(*lockedNode)->lock.value_or(DeploymentLock());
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
    qCInfo(lcRun).noquote() << node << "has failed:" << failure.cause;
    if (failure.isUnreachable)
        unreachableNodes.append(node);
    NodeProgress &progress = progressForNode(node);
    if (!progress.hasFailed)
        progress.fail(failure);
    if (result.status != DeploymentResult::Status::Declined)
        result.status = DeploymentResult::Status::Failed;
}

void DeploymentRun::recordInspection(const NodeInstallation &node)
{
    installed.update(node);
    if (!node.failure || !node.failure->isUnreachable) {
        NodeProgress &progress = progressForNode(node.node);
        progress.step = std::max(progress.step, DeploymentStep::Reached);
    }
    if (node.failure)
        fail(node.node, *node.failure);
}

void DeploymentRun::identifyCluster(NodePlace place)
{
    agreement = findAgreement(input.plan, installed, place);
    for (const QStringList &nodes : std::as_const(agreement.rivalClusters)) {
        for (const QString &node : nodes)
            fail(node, {agreement.rivalsText(), NodeAgreement::rivalsRemedy()});
    }
    separateOtherClusters(installed, agreement);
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
    installed.nodes.removeIf([this](const NodeInstallation &node) {
        return agreement.foreignNodes.contains(node.node);
    });
}

QString DeploymentResult::firstFailureText() const
{
    const auto node = std::ranges::find_if(nodes, &NodeProgress::hasFailed);
    if (node == nodes.end())
        return {};
    const QString text = Text::tr("%1: %2").arg(node->node, node->message);
    return node->remedy.isEmpty() ? text : text + u". "_s + node->remedy;
}

} // namespace das
