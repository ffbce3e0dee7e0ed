#include "window/allissues.h"

#include "page/planpage.h"
#include "widgets/controls.h"
#include "widgets/issuesview.h"
#include "window/wizardpages.h"

#include <QApplication>
#include <QEvent>

namespace das {

namespace {

constexpr qreal kIssuesPopoverWidth = 84;  // In character widths.
constexpr qreal kIssuesPopoverHeight = 18; // In line heights.

} // namespace

AllIssues::AllIssues(WizardPages &pages, QWidget *window)
    : Popover(window),
      m_pages(pages),
      m_list(new IssuesView(u"allFindingsList"_s, tr("All issues")))
{
    setObjectName(u"allFindings"_s);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setMinimumHeight(Grid(this).lines(kIssuesPopoverHeight));
    newLayout<QVBoxLayout>(content())->addWidget(m_list);
    connect(m_list, &IssuesView::chosen, this, [this](const QString &where) {
        hide();
        emit chosen(where);
    });
    connect(m_list, &QListView::clicked, m_list, &QListView::activated);
}

void AllIssues::toggle(QWidget *anchor)
{
    if (isVisible())
        return closeAndReturnFocus();
    QList<IssueRow> rows;
    for (const PlanPage *page : m_pages.all()) {
        const QList<Issue> issues = page->pageIssues();
        if (!issues.isEmpty())
            rows.append({.title = page->heading()});
        for (const Issue &issue : issues)
            rows.append(toIssueRow(issue));
    }
    m_list->setRows(rows);
    m_list->selectFirst();
    openAt(anchor, Grid(this).chars(kIssuesPopoverWidth));
    m_anchor = anchor;
    qApp->installEventFilter(this);
}

void AllIssues::chooseNext(const PlanPage &current, bool forward)
{
    QList<Issue> issues = current.pageIssues();
    if (issues.isEmpty()) {
        for (const PlanPage *page : m_pages.all())
            issues.append(page->pageIssues());
    }
    const qsizetype count = issues.size();
    if (count == 0)
        return;
    const auto last = std::ranges::find(issues, m_lastChosenMessage, &Issue::message);
    qsizetype next = forward ? 0 : count - 1;
    if (last != issues.end())
        next = (last - issues.begin() + (forward ? 1 : count - 1)) % count;
    m_lastChosenMessage = issues[next].message;
    emit chosen(issues[next].where);
}

bool AllIssues::eventFilter(QObject *watched, QEvent *event)
{
    const auto *clickedWidget = event->type() == QEvent::MouseButtonPress
                                    ? qobject_cast<const QWidget *>(watched)
                                    : nullptr;
    if (clickedWidget != nullptr && clickedWidget != this && clickedWidget != m_anchor &&
        !isAncestorOf(clickedWidget))
        hide();
    return Popover::eventFilter(watched, event);
}

void AllIssues::hideEvent(QHideEvent *event)
{
    qApp->removeEventFilter(this);
    Popover::hideEvent(event);
}

} // namespace das
