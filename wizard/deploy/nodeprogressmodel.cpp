#include "deploy/nodeprogressmodel.h"

#include "look/colours.h"
#include "widgets/statedelegate.h"

#include <QApplication>

namespace das {

namespace {

QString deploymentStepIcon(const NodeProgress &node, DeploymentStep step)
{
    if (node.step == DeploymentStep::Restored)
        return step == DeploymentStep::Reached ? u"ok"_s : u"todo"_s;
    if (node.step >= step)
        return u"ok"_s;
    // Each table column shows one `step`. Check whether it is the node's next step. The step
    // "Starting" has no column, so "Started" counts as the next step after "Configured".
    const bool isNextStep =
        int(step) == int(node.step) + 1 ||
        (step == DeploymentStep::Started && node.step == DeploymentStep::Configured);
    if (node.hasFailed && !node.hasNewHostKey())
        return isNextStep ? u"error"_s : u"skipped"_s;
    return node.isBusy() && isNextStep ? u"running"_s : u"todo"_s;
}

RowsModelColumn<NodeProgress> stepColumn(const QString &title, DeploymentStep step)
{
    return {.title = title,
            .icon = [step](const NodeProgress &node) { return deploymentStepIcon(node, step); }};
}

QString accessibleStepText(const QString &icon)
{
    if (icon == "ok"_L1)
        return NodeProgressModel::tr("yes");
    if (icon == "error"_L1)
        return NodeProgressModel::tr("failed");
    return icon == "running"_L1 ? NodeProgressModel::tr("in progress")
                                : NodeProgressModel::tr("no");
}

/// Returns true if the warnings of the host check are the most important news about `node`.
bool showsWarning(const NodeProgress &node)
{
    return !node.warnings.isEmpty() && !node.hasFailed && node.plannedAction.isEmpty() &&
           node.step == DeploymentStep::Reached;
}

QString latestNodeMessage(const NodeProgress &node)
{
    if (node.hasNewHostKey())
        return NodeProgressModel::tr("new key: %1").arg(node.newHostKey);
    if (node.isBusy())
        return node.activity;
    if (showsWarning(node))
        return node.warnings.first();
    if (!node.message.isEmpty())
        return node.message;
    if (node.step == DeploymentStep::Restored)
        return NodeProgressModel::tr("restored");
    if (node.step == DeploymentStep::Removed)
        return NodeProgressModel::tr("removed from the cluster");
    if (!node.plannedAction.isEmpty())
        return node.step < DeploymentStep::Joined ? node.plannedAction : QString();
    const bool isWaitingToStart = node.step == DeploymentStep::Configured && !node.isBusy();
    return isWaitingToStart && node.group > 1 ? NodeProgressModel::tr("waits for other nodes")
                                              : QString();
}

} // namespace

NodeProgressModel::NodeProgressModel(QObject *parent)
    : RowsModel(
          {{.title = tr("Node"), .text = &NodeProgress::node},
           stepColumn(tr("Reached"), DeploymentStep::Reached),
           stepColumn(tr("Configured"), DeploymentStep::Configured),
           stepColumn(tr("Started"), DeploymentStep::Started),
           stepColumn(tr("Joined"), DeploymentStep::Joined),
           {.title = tr("Latest message"), .text = latestNodeMessage, .toolTip = detailsText}},
          parent)
{
}

QString NodeProgressModel::detailsText(const NodeProgress &node)
{
    constexpr qsizetype kMaxLogLines = 20;
    QStringList lines =
        QStringList{latestNodeMessage(node), node.message, node.remedy} + node.warnings;
    lines.removeDuplicates();
    lines.removeAll(QString());
    return (lines + node.details.last(qMin(kMaxLogLines, node.details.size()))).join(u'\n');
}

QVariant NodeProgressModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const QVariant icon = RowsModel::data(index, StateDelegate::IconNameRole);
    if (role == Qt::AccessibleTextRole && icon.isValid())
        return accessibleStepText(icon.toString());
    const NodeProgress &node = rows()[index.row()];
    if (role == Qt::BackgroundRole && node.hasFailed && !node.hasNewHostKey())
        return severityBackgroundColour(Severity::Error, QApplication::palette());
    if (role == Qt::BackgroundRole && showsWarning(node))
        return severityBackgroundColour(Severity::Warning, QApplication::palette());
    return RowsModel::data(index, role);
}

} // namespace das
