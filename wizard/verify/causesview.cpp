#include "verify/causesview.h"

#include "steps/stepnames.h"
#include "verify/clusterstate.h"
#include "widgets/controls.h"
#include "widgets/issuepanel.h"
#include "widgets/issuesview.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxCauses = 50; ///< more are not read one by one; the report has all
constexpr qreal kMaxHeight = 12;

/// An issue from the logs, worded for the window.
struct ShownIssue {
    Issue issue;
    QString stepId; ///< The page on which the issue can be fixed. Empty if there is none.
};

ShownIssue shownIssue(const Cause &cause)
{
    QString step;
    Issue shown = cause.issue;
    QString cure = namingPages(shown.fix.label, &step);
    // The words of the verb name its options where the page has buttons.
    if (shown.id == "log.missing"_L1 || shown.id == "log.empty"_L1)
        cure = CausesView::tr("Start the node, or choose its log file");
    if (shown.id == "log.missing"_L1)
        shown.message = CausesView::tr("no log"); // of each in another place
    shown.message =
        CausesView::tr("%1: %2", "nodes, what is wrong").arg(namesText(cause.nodes), shown.message);
    shown.fix = {cure};
    const IssueRow row = toIssueRow(shown);
    shown.detail = row.location.isEmpty() ? row.detail : row.detail + u'\n' + row.location;
    shown.fix = {};
    if (!step.isEmpty())
        shown.fix = {CausesView::tr("Go to %1").arg(stepTitle(step)),
                     [](ClusterPlan & /*plan*/) {}};
    return {shown, step};
}

} // namespace

CausesView::CausesView(QWidget *parent) : ContentArea(new QWidget, parent)
{
    setObjectName(u"causesView"_s);
    setAccessibleName(tr("Issues in the logs"));
    setFrameShape(QFrame::StyledPanel);
    setMaximumHeight(Grid(this).lines(kMaxHeight));
    hide();
}

void CausesView::setCauses(const QList<Cause> &causes)
{
    QList<ShownIssue> issues;
    QStringList texts;
    for (const Cause &cause : causes.first(std::min(causes.size(), kMaxCauses))) {
        issues.append(shownIssue(cause));
        const Issue &issue = issues.last().issue;
        texts.append(severityName(issue.severity) + issue.message + issue.detail);
    }
    setVisible(!issues.isEmpty());
    if (std::exchange(m_shown, texts) == texts)
        return;
    const auto focused = std::ranges::find_if(m_panels, &QWidget::hasFocus) - m_panels.begin();
    const bool hadFocus = focused < m_panels.size();
    m_panels.clear();
    auto *content = new QWidget;
    auto *rows = newLayout<QVBoxLayout>(content, 0);
    for (const auto &[issue, step] : issues) {
        m_panels.append(newPanel(issue, step));
        rows->addWidget(m_panels.last());
    }
    setContent(content);
    if (hadFocus && !m_panels.isEmpty())
        m_panels[std::min(focused, m_panels.size() - 1)]->setFocus(Qt::OtherFocusReason);
}

bool CausesView::focusNext(bool forward)
{
    if (m_panels.isEmpty())
        return false;
    const auto focused = std::ranges::find_if(m_panels, &QWidget::hasFocus) - m_panels.begin();
    const qsizetype next = focused == m_panels.size() ? 0 : focused + (forward ? 1 : -1);
    IssuePanel *panel = m_panels[std::clamp<qsizetype>(next, 0, m_panels.size() - 1)];
    panel->setFocus(Qt::ShortcutFocusReason);
    ensureWidgetVisible(panel);
    return true;
}

IssuePanel *CausesView::newPanel(const Issue &issue, const QString &step)
{
    auto *panel = new IssuePanel(issue, m_panels.isEmpty() ? IssuePanel::Shape::FirstRow
                                                           : IssuePanel::Shape::Row);
    const auto go = [this, step] {
        if (!step.isEmpty())
            emit stepRequested(step);
    };
    panel->setActivationHandler(go);
    if (QPushButton *button = panel->fixButton())
        connect(button, &QPushButton::clicked, this, go);
    return panel;
}

} // namespace das
