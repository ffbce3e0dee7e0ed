#include "setup/diagram/plandrawing.h"

#include "frame/page/planpage.h"
#include "frame/steps/servicestatus.h"
#include "frame/widgets/controls.h"
#include "setup/diagram/diagramview.h"
#include "setup/drawing/deviations.h"
#include "setup/output/changedrawing.h"

#include <QVBoxLayout>

#include <algorithm>

namespace das {

PlanDrawing::PlanDrawing(PlanSession &session, PlanPage &page, DiagramLayout diagramLayout,
                         const QString &viewName)
    : m_session(session),
      m_page(page),
      m_connectionTests(session.connectionTests()),
      m_view(new DiagramView(diagramLayout))
{
    m_view->setObjectName(viewName);
    newLayout<QVBoxLayout>(this)->addWidget(m_view);
    connect(m_view, &DiagramView::markClicked, &page, &PlanPage::goToFieldRequested);
    connect(m_view, &DiagramView::selectionActivated, this,
            [this] { emit m_page.goToFieldRequested(fieldOfSelectedCard()); });
    connect(m_view, &DiagramView::laidOut, this, &PlanDrawing::fitHeight);
}

void PlanDrawing::reload(const std::optional<ClusterChange> &change)
{
    const TopologyState state = drawingStateOfSession(m_session);
    m_hasFixedHeight = change.has_value();
    m_view->setCluster(m_session.plan(), m_session.profile(),
                       change ? withChange(state, *change) : state);
    fitHeight();
}

void PlanDrawing::fitHeight()
{
    constexpr qreal kMaxHeightLines = 30;
    const int height = std::clamp(m_view->preferredHeight(), m_view->minimumHeight(),
                                  Grid(this).lines(kMaxHeightLines));
    setMinimumHeight(m_hasFixedHeight ? height : 0);
    setMaximumHeight(m_hasFixedHeight ? height : QWIDGETSIZE_MAX);
}

/// Returns the setting that most needs attention on the selected card: that of an error or a
/// warning, of a test that did not pass, or of a marked value. Otherwise it is the card's own.
QString PlanDrawing::fieldOfSelectedCard() const
{
    const ClusterPlan &plan = m_session.plan();
    const DiagramBox card = m_view->selectedCard();
    QList<Issue> issues = m_session.issues().ofRules() + m_session.issues().ofImport();
    std::ranges::stable_sort(issues, std::greater(), &Issue::severity);
    QStringList fields;
    for (const Issue &issue : std::as_const(issues)) {
        if (issue.severity != Severity::Hint)
            fields.append(issue.where);
    }
    for (const ProbeReport &report : m_connectionTests.reports()) {
        if (report.status == State::Error || report.status == State::Warning)
            fields.append(report.where);
    }
    for (const Deviation &deviation : findDeviations(plan))
        fields.append(deviation.where);
    const auto field = std::ranges::find(
        fields, card.id, [&plan](const QString &where) { return boxIdForPlanKey(where, plan); });
    return field == fields.end() ? card.where : *field;
}

} // namespace das
