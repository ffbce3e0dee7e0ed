#include "deploy/rolloutmodel.h"

#include "look/colours.h"
#include "widgets/statedelegate.h"

#include <QApplication>

namespace das {

namespace {

QString iconOf(const NodeProgress &node, RolloutStep step)
{
    if (node.step == RolloutStep::PutBack)
        return step == RolloutStep::Reached ? u"ok"_s : u"todo"_s;
    if (node.step >= step)
        return u"ok"_s;
    const bool isNext = int(step) == int(node.step) + 1;
    if (node.hasFailed)
        return isNext ? u"error"_s : u"skipped"_s;
    return node.isUnderWay && isNext ? u"running"_s : u"todo"_s;
}

RowColumn<NodeProgress> stepColumn(const QString &title, RolloutStep step)
{
    return {.title = title,
            .icon = [step](const NodeProgress &node) { return iconOf(node, step); }};
}

QString wordOf(const QString &icon)
{
    if (icon == "ok"_L1)
        return RolloutModel::tr("yes");
    if (icon == "error"_L1)
        return RolloutModel::tr("failed");
    return icon == "running"_L1 ? RolloutModel::tr("in progress") : RolloutModel::tr("no");
}

QString groupOf(const NodeProgress &node)
{
    return node.group > 0 ? QString::number(node.group) : u"\u2013"_s;
}

QString textOf(const NodeProgress &node)
{
    if (isNewHost(node))
        return RolloutModel::tr("new key: %1").arg(node.newKey);
    if (node.isUnderWay && !node.doing.isEmpty())
        return node.doing;
    if (!node.said.isEmpty())
        return node.said;
    if (node.step == RolloutStep::PutBack)
        return RolloutModel::tr("restored");
    if (node.step == RolloutStep::Left)
        return RolloutModel::tr("removed from the cluster");
    if (!node.due.isEmpty())
        return node.step < RolloutStep::Joined ? node.due : QString();
    const bool isWaiting = node.step == RolloutStep::Configured && !node.isUnderWay;
    return isWaiting && node.group > 1 ? RolloutModel::tr("waits for group %1").arg(node.group - 1)
                                       : QString();
}

} // namespace

RolloutModel::RolloutModel(QObject *parent)
    : RowsModel({{.title = tr("Start"),
                  .text = groupOf,
                  .help = tr("Nodes with the same number start together, when those before have "
                             "joined. Nodes without a number keep running.")},
                 {.title = tr("Node"), .text = &NodeProgress::node},
                 stepColumn(tr("Reached"), RolloutStep::Reached),
                 stepColumn(tr("Configured"), RolloutStep::Configured),
                 stepColumn(tr("Started"), RolloutStep::Started),
                 stepColumn(tr("Joined"), RolloutStep::Joined),
                 {.title = tr("Latest message"), .text = textOf, .toolTip = detailsOf}},
                parent)
{
}

QString RolloutModel::detailsOf(const NodeProgress &node)
{
    constexpr qsizetype kMaxCount = 20;
    QStringList lines{textOf(node), node.remedy};
    lines.removeAll(QString());
    return (lines + node.log.last(qMin(kMaxCount, node.log.size()))).join(u'\n');
}

QVariant RolloutModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const QVariant icon = RowsModel::data(index, StateDelegate::IconNameRole);
    if (role == Qt::AccessibleTextRole && icon.isValid())
        return wordOf(icon.toString());
    if (role == Qt::BackgroundRole && rows()[index.row()].hasFailed)
        return severityTint(Severity::Error, QApplication::palette());
    return RowsModel::data(index, role);
}

} // namespace das
