#include "setup/deploy/costview.h"

#include "base/support/oneline.h"
#include "frame/session/deploymentstate.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "setup/deploy/causelist.h"
#include "setup/review/review.h"

#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>

namespace das {

namespace {

CheckRow rowForRestart(bool pausesCluster, const QStringList &restartedNodes)
{
    constexpr qsizetype kMaxNamedNodes = 3;
    const QString id = u"restartCost"_s;
    if (pausesCluster)
        return {
            .id = id, .state = State::Warning, .title = CostView::tr("The whole cluster pauses")};
    return {
        .id = id,
        .state = State::Hint,
        .title =
            restartedNodes.isEmpty()
                ? CostView::tr("No server restarts")
                : CostView::tr("Restart: %1").arg(joinNamesUpTo(restartedNodes, kMaxNamedNodes))};
}

QList<CheckRow> costsOfWork(const RemainingWork &work)
{
    QList<CheckRow> rows{rowForRestart(work.needsFullStop, work.change.changedNodes)};
    const auto addIf = [&rows](bool applies, const QString &title) {
        if (applies)
            rows.append(
                {.id = u"cost%1"_s.arg(rows.size()), .state = State::Warning, .title = title});
    };
    addIf(work.change.isUnknown, CostView::tr("Other costs are not known"));
    addIf(work.pause.pausesPublishers(), CostView::tr("The publishers must pause"));
    addIf(work.pause.copiesData(), CostView::tr("Data must be copied"));
    addIf(work.change.needsImportByClients(),
          CostView::tr("The publishers need the new certificate"));
    addIf(!work.changedPorts.isEmpty(), CostView::tr("The firewall's rules change"));
    return rows;
}

QList<CheckRow> costsOfRun(const Review &review)
{
    QStringList nodes;
    for (const NodeProgress &node : review.stopsServers ? review.nodes : QList<NodeProgress>()) {
        if (node.group > 0 && review.filesByNode.contains(node.node) &&
            !review.filesByNode[node.node].isNew)
            nodes.append(node.node);
    }
    QList<CheckRow> rows{rowForRestart(review.stopsAllServers, nodes)};
    if (!review.tasksBeforeRun.isEmpty())
        rows.append({.id = u"publisherCost"_s,
                     .state = State::Warning,
                     .title = CostView::tr("The publishers must pause")});
    return rows;
}

} // namespace

CostView::CostView(PlanSession &session)
    : m_session(session),
      m_costs(new CauseList),
      m_reason(new QLineEdit)
{
    setObjectName(u"changeCosts"_s);
    setAccessibleName(tr("What it costs"));
    const int inset = Grid(this).lines(4.0 / 9);
    QLabel *heading = newHeading(accessibleName(), 1.15);
    heading->setContentsMargins(inset, 0, inset, 0);
    m_reason->setObjectName(u"reasonEdit"_s);
    m_reason->setAccessibleName(tr("Reason or ticket"));
    m_reason->setPlaceholderText(m_reason->accessibleName());
    setHelp(*m_reason, tr("History and the runbook keep this text."));
    m_reason->setMaxLength(kMaxReasonLength);
    connect(m_reason, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_session.deploymentState().nextChange().reason = text;
    });
    auto *fieldColumn = newLayout<QVBoxLayout>();
    fieldColumn->setContentsMargins(QMargins() + inset);
    fieldColumn->addWidget(m_reason);
    fieldColumn->addWidget(newHairline());
    auto *column = newLayout<QVBoxLayout>(this, 1.0 / 4);
    column->addWidget(heading);
    column->addWidget(m_costs);
    column->addLayout(fieldColumn);
}

void CostView::refresh(const std::optional<RemainingWork> &work, const Review &review)
{
    const QList<CheckRow> rows = work ? costsOfWork(*work) : costsOfRun(review);
    m_costs->setRows(rows);
    QStringList spokenRows;
    for (const CheckRow &row : rows)
        spokenRows.append(spokenText(row));
    setAccessibleDescription(spokenRows.join(u' '));
    if (const QString &reason = m_session.deploymentState().nextChange().reason;
        reason != m_reason->text())
        m_reason->setText(reason);
}

} // namespace das
