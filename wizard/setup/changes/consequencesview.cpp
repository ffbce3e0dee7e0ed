#include "setup/changes/consequencesview.h"

#include "frame/widgets/checklist.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/secondarylabel.h"
#include "setup/changes/changetexts.h"

#include <QBoxLayout>

namespace das {

namespace {

/// Returns the nodes for which the run has an action. Folders to be written have their own table.
QList<NodeProgress> nodesWithAction(const Review &review)
{
    QList<NodeProgress> nodes = review.isFilesOnly && review.kind != DeploymentKind::Undo
                                    ? QList<NodeProgress>()
                                    : review.nodes;
    nodes.removeIf([](const NodeProgress &node) { return node.plannedAction.isEmpty(); });
    return nodes;
}

Chip chipOfNode(const NodeProgress &node, const ClusterPlan &plan)
{
    const NodePlan *planned = plan.node(node.node);
    return {node.node, planned != nullptr ? planned->roles : Roles()};
}

/// Returns the nodes whose servers a deployment starts or stops, with an arrow before each new
/// group.
QList<Chip> chipsInRestartOrder(const Review &review, const ClusterPlan &plan)
{
    QList<Chip> chips;
    int previousGroup = 0;
    for (const NodeProgress &node : nodesWithAction(review)) {
        if (node.group == 0 || review.kind == DeploymentKind::Undo)
            continue;
        chips.append(chipOfNode(node, plan));
        chips.last().followsArrow =
            std::exchange(previousGroup, node.group) != node.group && chips.size() > 1;
    }
    return chips;
}

QString restartOrderText(const Review &review)
{
    if (review.stopsAllServers)
        return ConsequencesView::tr("All servers stop, and then start in this order.");
    if (!review.stopsServers)
        return ConsequencesView::tr("The servers start in this order.");
    return ConsequencesView::tr(
        "The nodes change one at a time, in this order. If one does not join "
        "again, it gets its old files back and the deployment stops.");
}

/// Returns true if the list of changes and the order of the restarts say all about `node`.
bool restartsForItsChanges(const NodeProgress &node, const Review &review)
{
    const NodeReview changes = review.filesByNode.value(node.node);
    return review.kind != DeploymentKind::Undo && !review.stopsAllServers && node.group > 0 &&
           !changes.isNew && !changes.files.isEmpty();
}

/// Returns a row for each action that needs words, with the nodes that it concerns.
QList<CheckRow> rowsOfActions(const Review &review, const ClusterPlan &plan)
{
    QList<CheckRow> rows;
    for (const NodeProgress &node : nodesWithAction(review)) {
        if (restartsForItsChanges(node, review))
            continue;
        const QString title = node.plannedAction.first(1).toUpper() + node.plannedAction.sliced(1);
        if (rows.isEmpty() || rows.last().title != title)
            rows.append(
                {.id = u"action%1"_s.arg(rows.size()), .title = title, .icon = u"server"_s});
        rows.last().chips.append(chipOfNode(node, plan));
    }
    return rows;
}

} // namespace

ConsequencesView::ConsequencesView()
    : m_heading(newHeading({}, 1.15)),
      m_restartLabel(new SecondaryLabel),
      m_restartOrder(new ChipRow),
      m_steps(new CheckList(u"plannedSteps"_s, tr("What will have to be done"),
                            CheckList::Appearance::Framed)),
      m_remarks(new CheckList(u"reviewRemarks"_s, tr("What will happen")))
{
    m_restartLabel->setObjectName(u"restartText"_s);
    m_restartLabel->setUsesSecondaryColour(false);
    m_restartOrder->setObjectName(u"restartOrder"_s);
    auto *column = newLayout<QVBoxLayout>(this);
    column->setContentsMargins(0, Grid(this).lines(1.0 / 2), 0, 0);
    for (QWidget *part : std::initializer_list<QWidget *>{m_heading, m_restartLabel, m_restartOrder,
                                                          m_steps, m_remarks})
        column->addWidget(part);
    hide();
}

void ConsequencesView::showReview(const Review &review, const ClusterPlan &plan,
                                  const NextSteps &nextSteps)
{
    m_heading->setText(review.isFilesOnly && review.kind != DeploymentKind::Undo
                           ? tr("What will have to be done")
                           : tr("What will happen"));
    const QList<Chip> chips = chipsInRestartOrder(review, plan);
    m_restartOrder->setChips(chips);
    m_restartOrder->setVisible(!chips.isEmpty());
    const QString restartText =
        nextSteps.rows.isEmpty() ? restartRequirementText(review) : QString();
    m_restartLabel->setText(chips.isEmpty() ? QString(nextSteps.text + u' ' + restartText).trimmed()
                                            : restartOrderText(review));
    QList<CheckRow> steps = nextSteps.rows;
    for (const QString &task : review.describeTasks())
        steps.append(
            {.id = u"runTask%1"_s.arg(steps.size()), .state = State::Warning, .title = task});
    m_steps->setRows(steps);
    m_steps->setVisible(!steps.isEmpty());
    m_restartLabel->setVisible(!m_restartLabel->text().isEmpty());
    QList<CheckRow> rows = rowsOfActions(review, plan);
    for (const QString &remark : review.remarks() + review.laterSteps)
        rows.append({u"remark%1"_s.arg(rows.size()), State::Hint, remark});
    m_remarks->setRows(rows);
    m_remarks->setVisible(!rows.isEmpty());
    setVisible(!m_restartLabel->isHidden() || !m_steps->isHidden() || !rows.isEmpty());
}

} // namespace das
